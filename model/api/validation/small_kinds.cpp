#include "api/codec/parts.h"
#include "api/validation/kept_checks.h"
#include "api/validation/kind_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

// ValidateNodeTaints: Kubernetes names the path after the metadata.
void checkTaints(Checks& checks, const std::vector<Taint>& taints) {
    for (std::size_t i = 0; i < taints.size(); ++i) {
        const Taint& taint = taints[i];
        const Path path = Path("metadata.taints").index(i);
        checks.invalidText(path.child("key"), taint.key, qualifiedNameErrors(taint.key));
        if (const Complaints wrong = labelValueErrors(taint.value); !wrong.empty())
            checks.invalidText(path.child("value"), taint.value, joined(wrong, ";"));
        checkTaintEffect(checks, path.child("effect"), taint.effect, false);
        const bool twice = std::any_of(
            taints.begin(), taints.begin() + static_cast<std::ptrdiff_t>(i),
            [&](const Taint& t) { return t.key == taint.key && t.effect == taint.effect; });
        if (twice)
            checks.duplicate(path,
                             "core.Taint{Key:" + goQuoted(taint.key) +
                                 ", Value:" + goQuoted(taint.value) +
                                 ", Effect:" + goQuoted(taint.effect) + ", TimeAdded:<nil>}",
                             "taints must be unique by key and effect pair");
    }
}

void checkAmounts(Checks& checks, const char* path, const ResourceList& amounts) {
    for (const auto& [name, amount] : amounts)
        if (amount.sign() < 0)
            checkResourceAmount(checks, Path(path).child(name), name, amount.text());
}

void checkBudgetSpec(Checks& checks, const Json& spec) {
    for (const char* field : {"minAvailable", "maxUnavailable"}) {
        const Json& share = codec::at(spec, field);
        if (share.is_null()) continue;
        const Path path = Path("spec").child(field);
        checkShare(checks, path, share);
        if (share.is_string() && shareAmount(share) > 100)
            checks.invalid(path, goShare(share), "must not be greater than 100%");
    }
    if (const Json& selector = codec::at(spec, "selector"); !selector.is_null())
        checkLabelSelector(checks, "spec.selector", selector);
}

} // namespace

void checkTaintEffect(Checks& checks, const Path& path, std::string_view effect, bool mayBeEmpty) {
    if (effect == "NoSchedule" || effect == "PreferNoSchedule" || effect == "NoExecute") return;
    if (effect.empty() && !mayBeEmpty) return checks.required(path);
    checks.notSupported(path, goQuoted(effect), {"NoSchedule", "PreferNoSchedule", "NoExecute"});
}

void check(Checks& checks, const Node& node, const Json*) {
    if (!node.taints->empty()) checkTaints(checks, *node.taints);
    checkAmounts(checks, "status.capacity", node.capacity);
    checkAmounts(checks, "status.allocatable", node.allocatable);
}

void checkUpdate(Checks& checks, const Node& before, const Node& now, const Json*, const Json*) {
    if (!now.taints.shares(before.taints)) checkTaints(checks, *now.taints);
    checkAmounts(checks, "status.capacity", now.capacity);
    checkAmounts(checks, "status.allocatable", now.allocatable);
    if (!before.podCidr.empty() && now.podCidr != before.podCidr)
        checks.forbidden("spec.podCIDRs",
                         "node updates may not change podCIDR except from \"\" to valid");
}

void check(Checks& checks, const Namespace& ns, const Json*) {
    for (std::size_t i = 0; i < ns.specFinalizers->size(); ++i)
        if (const Text& name = (*ns.specFinalizers)[i]; name != "kubernetes")
            checkFinalizerName(checks, "spec.finalizers", name);
}

void check(Checks& checks, const Lease& lease, const Json*) {
    if (lease.leaseDurationSeconds < 0)
        checks.invalidNumber("spec.leaseDurationSeconds", lease.leaseDurationSeconds,
                             "must be greater than 0");
    if (lease.leaseTransitions < 0)
        checks.notNegative("spec.leaseTransitions", lease.leaseTransitions);
}

void check(Checks& checks, const Event& event, const Json*) {
    const Text& ns = event.involvedObject.ns;
    // Events about objects without a namespace live in "default"
    // (pkg/apis/core/validation/events.go).
    const bool fits = ns.empty() ? event.meta.ns == "default" || event.meta.ns == "kube-system"
                                 : ns == event.meta.ns;
    if (!fits) checks.invalidText("involvedObject.namespace", ns, "does not match event.namespace");
}

// ValidatePodDisruptionBudgetSpec; the pointers are as Go prints them.
void check(Checks& checks, const PodDisruptionBudget& budget, const Json* tree) {
    if (tree) checkBudgetSpec(checks, codec::at(*tree, "spec"));
    if (!budget.minAvailable || !budget.maxUnavailable) return;
    const auto pointer = [](bool set) { return set ? "(0xc000000000)" : "(nil)"; };
    checks.invalid(
        "spec",
        std::string("policy.PodDisruptionBudgetSpec{MinAvailable:(*intstr.IntOrString)") +
            pointer(true) + ", Selector:(*v1.LabelSelector)" +
            pointer(budget.selector.has_value()) + ", MaxUnavailable:(*intstr.IntOrString)" +
            pointer(true) +
            ", UnhealthyPodEvictionPolicy:(*policy.UnhealthyPodEvictionPolicyType)" +
            pointer(!budget.unhealthyPodEvictionPolicy.empty()) + "}",
        "minAvailable and maxUnavailable cannot be both set");
}

} // namespace maqueta::api::validation
