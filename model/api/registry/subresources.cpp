#include "api/registry/registry.h"

#include "api/codec/parts.h"
#include "api/custom/scale.h"
#include "api/custom/versions.h"
#include "api/kinds/all.h"
#include "api/kinds/workloads/apps.h"
#include "api/patching/patch.h"
#include "api/registry/body.h"
#include "api/registry/refusals.h"
#include "api/registry/strategy.h"
#include "api/registry/update.h"
#include "api/schema/tree.h"
#include "api/serving/failures.h"
#include "api/validation/field_error.h"

namespace maqueta::api {

using namespace registering;

namespace {

using base::Json;

Failure refuseBinding(const Object& pod, const std::string& why) {
    return refuseConflict({"pods/binding", ""}, pod.meta.name, why);
}

// A custom object may lack its replicas. A patch of its Scale must then bring them.
constexpr std::int32_t noReplicas = INT32_MIN;

custom::ScaleFields scaleIn(const Object& object, const Json* customVersion) {
    if (customVersion) return custom::readScale(object, *customVersion);
    if (const auto* d = objectCast<Deployment>(&object))
        return {d->replicas, d->status.replicas, d->selector.text()};
    if (const auto* r = objectCast<ReplicaSet>(&object))
        return {r->replicas, r->status.replicas, r->selector.text()};
    const Json& rest = codec::valueOf(object.rest);
    const Json& spec = codec::at(rest, "spec");
    return {codec::int32At(spec, "replicas", 1),
            codec::int32At(codec::at(rest, "status"), "replicas"),
            readWorkload(object).selector.text()};
}

void setScale(Object& object, std::int32_t replicas) {
    if (object.kind == Kind::Deployment) {
        static_cast<Deployment&>(object).replicas = replicas;
    } else if (object.kind == Kind::ReplicaSet) {
        static_cast<ReplicaSet&>(object).replicas = replicas;
    } else {
        Json rest = object.rest ? object.rest->value : Json::object();
        rest["spec"]["replicas"] = replicas;
        object.rest = base::shareJson(std::move(rest));
    }
}

Failure refuseScale(std::string_view name, std::int64_t replicas) {
    KindInfo scale;
    scale.group = "autoscaling";
    scale.name = "Scale";
    return invalidObject(scale, name,
                         {{FieldError::Type::Invalid, "spec.replicas", std::to_string(replicas),
                           "must be greater than or equal to 0"}});
}

// The object is judged as after any other change of its spec.
Outcome scaleCustom(const RequestContext& context, const Versioned& current,
                    std::int64_t replicas) {
    const Json* version = context.customVersion;
    if (!version || !custom::hasSubresource(*version, Subresource::Scale)) return noSuchResource();
    if (replicas == noReplicas)
        return badRequest(custom::replicasFieldOf(*version) + " cannot be empty");
    Json tree = encode(current);
    custom::setReplicas(tree, *version, replicas);
    return updateToPatched(context, current, tree, Subresource::None);
}

// The managers of the replicas are those of the object itself.
Outcome applyScale(const RequestContext& context, const Versioned& current, const Json& scale) {
    Json wish = Json::object();
    if (const Json& replicas = codec::at(scale, "spec", "replicas"); !replicas.is_null())
        wish["spec"]["replicas"] = replicas;
    const ownership::Writer writer =
        writerOf(context, current->kind, apiVersionOf(*current.object), Subresource::Scale);
    const auto made = ownership::applied(current.object.get(), wish, writer, context.force);
    if (const auto* failure = std::get_if<Failure>(&made)) return *failure;
    const Json& after = std::get<Json>(made);
    Json body = scale;
    body["spec"] = {{"replicas", codec::at(after, "spec", "replicas")}};
    const Outcome scaled = prepareScale(context, current, body);
    if (!scaled) return scaled.failure();
    const base::Ref<Object> now = scaled.object()->copy();
    ownership::setManagers(*now, codec::at(after, "metadata", "managedFields"));
    return ObjectRef(now);
}

} // namespace

std::variant<Text, Failure> bindingTarget(const RequestContext& context, const Json& body) {
    const Text name = codec::textAt(body, "metadata", "name");
    if (!name.empty())
        if (auto failure = checkName(context, name)) return *failure;
    const Json& target = codec::at(body, "target");
    const Text kind = codec::textAt(target, "kind");
    if (!kind.empty() && kind != "Node")
        return refuse(500, "",
                      "target.kind: Unsupported value: \"" + kind +
                          "\": supported values: \"Node\", \"<empty>\"");
    const Text node = codec::textAt(target, "name");
    if (node.empty()) return refuse(500, "", "target.name: Required value");
    return node;
}

Outcome prepareBinding(const RequestContext& context, const Versioned& current,
                       std::string_view node, const StringMap& annotations) {
    const auto& before = current.as<Pod>();
    const std::string name = before.meta.name.str();
    if (before.meta.terminating())
        return refuseBinding(before,
                             "pod " + name + " is being deleted, cannot be assigned to a host");
    if (!before.nodeName.empty())
        return refuseBinding(before, "pod " + name + " is already assigned to node \"" +
                                         before.nodeName + "\"");
    if (!before.spec->schedulingGates.empty())
        return refuseBinding(before, "pod " + name + " has non-empty .spec.schedulingGates");
    auto pod = mutableCopy(before);
    pod->nodeName = node;
    for (const auto& [key, value] : annotations) pod->meta.annotations.set(key, value);
    Condition scheduled;
    static const Text type = Text::constant("PodScheduled");
    scheduled.type = type;
    scheduled.status = ConditionStatus::True;
    scheduled.lastTransitionTime = context.now;
    setCondition(pod->status.conditions, std::move(scheduled));
    return ObjectRef(pod);
}

Json scaleOf(const Versioned& object, const Json* customVersion) {
    if (customVersion ? !custom::hasSubresource(*customVersion, Subresource::Scale)
                      : !info(object->kind).workload.scales())
        return {};
    const custom::ScaleFields scale = scaleIn(*object.object, customVersion);
    Json meta = Json::object();
    meta["name"] = object->meta.name.view();
    if (!object->meta.ns.empty()) meta["namespace"] = object->meta.ns.view();
    meta["uid"] = object->meta.uid.view();
    meta["resourceVersion"] = std::to_string(object.resourceVersion);
    meta["creationTimestamp"] = sim::rfc3339(object->meta.creationTime);
    Json spec = Json::object();
    if (scale.wanted != 0) spec["replicas"] = scale.wanted.value_or(noReplicas);
    Json status = {{"replicas", scale.have}};
    if (!scale.selector.empty()) status["selector"] = scale.selector;
    return {{"kind", "Scale"},
            {"apiVersion", "autoscaling/v1"},
            {"metadata", std::move(meta)},
            {"spec", std::move(spec)},
            {"status", std::move(status)}};
}

Outcome prepareScale(const RequestContext& context, const Versioned& current, const Json& body) {
    if (const Text kind = codec::textAt(body, "kind"); !kind.empty() && kind != "Scale")
        return badRequest(kind +
                          " in version \"v1\" cannot be handled as a Scale: converting (v1." +
                          kind + ") to (autoscaling.Scale): unknown conversion");
    const Json& meta = codec::at(body, "metadata");
    const Text name = codec::textAt(meta, "name");
    if (!name.empty() || !context.manager.empty())
        if (auto failure = checkName(context, name)) return *std::move(failure);
    if (const Text uid = codec::textAt(meta, "uid"); !uid.empty() && uid != current->meta.uid)
        return refuseConflict(*current.object, "Precondition failed: UID in precondition: " + uid +
                                                   ", UID in object meta: " + current->meta.uid);
    const Text version = codec::textAt(meta, "resourceVersion");
    if (!version.empty() && version != "0" && version != std::to_string(current.resourceVersion))
        return refuseModified(*current.object);
    if (context.resourceVersion != 0 && context.resourceVersion != current.resourceVersion)
        return refuseModified(*current.object);
    const Json& wanted = codec::at(body, "spec", "replicas");
    if (!wanted.is_null() && (!wanted.is_number_integer() || wanted > INT32_MAX))
        return badRequest(
            "Scale in version \"v1\" cannot be handled as a Scale: json: cannot unmarshal " +
            std::string(wanted.is_number() ? "number " + wanted.dump() : "string") +
            " into Go struct field ScaleSpec.spec.replicas of type int32");
    const std::int64_t replicas = wanted.is_null() ? 0 : wanted.get<std::int64_t>();
    if (current->kind == Kind::Other) return scaleCustom(context, current, replicas);
    if (replicas < 0) return refuseScale(current->meta.name, replicas);
    base::Ref<Object> now = current->copy();
    setScale(*now, static_cast<std::int32_t>(replicas));
    prepareChanged(*current.object, now, Subresource::None);
    if (now->digest() == current->digest()) return current.object;
    return ObjectRef(now);
}

Outcome prepareScalePatch(const RequestContext& context, const Versioned& current, PatchType type,
                          const Json& patch) {
    if (type == PatchType::Apply && current->kind != Kind::Other && patch.is_object())
        return applyScale(context, current, patch);
    Patched patched =
        applyPatch(type, Kind::ConfigMap, scaleOf(current, context.customVersion), patch);
    if (const auto* failure = std::get_if<Failure>(&patched)) return *failure;
    return prepareScale(context, current, std::get<Json>(patched));
}

} // namespace maqueta::api
