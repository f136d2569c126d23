// Validation of webhook configurations, admission policies and their bindings
// (pkg/apis/admissionregistration/validation). An expression in CEL must be there, but is not read.
#include "api/validation/objects/rules.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace objects {
namespace {

void checkRuleResources(const Field& resources) {
    resources.need();
    std::set<std::string, std::less<>> withAllParts, partsOfAll;
    bool lastPlainIsNamed = false;
    for (const Field& resource : resources.items()) {
        if (!resource.need()) continue;
        const std::string& text = resource.text();
        const std::size_t slash = text.find('/');
        if (slash == std::string::npos) {
            lastPlainIsNamed = text != "*";
            continue;
        }
        const std::string whole = text.substr(0, slash), part = text.substr(slash + 1);
        const auto covered = [&](const std::string& by) {
            resource.invalid(
                std::string("if '").append(by).append("' is present, must not specify ") + text);
        };
        if (withAllParts.contains(whole)) covered(whole + "/*");
        if (partsOfAll.contains(part)) covered("*/" + part);
        if (part == "*") withAllParts.insert(whole);
        if (whole == "*") partsOfAll.insert(part);
    }
    if (resources.size() > 1 && resources.has("*/*"))
        resources.invalid("if '*/*' is present, must not specify other resources");
    if (resources.has("*") && lastPlainIsNamed)
        resources.invalid(
            "if '*' is present, must not specify other resources without subresources");
}

void checkOperationRule(const Field& rule) {
    std::set<std::string> names;
    for (const Field& name : rule["resourceNames"].items()) {
        name.follows(pathSegmentErrors);
        checkUnique(name, names);
    }
    const Field operations = rule["operations"];
    if (operations.need() && operations.size() > 1 && operations.has("*"))
        operations.invalidAs(operations.shownList("admissionregistration.OperationType"),
                             "if '*' is present, must not specify other operations");
    for (const Field& operation : operations.items())
        operation.oneOf({"*", "CONNECT", "CREATE", "DELETE", "UPDATE"});
    if (rule["apiGroups"].need()) checkWildcardAlone(rule["apiGroups"], "API groups");
    if (rule["apiVersions"].need()) checkWildcardAlone(rule["apiVersions"], "API versions");
    for (const Field& version : rule["apiVersions"].items()) version.need();
    checkRuleResources(rule["resources"]);
    rule["scope"].oneOf({"*", "Cluster", "Namespaced"});
}

void checkWebhookUrl(const Field& url) {
    const auto refuse = [&url](std::string_view part, const char* why) {
        url.checks().invalidText(url.path(), part,
                                 std::string(why) + "; desired format: https://host[/path]");
    };
    std::string_view rest = url.text();
    const auto cutAt = [&rest](char mark) {
        const auto at = static_cast<std::size_t>(std::ranges::find(rest, mark) - rest.begin());
        const std::string_view behind = rest.substr(std::min(at + 1, rest.size()));
        rest = rest.substr(0, at);
        return behind;
    };
    const std::string_view fragment = cutAt('#'), query = cutAt('?');
    const std::size_t colon = rest.find(':');
    const bool hasScheme = colon < rest.find('/');
    const std::string scheme = hasScheme ? lowerCase(rest.substr(0, colon)) : "";
    if (hasScheme) rest.remove_prefix(colon + 1);
    rest = rest.starts_with("//") ? rest.substr(2) : std::string_view();
    cutAt('/');
    const std::size_t at = rest.rfind('@');
    if (scheme != "https") refuse(scheme, "'https' is the only allowed URL scheme");
    if (rest.substr(at + 1).empty()) refuse("", "host must be specified");
    if (at != std::string_view::npos)
        url.checks().invalidText(url.path(), rest.substr(0, at),
                                 "user information is not permitted in the URL");
    if (!fragment.empty())
        url.checks().invalidText(url.path(), fragment, "fragments are not permitted in the URL");
    if (!query.empty())
        url.checks().invalidText(url.path(), query,
                                 "query parameters are not permitted in the URL");
}

void checkWebhookService(const Field& target) {
    target["namespace"].under(target["name"]).need("service name is required");
    target["name"].under(target["namespace"]).need("service namespace is required");
    if (const Field port = target["port"]; port.number() < 1 || port.number() > 65535)
        port.invalidNumber("port is not valid: " + rangeError(1, 65535));
    const Field path = target["path"];
    std::string_view steps = path.text();
    if (steps.empty() || steps == "/") return;
    if (!steps.starts_with('/')) path.invalid("must start with a '/'");
    steps.remove_prefix(1);
    if (steps.ends_with('/')) steps.remove_suffix(1);
    int index = 0;
    for (const std::string_view step : splitAt(steps, '/')) {
        const std::string segment = "segment[" + std::to_string(index++) + "]";
        if (step.empty()) {
            path.invalid(segment + " may not be empty");
            continue;
        }
        for (const std::string& why : dns1123SubdomainErrors(step))
            path.invalid(std::string(segment).append(": ").append(why));
    }
}

void checkMatchConditions(const Field& conditions) {
    checkItemCount(conditions, 64);
    std::set<std::string> names;
    for (const Field& condition : conditions.items()) {
        if (trimmed(condition["expression"].text()).empty()) condition["expression"].required();
        if (!condition["name"].need()) continue;
        condition["name"].follows(qualifiedNameErrors);
        checkUnique(condition["name"], names);
    }
}

void checkReviewVersions(const Field& versions) {
    if (!versions.need("must specify one of v1, v1beta1")) return;
    std::set<std::string> seen;
    for (const Field& version : versions.items())
        if (seen.insert(version.text()).second)
            version.follows(dns1035LabelErrors);
        else
            version.invalid("duplicate version");
    if (!versions.has("v1") && !versions.has("v1beta1"))
        versions.invalid("must include at least one of v1, v1beta1");
}

void checkWebhook(const Field& hook) {
    if (hook["name"].need()) checkDomainName(hook["name"], 3);
    for (const Field& rule : hook["rules"].items()) checkOperationRule(rule);
    hook["failurePolicy"].oneOf({"Fail", "Ignore"});
    hook["matchPolicy"].oneOf({"Equivalent", "Exact"});
    if (const Field effects = hook["sideEffects"])
        effects.oneOf({"None", "NoneOnDryRun"});
    else
        effects.required("must specify one of None, NoneOnDryRun");
    if (const Field seconds = hook["timeoutSeconds"]; seconds.number() < 1 || seconds.number() > 30)
        seconds.invalid("the timeout value must be between 1 and 30 seconds");
    checkSelector(hook["namespaceSelector"]);
    checkSelector(hook["objectSelector"]);
    if (const Field again = hook["reinvocationPolicy"]) again.oneOf({"IfNeeded", "Never"});
    checkWebhookClient(hook["clientConfig"]);
    checkMatchConditions(hook["matchConditions"]);
    checkReviewVersions(hook["admissionReviewVersions"]);
}

void checkParamKind(const Field& param) {
    const Field version = param["apiVersion"], kind = param["kind"];
    const auto complain = [&](std::string_view part, const Complaints& wrong) {
        if (!wrong.empty()) param.checks().invalidText(version.path(), part, joined(wrong, ","));
    };
    const auto parts = splitAt(version.text(), '/');
    if (parts.size() > 2) {
        version.invalid("unexpected GroupVersion string: " + version.text());
    } else if (version.need()) {
        if (parts.size() == 2 && !parts[0].empty())
            complain(parts[0], dns1123SubdomainErrors(parts[0]));
        if (parts.back().empty())
            version.invalid("version must be specified");
        else
            complain(parts.back(), dns1035LabelErrors(parts.back()));
    }
    if (const Complaints wrong = dns1035LabelErrors(lowerCase(kind.text()));
        kind.need() && !wrong.empty())
        kind.invalid("may have mixed case, but should otherwise match: " + joined(wrong, ","));
}

void checkMatchedResources(const Field& match) {
    if (!match) return;
    match["matchPolicy"].oneOf({"Equivalent", "Exact"});
    checkSelector(match["namespaceSelector"]);
    checkSelector(match["objectSelector"]);
    for (const char* list : {"resourceRules", "excludeResourceRules"})
        for (const Field& rule : match[list].items()) checkOperationRule(rule);
}

bool isBlank(const Field& text) {
    return trimmed(text.text()).empty();
}

void checkPolicyVariable(const Field& variable) {
    const Field name = variable["name"];
    const auto isWord = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '_';
    };
    const std::string& text = name.text();
    const bool reserved =
        name.isOneOf({"true",     "false",   "null",      "in",       "as",  "break",  "const",
                      "continue", "else",    "for",       "function", "if",  "import", "let",
                      "loop",     "package", "namespace", "return",   "var", "void",   "while"});
    if (isBlank(name))
        name.required("name is not specified");
    else if (reserved || text[0] <= '9' || !std::all_of(text.begin(), text.end(), isWord))
        name.invalid("name is not a valid CEL identifier");
    if (isBlank(variable["expression"]))
        variable["expression"].required("expression is not specified");
}

