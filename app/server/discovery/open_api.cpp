#include "app/server/discovery/open_api.h"

#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/custom/versions.h"
#include "api/descriptions/descriptions.h"
#include "api/discovery.h"
#include "api/http/served_groups.h"
#include "api/schema/schema.h"
#include "app/server/handler/answer.h"

#include <algorithm>
#include <set>

namespace maqueta::app {
namespace {

using api::http::ServedGroup;
using api::http::ServedResource;
using api::http::ServedVersion;
using api::schema::Field;
using api::schema::Leaf;
using api::schema::Shape;
using api::schema::Struct;
using base::Json;

constexpr const char *jsonType = "application/json", *title = "Kubernetes";

void addSentence(Json& schema, const std::string& subject) {
    const char* says = api::descriptionOf(subject);
    if (!says) return;
    // OpenAPI ignores whatever stands beside a reference.
    if (const auto reference = schema.find("$ref"); reference != schema.end()) {
        Json inner = Json::array({{{"$ref", *reference}}});
        schema.erase(reference);
        schema["allOf"] = std::move(inner);
    }
    schema["description"] = says;
}

std::string subjectOf(const std::string& type, const std::string& field) {
    const bool ofAll = api::custom::isMetaField(field) || field == "spec" || field == "status";
    if (ofAll && api::descriptionOf(type)) return "Object." + field;
    return (type == "EphemeralContainer" ? "Container" : type) + "." + field;
}

// One document: the schemas that its kinds need, each once.
class Schemas {
public:
    Schemas(const std::string& apiVersion, api::Version release) : release_(release) {
        prefix_ = "io.k8s.api." + apiVersion;
        std::replace(prefix_.begin(), prefix_.end(), '/', '.');
    }

    std::string nameOf(const std::string& type) const { return prefix_ + "." + type; }
    Json reference(const std::string& type) const {
        return {{"$ref", "#/components/schemas/" + nameOf(type)}};
    }
    void add(const Struct& type, Json kinds = {}) {
        const std::string name = nameOf(type.name);
        if (!kinds.is_null()) all_[name]["x-kubernetes-group-version-kind"] = std::move(kinds);
        if (!seen_.insert(name).second) return;
        Json properties = Json::object(), required = Json::array();
        for (const Field& field : type.fields) {
            if (field.since > release_) continue;
            properties[field.name] = property(field);
            addSentence(properties[field.name], subjectOf(type.name, field.name));
            if (!field.omitEmpty) required.push_back(field.name);
            if (field.record) add(*field.record);
        }
        Json& schema = all_[name];
        schema["type"] = "object";
        addSentence(schema, type.name);
        schema["properties"] = std::move(properties);
        if (!required.empty()) schema["required"] = std::move(required);
    }
    // A custom kind has the schema of its definition, and the fields that every object has.
    void addCustom(const std::string& kind, Json schema) {
        add(api::schema::structNamed("ObjectMeta"));
        Json& properties = schema["properties"];
        if (!properties.is_object()) properties = Json::object();
        properties["apiVersion"] = properties["kind"] = simple("string");
        properties["metadata"] = reference("ObjectMeta");
        for (const std::string field : {"apiVersion", "kind", "metadata"})
            addSentence(properties[field], "Object." + field);
        all_[nameOf(kind)] = std::move(schema);
    }
    Json take() { return std::move(all_); }

private:
    static Json simple(const char* type, const char* format = nullptr) {
        Json json = {{"type", type}};
        if (format) json["format"] = format;
        return json;
    }
    Json element(const Field& field) const {
        switch (field.leaf) {
        case Leaf::Bool: return simple("boolean");
        case Leaf::Int32: return simple("integer", "int32");
        case Leaf::Int64: return simple("integer", "int64");
        case Leaf::Double: return simple("number", "double");
        case Leaf::Bytes: return simple("string", "byte");
        case Leaf::Time:
        case Leaf::MicroTime: return simple("string", "date-time");
        case Leaf::IntOrString: return simple("string", "int-or-string");
        case Leaf::String:
        case Leaf::Quantity: return simple("string");
        case Leaf::Strings: return {{"type", "array"}, {"items", simple("string")}};
        case Leaf::Struct: return reference(field.record->name);
        case Leaf::Any: break;
        }
        return simple("object");
    }
    Json property(const Field& field) const {
        if (field.shape == Shape::Map)
            return {{"type", "object"}, {"additionalProperties", element(field)}};
        if (field.shape != Shape::List) {
            Json plain = element(field);
            if (field.retainKeys) plain["x-kubernetes-patch-strategy"] = "retainKeys";
            return plain;
        }
        Json list = {{"type", "array"}, {"items", element(field)}};
        if (field.mergeKey.empty()) {
            list["x-kubernetes-list-type"] = "atomic";
            return list;
        }
        list["x-kubernetes-patch-strategy"] = field.retainKeys ? "merge,retainKeys" : "merge";
        list["x-kubernetes-list-type"] = field.mergeKey == "." ? "set" : "map";
        if (field.mergeKey == ".") return list;
        list["x-kubernetes-patch-merge-key"] = field.mergeKey;
        list["x-kubernetes-list-map-keys"] = {field.mergeKey};
        return list;
    }

