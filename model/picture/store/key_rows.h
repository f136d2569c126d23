// Lists the etcd keys that match a query. Without a filter, Leases share one row, and so do Events.
#pragma once

#include "picture/store/store_picture.h"
#include "store/mvcc.h"

namespace maqueta::cluster {

inline constexpr std::size_t mostKeyRows = 40; // They fill a screen that is 1440 pixels high.

// Null where that revision did not change the key, or has been compacted.
const store::Change* changeAt(const store::Mvcc& data, std::int64_t revision,
                              const base::Text& key);
base::Text storeKeyOf(const api::ObjectId& object);

// Lists the keys as of `told.revision`, or the current keys if that is 0. The revision must have
// changed `told.object`.
KeysPicture keysOf(const store::Mvcc& data, const StoreQuery& query, const ToldWrite& told);

} // namespace maqueta::cluster
