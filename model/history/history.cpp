#include "history/history.h"

#include "history/log_bytes.h"

#include <algorithm>
#include <cstdlib>

namespace maqueta::history {
namespace {

// What a checkpoint alone holds, once the world has moved on: state of its own, of every process,
// the older revisions that etcd has compacted away since, and what belongs to keys that came or
// went since. Bytes, after measurements of clusters of 3 to 5,000 nodes, idle and filling.
constexpr std::size_t bytesPerCopy = 96 * 1024;
constexpr std::size_t bytesPerProcess = 1024;
constexpr std::size_t bytesPerRevision = 384;
constexpr std::size_t bytesPerKey = 3072;
// A large cluster fills the budget with log entries in minutes. Those of this last stretch are not
// counted, so that it stays in reach.
constexpr sim::Duration recentPast = sim::minutes(15);
constexpr std::size_t beatsBetweenLooks = 4096;
// Whoever asked looks at an answer in the step in which it comes.
constexpr std::size_t mostAnswers = 1024;

std::size_t bytesOf(const std::string& text) {
    return text.size() < 16 ? 0 : text.size() + 17; // short ones need no memory of their own
}

std::size_t bytesOf(const cluster::Beat& beat) {
    std::size_t bytes = sizeof beat + bytesOf(beat.part) + bytesOf(beat.object) +
                        bytesOf(beat.text) + beat.fields.size() * sizeof beat.fields.front();
    for (const cluster::BeatField& one : beat.fields)
        bytes += bytesOf(one.name) + bytesOf(one.text);
    return bytes;
}

// Any member of etcd that runs; nullptr when none does.
const store::Member* anyMember(const cluster::World& world) {
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const cluster::World::Process& p = world.process(network::ProcessId{i});
        if (p.kind == cluster::ProcessKind::Etcd && p.running) return &world.member(p);
    }
    return nullptr;
}

std::size_t bytesOf(const std::vector<cluster::Beat>& beats) {
    std::size_t bytes = 0;
    for (const cluster::Beat& beat : beats) bytes += bytesOf(beat);
    return bytes;
}

base::Sentence reasonIn(const base::Error& error) {
    return error.sentence.empty() ? base::verbatim(error.message) : error.sentence;
}

base::Error leftOut(const Act& act, const base::Error& why) {
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "act {number} at {time} is left out: {act}: {why}"),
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

} // namespace

