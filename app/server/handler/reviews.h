// Requests whose answer is made for them and stored nowhere: may I do this, who am I, give me a
// token.
#pragma once

#include "api/authorization/rbac.h"
#include "api/http/route.h"
#include "api/protocol.h"

#include <optional>
#include <variant>

namespace maqueta::app {

struct Review {
    api::authorization::UserInfo user; // who asks
    std::int64_t unixNow = 0;          // by the client's clock
    const store::Table& objects;
};

// The kind of object that such a request sends; empty when the route is about something else.
std::string_view reviewKind(const api::http::Route& route);
// The object with its answer in it.
std::variant<base::Json, api::Failure> answerReview(const api::http::Route& route, base::Json body,
                                                    const Review& about);

} // namespace maqueta::app
