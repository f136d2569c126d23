#include "app/server/transport/account_key.h"

#include "api/authentication/tokens.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include <array>

namespace maqueta::app {

std::string signatureOf(std::string_view key, std::string_view token) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> code{};
    unsigned int size = 0;
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
         reinterpret_cast<const unsigned char*>(token.data()), token.size(), code.data(), &size);
    return api::authentication::tokenText({reinterpret_cast<const char*>(code.data()), size});
}

bool isSigned(std::string_view key, std::string_view signedToken) {
    const std::string_view token = api::authentication::withoutSignature(signedToken);
    const std::string_view given = signedToken.substr(token.size());
    const std::string right = signatureOf(key, token);
    // Constant-time comparison, so that timing reveals nothing about the signature.
    return !key.empty() && !given.empty() && given.size() == right.size() &&
           CRYPTO_memcmp(given.data(), right.data(), right.size()) == 0;
}

} // namespace maqueta::app
