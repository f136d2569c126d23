// A refusal answers a request that the server does not accept. It has the form of Kubernetes'
// Status, so that clients print the message.
#pragma once

#include "app/server/transport/http.h"

namespace maqueta::app {

struct Refusal {
    int status;
    const char* reason; // for programs: "Forbidden"
    std::string message;
};

// GET and those others that Kubernetes' API has.
bool isMethodOfTheApi(std::string_view method);

HttpResponse answerOf(const Refusal& refusal);

} // namespace maqueta::app
