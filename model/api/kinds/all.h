// Every kind that has a struct, and functions that lead from a Kind to its struct. Code that treats
// each kind in its own way uses them, so that it does not compile while a new kind is missing
// there.
#pragma once

#include "api/kinds/deployment.h"
#include "api/kinds/event.h"
#include "api/kinds/kept.h"
#include "api/kinds/lease.h"
#include "api/kinds/namespace.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/kinds/pod_disruption_budget.h"
#include "api/kinds/replica_set.h"

#include <type_traits>

namespace maqueta::api {

// Whether objects of that struct stand in files and fingerprints field by field (kind.h).
template <class T>
constexpr bool storedByField = !storedAsJson(T::kindOf);
template <>
inline constexpr bool storedByField<Kept> = true; // Kept has only a few fields.

// Calls f(std::type_identity<T>()) with the struct of that kind, or with Kept when it has none.
template <class F>
decltype(auto) withStructOf(Kind kind, F&& f) {
    switch (kind) {
#define MAQUETA_STRUCT(name)                                                                       \
    case Kind::name: return f(std::type_identity<name>());
        MAQUETA_TYPED_KINDS(MAQUETA_STRUCT)
#undef MAQUETA_STRUCT
    default: return f(std::type_identity<Kept>());
    }
}

// Calls f with the object, cast to its own struct.
template <class F>
decltype(auto) asItsKind(const Object& object, F&& f) {
    return withStructOf(object.kind, [&]<class T>(std::type_identity<T>) -> decltype(auto) {
        return f(static_cast<const T&>(object));
    });
}
template <class F>
decltype(auto) asItsKind(Object& object, F&& f) {
    return withStructOf(object.kind, [&]<class T>(std::type_identity<T>) -> decltype(auto) {
        return f(static_cast<T&>(object));
    });
}

// A new object of that kind, with nothing in it.
inline base::Ref<Object> makeObject(Kind kind) {
    return withStructOf(kind, [kind]<class T>(std::type_identity<T>) {
        if constexpr (std::is_same_v<T, Kept>)
            return base::Ref<Object>(new Kept(kind));
        else
            return base::Ref<Object>(new T);
    });
}

} // namespace maqueta::api
