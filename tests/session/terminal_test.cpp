// A student types into the Terminal as courses write it. Its kubectl is the real program, which
// sees only the simulation, and whose output is part of the run.
#include "base/strings.h"
#include "machines/options.h"
#include "session/terminal_stage.h"
#include "test_program.h"

#include <QTemporaryDir>

using namespace maqueta;
using tests::TerminalStage;

class TerminalTest : public QObject {
    Q_OBJECT

    std::unique_ptr<TerminalStage> stage_;

    QString run(const QString& lines) { return stage_->run(lines); }
    void deployWeb() {
        QCOMPARE(run("kubectl create deployment web --image nginx"), "deployment.apps/web created");
        stage_->wait(30);
    }
    void editFile(const QString& line, const QString& from, const QString& to) {
        stage_->press(line + '\r');
        app::ExternalCommands& externals = *stage_->shell().externals();
        stage_->until([&] { return !externals.edited().path.isEmpty(); });
        QVERIFY2(externals.edited().text.contains(from), qPrintable(externals.edited().text));
        app::EditedFile file = externals.edited();
        QVERIFY(externals.writeEdited(stage_->player(), file.path.toStdString(),
                                      file.text.replace(from, to).toStdString()));
        externals.endEdit(stage_->player());
        stage_->until([&] { return !externals.isAwaited(); });
    }
    static std::unique_ptr<app::Player> playerOfFile(const std::string& text) {
        document::Document document = *document::fromText(text, "file");
        const auto configuration = document.settings.configuration();
        return std::make_unique<app::Player>(std::move(document), *configuration);
    }

private Q_SLOTS:
    void initTestCase() {
        if (!tests::hasKubectl()) QSKIP("there is no kubectl");
    }
    void init() { stage_ = std::make_unique<TerminalStage>(TerminalStage::playerOf()); }

    void pipesFilesAndHereDocumentsWork() {
        QCOMPARE(run("kubectl get nodes -o name | grep -c node01"), "1");
        run("k create ns shop; k run a --image nginx --dry-run=client -o yaml > /tmp/a.yaml");
        QCOMPARE(run("kubectl apply -f /tmp/a.yaml -n shop"), "pod/a created");
        QCOMPARE(run("kubectl apply -f - <<EOF\rapiVersion: v1\rkind: ConfigMap\rmetadata: {name: "
                     "$(hostname)}\rEOF"),
                 "configmap/you created");
        QCOMPARE(run("kubectl get pods"), "No resources found in default namespace.");
        run("kubectl config set-context --current --namespace shop");
        QCOMPARE(run("for n in 1 2; do kubectl get pods -o name; done"), "pod/a\npod/a");
        QCOMPARE(run("kubectl apply -f /tmp/none.yaml; echo $?"),
                 "error: the path \"/tmp/none.yaml\" does not exist\n1");
    }

    void aLongLineRunsWholeOrNotAtAll() {
        QCOMPARE(run("echo " + QString(9000, 'a') + " | wc -c"), "9001");
        run("touch early " + QString(100'000, 'a') + "ñ" + QString(100'000, 'a'));
        QCOMPARE(run("ls"), "");
    }

    void aWatchPrintsUntilCtrlC() {
        run("kubectl run a --image nginx");
        stage_->press("kubectl get pod a -w\r");
        stage_->untilPrinted("Running");
        stage_->press("\x03");
        QCOMPARE(run("echo $?"), "130");
    }

    void watchShowsEachTableWhole() {
        stage_->press("watch -n 0.5 kubectl get nodes\r");
        stage_->untilPrinted("Every 0.5s");
        QVERIFY2(stage_->printed().contains("node01"), qPrintable(stage_->printed()));
        stage_->press("\x03");
        QVERIFY(run("ssh node01 systemctl restart containerd; echo $?").endsWith('0'));
        QVERIFY(stage_->printed().contains("\033[?1049l")); // The first screen is back.
    }

