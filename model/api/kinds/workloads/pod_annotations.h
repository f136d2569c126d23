// Well-known annotations of pods (staging/src/k8s.io/api/core/v1/annotation_key_constants.go). A
// prefix is followed by the name of a container.
#pragma once

#include "base/json.h"

#include <string>
#include <string_view>

namespace maqueta::api {

constexpr std::string_view mirrorAnnotation = "kubernetes.io/config.mirror";
constexpr std::string_view podSeccompAnnotation = "seccomp.security.alpha.kubernetes.io/pod";
constexpr std::string_view seccompAnnotationPrefix =
    "container.seccomp.security.alpha.kubernetes.io/";
constexpr std::string_view appArmorAnnotationPrefix =
    "container.apparmor.security.beta.kubernetes.io/";
// Prefix of an annotation's value when the profile is a file on the node.
constexpr std::string_view localhostProfile = "localhost/";

// Conversion between the field and its annotation. Empty when there is no equivalent.
std::string appArmorAnnotationFor(const base::Json& profile);
base::Json appArmorProfileFor(std::string_view annotation);

} // namespace maqueta::api
