// Places pods one by one on a world's nodes, using the scheduler's own plugins. It leaves
// the world unchanged. Cheap to copy.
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

    void remove(const api::Pod& pod) { cache_.removePod(pod); }
    // Removes the pods that this one would preempt, on every node where that helps. Returns false
    // if there are none.
    bool preemptFor(const api::Pod& pod);

    struct Refusal {
        std::string message;
        std::string limit = {};             // As Room::limit.
        bool resource = false;              // Whether `limit` is a resource.
        std::string pool = {};              // A pool whose empty node would hold the pod, if any.
        std::vector<std::string> full = {}; // Nodes that lack only resources.
    };
    // The limit is the most common reason among the nodes that would hold the pod if they ran only
    // their DaemonSets. Only such a node counts as full, and no other pool is named.
    Refusal whyNot(const api::Pod& pod) const;

    // The copy also gets the node-bound pods that `model` has in `view`.
    void addCopyOf(const api::Node& model, const api::ClusterView& view);
    // A claim that would be bound at once waits for its pod, because nothing makes volumes here.
    void addClaim(const api::ObjectRef& claim);
    bool hasClaim(std::string_view ns, std::string_view name) const;

    void keep(const api::ObjectRef& object);

private:
    scheduler::Scoring scoring_;

    scheduler::Cache cache_;
    scheduler::Listers listers_;
    std::vector<scheduler::NominatedPod> nominated_;
    scheduler::Turn turn_;
    sim::Rng rng_{1};
    std::size_t copies_ = 0;
};

} // namespace maqueta::whatif
