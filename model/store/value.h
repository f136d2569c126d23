// What the store keeps under a key: an immutable value that it never looks into.
#pragma once

#include "base/ref.h"
#include "base/stored_value.h"
#include "base/text.h"
#include "sim/persistent_map.h"

#include <cstdint>

namespace maqueta::store {

using Value = base::StoredValue;
using ValueRef = base::Ref<const Value>;

using LeaseId = std::int64_t; // 0 = none

// etcd's mvccpb.KeyValue.
struct KeyValue {
    static constexpr bool relocatable = true;
    ValueRef value;
    std::int64_t createRevision = 0;
    std::int64_t modRevision = 0;
    std::int64_t version = 0;
    LeaseId lease = 0;
};

using Table = sim::PersistentMap<base::Text, KeyValue>;

// A consistent picture of all keys at one revision. Copying it is free; members at the same applied
// index, caches of API servers and of watching clients are such pictures.
struct Root {
    Table table;
    std::int64_t revision = 0;
};

} // namespace maqueta::store
