#include "api/authentication/namespace_objects.h"

#include "api/authorization/bootstrap_policy.h"
#include "api/codec/parts.h"

namespace maqueta::api::authentication {

std::string_view rootCertificate() {
    return R"(-----BEGIN CERTIFICATE-----
MIIC5jCCAc6gAwIBAgIITWFxdWV0YTEwDQYJKoZIhvcNAQELBQAwFTETMBEGA1UE
AwwKa3ViZXJuZXRlczAeFw0yNTEyMzEyMzU1MDBaFw0zNTEyMzAwMDAwMDBaMBUx
EzARBgNVBAMMCmt1YmVybmV0ZXMwggEiMA0GCSqGSIb3DQEBAQUAA4IBDwAwggEK
AoIBAQCziX3eD5TTp7ZOnzgWe7atVelpCwmPI+yQbIBC2sWSeAOc+XJkQS2Y8dAX
knWK/W1iblv2iGm7194BynT9jtyz0DDfIhy1l9x1LovX6XEHgBOXXIyDTnBxhte/
46cObHQTvpJI2Codhpi4Xk4zmOakUllO58Ipwx0UnbtkAKPJGIlQajtdZrFPCbxx
69vxZ3D+uSZ8bdGS8O+pUfegfRjQ19ETPfOpnmu3WVpvIdq9qDCn5Kx84WpsIxgu
Qv58TWt/hrxYP1D2v0A9be1ycxsccmBiRjeVzq/tn/Hs0HDuc74h1hv5iGIhzxOG
cmaB5DbQidayTxo0aRUPTnIVAmYTAgMBAAGjOjA4MA4GA1UdDwEB/wQEAwICpDAP
BgNVHRMBAf8EBTADAQH/MBUGA1UdEQQOMAyCCmt1YmVybmV0ZXMwDQYJKoZIhvcN
AQELBQADggEBAKF1Z/vbJMGXx+6yO8FK1tf+uGJDrVN7yIuhnCh5L7tq/DaY7NE2
nvZsMXjrzvOlW+lSZW2LWiOBSWjyigjoWFiVPc/bL3ntNg3oyyas+wgX7mHk7bZQ
HPemyZHBAE9AoG5PG8izD0wmsbPevOA2Kux+z9hZreIZCUcjw4zshtNB3I1UXvpS
67Yu/yDDBazJ1Xm0Aw6O8JQNStYaszspfAsN1Iux+bxuPCrpxk8PVrY62QhFv5zI
6lOgcQ5AW6IlmzwMDK5CWJgNKdVn3qRuqYfnZCjh9eDVrbTfnyLhVMen1LtL9PRI
5xztVbmcMItKSrmh4rAFMElHIPem6cGlbDE=
-----END CERTIFICATE-----
)";
}

base::Json defaultAccountManifest() {
    return {
        {"apiVersion", "v1"}, {"kind", "ServiceAccount"}, {"metadata", {{"name", defaultAccount}}}};
}

base::Json rootCertificateManifest() {
    const char* note =
        "Contains a CA bundle that can be used to verify the kube-apiserver when using "
        "internal endpoints such as the internal service IP or "
        "kubernetes.default.svc. No other usage is guaranteed across distributions "
        "of Kubernetes clusters.";
    return {
        {"apiVersion", "v1"},
        {"kind", "ConfigMap"},
        {"metadata",
         {{"name", rootCertificateMap}, {"annotations", {{"kubernetes.io/description", note}}}}},
        {"data", {{"ca.crt", rootCertificate()}}}};
}

bool isUntouched(const Object& object) {
    const ObjectMeta& meta = object.meta;
    if (!isInEveryNamespace(object.kind, meta.name))
        return authorization::isBootstrapPolicy(object);
    // The ConfigMap's controller reverts any edit of its data.
    if (object.kind == Kind::ConfigMap) return true;
    return meta.labels.empty() && meta.annotations.empty() && meta.finalizers->empty() &&
           codec::valueOf(object.rest).empty();
}

} // namespace maqueta::api::authentication
