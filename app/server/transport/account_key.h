// A server signs the tokens of `kubectl create token` with a key that it keeps in memory alone. So
// it accepts no token that a pod, a Secret or an earlier server has made.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::app {

// Returns the signature that is appended to the token.
std::string signatureOf(std::string_view key, std::string_view token);
bool isSigned(std::string_view key, std::string_view signedToken);

} // namespace maqueta::app
