// Size limits of a stored object. They are checked after patches and defaults, for every way of
// writing. A JSON patch and the defaults of a definition are measured at each step, because both
// can double an object.
#pragma once

#include "api/protocol.h"

#include <optional>

namespace maqueta::api {

// Kubernetes accepts more replicas, but the model could not hold their pods.
inline constexpr std::int64_t mostReplicas = 1'000'000;
// MaxRequestBodyBytes (apiserver/pkg/server/config.go); also the limit of an object.
inline constexpr std::size_t mostObjectBytes = 3 * 1024 * 1024;

Failure tooLarge();
// Refuses a tree that is larger than mostObjectBytes or deeper than base::maxJsonDepth.
std::optional<Failure> checkSize(const base::Json& tree);
// Refuses an object that is above a limit. Its size is measured only when `whole` is set: the
// cluster's own parts write from objects that were measured, and they write often.
std::optional<Failure> checkLimits(const Object& object, bool whole);

} // namespace maqueta::api
