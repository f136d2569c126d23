// These annotations have a meaning on a pod (staging/src/k8s.io/api/core/v1/
// annotation_key_constants.go). The name of a container follows a prefix.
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
// The value of a profile's annotation begins with this when a file on the node holds the profile.
constexpr std::string_view localhostProfile = "localhost/";

// These turn a field into its annotation and back. The result is empty when there is no such.
std::string appArmorAnnotationFor(const base::Json& profile);
base::Json appArmorProfileFor(std::string_view annotation);

} // namespace maqueta::api
