// The controller manager's three built-in signers (pkg/controller/certificates/signer).
//
// The model can keep no secret, so the server signs, and writes the certificate as an act that
// replays without the key. It signs only what its own clients approve: an approved request in
// somebody's simulation file must not open the port.
#pragma once

#include "api/object.h"
#include "app/server/transport/http.h"

namespace maqueta::app {

// The write that issues or fails a CertificateSigningRequest; nothing when it is left alone.
std::optional<HttpRequest> signingPatch(const api::Object& object, const Credentials& credentials,
                                        std::int64_t unixNow);

} // namespace maqueta::app
