#include "document/replay.h"

#include "document/save_point_text.h"
#include "document/saved_states.h"

#include <algorithm>

namespace maqueta::document {
namespace {

// Even the largest cluster runs this long in a moment.
constexpr sim::Duration replayStep = sim::milliseconds(100);

// Where a branch was when it was saved.
struct SavedPoint {
    std::uint32_t branch;
    sim::Time at;
    std::string fingerprint;
};

// SavePoints of older versions have no fingerprint. One that is damaged is of no use here, and must
// not keep a document from opening that can be replayed.
std::optional<SavedPoint> pointOf(const history::Journal& journal, std::uint32_t branch,
                                  const std::shared_ptr<const std::string>& packed) {
    const auto stamp = packed ? stampIn(*packed) : std::nullopt;
    const auto& begin = journal.branches()[branch].begin;
    // A branch that has not moved since its run began has nothing to replay.
    if (!stamp || (begin && stamp->at <= begin->state.at)) return std::nullopt;
    return SavedPoint{branch, stamp->at, stamp->fingerprint};
}

class Replayer {
public:
    Replayer(const Document& document, const Progress& progress)
        : cursor_(document.cursor), progress_(progress) {
        const history::Journal& journal = document.journal;
        for (std::uint32_t i = 0; i < journal.branches().size(); ++i) {
            const history::Branch& branch = journal.branches()[i];
            if (auto end = pointOf(journal, i, branch.ended)) others_.push_back(*std::move(end));
            auto left = pointOf(journal, i, branch.left);
            if (left && i == journal.current() && left->at <= cursor_)
                own_ = std::move(left);
            else if (left)
                others_.push_back(*std::move(left));
        }
    }

    enum class Outcome { Same, Diverged, Cancelled };

    // Takes the history from where its run begins to the cursor.
    Outcome run(history::History& history) {
        all_ = cursor_ - std::min(cursor_, history.now());
        for (const SavedPoint& point : others_)
            all_ = all_ + (point.at - sharedUntil(history.journal(), point));
        if (own_)
            if (const Outcome own = reach(history, *own_); own != Outcome::Same) return own;
        if (!advance(history, cursor_)) return Outcome::Cancelled;
        for (const SavedPoint& point : others_) {
            history::History other(history);
            other.switchTo(point.branch, sharedUntil(history.journal(), point));
            if (const Outcome theirs = reach(other, point); theirs != Outcome::Same) return theirs;
        }
        return Outcome::Same;
    }

private:
    // Up to there the run to the cursor has done the work for that point, too.
    sim::Time sharedUntil(const history::Journal& journal, const SavedPoint& point) const {
        const history::SavePoint* begin = journal.branches()[point.branch].begin.get();
        if (begin != journal.begin()) return begin ? begin->state.at : sim::Time{};
        const sim::Time parting =
            journal.parting(journal.current(), point.branch).value_or(cursor_);
        return std::min({parting, cursor_, point.at});
    }

    Outcome reach(history::History& history, const SavedPoint& point) {
        if (!advance(history, point.at)) return Outcome::Cancelled;
        return history.world().fingerprint().text() == point.fingerprint ? Outcome::Same
                                                                         : Outcome::Diverged;
    }

    bool advance(history::History& history, sim::Time to) {
        const sim::Duration before = done_;
        return runInSteps(
            history.now(), to, [&](sim::Time next) { history.advance(next); },
            [&](sim::Duration done, sim::Duration) {
                done_ = before + done;
                return !progress_ || progress_(done_, std::max(all_, done_));
            });
    }

    sim::Time cursor_;
    const Progress& progress_;
    std::optional<SavedPoint> own_; // lies on the way to the cursor
    std::vector<SavedPoint> others_;
    sim::Duration done_{};
    sim::Duration all_{};
};

} // namespace

bool runInSteps(sim::Time from, sim::Time to, const std::function<void(sim::Time)>& runTo,
                const Progress& progress) {
    for (sim::Time at = from + replayStep; progress && at < to; at = at + replayStep) {
        runTo(at);
        if (!progress(at - from, to - from)) return false;
    }
    runTo(to);
    return true;
}

std::optional<Replayed> replay(Document& document, const cluster::Configuration& configuration,
                               const Progress& progress) {
    Replayed out{.history = history::History(document.topology, configuration, document.seed)};
    history::History& history = out.history;
    history.adopt(document.journal);
    const Replayer::Outcome outcome = Replayer(document, progress).run(history);
    if (outcome == Replayer::Outcome::Cancelled) return std::nullopt;
    if (outcome == Replayer::Outcome::Same) return out;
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