void checkPolicyValidation(const Field& rule) {
    const Field message = rule["message"], computed = rule["messageExpression"];
    if (isBlank(rule["expression"])) rule["expression"].required("expression is not specified");
    if (computed && isBlank(computed)) computed.invalid("must be non-empty if specified");
    if (message && isBlank(message))
        message.invalid("message must be non-empty if specified");
    else if (trimmed(message.text()).find_first_of("\n\r") != std::string_view::npos)
        message.invalid("message must not contain line breaks");
    if (rule["reason"]) rule["reason"].oneOf({"Forbidden", "Invalid", "RequestEntityTooLarge"});
}

void checkAuditAnnotations(const Field& annotations, const std::string& policy) {
    if (annotations.size() > 20)
        annotations.invalidAs("[]admissionregistration.AuditAnnotation{}",
                              "must not have more than 20 auditAnnotations");
    std::set<std::string> keys;
    for (const Field& each : annotations.items()) {
        const Field key = each["key"], value = each["valueExpression"];
        const std::string whole = std::string(policy).append("/").append(key.text());
        if (policy.empty())
            key.invalid("requires metadata.name be non-empty");
        else
            each.checks().invalidText(key.path(), whole, qualifiedNameErrors(whole));
        if (isBlank(value))
            value.required("valueExpression is not specified");
        else if (trimmed(value.text()).size() > 5120)
            value.required("must not exceed 5120 bytes in length");
        checkUnique(key, keys);
    }
}

