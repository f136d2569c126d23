// A server signs the tokens that it hands out with a key that it keeps in memory alone. So it
// accepts no token from a pod, a simulation file or an earlier server.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::app {

// Returns the signature that is appended to the token.
std::string signatureOf(std::string_view key, std::string_view token);
bool isSigned(std::string_view key, std::string_view signedToken);

} // namespace maqueta::app
