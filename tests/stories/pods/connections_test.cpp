// Programs in pods, and people at their computers, connect to what runs in the cluster.
#include "stories/pods/street.h"
#include "test_program.h"

using namespace maqueta;
using Fate = shell::DialResult::Fate;
using Way = cluster::ConnectToPod::Way;

namespace {

constexpr const char* street = R"(
{apiVersion: v1, kind: Pod, metadata: {name: site, labels: {app: site}},
 spec: {nodeName: worker-2, hostname: one, subdomain: each, containers: [{name: c,
   image: "nginx:1.27", ports: [{containerPort: 8080}, {containerPort: 80, hostPort: 81}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: site},
 spec: {type: NodePort, clusterIP: 10.96.7.7, selector: {app: site},
   ports: [{name: web, port: 80, nodePort: 30080}, {name: wrong, port: 8080}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: each},
 spec: {clusterIP: None, selector: {app: site}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: hollow}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: far},
 spec: {type: ExternalName, externalName: example.com}}
---
{apiVersion: v1, kind: Pod, metadata: {name: own, labels: {app: own}},
 spec: {containers: [{name: c, image: "shop/own:1"}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: own},
 spec: {selector: {app: own}, ports: [{port: 80, targetPort: 3000}]}}
---
{apiVersion: v1, kind: Pod,
 metadata: {name: front, labels: {app: front}, annotations: {maqueta.dev/calls: hollow}},
 spec: {containers: [{name: c, image: "shop/front:1", ports: [{containerPort: 80}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: front},
 spec: {selector: {app: front}, ports: [{port: 80}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: door},
 spec: {selector: {matchLabels: {app: door}}, template: {metadata: {labels: {app: door}},
   spec: {containers: [{name: c, image: "shop/ingress:1", ports: [{containerPort: 80}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: door},
 spec: {type: LoadBalancer, selector: {app: door}, ports: [{port: 80}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress,
 metadata: {name: shop, annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}},
 spec: {rules: [{host: shop.example, http: {paths: [
   {path: /site, pathType: Prefix, backend: {service: {name: site, port: {number: 80}}}},
   {path: /wrong, pathType: Prefix, backend: {service: {name: site, port: {number: 8080}}}},
   {path: /hollow, pathType: Prefix, backend: {service: {name: hollow, port: {number: 80}}}}]}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: tool, labels: {app: tool}},
 spec: {nodeName: worker-1, hostAliases: [{ip: 10.96.7.7, hostnames: [old.example]}],
   containers: [{name: c, image: "shop/tool:1"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: host},
 spec: {hostNetwork: true, containers: [{name: c, image: "shop/tool:1"}]}}
)";

constexpr const char* welcome = "Welcome to nginx!.*0$";

} // namespace

class ConnectionsStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aProgramReachesWhatListens() {
        tests::Street story(street);
        const std::pair<const char*, const char*> rows[] = {
            {"wget -O- site", "^Connecting to site \\(10.96.7.7:80\\).*Welcome to nginx!.*0$"},
            {"curl -s old.example", welcome},
            {"curl -s one.each", welcome},
            {"curl -s 10.0.0.21:30080", welcome},
            {"curl -s 10.0.0.22:81", welcome},
            {"curl -s 10.0.0.22:82", "^7$"},
            {"curl -s site:8080", "^7$"},
            {"curl -s hollow", "^7$"},
            {"curl -s own", "shop/own:1.*0$"},
            {"curl -s localhost:1234", "shop/tool:1.*0$"},
            {"curl -sI front", "^HTTP/1.1 502"},
            {"curl -sH 'Host: shop.example' door/site", welcome},
            {"curl -sIH 'Host: shop.example' door/wrong", "^HTTP/1.1 502"},
            {"curl -sIH 'Host: shop.example' door/hollow", "^HTTP/1.1 503"},
            {"curl -sI door/site", "^HTTP/1.1 404"},
            {"curl -s https://example.com", "no internet.*0$"},
            {"curl -s far", "no internet.*0$"},
            {"curl -s site.defualt || curl -s shop.example || curl -s sight", "^6$"},
            {"nc -z kubernetes 443 && nc -z site 80 && ! nc -z site 8080", "^0$"},
            {"nslookup site", "Name:\tsite.default.svc.cluster.local\nAddress: 10.96.7.7\n\n0$"},
            {"nslookup old.example", "NXDOMAIN\n\n1$"},
            {"nslookup 10.96.7.7", "name = site.default.svc.cluster.local"},
            {"host far", "is an alias for example.com.\nexample.com has address"},
            {"dig +short site; dig +short +search SRV _web._tcp.site",
             "^0 100 80 site\\.[a-z.]+\n0$"},
            {"ping -c2 one.each && ping -c1 10.0.0.22", "2 packets received.*0$"},
            {"ping -c1 -W1 site", "100% packet loss\n1$"}};
        for (const auto& [script, pattern] : rows) story.expect(script, pattern);
        story.expect("nslookup site", "^Server:\t\t10.0.0.1\n.*NXDOMAIN", "host");
        story.expect("curl -s localhost", welcome, "site");
    }

    void whatIsDroppedGetsNoAnswer() {
        tests::Street story(street);
        story.policy("podSelector: {matchLabels: {app: site}}");
        story.expect("wget -qO- -T2 site", "^wget: download timed out\n1$");
        story.expect("curl -sS --connect-timeout 1 site",
                     "timed out after 100\\d milliseconds\n28$");
        QCOMPARE(story.get({.way = Way::PortForward, .pod = "site", .port = 80}).fate,
                 Fate::Answered);
        QCOMPARE(story.get({.way = Way::Proxy, .pod = "site", .port = 80}).fate, Fate::TimedOut);
        story.policy("podSelector: {matchLabels: {app: tool}}, policyTypes: [Egress]");
        story.expect("wget -qO- -T1 site", "^wget: bad address 'site'\n1$");
        story.policy("podSelector: {matchLabels: {app: tool}}, policyTypes: [Egress], "
                     "egress: [{to: [{namespaceSelector: {}}]}]");
        story.expect("curl -s site", welcome);
        story.expect("curl -sm2 example.com || curl -skm2 https://kubernetes", "^28$");
        story.act(cluster::Misbehave{"default", "site", {}, {}, cluster::Misbehave::How::Slow});
        story.expect("curl -sm2 site; echo $?; curl -s --connect-timeout 1 site",
                     "^28\n.*Welcome.*0$");
        story.act(cluster::PowerOff{"worker-2"});
        story.expect("curl -sm2 10.96.7.7", "^28$");
        story.run(sim::seconds(30));
        QVERIFY(story.world().exchanges().open.empty());
        QVERIFY(!story.world().exchanges().sweeps);
    }

    void aPersonConnectsInThreeWays() {
        tests::Street story(street);
        const auto welcomes = [](const shell::DialResult& result) {
            return result.bytes.find("Welcome to nginx!") != std::string::npos;
        };
        QVERIFY(welcomes(story.get({.way = Way::PortForward, .pod = "site", .port = 80})));
        QCOMPARE(story.get({.way = Way::PortForward, .pod = "site", .port = 8080}).fate,
                 Fate::Refused);
        QVERIFY(welcomes(story.get({.way = Way::Proxy, .pod = "site", .port = 80})));
        QVERIFY(welcomes(story.get({.way = Way::Proxy, .to = "service/default/site"})));
        QVERIFY(story.stepsTold() > 0);
        QVERIFY(welcomes(story.get({.way = Way::Outside, .to = "service/default/site"})));
        QCOMPARE(story.picture().request.front().toPod, "site");
        const cluster::ConnectToPod shop{.way = Way::Outside, .to = "ingress/shop.example"};
        QVERIFY(welcomes(story.get(shop, "/site")));
        QCOMPARE(story.picture().request.size(), std::size_t{2});
        QVERIFY(story.get(shop, "/attic").bytes.starts_with("HTTP/1.1 404"));
        QVERIFY(story.get(shop, "/hollow").bytes.starts_with("HTTP/1.1 503"));
        story.act(cluster::DeleteObject{"Service", "default", "door", {}});
        story.run(sim::seconds(5));
        QVERIFY(welcomes(story.get(shop, "/site")));
    }

    void whatVisitorsCostAddsToWhatAProgramUses() {
        tests::Street story(street);
        const auto used = [&] {
            return cluster::findPod(story.world(), "default", "site")
                .record->containers[0]
                .cpuMilli;
        };
        story.act(cluster::SetVisitors{.to = "service/default/site", .perSecond = 40});
        story.run(sim::seconds(12));
        QVERIFY(used() > 100 && used() < 400);
        story.start("while true; do :; done", "site");
        story.run(sim::seconds(6));
        QVERIFY(used() > 1100);
    }

    void onlyTheFirstRequestOfALoopIsFollowed() {
        tests::Street story(street);
        story.expect("wget -qO- site", welcome);
        QCOMPARE(story.stepsTold(), 4);
        const cluster::RequestLeg leg = story.picture().request.front();
        QCOMPARE(leg[cluster::Question::Where].says.text(), "DNS says 10.96.7.7");
        QCOMPARE(leg.pod + " asks " + leg.toPod, "tool asks site");
        story.start("while sleep 0.5; do wget -qO- site; done");
        story.run(sim::seconds(30));
        QCOMPARE(story.stepsTold(), 4 + 4);
    }

    void aServerSharesTheLoadOfABusyClientOnly() {
        for (const std::string pause : {"", "sleep 1;"}) {
            tests::Street story(street);
            story.start("while true; do wget -qO /dev/null site; " + pause + " done");
            story.run(sim::minutes(1));
            const int used =
                cluster::findPod(story.world(), "default", "site").record->containers[0].cpuMilli;
            QVERIFY2(pause.empty() ? used > 50 && used < 300 : used < 10,
                     std::to_string(used).c_str());
        }
    }
};

MAQUETA_TEST(ConnectionsStory)
#include "connections_test.moc"
