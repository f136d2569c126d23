// Validation of webhook configurations, admission policies and their bindings
// (pkg/apis/admissionregistration/validation). An expression in CEL must be there, but is not read.
#include "api/validation/objects/rules.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace objects {
namespace {

void checkWebhookUrl(const Field& url) {
    const auto refuse = [&url](std::string_view part, const char* why) {
        url.invalidText(part, std::string(why) + "; desired format: https://host[/path]");
    };
    std::string_view rest = url.text();
    const auto cutAt = [&rest](char mark) {
        const auto [before, behind] = base::cut(rest, mark);
        rest = before;
        return behind;
    };
    const std::string_view fragment = cutAt('#'), query = cutAt('?');
    const std::size_t colon = rest.find(':');
    const bool hasScheme = colon < rest.find('/');
    const std::string scheme = hasScheme ? base::lowerCase(rest.substr(0, colon)) : "";
    if (hasScheme) rest.remove_prefix(colon + 1);
    rest = rest.starts_with("//") ? rest.substr(2) : std::string_view();
    cutAt('/');
    const std::size_t at = rest.rfind('@');
    if (scheme != "https") refuse(scheme, "'https' is the only allowed URL scheme");
    if (rest.substr(at + 1).empty()) refuse("", "host must be specified");
    if (at != std::string_view::npos)
        url.invalidText(rest.substr(0, at), "user information is not permitted in the URL");
    if (!fragment.empty()) url.invalidText(fragment, "fragments are not permitted in the URL");
    if (!query.empty()) url.invalidText(query, "query parameters are not permitted in the URL");
}

void checkWebhookService(const Field& target) {
    target["namespace"].under(target["name"]).need("service name is required");
    target["name"].under(target["namespace"]).need("service namespace is required");
    target.check("ServiceReference");
    const Field path = target["path"];
    std::string_view steps = path.text();
    if (steps.empty() || steps == "/") return;
    if (!steps.starts_with('/')) path.invalid("must start with a '/'");
    steps.remove_prefix(1);
    if (steps.ends_with('/')) steps.remove_suffix(1);
    int index = 0;
    for (const std::string_view step : base::split(steps, '/')) {
        const std::string segment = "segment[" + std::to_string(index++) + "]";
        if (step.empty()) {
            path.invalid(segment + " may not be empty");
            continue;
        }
        for (const std::string& why : dns1123SubdomainErrors(step))
            path.invalid(std::string(segment).append(": ").append(why));
    }
}

void checkAuditAnnotations(const Field& annotations, const std::string& policy) {
    if (annotations.size() > 20)
        annotations.invalidAs("[]admissionregistration.AuditAnnotation{}",
                              "must not have more than 20 auditAnnotations");
    NameSet keys;
    for (const Field& each : annotations.items()) {
        const Field key = each["key"], value = each["valueExpression"];
        const std::string whole = std::string(policy).append("/").append(key.text());
        if (policy.empty())
            key.invalid("requires metadata.name be non-empty");
        else
            key.invalidText(whole, qualifiedNameErrors(whole));
        if (value.isBlank())
            value.required("valueExpression is not specified");
        else if (base::trimmed(value.text()).size() > 5120)
            value.required("must not exceed 5120 bytes in length");
        key.unique(keys);
    }
}

} // namespace

void checkRuleResources(const Field& resources) {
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

void checkOperations(const Field& operations) {
    if (operations.size() > 1 && operations.has("*"))
        operations.invalidAs(operations.shownList("admissionregistration.OperationType"),
                             "if '*' is present, must not specify other operations");
}

void checkReviewVersions(const Field& versions) {
    std::set<std::string> seen;
    for (const Field& version : versions.items())
        if (seen.insert(version.text()).second)
            version.follows(dns1035LabelErrors);
        else
            version.invalid("duplicate version");
    if (!versions.has("v1") && !versions.has("v1beta1"))
        versions.invalid("must include at least one of v1, v1beta1");
}

void checkGroupVersion(const Field& version) {
    const auto parts = base::split(version.text(), '/');
    if (parts.size() > 2) {
        version.invalid("unexpected GroupVersion string: " + version.text());
    } else if (version.need()) {
        if (parts.size() == 2 && !parts[0].empty())
            version.invalidText(parts[0], asOne(dns1123SubdomainErrors(parts[0])));
        if (parts.back().empty())
            version.invalid("version must be specified");
        else
            version.invalidText(parts.back(), resourceWordErrors(parts.back()));
    }
}

void checkCelName(const Field& name) {
    const bool reserved = base::isListed(
        name.text(), "true false null in as break const continue else for function if import "
                     "let loop package namespace return var void while");
    if (reserved || base::isDigit(name.text()[0]) || !isMadeOf(name.text(), "_"))
        name.invalid("name is not a valid CEL identifier");
}

void checkValidationMessages(const Field& rule) {
    const Field message = rule["message"], computed = rule["messageExpression"];
    if (computed && computed.isBlank()) computed.invalid("must be non-empty if specified");
    if (message && message.isBlank())
        message.invalid("message must be non-empty if specified");
    else if (base::trimmed(message.text()).find_first_of("\n\r") != std::string_view::npos)
        message.invalid("message must not contain line breaks");
}

void checkParamReference(const Field& reference) {
    const Field name = reference["name"], selector = reference["selector"];
    if (name && selector) name.forbidden("name and selector are mutually exclusive");
    selector.check("LabelSelector");
    if (name && selector) selector.forbidden("name and selector are mutually exclusive");
    if (!name && !selector) reference.required("one of name or selector must be specified");
}

void webhooks(const Field& object) {
    NameSet names;
    for (const Field& hook : object["webhooks"].items()) {
        if (hook["name"].need()) checkDomainName(hook["name"], 3);
        hook.check("MutatingWebhook"); // A validating one only lacks a field.
        hook.check("ValidatingWebhook", "afterPolicies");
        if (hook["name"]) hook["name"].unique(names);
    }
}

void admissionPolicy(const Field& object) {
    const Field spec = object["spec"];
    if (!spec["validations"] && !spec["auditAnnotations"])
        for (const char* list : {"validations", "auditAnnotations"})
            spec[list].required("validations or auditAnnotations must contain at least one item");
    checkAuditAnnotations(spec["auditAnnotations"], object["metadata"]["name"].text());
}

void checkDenyOrWarn(const Field& actions) {
    if (actions.has("Deny") && actions.has("Warn"))
        actions.invalidAs(actions.shownList("admissionregistration.ValidationAction"),
                          "must not contain both Deny and Warn (repeating the same validation "
                          "failure information in the API response and headers serves no purpose)");
}

} // namespace objects

void checkWebhookClient(const Field& config) {
    const Field url = config["url"], target = config["service"];
    if (!url == !target) return config.required("exactly one of url or service is required");
    url ? objects::checkWebhookUrl(url) : objects::checkWebhookService(target);
}

} // namespace maqueta::api::validation
