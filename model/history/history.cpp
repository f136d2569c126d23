#include "history/history.h"

#include "history/open_shells.h"
#include "history/unfinished_acts.h"

#include <algorithm>

namespace maqueta::history {
namespace {

constexpr std::size_t beatsBetweenLooks = 4096;
// Whoever asked looks at an answer in the step in which it comes.
constexpr std::size_t mostAnswers = 1024;
constexpr sim::Duration revisitedBefore = sim::minutes(15);

base::Sentence reasonIn(const base::Error& error) {
    return error.sentence.empty() ? base::verbatim(error.message) : error.sentence;
}

base::Error leftOut(const Act& act, const base::Error& why) {
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "action {number} at {time} is left out: {act}: {why}"),
         {{"number", std::to_string(act.number)}, {"time", sim::clockText(act.at, 1)}},
         {{"act", cluster::sentenceOf(act.what)}, {"why", reasonIn(why)}}},
        why.file);
}

// Runs on with the acts of a path, of which so many are done; returns how many are done then.
std::size_t runOn(cluster::World& world, const std::vector<const Act*>& path, std::size_t done,
                  sim::Time at) {
    cluster::BlindObserver blind;
    for (; done < path.size() && path[done]->at <= at; ++done) {
        world.runUntil(path[done]->at, blind);
        // What is refused was told when the cursor came there.
        static_cast<void>(world.apply(path[done]->what, path[done]->number, blind));
    }
    if (world.now() <= at) world.runUntil(at, blind);
    return done;
}

// `beats` may reach beyond the world's moment. `begin` is where its run began, or null.
SavePoint savePointOf(const cluster::World& world, std::size_t acts,
                      std::span<const cluster::Beat> beats, const SavePoint* begin,
                      const History::StoriesOf& storiesOf) {
    const auto end = std::ranges::lower_bound(beats, world.nextSeq(), {}, &cluster::Beat::seq);
    story::Past past = pastOf(begin);
    const auto own =
        std::ranges::upper_bound(beats.begin(), end, past.lastBeat, {}, &cluster::Beat::seq);

    SavePoint out{.acts = acts, .state = world.save(), .told = {own, end}};
    if (storiesOf) out.stories = storiesOf(std::move(past), {beats.begin(), end}, world);
    return out;
}

} // namespace

// Keeps the trace of the current branch. A replay makes the same beats again, so only new ones are
// kept.
class History::Recorder final : public cluster::Observer {
public:
    explicit Recorder(History& history, cluster::Observer* also = nullptr)
        : h_(history), also_(also) {}
    void onBeat(const cluster::Beat& beat) override {
        ++made;
        if (also_) also_->onBeat(beat);
        if (!h_.beats_.empty() && beat.seq <= h_.beats_.back().seq) return;
        h_.beats_.push_back(beat);
        h_.beatBytes_ += bytesOfBeat(beat);
        if (h_.beats_.size() % beatsBetweenLooks == 0) h_.forgetOldBeats();
    }
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override {
        if (also_) also_->onTransit(transit);
        h_.series_.count(transit);
        auto& kept = h_.transits_;
        kept.push_back(transit);
        if (kept.size() > h_.options_.mostTransits)
            kept.erase(kept.begin(), kept.begin() + static_cast<std::ptrdiff_t>(kept.size() / 4));
    }
    void onAnswer(std::uint64_t act, const api::ResponseRef& answer) override {
        h_.answers_.insert_or_assign(act, answer);
        if (h_.answers_.size() > mostAnswers) h_.answers_.erase(h_.answers_.begin());
    }
    std::uint64_t made = 0;

private:
    History& h_;
    cluster::Observer* also_;
};

// Keeps what an act does to the trace until it is sure that the act is accepted.
class History::Held final : public cluster::Observer {
public:
    void onBeat(const cluster::Beat& beat) override { beats_.push_back(beat); }
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override { transits_.push_back(transit); }
    void tell(Recorder& recorder) const {
        for (const cluster::Beat& beat : beats_) recorder.onBeat(beat);
        for (const cluster::Transit& transit : transits_) recorder.onTransit(transit);
    }

private:
    std::vector<cluster::Beat> beats_;
    std::vector<cluster::Transit> transits_;
};

History::History(cluster::Topology topology, cluster::Configuration configuration,
                 std::uint64_t seed, HistoryOptions options)
    : topology_(std::move(topology))
    , configuration_(std::move(configuration))
    , seed_(seed)
    , options_(options)
    , world_(topology_, configuration_, seed) {
    takeCheckpoint();
}

