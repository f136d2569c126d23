// Runs that test something: expectations beside the acts of a script, judged at their time.
#include "app/program.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using maqueta::tests::Ending;

class ExpectationsTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    static QByteArray deployment(const QByteArray& name, int replicas, const QByteArray& cpu,
                                 const QByteArray& ns = "default") {
        return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " + name +
               ", namespace: " + ns +
               "}\nspec:\n"
               "  replicas: " +
               QByteArray::number(replicas) + "\n  selector: {matchLabels: {app: " + name +
               "}}\n"
               "  template:\n    metadata: {labels: {app: " +
               name +
               "}}\n    spec:\n"
               "      containers: [{name: c, image: \"c:1\", resources: {requests: {cpu: " +
               cpu + "}}}]\n---\n";
    }
    // With the script; its JSON, and the whole ending.
    std::pair<QJsonObject, Ending> play(const QByteArray& script, QStringList more = {}) const {
        write("checks", script);
        const Ending ending =
            start(QStringList{"run", "--script", "checks", "--format", "json"} + more);
        return {QJsonDocument::fromJson(ending.out.toUtf8()).object(), ending};
    }
    static QString verdicts(const QJsonObject& summary) {
        QString text;
        for (const QJsonValue v : summary["expectations"].toArray())
            text += QString::number(v["line"].toInt()) + (v["ok"].toBool() ? "+" : "-");
        return text;
    }

