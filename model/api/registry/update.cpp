#include "api/registry/registry.h"

#include "api/admission/chain.h"
#include "api/authorization/escalation.h"
#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/custom/writes.h"
#include "api/defaulting/defaults.h"
#include "api/kinds/all.h"
#include "api/patching/patch.h"
#include "api/registry/body.h"
#include "api/registry/contents.h"
#include "api/registry/limits.h"
#include "api/registry/pod_strategy.h"
#include "api/registry/refusals.h"
#include "api/registry/service_address.h"
#include "api/registry/strategy.h"
#include "api/registry/update.h"
#include "api/schema/tree.h"
#include "api/validation/name_rules.h"
#include "api/validation/validation.h"
#include "base/strings.h"

namespace maqueta::api {

using namespace registering;

namespace {

using base::Json;

// The resourceVersion that a JSON body builds on; 0 = any.
std::variant<std::int64_t, Failure> versionIn(const Json& tree) {
    const Text text = codec::textAt(tree, "metadata", "resourceVersion");
    if (text.empty()) return 0;
    if (const std::int64_t version = base::wholeNumber(text).value_or(-1); version >= 0)
        return version;
    return refuse(500, "", "strconv.ParseUint: parsing \"" + text + "\": invalid syntax");
}

// The store refuses this, and it knows the resource but not the kind.
Failure refuseMissingVersion(const Object& object) {
    const ResourceName resource = resourceOf(object);
    KindInfo named;
    named.group = resource.group;
    named.name = resource.plural;
    return invalidObject(named, object.meta.name,
                         {{FieldError::Type::Invalid, "metadata.resourceVersion", "0x0",
                           "must be specified for an update"}});
}

Failure refuseUid(const Object& current, const Object& body) {
    return refuseConflict(current, "StorageError: invalid object, Code: 4, Key: " + current.key() +
                                       ", ResourceVersion: 0, AdditionalErrorMsg: Precondition "
                                       "failed: UID in precondition: " +
                                       body.meta.uid + ", UID in object meta: " + current.meta.uid);
}

// Validation reads a stored object in the form that a new body has. An import stores objects as
// they come, and their spelling must not count as a change.
Json storedTree(const Versioned& object) {
    const schema::Struct* type = schema::structOf(object->kind);
    if (!type) return encode(object);
    Json tree = schema::readWhatFits(encode(object), *type);
    if (!hasStruct(object->kind) || object->kind == Kind::Pod) applyDefaults(object->kind, tree);
    if (object->kind == Kind::PersistentVolumeClaim) completeDataSource(tree);
    return tree;
}

Outcome settle(const RequestContext& context, const Versioned& current, base::Ref<Object> now,
               Subresource sub, const Json* treeBefore, Json* tree) {
    const Object& before = *current.object;
    if (auto failure = admission::mutate({Verb::Update, sub, *now, &before, tree, context}))
        return *failure;
    if (auto failure = authorization::confirmNoEscalation(context, *now, &before)) return *failure;
    prepareChanged(before, now, sub);
    if (now->kind == Kind::Pod && sub == Subresource::Status && !tree)
        keepGateConditions(objectAs<Pod>(before), static_cast<Pod&>(*now));
    // A kubelet's typed status stands for the real one's patch, which has no metadata.
    if (now->kind == Kind::Node && sub == Subresource::Status && !tree) now->meta = before.meta;
    custom::prepare(context, *now, &before, sub);
    if (now->kind == Kind::Service && sub == Subresource::None && context.rng)
        if (auto failure = giveAddress(*now, &before, context)) return *failure;
    const auto ofCustom = custom::validate(context, *now, &before, sub);
    const FieldErrors errors = ofCustom ? *ofCustom
                                        : validateUpdate(before, *now, treeBefore, tree, sub,
                                                         context.apiVersion, context.version);
    if (!errors.empty()) return refuseInvalid(*now, errors, context.version);
    if (tree && sub == Subresource::None)
        addWarnings(context, warningsOf(*now, &before, *tree, context.version));
    if (auto failure = admission::validate({Verb::Update, sub, *now, &before, nullptr, context}))
        return *failure;
    // With a tree the comparison is that of what is printed: finer times are no change.
    const bool same =
        tree ? encode(*now, 0) == encode(before, 0) : now->digest() == before.digest();
    if (same) return current.object;
    return ObjectRef(now);
}

// The subresource ephemeralcontainers takes only these from a body (pkg/registry/core/pod/
// strategy.go, dropNonEphemeralContainerUpdates).
Json withEphemeralContainers(Json stored, const Json& body) {
    const auto take = [&](const char* part, const char* field) {
        if (const Json& value = codec::at(body, part, field); value.is_null())
            stored[part].erase(field);
        else
            stored[part][field] = value;
    };
    take("spec", "ephemeralContainers");
    for (const char* field : {"name", "uid", "resourceVersion"}) take("metadata", field);
    return stored;
}

// From a body as a tree on: a PUT, or what a patch made.
Outcome updateFromTree(const RequestContext& context, const Versioned& current, Kind kind,
                       Json& tree, Subresource sub, bool patched) {
    const Json treeBefore = storedTree(current);
    if (sub == Subresource::EphemeralContainers && kind == Kind::Pod)
        tree = withEphemeralContainers(treeBefore, tree);
    if (sub == Subresource::Resize) tree = withResizedContainers(treeBefore, tree);
    // A manager owns what it has sent, also where the strategy of the kind drops that.
    const Json sent = context.manager.empty() ? Json() : tree;
    dropDisabledFields(context.version, kind, tree, &treeBefore);
    prepareContent(context, kind, tree, &treeBefore, sub);
    base::Ref<Object> now = codec::fromTree(kind, tree)->copy();
    if (now->kind == Kind::Other)
        static_cast<Kept&>(*now).plural = objectAs<Kept>(*current.object).plural;
    if (auto failure = placeInNamespace(context, *now)) return *failure;
    if (auto failure = checkName(context, now->meta.name)) return *failure;
    if (now->kind == Kind::Other && now->key() != current->key())
        return refuseOtherKind(apiVersionOf(*now), kindNameOf(*now));
    if (!patched && !now->meta.uid.empty() && now->meta.uid != current->meta.uid)
        return refuseUid(*current.object, *now);
    const auto version = versionIn(tree);
    if (const auto* failure = std::get_if<Failure>(&version)) return *failure;
    const std::int64_t wanted = std::get<std::int64_t>(version);
    if (wanted == 0 && info(kind).has(Trait::Versioned)) return refuseMissingVersion(*now);
    if (wanted != 0 && wanted != current.resourceVersion) return refuseModified(*current.object);
    noteManager(context, current.object.get(), sent, *now, sub);
    return settle(context, current, std::move(now), sub, &treeBefore, &tree);
}

// What the converter from trees to Go's structs says where the JSON decoder says `error`
// (apimachinery/pkg/runtime/converter.go).
std::string conversionError(const std::string& error) {
    constexpr std::string_view begin = "json: cannot unmarshal ", before = " of type ";
    const std::size_t first = error.find(begin), last = error.rfind(before);
    if (first == std::string::npos || last == std::string::npos) return error;
    const std::string type = error.substr(last + before.size());
    std::string found = error.substr(first + begin.size());
    found.erase(std::min(found.find(' '), found.size()));
    if (found == "object") found = "map";
    if (found == "array") found = "slice";
    if (found == "number") found = "int64";
    if (type.starts_with("[]")) return "cannot restore slice from " + found;
    if (type.starts_with("map[")) return "cannot restore map from " + found;
    if (base::contains(type, '.')) return "cannot restore struct from: " + found;
    if (found == "int64" && type == "string") return "cannot convert int64 to string";
    return "unrecognized type: " + type;
}

// A patched object that cannot be read is the patch's fault.
Failure refusePatched(const Json& patched, const Json* strategic, const Failure& why) {
    const KindInfo nothing;
    const std::string value = strategic ? printedByGo(*strategic) : patched.dump();
    std::string detail = strategic ? conversionError(why.message.str()) : why.message.str();
    if (const std::size_t strict = detail.find("strict decoding error: "); strict != detail.npos)
        detail.erase(0, strict);
    return invalidObject(nothing, "",
                         {{FieldError::Type::Invalid, "patch", goQuoted(value), detail}});
}

} // namespace

Outcome prepareUpdate(const RequestContext& context, const Versioned& current, const Json& json,
                      Subresource sub) {
    auto body = readRequestBody(context, current->kind, json);
    if (!body.ok()) return body.failure();
    return updateFromTree(context, current, body.kind(), body.tree(), sub, false);
}

Outcome prepareUpdate(const RequestContext& context, const Versioned& current,
                      const ObjectRef& body, Subresource sub) {
    if (context.resourceVersion != 0 && context.resourceVersion != current.resourceVersion)
        return refuseModified(*current.object);
    if (body->kind != current->kind) return refuseOtherKind(apiVersionOf(*body), kindNameOf(*body));
    base::Ref<Object> now = body->copy();
    if (auto failure = placeInNamespace(context, *now)) return *failure;
    if (auto failure = checkName(context, now->meta.name)) return *failure;
    if (!now->meta.uid.empty() && now->meta.uid != current->meta.uid)
        return refuseUid(*current.object, *now);
    return settle(context, current, std::move(now), sub, nullptr, nullptr);
}

Outcome preparePatch(const RequestContext& context, const Versioned& current, PatchType type,
                     const Json& patch, Subresource sub) {
    if (context.resourceVersion != 0 && context.resourceVersion != current.resourceVersion)
        return refuseModified(*current.object);
    // The patch is about the object as its sender would read it.
    Json target = encode(current);
    codec::convertFromStored(current->kind, context.apiVersion, target);
    if (current->kind != Kind::Other && !context.apiVersion.empty())
        target["apiVersion"] = context.apiVersion.view();
    if (const schema::Struct* fields = codec::schemaOf(current->kind, context.apiVersion);
        fields && type != PatchType::Merge)
        schema::addEmpty(target, *fields);
    Patched patched = applyPatch(type, current->kind, target, patch);
    if (const auto* failure = std::get_if<Failure>(&patched)) return *failure;
    // Kubernetes reads the result of a strategic patch into the struct that it has already.
    if (Json& result = std::get<Json>(patched); type == PatchType::StrategicMerge)
        for (const char* field : {"apiVersion", "kind"}) result[field] = target[field];
    return updateToPatched(context, current, std::get<Json>(patched), sub,
                           type == PatchType::StrategicMerge ? &patch : nullptr);
}

Outcome updateToPatched(const RequestContext& context, const Versioned& current, const Json& result,
                        Subresource sub, const Json* strategic) {
    auto body = readRequestBody(context, current->kind, result);
    if (!body.ok()) {
        const bool unreadable = body.failure().code == 400 && !checkSize(result);
        // The window's own apply shows no patch, so its refusal does not quote one.
        const bool plain =
            context.manager.empty() && context.fieldValidation == FieldValidation::Strict;
        return unreadable && !plain ? refusePatched(result, strategic, body.failure())
                                    : body.failure();
    }
    return updateFromTree(context, current, body.kind(), body.tree(), sub, true);
}

} // namespace maqueta::api