const api::Response* History::answerTo(std::uint64_t act) const {
    const auto found = answers_.find(act);
    return found == answers_.end() ? nullptr : found->second.get();
}

// The world's next event up to that moment; samples that are due before it are taken.
bool History::step(sim::Time until, Recorder& recorder) {
    while (series_.due() <= until) {
        if (world_.step(series_.due(), recorder)) return true;
        world_.runUntil(series_.due(), recorder);
        series_.sample(world_);
    }
    return world_.step(until, recorder);
}

void History::advance(sim::Time until, const std::atomic<bool>* stop, cluster::Observer* also) {
    Recorder recorder(*this, also);
    int handled = 0;
    for (;;) {
        const Act* act = journal_.pathAct(done_);
        const bool actDue = act && act->at <= until;
        const sim::Time nextStop = actDue ? act->at : until;
        const sim::Time checkpointAt = checkpoints_.back().at() + options_.checkpointEvery;
        const sim::Time leg = std::min(nextStop, std::max(checkpointAt, world_.now()));
        while (step(leg, recorder))
            if (stop && (++handled & 63) == 0 && stop->load(std::memory_order_relaxed)) {
                end_ = std::max(end_, world_.now());
                return;
            }
        world_.runUntil(leg, recorder);
        if (leg >= checkpointAt && leg > checkpoints_.back().at()) takeCheckpoint();
        if (leg < nextStop) continue;
        if (!actDue) break;
        if (act->ofOtherModel) fit(*act, world_);
        // Accepted once, in exactly this world, unless the document says something else.
        const base::Status status = world_.apply(act->what, act->number, recorder);
        // A shared document has its typed lines emptied, so nothing is lost with them.
        const auto* line = std::get_if<cluster::WriteToContainer>(&act->what);
        if (!status && !(line && line->bytes.empty()))
            refused_.try_emplace(act->number, leftOut(*act, status.error()));
        ++done_;
    }
    end_ = std::max(end_, world_.now());
}

void History::advanceToBeat(sim::Time until) {
    Recorder recorder(*this);
    if (const Act* act = journal_.pathAct(done_)) until = std::min(until, act->at);
    while (recorder.made == 0 && step(until, recorder)) {
    }
    const sim::Time reached = recorder.made == 0 ? until : world_.now();
    advance(reached);
}

bool History::advanceToEvent(sim::Time until) {
    Recorder recorder(*this);
    const Act* act = journal_.pathAct(done_);
    const bool actDue = act && act->at <= until;
    const sim::Time limit = actDue ? act->at : until;
    const bool found = step(limit, recorder);
    advance(found ? world_.now() : limit);
    return found || actDue;
}

void History::backToEvent() {
    constexpr int wider = 8;
    const sim::Time before{now().ns - 1};
    for (sim::Duration window = sim::milliseconds(10); before > sim::Time{};
         window = window * wider) {
        seek(std::max(sim::Time{}, before - window));
        std::optional<sim::Time> last;
        while (now() < before && advanceToEvent(before)) last = now();
        if (last) return seek(*last);
        if (before - window <= sim::Time{}) break;
    }
    seek({});
}

cluster::World History::worldAt(sim::Time at) const {
    const auto after =
        std::upper_bound(checkpoints_.begin(), checkpoints_.end(), at,
                         [](sim::Time t, const Checkpoint& c) { return t < c.at(); });
    const Checkpoint& from = *(after == checkpoints_.begin() ? after : std::prev(after));
    cluster::World world = *from.world;
    runOn(world, journal_.path(), from.acts, at);
    return world;
}

void History::goTo(const Checkpoint& checkpoint) {
    world_ = *checkpoint.world;
    done_ = checkpoint.acts;
    transits_.clear();
}

const History::Checkpoint& History::checkpointFor(sim::Time at) const {
    const auto after =
        std::upper_bound(checkpoints_.begin(), checkpoints_.end(), at - options_.trail,
                         [](sim::Time t, const Checkpoint& c) { return t < c.at(); });
    const Checkpoint& found = *(after == checkpoints_.begin() ? after : std::prev(after));
    const bool nearer =
        revisited_ && revisited_->at() > found.at() && revisited_->at() <= at - options_.trail;
    return nearer ? *revisited_ : found;
}

sim::Time History::quickMoment(sim::Time at) const {
    return std::min(at, checkpointFor(at).at() + options_.trail);
}

