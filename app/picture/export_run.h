// Runs the cluster of `maqueta export` to the moment that is drawn.
#pragma once

#include "app/cli/headless.h"
#include "app/picture/export_options.h"

namespace maqueta::app {

inline constexpr sim::Duration usualExportRun = sim::minutes(5);

struct ExportRun {
    history::History history;             // It may have run on, to the last action of the script.
    sim::Time from = history.now();       // What was asked for has begun here.
    std::optional<sim::Time> cursor = {}; // Empty for the end of the run.
    std::vector<Checked> checks = {};
    bool isDesign = false;    // Manifests alone are drawn as a still figure.
    bool isAsWritten = false; // Nobody has asked for their state.
};

// The actions of a script may lie within an animation, so the run goes on to the last of them.
sim::Duration lengthToRun(const HeadlessPlan& plan, const ExportWish& wish, sim::Duration length);

// `length` is empty when the person has not said how long to run.
base::Result<ExportRun> runForExport(HeadlessPlan& plan, ExportWish& wish,
                                     std::optional<sim::Duration> length);

} // namespace maqueta::app