    api::Version release_;
    std::string prefix_;
    std::set<std::string> seen_;
    Json all_ = Json::object();
};

Json parameter(const char* name) {
    return {
        {"name", name}, {"in", "query"}, {"schema", {{"type", "string"}, {"uniqueItems", true}}}};
}

Json operation(const char* action, const Json& kind, const Json& schema, bool writes) {
    Json json = {
        {"x-kubernetes-action", action},
        {"x-kubernetes-group-version-kind", kind},
        {"parameters", Json::array()},
        {"responses",
         {{"200", {{"description", "OK"}, {"content", {{jsonType, {{"schema", schema}}}}}}}}}};
    if (writes)
        for (const char* name : {"dryRun", "fieldManager", "fieldValidation"})
            json["parameters"].push_back(parameter(name));
    return json;
}

// The URLs of one resource, with what may be sent there.
void addPaths(Json& paths, const std::string& root, const ServedResource& resource,
              const Json& kind, const Json& schema, bool custom) {
    const std::string list =
        root + (resource.namespaced ? "/namespaces/{namespace}/" : "/") + resource.name;
    const auto has = [&](const char* verb) {
        return std::find(resource.verbs.begin(), resource.verbs.end(), verb) !=
               resource.verbs.end();
    };
    if (has("list")) paths[list]["get"] = operation("list", kind, schema, false);
    if (has("create")) {
        Json& post = paths[list]["post"] = operation("post", kind, schema, true);
        post["requestBody"]["content"]["*/*"]["schema"] = schema;
    }
    const std::string one = list + "/{name}";
    if (has("get")) paths[one]["get"] = operation("get", kind, schema, false);
    if (has("update")) paths[one]["put"] = operation("put", kind, schema, true);
    if (has("delete")) paths[one]["delete"] = operation("delete", kind, schema, false);
    if (!has("patch")) return;
    Json& patch = paths[one]["patch"] = operation("patch", kind, schema, true);
    patch["parameters"].push_back(parameter("force"));
    Json& content = patch["requestBody"]["content"];
    for (const char* type : {"application/apply-patch+yaml", "application/json-patch+json",
                             "application/merge-patch+json"})
        content[type]["schema"] = {{"type", "object"}};
    if (!custom) content["application/strategic-merge-patch+json"]["schema"] = {{"type", "object"}};
}

// The metrics have no definition, and one that was stored unchecked may have no schema.
Json customSchema(const Json* spec, const std::string& apiVersion, const std::string& kind) {
    if (spec)
        if (const Json& own = api::custom::schemaIn(api::custom::versionIn(*spec, apiVersion));
            own.is_object())
            return own;
    Json open = {{"type", "object"}, {api::custom::keepsUnknown, true}};
    if (!spec) addSentence(open, kind);
    return open;
}

HttpResponse documentOf(const ServedGroup& group, const ServedVersion& version,
                        const store::Table& definitions, api::Version cluster) {
    const std::string apiVersion =
        group.name.empty() ? version.version : group.name + "/" + version.version;
    const std::string root = (group.name.empty() ? "/api/" : "/apis/") + apiVersion;
    Schemas schemas(apiVersion, cluster);
    Json paths = Json::object();
    for (const ServedResource& resource : version.resources) {
        if (resource.name.find('/') != std::string::npos) continue;
        const Json kind = {
            {"group", group.name}, {"version", version.version}, {"kind", resource.kind}};
        const api::Kind known = api::servedKind(apiVersion, resource.kind);
        const Json* spec = api::findCustomSpec(definitions, apiVersion, resource.kind);
        const Struct* type = known != api::Kind::Other ? api::codec::schemaOf(known, apiVersion)
                             : spec                    ? nullptr
                                                       : api::schema::findStruct(resource.kind);
        if (type) {
            schemas.add(*type, Json::array({kind}));
        } else {
            Json schema = customSchema(spec, apiVersion, resource.kind);
            schema["x-kubernetes-group-version-kind"] = Json::array({kind});
            schemas.addCustom(resource.kind, std::move(schema));
        }
        addPaths(paths, root, resource, kind, schemas.reference(type ? type->name : resource.kind),
                 !type);
    }
    return jsonResponse(200,
                        {{"openapi", "3.0.0"},
                         {"info", {{"title", title}, {"version", cluster.release().kubernetes}}},
                         {"paths", std::move(paths)},
                         {"components", {{"schemas", schemas.take()}}}});
}

// One field of a protobuf message whose value is text or a message of less than 128 bytes.
std::string protobufField(int number, const std::string& value) {
    return std::string{static_cast<char>(number << 3 | 2), static_cast<char>(value.size())} + value;
}

HttpResponse oldDocument(std::string_view accept, api::Version cluster) {
    if (accept.find("openapi.spec.v2@v1.0+protobuf") == std::string_view::npos)
        return jsonResponse(
            200, {{"swagger", "2.0"},
                  {"info", {{"title", title}, {"version", cluster.release().kubernetes}}},
                  {"paths", Json::object()}});
    HttpResponse response;
    // Clients ask for "v2@v1.0", which is no valid media type; the answer's name is one.
    response.contentType = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
    response.body =
        protobufField(1, "2.0") +
        protobufField(2, protobufField(1, title) +
                             protobufField(2, std::string(cluster.release().kubernetes)));
    return response;
}

} // namespace

std::optional<HttpResponse> openApiPage(const api::http::Url& url, std::string_view accept,
                                        const store::Table& definitions, api::Version release) {
    const std::vector<std::string>& path = url.path;
    if (path == std::vector<std::string>{"openapi", "v2"}) return oldDocument(accept, release);
    if (path.size() < 2 || path[0] != "openapi" || path[1] != "v3") return std::nullopt;
    std::string wanted;
    for (std::size_t i = 2; i < path.size(); ++i) wanted += (i > 2 ? "/" : "") + path[i];
    Json list = Json::object();
    for (const ServedGroup& group : api::http::servedGroups(definitions, release))
        for (const ServedVersion& version : group.versions) {
            const std::string name = group.name.empty()
                                         ? "api/" + version.version
                                         : "apis/" + group.name + "/" + version.version;
            if (name == wanted) return documentOf(group, version, definitions, release);
            list[name] = {{"serverRelativeURL", "/openapi/v3/" + name}};
        }
    if (!wanted.empty()) return std::nullopt;
    return jsonResponse(200, {{"paths", std::move(list)}});
}

} // namespace maqueta::app
