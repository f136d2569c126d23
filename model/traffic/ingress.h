// Which Service gets an HTTP request: the rules of all Ingresses, as one controller serves them
// (concepts/services-networking/ingress).
#pragma once

#include "traffic/rules.h"

#include <string>
#include <vector>

namespace maqueta::traffic {

struct HttpBackend {
    Text ns;
    Text service; // empty = nobody: the controller answers 404
    std::int32_t port = 0;
};

// The rules of one Ingress as they stand in it.
struct IngressRule {
    Text host; // empty = every host; "*.example.com" = one level below
    Text path;
    HttpBackend backend;
};
struct Ingress {
    Text ns;
    Text name;
    std::vector<IngressRule> rules; // the default backend last
};
std::vector<Ingress> ingressesOf(const store::Table& objects, const Rules& rules);
// How precisely a rule's host names the one that is asked for: 2 that host, 1 "*.example.com", 0
// any host; -1 another host.
int hostFits(std::string_view rule, std::string_view host);

// The Service by which requests come to the pods of an ingress controller, as ingress-nginx or
// Traefik; empty names when none is deployed.
struct IngressController {
    Text ns;
    Text service;
};
IngressController ingressControllerOf(const store::Table& objects);

HttpBackend backendFor(const store::Table& objects, const Rules& rules, std::string_view host,
                       std::string_view path);

} // namespace maqueta::traffic
