// Chooses a bounded number of what-ifs that test every candidate of a survey:
// - Lose each of the 12 largest zones, if there are several.
// - Lose each node, up to 16 nodes. Above that, lose the nodes that hold all pods of a workload
//   and, in each of the 6 largest pools, the fullest node and the one with the largest pod.
// - Drain a node of each workload whose budget allows no eviction, or whose pod has two budgets or
//   no controller.
// - Fill a node of each workload that requests no memory.
//
// When there are too many nodes, several share a trial. Kubernetes evicts one node every 10 s, so
// the cost can then exceed that of losing one node; a remark says so.
#pragma once

#include "whatif/weak_spots/survey.h"
#include "whatif/weak_spots/weak_spots.h"

namespace maqueta::whatif {

struct Trial {
    enum class Does : std::uint8_t { LoseNodes, LoseZone, DrainNodes, FillNodes };
    Does does = Does::LoseNodes;
    std::vector<std::string> nodes = {};
    std::string zone = {};
    Workload spared = {}; // Was given requests, so other pods fill the node.
};

struct Trials {
    std::vector<Trial> list = {};
    std::vector<base::Sentence> remarks = {}; // What was not tried.
};

Trials trialsFor(const Survey& survey);
// Trials that could show the spot again, wherever the workload's pods run by now.
std::vector<Trial> trialsAgainst(const Survey& survey, const Candidate& candidate,
                                 const WeakSpot& spot);

Question questionOf(const Trial& trial, const cluster::World& world);

} // namespace maqueta::whatif
