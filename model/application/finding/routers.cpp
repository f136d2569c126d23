// Finds the controller that serves a router's rules, and reports routers that have none.
#include "api/kinds/network/gateway_objects.h"
#include "api/walk.h"
#include "application/finding/remedies.h"
#include "traffic/http/ingress_controller.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

std::vector<const Entry*> routersOf(const Findings& findings) {
    std::vector<const Entry*> routers;
    for (const auto& [id, entry] : findings.entries())
        if (entry.node.as<Router>()) routers.push_back(&entry);
    return routers;
}

// Gateways, classes and controllers usually come with the cluster, not with the application.
Problem uncertain(Problem problem) {
    problem.certain = false;
    return problem;
}

Problem unserved(const Entry& router, const char* title, const char* why,
                 base::SentenceFields fields = {}) {
    const ObjectId& id = router.node.id;
    fields.insert(fields.end(), {{"ownKind", id.kind}, {"own", id.name}});
    Problem problem{Problem::Kind::Unserved, id};
    problem.title = {title, fields};
    problem.details = {{why, fields}};
    problem.message = {MAQUETA_TEXT("Application", "{ownKind} {own} loses requests. {why}"),
                       fields,
                       {{"why", problem.details.front()}}};
    return problem;
}

void findGatewaysOf(Findings& findings, const Entry& route, const std::vector<const Entry*>& all) {
    const auto& wanted = route.node.as<Router>()->gateways;
    for (const Router::Parent& parent : wanted)
        if (const ObjectId id = drawnId("Gateway", parent.ns, parent.name); !findings.find(id))
            findings.add(uncertain(missing(Problem::Kind::Unserved, route.node.id, id)),
                         creating(id, {}));
    if (!wanted.empty()) return;
    const auto near = std::ranges::find_if(all, [&](const Entry* other) {
        return other->node.id.kind == "Gateway" && other->node.id.ns == route.node.id.ns;
    });
    findings.add(unserved(route, MAQUETA_TEXT("Application", "No Gateway"),
                          MAQUETA_TEXT("Application", "It names none in parentRefs.")),
                 near == all.end()
                     ? nullptr
                     : wiringUp(pointItAt((*near)->node.id.name), (*near)->node.id, route.node.id));
}

// Returns a class that a controller serves, or an empty name.
std::string servedClassOf(const std::vector<traffic::IngressController>& controllers,
                          const store::Table& cluster) {
    std::string found;
    api::forEachObject(cluster, api::Kind::IngressClass, {}, [&](const api::Object& object) {
        if (found.empty() && std::ranges::any_of(controllers, [&](const auto& controller) {
                return controller.servesClass(object);
            }))
            found = object.meta.name.str();
    });
    return found.empty() ? controllers.front().className : found;
}

void checkIngress(Findings& findings, const Entry& ingress,
                  const std::vector<traffic::IngressController>& controllers,
                  const store::Table& cluster) {
    const auto serves = [&](const auto& one) { return one.serves(*ingress.object, cluster); };
    if (controllers.empty() || std::ranges::any_of(controllers, serves)) return;
    const std::string asked = traffic::classOf(*ingress.object).str();
    const std::string served = servedClassOf(controllers, cluster);
    findings.add(
        uncertain(unserved(
            ingress, MAQUETA_TEXT("Application", "No controller"),
            asked.empty()
                ? MAQUETA_TEXT("Application", "It names no class, so it is ignored.")
                : MAQUETA_TEXT("Application", "No controller here serves its class {name}."),
            {{"name", asked}})),
        served.empty() || served == asked
            ? nullptr
            : writing({MAQUETA_TEXT("Application", "Use the class {name}"), {{"name", served}}},
                      ingress, "/spec/ingressClassName", served));
}

void checkGateway(Findings& findings, const Entry& gateway, const api::gateway::Objects& objects) {
    if (objects.isServed(*gateway.object)) return;
    const std::string asked = api::gateway::readGateway(*gateway.object).gatewayClassName.str();
    const auto& classes = objects.all(api::gateway::Kind::GatewayClass);
    const ObjectId id = drawnId("GatewayClass", {}, asked);
    const std::string other = classes.empty() ? "" : classes.front()->meta.name.str();
    findings.add(uncertain(unserved(gateway, MAQUETA_TEXT("Application", "No controller"),
                                    MAQUETA_TEXT("Application", "There is no GatewayClass {name}."),
                                    {{"name", asked}})),
                 other.empty() ? creating(id, {})
                               : writing({MAQUETA_TEXT("Application", "Use the class {name}"),
                                          {{"name", other}}},
                                         gateway, "/spec/gatewayClassName", other));
}

void checkRoute(Findings& findings, const Entry& route, const api::gateway::Objects& objects) {
    const api::gateway::HttpRoute& read = api::gateway::readHttpRoute(*route.object);
    for (const api::gateway::ParentReference& parent : read.parentRefs) {
        const api::gateway::RouteAcceptance verdict = objects.judge(*route.object, parent);
        if (!verdict.gateway || !verdict.attachments.empty()) continue;
        const char* why =
            verdict.reason == "NoMatchingParent"
                ? MAQUETA_TEXT("Application", "{name} has no such listener.")
            : verdict.reason == "NotAllowedByListeners"
                ? MAQUETA_TEXT("Application", "The allowedRoutes of {name} leave it out.")
                : MAQUETA_TEXT("Application", "No listener of {name} has its hosts.");
        findings.add(unserved(route, MAQUETA_TEXT("Application", "{name} does not take it"), why,
                              {{"name", parent.name.str()}}));
    }
    for (const api::gateway::Rule& rule : read.rules)
        for (const api::gateway::BackendReference& backend : rule.backendRefs)
            if (!objects.permits(*route.object, backend))
                findings.add(unserved(
                    route, MAQUETA_TEXT("Application", "It may not use {name}"),
                    MAQUETA_TEXT("Application", "The namespace {ns} has no ReferenceGrant for it."),
                    {{"name", backend.name.str()}, {"ns", backend.ns.str()}}));
}

} // namespace

void findFronts(Findings& findings) {
    const std::vector<const Entry*> all = routersOf(findings);
    for (const Entry* entry : all) {
        const Router& router = *entry->node.as<Router>();
        if (router.kind == "HTTPRoute")
            findGatewaysOf(findings, *entry, all);
        else if (!router.canary)
            continue;
        bool any = false;
        for (const Entry* front : all) {
            if (!router.standsBehind(*front->node.as<Router>())) continue;
            findings.add(Edge{EdgeType::Routes, front->node.id, entry->node.id});
            any = true;
        }
        if (router.canary && !any)
            findings.add(unserved(
                *entry, MAQUETA_TEXT("Application", "No main Ingress"),
                MAQUETA_TEXT("Application", "A canary needs one with its host and path.")));
    }
}

void findUnserved(Findings& findings, const store::Table& cluster) {
    const std::vector<const Entry*> all = routersOf(findings);
    if (all.empty()) return;
    const auto controllers = traffic::ingressControllersOf(cluster);
    const api::gateway::Objects objects(cluster);
    for (const Entry* entry : all) {
        const std::string& kind = entry->node.id.kind;
        if (kind == "Ingress") checkIngress(findings, *entry, controllers, cluster);
        if (kind == "Gateway") checkGateway(findings, *entry, objects);
        if (kind == "HTTPRoute") checkRoute(findings, *entry, objects);
    }
}

} // namespace maqueta::application::finding
