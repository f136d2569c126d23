#include "app/server/handler/component_page.h"

#include "api/serving/failures.h"

namespace maqueta::app {
namespace {

using base::Json;

Json objectOf(const ComponentHealth& health) {
    const Json condition = {{"type", "Healthy"},
                            {"status", health.trouble.empty() ? "True" : "False"},
                            {"message", health.trouble.empty() ? "ok" : health.trouble}};
    return {{"kind", "ComponentStatus"},
            {"apiVersion", "v1"},
            {"metadata", {{"name", health.name}, {"creationTimestamp", nullptr}}},
            {"conditions", Json::array({condition})}};
}

// printersinternal: printComponentStatus
Json tableOf(const Json& objects) {
    Json columns = Json::array();
    for (const char* name : {"Name", "Status", "Message", "Error"})
        columns.push_back({{"name", name},
                           {"type", "string"},
                           {"format", columns.empty() ? "name" : ""},
                           {"description", ""},
                           {"priority", 0}});
    Json rows = Json::array();
    for (const Json& object : objects) {
        const Json& condition = object["conditions"][0];
        const bool healthy = condition["status"] == "True";
        rows.push_back({{"cells",
                         {object["metadata"]["name"], healthy ? "Healthy" : "Unhealthy",
                          condition["message"], ""}},
                        {"object", object}});
    }
    return {{"kind", "Table"},
            {"apiVersion", "meta.k8s.io/v1"},
            {"metadata", Json::object()},
            {"columnDefinitions", std::move(columns)},
            {"rows", std::move(rows)}};
}

} // namespace

HttpResponse componentPage(const RequestInfo& asked, const WorldBackend& backend) {
    Json objects = Json::array();
    for (const ComponentHealth& health : backend.components())
        if (asked.route.name.empty() || asked.route.name == health.name)
            objects.push_back(objectOf(health));
    if (objects.empty())
        return failureResponse({404, "NotFound", "Component not found: " + asked.route.name, {}});
    Json body;
    if (asked.style.accepted.form == Accepted::Form::Table)
        body = tableOf(objects);
    else if (!asked.route.name.empty())
        body = objects.front();
    else
        body = {{"kind", "ComponentStatusList"},
                {"apiVersion", "v1"},
                {"metadata", Json::object()},
                {"items", std::move(objects)}};
    HttpResponse response = jsonResponse(200, body, asked.style.accepted.yaml);
    response.headers.emplace_back("Warning",
                                  "299 - \"v1 ComponentStatus is deprecated in v1.19+\"");
    return response;
}

} // namespace maqueta::app
