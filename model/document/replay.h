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
