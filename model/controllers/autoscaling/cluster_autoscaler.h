// The cluster autoscaler: it orders a machine when pods fit nowhere, and gives one back on which
// nothing runs (kubernetes/autoscaler, cluster-autoscaler/core).
//
// It works while a pod of its Deployment does (node_groups.h). Like every controller of the model
// it lives in the controller manager. Unlike the real one it leaves a node alone that is hardly
// used: it takes away empty ones.
#pragma once

#include "controllers/autoscaling/node_groups.h"
#include "controllers/loop/registry.h"
#include "sim/cow.h"
#include "sim/persistent_map.h"

namespace maqueta::controllers {

// A request to the cloud provider, to add a machine or to remove one.
struct CloudRequest {
    Text machine;
    bool takesBack = false;
    Text zone = {};
    std::int64_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
};

struct ClusterAutoscaler {
    Text deployment; // that runs it; empty = none
    sim::Time next = sim::Time::never();
    struct Order {
        CloudRequest request;
        Text like; // the node that serves as its template
        sim::Time arrives;
        bool delivered = false;
    };
    sim::Cow<std::vector<Order>> orders;
    sim::Time lastOrder;
    sim::PersistentMap<Text, sim::Time> emptySince; // by node
    sim::Cow<std::vector<CloudRequest>> requests;   // that the cloud has not seen yet
};

void onChangeForClusterAutoscaler(Step& step, api::Kind kind, const api::Versioned& before,
                                  const api::Versioned& now);
sim::Time nextClusterAutoscalerTick(const State& state);
void tickClusterAutoscaler(Step& step);
// The key is a node of a group that has been empty long enough, or is no longer empty.
Outcome reconcileSpareNode(Sync& sync);

} // namespace maqueta::controllers
