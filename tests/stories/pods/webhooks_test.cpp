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
    static std::string lastAnswer(const tests::Street& story) {
        std::string said;
        for (const cluster::Beat& beat : story.beats())
            if (beat.kind == cluster::BeatKind::RequestAnswered)
                said = beat.get(cluster::field::message);
        return said;
    }
    static bool has(const tests::Street& story, api::Kind kind, const char* ns, const char* name) {
        return api::ClusterView(story.world().storeRoot()).get(kind, ns, name) != nullptr;
    }

private Q_SLOTS:
    void aCallToALostPodWaitsForItsTimeout() {
        for (const std::string policy : {"Fail", "Ignore"}) {
            tests::Street story(gate());
            story.apply(webhook("operations: [CREATE], resources: [configmaps]",
                                "timeoutSeconds: 7, failurePolicy: " + policy));
            story.run(sim::seconds(15));
            story.act(cluster::PowerOff{"worker-2"});
            story.apply(note);
            story.run(sim::seconds(4));
            QVERIFY(!has(story, api::Kind::ConfigMap, "default", "note"));
            story.run(sim::seconds(2));
            QCOMPARE(has(story, api::Kind::ConfigMap, "default", "note"), policy == "Ignore");
            QCOMPARE(lastAnswer(story).ends_with("context deadline exceeded"), policy == "Fail");
        }
    }

    void evenAnIgnoredOneCostsTheLeadersTheirLeases() {
        tests::Street story(gate());
        story.apply(webhook("operations: ['*'], resources: [leases]", "failurePolicy: Ignore"));
        story.run(sim::seconds(15));
        story.act(cluster::PowerOff{"worker-2"});
        story.run(sim::minutes(4));
        for (const cluster::ProcessPicture& process : story.picture().processes)
            QVERIFY(!process.leads || process.kind == cluster::ProcessKind::Etcd);
        QVERIFY(api::ClusterView(story.world().storeRoot()).node("worker-2")->ready());
    }

    void aServiceThatLeadsNowhereRefuses() {
        for (const auto& [service, why] :
             {std::pair("ports: [{port: 9443}]", "no service port 443 found"),
              {"clusterIP: None, ports: [{port: 443}]", "cannot route to service"}}) {
            tests::Street story(gate(service));
            story.apply(webhook("operations: [CREATE], resources: [configmaps]"));
            story.run(sim::seconds(15));
            story.apply(note);
            QVERIFY2(base::contains(lastAnswer(story), why), lastAnswer(story).c_str());
        }
    }

    void aNamespaceStaysWhileItsObjectsCannotBeDeleted() {
        tests::Street story(
            "{apiVersion: v1, kind: Namespace, metadata: {name: lab}}\n---\n"
            "{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: lab}}");
        story.apply(webhook("operations: [DELETE], resources: [secrets]"));
        story.act(cluster::DeleteObject{
            .kind = "Namespace", .ns = {}, .name = "lab", .graceSeconds = {}});
        story.run(sim::minutes(1));
        QVERIFY(has(story, api::Kind::Secret, "lab", "key"));
        QVERIFY(has(story, api::Kind::Namespace, "", "lab"));
        story.act(cluster::DeleteObject{.kind = "ValidatingWebhookConfiguration",
                                        .ns = {},
                                        .name = "gate",
                                        .graceSeconds = {}});
        story.run(sim::minutes(3));
        QVERIFY(!has(story, api::Kind::Namespace, "", "lab"));
    }
};

MAQUETA_TEST(WebhooksTest)
#include "webhooks_test.moc"
