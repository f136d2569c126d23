#include "app/server/handler/answer.h"

#include "api/validation/field_error.h"
#include "manifest/write_yaml.h"

namespace maqueta::app {

HttpResponse jsonResponse(int status, const base::Json& body, bool yaml) {
    HttpResponse response;
    response.status = status;
    response.contentType = yaml ? "application/yaml" : "application/json";
    response.body = yaml ? manifest::writeYaml(body) : base::jsonText(body) + "\n";
    return response;
}

HttpResponse failureResponse(const api::Failure& failure) {
    HttpResponse response = jsonResponse(failure.code, api::statusJson(failure));
    if (const sim::Duration wait = failure.retryAfter(); wait > sim::Duration{})
        response.headers.emplace_back("Retry-After", std::to_string(wait.wholeSeconds()));
    return response;
}

} // namespace maqueta::app
