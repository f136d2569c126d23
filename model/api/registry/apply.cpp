// Server-side apply (apiserver/pkg/endpoints/handlers/patch.go, applyPatcher).
#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/managed_fields/managers.h"
#include "api/managed_fields/typed_tree.h"
#include "api/registry/body.h"
#include "api/registry/refusals.h"
#include "api/registry/registry.h"
#include "api/registry/update.h"
#include "api/schema/tree.h"
#include "base/strings.h"

namespace maqueta::api {

using namespace registering;

namespace {

using base::Json;

// "apps/v1, Kind=Deployment", "/v1, Kind=ConfigMap"
std::string shownKind(const Json& wanted) {
    std::string version = codec::textAt(wanted, "apiVersion").str();
    if (!base::contains(version, '/')) version = "/" + version;
    return version + ", Kind=" + codec::textAt(wanted, "kind");
}

std::string objectName(const Json& wanted) {
    const Json& meta = codec::at(wanted, "metadata");
    return codec::textAt(meta, "namespace") + "/" + codec::textAt(meta, "name");
}

std::string typeErrorsIn(const Json& wanted, const ownership::Writer& writer) {
    const std::vector<std::string> errors = ownership::typeErrors(wanted, writer.place());
    return (errors.size() > 1 ? "errors:\n  " : "") + base::joined(errors, "\n  ");
}

std::optional<Failure> refusedWish(const RequestContext& context, const ownership::Writer& writer,
                                   const Versioned& current, const Json& wanted) {
    if (wanted.is_array())
        return badRequest(
            "error decoding YAML: error unmarshaling JSON: while decoding JSON: json: "
            "cannot unmarshal array into Go value of type map[string]interface {}");
    const Kind kind = writer.kind;
    const Json& meta = codec::at(wanted, "metadata");
    const Text kindName = codec::textAt(wanted, "kind");
    const Text apiVersion = codec::textAt(wanted, "apiVersion");
    if (kindName.empty() || apiVersion != writer.apiVersion ||
        findKind(apiVersion, kindName) != kind)
        return badRequest("invalid object type: " + shownKind(wanted));
    if (!codec::at(meta, "managedFields").is_null())
        return badRequest("metadata.managedFields must be nil");
    if (const std::string why = typeErrorsIn(wanted, writer); !why.empty())
        return refuse(500, "",
                      "failed to create typed patch object (" + objectName(wanted) + "; " +
                          shownKind(wanted) + "): " + why);
    const Text uid = codec::textAt(meta, "uid");
    if (current || uid.empty()) return std::nullopt;
    const KindInfo& about = info(kind);
    return refuseConflict({std::string(about.plural), std::string(about.group)}, context.name,
                          "uid mismatch: the provided object specified uid " + uid +
                              ", and no existing object was found");
}

Json withoutManagersTimes(const Object& object) {
    Json tree = encode(object, 0);
    for (Json& entry : tree["metadata"]["managedFields"]) entry.erase("time");
    return tree;
}

} // namespace

Outcome prepareApply(const RequestContext& asked, Kind kind, const Versioned& current,
                     const Json& wanted, Subresource sub) {
    RequestContext context = asked;
    context.applied = true;
    const ownership::Writer writer =
        writerOf(context, kind, codec::textAt(wanted, "apiVersion").str(), sub);
    if (auto failure = refusedWish(context, writer, current, wanted)) return *std::move(failure);
    auto made = ownership::applied(current.object.get(), wanted, writer, context.force);
    if (auto* failure = std::get_if<Failure>(&made)) return std::move(*failure);
    Json& tree = std::get<Json>(made);
    if (const schema::Struct* type = codec::schemaOf(kind, writer.apiVersion))
        if (const auto read = schema::read(tree, *type); !read)
            return refuse(500, "",
                          "failed to convert new object (" + objectName(wanted) + "; " +
                              shownKind(wanted) +
                              ") to proper version: unable to convert unstructured object to " +
                              shownKind(wanted) + ": " + read.error().message);
    if (current) {
        // An apply builds on what is there, unless it names a version itself.
        if (codec::textAt(tree, "metadata", "resourceVersion").empty())
            tree["metadata"]["resourceVersion"] = std::to_string(current.resourceVersion);
        Outcome updated = updateToPatched(context, current, tree, sub);
        // Defaults may bring back what the apply took away. Then only its time is new, and that is
        // not written (managedfields, IgnoreManagedFieldsTimestampsTransformer).
        const bool same = updated && withoutManagersTimes(*updated.object()) ==
                                         withoutManagersTimes(*current.object);
        return same ? Outcome(current.object) : updated;
    }
    const Text name = codec::textAt(tree, "metadata", "name");
    if (auto failure = checkName(context, name)) return *std::move(failure);
    return prepareCreate(context, kind, tree);
}

} // namespace maqueta::api
