// The model does not run an Ingress controller's program. It recognises one by the last part of its
// image's name, needs a Service that selects its pods, and reads from its arguments which Ingresses
// it takes:
//
// * ingress-nginx takes those of its class. It takes one without a class only with
//   --watch-ingress-without-class, or where no IngressClass exists.
// * Traefik takes those of its class or without one.
// * Any other image that ends in "ingress" or "ingress-controller" takes all whose class belongs to
//   neither of these.
#pragma once

#include "api/object.h"
#include "store/value.h"

#include <vector>

namespace maqueta::traffic {

struct IngressController {
    enum class Program : std::uint8_t { Nginx, Traefik, Other };

    api::Text ns;
    api::Text service; // The Service in front of its pods.
    Program program = Program::Other;
    std::string controller = {}; // Its name in an IngressClass; empty if unknown.
    std::string className = {};
    bool takesClassless = true;
    std::string onlyNamespace = {};

    bool servesClass(const api::Object& ingressClass) const;
    bool serves(const api::Object& ingress, const store::Table& objects) const;
    friend bool operator==(const IngressController&, const IngressController&) = default;
};

std::vector<IngressController> ingressControllersOf(const store::Table& objects);
// Returns the class that an Ingress asks for, by its field or the old annotation.
api::Text classOf(const api::Object& ingress);

} // namespace maqueta::traffic
