#include "machines/reporter/scaling_fields.h"

#include "api/kinds/deployment.h"
#include "controllers/workload/rollout.h"

namespace maqueta::cluster {

void addLimits(Fields& fields, const api::Deployment& deployment) {
    const api::Deployment::Slack slack = deployment.slack();
    fields.insert(fields.end(), {{field::replicas, deployment.replicas},
                                 {field::least, deployment.replicas - slack.missing},
                                 {field::most, deployment.replicas + slack.above}});
}

void addRollout(Fields& fields, const api::ClusterView& view, std::string_view ns,
                std::string_view replicaSet) {
    const auto* scaled = view.get<api::ReplicaSet>(ns, replicaSet);
    const auto* deployment =
        scaled ? api::objectCast<api::Deployment>(view.controllerOf(*scaled)) : nullptr;
    if (!deployment) return;

    const auto isNew = [&](const api::ReplicaSet& set) {
        return controllers::sameTemplate(*set.podTemplate, *deployment->podTemplate);
    };
    std::int64_t updated = 0, old = 0;
    for (const auto* set : view.all<api::ReplicaSet>(ns, deployment->meta.name)) {
        const api::OwnerReference* owner = set->meta.controller();
        if (owner && owner->uid == deployment->meta.uid)
            (isNew(*set) ? updated : old) += set->replicas;
    }

    addLimits(fields, *deployment);
    fields.insert(fields.end(), {{field::how, isNew(*scaled) ? "new" : "old"},
                                 {field::updated, updated},
                                 {field::old, old}});
    if (deployment->strategy == api::Deployment::Strategy::Recreate)
        fields.emplace_back(field::why, "Recreate");
}

void addScaleSum(Fields& fields, const controllers::ScaleMemories& memories,
                 const api::Object& workload) {
    const std::string name =
        std::string(api::info(workload.kind).name) + '/' + workload.meta.name.str();
    for (const auto& [key, memory] : memories) {
        const controllers::ScaleSum& sum = memory.lastSum;
        if (key.ns != workload.meta.ns || memory.scaled != name || sum.pods == 0) continue;

        const char* deviation = static_cast<double>(sum.asked) > sum.product ? "raised" : "limited";
        fields.insert(fields.end(), {{field::count, sum.pods},
                                     {field::metric, sum.metric},
                                     {field::use, sum.use},
                                     {field::aim, sum.aim},
                                     {field::product, sum.productText()},
                                     {field::why, sum.isLimited() ? deviation : ""}});
        return;
    }
}

} // namespace maqueta::cluster
