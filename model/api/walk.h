// Walks through a part of the store, or of an informer's table, in order of key.
#pragma once

#include "api/object.h"
#include "store/difference.h"

namespace maqueta::api {

inline Versioned versionedOf(const store::KeyValue& entry) {
    return {ObjectRef(static_cast<const Object*>(entry.value.get())), entry.modRevision};
}

// Calls f(key, entry) for every key that begins like that.
template <class F>
void forEachKey(const store::Table& table, const Text& prefix, F&& f) {
    const Text end = prefixEnd(prefix);
    auto it = table.lowerBound(prefix);
    if (it.atEnd() || it.key() >= end) return;
    // Comparing each key with the end would fetch its text from memory.
    for (const auto last = table.lowerBound(end); it != last; ++it) f(it.key(), it.value());
}

// Calls f(object) for every object of a kind, of one namespace or of all.
template <class F>
void forEachObject(const store::Table& table, Kind kind, std::string_view ns, F&& f) {
    forEachKey(table, prefixOf(kind, ns), [&](const Text&, const store::KeyValue& entry) {
        f(static_cast<const Object&>(*entry.value));
    });
}

// The same with the revision of each object's last write.
template <class F>
void forEach(const store::Table& table, Kind kind, std::string_view ns, F&& f) {
    forEachKey(table, prefixOf(kind, ns),
               [&](const Text&, const store::KeyValue& entry) { f(versionedOf(entry)); });
}

// Calls f(before, now) for each object of a kind that differs between two tables; `before` is
// nullptr for a new object, and `now` for one that went.
template <class F>
void forEachChanged(const store::Table& before, const store::Table& now, Kind kind, F&& f) {
    const Text prefix = prefixOf(kind);
    store::forEachDifference(before, now, prefix, prefixEnd(prefix),
                             [&](const store::Value* was, const store::Value* is) {
                                 f(static_cast<const Object*>(was), static_cast<const Object*>(is));
                             });
}

} // namespace maqueta::api
