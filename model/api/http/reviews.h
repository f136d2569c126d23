// Requests whose answer is made for them and stored nowhere: may I do this, who am I, give me a
// token.
#pragma once

#include "api/authorization/rbac.h"
#include "api/http/route.h"
#include "api/protocol.h"

#include <functional>
#include <variant>

namespace maqueta::api::http {

struct Review {
    authorization::UserInfo user; // who asks
    std::int64_t unixNow = 0;     // by the client's clock
    const store::Table& objects;
    // Returns what a server outside the model writes behind a token, so that it knows the token
    // again.
    std::function<std::string(std::string_view token)> signature = {};
};

// The kind of object that such a request sends; empty when the route is about something else.
std::string_view reviewKind(const Route& route);
// The object with its answer in it.
std::variant<base::Json, Failure> answerReview(const Route& route, base::Json body,
                                               const Review& about);

} // namespace maqueta::api::http
