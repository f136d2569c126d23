// The credentials are a certificate for 127.0.0.1, which identifies the server, and a token, which
// identifies its clients. Each server makes its own in memory; only the kubeconfig has the token,
// too.
#pragma once

#include "base/result.h"

#include <string>

namespace maqueta::app {

struct Credentials {
    std::string authority; // PEM: the certificate that clients trust. Its key is forgotten at once
    std::string certificate;     // PEM: of the server, signed by that authority
    std::string key;             // PEM: of the server
    std::string token;           // what a client sends as "Authorization: Bearer ..."
    std::string accountKey = {}; // Signs the tokens of service accounts. Never written to disk.
};

// Fails when the system provides no random numbers.
base::Result<Credentials> makeCredentials();

} // namespace maqueta::app