    void aShellInAPodHasAPromptAndCtrlC() {
        deployWeb();
        stage_->press("kubectl exec -it deploy/web -- bash\r");
        stage_->untilPrinted("root@web-");
        stage_->press("ls /usr/share/ngi\t\r");
        stage_->untilPrinted("html");
        stage_->press("echo begins; sleep 1000; echo slept\r");
        stage_->untilPrinted("begins");
        stage_->press("\x03");
        stage_->press("echo still in $HOSTNAME\r");
        stage_->untilPrinted("still in web-");
        QVERIFY(!stage_->printed().contains("slept") && !stage_->printed().contains("TTY"));
        run("exit");
        QCOMPARE(run("echo hi > a; kubectl cp a $(kubectl get pod -o name | cut -d/ -f2):/b; "
                     "kubectl exec deploy/web -- cat /b"),
                 "hi");
    }

    void editAndDiffUseTheMachinesPrograms() {
        deployWeb();
        editFile("kubectl edit deployment web", "replicas: 1\n  rev", "replicas: 3\n  rev");
        QVERIFY2(stage_->printed().contains("deployment.apps/web edited"),
                 qPrintable(stage_->printed()));
        QCOMPARE(run("kubectl get deploy web -o jsonpath={.spec.replicas}; echo; ls /tmp"), "3");
        const QString differences = run("kubectl create cm a --from-literal k=v --dry-run=client "
                                        "-o yaml | kubectl diff -f -; echo $?");
        QVERIFY2(differences.contains("+  k: v") && differences.endsWith("\n1"),
                 qPrintable(differences));
    }

    void tabCompletesAsKubectlDoes() {
        deployWeb();
        stage_->press("kubectl rollout hist\tdeployment w\t\r");
        stage_->untilPrinted("REVISION");
    }

    void sshReachesAMachineUntilItLosesItsPower() {
        QCOMPARE(run("echo x | ssh root@node01 'cat > f; hostname'; ls"), "node01");
        run("ssh node01");
        QCOMPARE(run("kubectl create cm f --from-file f; curl -k https://controlplane:6443/livez "
                     "-s; echo"),
                 "configmap/f created\nok");
        QVERIFY(run("crictl ps --name 'etcd|^kube-pr'").contains("kube-proxy"));
        QCOMPARE(run("ssh controlplane ps -ef | grep -c -- --data-dir=/var/lib/etcd"), "1");
        QVERIFY(run("systemctl stop kubelet; journalctl -u kubelet -n 1").endsWith("is stopped."));
        QVERIFY(stage_->player().actions().actForClient(cluster::PowerOff{"node01"}));
        QCOMPARE(run("hostname; ssh node01"),
                 "you\nssh: connect to host node01 port 22: No route to host");
        QVERIFY(stage_->player().actions().actForClient(cluster::PowerOff{"controlplane"}));
        QVERIFY(run("kubectl get nodes").contains("10.0.0.11:6443 was refused"));
    }

    void droppedFilesAreCopiedIn() {
        const std::string kustomization =
            "namePrefix: my-\nconfigMapGenerator: [{name: a, files: [b]}]\n";
        QVERIFY(stage_->shell()
                    .copyIn(stage_->player(),
                            {{"app/kustomization.yaml", kustomization},
                             {"app/b", std::string("\0\xff", 2)}},
                            app::Existing::Ask)
                    .written == 2);
        QVERIFY(run("kubectl apply -k app").startsWith("configmap/my-a-"));
        QCOMPARE(run("wc -c < app/b"), "2");
    }

    void oneUndoTakesBackALineWithAllThatItDid() {
        run("hostname");
        run("kubectl create ns a; kubectl create ns b");
        QCOMPARE(stage_->player().moment()->undoText, "kubectl: create Namespace a, and 1 more");
        QVERIFY(stage_->player().actions().undo().ok);
        QCOMPARE(run("kubectl get ns -o name | grep -c '/[ab]$'"), "0");
    }

    void aCommaSeparatesPathsOnlyWhereKubectlTakesAList() {
        run("mkdir a,b; echo 'configMapGenerator: [{name: one}]' > a,b/kustomization.yaml");
        QVERIFY(run("kubectl apply -k /root/a,b").endsWith("created"));
        QCOMPARE(run("echo 1 > a; echo 2 > /tmp/b; kubectl create cm two --from-file=a,/tmp/b"),
                 "configmap/two created");
    }

