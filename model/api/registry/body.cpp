#include "api/registry/body.h"

#include "api/defaulting/defaults.h"
#include "api/discovery.h"
#include "api/registry/limits.h"
#include "api/registry/refusals.h"
#include "api/validation/custom_schema.h"

namespace maqueta::api::registering {
namespace {

std::string unknownField(const std::string& path) {
    return "unknown field \"" + path + "\"";
}

std::string strictError(const codec::Body& body, const std::vector<std::string>& unknown) {
    std::string list;
    for (const std::string& path : unknown) list += (list.empty() ? "" : ", ") + unknownField(path);
    const std::size_t slash = body.apiVersion.find('/');
    return body.kindName + " in version \"" +
           (slash == std::string::npos ? body.apiVersion : body.apiVersion.substr(slash + 1)) +
           "\" cannot be handled as a " + body.kindName + ": strict decoding error: " + list;
}

} // namespace

RequestBody readRequestBody(const RequestContext& context, Kind kind, const base::Json& json) {
    if (auto failure = checkSize(json)) return *std::move(failure);
    std::vector<std::string> unknown;
    const bool lenient = context.fieldValidation == FieldValidation::AsBefore;
    auto body =
        codec::readBody(json, {.expected = kind, .lenient = lenient, .unknownFields = &unknown});
    if (!body) return refuse(400, "BadRequest", body.error().message);
    if (kind == Kind::Other && body->kind != Kind::Other)
        return refuseOtherKind(body->apiVersion, body->kindName);
    if (kind == Kind::Other && !mayBeCustom(body->apiVersion, body->kindName))
        return unknownKind(body->apiVersion, body->kindName);
    const base::Json nothing;
    const base::Json& schema =
        codec::at(codec::at(context.customVersion ? *context.customVersion : nothing, "schema"),
                  "openAPIV3Schema");
    if (schema.is_object()) {
        // Files and scripts keep the fields that a definition does not declare, as they always did.
        const bool ofRealClient = !context.manager.empty();
        if (!fitToSchema(body->tree, schema, ofRealClient ? &unknown : nullptr)) return tooLarge();
        const FieldErrors errors = checkBySchema(body->tree, schema);
        if (!errors.empty()) return refuseInvalid(*codec::fromTree(body->kind, body->tree), errors);
    }
    applyDefaults(body->kind, body->tree);
    if (auto failure = checkSize(body->tree)) return *std::move(failure);
    if (unknown.empty() || lenient || context.fieldValidation == FieldValidation::Ignore)
        return std::move(*body);
    if (context.fieldValidation == FieldValidation::Strict)
        return refuse(400, "BadRequest", strictError(*body, unknown));
    if (context.warnings)
        for (const std::string& path : unknown) context.warnings->push_back(unknownField(path));
    return std::move(*body);
}

std::optional<Failure> placeInNamespace(const RequestContext& context, Object& object) {
    const bool namespaced =
        object.kind == Kind::Other ? !context.ns.empty() : info(object.kind).namespaced;
    if (!namespaced) {
        object.meta.ns = {};
    } else if (object.meta.ns.empty()) {
        object.meta.ns = context.ns;
    } else if (object.meta.ns != context.ns) {
        return refuse(400, "BadRequest",
                      "the namespace of the provided object does not match the namespace sent on "
                      "the request");
    }
    return std::nullopt;
}

} // namespace maqueta::api::registering
