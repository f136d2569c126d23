// Fields that say why a controller has changed a number of pods.
#pragma once

#include "api/kinds/deployment.h"
#include "api/view/cluster_view.h"
#include "controllers/autoscaling/scale_memory.h"
#include "trace/beat_field.h"

namespace maqueta::cluster {

// replicas, least, most: how few pods may be available and how many may exist during a rollout.
void addLimits(Fields& fields, const api::Deployment& deployment);
// For a ReplicaSet that its Deployment has scaled: the limits, how (new, old), updated and old (the
// pods that the new and the old ReplicaSets ask for), why (Recreate).
void addRollout(Fields& fields, const api::ClusterView& view, std::string_view ns,
                std::string_view replicaSet);
// For a workload that an autoscaler has scaled: count, use, aim, product, why (limited). There are
// none when no metric decided.
void addScaleSum(Fields& fields, const controllers::ScaleMemories& memories,
                 const api::Object& workload);

} // namespace maqueta::cluster
