// Validation of selectors, and what a pod says about where it may run.
#include "api/validation/workloads/pod_checks.h"

namespace maqueta::api::validation {
namespace {

constexpr std::string_view keysNeedSelector = "must not be specified when labelSelector is not set";
constexpr std::string_view keyIsInSelector = "exists in both matchLabelKeys and labelSelector";

void checkLabelKeys(const Field& term) {
    const Field selector = term["labelSelector"], matching = term["matchLabelKeys"];
    for (const Field& keys : {matching, term["mismatchLabelKeys"]}) {
        if (keys && !selector)
            keys.forbidden(keysNeedSelector);
        else
            for (const Field& key : keys.items()) key.follows(qualifiedNameErrors);
    }
    const std::vector<Field> keys = matching.items();
    // A stored pod has each of its keys in the selector once, so only a second one is an error.
    NameSet seen;
    for (const Field& requirement : selector["matchExpressions"].items()) {
        const Field key = requirement["key"];
        if (seen.insert(key.text()).second && !selector["matchLabels"][key.text()]) continue;
        for (std::size_t i = keys.size(); i-- > 0;)
            if (keys[i].is(key.text())) {
                key.under(term.path().index(i)).invalid(keyIsInSelector);
                break;
            }
    }
    for (const Field& key : keys)
        if (term["mismatchLabelKeys"].has(key.text()))
            key.invalid("exists in both matchLabelKeys and mismatchLabelKeys");
}

} // namespace

void checkRequirement(const Field& requirement) {
    const Field op = requirement["operator"], values = requirement["values"];
    if (op.isOneOf({"In", "NotIn"})) {
        values.need("must be specified when `operator` is 'In' or 'NotIn'");
    } else if (op.isOneOf({"Exists", "DoesNotExist"})) {
        if (!values.empty())
            values.forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
    } else {
        op.invalid("not a valid selector operator");
    }
}

// A requirement about nodes may also compare numbers.
void checkNodeRequirement(const Field& requirement) {
    if (!requirement["operator"].isOneOf({"Gt", "Lt"})) return checkRequirement(requirement);
    if (const Field values = requirement["values"]; values.size() != 1)
        values.required("must be specified single value when `operator` is 'Lt' or 'Gt'");
}

void checkNodeFieldRequirement(const Field& requirement) {
    const Field op = requirement["operator"], values = requirement["values"];
    if (!op.isOneOf({"In", "NotIn"}))
        op.invalid("not a valid selector operator");
    else if (values.size() != 1)
        values.required(
            "must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
    if (!requirement["key"].is("metadata.name"))
        return requirement["key"].invalid("not a valid field selector key");
    for (const Field& value : values.items()) value.follows(dns1123SubdomainErrors);
}

void checkPodTerm(const Field& term) {
    for (const Field& ns : term["namespaces"].items())
        ns.under(term["namespace"]).follows(dns1123LabelErrors);
    checkLabelKeys(term);
}

void checkSpreadKeys(const Field& constraint) {
    if (constraint.enables(Feature::MatchLabelKeysInPodTopologySpreadSelectorMerge))
        return checkLabelKeys(constraint);
    const Field keys = constraint["matchLabelKeys"], selector = constraint["labelSelector"];
    if (keys && !selector) keys.forbidden(keysNeedSelector);
    NameSet selected;
    for (const std::string& key : selector["matchLabels"].keys()) selected.insert(key);
    for (const Field& one : selector["matchExpressions"].items())
        selected.insert(one["key"].text());
    for (const Field& key : keys.items()) {
        key.follows(qualifiedNameErrors);
        if (selected.contains(key.text())) key.invalid(keyIsInSelector);
    }
}

void checkTaintValue(const Field& value) {
    value.invalidText(value.text(), asOne(labelValueErrors(value.text()), ";"));
}

void checkTolerations(const Field& tolerations) {
    for (const Field& toleration : tolerations.items()) {
        const Field key = toleration["key"], op = toleration["operator"];
        const Field value = toleration["value"].under(op), effect = toleration["effect"];
        if (key)
            key.follows(qualifiedNameErrors);
        else if (!op.is("Exists"))
            op.invalid(
                "operator must be Exists when `key` is empty, which means \"match all values "
                "and all keys\"");
        if (toleration["tolerationSeconds"] && !effect.is("NoExecute"))
            effect.invalid("effect must be 'NoExecute' when `tolerationSeconds` is set");
        if (op.is("Exists")) {
            if (value) value.invalid("value must be empty when `operator` is 'Exists'");
        } else if (op && !op.is("Equal")) {
            op.unsupported({"Equal", "Exists"});
        } else {
            checkTaintValue(value);
        }
        toleration.check("Toleration");
    }
}

void checkTopologySpread(const Field& constraints) {
    const auto pairOf = [](const Field& constraint) {
        return "{" + constraint["topologyKey"].text() + ", " +
               constraint["whenUnsatisfiable"].text() + "}";
    };
    std::map<std::string, int> later;
    for (const Field& constraint : constraints.items()) ++later[pairOf(constraint)];
    for (const Field& constraint : constraints.items()) {
        const Field action = constraint["whenUnsatisfiable"];
        constraint.check("TopologySpreadConstraint");
        if (const std::string pair = pairOf(constraint); --later[pair] > 0)
            constraint["{topologyKey, whenUnsatisfiable}"].duplicate(goQuoted(pair));
        if (const Field domains = constraint["minDomains"]) {
            if (domains.number() <= 0) domains.invalid(notPositiveDetail);
            if (!action.is("DoNotSchedule"))
                domains.invalid("can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " +
                                action.text());
        }
        constraint.check("TopologySpreadConstraint", "afterDomains");
    }
}

} // namespace maqueta::api::validation
