// The programs that `kubectl exec` finds in every container: curl, wget and nslookup. The model
// answers for them.
#pragma once

#include "cluster/world.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::app {

struct ProgramOutput {
    std::string out = {};
    std::string errors = {};
    int exitCode = 0;
};

struct PodProgram {
    enum class Name : std::uint8_t { Curl, Wget, Nslookup } name = Name::Curl;
    cluster::SendRequest request = {}; // the caller fills in who asks
    bool head = false;                 // prints the status line
    bool body = true;
    std::string writeOut = {}; // curl -w
    std::optional<sim::Duration> timeLimit = {};

    // Its request is an act, which people follow on the canvas. Looking a name up changes nothing.
    bool acts() const { return name != Name::Nslookup; }
};

// Nothing when it is another program, or names nobody to ask. `sh -c "curl web"` counts, too.
std::optional<PodProgram> readProgram(const std::vector<std::string>& command);

// What it prints, found by running this copy of the cluster on, so that nobody waits for the film.
// When the program acts, the copy is from right after its act.
ProgramOutput outputOf(const PodProgram& program, cluster::World world);

} // namespace maqueta::app
