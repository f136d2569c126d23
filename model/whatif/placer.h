// A placer lets the scheduler's own plugins put pods on the nodes of a world, one after the other.
// Nothing is preempted, and the world stays as it is. A copy of a placer is cheap.
#pragma once

#include "scheduler/framework/decide.h"
#include "whatif/lookup.h"

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

class Placer {
public:
    explicit Placer(const cluster::World& world);

    // Returns false when no node takes the pod.
    bool place(const api::Pod& pod);

    struct Refusal {
        std::string message;
        std::string limit = {}; // Room::limit lists the words.
        bool resource = false;  // The limit is one.
        std::string pool = {};  // An empty node of it would hold the pod. There may be none.
        std::vector<std::string> full = {}; // These nodes lack only the resources.
    };
    Refusal whyNot(const api::Pod& pod) const;

    // The node runs the pods that belong to its model in that table.
    void addCopyOf(const api::Node& model, const store::Table& table);
    // A claim that would be bound at once waits for its pod, because nothing makes volumes here.
    void addClaim(const api::ObjectRef& claim);
    bool hasClaim(std::string_view ns, std::string_view name) const;

private:
    void keep(const api::ObjectRef& object);

    scheduler::Cache cache_;
    scheduler::Listers listers_;
    std::vector<scheduler::NominatedPod> nominated_;
    scheduler::Turn turn_;
    sim::Rng rng_{1};
    std::size_t copies_ = 0;
};

} // namespace maqueta::whatif
