// Why a pod is where it is, or why it waits, in words for the inspector: the scheduler's own
// plugins asked about the cluster as the decision saw it, or as it is while the pod waits.
//
// The store does not show what a decision saw: the scheduler also counts pods whose bindings are
// under way, and samples the nodes of a large cluster. So the run is replayed up to the decision
// (cluster::explainDecision). Above 500 machines that happens only after the pod has stayed
// selected for half a second.
#pragma once

#include "views/inspector/facts.h"

#include <cstdint>
#include <string>

namespace maqueta::history {
class History;
}

namespace maqueta::app {

// Remembers the last answer about a pod that has its node: that needs a replay, and stays true.
class ReasonsDesk {
public:
    views::Reasons reasonsFor(const history::History& history, const std::string& ns,
                              const std::string& name);
    void forget() { seq_ = asked_ = 0; }

private:
    std::string object_;
    std::uint64_t seq_ = 0;   // of the beat that told the binding; 0 = nothing is remembered
    std::uint64_t asked_ = 0; // It was asked so often since it forgot.
    std::uint32_t branch_ = 0;
    views::Reasons last_;
};

} // namespace maqueta::app
