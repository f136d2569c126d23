#include "application/editing/gateway_definitions.h"

#include "api/kinds/network/gateway.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

using base::Json;

Json scalarSchema(const char* type, const char* description) {
    return {{"type", type}, {"description", description}};
}

Json recordSchema(const char* description, Json properties,
                  std::vector<const char*> required = {}) {
    Json schema = scalarSchema("object", description);
    schema["x-kubernetes-preserve-unknown-fields"] = true;
    if (!properties.is_null()) schema["properties"] = std::move(properties);
    if (!required.empty()) schema["required"] = required;
    return schema;
}

Json listSchema(Json item) {
    return {{"type", "array"}, {"description", item["description"]}, {"items", std::move(item)}};
}

Json numberSchema(const char* description, int least, int most) {
    Json schema = scalarSchema("integer", description);
    schema.update({{"minimum", least}, {"maximum", most}});
    return schema;
}

Json portSchema(const char* description) {
    return numberSchema(description, 1, 65'535);
}

Json gatewaySpecSchema() {
    const Json listener = recordSchema(
        "A listener opens one port.",
        {{"name", scalarSchema("string", "A route may ask for the listener by this name.")},
         {"hostname", scalarSchema("string", "Only requests for this host come in.")},
         {"port", portSchema("Visitors dial this port.")},
         {"protocol", scalarSchema("string", "HTTP and HTTPS take HTTPRoutes.")},
         {"allowedRoutes", recordSchema("It says from which namespaces routes may come.", {})}},
        {"name", "port", "protocol"});
    return recordSchema("It says where the Gateway listens.",
                        {{"gatewayClassName", scalarSchema("string", "This class serves it.")},
                         {"listeners", listSchema(listener)}},
                        {"gatewayClassName", "listeners"});
}

Json routeSpecSchema() {
    const Json parent =
        recordSchema("The route asks this Gateway to take it.",
                     {{"name", scalarSchema("string", "This is the Gateway's name.")}}, {"name"});
    const Json backend = recordSchema(
        "This Service gets a share of the requests.",
        {{"name", scalarSchema("string", "This is the Service's name.")},
         {"port", portSchema("This is a port of the Service, not of its pods.")},
         {"weight", numberSchema("Its share is this weight over the sum of all.", 0, 1'000'000)}},
        {"name"});
    Json pathType = scalarSchema("string", "It says how the value is compared.");
    pathType["enum"] = Json::array({"Exact", "PathPrefix", "RegularExpression"});
    const Json match = recordSchema(
        "A request must fit every part of one match.",
        {{"path", recordSchema("The request's path must fit this.",
                               {{"type", pathType},
                                {"value", scalarSchema("string", "It begins with a slash.")}})}});
    const Json rule =
        recordSchema("A rule leads the requests that it matches to its backends.",
                     {{"matches", listSchema(match)}, {"backendRefs", listSchema(backend)}});
    return recordSchema(
        "It says which requests the route takes, and where they go.",
        {{"parentRefs", listSchema(parent)},
         {"hostnames", listSchema(scalarSchema("string", "The route takes this host."))},
         {"rules", listSchema(rule)}});
}

Json gatewayDefinition(const std::string& kind, const char* description, Json spec,
                       const std::vector<std::pair<const char*, const char*>>& columns) {
    const std::string plural = kind == "Gateway" ? "gateways" : api::guessPlural(kind);
    Json schema = scalarSchema("object", description);
    schema["properties"] = {{"spec", std::move(spec)},
                            {"status", recordSchema("The controller writes it.", {})}};
    Json version{{"name", "v1"}, {"served", true}, {"storage", true}};
    version["schema"]["openAPIV3Schema"] = std::move(schema);
    version["subresources"]["status"] = Json::object();
    Json& shown = version["additionalPrinterColumns"];
    for (const auto& [name, path] : columns)
        shown.push_back({{"name", name}, {"type", "string"}, {"jsonPath", path}});
    shown.push_back(
        {{"name", "Age"}, {"type", "date"}, {"jsonPath", ".metadata.creationTimestamp"}});
    Json older = version;
    older.update({{"name", "v1beta1"}, {"storage", false}});
    const std::string group(api::gateway::group);
    return {{"apiVersion", "apiextensions.k8s.io/v1"},
            {"kind", "CustomResourceDefinition"},
            {"metadata",
             {{"name", plural + '.' + group},
              {"annotations",
               {{"api-approved.kubernetes.io",
                 "unapproved, a stand-in: do not apply it over the real definition"}}}}},
            {"spec",
             {{"group", group},
              {"scope", kind == "GatewayClass" ? "Cluster" : "Namespaced"},
              {"names", {{"kind", kind}, {"plural", plural}, {"singular", base::lowerCase(kind)}}},
              {"versions", Json::array({version, older})}}}};
}

} // namespace

std::vector<Json> gatewayDefinitions() {
    const Json classSpec = recordSchema(
        "It names the controller.",
        {{"controllerName", scalarSchema("string", "This controller serves the class.")}},
        {"controllerName"});
    return {
        gatewayDefinition("GatewayClass", "A class says who serves its Gateways.", classSpec,
                          {{"Controller", ".spec.controllerName"},
                           {"Accepted", ".status.conditions[?(@.type==\"Accepted\")].status"}}),
        gatewayDefinition("Gateway", "A Gateway takes requests from outside.", gatewaySpecSchema(),
                          {{"Class", ".spec.gatewayClassName"},
                           {"Address", ".status.addresses[*].value"},
                           {"Programmed", ".status.conditions[?(@.type==\"Programmed\")].status"}}),
        gatewayDefinition("HTTPRoute", "A route leads a Gateway's requests to Services.",
                          routeSpecSchema(), {{"Hostnames", ".spec.hostnames"}}),
        gatewayDefinition("ReferenceGrant", "A grant lets routes of other namespaces use Services.",
                          recordSchema("It lists who may refer to what.", {}), {})};
}

} // namespace maqueta::application
