// The admission chain asks the plugins of plugins.h in their order, and stops at the first that
// refuses (apiserver/pkg/admission/chain.go). A write goes through these four passes.
#pragma once

#include "api/admission/attributes.h"
#include "api/serving/operation.h"

#include <initializer_list>

namespace maqueta::api::admission {

// The server asks this before the body is read. `cache` is its watch cache.
std::optional<Failure> checkRequest(const Request& request, const store::Table& cache);
// The registry asks this after defaulting. `disabled` is --disable-admission-plugins.
std::optional<Failure> mutate(const MutableAttributes& attributes,
                              std::initializer_list<std::string_view> disabled = {});
// The registry asks this after validation, about the object as it would be stored.
std::optional<Failure> validate(const Attributes& attributes);
// The server asks this last, about the object to write. The plan is to store it, to refuse it, or
// to write another object first and ask again.
WritePlan charge(const Operation& op, const ObjectRef& object, const store::Table& cache);

} // namespace maqueta::api::admission
