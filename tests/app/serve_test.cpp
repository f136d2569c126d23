// `maqueta serve`, and real clients: kubectl, helm and the library for JavaScript.
#include "app/program.h"

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>

#include <csignal>

using maqueta::tests::Ending;
using maqueta::tests::sourcePath;

class ServeTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    // A server that is open until the test closes it.
    class Serving {
    public:
        Serving(const QString& folder, const QStringList& words) {
            process_.setWorkingDirectory(folder);
            process_.start(maqueta::tests::binaryPath("maqueta"),
                           QStringList{"serve", "--port", "0"} + words);
        }
        ~Serving() {
            if (process_.state() != QProcess::NotRunning)
                process_.kill(), process_.waitForFinished(maqueta::tests::waitMs);
        }
        // "export KUBECONFIG=..."
        QString line() {
            while (!process_.canReadLine() && process_.waitForReadyRead(60'000)) {
            }
            return QString::fromUtf8(process_.readLine()).trimmed();
        }
        QString errors() { return QString::fromUtf8(process_.readAllStandardError()); }
        Ending end(int signal) {
            ::kill(static_cast<pid_t>(process_.processId()), signal);
            if (!process_.waitForFinished(60'000)) return {};
            return {process_.exitStatus() == QProcess::NormalExit ? process_.exitCode() : -2,
                    QString::fromUtf8(process_.readAllStandardOutput()),
                    QString::fromUtf8(process_.readAllStandardError())};
        }

    private:
        QProcess process_;
    };

    // That of this machine, or the one that packaging/test.sh has fetched.
    static QString client(const QString& name) {
        const QString own = QStandardPaths::findExecutable(name);
        return own.isEmpty()
                   ? QStandardPaths::findExecutable(name, {sourcePath("build/clients/tools/bin")})
                   : own;
    }
    QString kubectl_ = client("kubectl");

    Ending kubectl(const QStringList& words, const QByteArray& input = {}) const {
        return call(kubectl_, words, input);
    }
    Ending type(const QString& line) const { return kubectl(QProcess::splitCommand(line)); }
    Ending call(const QString& program, const QStringList& words,
                const QByteArray& input = {}) const {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("KUBECONFIG", folder_.filePath("kubeconfig"));
        environment.insert("HOME", folder_.path());
        process.setProcessEnvironment(environment);
        process.start(program, words);
        process.write(input);
        process.closeWriteChannel();
        if (!process.waitForFinished(60'000)) return {};
        return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
                QString::fromUtf8(process.readAllStandardError())};
    }

    QStringList copies() const {
        const QDir folder(folder_.filePath("config/maqueta"));
        QStringList out;
        for (const QString& name : folder.entryList({"*.maqueta"})) out << folder.filePath(name);
        return out;
    }

private Q_SLOTS:
    void initTestCase() {
        qputenv("XDG_CONFIG_HOME", folder_.filePath("config").toUtf8());
        std::signal(SIGHUP, SIG_DFL); // the tests may run under nohup
    }

    void itEndsAsItWasAsked_data() {
        QTest::addColumn<int>("signal");
        QTest::newRow("SIGINT") << SIGINT;
        QTest::newRow("SIGTERM") << SIGTERM;
        QTest::newRow("SIGHUP") << SIGHUP;
    }
    void itEndsAsItWasAsked() {
        QFETCH(int, signal);
        const QString kubeconfig = folder_.filePath("kubeconfig");
        Serving serving(folder_.path(), {"--kubeconfig", kubeconfig, "--out", "end.maqueta"});
        QCOMPARE(serving.line(), "export KUBECONFIG=" + kubeconfig);
        QVERIFY(QFile::exists(kubeconfig));
        const Ending ending = serving.end(signal);
        QCOMPARE(ending.status, 0);
        QCOMPARE(ending.out, QString());
        QVERIFY(!QFile::exists(kubeconfig));
        QCOMPARE(copies(), QStringList());
        const Ending again = start({"run", "end.maqueta", "--for", "1s", "--format", "json"});
        QCOMPARE(again.status, 0);
        QVERIFY(QFile::remove(folder_.filePath("end.maqueta")));
    }

    void aPortLeadsToAService() {
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl");
        Serving serving(folder_.path(), {"--kubeconfig", "kubeconfig", "--speed", "50", "--open",
                                         "service/default/web:80"});
        QVERIFY(serving.line().startsWith("export"));
        const QString url = serving.errors().section(" is at ", 1).trimmed();
        QCOMPARE(type("run web --image nginx --port 80 --expose").status, 0);
        QTRY_VERIFY_WITH_TIMEOUT(type("get --raw / --server " + url).out.contains("Welcome"),
                                 maqueta::tests::waitMs);
        QVERIFY(type("logs -n kube-system ds/kube-proxy").out.contains("Using iptables"));
        QCOMPARE(serving.end(SIGTERM).status, 0);
    }

    void workOutlivesAKill() {
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl");
        const QStringList words{"--kubeconfig", "kubeconfig", "--out", "killed.maqueta"};
        Serving killed(folder_.path(), words);
        QVERIFY(killed.line().startsWith("export"));
        QCOMPARE(type("create configmap precious").status, 0);
        QTRY_VERIFY_WITH_TIMEOUT(
            !copies().isEmpty() &&
                read(QDir(folder_.path()).relativeFilePath(copies().first())).contains("precious"),
            maqueta::tests::waitMs);
        QCOMPARE(killed.end(SIGKILL).status, -2);
        const QString copy = copies().first();

        Serving next(folder_.path(), words);
        QVERIFY(next.line().startsWith("export"));
        QVERIFY(next.end(SIGTERM).errors.contains(copy));

        Serving recovered(folder_.path(), words + QStringList{copy});
        QVERIFY(recovered.line().startsWith("export"));
        QCOMPARE(type("get configmap precious").status, 0);
        QCOMPARE(recovered.end(SIGTERM).status, 0);
        QVERIFY(read("killed.maqueta").contains("precious"));
        QCOMPARE(copies(), QStringList());
    }

    void whatCannotBeSavedGoesElsewhere() {
        QVERIFY(QDir(folder_.path()).mkdir("stick"));
        Serving serving(folder_.path(), {"--kubeconfig", "kubeconfig", "--out", "stick/a.maqueta"});
        QVERIFY(serving.line().startsWith("export"));
        QVERIFY(QDir(folder_.path()).rmdir("stick"));
        const Ending ending = serving.end(SIGTERM);
        QCOMPARE(ending.status, 1);
        QCOMPARE(copies().size(), 1);
        QVERIFY2(ending.errors.contains("saved in " + copies().first()), qPrintable(ending.errors));
        QCOMPARE(start({"run", copies().first(), "--for", "1s"}).status, 0);
        QVERIFY(QFile::remove(copies().first()));
    }

    void theRuntimeFolderHoldsTheKubeconfig() {
        qputenv("XDG_RUNTIME_DIR", folder_.path().toUtf8());
        Serving serving(folder_.path(), {});
        const QRegularExpression expected("^export KUBECONFIG=(" +
                                          QRegularExpression::escape(folder_.path()) +
                                          "/maqueta/kubeconfig-\\d+)$");
        const QRegularExpressionMatch match = expected.match(serving.line());
        qunsetenv("XDG_RUNTIME_DIR");
        QVERIFY(match.hasMatch());
        QVERIFY(QFile::exists(match.captured(1)));
        QCOMPARE(serving.end(SIGTERM).status, 0);
        QVERIFY(!QFile::exists(match.captured(1)));
    }

    void whatCannotBeServedIsSaid_data() {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("says");
        const auto row = [](const QStringList& words, int status, const char* says) {
            QTest::newRow(qPrintable(words.join(' '))) << words << status << QString(says);
        };
        row({"--port", "65536"}, 2, "--port is a number from 0 to 65535");
        row({"--port", "-1"}, 2, "--port is a number from 0 to 65535");
        row({"--port", "https"}, 2, "--port is a number");
        row({"--speed", "0"}, 2, "--speed is a number from 0.01 to 1000");
        row({"--speed", "1001"}, 2, "--speed is a number from 0.01 to 1000");
        row({"--speed", "nan"}, 2, "--speed is a number from 0.01 to 1000");
        row({"--speed", "2x"}, 2, "--speed is a number");
        row({"a.maqueta", "b.maqueta"}, 2, "more than one FILE: b.maqueta");
        row({"nosuch.maqueta"}, 1, "nosuch.maqueta");
        row({"--out", "nosuch/end.maqueta"}, 1, "there is no such folder");
        row({"--kubeconfig", "theirs"}, 1, "theirs: it was not written by Maqueta");
        row({"--kubeconfig", "nosuch/config"}, 1, "nosuch/config");
        row({"--apply", "nosuch.yaml"}, 1, "nosuch.yaml");
    }
    void whatCannotBeServedIsSaid() {
        QFETCH(QStringList, words);
        QFETCH(int, status);
        QFETCH(QString, says);
        write("theirs", "apiVersion: v1\nkind: Config\n");
        if (!words.contains("--port")) words += {"--port", "0"};
        const Ending ending = start(QStringList{"serve"} + words);
        QCOMPARE(ending.status, status);
        QCOMPARE(ending.out, QString());
        QVERIFY2(ending.errors.contains(says), qPrintable(ending.errors));
        QCOMPARE(read("theirs"), QByteArray("apiVersion: v1\nkind: Config\n"));
    }

    void aPortThatIsTakenIsAnError() {
        Serving first(folder_.path(), {"--kubeconfig", "kubeconfig"});
        QVERIFY(first.line().endsWith("/kubeconfig"));
        const QRegularExpression address("https://127\\.0\\.0\\.1:(\\d+)");
        const QString port = address.match(QString::fromUtf8(read("kubeconfig"))).captured(1);
        QVERIFY(!port.isEmpty());
        const Ending ending = start({"serve", "--port", port});
        QCOMPARE(ending.status, 1);
        QCOMPARE(ending.out, QString());
        QVERIFY2(ending.errors.contains("port " + port + " is taken"), qPrintable(ending.errors));
    }

    void kubectlWorksAsOnAnyCluster() {
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl on this machine");
        write("web.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n"
                          "  selector: {matchLabels: {app: web}}\n  template:\n"
                          "    metadata: {labels: {app: web}}\n"
                          "    spec: {containers: [{name: c, image: nginx}]}\n");
        // Faster than life, so that the test need not wait for images.
        Serving serving(folder_.path(), {"--kubeconfig", "kubeconfig", "--apply", "web.yaml",
                                         "--speed", "20", "--out", "end.maqueta"});
        QVERIFY(serving.line().endsWith("/kubeconfig"));
        const Ending version = kubectl({"version"});
        QVERIFY2(version.out.contains("Server Version: v1.36"),
                 qPrintable(version.out + version.errors));
        qInfo("%s", qPrintable(version.out.section('\n', 0, 0)));

        // What was applied before is there.
        QCOMPARE(kubectl({"get", "deployments", "-o", "name"}).out, "deployment.apps/web\n");
        const Ending scaled = kubectl({"scale", "deployment", "web", "--replicas=3"});
        QVERIFY2(scaled.out == "deployment.apps/web scaled\n", qPrintable(scaled.errors));
        const Ending rolled = kubectl({"rollout", "status", "deployment/web"});
        QVERIFY2(rolled.out.contains("successfully rolled out"), qPrintable(rolled.errors));
        QCOMPARE(kubectl({"get", "pods", "-o", "name"}).out.count("pod/web-"), 3);
        const Ending applied =
            kubectl({"apply", "-f", "-"}, "apiVersion: v1\nkind: ConfigMap\n"
                                          "metadata: {name: one}\ndata: {k: v}\n");
        QVERIFY2(applied.out == "configmap/one created\n", qPrintable(applied.errors));

        // All of it is saved, as if a person had done it.
        QCOMPARE(serving.end(SIGTERM).status, 0);
        const Ending later = start({"run", "end.maqueta", "--for", "10s", "--format", "json"});
        QCOMPARE(later.status, 0);
        QCOMPARE(later.out.count("\"default/web-"), 3);
    }

    void aPodAsksAServiceAndItsLogTellsOfIt() {
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl on this machine");
        Serving serving(folder_.path(), {"--kubeconfig", "kubeconfig", "--speed", "20"});
        QVERIFY(serving.line().endsWith("/kubeconfig"));
        for (const char* line :
             {"create deployment web --image=nginx", "expose deployment web --port=80",
              "rollout status deployment/web", "rollout status -n kube-system deployment/coredns"})
            QVERIFY2(type(line).status == 0, line);
        const auto exec = [&](const char* line) {
            return type(QString("exec deploy/web -- ") + line);
        };
        QTRY_VERIFY_WITH_TIMEOUT(exec("curl -s http://web").out.contains("Welcome to nginx!"),
                                 maqueta::tests::waitMs);
        QCOMPARE(exec("curl web -so /dev/null -w %{http_code}").out, "200");
        const Ending unknown = exec("curl nosuch");
        QCOMPARE(unknown.status, 6);
        QVERIFY(unknown.errors.contains("Could not resolve host: nosuch"));
        QVERIFY(exec("nosuch").errors.contains("executable file not found in $PATH"));
        QVERIFY(type("logs deploy/web --tail=1").out.contains("\"GET / HTTP/1.1\" 200"));

        const Ending once = type("run once --rm -i --restart=Never --image=busybox -- "
                                 "sh -c \"wget -qO- web | grep '<title>'; exit 3\"");
        QCOMPARE(once.status, 3);
        QVERIFY2(once.out.count("Welcome to nginx!") == 1, qPrintable(once.out + once.errors));

        QVERIFY(type("get --raw /api/v1/namespaces/default/services/web:80/proxy/")
                    .out.contains("Welcome to nginx!"));

        QProcess forward;
        forward.start(kubectl_, {"--kubeconfig", folder_.filePath("kubeconfig"), "--cache-dir",
                                 folder_.filePath("cache"), "port-forward", "--address",
                                 "127.0.0.1", "service/web", ":80"});
        QVERIFY(forward.waitForReadyRead(60'000));
        // It says "Forwarding from 127.0.0.1:PORT -> 80".
        const QString local = QString::fromUtf8(forward.readLine()).section(' ', 2, 2);
        QVERIFY(local.startsWith("127.0.0.1:"));
        for (int i = 0; i < 2; ++i)
            QVERIFY(type("get --raw /index.html --server http://" + local).out.contains("nginx!"));
        forward.kill();
        forward.waitForFinished(maqueta::tests::waitMs);

        QByteArray bytes;
        for (int i = 0; i < 300'000; ++i) bytes += static_cast<char>(i * 7 / 3);
        QFile sent(folder_.filePath("sent")), back(folder_.filePath("back"));
        QVERIFY(sent.open(QIODevice::WriteOnly) && sent.write(bytes) > 0 && sent.flush());
        const QString there = type("get pods -l app=web -o name").out.trimmed().mid(4) + ":/tmp/f";
        QCOMPARE(kubectl({"cp", sent.fileName(), there}).status, 0);
        QCOMPARE(kubectl({"cp", there, back.fileName()}).status, 0);
        QVERIFY(back.open(QIODevice::ReadOnly) && back.readAll() == bytes);
    }

    void helmInstallsUpgradesAndRollsBack() {
        const QString helm = client("helm");
        if (helm.isEmpty() || kubectl_.isEmpty())
            QSKIP("there is no helm or no kubectl on this machine");
        qInfo("helm %s", qPrintable(call(helm, {"version", "--short"}).out.trimmed()));
        Serving serving(folder_.path(), {"--kubeconfig", "kubeconfig", "--speed", "20"});
        QVERIFY(serving.line().endsWith("/kubeconfig"));
        const QString chart = sourcePath("tests/data/chart");
        // What the Deployment, ConfigMap and custom object say afterwards, or helm's complaint.
        const auto after = [&](QStringList words) {
            const Ending ending = call(helm, words << "--wait");
            if (ending.status != 0) return "failed: " + ending.errors;
            return type("get deployment shop -o jsonpath={..image}").out + " " +
                   type("get configmap shop -o jsonpath={.data.version}").out + " " +
                   type("get offer shop -o jsonpath={.spec.version}").out;
        };
        const auto objects = [&] {
            return type("get deploy,svc,cm,secret,sa,ingress,pdb,offer -o name")
                .out.count("/shop\n");
        };
        QCOMPARE(after({"install", "shop", chart}), "example/shop:v1 v1 v1");
        QCOMPARE(objects(), 8);
        QCOMPARE(after({"upgrade", "shop", chart, "--set", "version=v2"}), "example/shop:v2 v2 v2");
        QCOMPARE(after({"rollback", "shop", "1"}), "example/shop:v1 v1 v1");
        QCOMPARE(call(helm, {"uninstall", "shop"}).status, 0);
        QCOMPARE(objects(), 0);
        // The definition of crds/ has stayed, and is applied again.
        QCOMPARE(after({"install", "shop", chart}), "example/shop:v1 v1 v1");
    }

    void aLibrarysInformerHearsOfEveryPatch() {
        const QString library =
            sourcePath("build/clients/node_modules/@kubernetes/client-node/dist/index.js");
        if (!QFile::exists(library)) QSKIP("only CI fetches @kubernetes/client-node");
        Serving serving(folder_.path(), {"--kubeconfig", "kubeconfig"});
        QVERIFY(serving.line().endsWith("/kubeconfig"));
        const Ending ending = call(client("node"), {sourcePath("tests/app/informer.mjs"), library});
        QVERIFY2(ending.status == 0, qPrintable(ending.errors));
        QCOMPARE(
            ending.out,
            "add first\nupdate json\nupdate merge\nupdate strategic\nupdate apply\ndelete apply\n");
    }
};

MAQUETA_TEST(ServeTest)
#include "serve_test.moc"