    void theRealComputerIsOutOfReach() {
        const QTemporaryDir real;
        QFile file(real.filePath("kustomization.yaml"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("configMapGenerator: [{name: marker, literals: [a=b]}]\n");
        file.close();
        const QString up = QString("../").repeated(20) + real.path().mid(1);
        run("mkdir k; echo 'resources: [" + up + "]' > k/kustomization.yaml");
        for (const QString& folder : {real.path(), up})
            for (const char* line :
                 {"create cm a --dry-run=client -o yaml --from-file=%1",
                  "create cm a --dry-run=client -o yaml --from_file k=%1/kustomization.yaml",
                  "get nodes -ogo-template-file=%1/kustomization.yaml", "apply -Rf%1",
                  "apply -f '\"%1\"'", "-n logs apply -f %1", "exec -c -- -f %1", "kustomize %1",
                  "kustomize k #%1", "apply -k %1"}) {
                const QString said =
                    run("kubectl " + QString(line).arg(folder) + "; echo status $?");
                QVERIFY2(!said.contains("marker") &&
                             !said.contains("kustomization.yaml\": error") &&
                             !said.endsWith("status 0"),
                         qPrintable(line + ('\n' + said)));
            }
        for (const char* member :
             {"patches: [{path: %1}]", "configMapGenerator: [{name: a, files: [k=%1]}]",
              "generators: [g.yaml]"}) {
            const QString url = "http://127.0.0.1:1/marker";
            run("echo '{apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: a}, envs: "
                "[\"" +
                url + "\"]}' > k/g.yaml");
            run("echo '" + QString(member).replace("k=%1", "\"k=%1\"").replace("%1", url) +
                "' > k/kustomization.yaml");
            QVERIFY2(run("kubectl kustomize k").contains("reads-no-URL"),
                     qPrintable(stage_->printed()));
        }
        for (const char* path : {R"(..\/..\/marker)", R"(\/marker)"}) {
            run(QString("echo 'resources: [%1]' > k/kustomization.yaml").arg(path));
            QVERIFY2(run("kubectl kustomize k").contains("reads-no-URL"), path);
        }
        QVERIFY(run("kubectl get nodes -s https://127.0.0.1:8443")
                    .contains("127.0.0.1:8443 was refused"));
        QVERIFY(run("kubectl apply -f http:/$(echo /)example.invalid/a").contains("typed in full"));
        QVERIFY(run("kubectl plugin list").contains("unable to find any"));
        QVERIFY(run("kubectl config view --flatten").contains("token: kubernetes-admin"));
        run("kubectl config set users.a.client-key " + file.fileName());
        QVERIFY(run("kubectl config view --flatten").contains("does not read the files"));
    }

    void aReplayNeedsNoKubectlAndAFileStartsNone() {
        run("kubectl create ns kept");
        stage_->press("while true; do sleep 5; kubectl create ns $RANDOM; done\r");
        const std::string text = document::fileText(stage_->player().documentToKeep());
        TerminalStage opened(playerOfFile(text));
        QVERIFY(opened.printed().contains("namespace/kept created"));
        const std::size_t acts = opened.player().history().actsDone();
        opened.wait(20);
        opened.idle();
        QVERIFY(opened.shell().externals()->isCutOff());
        QCOMPARE(opened.player().history().actsDone(), acts);
        // A line of the person's own gets a new shell.
        opened.press("kubectl get ns -o name | wc -l\r");
        opened.untilPrinted("5\n");
    }

    void theSampleOfASavedTerminalOpens() {
        QFile file(tests::sourcePath("tests/data/documents/terminal.maqueta"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        TerminalStage opened(playerOfFile(file.readAll().toStdString()));
        QCOMPARE(opened.run("kubectl get deploy web -o jsonpath={..image}"), "httpd");
        // An earlier model saved it, so only the journal has its lines.
        QVERIFY(base::contains(document::toText(opened.player().document()), "web edited"));
    }

    // It ran a proxy in a second terminal, and has a corrected figure.
    void theSampleOfASavedMinikubeOpens() {
        QFile file(tests::sourcePath("tests/data/documents/laptop.maqueta"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        TerminalStage opened(playerOfFile(file.readAll().toStdString()));
        opened.run("true"); // The first line starts a new shell, whose output begins anew.
        QVERIFY(opened.run("cat seen").contains("gitVersion"));
        QVERIFY(opened.player().document().topology == cluster::minikubeTopology());
        QVERIFY(opened.player().document().figure.externals.contains("Bank"));
    }

    void etcdIsRestored_data() {
        QTest::addColumn<QString>("restore");
        QTest::newRow("a new folder, with vi")
            << "ETCDCTL_API=3 etcdctl --data-dir /var/lib/etcd-from-backup snapshot restore "
               "/opt/b.db";
        QTest::newRow("manifests moved away")
            << "cd /etc/kubernetes/manifests; sudo mv * ..\rsleep 5; crictl ps | grep -c etcd\r"
               "sudo rm -rf /var/lib/etcd; sudo etcdutl snapshot restore /opt/b.db "
               "--data-dir=/var/lib/etcd\r"
               "sudo mv ../*.yaml .";
        QTest::newRow("all flags, and the kubelet restarted")
            << "sudo -i\rsystemctl stop kubelet\retcdctl snapshot restore /opt/b.db \\\r "
               "--name=controlplane "
               "--initial-cluster=controlplane=https://127.0.0.1:2380 \\\r --initial-cluster-token "
               "etcd-cluster-1 "
               "--initial-advertise-peer-urls=https://127.0.0.1:2380 --data-dir /var/lib/new\r"
               "sed -i 's#/var/lib/etcd#/var/lib/new#g' /etc/kubernetes/manifests/etcd.yaml\r"
               "systemctl daemon-reload && systemctl restart kubelet";
    }
    void etcdIsRestored() {
        QFETCH(QString, restore);
        // Its etcd 3.5 still has `etcdctl snapshot restore`.
        stage_ = std::make_unique<TerminalStage>(
            TerminalStage::playerOf(cluster::courseTopology(), api::Version{32}));
        deployWeb();
        run("ssh controlplane");
        const QString saved = run(
            "P=/etc/kubernetes/pki/etcd; etcdctl --endpoints=https://127.0.0.1:2379 "
            "--cacert=$P/ca.crt --cert=$P/server.crt --key=$P/server.key snapshot save /opt/b.db");
        QVERIFY2(saved.endsWith("Snapshot saved at /opt/b.db"), qPrintable(saved));
        run("kubectl delete deployment web");
        run(restore);
        QVERIFY2(!stage_->printed().contains("[model]"), qPrintable(stage_->printed()));
        if (restore.contains("from-backup"))
            editFile("vi /etc/kubernetes/manifests/etcd.yaml", " path: /var/lib/etcd",
                     " path: /var/lib/etcd-from-backup");
        stage_->wait(90);
        QCOMPARE(run("kubectl get deploy web -o jsonpath={.status.readyReplicas}; echo"), "1");
    }

    void etcdRunsOnItsOldDataUntilItIsStopped() {
        run("ssh controlplane");
        QCOMPARE(run("grep -oP -- '--name=\\K[^ ]+' /etc/kubernetes/manifests/etcd.yaml"),
                 "controlplane");
        run("etcdctl snapshot save b.db; kubectl create ns later");
        QVERIFY(run("rm -r /var/lib/etcd; etcdutl snapshot restore b.db --data-dir /var/lib/etcd")
                    .contains("still runs on its old data"));
        run("crictl stop $(crictl ps -q --name etcd)");
        stage_->wait(60);
        QVERIFY(run("kubectl get ns later").contains("NotFound"));
    }

    void anExternalEtcdIsRestartedWithSystemctl() {
        stage_ = std::make_unique<TerminalStage>(
            TerminalStage::playerOf(cluster::makeTopology(1, 1, 1)));
        run("ssh etcd-1");
        run("etcdctl snapshot save b.db");
        QVERIFY2(run("rm -r /var/lib/etcd; etcdutl snapshot restore b.db --data-dir /var/lib/etcd")
                     .contains("starts again: systemctl restart etcd"),
                 qPrintable(stage_->printed()));
    }

    void inACourseTheTerminalIsOnTheControlPlaneAndEtcdNeedsCertificates() {
        stage_ = std::make_unique<TerminalStage>(std::make_unique<app::Player>(
            document::newCluster(cluster::courseTopology()), std::vector<base::Json>(), "",
            sim::Time() + sim::seconds(30)));
        QVERIFY(run("hostname; etcdctl snapshot save /tmp/a || ls /tmp/a")
                    .contains(QRegularExpression(
                        "^controlplane\nError: context deadline exceeded\n.*\nls: ")));
        run("cd /etc/kubernetes/pki; export ETCDCTL_CACERT=etcd/ca.crt; cp etcd/peer.* /tmp");
        QVERIFY(run("etcdctl member list").contains("--cert does not name"));
        QVERIFY(run("etcdctl member list --cert /tmp/peer.crt --key etcd/server.key")
                    .contains("--key does not"));
        QVERIFY(run("etcdctl member list --cacert ca.crt").contains("--cacert does not"));
        QVERIFY(run("etcdctl member list --cert /tmp/peer.crt --key /tmp/peer.key")
                    .contains("started"));
    }

    void earlierLinesAreListedAndFound() {
        run("echo one");
        run("echo two");
        QCOMPARE(run("source <(kubectl completion bash; echo A=3); echo $A"), "3");
        QCOMPARE(run("\x12"
                     "echo o"),
                 "one");
        QCOMPARE(run("\x12"
                     "echo\x12\x12\x05s"),
                 "twos");
        QCOMPARE(run("history | head -n 2"), "1  echo one\n    2  echo two");
    }

    void helmInstallsAChartOfTheSimulatedComputerAndReachesNothingElse() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        QCOMPARE(run("helm create lamp; ls lamp/Chart.yaml"), "Creating lamp\nlamp/Chart.yaml");
        run("echo 'replicaCount: 2' > /tmp/two.yaml");
        QVERIFY(run("helm install lamp ./lamp -f /tmp/two.yaml").contains("STATUS: deployed"));
        QCOMPARE(run("kubectl get deployment lamp -o jsonpath={.spec.replicas}"), "2");

        for (const char* line :
             {"install a lamp --post-renderer=sh", "install a lamp --dependency-update",
              "repo add a http://127.0.0.1:1", "plugin list", "install a oci://127.0.0.1:1/a",
              "template a lamp -f http://127.0.0.1:1/a", "create b --starter /etc"})
            QVERIFY2(run(QString("helm ") + line).contains("this terminal"), line);
    }

    void aRestoreThatSplitsEtcdSaysSoInAnyOrder() {
        stage_ =
            std::make_unique<TerminalStage>(TerminalStage::playerOf(cluster::defaultTopology()));
        const QString all = "for n in 1 2 3; do ssh control-plane-$n mv %1; sleep 10; done";
        run("ssh control-plane-1 etcdctl snapshot save /opt/b.db");
        run(all.arg("/etc/kubernetes/manifests/etcd.yaml /tmp"));
        QVERIFY(run("ssh control-plane-1 'rm -r /var/lib/etcd; etcdutl snapshot restore /opt/b.db "
                    "--data-dir /var/lib/etcd'")
                    .contains("etcd has several members"));
        QVERIFY(run(all.arg("/tmp/etcd.yaml /etc/kubernetes/manifests")).contains("etcd is split"));
    }

    void aBindingKeepsItsUser() {
        QVERIFY(run("kubectl create rolebinding readers --clusterrole=view --user=ana")
                    .endsWith("created"));
        run("kubectl -n default set subject rolebinding readers --user luis");
        QCOMPARE(run("kubectl get rolebinding readers -o jsonpath={.subjects[*].name}; echo"),
                 "ana luis");
    }

    void aShellReadsTheEditorsVariable() {
        run("kubectl create cm profile --from-literal k=old");
        run(R"(KUBE_EDITOR="sed -i 's/k: old/k: new/'" kubectl edit cm profile)");
        QCOMPARE(run(R"(kubectl get cm profile --template '{{.data.k}}{{"\n"}}')"), "new");
    }

    void onlyAnAbandonedFolderIsRemoved() {
        const app::KubectlFolder used;
        QString abandoned;
        {
            app::KubectlFolder left;
            left.setAutoRemove(false);
            abandoned = left.path();
            QVERIFY(QDir(abandoned).mkdir("root") && QDir(used.path()).mkdir("root"));
        }

        app::KubectlFolder::removeAbandoned();
        QVERIFY(!QFileInfo::exists(abandoned) && QFileInfo::exists(used.path()));
    }

    void undoTakesBackTheLineWithItsMinikubeNode() {
        tests::TerminalStage laptop(tests::TerminalStage::playerOf(cluster::minikubeTopology()));
        laptop.run("true");
        laptop.run("minikube node add");
        QVERIFY(laptop.player().actions().undo().ok);

        QVERIFY(!laptop.player().history().world().findMachine("minikube-m02").valid());
        QVERIFY2(!laptop.printed().contains("node add"), qPrintable(laptop.printed()));
    }

    void aCookieThatIsTypedPassesThePortForward() {
        deployWeb();
        stage_->press("kubectl port-forward deploy/web :80 &\r");
        stage_->untilPrinted("from 127.0.0.1:");
        stage_->idle();
        const QString port = stage_->printed().section("from 127.0.0.1:", -1).section(' ', 0, 0);
        QVERIFY(
            run("curl -s -H \"Cookie: typed=$((40 + 2))\" localhost:" + port).contains("nginx"));

        const std::string saved = document::toText(stage_->player().documentToKeep());
        QVERIFY(base::contains(saved, "Cookie: typed=42"));

        TerminalStage reopened(playerOfFile(saved));
        reopened.idle();
        for (const int columns : {80, 120}) {
            reopened.shell().setColumns(columns);
            const auto screen = reopened.shell().takeScreen(reopened.player());
            QVERIFY(screen->bytes.contains("closed the ports"));
        }
    }

    void aBeginnerReachesAnApplicationInFourWays() {
        tests::TerminalStage laptop(tests::TerminalStage::playerOf(cluster::minikubeTopology()));
        QVERIFY(laptop.run("minikube start --driver docker").contains("no effect here: --driver"));
        QCOMPARE(laptop.run("k config current-context"), "minikube");
        QCOMPARE(laptop.run("minikube ssh hostname"), "minikube");
        laptop.run("k create deploy shelf --image=nginx; k expose deploy shelf --port 80 --type "
                   "NodePort; minikube addons enable ingress; k create ingress door "
                   "--rule='/*=shelf:80'; minikube node add");
        QVERIFY(laptop.run("k get nodes").contains("minikube-m02"));
        laptop.wait(60);
        QVERIFY(laptop.run("curl -s $(minikube service shelf --url)").contains("Welcome to nginx"));
        QVERIFY(laptop.run("curl -s $(minikube ip)").contains("Welcome to nginx"));
        QVERIFY(laptop.run("curl -s $(k get svc shelf -o jsonpath={.spec.clusterIP})")
                    .contains("real laptop"));

        const auto through = [&](const QString& command, const QString& lead, const QString& path) {
            laptop.press(command + " &\r");
            laptop.untilPrinted(lead);
            laptop.idle();
            return laptop.run(
                "curl -s " +
                laptop.printed().section(lead, -1).simplified().section(' ', 0, 0).prepend(
                    "localhost") +
                path);
        };
        QVERIFY(through("k port-forward --address 0.0.0.0 svc/shelf :80", "from 127.0.0.1", "/")
                    .contains("Welcome to nginx"));
        QVERIFY(
            through("k proxy --port=0", "serve on 127.0.0.1", "/version").contains("gitVersion"));
        QVERIFY(laptop.run("k proxy --www=/").contains("real computer"));

        const QString printed = laptop.printed();
        const sim::Time end = laptop.player().history().now();
        laptop.player().seek(sim::Time() + sim::seconds(10));
        laptop.player().seek(end + sim::seconds(1));
        QCOMPARE(laptop.printed(), printed);
    }
};

MAQUETA_TEST(TerminalTest)
#include "terminal_test.moc"
