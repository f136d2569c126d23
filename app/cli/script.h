// What a script says: acts, and what is expected of the cluster, each at its time.
#pragma once

#include "acts/intervention.h"
#include "app/console/arguments.h"
#include "expectations/expectation.h"

#include <string>
#include <variant>
#include <vector>

namespace maqueta::app {

using Expected = expectations::Expectation;

struct ScriptEntry {
    sim::Duration after; // the run's beginning
    std::variant<cluster::Intervention, Expected> what;
    std::size_t number = 0; // in the file, from 1
    int line = 0;           // where it stands there
    // When it is over: of an expectation that may become true, the last moment that counts.
    sim::Duration until() const;
};

struct Script {
    std::string file;
    std::vector<ScriptEntry> entries = {};       // in order of time, then as they stand in the file
    std::vector<std::string> snapshotFiles = {}; // Its actions have read these.

    // Refused when something would come after a run of that length, which `option` sets.
    base::Status fitsInto(sim::Duration length, std::string_view option) const;
};

// A JSON list, or one object a line.
base::Result<Script> readScript(const std::string& path);

} // namespace maqueta::app