void History::seek(sim::Time to, const std::atomic<bool>* stop) {
    // Backwards from the nearest checkpoint; forwards through known land one may be nearer, too.
    const Checkpoint& from = checkpointFor(to);
    if (to < world_.now() || from.at() > world_.now()) goTo(from);
    if (to < checkpoints_.back().at() && to - now() > revisitedBefore * 2) {
        advance(to - revisitedBefore, stop);
        if (stop && *stop) return;
        revisited_ = Checkpoint{
            done_, {.at = now()}, 0, std::make_shared<const cluster::World>(world_.toKeep())};
    }
    advance(to, stop);
}

void History::dropAfter(sim::Time at, std::uint64_t beatSeq) {
    if (revisited_ && revisited_->at() >= at) revisited_.reset();
    std::erase_if(checkpoints_, [&](const Checkpoint& c) {
        return c.at() > at || (c.at() == at && c.acts > done_);
    });
    for (; !beats_.empty() && beats_.back().seq >= beatSeq; beats_.pop_back())
        beatBytes_ -= bytesOfBeat(beats_.back());
    series_.forgetAfter(at, beatSeq, transits_);
    end_ = at;
}

base::Status History::act(cluster::Intervention what, bool forks) {
    advance(now()); // a replay does an act after every event of its moment
    const std::uint64_t firstSeq = world_.nextSeq();
    Held held;
    if (base::Status status = world_.apply(what, journal_.nextNumber(), held); !status)
        return status;
    const std::uint32_t branch = journal_.current();
    journal_.add(world_.now(), std::move(what), forks);
    if (journal_.current() != branch) {
        trails_.insert_or_assign(branch, leaveTrail());
        countBeats();
    }
    // What was computed or seen beyond this moment belongs to another future now.
    dropAfter(world_.now(), firstSeq);
    Recorder recorder(*this);
    held.tell(recorder);
    ++done_;
    return {};
}

std::optional<Act> History::undo(std::uint64_t backTo) {
    const Act* act = journal_.undo();
    while (act && backTo != 0 && act->number != backTo) act = journal_.undo();
    if (!act) return std::nullopt;
    const Act taken = *act;
    // The moment itself is reached without the act: every event up to it has happened.
    const std::size_t keep = journal_.path().size();
    std::erase_if(checkpoints_, [&](const Checkpoint& c) { return c.acts > keep; });
    goTo(checkpointFor(taken.at));
    advance(taken.at);
    dropAfter(world_.now(), world_.nextSeq());
    return taken;
}

std::optional<Act> History::redo() {
    const Act* next = journal_.nextRedo();
    if (!next) return std::nullopt;
    const Act again = *next;
    // First to its moment in the world without it: what was seen beyond belongs to that one.
    seek(again.at);
    dropAfter(world_.now(), world_.nextSeq());
    journal_.redo();
    advance(again.at);
    return again;
}

// Coming back to the end needs the last two checkpoints. The others shorten a seek into the middle.
History::Trail History::leaveTrail() const {
    constexpr std::size_t spread = 4;
    Trail trail{beats_, series_, end_, {}};
    const std::size_t count = checkpoints_.size(), stride = count / (spread + 1) + 1;
    for (std::size_t i = 0; i < count; ++i)
        if (i + 2 >= count || (i + 1) % stride == 0) trail.checkpoints.push_back(checkpoints_[i]);
    return trail;
}

void History::switchTo(std::uint32_t branch, sim::Time to) {
    if (branch == journal_.current()) return seek(to);
    revisited_.reset();
    const std::optional<sim::Time> parting = journal_.parting(journal_.current(), branch);
    trails_.insert_or_assign(journal_.current(), leaveTrail());
    const SavePoint* before = journal_.begin();
    journal_.switchTo(branch);
    if (journal_.begin() != before) {
        // Nothing that was computed belongs to this branch.
        beginAnew();
        trails_.erase(branch);
        countBeats();
        return seek(to);
    }
    // An act comes after every event of its moment, so a checkpoint of the moment of parting is
    // common to both as long as it has no act that only one of them has.
    const std::vector<const Act*> path = journal_.path();
    const auto shared = static_cast<std::size_t>(std::count_if(
        path.begin(), path.end(), [&](const Act* a) { return !parting || a->at < *parting; }));
    if (parting)
        std::erase_if(checkpoints_,
                      [&](const Checkpoint& c) { return c.at() > *parting || c.acts > shared; });
    goTo(checkpoints_.back());
    if (const auto kept = trails_.find(branch); kept != trails_.end()) {
        beats_ = std::move(kept->second.beats);
        series_ = std::move(kept->second.series);
        end_ = kept->second.end;
        for (const Checkpoint& own : kept->second.checkpoints)
            if (own.at() > checkpoints_.back().at()) checkpoints_.push_back(own);
        trails_.erase(kept);
        countBeats();
    } else {
        countBeats();
        dropAfter(world_.now(), world_.nextSeq());
    }
    seek(to);
}

