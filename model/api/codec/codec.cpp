#include "api/codec/codec.h"

#include "api/codec/typed.h"
#include "api/codec/versions.h"
#include "api/schema/tree.h"
#include "base/strings.h"

namespace maqueta::api {
namespace {

using base::Json;
using codec::Body;
using codec::convertToStored;
using codec::schemaOf;

// Everything typed, without apiVersion and kind.
Json typedToJson(const Object& object) {
    Json tree = codec::ownToJson(object);
    if (Json meta = codec::structToJson(object.meta); !meta.empty())
        tree["metadata"] = std::move(meta);
    return tree;
}

std::string textOf(const Json& json, const char* field) {
    return codec::textAt(json, field).str();
}

std::string versionOf(std::string_view apiVersion) {
    const std::size_t slash = apiVersion.find('/');
    return std::string(slash == std::string_view::npos ? apiVersion : apiVersion.substr(slash + 1));
}

std::string cannotBeHandled(const std::string& apiVersion, const std::string& kind,
                            const std::string& as, const std::string& why) {
    return kind + " in version \"" + versionOf(apiVersion) + "\" cannot be handled as a " + as +
           ": " + why;
}

base::Error failed(std::string message) {
    return {std::move(message), {}, 0, 0};
}

std::string hexOf(std::string_view bytes) {
    constexpr char digits[] = "0123456789abcdef";
    std::string text;
    for (const char c : bytes) {
        text += digits[static_cast<unsigned char>(c) >> 4];
        text += digits[static_cast<unsigned char>(c) & 15];
    }
    return text;
}

std::string unrecognized(const Json& json, const std::string& wanted) {
    const char* found = json.is_array()    ? "array"
                        : json.is_string() ? "string"
                        : json.is_number() ? "number"
                                           : "bool";
    const std::string must = wanted.empty() ? "" : " (must be of type " + wanted + ")";
    return "the object provided is unrecognized" + must +
           ": couldn't get version/kind; json parse error: json: cannot unmarshal " + found +
           " into Go value of type struct { APIVersion string "
           "\"json:\\\"apiVersion,omitempty\\\"\"; Kind string "
           "\"json:\\\"kind,omitempty\\\"\" }" +
           " (" + hexOf(json.dump()) + ")";
}

std::string otherKindError(const Body& body, const KindInfo& expected) {
    const std::string wanted(expected.name), version = versionOf(body.apiVersion);
    // The server still knows the structs of the beta versions that it does not serve.
    if (body.kindName == wanted && base::contains(version, "beta"))
        return "the API version in the data (" + body.apiVersion +
               ") does not match the expected API version (" + expected.apiVersion() + ")";
    std::string_view item = body.kindName;
    if (item.ends_with("List")) item.remove_suffix(4);
    const std::string package(
        expected.group.empty() ? "core" : expected.group.substr(0, expected.group.find('.')));
    return cannotBeHandled(body.apiVersion, body.kindName, wanted,
                           findKind(body.apiVersion, item) == Kind::Other
                               ? "no kind \"" + body.kindName + "\" is registered for version \"" +
                                     body.apiVersion +
                                     R"(" in scheme "pkg/api/legacyscheme/scheme.go:30")"
                               : "converting (" + version + "." + body.kindName + ") to (" +
                                     package + "." + wanted + "): unknown conversion");
}

// This is the one place where a body is checked and brought into its normal form. Behind it every
// field that the schema knows has the schema's type, or is absent.
base::Result<Json> readTree(const Body& body, const Json& json, const DecodeOptions& options) {
    const schema::Struct* type = schemaOf(body.kind, body.apiVersion);
    const bool lenient = options.lenient && !hasStruct(body.kind);
    if (type && !lenient)
        return schema::read(json, *type, options.unknownFields, options.wrongField);
    if (type) return schema::readWhatFits(json, *type);
    // The schema of a custom object is in its definition. Only its metadata is known here.
    Json tree = json;
    const auto meta = tree.find("metadata");
    if (meta == tree.end() || meta->is_null()) {
        tree["metadata"] = Json::object();
        return tree;
    }
    // Goes through a struct that has nothing else, for the path in the error.
    const Json only = Json::object({{"metadata", *meta}});
    auto read = schema::read(only, schema::structNamed("PodTemplateSpec"), options.unknownFields,
                             options.wrongField);
    if (!read) return read.error();
    tree["metadata"] =
        codec::at(*read, "metadata").is_null() ? Json::object() : codec::at(*read, "metadata");
    return tree;
}

void encodeTyped(Json& tree, const Object& object, std::int64_t resourceVersion) {
    tree["apiVersion"] = apiVersionOf(object);
    tree["kind"] = kindNameOf(object);
    if (!tree.contains("metadata")) tree["metadata"] = Json::object();
    // The version belongs to the read, whatever the body said.
    tree["metadata"].erase("resourceVersion");
    if (resourceVersion != 0) tree["metadata"]["resourceVersion"] = std::to_string(resourceVersion);
}

} // namespace

