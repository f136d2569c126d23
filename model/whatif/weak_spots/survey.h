// A survey says where the pods of each workload run today, and what holds them there. It only
// raises suspicions, and trials decide. It points into the store's root, which it keeps.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod_disruption_budget.h"
#include "store/value.h"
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
    Load movable = {}; // The pods that would need another node request this in all.
    Load largest = {}; // No single one of them requests more.
};

struct Guard {
    const api::PodDisruptionBudget* budget = nullptr;
    std::int32_t pods = 0;
    std::int32_t ready = 0;
    std::int32_t keeps = 0;

    bool blocks() const { return ready <= keeps; }
};

// It counts pods by the name of their node or zone.
using Tally = std::map<std::string, std::size_t>;

struct Suspect {
    Workload workload = {};
    const api::Object* object = nullptr;    // It is null for an owner of a foreign kind.
    std::vector<const api::Pod*> pods = {}; // They are ready, and there is at least one.
    std::int32_t wanted = 1;
    bool serves = false; // It is neither a DaemonSet nor work that ends.
    Tally nodes = {};
    Tally zones = {};
    Tally tiedToNode = {};
    Tally tiedToZone = {};
    Tally unrequested = {};           // These pods request no memory.
    Tally guarded = {};               // Budgets may refuse to evict these.
    std::vector<Guard> guards = {};   // They cover `sample`, the narrowest first.
    const api::Pod* sample = nullptr; // It is the first guarded pod.
};

struct Survey {
    explicit Survey(const cluster::World& world);

    // It gives the sites whose labels and taints let such a pod in.
    std::vector<const Site*> sitesFor(const api::PodSpec& spec) const;

    store::Root root;
    std::map<std::string, Site> sites;
    std::set<std::string> zones; // It is empty unless there are several.
    std::map<Workload, Suspect> suspects;
    std::set<Workload> alreadyDown; // They should serve, and none of their pods is ready.
};

} // namespace maqueta::whatif
