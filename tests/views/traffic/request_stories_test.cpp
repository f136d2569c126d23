// Every way of a request is told step by step, and a failure ends with its cause and its fix.
#include "api/serving/presence.h"
#include "api/view/cluster_view.h"
#include "test_program.h"
#include "tests/views/traffic/request_stage.h"

using namespace maqueta;

class RequestStoriesTest : public QObject {
    Q_OBJECT

    using Stage = tests::RequestStage;
    using Events = std::vector<cluster::RequestEvent>;
    using enum cluster::RequestEvent;

    static std::string clientAndServer() {
        return Stage::pods("client", 1, "nodeName: worker-1") +
               Stage::pods("db", 2, "nodeName: worker-2") + tests::graphs::service("db");
    }

    static std::string serviceOfDb(const std::string& name, const std::string& spec) {
        return tests::graphs::object("v1", "Service", name,
                                     "spec: {selector: {app: db}, " + spec + "}");
    }

    // The story begins with these steps.
    static void expect(Stage& stage, const char* from, const std::string& to, const Events& events,
                       const char* conclusion) {
        const auto told = stage.send(from, to);
        QVERIFY2(stage.conclusion().contains(conclusion),
                 qPrintable(to.c_str() + (": " + stage.conclusion())));
        QVERIFY2(told->steps.size() >= events.size(), to.c_str());
        for (std::size_t i = 0; i < events.size(); ++i)
            QVERIFY2(requestEventOf(*told->steps[i]->beat) == events[i],
                     told->steps[i]->says.text().c_str());
    }

private Q_SLOTS:
    void eachTypeOfServiceHasItsWay() {
        Stage stage(2);
        stage.apply(clientAndServer() +
                    serviceOfDb("bare", "clusterIP: None, ports: [{port: 80}]") +
                    serviceOfDb("port", "type: NodePort, ports: [{port: 80}]") +
                    serviceOfDb("public", "type: LoadBalancer, ports: [{port: 80}]") +
                    serviceOfDb("bank", "type: ExternalName, externalName: bank.example.com"));

        expect(stage, "client", "db", {ServiceName, Picked, Crosses, Arrives}, "db answers");
        expect(stage, "db", "db", {ServiceName, Picked, StaysOnNode, Arrives}, "db answers");
        expect(stage, "client", "bare", {HeadlessName, NoRuleNeeded, Crosses, Arrives},
               "db answers");
        expect(stage, "client", "bank", {ExternalName, NoRuleNeeded, LeavesCluster}, "answers");
        expect(stage, "", "service/default/port", {NodePort, Picked}, "db answers");
        expect(stage, "", "service/default/public", {LoadBalancer, Picked}, "db answers");
    }

    void anIngressNamesTheRuleThatMatched() {
        Stage stage(2);
        stage.apply(clientAndServer() +
                    tests::graphs::object("networking.k8s.io/v1", "Ingress", "door",
                                          "spec: {rules: [{host: a.example, http: {paths: ["
                                          "{path: /db, pathType: Prefix, backend: {service: {name: "
                                          "db, port: {number: 80}}}}, "
                                          "{path: /old, pathType: Prefix, backend: {service: "
                                          "{name: gone, port: {number: 80}}}}]}}]}"));

        expect(stage, "", "ingress/a.example/db/1", {RouterRule, Picked}, "db answers");
        QCOMPARE(stage.lastStory()->steps[0]->why.text(),
                 "Of all rules, a.example/db fits a.example/db/1 best.");
        expect(stage, "", "ingress/a.example/db", {RouterRule, Picked},
               "a real cluster needs an Ingress controller");
        expect(stage, "", "ingress/a.example/old", {NoBackend},
               "names gone:80, and there is no such Service");
        expect(stage, "", "ingress/a.example/x", {NoRouterRule}, "takes a.example/x");
    }

    void aFailureNamesItsCauseAndItsFix() {
        Stage stage(2);
        stage.apply(clientAndServer() + tests::graphs::service("empty") +
                    serviceOfDb("wrong", "ports: [{port: 80, targetPort: 81}]") +
                    serviceOfDb("near", "internalTrafficPolicy: Local, ports: [{port: 80}]"));

        expect(stage, "client", "bd", {UnknownName}, "Check its spelling");
        expect(stage, "client", "empty", {ServiceName, NoEndpoint}, "It selects app=empty");
        expect(stage, "client", "db:81", {ServiceName, NoSuchPort}, "It has 80.");
        expect(stage, "client", "near", {ServiceName, NoLocalEndpoint}, "on worker-1 itself");
        expect(stage, "client", "wrong", {ServiceName, Picked, Crosses, Arrives, NobodyListens},
               "The pod listens on 80.");

        stage.act(cluster::PowerOff{"worker-2"});
        expect(stage, "client", "db", {ServiceName, Picked, MachineLost}, "worker-2 has no power");
        stage.actAndWait(
            cluster::ScaleObject{.ns = "kube-system", .name = "coredns", .replicas = 0}, 10);
        expect(stage, "client", "db", {DnsDown}, "Deployment coredns");
    }

