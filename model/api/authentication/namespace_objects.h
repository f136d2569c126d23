// Controllers put two objects into every namespace: the account `default`, and the certificate by
// which pods know the API. Their uids come from their keys, so they do not change the names of
// pods. Admission lets a pod use `default` before it exists. When `kubectl apply` creates it just
// after the controller has, the manifest replaces it; a real server answers AlreadyExists.
#pragma once

#include "api/object.h"

namespace maqueta::api::authentication {

inline constexpr std::string_view defaultAccount = "default";
inline constexpr std::string_view rootCertificateMap = "kube-root-ca.crt";

// The same in every cluster. Its private key was discarded, so it cannot sign anything.
std::string_view rootCertificate();
base::Json defaultAccountManifest();
base::Json rootCertificateManifest();

inline bool isInEveryNamespace(Kind kind, std::string_view name) {
    return (kind == Kind::ServiceAccount && name == defaultAccount) ||
           (kind == Kind::ConfigMap && name == rootCertificateMap);
}
// Whether the object is one of these two or a default role or binding, and no user has changed it.
// Lists, beats, graphs and exports leave such objects out.
bool isUntouched(const Object& object);

} // namespace maqueta::api::authentication
