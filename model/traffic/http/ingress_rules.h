// Turns Ingresses into rules, as the API describes them or as ingress-nginx reads them with its
// annotations: use-regex, rewrite-target, the redirects, app-root, and canaries by weight, header
// and cookie.
#pragma once

#include "traffic/http/http_rule.h"
#include "traffic/http/ingress_controller.h"

namespace maqueta::traffic {

// Returns the rules in the order in which they are tried. Without a controller all Ingresses count.
// The annotations of ingress-nginx count for every controller but Traefik.
std::vector<HttpRule> ingressRulesOf(const store::Table& objects,
                                     const IngressController* controller);

// A canary takes requests away from the rule of another Ingress with the same host and path.
bool isCanary(const api::Object& ingress);
// Returns its weight, and the sum of both weights.
std::pair<std::int64_t, std::int64_t> canaryWeightOf(const api::Object& ingress);

} // namespace maqueta::traffic
