// What etcd keeps under a key. Declared below the store's layer, so that an API object needs no
// header of etcd.
#pragma once

#include "base/ref.h"

#include <cstddef>
#include <cstdint>

namespace maqueta::base {

// Derived from by the owner of the content (the API's objects). Never changed once stored; shared
// by every member, revision, cache and message that refers to it.
class StoredValue : public RefCounted {
public:
    virtual ~StoredValue() = default;
    // Equal contents have equal digests, in every run.
    virtual std::uint64_t digest() const = 0;
    // Size on the wire and on disk, in bytes; an estimate is enough, but a fixed one.
    virtual std::size_t bytes() const = 0;
};

} // namespace maqueta::base
