// An ObjectSource looks up other objects for admission and for the allocation of addresses. The API
// server does it in its watch cache.
#pragma once

#include "api/object.h"

#include <functional>

namespace maqueta::api {

class TakenAddresses;

class ObjectSource {
public:
    virtual ~ObjectSource() = default;
    virtual Versioned find(Kind kind, std::string_view ns, std::string_view name) const = 0;
    // Walks the objects of a kind, in all namespaces when `ns` is empty.
    virtual void forEach(Kind, std::string_view /*ns*/,
                         const std::function<void(const Versioned&)>&) const {}
    // The addresses and node ports in use. The default implementation reads all Services.
    virtual TakenAddresses takenAddresses() const;
};

} // namespace maqueta::api
