#include "diagram/motion/director.h"

#include "trace/beat_object.h"

#include <algorithm>
#include <limits>

namespace maqueta::diagram {
namespace {

constexpr std::size_t mostTransits = 4096;
constexpr std::size_t mostTold = 2000;
constexpr std::size_t mostHops = 6;
constexpr sim::Duration tellAgainAfter = sim::seconds(45);
constexpr sim::Duration oldAfter = sim::seconds(30);

// A cluster that goes on from a saved state comes up without saying that writes have resumed.
bool showsThatWritesWork(const cluster::Beat& beat) {
    return beat.kind == cluster::BeatKind::WritesResumed ||
           beat.kind == cluster::BeatKind::LeaseTaken;
}

} // namespace

void Director::setScript(std::vector<Cue> cues) {
    script_ = std::move(cues);
    scriptEnd_ = std::numeric_limits<cluster::RecordSeq>::max();
}

const Director::Cue* Director::cueAt(cluster::RecordSeq seq) const {
    if (seq >= scriptEnd_) return nullptr;
    const auto at =
        std::lower_bound(script_.begin(), script_.end(), seq,
                         [](const Cue& cue, cluster::RecordSeq s) { return cue.seq < s; });
    return at != script_.end() && at->seq == seq ? &*at : nullptr;
}

void Director::watch(const cluster::Transit& transit, double shown) {
    // A message can be what a script speaks of: it appears in the film like a beat.
    if (const Cue* cue = cueAt(transit.seq)) {
        FilmBeat film{.seq = transit.seq, .at = transit.sent, .captionCharacters = cue->characters};
        film.wait = waits_.inForce(film_.simulatedAt(std::max(shown, film_.fixedEnd())));
        film_.add(film, shown);
        cluster::Beat beat;
        beat.seq = transit.seq;
        beat.at = transit.sent;
        tell(beat, nullptr, cue);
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
        const auto at = std::lower_bound(
            transits_.begin(), transits_.end(), cause,
            [](const cluster::Transit& t, cluster::RecordSeq seq) { return t.seq < seq; });
        if (at == transits_.end() || at->seq != cause || at->sent < from) break;
        if (!at->routine) hops.push_back({at->sent, at->arrives});
        cause = at->cause;
    }
    std::reverse(hops.begin(), hops.end());
    return hops;
}

const CaptionRule* Director::worthTelling(const cluster::Beat& beat) {
    if (beat.kind == cluster::BeatKind::Acted) {
        lastTold_.clear();
        number_ = 0;
        stories_.push_back(beat.seq);
    }
    const CaptionRule* rule = captionRule(beat);
    if (!rule) return nullptr;
    const auto before = lastTold_.find(rule);
    if (!rule->always && before != lastTold_.end() && beat.at - before->second < tellAgainAfter)
        return nullptr;
    lastTold_[rule] = beat.at;
    return rule;
}

void Director::watch(const cluster::Beat& beat, double shown) {
    FilmBeat film{.seq = beat.seq, .at = beat.at};
    // A wait belongs to the gap before the beat, even when the beat ends it.
    film.wait = waits_.inForce(film_.simulatedAt(std::max(shown, film_.fixedEnd())));
    waits_.see(beat);
    if (cast_->brings(beat)) {
        auto cast = std::make_shared<Cast>(*cast_);
        cast->see(beat);
        cast_ = std::move(cast);
    }
    const Cue* cue = cueAt(beat.seq);
    const CaptionRule* rule = beat.seq < scriptEnd_ ? nullptr : worthTelling(beat);
    if (rule) film.captionCharacters = captionLength(*rule, beat);
    if (cue) film.captionCharacters = cue->characters;
    // What a script does begins when people have read what was said before.
    film.afterReading = beat.seq < scriptEnd_ && beat.kind == cluster::BeatKind::Acted;
    film.hops = hopsTo(beat);
    film_.add(film, shown);
    if (rule || cue) tell(beat, rule, cue);
}

void Director::tell(const cluster::Beat& beat, const CaptionRule* rule, const Cue* cue) {
    std::optional<std::size_t> sinceWritesStopped;
    if (rule && beat.kind == cluster::BeatKind::WritesStopped)
        sinceWritesStopped = 0;
    else if (rule && !showsThatWritesWork(beat) && !told_.empty())
        if (const auto before = told_.back().sinceWritesStopped) sinceWritesStopped = *before + 1;
    told_.push_back({.movie = film_.end(),
                     .rule = rule,
                     .beat = beat,
                     .number = rule ? ++number_ : 0,
                     .cue = cue ? static_cast<int>(cue - script_.data()) : -1,
                     .sinceWritesStopped = sinceWritesStopped});
    if (told_.size() > mostTold) told_.pop_front();
}

void Director::quietUntil(sim::Time until, double shown) {
    const sim::Time from = film_.simulatedAt(std::max(shown, film_.fixedEnd()));
    film_.quietUntil(until, waits_.inForce(from), shown);
}

void Director::cutAfter(double movie) {
    film_.cutAfter(movie);
    while (!told_.empty() && told_.back().movie > movie) told_.pop_back();
    const cluster::RecordSeq last = std::max(film_.beatAt(movie), beforeFilm_);
    if (cast_->reachesBeyond(last)) {
        auto cast = std::make_shared<Cast>(*cast_);
        cast->forgetBeyond(last);
        cast_ = std::move(cast);
    }
    transits_.clear();
    // The story that runs there goes on: it repeats no sentence, and skips no number.
    while (!stories_.empty() && stories_.back() > last) stories_.pop_back();
    lastTold_.clear();
    number_ = 0;
    for (const Told& told : told_) {
        if (!told.rule || (!stories_.empty() && told.beat.seq < stories_.back())) continue;
        lastTold_[told.rule] = told.beat.at;
        number_ = told.number;
    }
}

void Director::beginAt(sim::Time at, cluster::RecordSeq last) {
    MovieMap film(at);
    film.setPacing(film_.pacing(), film_.simulatedPerSecond(), 0);
    film_ = std::move(film);
    beforeFilm_ = last;
    told_.clear();
    stories_.clear();
    script_.clear();
    scriptEnd_ = 0;
    cutAfter(0);
}

bool Director::isOld(const Told& told, double movie) const {
    using enum cluster::BeatKind;
    const cluster::BeatKind kind = told.rule->kind;
    if (kind == WritesStopped || kind == EvictionBlocked || kind == VisitsFail) return false;
    const sim::Time now = film_.simulatedAt(movie);
    return now - told.beat.at > oldAfter && waits_.inForce(now).ns == 0 &&
           movie > told.movie + 2 * MovieMap::readingMs(captionLength(*told.rule, told.beat));
}

const Director::Told* Director::captionAt(double movie) const {
    const auto after = std::upper_bound(told_.begin(), told_.end(), movie,
                                        [](double m, const Told& told) { return m < told.movie; });
    if (after == told_.begin()) return nullptr;
    const auto last = after - 1;
    const auto back = static_cast<std::ptrdiff_t>(last->sinceWritesStopped.value_or(0));
    if (back == 0 || back > last - told_.begin()) return &*last;
    const double read =
        last->movie + 2 * MovieMap::readingMs(captionLength(*last->rule, last->beat));
    if (movie <= read) return &*last;
    // A later act may have ended some of the pods that were counted.
    static constexpr CaptionRule withoutCount{
        cluster::BeatKind::WritesStopped, nullptr,
        MAQUETA_TEXT("Captions", "Nothing can be changed now."),
        MAQUETA_TEXT("Captions", "Pods that run keep running.")};
    static const Told afterAnAct{.rule = &withoutCount, .beat = {}};
    const Told& first = *(last - back);
    return last->number - first.number == back ? &first : &afterAnAct;
}

} // namespace maqueta::diagram
