#include "api/registry/registry.h"

#include "api/admission/quota.h"
#include "api/admission/service_address.h"
#include "api/codec/parts.h"
#include "api/kinds/all.h"
#include "api/registry/body.h"
#include "api/registry/refusals.h"
#include "api/registry/strategy.h"
#include "api/validation/validation.h"

namespace maqueta::api {

using namespace registering;

namespace {

// A pod spec that never saw defaults: only tests and people make such.
bool isRaw(const sim::Cow<PodSpec>& spec) {
    return spec->restartPolicy.empty() || spec->schedulerName.empty();
}

bool isRaw(const Object& object) {
    switch (object.kind) {
    case Kind::Pod: return isRaw(static_cast<const Pod&>(object).spec);
    case Kind::ReplicaSet: return isRaw(static_cast<const ReplicaSet&>(object).podTemplate->spec);
    case Kind::Deployment: return isRaw(static_cast<const Deployment&>(object).podTemplate->spec);
    default: return false;
    }
}

// What the LimitRanges of the namespace set by default. Returns whether that was anything.
bool setLimits(const RequestContext& context, Object& object) {
    if (!context.source || object.kind != Kind::Pod) return false;
    bool changed = false;
    context.source->forEach(Kind::LimitRange, object.meta.ns, [&](const Versioned& range) {
        changed = setLimitDefaults(*range.object, static_cast<Pod&>(object)) || changed;
    });
    return changed;
}

std::optional<Failure> refuseBeyondLimits(const RequestContext& context, const Object& object) {
    if (!context.source || (object.kind != Kind::Pod && object.kind != Kind::PersistentVolumeClaim))
        return std::nullopt;
    std::string why;
    context.source->forEach(Kind::LimitRange, object.meta.ns, [&](const Versioned& range) {
        if (why.empty()) why = judgeLimits(*range.object, object);
    });
    if (why.empty()) return std::nullopt;
    return forbid(object, why);
}

// From the decoded and defaulted object on; `tree` is what it was read from, or nullptr.
Outcome create(const RequestContext& context, base::Ref<Object> object, const base::Json* tree) {
    ObjectMeta& meta = object->meta;
    if (auto failure = placeInNamespace(context, *object)) return *failure;
    if (meta.name.empty() && !meta.generateName.empty())
        meta.name = generateName(meta.generateName, *context.rng);
    const bool limited = setLimits(context, *object);
    if (object->kind == Kind::Pod) {
        auto& pod = static_cast<Pod&>(*object);
        const std::string volume = context.admission.tokenVolume
                                       ? generateName("kube-api-access-", *context.rng)
                                       : std::string();
        if (auto failure = admitPod(pod, context.admission, context.source, context.memo, volume))
            return *failure;
    }
    if (object->kind == Kind::PersistentVolumeClaim) admitClaim(*object, context.source);
    meta.creationTime = context.now;
    meta.uid = newUid(*context.rng);
    prepareNew(*object);
    if (context.customVersion) prepareNewCustom(*object, *context.customVersion);
    if (object->kind == Kind::Service)
        if (auto failure = giveAddress(*object, nullptr, context.source, *context.rng))
            return *failure;
    const base::Json withLimits = limited && tree ? encode(*object, 0) : base::Json();
    if (!withLimits.is_null()) tree = &withLimits;
    if (const FieldErrors errors = validateCreate(*object, tree); !errors.empty())
        return refuseInvalid(*object, errors);
    if (auto failure = refuseBeyondLimits(context, *object)) return *failure;
    return ObjectRef(object);
}

} // namespace

Outcome prepareCreate(const RequestContext& context, Kind kind, const base::Json& json) {
    auto body = readRequestBody(context, kind, json);
    if (!body.ok()) return body.failure();
    base::Json& tree = body.tree();
    const base::Ref<Object> object = codec::fromTree(body.kind(), tree)->copy();
    if (object->kind == Kind::Other) static_cast<Kept&>(*object).plural = context.plural;
    Outcome created = create(context, object, &tree);
    const Text version = codec::textAt(codec::at(tree, "metadata"), "resourceVersion");
    if (created && !version.empty() && version != "0")
        return refuse(500, "", "resourceVersion should not be set on objects to be created");
    return created;
}

Outcome prepareCreate(const RequestContext& context, const ObjectRef& body) {
    if (isRaw(*body)) return prepareCreate(context, body->kind, encode(*body, 0));
    return create(context, body->copy(), nullptr);
}

} // namespace maqueta::api