private Q_SLOTS:
    void allAreJudgedAlsoAfterOneThatFailed() {
        write("two.yaml", deployment("front", 3, "100m") + deployment("greedy", 2, "90"));
        const auto [summary, ending] =
            play(R"({"at": "2m", "expect": "available", "deployment": "*"}
{"at": "2m", "expect": "available", "deployment": "front"}
{"at": "2m", "expect": "available", "deployment": "greedy", "namespace": "default"}

{"at": "2m", "expect": "pods", "phase": "Running", "count": 3}
{"at": "2m", "expect": "pods", "phase": "Pending", "count": 0, "namespace": "default"}
{"at": "2m", "expect": "ready", "node": "*"}
{"at": "2m", "expect": "leader", "of": "kube-scheduler"}
{"at": "2m", "expect": "available", "deployment": "nobody"}
)",
                 {"--apply", "two.yaml", "--for", "2m"});
        QCOMPARE(verdicts(summary), QString("1-2+3-5+6-7+8+9-"));
        QCOMPARE(ending.status, 1);
        const QStringList lines = ending.errors.trimmed().split('\n');
        QCOMPARE(lines.size(), 4);
        QVERIFY2(lines[0].startsWith("maqueta: checks:1: expected: every Deployment is available; "
                                     "but 1 of 2 are not, first default/greedy"),
                 qPrintable(lines[0]));
        QVERIFY2(lines[1].startsWith("maqueta: checks:3: "), qPrintable(lines[1]));
        QVERIFY2(lines[1].contains("0 of 2") && lines[1].contains("Insufficient cpu"),
                 qPrintable(lines[1]));
        QVERIFY2(lines[2].contains("checks:6: ") && lines[2].contains("2 are"),
                 qPrintable(lines[2]));
        QVERIFY2(lines[3].contains("there is none"), qPrintable(lines[3]));
    }

    void itMayBecomeTrueWithinATime() {
        const QByteArray off = R"({"at": "1m", "act": "power-off", "machine": "worker-2"})";
        const auto [summary, ending] = play(off + R"(
{"at": "1m", "expect": "ready", "node": "worker-2"}
{"at": "118s", "expect": "ready", "node": "worker-2"}
{"at": "2m", "act": "power-on", "machine": "worker-2"}
{"at": "2m", "within": "1m", "expect": "ready", "node": "*"}
{"at": "2m", "within": "1s", "expect": "ready", "node": "worker-2"}
{"at": "3m", "expect": "ready", "node": "worker-2"}
)",
                                            {"--for", "3m"});
        QCOMPARE(verdicts(summary), QString("2+3-5+6-7+"));
        QCOMPARE(ending.status, 1);
        QCOMPARE(ending.errors.count('\n'), 2);
    }

    void whoLeadsMustRun() {
        const auto [summary, ending] =
            play(R"([{"at": "1m", "act": "power-off", "machine": "control-plane-1"},
 {"at": "1m", "act": "power-off", "machine": "control-plane-2"},
 {"at": "70s", "expect": "leader", "of": "etcd"},
 {"at": "2m", "act": "heal-everything"},
 {"at": "2m", "within": "30s", "expect": "leader", "of": "etcd"},
 {"at": "2m", "within": "1m", "expect": "leader", "of": "kube-controller-manager"}])",
                 {"--for", "4m"});
        QCOMPARE(verdicts(summary), QString("3-5+6+"));
        QVERIFY2(ending.errors.contains("1 of 3 members answer, 2 are needed"),
                 qPrintable(ending.errors));
    }

    // kube-system counts only when it is named.
    void aNamespaceThatIsLeftOutMeansAllOfThePeople() {
        write("ns.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: lab}\n---\n" +
                             deployment("a", 1, "1m", "lab") + deployment("b", 2, "1m") +
                             deployment("c", 4, "1m", "kube-system"));
        const auto [summary, ending] =
            play(R"({"at": "90s", "expect": "pods", "phase": "Running", "count": 3}
{"at": "90s", "expect": "pods", "phase": "Running", "count": 1, "namespace": "lab"}
{"at": "90s", "expect": "available", "deployment": "c", "namespace": "kube-system"}
{"at": "90s", "expect": "available", "deployment": "c"}
)",
                 {"--for", "90s", "--apply", "ns.yaml"});
        QCOMPARE(verdicts(summary), QString("1+2+3+4-"));
        // The summary counts all of them, because a person brought them.
        QCOMPARE(summary["pods"]["Running"].toInt(), 7);
        QVERIFY(summary["system"]["workloads"].isArray());
    }

    void theyChangeNothing() {
        const QByteArray act = R"({"at": "40s", "act": "power-off", "machine": "worker-1"}
)";
        const auto [plain, a] = play(act, {"--for", "2m"});
        const auto [checked, b] = play(
            act + R"({"at": "41s", "within": "75s", "expect": "pods", "phase": "Failed", "count": 9}
{"at": "50s", "expect": "leader", "of": "etcd"}
)",
            {"--for", "2m", "--out", "end.maqueta"});
        QVERIFY(plain["fingerprint"].toString().size() >= 16);
        QCOMPARE(checked["fingerprint"], plain["fingerprint"]);
        QCOMPARE(checked["events"], plain["events"]);
        QCOMPARE(a.status, 0);
        QCOMPARE(b.status, 1);
        const QJsonObject document = QJsonDocument::fromJson(read("end.maqueta")).object();
        const QJsonArray acts = document["journal"]["branches"][0]["acts"].toArray();
        QCOMPARE(acts.size(), 1);
        QCOMPARE(acts[0]["act"].toString(), QString("power-off"));
    }

    void whatIsWrongIsSaidBeforeAnythingRuns_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* what, const char* line, const char* says) {
            QTest::newRow(what) << QByteArray(line) << QString(says);
        };
        row("after the end", R"({"at": "61s", "expect": "ready", "node": "*"})",
            "expectation 2: at: 1m1s is after the end");
        row("may be true only after the end",
            R"({"at": "50s", "within": "11s", "expect": "ready", "node": "*"})", "after the end");
        row("must last beyond the end",
            R"({"at": "40s", "within": "10s", "for": "11s", "expect": "ready", "node": "*"})",
            "after the end");
        row("an act after the end", R"({"at": "2m", "act": "heal-everything"})",
            "action 2: at: 2m is after the end of the run, which takes 1m: give it more time with "
            "--for");
        row("no such expectation", R"({"at": "1s", "expect": "rain"})",
            "expect is \"rain\", and can be: available, ready, leader, pods");
        row("phase", R"({"at": "1s", "expect": "pods", "phase": "running", "count": 1})",
            "phase is \"running\"");
        row("count is missing", R"({"at": "1s", "expect": "pods", "phase": "Running"})",
            "count is missing");
        row("count", R"({"at": "1s", "expect": "pods", "phase": "Running", "count": -1})",
            "count must lie between");
        row("of", R"({"at": "1s", "expect": "leader", "of": "kubelet"})", "of is \"kubelet\"");
        row("within", R"({"at": "1s", "within": 30, "expect": "leader", "of": "etcd"})",
            "within is not a text");
        row("misspelt", R"({"at": "1s", "expect": "ready", "nodes": "*"})", "node is missing");
        row("one more", R"({"at": "1s", "expect": "ready", "node": "*", "ready": true})",
            "there is no field called \"ready\"");
    }
    void whatIsWrongIsSaidBeforeAnythingRuns() {
        QFETCH(QByteArray, line);
        QFETCH(QString, says);
        const auto [summary, ending] = play(R"({"at": "1m", "expect": "ready", "node": "*"}
)" + line,
                                            {"--for", "1m", "--out", "never.maqueta"});
        QCOMPARE(ending.status, 1);
        QCOMPARE(ending.out, QString());
        QVERIFY2(ending.errors.startsWith("maqueta: checks:2: "), qPrintable(ending.errors));
        QVERIFY2(ending.errors.contains(says), qPrintable(ending.errors));
        QVERIFY(read("never.maqueta").isEmpty());
    }
};

MAQUETA_TEST(ExpectationsTest)
#include "expectations_test.moc"
