// The model does not run an Ingress controller's program. It knows one by its image, and reads from
// its arguments which Ingresses it takes.
#pragma once

#include "api/object.h"
#include "store/value.h"

#include <vector>

namespace maqueta::traffic {

struct IngressController {
    enum class Program : std::uint8_t { Nginx, Traefik, Other };

    api::Text ns;
    api::Text service; // Requests reach its pods by this Service.
    Program program = Program::Other;
    std::string controller = {}; // An IngressClass names it so. It is empty when that is unknown.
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
