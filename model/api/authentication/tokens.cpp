#include "api/authentication/tokens.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/parts.h"
#include "api/kinds/pod.h"
#include "api/registry/registry.h"
#include "base/bytes/base64.h"
#include "base/hash.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::authentication {
namespace {

// With the 32 bytes that a server adds, the checksum is about as long as a signature of RSA.
constexpr std::size_t checksumBytes = 222;
constexpr std::size_t checksumLetters = checksumBytes / 3 * 4;
constexpr const char* secretIssuer = "kubernetes/serviceaccount";

std::string checksumOf(std::string_view signedPart) {
    sim::Rng rng(base::hashBytes(signedPart));
    std::string bytes(checksumBytes, '\0');
    for (char& byte : bytes) byte = static_cast<char>(rng.next());
    return tokenText(bytes);
}

std::string tokenWith(const base::Json& claims) {
    const std::string text =
        tokenText(R"({"alg":"RS256","kid":"maqueta"})") + "." + tokenText(base::jsonText(claims));
    return text + "." + checksumOf(text);
}

// Returns null when the token is not one of the model.
base::Json claimsIn(std::string_view token) {
    const std::size_t first = token.find('.');
    const std::size_t last = token.rfind('.');
    if (first == last || !token.substr(last + 1).starts_with(checksumOf(token.substr(0, last))))
        return {};
    const auto bytes = tokenBytes(token.substr(first + 1, last - first - 1));
    auto claims = base::parseJson(bytes.value_or(""), {});
    return claims ? *std::move(claims) : base::Json();
}

std::string userNameOf(std::string_view ns, std::string_view account) {
    return std::string(authorization::accountPrefix).append(ns).append(":").append(account);
}

base::Json claimAbout(const Object& object) {
    return {{"name", object.meta.name.view()}, {"uid", object.meta.uid.view()}};
}

base::Json boundClaims(const Text& ns, base::Json account, const TokenTerms& terms) {
    base::Json audiences = base::Json::array();
    for (const Text& audience : terms.audiences) audiences.push_back(audience.view());
    if (audiences.empty()) audiences.push_back(tokenIssuer);
    base::Json claims = {
        {"aud", std::move(audiences)}, {"exp", terms.expires},
        {"iat", terms.issued},         {"iss", tokenIssuer},
        {"nbf", terms.issued},         {"sub", userNameOf(ns, codec::textAt(account, "name"))}};
    base::Json& own = claims["kubernetes.io"];
    own = {{"namespace", ns.view()}, {"serviceaccount", std::move(account)}};
    if (terms.boundTo)
        own[base::lowerCase(info(terms.boundTo->kind).name)] = claimAbout(*terms.boundTo);
    if (const auto* pod = objectCast<Pod>(terms.boundTo); pod && !pod->nodeName.empty())
        own["node"] = {{"name", pod->nodeName.view()}};
    sim::Rng rng(base::hashBytes(base::jsonText(claims)));
    claims["jti"] = newUid(rng);
    return claims;
}

// Returns the object that a claim names, unless another one has taken its name.
const Object* claimed(const store::Table& objects, Kind kind, std::string_view ns,
                      const base::Json& claim) {
    const store::KeyValue* found = objects.find(keyOf(kind, ns, codec::textAt(claim, "name")));
    if (!found) return nullptr;
    const auto* object = static_cast<const Object*>(found->value.get());
    const Text uid = codec::textAt(claim, "uid");
    return uid.empty() || uid == object->meta.uid ? object : nullptr;
}

// The token of a Secret spells its claims in an older way, and never expires.
base::Json asBoundClaims(const base::Json& claims) {
    const auto claim = [&](const char* name) {
        return codec::at(claims, (std::string("kubernetes.io/serviceaccount/") + name).c_str());
    };
    return {{"aud", base::Json::array({tokenIssuer})},
            {"exp", INT64_MAX},
            {"kubernetes.io",
             {{"namespace", claim("namespace")},
              {"secret", {{"name", claim("secret.name")}}},
              {"serviceaccount",
               {{"name", claim("service-account.name")}, {"uid", claim("service-account.uid")}}}}}};
}

} // namespace

Text accountNameOf(const Object& pod) {
    const Text name =
        codec::textAt(codec::valueOf(objectAs<Pod>(pod).spec->rest), "serviceAccountName");
    return name.empty() ? Text(defaultAccount) : name;
}

