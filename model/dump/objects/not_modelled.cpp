#include "api/codec/parts.h"
#include "api/import_marks.h"
#include "api/kinds/pod_rest.h"
#include "api/treatment.h"
#include "controllers/autoscaling/node_groups.h"
#include "dump/objects/steps.h"

namespace maqueta::dump {

void listNotModelled(Objects& objects, document::Origin& origin) {
    using api::Kind;
    std::set<std::string> autoscalers, nodeAutoscalers, webhooks, policies, operators, gated;
    for (api::Object* autoscaler : objects.all(Kind::HorizontalPodAutoscaler)) {
        autoscaler->meta.annotations.set(api::heldMark, "true");
        autoscalers.insert(qualifiedName(*autoscaler));
    }
    for (api::Deployment* deployment : objects.all<api::Deployment>()) {
        if (controllers::scalingFlagsOf(*deployment))
            deployment->meta.annotations.set(api::heldMark, "true");
        else if (deployment->meta.name != "karpenter")
            continue;
        nodeAutoscalers.insert(qualifiedName(*deployment));
    }
    for (const Kind kind :
         {Kind::MutatingWebhookConfiguration, Kind::ValidatingWebhookConfiguration})
        for (const api::Object* configuration : objects.all(kind))
            webhooks.insert(configuration->meta.name.str());
    for (const Kind kind : {Kind::ValidatingAdmissionPolicy, Kind::MutatingAdmissionPolicy})
        for (const api::Object* policy : objects.all(kind))
            policies.insert(policy->meta.name.str());
    for (const api::Object* definition : objects.all(Kind::CustomResourceDefinition)) {
        const base::Json& spec = contentAt(*definition, "spec");
        const base::Text group = api::codec::textAt(spec, "group");
        const base::Text kind = api::codec::textAt(spec, "names", "kind");
        if (api::treatmentOf(group + "/v1", kind).treatment == api::Treatment::Stored)
            operators.insert(group.str());
    }
    for (const Kind kind : api::workloadKinds())
        for (const api::Object* workload : objects.all(kind))
            if (!api::isMadeByWorkload(*workload) &&
                !api::readRest(*api::templateOf(*workload).spec).readinessGates.empty())
                gated.insert(qualifiedName(*workload));

    if (!objects.hasAny(Kind::PodDisruptionBudget))
        origin.assumed.push_back({MAQUETA_TEXT(
            "Import", "The dump has no PodDisruptionBudget, so none holds up a drain.")});
    std::vector<base::Sentence>& list = origin.notModelled;
    tellOf(list,
           MAQUETA_TEXT("Import", "No operator runs for {count} {count|group|groups} of custom "
                                  "resources: {names}."),
           operators);
    tellOf(
        list,
        MAQUETA_TEXT("Import",
                     "{count} {count|webhook is|webhooks are} not called. A webhook that cannot be "
                     "reached may delay requests, and refuses them if it fails closed: {names}."),
        webhooks);
    tellOf(list,
           MAQUETA_TEXT("Import", "{count} {count|autoscaler keeps its|autoscalers keep their} "
                                  "number of pods, because a dump has no metrics: {names}."),
           autoscalers);
    tellOf(list, MAQUETA_TEXT("Import", "These autoscalers add and remove no node: {names}."),
           nodeAutoscalers);
    tellOf(list, MAQUETA_TEXT("Import", "These admission policies judge no request: {names}."),
           policies);
    tellOf(list,
           MAQUETA_TEXT("Import", "Nobody opens the readiness gates of these workloads, so their "
                                  "new pods do not become ready: {names}."),
           gated);
}

} // namespace maqueta::dump
