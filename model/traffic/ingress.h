// These functions find the Service that gets an HTTP request. One controller serves all Ingresses
// (concepts/services-networking/ingress).
#pragma once

#include "traffic/rules.h"

#include <string>
#include <vector>

namespace maqueta::traffic {

struct HttpBackend {
    Text ns;
    Text service; // When it is empty, the controller answers 404.
    std::int32_t port = 0;
    Text rewrite = {}; // The controller asks for this path instead.
};

// This is one path of an Ingress, with the number of its port looked up.
struct IngressRule {
    Text host; // An empty one fits every host, and "*.example.com" fits one level below.
    Text path;
    HttpBackend backend;
};
struct Ingress {
    Text ns;
    Text name;
    std::vector<IngressRule> rules; // The default backend comes last.
};
std::vector<Ingress> ingressesOf(const store::Table& objects, const Rules& rules);
// Returns 2 when the rule names that host, 1 for "*.example.com", 0 for any host, and -1 for
// another host.
int hostFits(std::string_view rule, std::string_view host);

// Requests reach the pods of an Ingress controller, such as ingress-nginx or Traefik, by this
// Service. The names are empty when none is deployed.
struct IngressController {
    Text ns;
    Text service;
};
IngressController ingressControllerOf(const store::Table& objects);

HttpBackend backendFor(const store::Table& objects, const Rules& rules, std::string_view host,
                       std::string_view path);

} // namespace maqueta::traffic
