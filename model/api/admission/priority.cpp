// Priority writes the value and the preemption policy of a pod's PriorityClass into its spec
// (plugin/pkg/admission/priority).
#include "api/admission/plugins.h"
#include "api/codec/parts.h"
#include "api/kinds/priority_class.h"
#include "api/registry/refusals.h"
#include "api/registry/strategy.h"

namespace maqueta::api::admission {
namespace {

// When several classes say that they are the default, the lowest one is.
PriorityClass defaultClass(const ObjectSource* source) {
    PriorityClass lowest;
    if (!source) return lowest;
    source->forEach(Kind::PriorityClass, {}, [&](const Versioned& each) {
        // Each new pod looks at every class, so only the default ones are read whole.
        if (!each->rest || !codec::flagAt(each->rest->value, "globalDefault")) return;
        PriorityClass candidate = readPriorityClass(*each.object);
        if (!lowest.globalDefault || candidate.value < lowest.value) lowest = std::move(candidate);
    });
    return lowest;
}

std::optional<PriorityClass> findClass(const Text& name, const ObjectSource* source) {
    if (name.empty()) return defaultClass(source);
    if (source)
        if (const Versioned found = source->find(Kind::PriorityClass, {}, name))
            return readPriorityClass(*found.object);
    // Every cluster has these two (pkg/apis/scheduling/v1/helpers.go).
    if (name == "system-node-critical") return PriorityClass{name, 2000001000};
    if (name == "system-cluster-critical") return PriorityClass{name, 2000000000};
    return std::nullopt;
}

// An update that leaves out what was computed for the new pod gets it back.
void keepPriority(const PodSpec& old, Pod& pod, base::Json& body) {
    base::Json& spec = body["spec"];
    if (old.priority && !spec.contains("priority")) {
        spec["priority"] = *old.priority;
        pod.spec.write().priority = old.priority;
    }
    constexpr const char* field = "preemptionPolicy";
    if (!old.rest || !old.rest->value.contains(field) || spec.contains(field)) return;
    spec[field] = codec::at(old.rest->value, field);
    registering::setPart(pod.spec.write().rest, field, spec[field]);
}

} // namespace

std::optional<Failure> setPriority(const MutableAttributes& attributes, PodSpecEdits& edits) {
    if (attributes.kind() != Kind::Pod) return std::nullopt;
    auto& pod = static_cast<Pod&>(attributes.object);
    if (attributes.operation == Verb::Update) {
        if (attributes.body)
            keepPriority(*objectAs<Pod>(attributes.oldObject).spec, pod, *attributes.body);
        return std::nullopt;
    }
    const Text& name = pod.spec->priorityClassName;
    const auto found = findClass(name, attributes.context.source);
    if (!found)
        return registering::forbid(pod, "no PriorityClass with name " + name + " was found");
    if (const auto& given = pod.spec->priority; given && *given != found->value)
        return registering::forbid(
            pod, "the integer value of priority (" + std::to_string(*given) +
                     ") must not be provided in pod spec; priority admission controller computed " +
                     std::to_string(found->value) + " from the given PriorityClass name");
    if (const base::Json& given = codec::at(codec::valueOf(pod.spec->rest), "preemptionPolicy");
        given.is_string() && given != found->preemptionPolicy.view())
        return registering::forbid(
            pod, "the string value of PreemptionPolicy (" + given.get<std::string>() +
                     ") must not be provided in pod spec; priority admission controller computed " +
                     found->preemptionPolicy.str() + " from the given PriorityClass name");
    edits.add(
        base::mix(static_cast<std::uint64_t>(found->value), found->preemptionPolicy == "Never"),
        [found](PodSpec& spec, base::Json& rest) {
            spec.priorityClassName = found->name;
            spec.priority = found->value;
            rest.emplace("preemptionPolicy", found->preemptionPolicy.view());
        });
    return std::nullopt;
}

std::optional<Failure> validateDefaultPriority(const Attributes& attributes) {
    const Object& object = attributes.object;
    if (object.kind != Kind::PriorityClass || !readPriorityClass(object).globalDefault)
        return std::nullopt;
    // A document may hold several defaults, and each of them may stay one.
    if (attributes.oldObject && readPriorityClass(*attributes.oldObject).globalDefault)
        return std::nullopt;
    const PriorityClass other = defaultClass(attributes.context.source);
    if (!other.globalDefault) return std::nullopt;
    return registering::forbid(object,
                               "PriorityClass " + other.name +
                                   " is already marked as default. Only one default can exist");
}

} // namespace maqueta::api::admission
