#include "app/server/handler/answer.h"

#include "api/validation/field_error.h"
#include "yaml/write_yaml.h"

namespace maqueta::app {

HttpResponse jsonTextResponse(int status, std::string text) {
    HttpResponse response;
    response.status = status;
    response.contentType = "application/json";
    response.body = std::move(text) + "\n";
    return response;
}

HttpResponse jsonResponse(int status, const base::Json& body, bool yaml) {
    if (!yaml) return jsonTextResponse(status, base::jsonText(body));
    HttpResponse response;
    response.status = status;
    response.contentType = "application/yaml";
    response.body = manifest::writeYaml(body);
    return response;
}

HttpResponse failureResponse(const api::Failure& failure) {
    HttpResponse response = jsonResponse(failure.code, api::statusJson(failure));
    if (const sim::Duration wait = failure.retryAfter(); wait > sim::Duration{})
        response.headers.emplace_back("Retry-After", std::to_string(wait.wholeSeconds()));
    return response;
}

} // namespace maqueta::app
