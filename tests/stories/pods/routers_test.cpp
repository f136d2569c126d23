// Requests find their Service through Ingress controllers, Gateways, load balancers and zones.
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "application/editing/new_object.h"
#include "application/wiring/wire.h"
#include "diagram/layout/layout.h"
#include "stories/editing/editing_story.h"
#include "stories/pods/street.h"
#include "test_program.h"

using namespace maqueta;

namespace {

// Each server answers with its name, the request's line and its headers.
std::string echoingServer(const char* name, const char* ns = "default") {
    return QStringLiteral(R"(
---
{apiVersion: v1, kind: Pod, metadata: {name: %1, namespace: %2, labels: {app: %1}},
 spec: {containers: [{name: c, image: traefik/whoami, ports: [{containerPort: 80}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: %1, namespace: %2},
 spec: {type: NodePort, selector: {app: %1}, ports: [{name: web, port: 80}]}})")
        .arg(name, ns)
        .toStdString();
}

std::string blueAndGreen() {
    return R"({apiVersion: v1, kind: Pod, metadata: {name: tool},
 spec: {nodeName: worker-2, containers: [{name: c, image: "shop/tool:1"}]}})" +
           echoingServer("blue") + echoingServer("green");
}

constexpr const char* nginxDoor = R"(
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx},
 spec: {controller: k8s.io/ingress-nginx}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: door},
 spec: {selector: {matchLabels: {app: door}}, template: {metadata: {labels: {app: door}},
   spec: {containers: [{name: c, image: "example.com/ingress-nginx/controller:v1.12.0",
     ports: [{containerPort: 80}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: door},
 spec: {selector: {app: door}, ports: [{port: 80}]}})";

std::string ingressTo(const char* service, const char* host, const char* path, QString notes = {},
                      const char* className = "nginx") {
    return QStringLiteral(R"(
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: %5.%3, annotations: {%1}},
 spec: {ingressClassName: %2, rules: [{host: %3, http: {paths: [{path: "%4",
   pathType: ImplementationSpecific, backend: {service: {name: %5, port: {name: web}}}}]}}]}})")
        .arg(notes.replace('@', "nginx.ingress.kubernetes.io/"), className, host, path, service)
        .toStdString();
}

constexpr const char* gatewayWithRoutes = R"(
{apiVersion: v1, kind: Namespace, metadata: {name: far}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: edge},
 spec: {gatewayClassName: maqueta, listeners: [{name: http, port: 80, protocol: HTTP},
   {name: wild, port: 8080, protocol: HTTP, hostname: "*.wild.test"}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop},
 spec: {parentRefs: [{name: edge}], hostnames: [shop.test, a.b.wild.test], rules: [
   {backendRefs: [{name: blue, port: 80, weight: 90}, {name: green, port: 80, weight: 10}]},
   {matches: [{path: {value: /a}}], backendRefs: [{name: blue, port: 80}]},
   {matches: [{path: {type: Exact, value: /a}}, {path: {value: /a}, method: POST},
              {path: {value: /a}, headers: [{name: Env, value: new}]},
              {path: {value: /a}, queryParams: [{name: v, type: RegularExpression, value: "2+"}]}],
    backendRefs: [{name: green, port: 80}]},
   {matches: [{path: {value: /old}}], backendRefs: [{name: blue, port: 80}], filters: [
     {type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}}},
     {type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Via, value: edge}]}}]},
   {matches: [{path: {value: /away}}],
    filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]},
   {matches: [{path: {value: /far}}], backendRefs: [{name: red, namespace: far, port: 80}]}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: guest, namespace: far},
 spec: {parentRefs: [{name: edge, namespace: default}], hostnames: [guest.test],
   rules: [{backendRefs: [{name: red, port: 80}]}]}})";

cluster::VisitorsPicture visitsTo(tests::Story& story, const std::string& to) {
    story.act(cluster::SetVisitors{.name = to, .to = to, .perSecond = 50});
    story.run(sim::seconds(20));
    cluster::VisitorsPicture seen = story.picture().visitors.back();
    story.act(cluster::SetVisitors{.name = to, .to = to, .perSecond = 0});
    return seen;
}

