// The credentials are a certificate for 127.0.0.1, which identifies the server, and a token, which
// identifies its clients. Each server makes its own in memory; only the kubeconfig has the token,
// too.
#pragma once

#include "base/result.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

struct x509_st; // OpenSSL's X509

namespace maqueta::app {

struct Credentials {
    std::string authority;         // PEM: the certificate that clients trust
    std::string certificate;       // PEM: of the server, signed by that authority
    std::string key;               // PEM: of the server
    std::string token;             // what a client sends as "Authorization: Bearer ..."
    std::string accountKey = {};   // Signs the tokens of service accounts. Never written to disk.
    std::string authorityKey = {}; // PEM: signs users' certificates. Never written to disk.
};

// Fails when the system provides no random numbers.
base::Result<Credentials> makeCredentials();

// The common name and the organizations of a certificate's subject.
struct CertificateHolder {
    std::string name;
    std::vector<std::string> groups;
};
struct IssuedCertificate {
    std::string pem;
    CertificateHolder holder;
    bool hasAltNames = false;
};
// Nothing when the request (PEM) is not signed by its own key. Usages have Kubernetes' names, and
// times are seconds since 1970.
std::optional<IssuedCertificate> issueCertificate(const Credentials& credentials,
                                                  const std::string& request,
                                                  const std::set<std::string>& usages,
                                                  std::int64_t from, std::int64_t until);
// Nothing unless this authority has issued it to a client, and it is valid now. It may be null.
std::optional<CertificateHolder> verifiedHolder(const Credentials& credentials,
                                                x509_st* certificate);

} // namespace maqueta::app
