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

std::string pemOf(EVP_PKEY* key) {
    return pem([&](BIO* out) {
        return PEM_write_bio_PrivateKey(out, key, nullptr, nullptr, 0, nullptr, nullptr);
    });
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

template <class T>
T* fromPem(const std::string& text, T* (*read)(BIO*, T**, pem_password_cb*, void*)) {
    const std::unique_ptr<BIO, Release<BIO, BIO_free_all>> memory(
        BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
    // Without a callback, an encrypted block would ask for a password at the terminal.
    const auto noPassword = [](char*, int, int, void*) { return -1; };
    return memory ? read(memory.get(), nullptr, noPassword, nullptr) : nullptr;
}

CertificateHolder holderNamedIn(const X509* certificate) {
    CertificateHolder holder;
    const X509_NAME* subject = X509_get_subject_name(certificate);
    for (int i = 0; i < X509_NAME_entry_count(subject); ++i) {
        const X509_NAME_ENTRY* entry = X509_NAME_get_entry(subject, i);
        unsigned char* text = nullptr;
        const int size = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(entry));
        const int kind = OBJ_obj2nid(X509_NAME_ENTRY_get_object(entry));
        if (size > 0 && kind == NID_commonName) holder.name.assign(text, text + size);
        if (size > 0 && kind == NID_organizationName) holder.groups.emplace_back(text, text + size);
        OPENSSL_free(text);
    }
    return holder;
}

// No other extension is taken over, so that nobody can ask to be an authority.
bool copyAltNames(X509_REQ* from, X509* to) {
    auto* all = X509_REQ_get_extensions(from);
    X509_EXTENSION* names =
        X509v3_get_ext(all, X509v3_get_ext_by_NID(all, NID_subject_alt_name, -1));
    const bool copied = names && X509_add_ext(to, names, -1) == 1;
    sk_X509_EXTENSION_pop_free(all, X509_EXTENSION_free);
    return copied;
}

} // namespace

std::optional<IssuedCertificate> issueCertificate(const Credentials& credentials,
                                                  const std::string& request,
                                                  const std::set<std::string>& usages,
                                                  std::int64_t from, std::int64_t until) {
    const std::unique_ptr<X509_REQ, Release<X509_REQ, X509_REQ_free>> asked(
        fromPem(request, PEM_read_bio_X509_REQ));
    const Certificate authority(fromPem(credentials.authority, PEM_read_bio_X509));
    const PrivateKey authorityKey(fromPem(credentials.authorityKey, PEM_read_bio_PrivateKey));
    EVP_PKEY* key = asked ? X509_REQ_get0_pubkey(asked.get()) : nullptr;
    if (!authority || !authorityKey || !key || X509_REQ_verify(asked.get(), key) != 1) return {};
    const Certificate out = beginCertificate("user", key);
    if (!out) return {};
    X509 *self = out.get(), *issuer = authority.get();
    std::string keyUsage;
    if (usages.contains("digital signature")) keyUsage += ",digitalSignature";
    if (usages.contains("key encipherment")) keyUsage += ",keyEncipherment";
    const bool hasAltNames = copyAltNames(asked.get(), self);
    const bool done = X509_set_subject_name(self, X509_REQ_get_subject_name(asked.get())) == 1 &&
                      X509_set_issuer_name(self, X509_get_subject_name(issuer)) == 1 &&
                      ASN1_TIME_set(X509_getm_notBefore(self), from) &&
                      ASN1_TIME_set(X509_getm_notAfter(self), until) &&
                      (keyUsage.empty() || addExtension(self, issuer, NID_key_usage,
                                                        ("critical" + keyUsage).c_str())) &&
                      addExtension(self, issuer, NID_ext_key_usage,
                                   usages.contains("client auth") ? "clientAuth" : "serverAuth") &&
                      addExtension(self, issuer, NID_basic_constraints, "critical,CA:FALSE") &&
                      addExtension(self, issuer, NID_authority_key_identifier, "keyid:always") &&
                      X509_sign(self, authorityKey.get(), EVP_sha256()) > 0;
    if (!done) return {};
    return IssuedCertificate{pemOf(self), holderNamedIn(self), hasAltNames};
}

std::optional<CertificateHolder> verifiedHolder(const Credentials& credentials, X509* certificate) {
    if (!certificate) return {};
    const Certificate authority(fromPem(credentials.authority, PEM_read_bio_X509));
    if (!authority || X509_verify(certificate, X509_get0_pubkey(authority.get())) != 1 ||
        X509_cmp_current_time(X509_get0_notBefore(certificate)) >= 0 ||
        X509_cmp_current_time(X509_get0_notAfter(certificate)) <= 0 ||
        X509_get_extended_key_usage(certificate) != XKU_SSL_CLIENT)
        return {};
    const CertificateHolder holder = holderNamedIn(certificate);
    return holder.name.empty() ? std::nullopt : std::optional(holder);
}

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
                out.key = pemOf(key.get());
                out.authorityKey = pemOf(authorityKey.get());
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
