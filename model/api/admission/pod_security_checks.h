// The checks of the Pod Security Standards say why a pod is not `baseline` or not `restricted`
// (pod-security-admission/policy). A version of the standards has the checks of its day.
#pragma once

#include "api/version.h"
#include "base/json.h"

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

namespace maqueta::api::admission {

enum class SecurityLevel : std::uint8_t { Privileged, Baseline, Restricted };

struct LevelVersion {
    static constexpr std::int64_t latest = std::numeric_limits<std::int64_t>::max();
    SecurityLevel level = SecurityLevel::Privileged;
    std::int64_t minor = latest; // 25 for "v1.25"
    friend bool operator==(const LevelVersion&, const LevelVersion&) = default;
};

struct Violation {
    std::string reason; // "hostPath volumes"
    std::string detail; // `volume "data"`
};

// `pod` is a pod or a template, with its metadata and its spec. A cluster knows no standard that is
// later than itself.
std::vector<Violation> evaluatePod(LevelVersion standard, const base::Json& pod, Version cluster);

} // namespace maqueta::api::admission
