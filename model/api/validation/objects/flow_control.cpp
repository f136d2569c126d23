// Validation of FlowSchemas and priority levels (pkg/apis/flowcontrol/validation).
#include "api/validation/objects/rules.h"

#include <algorithm>

namespace maqueta::api::validation::objects {
namespace {

void checkFlowSubject(const Field& subject) {
    constexpr std::pair<const char*, const char*> parts[] = {
        {"ServiceAccount", "serviceAccount"}, {"User", "user"}, {"Group", "group"}};
    const Field kind = subject["kind"], account = subject["serviceAccount"]["name"];
    if (!kind.isOneOf({"Group", "ServiceAccount", "User"}))
        return kind.unsupported({"Group", "ServiceAccount", "User"});
    if (kind.is("User")) subject.check("flowcontrol/Subject", "user");
    if (kind.is("Group")) subject.check("flowcontrol/Subject", "group");
    if (kind.is("ServiceAccount")) {
        if (account && !account.is("*")) account.follows(dns1123SubdomainErrors);
        subject.check("flowcontrol/Subject", "serviceAccount");
    }
    for (const auto& [other, field] : parts)
        if (!kind.is(other))
            subject[field].forbid(std::string(field) + " is forbidden when subject kind is not '" +
                                  other + "'");
}

void checkFlowResources(const Field& rule) {
    rule.check("ResourcePolicyRule");
    const Field spaces = rule["namespaces"];
    if (!rule["clusterScope"])
        spaces.need(
            "resource rules that are not cluster scoped must supply at least one namespace");
    if (spaces.has("*")) return;
    for (const Field& ns : spaces.items())
        for (const std::string& why : dns1123LabelErrors(ns.text()))
            ns.invalid("each member of this list must be '*' or a DNS-1123 label; " + why);
}

Complaints flowUrlErrors(std::string_view path) {
    if (path.empty()) return {"must not be empty"};
    if (!path.starts_with('/')) return {"must start with slash"};
    if (base::contains(path, ' ')) return {"must not contain white-space"};
    if (base::contains(path, "//")) return {"must not contain double slash"};
    if (path.ends_with("/*")) path.remove_suffix(1);
    if (base::contains(path, '*')) return {"wildcard can only do suffix matching"};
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
        each.check("NonResourcePolicyRule");
        if (urls.has("*")) continue;
        for (const Field& url : urls.items()) url.follows(flowUrlErrors);
    }
}

void checkQueuing(const Field& queuing) {
    const Field queues = queuing["queues"], hand = queuing["handSize"];
    queuing.check("QueuingConfiguration");
    if (hand.number() <= 0) return;
    if (hand.number() > queues.number())
        return hand.invalid("should not be greater than queues (" + queues.shown() + ")");
    // One hash of 60 bits deals the whole hand.
    std::int64_t room = std::int64_t{1} << 60;
    for (std::int64_t i = 0; i < hand.number() && room > 0; ++i) room /= queues.number();
    if (room == 0)
        hand.invalid("required entropy bits of deckSize " + queues.shown() + " and handSize " +
                     hand.shown() + " should not be greater than 60");
}

void checkLimitedLevel(const Field& limited) {
    const Field response = limited["limitResponse"], queuing = response["queuing"];
    limited.check("LimitedPriorityLevelConfiguration");
    if (response["type"].is("Reject") && queuing)
        queuing.forbidden("must be nil if limited.limitResponse.type is not Limited");
    if (response["type"].is("Queue") &&
        queuing.need("must not be empty if limited.limitResponse.type is Limited"))
        checkQueuing(queuing);
}

} // namespace

void checkFlowVerbs(const Field& verbs) {
    const Field::Names known = {"create", "delete", "deletecollection", "get",  "list",
                                "patch",  "proxy",  "update",           "watch"};
    const std::vector<Field> all = verbs.items();
    if (!verbs.has("*") && !std::all_of(all.begin(), all.end(),
                                        [&](const Field& verb) { return verb.isOneOf(known); }))
        verbs.unsupported(known);
}

void flowSchema(const Field& object) {
    const Field spec = object["spec"], rank = spec["matchingPrecedence"];
    if (rank.number() == 1 && !object["metadata"]["name"].is("exempt"))
        rank.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
    if (const Field method = spec["distinguisherMethod"];
        method && !method["type"].isOneOf({"ByNamespace", "ByUser"}))
        object.checks().notSupported(method["type"].path(), "flowcontrol.FlowDistinguisherMethod{}",
                                     {"ByNamespace", "ByUser"});
    spec.check("FlowSchemaSpec");
    for (const Field& rule : spec["rules"].items()) checkFlowRule(rule);
}

void priorityLevel(const Field& object) {
    const Field spec = object["spec"], type = spec["type"];
    if (object["metadata"]["name"].is("exempt") != type.is("Exempt"))
        type.invalid("must be 'Exempt' if and only if `name` is 'exempt'");
    type.oneOf({"Exempt", "Limited"});
    if (type.is("Exempt")) {
        spec["limited"].forbid("must be nil if the type is not Limited");
        spec["exempt"].check("ExemptPriorityLevelConfiguration");
    } else if (type.is("Limited")) {
        spec["exempt"].forbid("must be nil if the type is Limited");
        if (spec["limited"].need("must not be empty when type is Limited"))
            checkLimitedLevel(spec["limited"]);
    }
}

} // namespace maqueta::api::validation::objects
