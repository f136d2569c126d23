// What the model holds at most. The limits are for the object that is stored, whoever wrote it and
// however it came about: by a body, by patches, or by defaults.
#pragma once

#include "api/protocol.h"

#include <optional>

namespace maqueta::api {

// Kubernetes would begin to make more pods than this for one object. No model holds them.
inline constexpr std::int64_t mostReplicas = 1'000'000;
// apiserver/pkg/server/config.go: MaxRequestBodyBytes. It is the limit of an object, too.
inline constexpr std::size_t mostObjectBytes = 3 * 1024 * 1024;

Failure tooLarge();
// Refuses a tree that is larger than mostObjectBytes or deeper than base::maxJsonDepth.
std::optional<Failure> checkSize(const base::Json& tree);
// Refuses an object that is above a limit. Its size is measured only when `whole` is set: the
// cluster's own parts write from objects that were measured, and they write often.
std::optional<Failure> checkLimits(const Object& object, bool whole);

} // namespace maqueta::api
