// What the command line says of saved work, and of people's own texts.
#include "app/program.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <csignal>

using maqueta::tests::Ending;

class SavedWorkCommandTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    static QByteArray pod(const QByteArray& spec) {
        return R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": {)" +
               spec + R"("containers": [{"name": "a", "image": "a:1"}]}})";
    }
    void edit(const QString& name, const QString& field, qint64 value) const {
        QJsonObject json = QJsonDocument::fromJson(read(name)).object();
        json[field] = value;
        write(name, QJsonDocument(json).toJson());
    }

private Q_SLOTS:
    void aReplayThatEndsElsewhereIsTold() {
        QCOMPARE(start({"run", "--for", "30s", "--out", "a.maqueta"}).status, 0);
        QCOMPARE(start({"run", "a.maqueta", "--for", "1s"}).errors, "");
        QCOMPARE(start({"run", "a.maqueta", "--for", "1s", "--seed", "2"}).errors, "");
        edit("a.maqueta", "seed", 2);
        const Ending ending = start({"run", "a.maqueta", "--for", "1s", "--out", "b.maqueta"});
        QCOMPARE(ending.status, 0);
        QVERIFY2(ending.errors.contains("does not match the saved fingerprint"),
                 qPrintable(ending.errors));
        QCOMPARE(start({"run", "b.maqueta", "--for", "1s"}).errors, "");
    }

    void aLongReplayShowsProgressAndIsCancelled_data() {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("run") << QStringList{"run"};
        QTest::newRow("serve") << QStringList{"serve", "--port", "0"};
    }
    void aLongReplayShowsProgressAndIsCancelled() {
        QFETCH(QStringList, words);
        QCOMPARE(start({"run", "--for", "1s", "--out", "years.maqueta"}).status, 0);
        edit("years.maqueta", "cursorNs", qint64{3} * 365 * 86400 * 1000000000);
        const QByteArray before = read("years.maqueta");
        std::signal(SIGINT, SIG_DFL); // the tests may run in the background of a shell
        QProcess process;
        process.setWorkingDirectory(folder_.path());
        process.start(maqueta::tests::binaryPath("maqueta"),
                      words + QStringList{"years.maqueta", "--out", "years.maqueta"});
        QByteArray said;
        QTRY_VERIFY_WITH_TIMEOUT((said += process.readAllStandardError()).contains("0 %"), 120'000);
        QVERIFY(said.contains("years.maqueta; Ctrl+C cancels"));
        ::kill(static_cast<pid_t>(process.processId()), SIGINT);
        QVERIFY(process.waitForFinished(60'000));
        QCOMPARE(read("years.maqueta"), before);
    }

    void aPictureHasValuesOfSecretsOnlyWhenAsked() {
        if (!start({"export", "--help"}).out.contains("--with-secrets")) QSKIP("built headless");
        write("till.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: till}\n"
                           "stringData: {pin: open}\n");
        const QStringList words{"export", "--apply", "till.yaml", "--at", "30s", "--to"};
        const Ending plain = start(words + QStringList{"plain.png"});
        QCOMPARE(plain.errors.split('\n').filter("--with-secrets").size(), 1);
        const Ending yaml = start({"export", "plain.png", "--to", "plain.yaml"});
        QCOMPARE(yaml.status, 0);
        QVERIFY(yaml.errors.contains("saved state") && yaml.errors.contains("default/till"));
        QVERIFY(read("plain.yaml").contains("default/till") && !read("plain.yaml").contains("pin"));

        QCOMPARE(start(words + QStringList{"whole.svg", "--with-secrets"}).status, 0);
        QCOMPARE(start({"export", "whole.svg", "--to", "whole.yaml"}).errors, "");
        QVERIFY(read("whole.yaml").contains("stringData: {pin: open}"));
    }

    void aPictureKeepsStaticPodsButNoTypedLine() {
        if (!start({"export", "--help"}).out.contains("--with-secrets")) QSKIP("built headless");
        write("typed", R"({"at": "30s", "act": "exec", "pod": "node/worker-1", "command": ["sh", )"
                       R"("-c", "pin=sesame; echo $0 > /etc/kubernetes/manifests/bell.yaml", )"
                       R"("{apiVersion: v1, kind: Pod, metadata: {name: bell}, )"
                       R"(spec: {containers: [{name: a, image: nginx}]}}"]})");

        for (const QByteArray kind : {"Secret", "ConfigMap"}) {
            write("a.yaml",
                  "{apiVersion: v1, metadata: {name: a}, data: {a: YQ==}, kind: " + kind + '}');
            const Ending exported = start({"export", "--apply", "a.yaml", "--script", "typed",
                                           "--at", "90s", "--to", "a.svg"});
            QVERIFY2(exported.errors.contains("typed in the terminal"),
                     qPrintable(exported.errors));

            const Ending run = start({"run", "a.svg", "--for", "1m", "--out", "a.maqueta"});
            QVERIFY2(run.out.contains("1 Running"), qPrintable(run.out));
            QVERIFY(!read("a.maqueta").contains("sesame"));
        }
    }

    void controlCharactersAreShownAsSigns() {
        write("pod.json", pod("\"schedulerName\": \"a\\u001b[31m\\u009b\\u007f\\r\\nb\", "));
        write("acts",
              "{\"at\": \"1s\", \"act\": \"power-off\", \"machine\": \"\\u001b]0;title\\u0007\"}");
        write("field.json", pod("\"\\u001b[2J\": 1, "));
        const QRegularExpression control("[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f]");
        for (const QStringList& words : {QStringList{"run", "--apply", "pod.json", "--for", "30s"},
                                         {"run", "--script", "acts"},
                                         {"run", "--apply", "field.json"},
                                         {"run", "--format", "\x1b[2J"},
                                         {"run", "\x1b[2J.maqueta"}}) {
            const Ending ending = start(words);
            const QString all = ending.out + ending.errors;
            QVERIFY2(!all.contains(control), qPrintable(words.join(' ')));
            QVERIFY2(all.contains(QChar(0x241b)) || all.contains("\\x1b"), qPrintable(all));
        }
        const Ending json =
            start({"run", "--apply", "pod.json", "--for", "30s", "--format", "json"});
        QVERIFY(!json.out.contains(control));
        const QJsonValue reason =
            QJsonDocument::fromJson(json.out.toUtf8())["pending"][0]["reason"];
        QVERIFY2(reason.toString().contains("a\x1b[31m\xc2\x9b\x7f\r\nb"), qPrintable(json.out));
    }

    void aFileNameThatIsNotUtf8IsSavedAndReplayed() {
        write("pod.json", pod(""));
        QProcess shell;
        shell.setWorkingDirectory(folder_.path());
        shell.start("sh", {"-c",
                           R"sh(n=$(printf 'caf\351.json'); cp pod.json "$n"
                                "$0" run --apply "$n" --for 30s --out a.maqueta; s=$?
                                rm "$n"; exit $s)sh",
                           maqueta::tests::binaryPath("maqueta")});
        QVERIFY(shell.waitForFinished(60'000));
        QCOMPARE(shell.exitCode(), 0);
        const Ending again = start({"run", "a.maqueta", "--for", "1s"});
        QCOMPARE(again.errors, "");
        QVERIFY(again.out.contains("1 Running"));
    }

    void refusedActsNameTheirLines() {
        write("acts", R"({"at": "20s", "act": "cordon", "node": "worker-1"}

{"at": "25s", "act": "scale", "name": "nobody", "replicas": 2}
{"at": "26s", "act": "delete", "kind": "Pod", "name": "nothing"})");
        const Ending ending = start({"run", "--script", "acts", "--for", "40s"});
        QCOMPARE(ending.status, 1);
        QVERIFY2(ending.errors.endsWith("(acts:3, acts:4)\n"), qPrintable(ending.errors));
    }

    void aClaimTemplateWithoutMetadataEndsNothing() {
        write("set.yaml", R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: "a:1"}]}}
  volumeClaimTemplates:
  - spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
)");
        const Ending ending = start({"run", "--apply", "set.yaml", "--for", "30s"});
        QVERIFY2(ending.status == 0 || ending.status == 1, qPrintable(ending.errors));
    }
};

MAQUETA_TEST(SavedWorkCommandTest)
#include "saved_work_command_test.moc"
