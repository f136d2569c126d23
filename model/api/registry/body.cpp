#include "api/registry/body.h"

#include "api/custom/writes.h"
#include "api/defaulting/defaults.h"
#include "api/discovery.h"
#include "api/registry/limits.h"
#include "api/registry/refusals.h"
#include "api/schema/later_fields.h"
#include "base/strings.h"

namespace maqueta::api::registering {
namespace {

std::string unknownField(const std::string& path) {
    return "unknown field \"" + path + "\"";
}

// A body must be of the version that its URL has.
std::optional<Failure> checkVersion(const RequestContext& context, const codec::Body& body) {
    const std::string& given = body.apiVersion;
    // The cluster's own parts may name a custom object by a version that it does not have.
    const bool custom = body.kind == Kind::Other;
    if (context.apiVersion.empty() || given == context.apiVersion.view() ||
        (custom && context.manager.empty()))
        return std::nullopt;
    if (custom || base::contains(given, '/'))
        return badRequest("the API version in the data (" + given +
                          ") does not match the expected API version (" + context.apiVersion + ")");
    return refuseUndecodable(body, "no kind \"" + body.kindName +
                                       "\" is registered for version \"" + given +
                                       R"(" in scheme "pkg/api/legacyscheme/scheme.go:30")");
}

} // namespace

RequestBody readRequestBody(const RequestContext& context, Kind kind, const base::Json& json) {
    if (auto failure = checkSize(json)) return *std::move(failure);
    std::vector<std::string> unknown;
    base::Json whole = json.is_null() ? base::Json::object() : json;
    if (whole.is_object() && kind != Kind::Other && !context.apiVersion.empty() &&
        codec::at(whole, "apiVersion").is_null())
        whole["apiVersion"] = context.apiVersion.view();
    if (const schema::Struct* type = schema::structOf(kind))
        for (const schema::LaterField& later : schema::fieldsAfter(context.version, whole, *type))
            if (later.field->since > context.version) {
                whole[later.owner].erase(later.field->name);
                unknown.push_back(later.path);
            }
    auto body = codec::readBody(whole, {.expected = kind, .unknownFields = &unknown});
    if (!body) return badRequest(body.error().message);
    if (kind == Kind::Other && body->kind != Kind::Other)
        return refuseOtherKind(body->apiVersion, body->kindName);
    if (kind == Kind::Other && !mayBeCustom(body->apiVersion, body->kindName))
        return unknownKind(body->apiVersion, body->kindName);
    if (auto failure = checkVersion(context, *body)) return *std::move(failure);
    if (body->tree.contains("metadata")) body->tree["metadata"].erase("selfLink");
    if (auto failure = custom::decode(context, *body, unknown)) return *std::move(failure);
    applyDefaults(body->kind, body->tree);
    if (auto failure = checkSize(body->tree)) return *std::move(failure);
    if (unknown.empty() || context.fieldValidation == FieldValidation::Ignore)
        return std::move(*body);
    if (context.fieldValidation == FieldValidation::Strict)
        return refuseUndecodable(*body, "strict decoding error: " +
                                            base::joined(unknown, ", ", unknownField));
    if (context.warnings)
        for (const std::string& path : unknown) context.warnings->push_back(unknownField(path));
    return std::move(*body);
}

ownership::Writer writerOf(const RequestContext& context, Kind kind, std::string apiVersion,
                           Subresource sub) {
    if (!context.apiVersion.empty()) apiVersion = context.apiVersion.str();
    return {context.manager.str(), kind, std::move(apiVersion),
            context.customVersion, sub,  context.now};
}

void noteManager(const RequestContext& context, const Object* before, const base::Json& tree,
                 Object& object, Subresource sub) {
    if (context.manager.empty() || context.applied) return;
    const ownership::Writer writer = writerOf(context, object.kind, apiVersionOf(object), sub);
    ownership::setManagers(object, ownership::managersAfter(before, tree, writer));
}

std::optional<Failure> checkName(const RequestContext& context, const Text& name) {
    if (name.empty())
        return badRequest("the name of the object (" + context.name +
                          " based on URL) was undeterminable: name must be provided");
    if (!context.name.empty() && name != context.name)
        return badRequest("the name of the object (" + name +
                          ") does not match the name on the URL (" + context.name + ")");
    return std::nullopt;
}

void addWarnings(const RequestContext& context, const std::vector<std::string>& warnings) {
    if (context.warnings)
        context.warnings->insert(context.warnings->end(), warnings.begin(), warnings.end());
}

std::optional<Failure> placeInNamespace(const RequestContext& context, Object& object) {
    const bool namespaced =
        object.kind == Kind::Other ? !context.ns.empty() : info(object.kind).namespaced;
    if (!namespaced) {
        object.meta.ns = {};
    } else if (object.meta.ns.empty()) {
        object.meta.ns = context.ns;
    } else if (object.meta.ns != context.ns) {
        return badRequest(
            "the namespace of the provided object does not match the namespace sent on "
            "the request");
    }
    return std::nullopt;
}

} // namespace maqueta::api::registering
