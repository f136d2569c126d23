// Opening a document replays its journal. The replay runs in small steps, so that the caller can
// show progress and cancel, and it checks that the run leads to what was saved.
#pragma once

#include "document/document.h"
#include "history/history.h"

#include <functional>
#include <optional>

namespace maqueta::document {

// Receives how much simulated time is done, and how much there is to do. False cancels.
using Progress = std::function<bool(sim::Duration done, sim::Duration all)>;

// Calls `runTo` with moments that lead from `from` to `to`. False when it was cancelled.
bool runInSteps(sim::Time from, sim::Time to, const std::function<void(sim::Time)>& runTo,
                const Progress& progress);

// Takes a history from where its run begins to the cursor, and then checks the other save points.
class Replayer {
public:
    // Even the largest cluster runs this long in a moment.
    static constexpr sim::Duration shortStep = sim::milliseconds(100);

    Replayer(const Document& document, const cluster::Configuration& configuration);

    bool finished() const { return diverged_ || next_ == points_.size(); }
    // `also` sees the run up to the cursor.
    void step(sim::Duration longest, cluster::Observer* also = nullptr);
    bool diverged() const { return diverged_; }
    sim::Duration done() const { return done_; }
    sim::Duration all() const { return std::max(all_, done_); }
    history::History& history() { return history_; }

private:
    struct Point {
        std::uint32_t branch;
        sim::Time at;
        std::string fingerprint; // empty for the cursor
    };
    void addPoint(std::uint32_t branch, const std::shared_ptr<const std::string>& packed);
    sim::Time sharedUntil(const Point& point) const;

    history::History history_;
    sim::Time cursor_;
    std::vector<Point> points_;
    std::size_t ownPoints_ = 0; // The first ones lead to the cursor.
    std::size_t next_ = 0;
    std::optional<history::History> other_; // runs to one of the others
    sim::Time shared_;                      // Its run counts as progress from here on.
    sim::Duration done_{};
    sim::Duration all_{};
    bool diverged_ = false;
};

struct Replayed {
    history::History history; // at the document's cursor
    // A branch did not come to the fingerprint of its save point, so all go on from their
    // save points.
    bool diverged = false;
};

// Nullopt when it was cancelled. After a divergence `document` has the journal that was run.
std::optional<Replayed> replay(Document& document, const cluster::Configuration& configuration,
                               const Progress& progress = {});

} // namespace maqueta::document
