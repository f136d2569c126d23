// What the machines of an imported cluster know of its dump. It never changes, and all copies of a
// world share it. model/dump/machines makes it, and model/dump/README.md gives the reasons.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "node/options.h"

#include <array>
#include <map>
#include <set>
#include <string>

namespace maqueta::node {

// A container's state in the dump, which it keeps in the simulation.
struct ImportedState {
    enum class Kind : std::uint8_t {
        Runs,       // never exits, even where such a container is assumed to
        NotStarted, // runs, but its startup probe never succeeds
        NotReady,   // runs, but is never ready
        Crashes,    // never ready; exits after `runsFor` with `exitCode`
        Waits       // never created; its status has `reason` and `message`
    };
    Kind kind = Kind::Runs;
    Text reason = {};
    Text message = {};
    std::int32_t exitCode = 0;
    sim::Duration runsFor = {};
};

struct Imported {
    sim::Time at; // the time of the dump
    // For each Node, what its kubelet reports and what a copy of the node gets.
    std::map<Text, base::Ref<const api::Node>, std::less<>> nodes;
    std::set<Text> images;
    std::map<std::string, ImportedState> importedStates; // importedStateKeys() makes the keys.
    // No address of the dump lies in the block of `spareBits` that begins here. Its lower half is
    // for machines, and its upper half for the pods of added nodes.
    network::Ip spare;
    static constexpr int spareBits = 12;

    network::Ip addressOfMachine(std::size_t number) const;
    std::string rangeOfAddedPods() const;
};

// An imported state belongs to one pod, to the pods of one template, or to those of a whole
// workload. The keys come in that order, and another image has other keys.
std::array<std::string, 3> importedStateKeys(const api::Pod& pod, const api::Container& container);
// Returns nullptr for a container that is as the model assumes.
const ImportedState* importedStateOf(const api::Pod& pod, const api::Container& container,
                                     const KubeletOptions& options);

// Whether a label or a taint of this name marks a control plane, in any distribution.
bool marksControlPlane(std::string_view key, std::string_view value);

// Whether the machine is the one that the dump shows, and not a copy of it.
inline bool isOriginal(const NodeConfig& config) {
    return config.like && config.like->meta.name == config.name;
}

} // namespace maqueta::node
