// The name of one object of the API, as plain data. The object need not exist.
#pragma once

#include <compare>
#include <string>

namespace maqueta::api {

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

} // namespace maqueta::api
