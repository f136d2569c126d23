#include "document/replay.h"

#include "document/save_point_text.h"
#include "document/saved_states.h"

#include <algorithm>

namespace maqueta::document {

Replayer::Replayer(const Document& document, const cluster::Configuration& configuration)
    : history_(document.topology, configuration, document.seed), cursor_(document.cursor) {
    const history::Journal& journal = document.journal;
    history_.adopt(journal);
    addPoint(journal.current(), journal.branches()[journal.current()].left);
    const bool onTheWay = !points_.empty() && points_.front().at <= cursor_;
    points_.insert(onTheWay ? points_.end() : points_.begin(), {journal.current(), cursor_, {}});
    ownPoints_ = onTheWay ? 2 : 1;
    for (std::uint32_t i = 0; i < journal.branches().size(); ++i) {
        addPoint(i, journal.branches()[i].ended);
        if (i != journal.current()) addPoint(i, journal.branches()[i].left);
    }
    all_ = cursor_ - std::min(cursor_, history_.now());
    for (std::size_t i = ownPoints_; i < points_.size(); ++i)
        all_ = all_ + (points_[i].at - sharedUntil(points_[i]));
}

// SavePoints of older versions have no fingerprint. One that is damaged is of no use here, and must
// not keep a document from opening that can be replayed.
void Replayer::addPoint(std::uint32_t branch, const std::shared_ptr<const std::string>& packed) {
    const auto stamp = packed ? stampIn(*packed) : std::nullopt;
    const auto& begin = history_.journal().branches()[branch].begin;
    // A branch that has not moved since its run began has nothing to replay.
    if (!stamp || (begin && stamp->at <= begin->state.at)) return;
    points_.push_back({branch, stamp->at, stamp->fingerprint});
}

// Up to there the run to the cursor has done the work for that point, too.
sim::Time Replayer::sharedUntil(const Point& point) const {
    const history::Journal& journal = history_.journal();
    const history::SavePoint* begin = journal.branches()[point.branch].begin.get();
    if (begin != journal.begin()) return begin ? begin->state.at : sim::Time{};
    const sim::Time parting = journal.parting(journal.current(), point.branch).value_or(cursor_);
    return std::min({parting, cursor_, point.at});
}

void Replayer::step(sim::Duration longest, cluster::Observer* also) {
    const Point& point = points_[next_];
    if (next_ >= ownPoints_ && !other_) {
        shared_ = sharedUntil(point);
        const bool sameBegin =
            history_.journal().branches()[point.branch].begin.get() == history_.journal().begin();
        other_.emplace(history_).switchTo(point.branch,
                                          sameBegin ? history_.quickMoment(shared_) : shared_);
        other_->setMemoryBudget(0); // It never goes back.
    }
    history::History& history = other_ ? *other_ : history_;
    const sim::Time from = history.now();
    history.advance(from + std::min(longest, point.at - from), nullptr, other_ ? nullptr : also);
    if (history.now() > shared_) done_ = done_ + (history.now() - std::max(from, shared_));
    if (history.now() < point.at) return;
    diverged_ = ++next_ != ownPoints_ && history.world().fingerprint().text() != point.fingerprint;
    other_.reset();
}

bool runInSteps(sim::Time from, sim::Time to, const std::function<void(sim::Time)>& runTo,
                const Progress& progress) {
    for (sim::Time at = from + Replayer::shortStep; progress && at < to;
         at = at + Replayer::shortStep) {
        runTo(at);
        if (!progress(at - from, to - from)) return false;
    }
    runTo(to);
    return true;
}

std::optional<Replayed> replay(Document& document, const cluster::Configuration& configuration,
                               const Progress& progress) {
    Replayer replayer(document, configuration);
    for (;;) {
        replayer.step(progress ? Replayer::shortStep : sim::longestRun);
        if (replayer.finished()) break;
        if (progress && replayer.all().ns > 0 && !progress(replayer.done(), replayer.all()))
            return std::nullopt;
    }
    Replayed out{.history = std::move(replayer.history())};
    if (!replayer.diverged()) return out;
    history::History& history = out.history;
    // With a damaged save point the replay is all that is left of the work.
    if (auto saved = fromSavedStates(document.journal, history::BeginReason::OtherFingerprint)) {
        document.journal = *std::move(saved);
        history = history::History(document.topology, configuration, document.seed);
        history.adopt(document.journal);
        out.diverged = true;
    }
    const auto advance = [&](sim::Time next) { history.advance(next); };
    if (!runInSteps(history.now(), document.cursor, advance, progress)) return std::nullopt;
    return out;
}

} // namespace maqueta::document
