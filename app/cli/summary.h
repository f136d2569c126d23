// What `maqueta run` says of the cluster in the end.
#pragma once

#include "app/cli/script_run.h"
#include "base/json.h"
#include "history/history.h"

#include <vector>

namespace maqueta::app {

struct RunFacts {
    std::uint64_t seed = 0;
    sim::Duration length;
    double wallSeconds = 0;
    const std::vector<Checked>& checks;
    const std::vector<RanCommand>& commands;
};

base::Json summaryOf(const history::History& history, const RunFacts& run);
// The same for people.
void printSummary(const base::Json& summary);

} // namespace maqueta::app
