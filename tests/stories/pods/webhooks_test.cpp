// Webhooks that do not answer, and what they keep from happening.
#include "api/view/cluster_view.h"
#include "stories/pods/street.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class WebhooksTest : public QObject {
    Q_OBJECT

    static std::string gate(const std::string& service = "ports: [{port: 443}]") {
        return "{apiVersion: v1, kind: Pod, metadata: {name: gate, labels: {app: gate}}, spec: "
               "{nodeName: worker-2, containers: [{name: c, image: nginx}]}}\n---\n"
               "{apiVersion: v1, kind: Service, metadata: {name: gate}, spec: {selector: "
               "{app: gate}, " +
               service + "}}";
    }
    static std::string webhook(const std::string& rule,
                               const std::string& more = "failurePolicy: Fail") {
        return "{apiVersion: admissionregistration.k8s.io/v1, kind: "
               "ValidatingWebhookConfiguration, "
               "metadata: {name: gate}, webhooks: [{name: gate.example.com, sideEffects: None, "
               "admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: "
               "gate}}, rules: [{apiGroups: ['*'], apiVersions: ['*'], " +
               rule + "}], " + more + "}]}";
    }
    static constexpr const char* note = "{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}";
    static std::string lastAnswer(const tests::Street& street) {
        std::string said;
        for (const cluster::Beat& beat : street.beats())
            if (beat.kind == cluster::BeatKind::RequestAnswered)
                said = beat.get(cluster::field::message);
        return said;
    }
    static bool has(const tests::Street& street, api::Kind kind, const char* ns, const char* name) {
        return api::ClusterView(street.world().storeRoot()).get(kind, ns, name) != nullptr;
    }

private Q_SLOTS:
    void aCallToALostPodWaitsForItsTimeout() {
        for (const std::string policy : {"Fail", "Ignore"}) {
            tests::Street street(gate());
            street.apply(webhook("operations: [CREATE], resources: [configmaps]",
                                 "timeoutSeconds: 7, failurePolicy: " + policy));
            street.run(sim::seconds(15));
            street.act(cluster::PowerOff{"worker-2"});
            street.apply(note);
            street.run(sim::seconds(4));
            QVERIFY(!has(street, api::Kind::ConfigMap, "default", "note"));
            street.run(sim::seconds(2));
            QCOMPARE(has(street, api::Kind::ConfigMap, "default", "note"), policy == "Ignore");
            QCOMPARE(lastAnswer(street).ends_with("context deadline exceeded"), policy == "Fail");
        }
    }

    void evenAnIgnoredOneCostsTheLeadersTheirLeases() {
        tests::Street street(gate());
        street.apply(webhook("operations: ['*'], resources: [leases]", "failurePolicy: Ignore"));
        street.run(sim::seconds(15));
        street.act(cluster::PowerOff{"worker-2"});
        street.run(sim::minutes(4));
        for (const cluster::ProcessPicture& process : street.picture().processes)
            QVERIFY(!process.leads || process.kind == cluster::ProcessKind::Etcd);
        QVERIFY(api::ClusterView(street.world().storeRoot()).node("worker-2")->ready());
    }

    void aServiceThatLeadsNowhereRefuses() {
        for (const auto& [service, why] :
             {std::pair("ports: [{port: 9443}]", "no service port 443 found"),
              {"clusterIP: None, ports: [{port: 443}]", "cannot route to service"}}) {
            tests::Street street(gate(service));
            street.apply(webhook("operations: [CREATE], resources: [configmaps]"));
            street.run(sim::seconds(15));
            street.apply(note);
            QVERIFY2(base::contains(lastAnswer(street), why), lastAnswer(street).c_str());
        }
    }

    void aNamespaceStaysWhileItsObjectsCannotBeDeleted() {
        tests::Street street(
            "{apiVersion: v1, kind: Namespace, metadata: {name: lab}}\n---\n"
            "{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: lab}}");
        street.apply(webhook("operations: [DELETE], resources: [secrets]"));
        street.act(cluster::DeleteObject{
            .kind = "Namespace", .ns = {}, .name = "lab", .graceSeconds = {}});
        street.run(sim::minutes(1));
        QVERIFY(has(street, api::Kind::Secret, "lab", "key"));
        QVERIFY(has(street, api::Kind::Namespace, "", "lab"));
        street.act(cluster::DeleteObject{.kind = "ValidatingWebhookConfiguration",
                                         .ns = {},
                                         .name = "gate",
                                         .graceSeconds = {}});
        street.run(sim::minutes(3));
        QVERIFY(!has(street, api::Kind::Namespace, "", "lab"));
    }
};

MAQUETA_TEST(WebhooksTest)
#include "webhooks_test.moc"
