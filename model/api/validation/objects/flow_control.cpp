// Validation of FlowSchemas and priority levels (pkg/apis/flowcontrol/validation).
#include "api/validation/objects/rules.h"

#include <algorithm>

namespace maqueta::api::validation::objects {
namespace {

void checkFlowSubject(const Field& subject) {
    constexpr std::pair<const char*, const char*> parts[] = {
        {"ServiceAccount", "serviceAccount"}, {"User", "user"}, {"Group", "group"}};
    const Field kind = subject["kind"];
    const auto* own = std::find_if(std::begin(parts), std::end(parts),
                                   [&](const auto& part) { return kind.is(part.first); });
    if (own == std::end(parts)) return kind.unsupported({"Group", "ServiceAccount", "User"});
    const Field who = subject[own->second], name = who["name"], ns = who["namespace"];
    if (!who) {
        who.required(own->second + (" is required when subject kind is '" + kind.text()) + "'");
    } else if (own != parts) {
        name.need();
    } else {
        if (name.need() && !name.is("*")) name.follows(dns1123SubdomainErrors);
        if (ns.need("must specify namespace for service account")) ns.follows(dns1123LabelErrors);
    }
    for (const auto& [other, field] : parts)
        if (!kind.is(other) && subject[field])
            subject[field].forbidden(std::string(field) +
                                     " is forbidden when subject kind is not '" + other + "'");
}

void checkFlowVerbs(const Field& verbs) {
    const Field::Names known = {"create", "delete", "deletecollection", "get",  "list",
                                "patch",  "proxy",  "update",           "watch"};
    const std::vector<Field> all = verbs.items();
    verbs.need("verbs must contain at least one value");
    checkWildcardAlone(verbs, "verbs");
    if (!verbs.has("*") && !std::all_of(all.begin(), all.end(),
                                        [&](const Field& verb) { return verb.isOneOf(known); }))
        verbs.unsupported(known);
}

void checkFlowResources(const Field& rule) {
    checkFlowVerbs(rule["verbs"]);
    rule["apiGroups"].need("resource rules must supply at least one api group");
    checkWildcardAlone(rule["apiGroups"], "api groups");
    rule["resources"].need("resource rules must supply at least one resource");
    checkWildcardAlone(rule["resources"], "resources");
    const Field spaces = rule["namespaces"];
    if (!rule["clusterScope"])
        spaces.need(
            "resource rules that are not cluster scoped must supply at least one namespace");
    if (spaces.has("*")) return checkWildcardAlone(spaces, "namespaces");
    for (const Field& ns : spaces.items())
        for (const std::string& why : dns1123LabelErrors(ns.text()))
            ns.invalid("each member of this list must be '*' or a DNS-1123 label; " + why);
}

Complaints flowUrlErrors(std::string_view path) {
    if (path.empty()) return {"must not be empty"};
    if (!path.starts_with('/')) return {"must start with slash"};
    if (path.find(' ') != std::string_view::npos) return {"must not contain white-space"};
    if (path.find("//") != std::string_view::npos) return {"must not contain double slash"};
    if (path.ends_with("/*")) path.remove_suffix(1);
    if (path.find('*') != std::string_view::npos) return {"wildcard can only do suffix matching"};
    return {};
}

void checkFlowRule(const Field& rule) {
    rule["subjects"].need("subjects must contain at least one value");
    for (const Field& subject : rule["subjects"].items()) checkFlowSubject(subject);
    if (!rule["resourceRules"] && !rule["nonResourceRules"])
        rule.required("at least one of resourceRules and nonResourceRules has to be non-empty");
    for (const Field& each : rule["resourceRules"].items()) checkFlowResources(each);
    for (const Field& each : rule["nonResourceRules"].items()) {
        const Field urls = each["nonResourceURLs"];
        checkFlowVerbs(each["verbs"]);
        urls.need("nonResourceURLs must contain at least one value");
        checkWildcardAlone(urls, "non-resource URLs");
        if (urls.has("*")) continue;
        for (const Field& url : urls.items()) url.follows(flowUrlErrors);
    }
}

void checkQueuing(const Field& queuing) {
    const Field queues = queuing["queues"], hand = queuing["handSize"];
    for (const Field& count : {queuing["queueLengthLimit"], queues})
        if (count.number() <= 0) count.invalid("must be positive");
    if (queues.number() > 10'000'000) queues.invalid("must not be greater than 10000000");
    if (hand.number() <= 0) return hand.invalid("must be positive");
    if (hand.number() > queues.number())
        return hand.invalid("should not be greater than queues (" + queues.shown() + ")");
    // One hash of 60 bits deals the whole hand.
    std::int64_t room = std::int64_t{1} << 60;
    for (std::int64_t i = 0; i < hand.number() && room > 0; ++i) room /= queues.number();
    if (room == 0)
        hand.invalid("required entropy bits of deckSize " + queues.shown() + " and handSize " +
                     hand.shown() + " should not be greater than 60");
}

void checkShares(const Field& level) {
    const Field shares = level["nominalConcurrencyShares"], lent = level["lendablePercent"];
    if (shares.number() < 0) shares.invalid("must be a non-negative integer");
    if (lent.number() < 0 || lent.number() > 100) lent.invalid(rangeError(0, 100));
}

void checkLimitedLevel(const Field& limited) {
    const Field response = limited["limitResponse"], queuing = response["queuing"];
    checkShares(limited);
    if (const Field borrowed = limited["borrowingLimitPercent"]; borrowed.number() < 0)
        borrowed.invalid("if specified, must be a non-negative integer");
    response["type"].oneOf({"Queue", "Reject"});
    if (response["type"].is("Reject") && queuing)
        queuing.forbidden("must be nil if limited.limitResponse.type is not Limited");
    if (response["type"].is("Queue") &&
        queuing.need("must not be empty if limited.limitResponse.type is Limited"))
        checkQueuing(queuing);
}

} // namespace

void flowSchema(const Field& object) {
    const Field spec = object["spec"], rank = spec["matchingPrecedence"];
    if (rank.number() <= 0) rank.invalid("must be a positive value");
    if (rank.number() > 10000) rank.invalid("must not be greater than 10000");
    if (rank.number() == 1 && !object["metadata"]["name"].is("exempt"))
        rank.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
    if (const Field method = spec["distinguisherMethod"];
        method && !method["type"].isOneOf({"ByNamespace", "ByUser"}))
        object.checks().notSupported(method["type"].path(), "flowcontrol.FlowDistinguisherMethod{}",
                                     {"ByNamespace", "ByUser"});
    if (const Field level = spec["priorityLevelConfiguration"]["name"];
        level.need("must reference a priority level"))
        level.follows(dns1123SubdomainErrors);
    for (const Field& rule : spec["rules"].items()) checkFlowRule(rule);
}

void priorityLevel(const Field& object) {
    const Field spec = object["spec"], type = spec["type"];
    if (object["metadata"]["name"].is("exempt") != type.is("Exempt"))
        type.invalid("must be 'Exempt' if and only if `name` is 'exempt'");
    type.oneOf({"Exempt", "Limited"});
    if (type.is("Exempt")) {
        if (spec["limited"]) spec["limited"].forbidden("must be nil if the type is not Limited");
        checkShares(spec["exempt"]);
    } else if (type.is("Limited")) {
        if (spec["exempt"]) spec["exempt"].forbidden("must be nil if the type is Limited");
        if (spec["limited"].need("must not be empty when type is Limited"))
            checkLimitedLevel(spec["limited"]);
    }
}

void flowStatus(const Field& object, const Field&) {
    std::set<std::string> types;
    for (const Field& condition : object["status"]["conditions"].items()) {
        checkUnique(condition["type"], types);
        condition["type"].need("must not be empty");
    }
}

} // namespace maqueta::api::validation::objects
