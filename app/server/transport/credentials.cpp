#include "app/server/transport/credentials.h"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <array>
#include <memory>

namespace maqueta::app {
namespace {

template <class T, void (*release)(T*)>
struct Release {
    void operator()(T* pointer) const { release(pointer); }
};
using PrivateKey = std::unique_ptr<EVP_PKEY, Release<EVP_PKEY, EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Release<X509, X509_free>>;

constexpr long oneHour = 3600;
constexpr long longestUse = 365 * 24 * oneHour;

bool addExtension(X509* certificate, X509* issuer, int kind, const char* value) {
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, &context, kind, value);
    if (!extension) return false;
    const bool added = X509_add_ext(certificate, extension, -1) == 1;
    X509_EXTENSION_free(extension);
    return added;
}

// Everything but its extensions and its signature. Nullptr when OpenSSL cannot.
Certificate beginCertificate(const char* name, EVP_PKEY* key) {
    Certificate out(X509_new());
    std::array<unsigned char, 16> serial{};
    if (!out || RAND_bytes(serial.data(), serial.size()) != 1) return nullptr;
    serial[0] = (serial[0] & 0x7f) | 0x01; // a positive number
    BIGNUM* number = BN_bin2bn(serial.data(), serial.size(), nullptr);
    const bool numbered = number && BN_to_ASN1_INTEGER(number, X509_get_serialNumber(out.get()));
    BN_free(number);
    X509_NAME* subject = X509_get_subject_name(out.get());
    const bool done =
        numbered && X509_set_version(out.get(), X509_VERSION_3) == 1 &&
        X509_gmtime_adj(X509_getm_notBefore(out.get()), -oneHour) && // clocks may differ
        X509_gmtime_adj(X509_getm_notAfter(out.get()), longestUse) &&
        X509_set_pubkey(out.get(), key) == 1 &&
        X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_ASC,
                                   reinterpret_cast<const unsigned char*>(name), -1, -1, 0) == 1;
    return done ? std::move(out) : nullptr;
}

template <class Write>
std::string pem(const Write& write) {
    BIO* memory = BIO_new(BIO_s_mem());
    if (!memory) return {};
    std::string out;
    char* bytes = nullptr;
    if (write(memory) == 1)
        if (const long size = BIO_get_mem_data(memory, &bytes); size > 0)
            out.assign(bytes, static_cast<std::size_t>(size));
    BIO_free(memory);
    return out;
}

std::string pemOf(X509* certificate) {
    return pem([&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

// Strict clients (Python 3.13) want an authority that says so, and both key identifiers.
Certificate makeAuthority(EVP_PKEY* key) {
    Certificate out = beginCertificate("maqueta authority", key);
    if (!out) return nullptr;
    X509* self = out.get();
    const bool done =
        X509_set_issuer_name(self, X509_get_subject_name(self)) == 1 &&
        addExtension(self, self, NID_basic_constraints, "critical,CA:TRUE,pathlen:0") &&
        addExtension(self, self, NID_key_usage, "critical,keyCertSign,cRLSign") &&
        addExtension(self, self, NID_subject_key_identifier, "hash") &&
        X509_sign(self, key, EVP_sha256()) > 0;
    return done ? std::move(out) : nullptr;
}

Certificate makeServer(EVP_PKEY* key, X509* authority, EVP_PKEY* authorityKey) {
    Certificate out = beginCertificate("maqueta", key);
    if (!out) return nullptr;
    X509* self = out.get();
    const bool done =
        X509_set_issuer_name(self, X509_get_subject_name(authority)) == 1 &&
        addExtension(self, authority, NID_basic_constraints, "critical,CA:FALSE") &&
        addExtension(self, authority, NID_key_usage, "critical,digitalSignature") &&
        addExtension(self, authority, NID_ext_key_usage, "serverAuth") &&
        addExtension(self, authority, NID_subject_alt_name, "IP:127.0.0.1,DNS:localhost") &&
        addExtension(self, authority, NID_subject_key_identifier, "hash") &&
        addExtension(self, authority, NID_authority_key_identifier, "keyid:always") &&
        X509_sign(self, authorityKey, EVP_sha256()) > 0;
    return done ? std::move(out) : nullptr;
}

std::string makeToken() {
    std::array<unsigned char, 32> chance{};
    if (RAND_bytes(chance.data(), chance.size()) != 1) return {};
    constexpr const char* digits = "0123456789abcdef";
    std::string out;
    for (const unsigned char byte : chance) {
        out += digits[byte >> 4];
        out += digits[byte & 15];
    }
    return out;
}

} // namespace

base::Result<Credentials> makeCredentials() {
    Credentials out;
    const PrivateKey authorityKey(EVP_EC_gen("P-256"));
    const PrivateKey key(EVP_EC_gen("P-256"));
    if (authorityKey && key)
        if (const Certificate authority = makeAuthority(authorityKey.get()))
            if (const Certificate server =
                    makeServer(key.get(), authority.get(), authorityKey.get())) {
                out.authority = pemOf(authority.get());
                out.certificate = pemOf(server.get());
                out.key = pem([&](BIO* to) {
                    return PEM_write_bio_PrivateKey(to, key.get(), nullptr, nullptr, 0, nullptr,
                                                    nullptr);
                });
                out.token = makeToken();
                out.accountKey = makeToken();
            }
    if (out.authority.empty() || out.certificate.empty() || out.key.empty() || out.token.empty() ||
        out.accountKey.empty()) {
        const char* reason = ERR_reason_error_string(ERR_get_error());
        return base::refusal({MAQUETA_TEXT("Refusals", "cannot make a certificate: {why}"),
                              {{"why", reason ? reason : "OpenSSL"}}});
    }
    return out;
}

} // namespace maqueta::app
