// What a run says in the end: for people why pods wait and nodes are not Ready, and as JSON what
// stands where.
#include "app/program.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using maqueta::tests::Ending;

class SummaryTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    QJsonObject summary(const QStringList& more) const {
        const Ending ending = start(QStringList{"run", "--format", "json"} + more);
        return QJsonDocument::fromJson(ending.out.toUtf8()).object();
    }

private Q_SLOTS:
    void initTestCase() {
        write("stuck.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: huge}\nspec: {containers: "
                            "[{name: c, image: \"c:1\", resources: {requests: {cpu: 300}}}]}\n");
        write("off", R"({"at": "90s", "act": "power-off", "machine": "worker-2"}
{"at": "90s", "act": "cordon", "node": "worker-4"}
)");
    }

    void itSaysWhyThingsAreNotAsTheyShouldBe() {
        const Ending ending =
            start({"run", "--apply", "stuck.yaml", "--script", "off", "--for", "4m"});
        QCOMPARE(ending.status, 0);
        const auto says = [&](const char* pattern) {
            return QRegularExpression(pattern).match(ending.out).hasMatch();
        };
        QVERIFY2(says("worker-2 +worker +NotReady \\(it has no power\\)"), qPrintable(ending.out));
        QVERIFY2(says("worker-4 +worker +Ready,SchedulingDisabled\n"), qPrintable(ending.out));
        QVERIFY2(says("default/huge is Pending: .*Insufficient cpu"), qPrintable(ending.out));
    }

    void itSaysThatAResizeWaits() {
        write("small.yaml", "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: "
                            "[{name: c, image: nginx, resources: {requests: {cpu: 1}}}]}}");
        write("grow", R"({"at": "90s", "act": "resize", "name": "web", "cpu": "300"})");
        const Ending ending = start({"run", "--kubernetes-version", "1.34", "--apply", "small.yaml",
                                     "--script", "grow", "--for", "2m"});
        QVERIFY2(ending.out.contains("default/web keeps its old size: its node is too small"),
                 qPrintable(ending.out));
    }

    // Its Lease still names the last one.
    void itSaysThatNoSchedulerRuns() {
        QString script;
        for (int i = 1; i <= 3; ++i)
            script += QStringLiteral("{'at': '1m', 'act': 'crash', 'machine': 'control-plane-%1', "
                                     "'process': 'kube-scheduler', 'staysDown': true}\n")
                          .arg(i);
        script.replace('\'', '"');
        write("no-scheduler", script.toUtf8());
        const Ending ending = start({"run", "--script", "no-scheduler", "--for", "2m"});
        QVERIFY2(ending.out.contains("kube-scheduler: nobody; kube-controller-manager: control-"),
                 qPrintable(ending.out));
    }

    void itNamesTheWebhookThatLetsNobodyLead() {
        write("guard.yaml", R"(
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  sideEffects: None
  admissionReviewVersions: [v1]
  clientConfig: {service: {namespace: default, name: guard}}
  rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [UPDATE], resources: [leases]}]
)");
        const Ending ending = start({"run", "--apply", "guard.yaml", "--for", "3m"});
        QVERIFY2(ending.out.contains("leads: the webhook guard.example.com does not answer"),
                 qPrintable(ending.out));
        for (const char* act : {"power-off", "pull-cable"}) {
            write("dark", QByteArray(R"({"at": "2m", "act": "ACT", "machine": "control-plane-1"}
{"at": "2m", "act": "ACT", "machine": "control-plane-2"})")
                              .replace("ACT", act));
            const QJsonObject dark =
                summary({"--apply", "guard.yaml", "--script", "dark", "--for", "3m"});
            QCOMPARE(dark["lease_problem"], QJsonValue(""));
        }
    }

    // The shop of the window, as run.sh shows it without a display.
    void placementHasEveryPodThatHasANode() {
        const QString shop = maqueta::tests::sourcePath("resources/examples/shop.yaml");
        const QJsonObject before = summary({"--apply", shop, "--for", "90s"});
        QCOMPARE(before["pods"]["Running"].toInt(), 17);
        const QJsonObject after =
            summary({"--apply", shop, "--apply", "stuck.yaml", "--script", "off", "--for", "100s"});
        const QJsonObject placement = after["placement"].toObject();
        QCOMPARE(placement.keys().size(), 7);
        // The parts of a control plane are pods, too, and kube-proxy runs everywhere.
        const QStringList there = placement["control-plane-1"].toVariant().toStringList();
        QVERIFY(there.contains("kube-system/kube-apiserver-control-plane-1"));
        QVERIFY(there.filter("default/").isEmpty());
        int placed = 0;
        for (const QJsonValue node : placement) {
            QStringList names;
            for (const QJsonValue pod : node.toArray()) names += pod.toString();
            QStringList sorted = names;
            sorted.sort();
            QCOMPARE(names, sorted);
            QVERIFY(!names.contains("default/huge"));
            placed += int(names.filter("default/").size());
        }
        QCOMPARE(placed, 17);
        // Those on the dead machine do not run, although the API does not know yet.
        const int dark =
            int(placement["worker-2"].toVariant().toStringList().filter("default/").size());
        QVERIFY(dark > 0);
        QCOMPARE(after["pods"]["Unknown"].toInt(), dark);
        QCOMPARE(after["pods"]["Running"].toInt(), 17 - dark);
        QCOMPARE(after["pending"].toArray().size(), 1);
        for (const char* part : {"pods", "pending", "workloads"})
            QVERIFY2(after["system"].toObject().contains(part), part);
    }

    // An expectation counts as the summary does.
    void expectationsCountTheSame() {
        const QString shop = maqueta::tests::sourcePath("resources/examples/shop.yaml");
        const QJsonObject after = summary({"--apply", shop, "--script", "off", "--for", "100s"});
        QByteArray script = read("off");
        for (const char* phase : {"Running", "Unknown", "Pending"})
            script += QString(R"({"at": "100s", "expect": "pods", "phase": "%1", "count": %2})")
                          .arg(phase)
                          .arg(after["pods"][phase].toInt())
                          .toUtf8() +
                      "\n";
        write("same", script);
        QCOMPARE(start({"run", "--apply", shop, "--script", "same", "--for", "100s"}).errors,
                 QString());
    }
};

MAQUETA_TEST(SummaryTest)
#include "summary_test.moc"
