#include "api/admission/webhooks.h"

#include "api/import_marks.h"
#include "api/kinds/network/service.h"
#include "api/registry/refusals.h"

namespace maqueta::api::admission {
namespace {

// Manifests that are applied together are not refused by a webhook among them, and neither are its
// own first pods. In a real cluster, the person would wait and apply them again.
constexpr sim::Duration webhookInstallTime = sim::seconds(10);

bool matchesRule(const base::Json& rule, const WebhookRequest& request, bool exactVersion) {
    const auto lists = [&](const char* field, std::string_view wanted) {
        const std::vector<Text> all = codec::textsAt(rule, field);
        return base::isAmong(wanted, all) || base::isAmong("*", all);
    };
    const Object& object = request.object;
    const registering::ResourceName resource = registering::resourceOf(object);
    const auto namesIt = [&](const Text& pattern) {
        const auto [plural, sub] = base::cut(pattern, '/');
        return (plural == "*" || plural == resource.plural) &&
               (sub == "*" || sub == text(request.subresource));
    };
    if (!lists("operations", request.operation) || !lists("apiGroups", resource.group) ||
        std::ranges::none_of(codec::textsAt(rule, "resources"), namesIt))
        return false;
    const bool hasOtherVersions =
        object.kind == Kind::Other || object.kind == Kind::HorizontalPodAutoscaler;
    return codec::textAt(rule, "scope") != (object.meta.ns.empty() ? "Namespaced" : "Cluster") &&
           ((hasOtherVersions && !exactVersion) ||
            lists("apiVersions", base::split(apiVersionOf(object), '/').back()));
}

Truth matchesNamespace(const ObjectSource& source, LabelSelector selector, const Object& object) {
    if (object.kind == Kind::Namespace) return truthOf(selector.matches(object.meta.labels));
    if (object.meta.ns.empty()) return Truth::Yes;
    const Versioned space = source.find(Kind::Namespace, {}, object.meta.ns);
    if (space && !space->meta.annotations.contains(assumedMark))
        return truthOf(selector.matches(space->meta.labels));
    // Of a Namespace that the dump lacked, only the name is known.
    for (const auto& [key, value] : selector.matchLabels)
        selector.matchExpressions.push_back({key, SelectorOperator::In, {value}});
    Truth all = Truth::Yes;
    for (const Requirement& each : selector.matchExpressions)
        all = std::min(all, each.key == "kubernetes.io/metadata.name"
                                ? truthOf(each.matches({{each.key, object.meta.ns}}))
                                : Truth::Unknown);
    return all;
}

bool hasReadyEndpoint(const ObjectSource& source, const ObjectId& service) {
    bool ready = false;
    source.forEach(Kind::EndpointSlice, service.ns, [&](const Versioned& slice) {
        if (!ready && slice->meta.labels.value(names::labelServiceName) == service.name)
            ready =
                std::ranges::any_of(readEndpointSlice(*slice.object).endpoints, &Endpoint::ready);
    });
    return ready;
}

void checkWebhookService(const ObjectSource& source, const base::Json& json, MatchedWebhook& hook) {
    const base::Json& named = codec::at(json, "clientConfig", "service");
    if (named.is_null()) return;
    const std::string ns = codec::textAt(named, "namespace").str();
    const std::string name = codec::textAt(named, "name").str();
    hook.service = {"Service", ns, name};
    const Versioned service = source.find(Kind::Service, ns, name);
    if (service &&
        (!readService(*service.object).hasSelector() || hasReadyEndpoint(source, hook.service)))
        return;
    // A dump, whose objects are from before time 0, may have left out the Service or its pods.
    bool known = hook.configuration->meta.creationTime > sim::Time();
    for (const Kind kind : service ? workloadKinds() : std::vector{Kind::Service})
        source.forEach(kind, ns,
                       [&](const Versioned& one) { known |= one->meta.name != "kubernetes"; });
    hook.down = known ? Truth::Yes : Truth::Unknown;
    const Text path = codec::textAt(named, "path");
    hook.failure = internalError(
        "failed calling webhook \"" + hook.name + "\": failed to call webhook: Post \"https://" +
        name + "." + ns + ".svc:" + std::to_string(codec::numberAt(named, "port", 443)) +
        (path.empty() ? "/" : path.str()) +
        "?timeout=" + std::to_string(codec::numberAt(json, "timeoutSeconds", 10)) + "s\": " +
        (service ? "no endpoints available for service \"" + name + "\""
                 : "service \"" + name + "\" not found"));
}

} // namespace

Truth matchesCriteria(const ObjectSource& source, const base::Json& criteria,
                      const WebhookRequest& request) {
    const bool exact = codec::textAt(criteria, "matchPolicy") == "Exact";
    const auto matches = [&](const base::Json& rule) { return matchesRule(rule, request, exact); };
    if (std::ranges::none_of(codec::at(criteria, "rules"), matches) &&
        std::ranges::none_of(codec::at(criteria, "resourceRules"), matches))
        return Truth::No;
    const LabelSelector selector = codec::selectorAt(criteria, "objectSelector");
    const auto selects = [&](const Object* object) {
        return object && selector.matches(request.hasOwnBody() ? StringMap() : object->meta.labels);
    };
    if (!selects(&request.object) && !selects(request.oldObject)) return Truth::No;
    return std::min(
        matchesNamespace(source, codec::selectorAt(criteria, "namespaceSelector"), request.object),
        matchesConditions(codec::at(criteria, "matchConditions"), request));
}

std::vector<MatchedWebhook> webhooksFor(const ObjectSource& source, const WebhookRequest& request) {
    std::vector<MatchedWebhook> found;
    // Otherwise a broken webhook could not be removed.
    if (info(request.object.kind).group == "admissionregistration.k8s.io") return found;
    for (const Kind kind : webhookKinds)
        source.forEach(kind, {}, [&](const Versioned& configuration) {
            for (const base::Json& json :
                 codec::at(codec::valueOf(configuration->rest), "webhooks")) {
                const Truth matches = matchesCriteria(source, json, request);
                if (matches == Truth::No) continue;
                found.push_back({codec::textAt(json, "name"),
                                 configuration.object.get(),
                                 {},
                                 codec::textAt(json, "failurePolicy") != "Ignore",
                                 matches});
                checkWebhookService(source, json, found.back());
            }
        });
    return found;
}

std::optional<MatchedWebhook> refusingWebhook(const ObjectSource& source,
                                              const WebhookRequest& request) {
    for (const MatchedWebhook& hook : webhooksFor(source, request))
        if (hook.refuses() == Truth::Yes) return hook;
    return std::nullopt;
}

std::optional<Failure> checkWebhooks(const ObjectSource& source, const Request& request,
                                     const Object& object, const Object* oldObject, sim::Time now) {
    if (request.fieldValidation == FieldValidation::AsBefore) return std::nullopt;
    const char* operation = request.verb == Verb::Delete                 ? "DELETE"
                            : request.verb == Verb::Create || !oldObject ? "CREATE"
                                                                         : "UPDATE";
    const auto installs = [&](const MatchedWebhook& hook) {
        const sim::Time since = hook.configuration->meta.creationTime;
        if (since <= sim::Time() || now > since + webhookInstallTime) return false;
        // Only the model's own kubectl names no manager.
        if (request.userAgent == "kubectl") return request.fieldManager.empty();
        const Versioned service = source.find(Kind::Service, hook.service.ns, hook.service.name);
        return object.meta.ns == hook.service.ns && service &&
               readService(*service.object).selects(object.meta.labels);
    };
    for (const MatchedWebhook& hook :
         webhooksFor(source, {object, operation, request.sub, oldObject}))
        if (hook.refuses() == Truth::Yes && !installs(hook)) return hook.failure;
    return std::nullopt;
}

} // namespace maqueta::api::admission
