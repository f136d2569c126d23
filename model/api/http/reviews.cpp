#include "api/http/reviews.h"

#include "api/authentication/tokens.h"
#include "api/authorization/reviews.h"
#include "api/codec/typed.h"
#include "api/schema/tree.h"
#include "api/serving/failures.h"
#include "api/validation/field_error.h"
#include "sim/time.h"

#include <array>

namespace maqueta::api::http {
namespace {

using base::Json;
using codec::at;
using codec::textAt;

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

Json userInfo(const authorization::UserInfo& user) {
    Json info = {{"username", user.name}, {"groups", user.groups}};
    if (!user.uid.empty()) info["uid"] = user.uid;
    for (const auto& [name, value] : user.extra) info["extra"][name].push_back(value);
    return info;
}

std::string dateOf(std::int64_t unixSeconds) {
    return sim::rfc3339(sim::fromUnixSeconds(unixSeconds));
}

std::variant<const Object*, Failure> objectNamed(const Review& about, Kind kind,
                                                 std::string_view ns, std::string_view name) {
    const store::KeyValue* found =
        about.objects.find(keyOf(kind, info(kind).namespaced ? ns : "", name));
    if (found) return static_cast<const Object*>(found->value.get());
    Request wanted;
    wanted.kind = kind;
    return notFound(wanted, name);
}

// pkg/apis/authentication/validation
std::optional<Failure> checkLifetime(std::int64_t seconds) {
    if (seconds >= 600 && seconds <= std::int64_t{1} << 32) return std::nullopt;
    KindInfo kind;
    kind.group = "authentication.k8s.io";
    kind.name = tokenRequest;
    const std::string limit = seconds < 600 ? "less than 10 minutes" : "larger than 2^32 seconds";
    return invalidObject(kind, "",
                         {{FieldError::Type::Invalid, "spec.expirationSeconds",
                           std::to_string(seconds), "may not specify a duration " + limit}});
}

std::variant<Json, Failure> answerTokenRequest(const Route& route, Json body, const Review& about) {
    const auto account = objectNamed(about, Kind::ServiceAccount, route.ns, route.name);
    if (const auto* failure = std::get_if<Failure>(&account)) return *failure;
    Json& spec = body["spec"];
    if (!spec.is_object()) spec = Json::object();
    if (at(spec, "audiences").empty()) spec["audiences"] = {authentication::tokenIssuer};
    const std::int64_t seconds = codec::numberAt(spec, "expirationSeconds", 3600);
    if (auto failure = checkLifetime(seconds)) return *failure;
    spec["expirationSeconds"] = seconds;
    authentication::TokenTerms terms{.audiences = codec::textsAt(spec, "audiences"),
                                     .issued = about.unixNow,
                                     .expires = about.unixNow + seconds};
    if (const Json& bound = at(spec, "boundObjectRef"); bound.is_object()) {
        const Kind kind = findKind("v1", textAt(bound, "kind"));
        if (kind != Kind::Pod && kind != Kind::Secret && kind != Kind::Node)
            return badRequest("cannot bind token to object of type " + textAt(bound, "kind"));
        const auto object = objectNamed(about, kind, route.ns, textAt(bound, "name"));
        if (const auto* failure = std::get_if<Failure>(&object)) return *failure;
        terms.boundTo = std::get<const Object*>(object);
    }
    std::string token = authentication::requestedToken(*std::get<const Object*>(account), terms);
    if (about.signature) token += about.signature(token);
    body["metadata"] = {{"name", route.name},
                        {"namespace", route.ns},
                        {"creationTimestamp", dateOf(about.unixNow)}};
    body["status"] = {{"token", token}, {"expirationTimestamp", dateOf(terms.expires)}};
    return body;
}

Json reviewedToken(const Review& about, const Json& spec) {
    const Text token = textAt(spec, "token");
    const std::string_view bare = authentication::withoutSignature(token);
    const std::string_view signature = token.view().substr(bare.size());
    const bool forged = about.signature && !signature.empty() && signature != about.signature(bare);
    const auto bearer = authentication::bearerOf(token, about.objects, about.unixNow,
                                                 codec::textsAt(spec, "audiences"));
    if (forged || !bearer) return {{"user", Json::object()}, {"error", "invalid bearer token"}};
    return {{"authenticated", true},
            {"user", userInfo(bearer->user)},
            {"audiences", codec::treeOf(bearer->audiences)}};
}

} // namespace

std::string_view reviewKind(const Route& route) {
    if (route.group.empty())
        return route.plural == "serviceaccounts" && route.sub == "token" ? tokenRequest
                                                                         : std::string_view();
    for (const ReviewResource& review : reviews)
        if (review.group == route.group && review.plural == route.plural) return review.kind;
    return {};
}

std::variant<Json, Failure> answerReview(const Route& route, Json body, const Review& about) {
    const std::string_view kind = reviewKind(route);
    if (!body.is_object()) body = Json::object();
    const auto read = schema::read(body, schema::structNamed(kind));
    if (!read)
        return badRequest(std::string(kind) + " in version \"v1\" cannot be handled as a " +
                          std::string(kind) + ": " + read.error().message);
    body = *read;
    if (body.contains("metadata"))
        for (const char* field :
             {"uid", "selfLink", "deletionTimestamp", "deletionGracePeriodSeconds"})
            body["metadata"].erase(field);
    // The answers to these two are new objects, which repeat nothing of the question.
    const Json spec = at(body, "spec");
    if (kind == "SelfSubjectReview")
        body = {{"metadata", {{"creationTimestamp", dateOf(about.unixNow)}}}};
    if (kind == "SelfSubjectRulesReview") body = {{"spec", Json::object()}};
    body["kind"] = kind;
    body["apiVersion"] = kind == tokenRequest ? "authentication.k8s.io/v1" : route.apiVersion();
    if (kind == tokenRequest) return answerTokenRequest(route, std::move(body), about);
    if (kind != "SelfSubjectReview") body["metadata"]["creationTimestamp"] = nullptr;
    if (kind == "SelfSubjectReview") {
        body["status"] = {{"userInfo", userInfo(about.user)}};
    } else if (kind == "TokenReview") {
        if (textAt(spec, "token").empty())
            return badRequest("token is required for TokenReview in authentication");
        body["status"] = reviewedToken(about, spec);
    } else {
        auto status =
            kind == "SelfSubjectRulesReview"
                ? authorization::rulesReviewStatus(about.objects, about.user, spec)
                : authorization::accessReviewStatus(about.objects, about.user, body, route.ns);
        if (std::holds_alternative<Failure>(status)) return status;
        body["status"] = std::get<Json>(std::move(status));
        if (!route.ns.empty()) body["metadata"]["namespace"] = route.ns;
    }
    return body;
}

} // namespace maqueta::api::http
