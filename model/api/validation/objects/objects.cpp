#include "api/validation/objects/rules.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace objects {
namespace {

struct KindRules {
    Kind kind;
    // Each strategy of Kubernetes asks its checks in an order of its own, and some of them twice.
    // A refusal lists its causes in that order. The letters are the steps of an update:
    // m checks the metadata, M how they change, c the content, and C how it changes.
    std::string_view steps;
    // `content` runs after the checks that the schema has for the kind, and `status` after its
    // section [status].
    Rule* content = nullptr;
    ChangeRule* change = nullptr;
    ChangeRule* status = nullptr;
};

constexpr KindRules kindRules[] = {
    {Kind::Service, "MCmc", service, serviceChange, serviceStatus},
    {Kind::Endpoints, "Mmc", endpoints},
    {Kind::EndpointSlice, "mcC", endpointSlice, sliceChange},
    {Kind::Ingress, "Mmc", ingress},
    {Kind::IngressClass, "mMCc", ingressClass, ingressClassChange},
    {Kind::NetworkPolicy, "mcMc", networkPolicy},
    {Kind::ConfigMap, "MCmc", configMap, sealedChange},
    {Kind::Secret, "MCmc", secret, secretChange},
    {Kind::ServiceAccount, "Mm"},
    {Kind::PriorityClass, "MC", priorityClass, priorityClassChange},
    {Kind::RuntimeClass, "mcMC", runtimeClass, runtimeClassChange},
    {Kind::Lease, "Mc"},
    {Kind::LimitRange, "mc", limitRange},
    {Kind::ResourceQuota, "McC", quota, quotaChange},
    {Kind::PersistentVolume, "mcmcC", volume, volumeChange},
    {Kind::PersistentVolumeClaim, "mcMmcC", nullptr, claimChange, claimStatus},
    {Kind::StorageClass, "mcMC", storageClass, storageClassChange},
    {Kind::VolumeAttachment, "mcmcC", attachment, attachmentChange, attachmentStatus},
    {Kind::CSIDriver, "McC", csiDriver, csiDriverChange},
    {Kind::CSINode, "mcmcC", csiNode, csiNodeChange},
    {Kind::CSIStorageCapacity, "mcMC", storageCapacity, storageCapacityChange},
    {Kind::Node, "mcMC", node, nodeChange, nodeChange},
    {Kind::Namespace, "mcM", nameSpace, nullptr, namespaceStatus},
    {Kind::Event, "c", event},
    {Kind::HorizontalPodAutoscaler, "Mc", autoscaler},
    {Kind::PodDisruptionBudget, "c", budget},
    {Kind::CertificateSigningRequest, "mcM", signingRequest, nullptr, signingStatus},
    {Kind::ValidatingWebhookConfiguration, "mc", webhooks},
    {Kind::MutatingWebhookConfiguration, "mc", webhooks},
    {Kind::ValidatingAdmissionPolicy, "mc", admissionPolicy},
    {Kind::ValidatingAdmissionPolicyBinding, "mc"},
    {Kind::FlowSchema, "mc", flowSchema},
    {Kind::PriorityLevelConfiguration, "mc", priorityLevel},
    {Kind::Role, "Mc", role},
    {Kind::ClusterRole, "Mc", role},
    {Kind::RoleBinding, "McC", roleBinding, roleBindingChange},
    {Kind::ClusterRoleBinding, "McC", roleBinding, roleBindingChange},
    {Kind::APIService, "Mmc", apiService},
    {Kind::ServiceCIDR, "Mc"},
    {Kind::IPAddress, "Mc"},
    {Kind::VolumeAttributesClass, "Mc"},
    {Kind::DeviceClass, "Mc"},
    {Kind::ResourceClaim, "Mc"},
    {Kind::ResourceClaimTemplate, "Mc"},
    {Kind::ResourceSlice, "Mc"},
    {Kind::MutatingAdmissionPolicy, "Mc"},
    {Kind::MutatingAdmissionPolicyBinding, "Mc"},
};

const KindRules* rulesOf(Kind kind) {
    return base::findBy(kindRules, &KindRules::kind, kind);
}

void checkContent(Kind kind, const Field& object) {
    object.check(info(kind).name);
    if (auto* content = rulesOf(kind)->content) content(object);
}

} // namespace
} // namespace objects

bool hasObjectRules(Kind kind) {
    return objects::rulesOf(kind) != nullptr;
}

void checkNewObject(Checks& checks, const Object& object, const Json& tree,
                    std::string_view apiVersion) {
    const Kind kind = object.kind;
    // The strategies of these two leave the metadata to the checks that come after all others.
    const bool metaLast = kind == Kind::Event || kind == Kind::PodDisruptionBudget;
    if (!metaLast) checkMeta(checks, kind, object.meta);
    const Field root(checks, tree);
    objects::checkContent(kind, root);
    root.check(info(kind).name, "new");
    if (kind == Kind::Ingress) objects::newIngress(root);
    if (kind == Kind::Event && apiVersion == strictEventVersion) {
        // Such an Event follows the usual metadata rules; ConfigMap stands in for them.
        checkMeta(checks, Kind::ConfigMap, object.meta);
        objects::newStrictEvent(root);
    }
    if (metaLast && !checks.any()) checkMeta(checks, kind, object.meta);
}

void checkObjectUpdate(Checks& checks, const ObjectUpdate& update) {
    const Kind kind = update.now.kind;
    const objects::KindRules& rules = *objects::rulesOf(kind);
    const Field now(checks, update.tree), old(checks, update.treeBefore);
    const bool whole = update.sub == Subresource::None;
    const std::string_view ofPart = kind == Kind::PodDisruptionBudget         ? ""
                                    : kind == Kind::CertificateSigningRequest ? "mM"
                                                                              : "M";
    for (const char step : whole ? rules.steps : ofPart) {
        if (step == 'm') checkMeta(checks, kind, update.now.meta);
        if (step == 'M') checkOwnMetaUpdate(checks, kind, update.before.meta, update.now.meta);
        if (step == 'c') objects::checkContent(kind, now);
        if (step == 'C') rules.change(now, old);
    }
    if (update.sub == Subresource::Status) {
        now.check(info(kind).name, "status");
        if (rules.status) rules.status(now, old);
    }
    if (update.sub == Subresource::Approval) objects::signingApproval(now, old);
    if (update.sub == Subresource::Finalize)
        for (const Field& name : now["spec"]["finalizers"].items())
            checkFinalizerName(checks, name.path(), name.text());
}

} // namespace maqueta::api::validation
