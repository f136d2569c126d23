// The name of a thing to be reconciled: "namespace/name" in Kubernetes' work queues. Things that
// have no namespace leave it empty; the garbage collector puts a uid in the place of the name.
#pragma once

#include "api/meta.h"
#include "api/object.h"
#include "base/hash.h"
#include "sim/persistent_map.h"

#include <compare>

namespace maqueta::controllers {

using api::Text;

struct Key {
    static constexpr bool relocatable = true;
    Text ns;
    Text name;
    friend auto operator<=>(const Key&, const Key&) = default;
    friend bool operator==(const Key&, const Key&) = default;
};

inline Key keyFor(const api::Object& object) {
    return {object.meta.ns, object.meta.name};
}
inline Key keyFor(const api::Versioned& object) {
    return keyFor(*object.object);
}

// A map by Key that nobody walks through. It is in order of the keys' digests, so a search reads
// no name but the one that it finds.
template <class V>
class KeyMap {
public:
    const V* find(const Key& key) const { return map_.empty() ? nullptr : map_.find(placeOf(key)); }
    V& write(const Key& key) { return map_.write(placeOf(key)); }
    void set(const Key& key, V value) { write(key) = std::move(value); }
    bool erase(const Key& key) { return !map_.empty() && map_.erase(placeOf(key)); }

private:
    struct Place {
        static constexpr bool relocatable = true;
        std::uint64_t digest = 0;
        Key key;
        friend auto operator<=>(const Place&, const Place&) = default;
    };
    static Place placeOf(const Key& key) {
        return {base::hashBytes(key.name, base::hashBytes(key.ns)), key};
    }

    sim::PersistentMap<Place, V> map_;
};

// The value of maps that are used as sets.
struct Nothing {};

} // namespace maqueta::controllers
