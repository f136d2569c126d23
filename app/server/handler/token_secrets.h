// The token of a Secret gets the server's signature on its way to a client, so that it works from
// outside, while the simulation and its files hold no signature.
#pragma once

#include "api/protocol.h"
#include "store/value.h"

#include <string_view>

namespace maqueta::app {

// Signs only a token that the controller has made for that very Secret. Otherwise, whoever may
// write a Secret could have the token of any account signed.
api::ResponseRef withSignedTokens(const api::Response& answer, const api::Request& request,
                                  const store::Table& objects, std::string_view accountKey);

} // namespace maqueta::app
