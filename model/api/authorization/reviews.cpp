#include "api/authorization/reviews.h"

#include "api/authorization/rules.h"
#include "api/codec/parts.h"
#include "api/serving/failures.h"
#include "api/validation/checks.h"

namespace maqueta::api::authorization {
namespace {

// pkg/apis/authorization/validation
FieldErrors validateAccessReview(const base::Json& review, std::string_view ns) {
    const base::Json& spec = codec::at(review, "spec");
    const base::Json& resource = codec::at(spec, "resourceAttributes");
    const bool aboutUrl = codec::at(spec, "nonResourceAttributes").is_object();
    const Text kind = codec::textAt(review, "kind");
    const bool local = kind == "LocalSubjectAccessReview";
    const auto quoted = [&](const char* field) {
        return goQuoted(codec::textAt(spec, "nonResourceAttributes", field));
    };
    const std::string url = "authorization.NonResourceAttributes{Path:" + quoted("path") +
                            ", Verb:" + quoted("verb") + "}";
    validation::Checks checks;
    if (resource.is_object() && aboutUrl)
        checks.invalid("spec.nonResourceAttributes", url,
                       "cannot be specified in combination with resourceAttributes");
    if (!resource.is_object() && !aboutUrl)
        checks.invalidText("spec.resourceAttributes", "null",
                           "exactly one of nonResourceAttributes or resourceAttributes must be "
                           "specified");
    if (kind != "SelfSubjectAccessReview" && codec::textAt(spec, "user").empty() &&
        codec::at(spec, "groups").empty())
        checks.invalidText("spec.user", "", "at least one of user or group must be specified");
    const base::Json& metadata = codec::at(review, "metadata");
    for (const auto& [field, value] : metadata.items()) {
        if (value.empty() || (value.is_string() && value.get_ref<const std::string&>().empty()) ||
            field == "managedFields" || field == "namespace")
            continue;
        checks.invalid("metadata", "v1.ObjectMeta{}",
                       local ? "must be empty except for namespace" : "must be empty");
        break;
    }
    if (const Text asked = codec::textAt(resource, "namespace");
        local && resource.is_object() && asked != ns)
        checks.invalidText("spec.resourceAttributes.namespace", asked,
                           "must match metadata.namespace");
    if (local && aboutUrl)
        checks.invalid("spec.nonResourceAttributes", url, "disallowed on this kind of request");
    return checks.take();
}

} // namespace

std::variant<base::Json, Failure> accessReviewStatus(const store::Table& objects,
                                                     const UserInfo& sender,
                                                     const base::Json& review,
                                                     std::string_view ns) {
    if (const FieldErrors errors = validateAccessReview(review, ns); !errors.empty()) {
        KindInfo nameless;
        nameless.group = "authorization.k8s.io";
        return invalidObject(nameless, "", errors);
    }
    const base::Json& spec = codec::at(review, "spec");
    // A review of somebody else takes the groups as they are given, and adds none.
    UserInfo other{codec::textAt(spec, "user").str(), {}, {}};
    for (const Text& group : codec::textsAt(spec, "groups")) other.groups.push_back(group.str());
    const bool self = codec::at(review, "kind") == "SelfSubjectAccessReview";
    const base::Json& url = codec::at(spec, "nonResourceAttributes");
    const base::Json& about = url.is_object() ? url : codec::at(spec, "resourceAttributes");
    const auto get = [&](const char* field) { return codec::textAt(about, field).str(); };
    const Decision decision =
        authorize(objects, self ? sender : other,
                  {get("verb"), get("group"), get("resource"), get("subresource"), get("namespace"),
                   get("name"), codec::textAt(url, "path").str()});
    base::Json status = {{"allowed", decision.allowed}};
    if (!decision.reason.empty()) status["reason"] = decision.reason;
    return status;
}

std::variant<base::Json, Failure>
rulesReviewStatus(const store::Table& objects, const UserInfo& sender, const base::Json& spec) {
    const Text ns = codec::textAt(spec, "namespace");
    if (ns.empty()) return badRequest("no namespace on request");
    const HeldRules held = rulesFor(objects, sender, ns);
    base::Json status = {{"resourceRules", base::Json::array()},
                         {"nonResourceRules", base::Json::array()},
                         {"incomplete", false}};
    for (const PolicyRule& rule : held.rules)
        status[rule.nonResourceUrls.empty() ? "resourceRules" : "nonResourceRules"].push_back(
            toJson(rule));
    if (!held.error.empty()) status["evaluationError"] = held.error;
    return status;
}

} // namespace maqueta::api::authorization
