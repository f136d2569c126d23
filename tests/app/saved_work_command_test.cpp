// What the command line says of saved work, and of people's own texts.
#include "app/program.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <QDir>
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

    void aPictureWithoutItsSimulationSaysHowToMakeOne() {
        write("till.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: till}\n"
                           "stringData: {pin: open}\n");
        const QStringList words{"export", "--apply", "till.yaml", "--at", "30s", "--to"};
        const Ending plain = start(words + QStringList{"plain.png"});
        QCOMPARE(plain.errors.split('\n').filter("--with-secrets").size(), 1);
        const Ending yaml = start({"export", "plain.png", "--to", "plain.yaml"});
        QCOMPARE(yaml.status, 1);
        QVERIFY2(yaml.errors.contains("--with-secrets"), qPrintable(yaml.errors));

        QCOMPARE(start(words + QStringList{"whole.svg", "--with-secrets"}).status, 0);
        QCOMPARE(start({"export", "whole.svg", "--to", "whole.yaml"}).errors, "");
        QVERIFY(read("whole.yaml").contains("stringData: {pin: open}"));
    }

    void theShopOutlivesEachControlPlaneAsInTheWindow() {
        for (const QByteArray machine : {"control-plane-1", "control-plane-2", "control-plane-3"}) {
            write("loss.jsonl", R"({"at": "1m", "act": "power-off", "machine": ")" + machine + R"("}
                {"at": "3m", "expect": "reaches", "from": "default/web", "to": "api:8080"})");
            const Ending ending =
                start({"run", "--apply", "example:shop", "--script", "loss.jsonl", "--for", "4m"});
            QVERIFY2(ending.status == 0, qPrintable(ending.errors));
            QVERIFY(ending.out.contains("Kubernetes 1.36"));
        }
    }

    void noOutputReplacesAnInput_data() {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("line");
        const auto row = [](const char* input, const char* line) {
            QTest::newRow(line) << input << line;
        };
        row("m.yaml", "run --apply m.yaml --out m.yaml");
        row("m.yaml", "run a.maqueta --apply . --out ./m.yaml");
        row("m.yaml", "serve --apply m.yaml --out m.yaml");
        row("m.yaml", "export --apply m.yaml --to m.yaml");
        row("m.yaml",
            "export --apply example:shop --subject application --side-file m.yaml --to m.yaml");
        row("m.yaml", "whatif a.maqueta --fit m.yaml --weak-spots --remedies m.yaml");
        row("m.yaml", "import m.yaml --out m.yaml");
        row("s.jsonl", "run --script s.jsonl --out s.jsonl");
        row("a.maqueta", "snapshot save a.maqueta --out a.maqueta");
        row("a.snapshot", "snapshot save a.maqueta --script s.jsonl --out a.snapshot");
        row("a.snapshot", "snapshot restore a.maqueta a.snapshot --out a.snapshot");
        row("a.svg", "export a.svg --to a.svg");
        row("a.maqueta-lesson", "lesson try a.maqueta-lesson --out a.maqueta-lesson");
        row("a.maqueta-lesson", "lesson export a.maqueta-lesson --to a.maqueta-lesson");
    }
    void noOutputReplacesAnInput() {
        QFETCH(const QString, input);
        QFETCH(const QString, line);
        write("m.yaml", pod(""));
        write("s.jsonl", R"({"at": "1s", "act": "load-snapshot", "file": "a.snapshot"})");
        for (const QString making :
             {"run --for 20s --out a.maqueta", "run a.maqueta --for 1s --out a.maqueta",
              "snapshot save a.maqueta --out a.snapshot", "export a.maqueta --to a.svg",
              "lesson export first-pod --to a.maqueta-lesson"})
            if (!read(making.section(' ', -1)).size() || making.startsWith("run a"))
                QCOMPARE(start(making.split(' ')).status, 0);

        const QByteArray before = read(input);
        const Ending ending = start(line.split(' '));
        QVERIFY2(ending.status > 0 && ending.errors.contains("one of this command's inputs"),
                 qPrintable(ending.errors));
        QCOMPARE(read(input), before);
    }

    void noOutputReplacesWhatAnInputBringsIn() {
        for (const char* name : {"base", "overlay", "linked"}) QDir(folder_.path()).mkdir(name);
        write("base/pod.yaml", pod(""));
        write("base/kustomization.yaml", "resources: [pod.yaml]");
        write("overlay/kustomization.yaml", "resources: [../base]\n"
                                            "configMapGenerator: [{name: a, files: [a.json]}]");
        write("overlay/a.json", "{}");
        write("linked/other.yaml", pod(""));
        QVERIFY(QFile::link("../base/pod.yaml", folder_.filePath("linked/pod.yaml")));

        for (const QString line : {"run --apply overlay --out base/pod.yaml",
                                   "export --apply overlay --to base/kustomization.yaml",
                                   "export --apply . --subject application --to overlay/a.json",
                                   "export --apply linked --to base/pod.yaml"})
            QVERIFY2(start(line.split(' ')).errors.contains("one of this command's inputs"),
                     qPrintable(line));
    }

    void aKustomizationThatNobodyNamedFetchesNothing_data() {
        QTest::addColumn<QByteArray>("kustomization");
        const auto row = [](const char* name, const QByteArray& text) {
            QTest::newRow(name) << text;
        };
        row("a resource", "resources: ['http://127.0.0.1:1/a.yaml']");
        row("a patch", "patches: [{path: 'http://127.0.0.1:1/a.yaml'}]");
        row("a generator",
            "configMapGenerator: [{name: a, files: ['k=http://127.0.0.1:1/a.yaml']}]");
        row("a base's", "resources: [../.base]");
        row("a plugin's", "transformers: [../.base/plugin.yaml]");
    }
    void aKustomizationThatNobodyNamedFetchesNothing() {
        QFETCH(const QByteArray, kustomization);
        for (const char* folder : {"repo/extra", "repo/.base"}) QDir(folder_.path()).mkpath(folder);
        write("repo/pod.yaml", pod(""));
        write("repo/extra/kustomization.yaml", kustomization);
        write("repo/.base/kustomization.yaml", "Components: ['http://127.0.0.1:1/a.yaml']");
        write("repo/.base/plugin.yaml", "{apiVersion: builtin, kind: PatchTransformer, "
                                        "path: 'http://127.0.0.1:1/a.yaml'}");

        const Ending ending = start({"export", "--apply", "repo", "--subject", "application",
                                     "--no-state", "--to", "repo.mmd"});
        QCOMPARE(ending.status, 0);
        QVERIFY2(
            ending.errors.contains("left out, because it would fetch http://127.0.0.1:1/a.yaml"),
            qPrintable(ending.errors));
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