void checkParamReference(const Field& reference) {
    const Field name = reference["name"], selector = reference["selector"];
    name.follows(pathSegmentErrors);
    if (name && selector) name.forbidden("name and selector are mutually exclusive");
    checkSelector(selector);
    if (name && selector) selector.forbidden("name and selector are mutually exclusive");
    if (!name && !selector) reference.required("one of name or selector must be specified");
    if (const Field action = reference["parameterNotFoundAction"]; action.need())
        action.oneOf({"Deny", "Allow"});
}

} // namespace

void webhooks(const Field& object) {
    std::set<std::string> names;
    for (const Field& hook : object["webhooks"].items()) {
        checkWebhook(hook);
        if (hook["name"]) checkUnique(hook["name"], names);
    }
}

void admissionPolicy(const Field& object) {
    const Field spec = object["spec"], match = spec["matchConstraints"];
    spec["failurePolicy"].oneOf({"Fail", "Ignore"});
    if (spec["paramKind"]) checkParamKind(spec["paramKind"]);
    checkMatchedResources(match);
    (match ? match["resourceRules"] : match).need();
    checkMatchConditions(spec["matchConditions"]);
    for (const Field& variable : spec["variables"].items()) checkPolicyVariable(variable);
    if (!spec["validations"] && !spec["auditAnnotations"])
        for (const char* list : {"validations", "auditAnnotations"})
            spec[list].required("validations or auditAnnotations must contain at least one item");
    for (const Field& rule : spec["validations"].items()) checkPolicyValidation(rule);
    checkAuditAnnotations(spec["auditAnnotations"], object["metadata"]["name"].text());
}

void admissionPolicyStatus(const Field& object, const Field&) {
    for (const Field& each : object["status"]["typeChecking"]["expressionWarnings"].items()) {
        each["warning"].need();
        if (isBlank(each["fieldRef"])) each["fieldRef"].required();
    }
    checkConditions(object["status"]["conditions"]);
}

void policyBinding(const Field& object) {
    const Field spec = object["spec"], actions = spec["validationActions"];
    if (spec["policyName"].need()) spec["policyName"].follows(dns1123SubdomainErrors);
    if (spec["paramRef"]) checkParamReference(spec["paramRef"]);
    checkMatchedResources(spec["matchResources"]);
    std::set<std::string> seen;
    for (const Field& action : actions.items()) {
        action.oneOf({"Audit", "Deny", "Warn"});
        checkUnique(action, seen);
    }
    if (actions.has("Deny") && actions.has("Warn"))
        actions.invalidAs(actions.shownList("admissionregistration.ValidationAction"),
                          "must not contain both Deny and Warn (repeating the same validation "
                          "failure information in the API response and headers serves no purpose)");
    actions.need("at least one validation action is required");
}

} // namespace objects

void checkWebhookClient(const Field& config) {
    const Field url = config["url"], target = config["service"];
    if (!url == !target) return config.required("exactly one of url or service is required");
    url ? objects::checkWebhookUrl(url) : objects::checkWebhookService(target);
}

} // namespace maqueta::api::validation