    void causesOfOneFailureAreToldApart() {
        Stage stage(2);
        stage.apply(
            clientAndServer() + serviceOfDb("named", "ports: [{port: 80, targetPort: nope}]") +
            serviceOfDb("bare", "clusterIP: None, ports: [{port: 8080, targetPort: 80}]") +
            Stage::pods("stuck", 1, "nodeSelector: {a: b}") + tests::graphs::service("stuck"));

        expect(stage, "client", "named", {ServiceName, NoEndpoint}, "targetPort");
        expect(stage, "client", "stuck", {ServiceName, NoEndpoint}, "none is Ready");
        expect(stage, "client", "bare:8080", {HeadlessName}, "Call that port");
        stage.act(cluster::CutNetwork{{"worker-1"}, {"worker-2"}});
        expect(stage, "client", "db", {}, "other side of a cut");
    }

    void thePolicyThatDecidesIsNamed() {
        using tests::graphs::policy;
        Stage stage(2);
        stage.apply(clientAndServer() + policy("a-deny", "db", "policyTypes: [Ingress]"));
        expect(stage, "client", "db", {ServiceName, Picked, Crosses, NotLetIn},
               "allows app=client on port 80. Add one to a-deny");

        stage.apply(policy("b-allow", "db", "ingress: [{ports: [{port: 80}]}]"));
        expect(stage, "client", "db", {ServiceName, Picked, Crosses, PolicyAllows}, "db answers");
        QCOMPARE(stage.picture().request.front().policy.name, "b-allow");

        stage.apply(policy("silent", "client", "policyTypes: [Egress]"));
        expect(stage, "client", "db", {DnsForbidden}, "port 53");
        stage.apply(policy("dns", "client", "egress: [{ports: [{port: 53, protocol: UDP}]}]"));
        expect(stage, "client", "db", {ServiceName, Picked, NotLetOut},
               "No egress rule allows app=db");
    }

    void rulesFreezeWithoutKubeProxyAndGoWithThePower() {
        Stage stage(2);
        stage.apply(clientAndServer());
        stage.actAndWait(
            cluster::DeleteObject{
                .kind = "DaemonSet", .ns = "kube-system", .name = "kube-proxy", .graceSeconds = {}},
            40);
        stage.apply(serviceOfDb("late", "ports: [{port: 80}]"));

        expect(stage, "client", "db", {ServiceName, Picked}, "db answers");
        expect(stage, "client", "late", {ServiceName, NoRule}, "kube-proxy has to run on worker-1");

        stage.act(cluster::PowerOff{"worker-1"});
        stage.actAndWait(cluster::PowerOn{"worker-1"}, 40);
        expect(stage, "client", "db", {DnsWithoutRule}, "Start kube-proxy on worker-1");
    }

    void aLostApiServerGetsItsShareUntilItsLeaseEnds() {
        Stage stage(2);
        stage.apply(clientAndServer());
        const auto lostOfThirty = [&] {
            int lost = 0;
            for (int i = 0; i < 30; ++i) {
                stage.act(
                    cluster::SendRequest{.pod = {}, .workload = "client", .to = "10.96.0.1:443"});
                stage.run(sim::milliseconds(100));
                lost += stage.picture().request.front().lostOn == "control-plane-2";
            }
            return lost;
        };

        stage.act(cluster::PowerOff{"control-plane-2"});
        const int lost = lostOfThirty();
        QVERIFY2(lost > 3 && lost < 18, qPrintable(QString::number(lost)));

        stage.run(sim::seconds(22));
        const api::ClusterView view = stage.world().storeRoot();
        QCOMPARE(api::addressesIn(*view.get(api::Kind::Endpoints, "default", "kubernetes")).size(),
                 std::size_t{2});
        QCOMPARE(lostOfThirty(), 0);
    }

    void anOutageEndsWhenTheServiceDropsTheLostPods() {
        Stage stage(4);
        stage.apply(Stage::pods("web", 4) + tests::graphs::service("web"));
        stage.actAndWait(cluster::SetVisitors{.to = "service/default/web", .perSecond = 20}, 10);
        stage.actAndWait(cluster::PullCable{"worker-2"}, 400);

        const auto told = stage.lastStory();
        const story::Step* dropped = story::stepAt(*told, story::Milestone::Dropped);
        QVERIFY(dropped && story::stepAt(*told, story::Milestone::StillListed));
        const QString seconds = QRegularExpression("failed for (\\d+) s, until the Service dropped")
                                    .match(stage.conclusion())
                                    .captured(1);
        QVERIFY2(
            std::abs(seconds.toInt() - (dropped->beat->at - told->action->at).wholeSeconds()) <= 2,
            qPrintable(stage.conclusion()));
    }
};

MAQUETA_TEST(RequestStoriesTest)
#include "request_stories_test.moc"
