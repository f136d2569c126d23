// The pictures of the pages about kubectl, shells and the control plane. No command here prints an
// age, because that follows the computer's clock.
#include "app/window/shell/shell_page.h"
#include "session/terminal_stage.h"
#include "views/terminal/shell_view.h"
#include "window/pictures/manual_pictures.h"

#include <QListWidget>

using namespace maqueta;
using tests::waitMs;

class TerminalPicturesTest : public tests::ManualPictures {
    Q_OBJECT

    views::ShellView* screen() const {
        return stage_.window().dock()->openPage()->findChild<views::ShellView*>();
    }

    void openTerminal() {
        showPage(Page::Terminal);
        stage_.settle();
    }

    // Returns when the answer and the next prompt are there.
    void type(const QString& line, const QString& answer) {
        QTest::keyClicks(screen(), line);
        QTest::keyClick(screen(), Qt::Key_Return);
        const auto isAnswered = [&] {
            const QString text = screen()->text().trimmed();
            return text.contains(answer) && text.endsWith('#');
        };
        QVERIFY2(QTest::qWaitFor(isAnswered, waitMs), qPrintable(screen()->text()));
        stage_.settle();
    }

private Q_SLOTS:
    void initTestCase() { prepareAll(); }
    void cleanup() { finishOne(); }

    void kubectlChangesTheCluster() {
        if (!tests::hasKubectl()) QSKIP("there is no kubectl");
        openShop();
        openTerminal();
        type("kubectl scale deployment web --replicas=6", "scaled");
        stage_.goTo(sim::Time{} + sim::seconds(200));
        shoot("terminal");

        type("kubectl create configmap menu --from-literal soup=leek", "created");
        stage_.goTo(sim::Time{} + sim::seconds(300));
        shoot("typed-record");
    }

    void minikubeIsSimulated() {
        openNew("newMinikube");
        openTerminal();
        type("minikube status", "apiserver");
        shoot("minikube");
    }

    void aShellInAPod() {
        openShop();
        stage_.canvas()->select({podOf("web-")});
        stage_.trigger("openShell");
        stage_.settle();
        type("cat /etc/resolv.conf", "nameserver");
        shoot("pod-shell");
    }

    void aShellOnAMachine() {
        openNew("newCourse");
        openTerminal();
        type("P=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$P/ca.crt "
             "ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key; clear",
             "root@controlplane");
        type("etcdctl member list -w table", "PEER ADDRS");
        shoot("etcdctl");

        type("mv /etc/kubernetes/manifests/kube-scheduler.yaml /root && echo $?", "\n0\n");
        stage_.goTo(sim::Time{} + sim::seconds(130));
        shoot("static-pod");
    }

    void ownClientsAreLetIn() {
        qputenv("XDG_RUNTIME_DIR", stage_.folder().toUtf8());
        openShop();
        stage_.trigger("letClientsIn");
        QDialog* dialog = shownDialog();
        QVERIFY(dialog);

        const auto* line = dialog->findChild<QLineEdit*>("exportLine");
        QTRY_VERIFY_WITH_TIMEOUT(!line->text().isEmpty(), waitMs);
        QVERIFY(QTest::qWaitForWindowActive(dialog, waitMs));
        tests::buttonOf(*dialog, "Copy")->setFocus();

        // Not every computer has a terminal of its own.
        const QRect button = tests::buttonOf(*dialog, "Open in my own terminal")->geometry();
        shoot("connect", dialog, QRegion(line->geometry()) + button);
    }

    void aSnapshotIsRestoredByHand() {
        openNew("newCourse");
        openTerminal();
        type("P=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$P/ca.crt "
             "ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key; clear",
             "root@controlplane");
        stage_.act(
            cluster::ApplyObjects{{tests::Story::deployment("web", 2, "50m", "64Mi")}, "web"});
        stage_.wait(20);
        type("etcdctl snapshot save /opt/backup.db", "Snapshot saved");
        stage_.act(cluster::DeleteObject{.kind = "Deployment", .name = "web", .graceSeconds = {}});
        stage_.goTo(sim::Time{} + sim::seconds(180));

        type("etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored",
             "/var/lib/restored\n");
        type("sed -i 's,path: /var/lib/etcd,path: /var/lib/restored,' "
             "/etc/kubernetes/manifests/etcd.yaml",
             "etcd.yaml\n");
        stage_.goTo(sim::Time{} + sim::seconds(300));
        shoot("etcd-restore");
    }

    void theRealShellAndTheRealContexts() {
        if (!tests::hasKubectl()) QSKIP("there is no kubectl");
        qputenv("SHELL", "/bin/sh");
        qputenv("PS1", "$ ");
        qputenv("XDG_RUNTIME_DIR", stage_.folder().toUtf8());
        qputenv("KUBECONFIG",
                write("kubeconfig", "{apiVersion: v1, kind: Config, contexts: [{name: production, "
                                    "context: {}}, {name: staging, context: {}}]}")
                    .toUtf8());
        openShop();
        showPage(Page::RealShell);
        auto* shell = stage_.window().findChild<app::ShellPage*>();
        const auto prompts = [&] { return shell->text().trimmed().endsWith('$'); };
        QTRY_VERIFY_WITH_TIMEOUT(prompts(), waitMs);
        QTest::keyClicks(shell, "kubectl get deployments -o name");
        QTest::keyClick(shell, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(shell->text().contains("apps/web") && prompts(), waitMs);
        shoot("real-shell");

        stage_.trigger("openCluster");
        QDialog* chooser = shownDialog();
        QVERIFY(chooser);
        QTRY_VERIFY_WITH_TIMEOUT(chooser->findChild<QListWidget*>()->isVisible(), waitMs);
        shoot("import", chooser);
    }

    void aPodIsResized() {
        openNew("newBlog");
        stage_.canvas()->select({podOf("posts-0")});
        QMenu* menu = stage_.window().registry().action("selected")->menu();
        Q_EMIT menu->aboutToShow();
        QAction* resize = tests::entryOf(*menu, "Resize…");
        QVERIFY(resize);
        QVERIFY(stage_.withBox([&] { resize->trigger(); }, [&](QWidget*) { shoot("resize"); }));
    }
};

MAQUETA_PICTURES_TEST(TerminalPicturesTest)
#include "terminal_pictures_test.moc"