AccountFiles accountFiles(const Object& pod, const Object* account, std::string_view audience) {
    // The API gives a kubelet a year, and expects it back after an hour.
    constexpr std::int64_t year = 365LL * 24 * 3600, hour = 3607;
    const std::int64_t issued = sim::unixSeconds(pod.meta.creationTime);
    TokenTerms terms{.issued = issued, .expires = issued + year, .boundTo = &pod};
    if (!audience.empty()) terms.audiences.emplace_back(audience);
    base::Json claims = boundClaims(
        pod.meta.ns,
        account ? claimAbout(*account) : base::Json{{"name", accountNameOf(pod).view()}}, terms);
    claims["kubernetes.io"]["warnafter"] = issued + hour;
    return {std::string(rootCertificate()), pod.meta.ns.str(), tokenWith(claims)};
}

std::string secretToken(const Object& secret, const Object& account) {
    return tokenWith(
        {{"iss", secretIssuer},
         {"kubernetes.io/serviceaccount/namespace", account.meta.ns.view()},
         {"kubernetes.io/serviceaccount/secret.name", secret.meta.name.view()},
         {"kubernetes.io/serviceaccount/service-account.name", account.meta.name.view()},
         {"kubernetes.io/serviceaccount/service-account.uid", account.meta.uid.view()},
         {"sub", userNameOf(account.meta.ns, account.meta.name)}});
}

std::string requestedToken(const Object& account, const TokenTerms& terms) {
    return tokenWith(boundClaims(account.meta.ns, claimAbout(account), terms));
}

std::optional<Bearer> bearerOf(std::string_view token, const store::Table& objects,
                               std::int64_t unixNow, const std::vector<Text>& audiences) {
    base::Json claims = claimsIn(token);
    if (codec::textAt(claims, "iss") == secretIssuer) claims = asBoundClaims(claims);
    const base::Json& own = codec::at(claims, "kubernetes.io");
    // A real kubelet would have renewed the token of a pod in time.
    const bool renewed = own.contains("warnafter");
    if (!renewed && codec::numberAt(claims, "exp") <= unixNow) return std::nullopt;

    Bearer bearer;
    for (const Text& audience : codec::textsAt(claims, "aud"))
        if (audiences.empty() ? audience == tokenIssuer
                              : std::ranges::find(audiences, audience) != audiences.end())
            bearer.audiences.push_back(audience);
    const Text ns = codec::textAt(own, "namespace");
    const Object* account =
        claimed(objects, Kind::ServiceAccount, ns, codec::at(own, "serviceaccount"));
    if (bearer.audiences.empty() || !account) return std::nullopt;
    // The node of a pod is named, but the token is bound to the pod alone.
    for (const Kind kind : {Kind::Pod, Kind::Secret, Kind::Node}) {
        const base::Json& bound = codec::at(own, base::lowerCase(info(kind).name).c_str());
        if (bound.is_null()) continue;
        if (!claimed(objects, kind, kind == Kind::Node ? Text() : ns, bound)) return std::nullopt;
        break;
    }
    bearer.user = authorization::UserInfo::named(userNameOf(ns, account->meta.name), {});
    bearer.user.uid = account->meta.uid.str();
    const auto tell = [&](const char* what, const std::string& value) {
        bearer.user.extra.emplace_back(std::string("authentication.kubernetes.io/") + what, value);
    };
    if (claims.contains("jti")) tell("credential-id", "JTI=" + codec::textAt(claims, "jti"));
    if (own.contains("node")) tell("node-name", codec::textAt(own["node"], "name").str());
    if (own.contains("pod")) {
        tell("pod-name", codec::textAt(own["pod"], "name").str());
        tell("pod-uid", codec::textAt(own["pod"], "uid").str());
    }
    return bearer;
}

std::string_view withoutSignature(std::string_view token) {
    return token.substr(0, token.rfind('.') + 1 + checksumLetters);
}

std::optional<std::string> tokenBytes(std::string_view text) {
    std::string padded = base::replaced(base::replaced(text, "-", "+"), "_", "/");
    while (padded.size() % 4 != 0) padded += '=';
    return base::decodeBase64(padded);
}

std::string tokenText(std::string_view bytes) {
    std::string text = base::encodeBase64(bytes);
    std::replace(text.begin(), text.end(), '+', '-');
    std::replace(text.begin(), text.end(), '/', '_');
    while (text.ends_with('=')) text.pop_back();
    return text;
}

} // namespace maqueta::api::authentication
