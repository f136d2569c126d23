// What a resize in place may change (pkg/apis/core/validation/validation.go, ValidatePodResize).
#include "api/codec/parts.h"
#include "api/defaulting/defaults.h"
#include "api/kinds/pod_resize.h"
#include "api/names.h"
#include "api/validation/workloads/kind_rules.h"
#include "api/view/workloads.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

// Returns whether anything changes that may not.
bool checkResizedContainer(const Container& before, const Container& now, const Field& container) {
    const Field resources = container["resources"];
    const base::Json &had = codec::valueOf(before.rest), &has = codec::valueOf(now.rest);
    bool others = codec::at(had, "resizePolicy") != codec::at(has, "resizePolicy") ||
                  codec::at(had, "resources", "claims") != codec::at(has, "resources", "claims");
    for (const auto& [name, list] :
         {std::pair("requests", &Container::requests), std::pair("limits", &Container::limits)}) {
        ResourceList was = before.*list, is = now.*list;
        if (std::ranges::any_of(was, [&](const auto& each) { return !is.find(each.first); }))
            resources[name].forbidden(std::string("resource ") + name + " cannot be removed");
        for (ResourceList* each : {&was, &is})
            for (const std::string_view resizable : {names::cpu, names::memory})
                each->erase(resizable);
        others = others || was != is;
    }
    const std::int64_t old = before.limits.value(names::memory),
                       limit = now.limits.value(names::memory);
    if (limit > 0 && (old == 0 || limit < old) &&
        !container.enables(Feature::MemoryLimitDecrease) && !restartsToResize(before, now))
        resources["limits"]
            .key(names::memory)
            .forbidden(std::string("memory limits cannot be ") +
                       (old == 0 ? "added" : "decreased") +
                       " unless resizePolicy is RestartContainer");
    return others;
}

} // namespace

void checkResize(const Pod& before, const Pod& now, const Field& spec) {
    const PodSpec &was = *before.spec, &is = *now.spec;
    const Field whole = spec.under("[]");
    if (isMirror(before)) return whole.forbidden("static pods cannot be resized");
    if (spec["os"]["name"].is("windows")) return whole.forbidden("windows pods cannot be resized");
    if (!podLevelResources(was).empty())
        return whole.forbidden("pods with pod-level resources cannot be resized");
    if (qosClassOf(was) != qosClassOf(is))
        spec.invalidText(qosClassOf(was), "Pod QOS Class may not change as a result of resizing");
    bool others = false;
    for (const auto& [name, list] : {std::pair("containers", &PodSpec::containers),
                                     std::pair("initContainers", &PodSpec::initContainers)}) {
        if (!std::ranges::equal(was.*list, is.*list, {}, &Container::name, &Container::name))
            return spec[name].forbidden("containers may not be added or removed on resize");
        const std::vector<Field> fields = spec[name].items();
        for (std::size_t i = 0; i < fields.size(); ++i) {
            const Container &old = (was.*list)[i], &resized = (is.*list)[i];
            if (list == &PodSpec::containers || isSidecar(old))
                others = checkResizedContainer(old, resized, fields[i]) || others;
            else if (old.requests != resized.requests || old.limits != resized.limits)
                spec.forbidden("resources for non-sidecar init containers are immutable");
        }
    }
    if (others) spec.forbidden("only cpu and memory resources are mutable");
}

} // namespace maqueta::api::validation
