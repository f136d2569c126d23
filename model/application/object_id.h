// Ids of the objects that the application's diagram shows.
#pragma once

#include "api/view/object_id.h"

namespace maqueta::application {

using api::ObjectId;

// The kinds of the Gateway API are the only custom ones that are drawn, so their names are enough.
inline ObjectId drawnId(std::string kind, std::string ns, std::string name) {
    const bool custom = kind == "Gateway" || kind == "HTTPRoute" || kind == "GatewayClass";
    return {std::move(kind), std::move(ns), std::move(name),
            custom ? "gateway.networking.k8s.io" : ""};
}

} // namespace maqueta::application
