// An id names one object of the API. The object need not exist.
#pragma once

#include <compare>
#include <string>

namespace maqueta::application {

struct ObjectId {
    std::string kind = {}; // It is spelled as in a manifest: "ConfigMap".
    std::string ns = {};   // It is empty for an object that belongs to no namespace.
    std::string name = {};
    std::string group = {}; // Only a custom object has one.

    bool empty() const { return kind.empty(); }
    // Returns "Service/shop/web" or "Namespace/shop". Documents and exports use this text.
    std::string text() const { return kind + '/' + (ns.empty() ? name : ns + '/' + name); }

    friend auto operator<=>(const ObjectId&, const ObjectId&) = default;
};

} // namespace maqueta::application
