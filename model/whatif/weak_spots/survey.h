// Where the pods of each workload run, and which disks and budgets hold them there. A survey only
// finds candidates; trials decide. Its pointers lead into `view`, which it keeps alive.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod_disruption_budget.h"
#include "api/view/cluster_view.h"
#include "whatif/answer.h"

#include <map>
#include <set>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

// A site is a node that is on and Ready.
struct Site {
    const api::Node* node = nullptr;
    std::string zone = {};
    std::string pool = {};
    bool controlPlane = false;
    Load movable = {}; // Total requests of the pods that would need another node.
    Load largest = {}; // Upper bound of the requests of any one of them.
};

struct DisruptionBudget {
    const api::PodDisruptionBudget* budget = nullptr;
    std::int32_t pods = 0;
    std::int32_t ready = 0;
    std::int32_t keeps = 0;

    bool blocks() const { return ready <= keeps; }
};

// Pod counts by node or zone name.
using Tally = std::map<std::string, std::size_t>;

struct Candidate {
    Workload workload = {};
    const api::Object* object = nullptr;    // Null for an owner of a foreign kind.
    std::vector<const api::Pod*> pods = {}; // The ready pods; never empty.
    std::int32_t wanted = 1;
    bool serves = false; // Neither a DaemonSet nor a batch workload.
    Tally nodes = {};
    Tally zones = {};
    Tally tiedToNode = {};
    Tally tiedToZone = {};
    Tally unrequested = {};                     // Pods without a memory request.
    Tally guarded = {};                         // Pods whose eviction may be refused.
    std::vector<DisruptionBudget> budgets = {}; // Budgets of `sample`, narrowest first.
    const api::Pod* sample = nullptr;           // The first pod counted in `guarded`.
};

struct Survey {
    explicit Survey(const cluster::World& world);

    // The sites whose labels and taints admit such a pod.
    std::vector<const Site*> sitesFor(const api::PodSpec& spec) const;

    api::ClusterView view;
    std::map<std::string, Site> sites;
    std::set<std::string> zones; // Empty unless there are several.
    std::map<Workload, Candidate> candidates;
    std::set<Workload> alreadyDown; // Workloads that should serve but have no ready pod.
};

} // namespace maqueta::whatif
