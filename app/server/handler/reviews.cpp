#include "app/server/handler/reviews.h"

#include "api/authorization/reviews.h"
#include "api/codec/parts.h"
#include "api/serving/failures.h"
#include "base/base64.h"
#include "sim/time.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>

namespace maqueta::app {
namespace {

using api::codec::at;
using api::codec::textAt;
using base::Json;

struct ReviewResource {
    std::string_view group, plural, kind;
};
constexpr std::array reviews{
    ReviewResource{"authorization.k8s.io", "selfsubjectaccessreviews", "SelfSubjectAccessReview"},
    ReviewResource{"authorization.k8s.io", "selfsubjectrulesreviews", "SelfSubjectRulesReview"},
    ReviewResource{"authorization.k8s.io", "subjectaccessreviews", "SubjectAccessReview"},
    ReviewResource{"authorization.k8s.io", "localsubjectaccessreviews", "LocalSubjectAccessReview"},
    ReviewResource{"authentication.k8s.io", "selfsubjectreviews", "SelfSubjectReview"},
    ReviewResource{"authentication.k8s.io", "tokenreviews", "TokenReview"}};
constexpr std::string_view tokenRequest = "TokenRequest";
constexpr const char* tokenIssuer = "https://kubernetes.default.svc.cluster.local";

Json userInfo(const api::authorization::UserInfo& user) {
    Json info = {{"username", user.name}, {"groups", user.groups}};
    if (!user.uid.empty()) info["uid"] = user.uid;
    return info;
}

// Base64 as tokens have it (RFC 7515).
std::string tokenPart(std::string_view bytes) {
    std::string text = base::encodeBase64(bytes);
    std::replace(text.begin(), text.end(), '+', '-');
    std::replace(text.begin(), text.end(), '/', '_');
    while (text.ends_with('=')) text.pop_back();
    return text;
}

// No secret is behind it: nobody outside of the model takes these tokens, and the server has its
// own.
std::string seal(const std::string& text) {
    unsigned char hash[EVP_MAX_MD_SIZE];
    EVP_Digest(text.data(), text.size(), hash, nullptr, EVP_sha256(), nullptr);
    return tokenPart(std::string_view(reinterpret_cast<const char*>(hash), 32));
}

std::string tokenFor(const Json& claims) {
    const std::string text =
        tokenPart(R"({"alg":"none","typ":"JWT"})") + "." + tokenPart(claims.dump());
    return text + "." + seal(text);
}

std::optional<Json> claimsOf(const std::string& token) {
    const std::size_t last = token.rfind('.');
    const std::size_t first = token.find('.');
    if (last == std::string::npos || first == last ||
        seal(token.substr(0, last)) != token.substr(last + 1))
        return std::nullopt;
    std::string text = token.substr(first + 1, last - first - 1);
    std::replace(text.begin(), text.end(), '-', '+');
    std::replace(text.begin(), text.end(), '_', '/');
    while (text.size() % 4 != 0) text += '=';
    const auto plain = base::decodeBase64(text);
    if (!plain) return std::nullopt;
    auto claims = base::parseJson(*plain, {});
    return claims ? std::optional(*std::move(claims)) : std::nullopt;
}

std::string dateOf(std::int64_t unixSeconds) {
    return sim::rfc3339(sim::fromUnixSeconds(unixSeconds));
}

std::variant<Json, api::Failure> requestedToken(const api::http::Route& route, Json body,
                                                const Review& about) {
    const store::KeyValue* found =
        about.objects.find(api::keyOf(api::Kind::ServiceAccount, route.ns, route.name));
    // Every namespace has "default", and pods use it; the model keeps no object of it.
    if (!found && route.name != "default") {
        api::Request wanted;
        wanted.kind = api::Kind::ServiceAccount;
        return api::notFound(wanted, route.name);
    }
    Json account = {{"name", route.name}};
    if (found) account["uid"] = static_cast<const api::Object&>(*found->value).meta.uid.view();
    Json& spec = body["spec"];
    if (!spec.is_object()) spec = Json::object();
    if (at(spec, "audiences").empty()) spec["audiences"] = {tokenIssuer};
    const std::int64_t seconds = api::codec::numberAt(spec, "expirationSeconds", 3600);
    spec["expirationSeconds"] = seconds;
    const std::int64_t end = about.unixNow + seconds;
    const Json claims = {
        {"aud", spec["audiences"]},
        {"exp", end},
        {"iat", about.unixNow},
        {"iss", tokenIssuer},
        {"kubernetes.io", {{"namespace", route.ns}, {"serviceaccount", std::move(account)}}},
        {"nbf", about.unixNow},
        {"sub", "system:serviceaccount:" + route.ns + ":" + route.name}};
    body["metadata"] = {{"name", route.name},
                        {"namespace", route.ns},
                        {"creationTimestamp", dateOf(about.unixNow)}};
    body["status"] = {{"token", tokenFor(claims)}, {"expirationTimestamp", dateOf(end)}};
    return body;
}

Json reviewedToken(const Review& about, const std::string& token) {
    const auto claims = claimsOf(token);
    const bool good =
        claims && claims->is_object() && api::codec::numberAt(*claims, "exp") > about.unixNow;
    if (!good) return {{"user", Json::object()}, {"error", "invalid bearer token"}};
    return {
        {"authenticated", true},
        {"user", userInfo(api::authorization::UserInfo::named(textAt(*claims, "sub").str(), {}))},
        {"audiences", at(*claims, "aud")}};
}

} // namespace

std::string_view reviewKind(const api::http::Route& route) {
    if (route.group.empty())
        return route.plural == "serviceaccounts" && route.sub == "token" ? tokenRequest
                                                                         : std::string_view();
    for (const ReviewResource& review : reviews)
        if (review.group == route.group && review.plural == route.plural) return review.kind;
    return {};
}

std::variant<Json, api::Failure> answerReview(const api::http::Route& route, Json body,
                                              const Review& about) {
    const std::string_view kind = reviewKind(route);
    if (!body.is_object()) body = Json::object();
    body["kind"] = kind;
    body["apiVersion"] = kind == tokenRequest ? "authentication.k8s.io/v1" : route.apiVersion();
    if (kind == tokenRequest) return requestedToken(route, std::move(body), about);
    const Json spec = at(body, "spec");
    if (!body.contains("metadata")) body["metadata"] = {{"creationTimestamp", nullptr}};
    if (kind == "SelfSubjectAccessReview") {
        body["status"] = api::authorization::accessReviewStatus(about.objects, about.user, spec);
    } else if (kind == "SelfSubjectRulesReview") {
        body["status"] = api::authorization::rulesReviewStatus(about.objects, about.user, spec);
    } else if (kind == "SelfSubjectReview") {
        body["status"] = {{"userInfo", userInfo(about.user)}};
    } else if (kind == "TokenReview") {
        body["status"] = reviewedToken(about, textAt(spec, "token").str());
    } else {
        body["status"] = api::authorization::accessReviewStatus(
            about.objects, api::authorization::subjectOf(spec), spec);
    }
    return body;
}

} // namespace maqueta::app
