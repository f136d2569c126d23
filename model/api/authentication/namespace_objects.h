// Controllers put two objects into every namespace: the account `default`, and the certificate by
// which pods know the API.
#pragma once

#include "api/object.h"

namespace maqueta::api::authentication {

inline constexpr std::string_view defaultAccount = "default";
inline constexpr std::string_view rootCertificateMap = "kube-root-ca.crt";

// All clusters have this one. Its key was thrown away, so it vouches for nobody.
std::string_view rootCertificate();
base::Json defaultAccountManifest();
base::Json rootCertificateManifest();

inline bool isInEveryNamespace(Kind kind, std::string_view name) {
    return (kind == Kind::ServiceAccount && name == defaultAccount) ||
           (kind == Kind::ConfigMap && name == rootCertificateMap);
}
// Tells whether it is one of the two, or one of the usual roles and bindings, and holds nothing of
// a person's. People's lists leave it out.
bool isUntouched(const Object& object);

} // namespace maqueta::api::authentication
