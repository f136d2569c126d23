#include "api/admission/webhooks.h"

#include "api/authorization/rbac.h"
#include "api/discovery.h"
#include "api/import_marks.h"
#include "api/kinds/network/service.h"
#include "api/registry/refusals.h"
#include "base/strings.h"

namespace maqueta::api::admission {
namespace {

// Manifests that are applied together are not refused by a webhook among them, and neither are its
// own first pods. In a real cluster, the person would wait and apply them again.
constexpr sim::Duration webhookInstallTime = sim::seconds(10);

// With the matchPolicy Equivalent, a rule for one served version holds for all of them.
std::vector<std::string> versionsToMatch(const ObjectSource& source, const WebhookRequest& request,
                                         bool exact) {
    const Object& object = request.object;
    std::vector<std::string> all;
    if (!exact && object.kind != Kind::Other) return servedVersions(object.kind);
    if (!exact)
        if (const Versioned definition = source.find(Kind::CustomResourceDefinition, {},
                                                     registering::resourceOf(object).qualified()))
            if (const auto custom = definedBy(*definition.object))
                for (const std::string& version : custom->versions)
                    all.push_back(custom->group + "/" + version);
    all.emplace_back(request.apiVersion.empty() ? apiVersionOf(object) : request.apiVersion);
    return all;
}

bool matchesRule(const base::Json& rule, const WebhookRequest& request,
                 const std::vector<std::string>& apiVersions) {
    const auto lists = [&](const char* field, std::string_view wanted) {
        const std::vector<Text> all = codec::textsAt(rule, field);
        return base::isAmong(wanted, all) || base::isAmong("*", all);
    };
    const Object& object = request.object;
    const std::string resource = registering::resourceOf(object).plural;
    const auto namesIt = [&](const Text& pattern) {
        const auto [plural, sub] = base::cut(pattern, '/');
        return (plural == "*" || plural == resource) && (sub == "*" || sub == request.subresource);
    };
    const auto listsVersion = [&](std::string_view apiVersion) {
        const auto parts = base::split(apiVersion, '/');
        return lists("apiGroups", parts.size() > 1 ? parts.front() : "") &&
               lists("apiVersions", parts.back());
    };
    return lists("operations", request.operation) &&
           std::ranges::any_of(codec::textsAt(rule, "resources"), namesIt) &&
           codec::textAt(rule, "scope") != (object.meta.ns.empty() ? "Namespaced" : "Cluster") &&
           std::ranges::any_of(apiVersions, listsVersion);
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

std::vector<Text> nodesOfReadyEndpoints(const ObjectSource& source, const ObjectId& service) {
    std::vector<Text> nodes;
    source.forEach(Kind::EndpointSlice, service.ns, [&](const Versioned& slice) {
        if (slice->meta.labels.value(names::labelServiceName) != service.name) return;
        for (const Endpoint& endpoint : readEndpointSlice(*slice.object).endpoints)
            if (endpoint.ready) nodes.push_back(endpoint.nodeName);
    });
    return nodes;
}

// Empty when a call can go to the Service (apiserver/pkg/util/proxy/proxy.go, ResolveCluster).
std::string whyNoRoute(const Service& service, const std::string& name, std::int64_t port) {
    if (service.type == "ExternalName") return {};
    if (service.clusterIP == "None") return "cannot route to service with ClusterIP \"None\"";
    if (base::findBy(service.ports, &ServicePort::port, port)) return {};
    return "no service port " + std::to_string(port) + " found for service \"" + name + '"';
}

// A dump, whose objects are from before time 0, may have left out the Service or its pods.
bool isSurelyDown(const ObjectSource& source, const MatchedWebhook& hook, bool hasService) {
    bool known = hook.configuration->meta.creationTime > sim::Time();
    for (const Kind kind : hasService ? workloadKinds() : std::vector{Kind::Service})
        source.forEach(kind, hook.service.ns,
                       [&](const Versioned& one) { known |= one->meta.name != "kubernetes"; });
    return known;
}

void checkWebhookService(const ObjectSource& source, const base::Json& json, MatchedWebhook& hook) {
    const base::Json& named = codec::at(json, "clientConfig", "service");
    if (named.is_null()) return;
    const std::string ns = codec::textAt(named, "namespace").str();
    const std::string name = codec::textAt(named, "name").str();
    const std::int64_t port = codec::numberAt(named, "port", 443);
    hook.service = {"Service", ns, name};
    hook.timeout = sim::seconds(codec::numberAt(json, "timeoutSeconds", 10));
    const Versioned service = source.find(Kind::Service, ns, name);
    std::string why = service ? whyNoRoute(readService(*service.object), name, port)
                              : "service \"" + name + "\" not found";
    if (why.empty() && !readService(*service.object).hasSelector()) return;
    if (why.empty()) hook.nodes = nodesOfReadyEndpoints(source, hook.service);
    if (hook.nodes.empty())
        hook.down = isSurelyDown(source, hook, bool(service)) ? Truth::Yes : Truth::Unknown;
    if (why.empty())
        why = hook.nodes.empty() ? "no endpoints available for service \"" + name + '"'
                                 : "context deadline exceeded";
    const Text path = codec::textAt(named, "path");
    hook.failure = internalError(
        "failed calling webhook \"" + hook.name + "\": failed to call webhook: Post \"https://" +
        name + "." + ns + ".svc:" + std::to_string(port) + (path.empty() ? "/" : path.str()) +
        "?timeout=" + std::to_string(hook.timeout.wholeSeconds()) + "s\": " + why);
}

std::vector<std::string> groupsOfSender(const Request& request) {
    if (request.user) return request.user->groups;
    if (request.userAgent == "kubelet") return {"system:nodes", "system:authenticated"};
    if (request.userAgent == "kubectl" || !request.fieldManager.empty())
        return authorization::administrator().groups;
    return {};
}

} // namespace

bool WebhookRequest::hasOwnBody() const {
    return base::isListed(subresource,
                          "attach binding eviction exec portforward proxy scale token");
}

Truth matchesCriteria(const ObjectSource& source, const base::Json& criteria,
                      const WebhookRequest& request) {
    const std::vector<std::string> versions =
        versionsToMatch(source, request, codec::textAt(criteria, "matchPolicy") == "Exact");
    const auto matches = [&](const base::Json& rule) {
        return matchesRule(rule, request, versions);
    };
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

std::vector<MatchedWebhook> webhooksOfWrite(const ObjectSource& source, const Request& request,
                                            const Object& object, const Object* oldObject,
                                            sim::Time now) {
    const bool deletes = request.verb == Verb::Delete || request.verb == Verb::DeleteCollection;
    const char* operation = deletes                                      ? "DELETE"
                            : request.verb == Verb::Create || !oldObject ? "CREATE"
                                                                         : "UPDATE";
    const auto installs = [&](const MatchedWebhook& hook) {
        const sim::Time since = hook.configuration->meta.creationTime;
        if (since <= sim::Time() || now > since + webhookInstallTime) return false;
        // Of those who apply, only the model's own kubectl names no manager.
        if (request.userAgent == "kubectl")
            return request.fieldManager.empty() && !deletes && request.sub == Subresource::None;
        const Versioned service = source.find(Kind::Service, hook.service.ns, hook.service.name);
        return object.meta.ns == hook.service.ns && service &&
               readService(*service.object).selects(object.meta.labels);
    };
    std::vector<MatchedWebhook> called =
        webhooksFor(source, {object, operation, text(request.sub), oldObject, request.apiVersion,
                             groupsOfSender(request)});
    std::erase_if(called, [&](const MatchedWebhook& hook) {
        return hook.matches != Truth::Yes || installs(hook);
    });
    return called;
}

WebhookAnswers answersOf(const std::vector<MatchedWebhook>& called,
                         const std::function<bool(const Text& node)>& reaches) {
    WebhookAnswers answers;
    // Mutating webhooks are called one after the other, and then the validating ones all at once.
    sim::Duration ofMutating;
    for (const MatchedWebhook& hook : called) {
        const bool timesOut = !hook.nodes.empty() && std::ranges::none_of(hook.nodes, reaches);
        if (!timesOut && hook.down != Truth::Yes) continue;
        if (timesOut) answers.wait = std::max(answers.wait, ofMutating + hook.timeout);
        if (hook.mutates()) ofMutating = answers.wait;
        if (timesOut || hook.failsClosed) answers.silent = hook.name;
        if (!hook.failsClosed) continue;
        answers.failure = hook.failure;
        break;
    }
    return answers;
}

} // namespace maqueta::api::admission
