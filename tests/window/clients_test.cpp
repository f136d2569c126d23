// Real clients at the window's server: let in when somebody asks, seen, undone; and the terminal,
// which is a client of its own.
#include "app/window/dialogs/clients_box.h"
#include "app/window/shell/shell_page.h"
#include "test_program.h"
#include "views/style/system_keys.h"
#include "window/window_stage.h"

#include <QClipboard>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

using namespace maqueta;
using tests::waitMs;

class ClientsTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;
    QTemporaryDir runtime_;
    QString kubectl_ = QStandardPaths::findExecutable("kubectl");

    app::ClientsBox* box() const { return stage_.window().findChild<app::ClientsBox*>(); }
    QPushButton* button(const char* name) const {
        return box()->findChild<QPushButton*>(QString::fromLatin1(name));
    }
    QString line() const { return box()->findChild<QLineEdit*>("exportLine")->text(); }
    QString kubeconfig() const { return line().section('=', 1); }

    QString kubectl(const QStringList& words) const {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("KUBECONFIG", kubeconfig());
        environment.insert("HOME", runtime_.path());
        process.setProcessEnvironment(environment);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(kubectl_, words);
        process.waitForFinished(waitMs);
        return QString::fromUtf8(process.readAll());
    }
    std::size_t podsOf(const std::string& begin) const {
        const auto& pods = stage_.session().latest()->frame.picture->pods;
        return static_cast<std::size_t>(
            std::count_if(pods.begin(), pods.end(),
                          [&](const auto& pod) { return pod.name.starts_with(begin); }));
    }

private Q_SLOTS:
    void initTestCase() {
        qputenv("XDG_RUNTIME_DIR", runtime_.path().toUtf8());
        qputenv("SHELL", "/bin/sh");
        stage_.open();
    }
    void cleanupTestCase() { stage_.close(); }

    void nobodyIsLetInUntilSomebodyAsks() {
        QVERIFY(!QFile::exists(runtime_.filePath("maqueta")));
        QMenu* menu = stage_.window().registry().action("connect")->menu();
        QAction* lets = stage_.window().registry().action("letClientsIn");
        Q_EMIT menu->aboutToShow();
        QVERIFY(menu->actions().contains(lets));
        QCOMPARE(lets->text(), "Connect kubectl…");
        lets->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(line().startsWith("export KUBECONFIG=/"), waitMs);
        QVERIFY(QFile::exists(kubeconfig()));
        button("copy")->click();
        QCOMPARE(QApplication::clipboard()->text(), line());
    }

    void theServerClosesAndOpensAtTheSamePlace() {
        const QString before = kubeconfig();
        button("stop")->click();
        QTRY_VERIFY_WITH_TIMEOUT(line().isEmpty(), waitMs);
        QVERIFY(!QFile::exists(before));
        QVERIFY(!button("copy")->isEnabled());
        button("stop")->click();
        QTRY_COMPARE_WITH_TIMEOUT(kubeconfig(), before, waitMs);
        QVERIFY(QFile::exists(before));
    }

    void whatClientsDoIsSeenAndUndone() {
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl on this machine");
        QVERIFY(!stage_.now().playing); // they are answered all the same
        QCOMPARE(kubectl({"create", "deployment", "guest", "--image=nginx"}),
                 QString("deployment.apps/guest created\n"));
        QCOMPARE(kubectl({"get", "deployment", "guest", "-o", "name"}),
                 QString("deployment.apps/guest\n"));
        stage_.session().play();
        QTRY_VERIFY_WITH_TIMEOUT(podsOf("guest-") == 1, waitMs);
        stage_.session().undo();
        QTRY_VERIFY_WITH_TIMEOUT(podsOf("guest-") == 0, waitMs);
        QVERIFY(kubectl({"get", "deployment", "guest"}).contains("not found"));
    }

    void theTerminalIsAShellOfThisCluster() {
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl on this machine");
        auto* shell = stage_.window().findChild<app::ShellPage*>();
        QVERIFY(shell);
        stage_.window().dock()->open(shell);
        const auto prompts = [&] {
            return shell->text().contains(QRegularExpression("[$#]\\s*$"));
        };
        QTRY_VERIFY_WITH_TIMEOUT(prompts(), waitMs);
        QVERIFY(shell->text().startsWith("This shell runs on your real computer."));
        QVERIFY(shell->text().contains("kubectl talks to the cluster in this window."));
        QTest::keyClicks(shell, "kubectl get nodes -o name | grep -c control-plane");
        QTest::keyClick(shell, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(shell->text().contains("\n3\n"), waitMs);
        // Its keys are its own: Ctrl+D ends it, and the next key begins anew.
        QTest::keyClick(shell, Qt::Key_D, views::controlKey);
        QTRY_VERIFY_WITH_TIMEOUT(shell->text().contains("The shell has ended."), waitMs);
        QTest::keyClick(shell, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(prompts(), waitMs);
        QTest::keyClicks(shell, "echo again | tr a-z A-Z");
        QTest::keyClick(shell, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(shell->text().contains("AGAIN"), waitMs);
    }

    void bashCompletesKubectl() {
        if (views::onMac) QSKIP("the bash of macOS is too old for kubectl's script");
        if (kubectl_.isEmpty()) QSKIP("there is no kubectl on this machine");
        qputenv("HOME", runtime_.path().toUtf8()); // Nobody's own prompt is there.
        qputenv("SHELL", "/bin/bash");
        app::ShellPage shell(stage_.session(), nullptr);
        shell.resize(900, 300);
        shell.show();
        const auto ends = [&](const char* end) {
            return shell.text().contains(QRegularExpression(end + QStringLiteral("\\s*$")));
        };
        QTRY_VERIFY_WITH_TIMEOUT(ends("[$#]"), waitMs);
        QTest::keyClicks(&shell, "kubectl rollo\t");
        QTRY_VERIFY_WITH_TIMEOUT(ends("kubectl rollout"), waitMs);
    }
};

MAQUETA_TEST(ClientsTest)
#include "clients_test.moc"
