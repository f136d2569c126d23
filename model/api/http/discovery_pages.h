// What the API tells clients of itself: its version, its groups and their resources, in the old
// form (a page for each group) and in the new one (one page with everything).
#pragma once

#include "api/http/accept.h"
#include "api/http/url.h"
#include "api/version.h"
#include "base/json.h"
#include "store/value.h"

#include <optional>

namespace maqueta::api::http {

struct Page {
    base::Json content; // A string is plain text.
    std::string type = "application/json";
    int status = 200;
};

// Whether the URL begins with /healthz, /livez or /readyz.
bool asksForHealth(const Url& url);

// The answer to a GET that is about no object; nothing when the URL is no such page.
// `definitions`: of custom resources.
std::optional<Page> discoveryPage(const Url& url, const Accepted& accepted,
                                  const store::Table& definitions, Version release,
                                  bool etcdAnswers = true);

} // namespace maqueta::api::http
