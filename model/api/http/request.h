// An HTTP request about a resource as a request of the model's API: what its options ask for, and
// the refusal of those that make no sense (apimachinery/pkg/apis/meta/v1/validation,
// apimachinery/pkg/apis/meta/internalversion/validation).
#pragma once

#include "api/http/route.h"
#include "api/protocol.h"
#include "api/version.h"

#include <string>
#include <variant>

namespace maqueta::api::http {

// What the request has beside its URL. Bodies are JSON here, whatever they came as.
struct Call {
    std::string method; // "GET"
    std::string contentType;
    std::string userAgent;
    base::JsonRef body;              // empty = none
    Version version = oldestVersion; // of the server, which decides how a refusal prints values
};

std::variant<base::Ref<Request>, Failure> requestOf(const Call& call, const Url& url,
                                                    const Route& route, const Resource& resource);

// The token with which a list in pieces goes on, as clients get it and give it back.
std::string printedContinue(std::string_view token);
std::variant<Text, Failure> parsedContinue(std::string_view printed);

Failure methodNotAllowed();

} // namespace maqueta::api::http
