// RuntimeClass gives a new pod the overhead of its class, and leads it to the nodes that have the
// runtime (plugin/pkg/admission/runtimeclass).
#include "api/admission/injection.h"
#include "api/admission/plugins.h"
#include "api/codec/special.h"
#include "api/codec/typed.h"
#include "api/fields.h"
#include "api/registry/refusals.h"

#include <algorithm>

namespace maqueta::api::admission {
namespace {

struct RuntimeClass {
    std::optional<ResourceList> overhead;
    StringMap nodeSelector;
    std::vector<Toleration> tolerations;
};

RuntimeClass readRuntimeClass(const Object& object) {
    const base::Json& tree = codec::valueOf(object.rest);
    const base::Json& scheduling = codec::at(tree, "scheduling");
    RuntimeClass read{{}, codec::stringMapAt(scheduling, "nodeSelector"), {}};
    if (tree.contains("overhead"))
        codec::readInto(codec::at(tree["overhead"], "podFixed"), read.overhead.emplace());
    if (scheduling.contains("tolerations"))
        codec::readInto(scheduling["tolerations"], read.tolerations);
    return read;
}

// pkg/util/tolerations: it tells whether `wide` tolerates all that `narrow` does.
bool isSuperset(const Toleration& wide, const Toleration& narrow) {
    if (wide == narrow) return true;
    const bool exists = wide.op == "Exists";
    if (wide.key != narrow.key && !(wide.key.empty() && exists)) return false;
    if (!wide.effect.empty() && wide.effect != narrow.effect) return false;
    if (wide.effect == "NoExecute" && wide.tolerationSeconds &&
        (!narrow.tolerationSeconds || *narrow.tolerationSeconds > *wide.tolerationSeconds))
        return false;
    return exists || (narrow.op == "Equal" && wide.value == narrow.value);
}

std::vector<Toleration> mergeTolerations(std::vector<Toleration> all,
                                         const std::vector<Toleration>& more) {
    all.insert(all.end(), more.begin(), more.end());
    std::vector<Toleration> merged;
    for (auto one = all.begin(); one != all.end(); ++one) {
        const auto holds = [&](const Toleration& other) { return isSuperset(other, *one); };
        const auto isWider = [&](const Toleration& other) { return other != *one && holds(other); };
        if (std::none_of(merged.begin(), merged.end(), holds) &&
            std::none_of(one + 1, all.end(), isWider))
            merged.push_back(*one);
    }
    return merged;
}

Text runtimeClassNameOf(const Pod& pod) {
    return codec::textAt(codec::valueOf(pod.spec->rest), "runtimeClassName");
}

Failure rejectPod(const Pod& pod, const std::string& why) {
    return registering::forbid(pod, "pod rejected: " + why);
}

} // namespace

std::optional<Failure> applyRuntimeClass(const MutableAttributes& attributes, PodSpecEdits& edits) {
    if (!attributes.creates(Kind::Pod) || !attributes.context.source) return std::nullopt;
    const auto& pod = static_cast<const Pod&>(attributes.object);
    const Text name = runtimeClassNameOf(pod);
    if (name.empty()) return std::nullopt;
    const Versioned found = attributes.context.source->find(Kind::RuntimeClass, {}, name);
    if (!found) return rejectPod(pod, "RuntimeClass \"" + name + "\" not found");
    const RuntimeClass runtime = readRuntimeClass(*found.object);
    if (runtime.overhead && !pod.spec->overhead.empty() && runtime.overhead != pod.spec->overhead)
        return rejectPod(pod, "Pod's Overhead doesn't match RuntimeClass's defined Overhead");
    for (const auto& [key, value] : runtime.nodeSelector)
        if (const Text* own = pod.spec->nodeSelector.find(key); own && *own != value)
            return registering::forbid(pod, "conflict: runtimeClass.scheduling.nodeSelector[" +
                                                key + "] = " + value + "; pod.spec.nodeSelector[" +
                                                key + "] = " + *own);
    const bool schedules = codec::valueOf(found->rest).contains("scheduling");
    edits.add(found->digest(), [runtime, schedules](PodSpec& spec, base::Json&) {
        if (runtime.overhead) spec.overhead = *runtime.overhead;
        for (const auto& [key, value] : runtime.nodeSelector) spec.nodeSelector.set(key, value);
        if (schedules) spec.tolerations = mergeTolerations(spec.tolerations, runtime.tolerations);
    });
    return std::nullopt;
}

std::optional<Failure> validateOverhead(const Attributes& attributes) {
    if (!attributes.creates(Kind::Pod) || !attributes.context.source) return std::nullopt;
    const auto& pod = static_cast<const Pod&>(attributes.object);
    if (pod.spec->overhead.empty()) return std::nullopt;
    const Versioned found =
        attributes.context.source->find(Kind::RuntimeClass, {}, runtimeClassNameOf(pod));
    if (found && readRuntimeClass(*found.object).overhead) return std::nullopt;
    if (const OwnerReference* owner = pod.meta.controller())
        if (const Versioned workload =
                attributes.context.source->find(info(owner->kind).kind, pod.meta.ns, owner->name);
            workload && workload->meta.annotations.contains(injectedMark))
            return std::nullopt;
    return rejectPod(pod, "Pod Overhead set without corresponding RuntimeClass defined Overhead");
}

} // namespace maqueta::api::admission