base::Status History::removeBranch(std::uint32_t branch) {
    if (base::Status status = journal_.remove(branch); !status) return status;
    trails_.erase(branch);
    std::map<std::uint32_t, Trail> moved;
    for (auto& [of, trail] : trails_) moved.emplace(of - (of > branch ? 1 : 0), std::move(trail));
    trails_ = std::move(moved);
    countBeats();
    return {};
}

void History::beginAnew() {
    const SavePoint* begin = journal_.begin();
    world_ = begin ? cluster::World(begin->state, configuration_, seed_)
                   : cluster::World(topology_, configuration_, seed_);
    if (begin) {
        cluster::BlindObserver blind; // They were told when they began.
        for (const Act* act : unfinishedActs(journal_.path(), *begin))
            static_cast<void>(world_.apply(restOf(act->what), act->number, blind));
        if (!begin->openShells.empty())
            reopenShells(journal_.path(), *begin, {topology_, configuration_, seed_}, world_);
    }
    done_ = begin ? begin->acts : 0;
    beats_ = begin ? begin->told : std::vector<cluster::Beat>();
    series_ = Series(world_.now());
    end_ = world_.now();
    transits_.clear();
    countBeats();
    checkpoints_.clear();
    takeCheckpoint();
}

void History::fit(const Act& act, const cluster::World& world) {
    const std::uint64_t number = act.number;
    journal_.doneAgain(number, podNames_.fitted(act.what, world));
}

UnknownPast History::unknownPast() const {
    const SavePoint* begin = journal_.begin();
    return begin ? UnknownPast{begin->state.at, begin->state.nextSeq, begin->reason}
                 : UnknownPast();
}

SavePoint History::savePoint(std::uint32_t branch, const StoriesOf& storiesOf) const {
    const SavePoint* begin = journal_.branches()[branch].begin.get();
    if (branch == journal_.current()) return savePointOf(world_, done_, beats_, begin, storiesOf);

    const std::vector<const Act*> path = journal_.path(branch);
    const auto trail = trails_.find(branch);
    if (trail == trails_.end()) {
        History other(*this);
        other.switchTo(branch, path.empty() ? sim::Time{} : path.back()->at);
        return other.savePoint(branch, storiesOf);
    }
    const Checkpoint& newest = trail->second.checkpoints.back();
    cluster::World world = *newest.world;
    const std::size_t acts = runOn(world, path, newest.acts, trail->second.end);
    return savePointOf(world, acts, trail->second.beats, begin, storiesOf);
}

sim::Time History::lastMoment() const {
    const std::size_t acts = journal_.pathLength();
    return acts == 0 ? end_ : std::max(end_, journal_.pathAct(acts - 1)->at);
}

SavePoint History::endSavePoint(const StoriesOf& storiesOf) const {
    History other(*this);
    other.seek(lastMoment());
    return other.savePoint(journal_.current(), storiesOf);
}

void History::adopt(Journal journal) {
    const bool fromPowerOn = !journal_.begin();
    journal_ = std::move(journal);
    journal_.switchTo(journal_.current()); // it is looked at now
    refused_.clear();
    podNames_ = {};
    revisited_.reset();
    trails_.clear();
    if (journal_.begin() || !fromPowerOn) return beginAnew();
    checkpoints_.erase(checkpoints_.begin() + 1, checkpoints_.end());
    goTo(checkpoints_.front());
    countBeats();
    dropAfter(world_.now(), world_.nextSeq());
}

void History::adoptChanged(Journal journal) {
    if (journal.begin() != journal_.begin()) return adopt(std::move(journal));
    std::size_t shared = 0;
    for (; shared < std::min(done_, journal.pathLength()); ++shared) {
        const Act& done = *journal_.pathAct(shared);
        const Act& theirs = *journal.pathAct(shared);
        if (theirs.number != done.number) break;
        if (theirs.ofOtherModel && !done.ofOtherModel) journal.doneAgain(done.number, done.what);
    }
    journal_ = std::move(journal);
    journal_.switchTo(journal_.current());
    trails_.clear();
    const Act* next = journal_.pathAct(shared);
    const sim::Time same = next ? std::min(next->at, now()) : now();
    if (shared < done_ || same < now()) {
        while (checkpoints_.size() > 1 &&
               (checkpoints_.back().at() > same || checkpoints_.back().acts > shared))
            checkpoints_.pop_back();
        goTo(checkpoints_.back());
    }
    dropAfter(now(), world_.nextSeq());
}

} // namespace maqueta::history
