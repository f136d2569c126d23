// Each caller is what it is: a pod, a machine, an Ingress controller or the API server.
#include "base/strings.h"
#include "stories/pods/street.h"
#include "test_program.h"

using namespace maqueta;

class CallersTest : public QObject {
    Q_OBJECT

    // Two pods on worker-1 (10.0.0.21) tell who has called them. The terminal is 10.0.0.2.
    static constexpr const char* objects = R"(
{apiVersion: v1, kind: Pod, metadata: {name: tool},
 spec: {nodeName: worker-2, containers: [{name: c, image: "shop/tool:1"}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: who},
 spec: {replicas: 2, selector: {matchLabels: {app: who}}, template: {metadata: {labels: {app: who}},
   spec: {nodeName: worker-1, containers: [{name: c, image: traefik/whoami}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: any},
 spec: {type: NodePort, selector: {app: who}, ports: [{port: 80, nodePort: 30001}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: local},
 spec: {type: NodePort, selector: {app: who}, ports: [{port: 80, nodePort: 30002}],
   externalTrafficPolicy: Local, internalTrafficPolicy: Local, sessionAffinity: ClientIP}})";
    static constexpr const char* ingress = R"(
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: site},
 spec: {rules: [{host: site.test, http: {paths: [{path: /, pathType: Prefix,
   backend: {service: {name: local, port: {number: 80}}}}]}}]}})";
    static constexpr const char* terminal = "node/kubectl";

    static cluster::RequestEvent eventOf(const tests::Street& street, cluster::Question question) {
        const auto request = street.picture().request;
        return request.empty() ? cluster::RequestEvent::None : request.back()[question].event;
    }

private Q_SLOTS:
    void aMachineDoesNotKnowTheNamesOfServices() {
        tests::Street street(objects);
        for (const char* machine : {terminal, "node/worker-3"})
            street.expect("curl -sS any.default.svc.cluster.local", "Could not resolve", machine);
        street.expect("curl -sS any", "Hostname: who");
    }

    // The results are those of the tutorial "Using Source IP".
    void onlyThePolicyLocalKeepsTheSourceAddress() {
        tests::Street street(objects);
        street.expect("curl -s worker-1:30001", R"(RemoteAddr: 10\.0\.0\.21:)", terminal);
        street.expect("curl -s worker-2:30001", R"(RemoteAddr: 10\.0\.0\.22:)", terminal);
        street.expect("curl -s worker-1:30002", R"(RemoteAddr: 10\.0\.0\.2:)", terminal);
        street.expect("curl -sS -m 3 worker-2:30002", "timed out", terminal);
        street.expect("curl -s any | grep -c \"RemoteAddr: $(hostname -i):\"", "^1");
    }

    void aPolicySeesTheNodeThatHasPassedARequestOn() {
        tests::Street street(objects);
        street.policy("podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.0.0.22/32}}]}]");
        street.expect("curl -s worker-2:30001", "Hostname: who", terminal);
        street.expect("curl -sS -m 3 worker-3:30001", "timed out", terminal);
    }

    void anIngressControllerPicksTheEndpointItself() {
        tests::Street street(std::string(objects) + "\n---" + ingress + R"(
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: door},
 spec: {selector: {matchLabels: {app: door}}, template: {metadata: {labels: {app: door}},
   spec: {nodeName: worker-3, containers: [{name: c, image: "ingress-nginx/controller:v1.12.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: door},
 spec: {selector: {app: door}, ports: [{port: 80}]}})");
        street.expect("for i in $(seq 12); do curl -s -H 'Host: site.test' door | grep Hostname; "
                      "done | sort -u | wc -l",
                      "^2\n");
        QCOMPARE(eventOf(street, cluster::Question::Which), cluster::RequestEvent::PickedByProxy);
    }

    void anIngressWithoutAControllerAnswersAndIsMarked() {
        tests::Street street(std::string(objects) + "\n---" +
                             base::replaced(ingress, "local", "any"));
        street.expect("curl -s -H 'Host: site.test' 198.18.0.1", "Hostname: who", terminal);
        QVERIFY(street.picture().routers.front().lacksController);
        QVERIFY(street.picture().request.front().rule.lacksController);
    }

    void requestsThroughKubectlAreFollowed() {
        using Way = cluster::ConnectToPod::Way;
        tests::Street street(objects);
        const std::string pod = street.picture().pods[1].name;

        street.get({.way = Way::PortForward, .pod = pod, .port = 80});
        street.run(sim::seconds(1));
        QCOMPARE(eventOf(street, cluster::Question::Where), cluster::RequestEvent::PortForward);
        QCOMPARE(street.picture().request.front().toPod, pod);

        street.get({.way = Way::Proxy, .to = "service/default/any"});
        street.run(sim::seconds(1));
        QCOMPARE(eventOf(street, cluster::Question::Where), cluster::RequestEvent::ApiProxy);
        QCOMPARE(eventOf(street, cluster::Question::Back), cluster::RequestEvent::Answered);
    }

    void aLoopIsFollowedOnceWhateverIsTypedElsewhere() {
        tests::Street street(objects);
        street.start("while true; do curl -s any; sleep 1; done");
        street.run(sim::milliseconds(500));
        const auto ofFirstRequest = street.stepsTold();
        QVERIFY(ofFirstRequest > 0);

        street.expect("echo hello", "hello", terminal);
        street.run(sim::seconds(30));
        QCOMPARE(street.stepsTold(), ofFirstRequest);
    }
};

MAQUETA_TEST(CallersTest)
#include "callers_test.moc"