// The pod green is silent, so its share is the share that fails.
void expectOneInTenAtGreen(tests::Story& story, const std::string& to) {
    story.act(cluster::Misbehave{.ns = "default",
                                 .pod = "green",
                                 .workload = {},
                                 .container = {},
                                 .how = cluster::Misbehave::How::Silent});
    const cluster::VisitorsPicture seen = visitsTo(story, to);
    const std::int64_t failed = seen.refused + seen.timedOut;
    QVERIFY2(seen.sent > 800 && failed > seen.sent / 20 && failed < seen.sent / 7,
             qPrintable(QStringLiteral("%1 of %2").arg(failed).arg(seen.sent)));
}

std::string statusAddress(const tests::Story& story, api::Kind kind, const char* name) {
    const api::ClusterView view = story.world().storeRoot();
    return view.get(kind, "default", name)
        ->rest->value.value(base::Json::json_pointer("/status/loadBalancer/ingress/0/ip"), "");
}

QString problemsOf(const tests::Story& story) {
    std::string all;
    const auto graph = application::GraphMaker().make(story.world().storeRoot(), {});
    for (const application::Problem& problem : graph->problems) all += problem.title.text() + ';';
    return QString::fromStdString(all);
}

} // namespace

class RoutersStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ingressNginxReadsClassesPatternsAndCanaries() {
        tests::Street story(
            blueAndGreen() + nginxDoor + ingressTo("blue", "shop.test", "/") +
            ingressTo("green", "shop.test", "/",
                      "@canary: 'true', @canary-weight: '10', @canary-by-header: Try") +
            ingressTo("green", "lone.test", "/", "@canary: 'true', @canary-weight: '100'") +
            ingressTo("blue", "api.test", "/api(/|$)(.*)", "@rewrite-target: /v1/$2") +
            ingressTo("green", "api.test", "/img/[0-9]+") +
            ingressTo("blue", "moved.test", "/", "@permanent-redirect: 'http://shop.test/'") +
            ingressTo("blue", "none.test", "/", {}, "null") +
            ingressTo("blue", "other.test", "/", {}, "traefik"));
        const std::pair<const char*, const char*> rows[] = {
            {"-H 'Try: always' -H 'Host: shop.test' door", "Hostname: green"},
            {"-H 'Try: never' -H 'Host: shop.test' door", "Hostname: blue"},
            {"-H 'Host: api.test' 'door/API/items?a=1'", "Hostname: blue.*GET /v1/items\\?a=1 "},
            {"-H 'Host: api.test' door/img/12.png", "Hostname: green"},
            {"-H 'Host: api.test' door/apis", " 404 "},
            {"-H 'Host: moved.test' door/x", " 301 .*Location: http://shop.test/"},
            {"-H 'Host: lone.test' door", " 404 "},
            {"-H 'Host: none.test' door", " 404 "},
            {"-H 'Host: other.test' door", " 404 "}};
        for (const auto& [asked, answer] : rows)
            story.expect(std::string("curl -si ") + asked, answer);
        QCOMPARE(problemsOf(story), "No controller;No controller;No main Ingress;");
        expectOneInTenAtGreen(story, "ingress/shop.test/");
    }

    void balancersAndServedIngressesGetAddressesThatAnswer() {
        using api::Kind;
        tests::Street story(blueAndGreen() + ingressTo("blue", "a.test", "/") +
                            ingressTo("blue", "b.test", "/", {}, "traefik"));
        QCOMPARE(statusAddress(story, Kind::Ingress, "blue.b.test"), "198.18.0.1");
        story.expect("curl -s -H 'Host: b.test' 198.18.0.1; curl -s 198.18.0.1", "blue.*404 Not");
        story.apply(
            base::replaced(nginxDoor, "{selector: {app", "{type: LoadBalancer, selector: {app"));
        story.apply(base::replaced(echoingServer("red"), "NodePort", "LoadBalancer"));
        story.run(sim::seconds(30));
        QCOMPARE(statusAddress(story, Kind::Service, "red"), "198.18.0.3");
        QCOMPARE(statusAddress(story, Kind::Ingress, "blue.a.test"), "198.18.0.2");
        QCOMPARE(statusAddress(story, Kind::Ingress, "blue.b.test"), "");
        story.expect("curl -s -H 'Host: a.test' 198.18.0.2; curl -s 198.18.0.3", "blue.*: red");
    }

    void aControllerRoutesOnItsHostPortAndThroughAForwardedPort() {
        tests::Street story(
            blueAndGreen() +
            base::replaced(ingressTo("blue", "any", "/shop", {}, "traefik"), "host: any,", ""));
        story.expect("curl -s blue", "blue");
        story.apply(R"({apiVersion: apps/v1, kind: DaemonSet, metadata: {name: door},
 spec: {selector: {matchLabels: {app: door}}, template: {metadata: {labels: {app: door}}, spec: {
   containers: [{name: c, image: "traefik:v3", ports: [{containerPort: 81, hostPort: 80}]}]}}}})");
        story.run(sim::seconds(30));
        std::string pod, node;
        api::forEachObject(story.world().storeRoot().table, api::Kind::Pod, "default",
                           [&](const api::Object& one) {
                               if (!one.meta.name.view().starts_with("door")) return;
                               pod = one.meta.name.str();
                               node = api::objectAs<api::Pod>(one).status.hostIp.str();
                           });
        story.expect("curl -s " + node + "/shop; curl -s " + node, "Hostname: blue.*404 Not");
        QVERIFY(base::contains(story.get({.pod = pod, .port = 81}, "/shop").bytes, ": blue"));
        QVERIFY(base::contains(story.get({.pod = pod, .port = 81}).bytes, "404 Not"));
    }

    void aGatewayFollowsTheMostPreciseRuleOfItsRoutes() {
        tests::Street story(blueAndGreen());
        const application::Graph none;
        cluster::EditObjects first = application::newObject("Gateway", {}, none);
        application::addDefinitions(first, none);
        story.act(first);
        story.run(sim::seconds(2));
        story.apply(gatewayWithRoutes + echoingServer("red", "far"));
        story.run(sim::seconds(30));
        const std::pair<const char*, const char*> rows[] = {
            {"/a/b", "Hostname: blue"},
            {"/a", "Hostname: green"},
            {"/a/b -d x", "Hostname: green"},
            {"/a/b -H 'env: new'", "Hostname: green"},
            {"/a/b?v=22", "Hostname: green"},
            {"/a/b?v=23", "Hostname: blue"},
            {"/old/cart", "GET /new/cart .*Via: edge"},
            {"/away/x", " 301 .*Location: https://shop.test/away/x"},
            {"/far", " 500 "},
            {":8080/a", " 404 "},
            {":81/a", "^7$"}};
        for (const auto& [asked, answer] : rows)
            story.expect(std::string("curl -siH 'Host: shop.test' 192.0.2.101") + asked, answer);
        story.expect("curl -siH 'Host: a.b.wild.test' 192.0.2.101:8080/a", "Hostname: green");
        story.expect("curl -siH 'Host: guest.test' 192.0.2.101", " 404 ");
        QCOMPARE(problemsOf(story), "It may not use red;edge does not take it;");
        const diagram::Layout layout = diagram::layoutOf(
            story.picture(), {}, application::GraphMaker().make(story.world().storeRoot(), {}));
        QStringList names;
        for (const diagram::DrawnShape& shape : layout.shapes.shapes)
            if (!shape.spoken.empty()) names << shape.object.name.c_str();
        names.sort();
        QCOMPARE(names.join(' '), "blue edge green guest red shop");

        story.apply(R"({apiVersion: gateway.networking.k8s.io/v1beta1, kind: ReferenceGrant,
            metadata: {name: shop, namespace: far}, spec: {to: [{group: "", kind: Service}],
            from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]}})");
        story.expect("curl -siH 'Host: shop.test' 192.0.2.101/far", "Hostname: red");

        story.act(cluster::SendRequest{.pod = {}, .workload = {}, .to = "ingress/shop.test/a"});
        story.run(sim::seconds(1));
        const cluster::RequestLeg leg = story.picture().request.at(0);
        QCOMPARE(leg.routers.size(), std::size_t{2});
        QCOMPARE(leg[cluster::Question::Where].says.text(), "the route shop leads to green");
        expectOneInTenAtGreen(story, "ingress/shop.test/");
    }

    void theStatusOfARouteSaysWhatBecameOfIt() {
        tests::EditingStory story;
        QCOMPARE(story.edit(application::wireNew(story.graph(), "Gateway", {}).act), "");
        story.open(gatewayWithRoutes);
        QCOMPARE(story.live("Gateway", "edge", "/status/listeners/1/attachedRoutes"), "1");
        QCOMPARE(story.live("HTTPRoute", "shop", "/status/parents/0/conditions/1/reason"),
                 R"("BackendNotFound")");
        QCOMPARE(story.live("HTTPRoute", "guest", "/status/parents/0/conditions/0/reason"),
                 R"("NotAllowedByListeners")");
    }

    void aDefinitionWithoutTheSubresourceGetsOneStatusAndUnknownFiltersARemark() {
        tests::EditingStory story;
        cluster::EditObjects act = application::wireNew(story.graph(), "Gateway", {}).act;
        for (cluster::ObjectEdit& edit : act.edits)
            if (edit.after["spec"].contains("versions"))
                for (base::Json& version : edit.after["spec"]["versions"])
                    version.erase("subresources");
        QCOMPARE(story.edit(act), "");
        story.run(sim::seconds(10));
        QCOMPARE(story.live("Gateway", "edge", "/status/addresses/0/value"), R"("192.0.2.101")");
        QCOMPARE(story.live("Gateway", "edge", "/metadata/generation"), "2");
        base::Json route = application::newObject("HTTPRoute", {}, {}).edits.front().after;
        route["spec"]["rules"][0]["filters"][0]["type"] = "RequestMirror";
        QCOMPARE(api::remarksOn(route).at(0).says.text(), "the Gateway passes over this");
    }

    void aGatewayOnAWorkloadBringsAllThatVisitorsNeedAndASecondArrowMakesACanary() {
        tests::EditingStory story;
        const auto send = [&](const application::Wire& wire) {
            const std::string refusal = wire ? story.edit(wire.act) : wire.says.text();
            if (!refusal.empty()) QTest::qFail(refusal.c_str(), __FILE__, __LINE__);
            story.run(sim::seconds(1));
            return wire.made;
        };
        const auto drop = [&](const char* kind, const application::ObjectId& onto = {}) {
            return send(application::wireNew(story.graph(), kind, onto));
        };
        const application::ObjectId route = drop("Gateway", drop("Deployment"));
        const application::ObjectId next = drop("Service", drop("Deployment"));
        send(application::wire(story.graph(), route, next));
        story.run(sim::seconds(30));
        QCOMPARE(problemsOf(story), "");
        const auto lines = story.picture().router("HTTPRoute", "default", route.name)->lines;
        QVERIFY(lines.size() == 2 && lines[0].percent == 90 && lines[1].percent == 10);
        const std::string aim = "ingress/" + route.name + ".example.com/";
        QVERIFY(visitsTo(story, aim).answered > 800);

        const application::ObjectId gateway = application::drawnId("Gateway", "default", "edge");
        send(application::unwire(story.graph(), gateway, route));
        QCOMPARE(problemsOf(story), "No Gateway;");
        QCOMPARE(
            story.edit(story.graph().problems.at(0).remedy.value_or(application::Remedy()).act),
            "");
        QCOMPARE(problemsOf(story), "");
    }

    void kubeProxyHonoursLocalPoliciesZonesAndExternalAddresses() {
        tests::Street story(blueAndGreen() + R"(
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: all},
 spec: {selector: {matchLabels: {app: all}}, template: {metadata: {labels: {app: all}},
   spec: {containers: [{name: c, image: "shop/all:1", ports: [{containerPort: 80}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: close},
 spec: {selector: {app: all}, ports: [{port: 80}], trafficDistribution: PreferClose}}
---
{apiVersion: v1, kind: Service,
 metadata: {name: auto, annotations: {service.kubernetes.io/topology-mode: Auto}},
 spec: {selector: {app: all}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: local}, spec: {type: LoadBalancer,
 externalTrafficPolicy: Local, externalIPs: [10.0.0.21], selector: {app: blue},
 ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: each},
 spec: {clusterIP: None, selector: {app: blue}, ports: [{port: 80}]}})");
        for (const char* service : {"close", "auto"}) {
            std::set<std::string> nodes;
            for (int i = 0; i < 20; ++i) {
                story.act(cluster::SendRequest{.pod = "tool", .workload = {}, .to = service});
                story.run(sim::seconds(1));
                nodes.insert(story.picture().request.at(0).toNode);
            }
            QVERIFY2((nodes == std::set<std::string>{"worker-2", "worker-4"}), service);
        }
        const cluster::VisitorsPicture seen = visitsTo(story, "service/default/local");
        QVERIFY(seen.answered > 800 && seen.timedOut + seen.refused == 0);
        story.expect("curl -s 10.0.0.21", "Hostname: blue");
        std::string dashed = story.picture().pod("default", "blue")->ip;
        std::ranges::replace(dashed, '.', '-');
        story.expect("curl -s " + dashed + ".each", "Hostname: blue");
    }
};

MAQUETA_TEST(RoutersStory)
#include "routers_test.moc"
