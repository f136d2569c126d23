// The checks of kinds that are kept as JSON, by the folder of Kubernetes that has them
// (pkg/apis/*/validation/validation.go). `tree` is the whole object, checked and defaulted.
#pragma once

#include "api/object.h"
#include "api/validation/checks.h"

namespace maqueta::api::validation {

void checkService(Checks& checks, const Json& tree);
void checkConfigMap(Checks& checks, const Json& tree);
void checkSecret(Checks& checks, const Json& tree);
void checkLimitRange(Checks& checks, const Json& tree);
void checkPriorityClass(Checks& checks, const Json& tree);
void checkVolumeClaim(Checks& checks, const Json& tree);
void checkClaimSpec(Checks& checks, const Path& path, const Json& spec);
void checkVolume(Checks& checks, const Json& tree);
void checkNetworkPolicy(Checks& checks, const Json& tree);
void checkIngress(Checks& checks, const Json& tree);
void checkMetrics(Checks& checks, const Json& autoscalerSpec);

// What may not change of an object that is there.
void checkFixedParts(Checks& checks, Kind kind, const Json& before, const Json& now);

// A number, or a percentage of at most a hundred.
void checkShare(Checks& checks, const Path& path, const Json& share);
std::int64_t shareAmount(const Json& share);
// A port's number, or its name.
void checkPortValue(Checks& checks, const Path& path, const Json& port);
void checkOneOf(Checks& checks, const Path& path, const Json& value,
                std::initializer_list<std::string_view> supported);

} // namespace maqueta::api::validation
