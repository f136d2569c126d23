#include "base/bytes/digest.h"

#include <stdexcept>

#include <openssl/evp.h>

namespace maqueta::base {
namespace {

std::string digestBy(const char* algorithm, std::string_view bytes) {
    // The default context obeys the host's openssl.cnf, which may forbid MD5.
    static OSSL_LIB_CTX* const context = OSSL_LIB_CTX_new();
    unsigned char digest[EVP_MAX_MD_SIZE];
    std::size_t size = 0;
    if (!EVP_Q_digest(context, algorithm, nullptr, bytes.data(), bytes.size(), digest, &size))
        throw std::runtime_error(std::string("OpenSSL has no ") + algorithm);
    return {digest, digest + size};
}

} // namespace

std::string sha256(std::string_view bytes) {
    return digestBy("SHA256", bytes);
}

std::string md5(std::string_view bytes) {
    return digestBy("MD5", bytes);
}

} // namespace maqueta::base