// Keeps the trace of the current branch. A replay makes the same beats again, so only new ones are
// kept.
class History::Recorder final : public cluster::Observer {
public:
    explicit Recorder(History& history) : h_(history) {}
    void onBeat(const cluster::Beat& beat) override {
        ++made;
        if (!h_.beats_.empty() && beat.seq <= h_.beats_.back().seq) return;
        h_.beats_.push_back(beat);
        h_.beatBytes_ += bytesOf(beat);
        if (h_.beats_.size() % beatsBetweenLooks == 0) h_.forgetOldBeats();
    }
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override {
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

void History::takeCheckpoint() {
    const Extent extent = extentOf(world_);
    double entryBytes = 0;
    if (!checkpoints_.empty()) {
        const Checkpoint& last = checkpoints_.back();
        const auto known = static_cast<store::Index>(last.extent.lastEntry);
        const store::Member* member = anyMember(world_);
        entryBytes =
            member ? meanEntryBytes(member->raft().log(), known, last.entryBytes) : last.entryBytes;
    }
    checkpoints_.push_back(
        {done_, extent, entryBytes, std::make_shared<const cluster::World>(world_.toKeep())});
    thinOut();
}

History::Extent History::extentOf(const cluster::World& world) {
    const store::Root root = world.storeRoot();
    Extent extent{.at = world.now(),
                  .ownBytes = bytesPerCopy + world.pending() * sizeof(sim::Event) +
                              world.processCount() * bytesPerProcess,
                  .keys = static_cast<std::int64_t>(root.table.size()),
                  .revision = root.revision};
    if (const store::Member* member = anyMember(world)) {
        extent.oldestRevision = member->store().firstChange();
        extent.firstEntry = static_cast<std::int64_t>(member->raft().log().firstIndex());
        extent.lastEntry = static_cast<std::int64_t>(member->lastIndex());
    }
    return extent;
}

// What each checkpoint holds and the next one has dropped. That is never more than it had, so
// power-on holds nothing.
std::size_t History::pastBytes() const {
    const auto dropped = [](std::int64_t first, std::int64_t last, std::int64_t nextFirst) {
        return static_cast<std::size_t>(
            std::max<std::int64_t>(std::min(last, nextFirst) - first, 0));
    };
    const Extent present = extentOf(world_);
    const sim::Time recent = checkpoints_.back().at() - recentPast;
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < checkpoints_.size(); ++i) {
        const Extent& its = checkpoints_[i].extent;
        const Extent& next = i + 1 < checkpoints_.size() ? checkpoints_[i + 1].extent : present;
        const std::int64_t keys = std::min(std::abs(next.keys - its.keys), its.keys);
        bytes += dropped(its.oldestRevision, its.revision, next.oldestRevision) * bytesPerRevision +
                 static_cast<std::size_t>(keys) * bytesPerKey;
        if (its.at < recent)
            bytes += dropped(its.firstEntry, its.lastEntry, next.firstEntry) *
                     static_cast<std::size_t>(checkpoints_[i].entryBytes);
    }
    return bytes;
}

void History::countBeats() {
    beatBytes_ = bytesOf(beats_);
    for (const auto& [branch, trail] : trails_) beatBytes_ += bytesOf(trail.beats);
}

// The Raft log of the newest checkpoint is most of what a long run of a small cluster holds. No
// thinning frees it, so it counts only as far as a quarter of the budget is left for checkpoints.
std::size_t History::memoryUsed() const {
    const Checkpoint& newest = checkpoints_.back();
    const std::int64_t entries = newest.extent.lastEntry + 1 - newest.extent.firstEntry;
    const auto log = static_cast<std::size_t>(static_cast<double>(entries) * newest.entryBytes);
    std::size_t bytes = beatBytes_ + transits_.size() * sizeof(cluster::Transit) + pastBytes();
    bytes = std::max(bytes, std::min(bytes + log, options_.memoryBudget / 4 * 3));
    for (const Checkpoint& c : checkpoints_) bytes += c.extent.ownBytes;
    for (const auto& [branch, trail] : trails_) bytes += trail.newest.extent.ownBytes;
    return bytes;
}

void History::setMemoryBudget(std::size_t bytes) {
    options_.memoryBudget = bytes;
    forgetOldBeats();
    thinOut();
}

// Beats get a third of the budget: the oldest of the current branch go, a tenth at a time.
void History::forgetOldBeats() {
    while (!beats_.empty() && beatBytes_ > options_.memoryBudget / 3) {
        const std::size_t tenth = beats_.size() / 10 + 1;
        beats_.erase(beats_.begin(), beats_.begin() + static_cast<std::ptrdiff_t>(tenth));
        countBeats();
    }
}

// The first and the newest checkpoint stay. Old revisions and log entries that only checkpoints
// hold may take half of the budget: beyond that the oldest one goes, because no other lets go of
// them. Else the one goes that leaves the smallest gap for its age.
void History::thinOut() {
    while (checkpoints_.size() > 2 && memoryUsed() > options_.memoryBudget) {
        const bool old = pastBytes() > options_.memoryBudget / 2;
        const std::size_t victim = old ? 1 : leastMissed();
        checkpoints_.erase(checkpoints_.begin() + static_cast<std::ptrdiff_t>(victim));
    }
}

std::size_t History::leastMissed() const {
    const sim::Time newest = checkpoints_.back().at();
    std::size_t victim = 1;
    double least = 0;
    for (std::size_t i = 1; i + 1 < checkpoints_.size(); ++i) {
        const double gap = (checkpoints_[i + 1].at() - checkpoints_[i - 1].at()).seconds();
        const double age = (newest - checkpoints_[i].at()).seconds() + 1;
        if (i == 1 || gap / age < least) {
            least = gap / age;
            victim = i;
        }
    }
    return victim;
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

void History::advance(sim::Time until, const std::atomic<bool>* stop) {
    Recorder recorder(*this);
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
        if (const base::Status status = world_.apply(act->what, act->number, recorder); !status)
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
    return *(after == checkpoints_.begin() ? after : std::prev(after));
}

void History::seek(sim::Time to, const std::atomic<bool>* stop) {
    // Backwards from the nearest checkpoint; forwards through known land one may be nearer, too.
    const Checkpoint& from = checkpointFor(to);
    if (to < world_.now() || from.at() > world_.now()) goTo(from);
    advance(to, stop);
}

void History::dropAfter(sim::Time at, std::uint64_t beatSeq) {
    std::erase_if(checkpoints_, [&](const Checkpoint& c) {
        return c.at() > at || (c.at() == at && c.acts > done_);
    });
    for (; !beats_.empty() && beats_.back().seq >= beatSeq; beats_.pop_back())
        beatBytes_ -= bytesOf(beats_.back());
    series_.forgetAfter(at, beatSeq, transits_);
    end_ = at;
}

base::Status History::act(cluster::Intervention what) {
    advance(now()); // a replay does an act after every event of its moment
    const std::uint64_t firstSeq = world_.nextSeq();
    Held held;
    if (base::Status status = world_.apply(what, journal_.nextNumber(), held); !status)
        return status;
    const std::uint32_t branch = journal_.current();
    journal_.add(world_.now(), std::move(what));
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

std::optional<Act> History::undo() {
    const Act* act = journal_.undo();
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

void History::switchTo(std::uint32_t branch, sim::Time to) {
    if (branch == journal_.current()) return seek(to);
    const std::optional<sim::Time> parting = journal_.parting(journal_.current(), branch);
    trails_.insert_or_assign(journal_.current(), leaveTrail());
    const Milestone* before = journal_.begin();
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
    const Milestone* begin = journal_.begin();
    world_ = begin ? cluster::World(begin->state, configuration_, seed_)
                   : cluster::World(topology_, configuration_, seed_);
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
    journal_.doneAgain(number, namesakes_.fitted(act.what, world));
}

Milestone History::milestone(std::uint32_t branch) const {
    const std::vector<const Act*> path = journal_.path(branch);
    Milestone out;
    const auto tell = [&](const std::vector<cluster::Beat>& beats, sim::Time until) {
        const Milestone* begin = journal_.branches()[branch].begin.get();
        const cluster::RecordSeq known =
            begin && !begin->told.empty() ? begin->told.back().seq : cluster::RecordSeq{0};
        for (const cluster::Beat& beat : beats)
            if (beat.seq > known && beat.at <= until) out.told.push_back(beat);
    };
    if (branch == journal_.current()) {
        out.acts = done_;
        out.state = world_.save();
        tell(beats_, world_.now());
        return out;
    }
    const auto trail = trails_.find(branch);
    if (trail == trails_.end()) {
        History other(*this);
        other.switchTo(branch, path.empty() ? sim::Time{} : path.back()->at);
        return other.milestone(branch);
    }
    const Checkpoint& newest = trail->second.newest;
    cluster::World world = *newest.world;
    out.acts = runOn(world, path, newest.acts, trail->second.end);
    out.state = world.save();
    tell(trail->second.beats, trail->second.end);
    return out;
}

sim::Time History::lastMoment() const {
    const std::size_t acts = journal_.pathLength();
    return acts == 0 ? end_ : std::max(end_, journal_.pathAct(acts - 1)->at);
}

Milestone History::endMilestone() const {
    History other(*this);
    other.seek(lastMoment());
    return other.milestone(journal_.current());
}

void History::adopt(Journal journal) {
    const bool fromPowerOn = !journal_.begin();
    journal_ = std::move(journal);
    journal_.switchTo(journal_.current()); // it is looked at now
    refused_.clear();
    namesakes_ = {};
    trails_.clear();
    if (journal_.begin() || !fromPowerOn) return beginAnew();
    checkpoints_.erase(checkpoints_.begin() + 1, checkpoints_.end());
    goTo(checkpoints_.front());
    countBeats();
    dropAfter(world_.now(), world_.nextSeq());
}

} // namespace maqueta::history
