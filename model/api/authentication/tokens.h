// A service account proves who it is with a token (pkg/serviceaccount). The model's tokens are JWTs
// with the real claims. A checksum stands where the signature would, so anybody can make one, and
// nothing outside the model may trust one. In return, runs are repeatable and simulation files hold
// no key. The server for real clients appends its own signature and accepts no token without it. A
// pod's token is never renewed: it does not expire, and stays invalid when its account is
// recreated.
#pragma once

#include "api/authorization/rbac.h"

#include <optional>

namespace maqueta::api::authentication {

inline constexpr const char* tokenIssuer = "https://kubernetes.default.svc.cluster.local";

// A pod finds these files in /var/run/secrets/kubernetes.io/serviceaccount.
struct AccountFiles {
    std::string caCrt;
    std::string ns;
    std::string token;
};
Text accountNameOf(const Object& pod);
// Without `account` the token names no uid, and holds for every account of that name. A projected
// volume may ask for an audience other than the API.
AccountFiles accountFiles(const Object& pod, const Object* account, std::string_view audience = {});

// The token for a Secret of the type kubernetes.io/service-account-token.
std::string secretToken(const Object& secret, const Object& account);

struct TokenTerms {
    std::vector<Text> audiences = {}; // The API is the audience when there is none.
    std::int64_t issued = 0;          // Both times are seconds since 1970.
    std::int64_t expires = 0;
    const Object* boundTo = nullptr; // The token ends with this pod, Secret or node.
};
std::string requestedToken(const Object& account, const TokenTerms& terms);

struct Bearer {
    authorization::UserInfo user;
    std::vector<Text> audiences;
};
// Returns nothing when the token is false, has expired, is for none of the audiences, or names
// something that is gone. A signature that a server has added behind the checksum is not read.
std::optional<Bearer> bearerOf(std::string_view token, const store::Table& objects,
                               std::int64_t unixNow, const std::vector<Text>& audiences = {});
// Returns the token up to the end of its checksum.
std::string_view withoutSignature(std::string_view token);
// The URL-safe base64 of tokens (RFC 7515).
std::string tokenText(std::string_view bytes);
std::optional<std::string> tokenBytes(std::string_view text);

} // namespace maqueta::api::authentication
