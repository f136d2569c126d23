// An id names one object of the API. The object need not exist.
#pragma once

#include <compare>
#include <string>
#include <utility>

namespace maqueta::application {

struct ObjectId {
    std::string kind = {}; // As in a manifest: "ConfigMap".
    std::string ns = {};   // Empty for a cluster-scoped object.
    std::string name = {};
    std::string group = {}; // Only a custom object has one.

    bool empty() const { return kind.empty(); }
    // Returns "Service/shop/web" or "Namespace/shop". Documents and exports use this text.
    std::string text() const { return kind + '/' + (ns.empty() ? name : ns + '/' + name); }

    friend auto operator<=>(const ObjectId&, const ObjectId&) = default;
};

// The kinds of the Gateway API are the only custom ones that are drawn, so their names are enough.
inline ObjectId drawnId(std::string kind, std::string ns, std::string name) {
    const bool custom = kind == "Gateway" || kind == "HTTPRoute" || kind == "GatewayClass";
    return {std::move(kind), std::move(ns), std::move(name),
            custom ? "gateway.networking.k8s.io" : ""};
}

} // namespace maqueta::application
