// What the API tells clients of itself: its version, its groups and their resources, in the old
// form (a page for each group) and in the new one (one page with everything).
#pragma once

#include "api/http/url.h"
#include "app/server/handler/accept.h"
#include "app/server/transport/http.h"
#include "store/value.h"

#include <optional>

namespace maqueta::app {

// The answer to a GET that is about no object; nothing when the URL is no such page.
// `definitions`: of custom resources.
std::optional<HttpResponse> discoveryPage(const api::http::Url& url, const Accepted& accepted,
                                          const store::Table& definitions);

} // namespace maqueta::app
