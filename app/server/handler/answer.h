// What the model's API answers, as JSON for clients: objects, lists, tables, refusals.
#pragma once

#include "api/http/route.h"
#include "api/protocol.h"
#include "app/server/handler/accept.h"
#include "app/server/transport/http.h"

#include <string>

namespace maqueta::app {

// The moment that is shown, and how it looks to clients.
struct ShownMoment {
    sim::Time now;             // that ages are counted to
    sim::Duration ahead;       // how far the clients' clocks are ahead of the cluster's
    std::int64_t versions = 0; // is added to every resourceVersion (see ResourceVersionEpoch)
};

// What the answer's form depends on, besides what the model says.
struct AnswerStyle {
    Accepted accepted;
    std::string includeObject; // of a Table's rows: "None", "Metadata", "Object"; empty = Metadata
    ShownMoment shown;
};

base::Json objectJson(const api::Versioned& object, const std::string& apiVersion,
                      const AnswerStyle& style);
// One object as the client wants it.
base::Json styledObject(const api::Versioned& object, const api::http::Resource& resource,
                        const AnswerStyle& style);
// The whole answer to a request: the status line's code and the body.
base::Json answerBody(const api::Response& response, const api::Request& request,
                      const api::http::Resource& resource, const AnswerStyle& style);

HttpResponse jsonResponse(int status, const base::Json& body, bool yaml = false);
HttpResponse failureResponse(const api::Failure& failure);

} // namespace maqueta::app
