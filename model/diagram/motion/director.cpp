#include "diagram/motion/director.h"
#include "base/strings.h"
#include "diagram/motion/cargo.h"

#include <algorithm>
#include <limits>

namespace maqueta::diagram {
namespace {

constexpr std::size_t mostTransits = 4096;
constexpr std::size_t mostTold = 2000;
constexpr std::size_t mostHops = 6;
constexpr std::size_t mostDecisions = 64;
constexpr std::size_t mostTellers = 20'000;

// Frames still read the old value. Returns the copy, which nobody else has yet.
template <class Value>
Value& replaceByCopy(std::shared_ptr<const Value>& shared) {
    const auto copy = std::make_shared<Value>(*shared);
    shared = copy;
    return *copy;
}

} // namespace

void Director::setScript(std::vector<Cue> cues) {
    script_ = std::move(cues);
    told_.clear(); // Nobody watched the stage being set.
    scriptEnd_ = std::numeric_limits<cluster::RecordSeq>::max();
}

const Director::Cue* Director::cueAt(cluster::RecordSeq seq) const {
    if (seq >= scriptEnd_) return nullptr;
    const auto at = std::ranges::lower_bound(script_, seq, {}, &Cue::seq);
    return at != script_.end() && at->seq == seq ? &*at : nullptr;
}

// A message is recorded before it leaves, so a script that speaks of it may be ahead of later
// records.
static sim::Time notBeforeFilm(const MovieMap& film, sim::Time at) {
    return std::max(at, film.simulatedAt(film.fixedEnd()));
}

void Director::watch(const cluster::Transit& transit, double shown) {
    if (transit.seq >= scriptEnd_) return;
    // A message can be what a script speaks of: it appears in the film like a beat.
    if (const Cue* cue = cueAt(transit.seq)) {
        FilmBeat film{.seq = transit.seq,
                      .at = notBeforeFilm(film_, transit.sent),
                      .captionCharacters = cue->characters,
                      .holds = true,
                      .wait = waitAt(shown)};
        const double appears = film_.add(film, shown);
        cluster::Beat beat;
        beat.seq = transit.seq;
        beat.at = transit.sent;
        tell(beat, cue, appears);
    }
    transits_.push_back(transit);
    if (transits_.size() > mostTransits) transits_.pop_front();
}

// The chain of drawn messages from the beat before to this one.
std::vector<Hop> Director::hopsTo(const cluster::Beat& beat) const {
    std::vector<Hop> hops;
    const sim::Time from = film_.simulatedAt(film_.fixedEnd());
    cluster::RecordSeq cause = beat.cause;
    while (cause != 0 && hops.size() < mostHops) {
        const auto at = std::ranges::lower_bound(transits_, cause, {}, &cluster::Transit::seq);
        if (at == transits_.end() || at->seq != cause || at->sent < from) break;
        if (!at->routine) hops.push_back({at->sent, at->arrives});
        cause = at->cause;
    }
    std::ranges::reverse(hops);
    return hops;
}

// A request that gets no answer is a wait, too, and must last long enough to be seen.
sim::Duration Director::waitAt(double shown) const {
    if (const auto story = teller_.story(); story && story->awaitsAnswer()) return requestTimeout;
    return waits_.inForce(film_.simulatedAt(std::max(shown, film_.fixedEnd())));
}

void Director::notePods(const cluster::Beat& beat) {
    if (beat.kind == cluster::BeatKind::PodDecided) decisions_.push_front(beat);
    if (decisions_.size() > mostDecisions) decisions_.pop_back();
    if (cast_->brings(beat)) replaceByCopy(cast_).see(beat);
    if (cells_->changesWith(beat)) replaceByCopy(cells_).see(beat, *cast_);
}

void Director::watch(const cluster::Beat& beat, double shown) {
    FilmBeat film{.seq = beat.seq, .at = beat.at};
    // A wait belongs to the gap before the beat, even when the beat ends it.
    film.wait = waitAt(shown);
    waits_.see(beat);
    notePods(beat);

    const std::shared_ptr<const story::Story> before = teller_.story();
    const story::Teller::News news = teller_.see(beat);
    lastBeat_ = beat.seq;
    if (news != story::Teller::News::None) keepTeller(beat.seq, std::nullopt);
    const Cue* cue = cueAt(beat.seq);
    const bool scripted = beat.seq < scriptEnd_;
    const bool step = !scripted && news == story::Teller::News::Step;
    if (scripted) {
        film.at = notBeforeFilm(film_, beat.at);
        if (cue) film.captionCharacters = cue->characters;
        film.holds = cue != nullptr;
        // What a script does begins when people have read what was said before.
        film.afterReading = beat.kind == cluster::BeatKind::Acted;
        film.hops = hopsTo(beat);
    } else {
        if (step) film.captionCharacters = story::readingLength(*teller_.story()->steps.back());
        film.afterReading = beat.at > film_.simulatedAt(film_.fixedEnd());
        film.interrupts = step && before && before->action->seq > teller_.story()->action->seq &&
                          !told_.empty() && beat.at - told_.back().beat.at > sim::seconds(1);
        film.brisk = !step;
    }
    const bool cueTellsBeat = cue && !cue->isAnswer && (cue->event == 0 || cue->event == beat.seq);
    if (step || (cueTellsBeat && news == story::Teller::News::Step)) addLeadIn(film, beat);

    if (beat.kind == cluster::BeatKind::Acted) lastFixed_ = beat.at;
    const double leadsFrom = film_.add(film, shown);
    if (step || cue) tell(beat, cue, leadsFrom);
    if (!scripted) return;

    const auto ofStory =
        news == story::Teller::News::Step ? teller_.story()->steps.back() : nullptr;
    if (cue && told_.back().beat.seq == beat.seq)
        told_.back().step = ofStory;
    else if (base::findBy(script_, &Cue::event, beat.seq))
        event_ = {.beat = beat, .step = ofStory};
}

void Director::settle(const cluster::Picture& now) {
    teller_.settle(now);
    keepTeller(lastBeat_ + 1, now.now);
}

void Director::keepTeller(cluster::RecordSeq from, std::optional<sim::Time> settledAt) {
    tellers_.push_back({from, settledAt, std::make_shared<const story::Teller>(teller_)});
    if (tellers_.size() > mostTellers) tellers_.pop_front();
}

void Director::endScript(cluster::RecordSeq at) {
    scriptEnd_ = at;
    for (KeptTeller& kept : tellers_) {
        auto silent = std::make_shared<story::Teller>(*kept.teller);
        silent->endStories();
        kept.teller = std::move(silent);
    }
    teller_.endStories();
}

// etcd has a write some milliseconds before the beat that tells of it. A snapshot takes no time, so
// there is no earlier moment, and its lead-in leaves it out of the picture instead.
void Director::addLeadIn(FilmBeat& film, const cluster::Beat& beat) const {
    constexpr sim::Duration oneWrite = sim::milliseconds(50);
    const sim::Time earliest = std::max(film_.begin(), lastFixed_);
    film.leadsAt = beat.at - earliest > oneWrite ? beat.at - oneWrite : earliest;
    if (film.leadsAt == beat.at && beat.kind != cluster::BeatKind::SnapshotSaved) return;

    // A lesson may have shown the Scheduler's verdicts already. It must not weigh them again.
    const cluster::Beat* before = told_.empty() ? nullptr : &told_.back().beat;
    const bool isWeighed =
        before && before->kind == cluster::BeatKind::NodesScored && before->object == beat.object;
    if (isWeighed && beat.seq < scriptEnd_) return;

    film.leadMs = leadInMs(*teller_.story()->steps.back(), film.captionCharacters);
    if (film.leadMs > 0) film.hops.clear(); // The cargo stands for them.
}

void Director::tell(const cluster::Beat& beat, const Cue* cue, double leadsFrom) {
    lastFixed_ = beat.at;
    told_.push_back({.movie = film_.movieOf(beat.seq).value_or(film_.end()),
                     .beat = beat,
                     .cue = cue ? static_cast<int>(cue - script_.data()) : -1,
                     .story = cue ? nullptr : teller_.story(),
                     .leadsFrom = leadsFrom});
    if (const cluster::Beat* decided =
            base::findBy(decisions_, &cluster::Beat::object, beat.object);
        decided && !cue)
        told_.back().decision = *decided;
    if (cue && cue->event != 0 && cue->event == event_.beat.seq && cue->event != beat.seq) {
        told_.back().beat = event_.beat;
        told_.back().step = event_.step;
    }
    if (told_.size() > mostTold) told_.pop_front();
}

void Director::quietUntil(sim::Time until, double shown) {
    film_.quietUntil(until, waitAt(shown), shown);
}

void Director::cutAfter(double movie) {
    const sim::Time cut = film_.simulatedAt(movie);
    film_.cutAfter(movie);
    while (!told_.empty() && told_.back().movie > movie) told_.pop_back();
    const cluster::RecordSeq last = std::max(film_.beatAt(movie), beforeFilm_);
    if (cast_->reachesBeyond(last)) replaceByCopy(cast_).forgetBeyond(last);
    if (cells_->reachesBeyond(last)) replaceByCopy(cells_).forgetBeyond(last);
    transits_.clear();

    // Rows that were settled between the last beat and the cut stay so, as they do in a replay.
    const auto isBeforeCut = [&](const KeptTeller& kept) {
        return kept.from <= last || (kept.from == last + 1 && kept.settledAt.value_or(cut) < cut);
    };
    while (!tellers_.empty() && !isBeforeCut(tellers_.back())) tellers_.pop_back();
    teller_ = tellers_.empty() ? firstTeller_ : *tellers_.back().teller;
    lastBeat_ = last;
    lastFixed_ = std::min(lastFixed_, cut);
}

void Director::keepLastCaption() {
    if (!told_.empty() && told_.back().story) film_.keepCaptionUntil(told_.back().readUntil());
}

void Director::beginAt(sim::Time at, cluster::RecordSeq last) {
    MovieMap film(at);
    film.setPacing(film_.pacing(), film_.simulatedPerSecond(), 0);
    film_ = std::move(film);
    beforeFilm_ = last;
    told_.clear();
    tellers_.clear();
    firstTeller_ = {};
    script_.clear();
    scriptEnd_ = 0;
    cutAfter(0);
}

double Director::Told::readUntil() const {
    return std::max(leadsFrom + MovieMap::readingMs(story::readingLength(*story->steps.back())),
                    movie + MovieMap::leastRestMs);
}

const Director::Told* Director::toldAt(double movie) const {
    const auto after = std::ranges::upper_bound(told_, movie, {}, &Told::movie);
    return after == told_.begin() ? nullptr : &*std::prev(after);
}

const Director::Told* Director::toldAfter(double movie) const {
    const auto after = std::ranges::upper_bound(told_, movie, {}, &Told::movie);
    return after == told_.end() ? nullptr : &*after;
}

const Director::Told* Director::leadingAt(double movie) const {
    const Told* next = toldAfter(movie);
    return next && next->leadsFrom <= movie ? next : nullptr;
}

const story::Teller* Director::tellerAt(double movie) const {
    const cluster::RecordSeq last = film_.beatAt(movie);
    const auto after = std::ranges::upper_bound(tellers_, last, {}, &KeptTeller::from);
    if (after == tellers_.begin() || last < scriptEnd_) return nullptr;
    return std::prev(after)->teller.get();
}

std::shared_ptr<const story::Story> Director::storyAt(double movie) const {
    const story::Teller* teller = tellerAt(movie);
    return teller ? teller->story() : nullptr;
}

std::span<const api::ObjectId> Director::typedEarlierAt(double movie) const {
    const story::Teller* teller = tellerAt(movie);
    return teller ? teller->typedEarlier() : std::span<const api::ObjectId>();
}

story::Stories Director::storiesAt(double movie) const {
    const story::Teller* teller = tellerAt(movie);
    return teller ? teller->stories() : story::Stories();
}

} // namespace maqueta::diagram