std::string apiVersionOf(const Object& object) {
    const KindInfo& known = info(object.kind);
    if (hasStruct(object.kind)) return known.apiVersion();
    const Text& own = static_cast<const Kept&>(object).apiVersion;
    return own.empty() ? known.apiVersion() : own.str();
}

std::string kindNameOf(const Object& object) {
    if (object.kind == Kind::Other) return static_cast<const Kept&>(object).kindName.str();
    return std::string(info(object.kind).name);
}

base::Result<ObjectRef> decode(const Json& json, const DecodeOptions& options) {
    auto body = codec::readBody(json, options);
    if (!body) return body.error();
    return codec::fromTree(body->kind, body->tree);
}

namespace codec {

base::Result<Body> readBody(const Json& json, const DecodeOptions& options) {
    const bool free = options.expected == Kind::Other;
    const std::string wanted(info(options.expected).name);
    if (!json.is_object()) return failed(unrecognized(json, wanted));
    Body body;
    body.apiVersion = textOf(json, "apiVersion");
    body.kindName = textOf(json, "kind");
    if (!free) {
        if (body.apiVersion.empty()) body.apiVersion = info(options.expected).apiVersion();
        if (body.kindName.empty()) body.kindName = wanted;
    } else if (body.kindName.empty() || body.apiVersion.empty()) {
        return failed(std::string("Object '") + (body.kindName.empty() ? "Kind" : "apiVersion") +
                      "' is missing in '" + json.dump() + "'");
    }
    body.kind = findKind(body.apiVersion, body.kindName);
    if (!free && body.kind != options.expected)
        return failed(otherKindError(body, info(options.expected)));
    auto tree = readTree(body, json, options);
    if (!tree)
        return failed(
            cannotBeHandled(body.apiVersion, body.kindName, body.kindName, tree.error().message));
    body.tree = std::move(*tree);
    if (!hasStruct(body.kind) && !body.tree.contains("metadata"))
        body.tree["metadata"] = Json::object();
    if (!options.lenient || hasStruct(body.kind)) convertToStored(body);
    return body;
}

ObjectRef fromTree(Kind kind, const Json& tree) {
    base::Ref<Object> object = objectOf(kind, tree);
    readStruct(at(tree, "metadata"), object->meta);
    if (!hasStruct(kind)) {
        auto& kept = static_cast<Kept&>(*object);
        const Text apiVersion = textAt(tree, "apiVersion");
        if (kind == Kind::Other) kept.kindName = textAt(tree, "kind");
        if (apiVersion != info(kind).apiVersion()) kept.apiVersion = apiVersion;
    }
    Json known = typedToJson(*object);
    known["apiVersion"] = "";
    known["kind"] = "";
    known["metadata"]["resourceVersion"] = "";
    object->rest = restOf(tree, known);
    if (kind == Kind::Event) keepEventForm(tree, static_cast<Event&>(*object));
    return object;
}

} // namespace codec

Json encode(const Object& object, std::int64_t resourceVersion) {
    Json tree = typedToJson(object);
    codec::addRest(tree, object.rest);
    encodeTyped(tree, object, resourceVersion);
    if (hasStruct(object.kind))
        schema::addEmpty(tree, *schema::structOf(object.kind));
    else if (!tree["metadata"].contains("creationTimestamp"))
        tree["metadata"]["creationTimestamp"] = nullptr;
    return tree;
}

Json encodeForApi(const Object& object, std::int64_t resourceVersion) {
    Json tree = encode(object, resourceVersion);
    const schema::Struct* type = schema::structOf(object.kind);
    if (!type) return tree;
    if (!hasStruct(object.kind)) {
        // Controllers and imports write empty values that Go would not print.
        if (auto read = schema::read(tree, *type)) tree = *std::move(read);
        schema::addEmpty(tree, *type);
    }
    schema::dropUnknown(tree, *type);
    return tree;
}

} // namespace maqueta::api
