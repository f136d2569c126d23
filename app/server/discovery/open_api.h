// The API's description of itself (OpenAPI v3), made from the table of fields: what `kubectl
// explain` shows, and how `kubectl apply` merges lists. The sentences are those of
// api/descriptions, or those of a definition.
#pragma once

#include "api/http/url.h"
#include "api/version.h"
#include "app/server/transport/http.h"
#include "store/value.h"

#include <optional>
#include <string_view>

namespace maqueta::app {

// "/openapi/v3" with the pages below it, and "/openapi/v2"; nothing for any other URL. The latter
// names no type: clients that find none there leave all checking to the server.
std::optional<HttpResponse> openApiPage(const api::http::Url& url, std::string_view accept,
                                        const store::Table& definitions, api::Version release);

} // namespace maqueta::app
