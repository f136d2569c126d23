// Server-side apply (apiserver/pkg/endpoints/handlers/patch.go, applyPatcher).
#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/managed_fields/managers.h"
#include "api/managed_fields/typed_tree.h"
#include "api/registry/refusals.h"
#include "api/registry/registry.h"
#include "api/registry/update.h"
#include "api/schema/tree.h"

namespace maqueta::api {

using namespace registering;

namespace {

using base::Json;

// "apps/v1, Kind=Deployment", "/v1, Kind=ConfigMap"
std::string shownKind(const Json& wanted) {
    std::string version = codec::textAt(wanted, "apiVersion").str();
    if (version.find('/') == std::string::npos) version = "/" + version;
    return version + ", Kind=" + codec::textAt(wanted, "kind");
}

// What keeps the manager's wish from being read as an object of its kind.
std::string whyUntyped(Kind kind, const Json& wanted) {
    const schema::Struct* type = codec::schemaOf(kind, codec::textAt(wanted, "apiVersion"));
    if (!type) {
        const auto body = codec::readBody(wanted, {});
        return body ? "" : body.error().message;
    }
    std::vector<std::string> unknown;
    const auto read = schema::read(wanted, *type, &unknown);
    if (!read) return read.error().message;
    if (!unknown.empty()) return "." + unknown.front() + ": field not declared in schema";
    const std::string twice = ownership::duplicateElement(wanted, type);
    const std::size_t key = twice.rfind('[');
    return twice.empty()
               ? ""
               : twice.substr(0, key) + ": duplicate entries for key " + twice.substr(key);
}

std::optional<Failure> refusedWish(const RequestContext& context, Kind kind,
                                   const Versioned& current, const Json& wanted) {
    const Json& meta = codec::at(wanted, "metadata");
    const Text kindName = codec::textAt(wanted, "kind");
    const Text apiVersion = codec::textAt(wanted, "apiVersion");
    if (kindName.empty() || apiVersion.empty() || findKind(apiVersion, kindName) != kind)
        return refuse(400, "BadRequest", "invalid object type: " + shownKind(wanted));
    if (!codec::at(meta, "managedFields").is_null())
        return refuse(400, "BadRequest", "metadata.managedFields must be nil");
    if (const std::string why = whyUntyped(kind, wanted); !why.empty())
        return refuse(500, "",
                      "failed to create typed patch object (" + context.ns + "/" + context.name +
                          "; " + shownKind(wanted) + "): " + why);
    const Text uid = codec::textAt(meta, "uid");
    if (current || uid.empty()) return std::nullopt;
    const KindInfo& about = info(kind);
    Failure failure =
        refuse(409, "Conflict",
               "Operation cannot be fulfilled on " + about.qualifiedPlural() + " \"" +
                   context.name + "\": uid mismatch: the provided object specified uid " + uid +
                   ", and no existing object was found");
    Json details = {{"name", context.name.view()}, {"kind", about.plural}};
    if (!about.group.empty()) details["group"] = about.group;
    failure.details = base::shareJson(std::move(details));
    return failure;
}

Json withoutManagersTimes(const Object& object) {
    Json tree = encode(object, 0);
    for (Json& entry : tree["metadata"]["managedFields"]) entry.erase("time");
    return tree;
}

} // namespace

Outcome prepareApply(const RequestContext& context, Kind kind, const Versioned& current,
                     const Json& wanted, Subresource sub) {
    if (auto failure = refusedWish(context, kind, current, wanted)) return *std::move(failure);
    // Fields are merged and owned in the version that is stored.
    codec::Body stored{kind, codec::textAt(wanted, "apiVersion").str(), {}, wanted};
    codec::convertToStored(stored);
    const ownership::Writer writer{.manager = context.manager.str(),
                                   .apiVersion = stored.apiVersion,
                                   .sub = sub,
                                   .now = context.now};
    auto made = ownership::applied(current.object.get(), stored.tree, writer, context.force);
    if (auto* failure = std::get_if<Failure>(&made)) return std::move(*failure);
    Json& tree = std::get<Json>(made);
    if (current) {
        // An apply builds on what is there, unless it names a version itself.
        if (codec::textAt(codec::at(tree, "metadata"), "resourceVersion").empty())
            tree["metadata"]["resourceVersion"] = std::to_string(current.resourceVersion);
        Outcome updated = updateToPatched(context, current, tree, sub);
        // Defaults may bring back what the apply took away. Then only its time is new, and that is
        // not written (managedfields, IgnoreManagedFieldsTimestampsTransformer).
        const bool same = updated && withoutManagersTimes(*updated.object()) ==
                                         withoutManagersTimes(*current.object);
        return same ? Outcome(current.object) : updated;
    }
    if (codec::textAt(codec::at(tree, "metadata"), "name").empty())
        tree["metadata"]["name"] = context.name.view();
    return prepareCreate(context, kind, tree);
}

} // namespace maqueta::api
