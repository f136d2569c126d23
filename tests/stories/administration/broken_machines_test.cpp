// What courses break on a machine ends its process, or refuses its clients, and undoing it heals.
#include "picture/picture.h"
#include "stories/administration/administrator.h"
#include "test_program.h"

using namespace maqueta;

class BrokenMachinesStory : public QObject {
    Q_OBJECT

    static constexpr const char* plane = "control-plane-1";

    static QString faultsOf(const tests::Story& story) {
        QStringList all;
        for (const cluster::Picture now = cluster::pictureOf(story.world());
             const auto& fault : now.faults)
            all << fault.says.text().c_str();
        return all.join('\n');
    }

private Q_SLOTS:
    void aMistakeEndsAComponent_data() {
        QTest::addColumn<QString>("component");
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("cause");

        const auto row = [](const char* component, const char* script, const char* line,
                            const char* cause) {
            QTest::newRow(script) << component << script << line << cause;
        };
        row("kube-scheduler", "s/leader-elect=/leader-elekt=/",
            "Error: unknown flag: --leader-elekt", "it has no flag --leader-elekt");
        row("kube-scheduler", "s/elect=true/elect=yes/", "strconv.ParseBool: parsing \"yes\"",
            "is no value for --leader-elect");
        row("kube-scheduler", "s/--leader-elect/-leader-elect/", "unknown shorthand flag: 'l'",
            "it has no flag -leader-elect");
        row("kube-scheduler", "s/- kube-scheduler/- kube-schedulerr/", "",
            "its image has no program");
        row("kube-scheduler", "s/scheduler:v1/scheduler:v2/", "", "does not exist");
        row("kube-controller-manager", "s,path: /etc/kubernetes/pki,path: /etc/wrong,",
            "unable to load client CA provider: open", "no volume brings");
        row("kube-apiserver", "s/Node,RBAC/Node,RBCA/", "is not a valid mode",
            "is no value for --authorization-mode");
        row("kube-apiserver", "s,etcd/ca.crt,ca.crt,", "signed by unknown authority",
            "authority of etcd");
        row("kube-apiserver", "s/apiserver.key/sa.key/", "private key does not match",
            "does not name the key");
        row("etcd", "s/snapshot-count/snapshots/", "flag provided but not defined: -snapshots",
            "it has no flag --snapshots");
        row("etcd", "s/server.crt/server-certificate.crt/", "server-certificate.crt: no such file",
            "server-certificate.crt does not exist");
    }

    void aMistakeEndsAComponent() {
        QFETCH(QString, component);
        QFETCH(QString, script);
        QFETCH(QString, line);
        QFETCH(QString, cause);
        const std::string file = "$M/" + component.toStdString() + ".yaml";
        tests::Administrator story(1);

        story.type(plane,
                   "cp " + file + " /tmp/good; sed -i '" + script.toStdString() + "' " + file,
                   "^0$");
        QVERIFY2(faultsOf(story).contains(cause), qPrintable(faultsOf(story)));
        const char* log = "crictl logs $(crictl ps -aq --name %1 | head -n 1)";
        story.type(plane, QString(log).arg(component).toStdString(),
                   qPrintable(QRegularExpression::escape(line)));

        story.type(plane, "cp /tmp/good " + file);
        QCOMPARE(faultsOf(story), "");
    }

    void aMistakeEndsAKubelet_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("line");

        const char* config = "/var/lib/kubelet/config.yaml";
        const char* unit = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
        QTest::newRow("authority") << config << "s/ca.crt/wrong.crt/"
                                   << "unable to load client CA file";
        QTest::newRow("YAML") << config << "s/^kind/ kind/"
                              << "failed to decode: yaml: line";
        QTest::newRow("kind") << config << "s/KubeletConf/Conf/"
                              << "no kind";
        QTest::newRow("driver") << config << "s/systemd/cgroupfs/"
                                << "cgroup driver";
        QTest::newRow("flag") << "/etc/default/kubelet"
                              << "s/=/=--fast/"
                              << "failed to parse kubelet flag: unknown flag: --fast";
        QTest::newRow("socket") << "/var/lib/kubelet/kubeadm-flags.env"
                                << "s/d.sock/.sock/"
                                << "validate service connection";
        QTest::newRow("program") << unit << "s,/usr/bin,/usr/local/bin,"
                                 << "203/EXEC";
        QTest::newRow("port") << "/etc/kubernetes/kubelet.conf"
                              << "s/6443/6553/"
                              << "6553: connect: connection refused";
    }

    void aMistakeEndsAKubelet() {
        QFETCH(QString, file);
        QFETCH(QString, script);
        QFETCH(QString, line);
        const std::string path = file.toStdString(),
                          restart = "; systemctl daemon-reload; systemctl restart kubelet";
        tests::Administrator story(1);

        story.type("worker-1",
                   "cp " + path + " /tmp/good; sed -i '" + script.toStdString() + "' " + path +
                       restart,
                   "^0$");
        QVERIFY(story.runUntil([&] { return !story.allReady(); }, sim::minutes(1)));
        QVERIFY(faultsOf(story).contains("the kubelet of worker-1"));
        story.type("worker-1", "journalctl -u kubelet",
                   qPrintable(QRegularExpression::escape(line)));

        story.type("worker-1", "cp /tmp/good " + path + restart);
        QCOMPARE(faultsOf(story), "");
        QVERIFY(story.allReady());
    }

    void aChangedPortRefusesItsClientsUntilItIsRepaired() {
        tests::Administrator story(1);
        story.type(plane, "sed -i s/secure-port=6443/secure-port=6444/ $M/kube-apiserver.yaml",
                   "^0$");
        QVERIFY(faultsOf(story).contains("listens on port 6444"));
        QVERIFY(cluster::pictureOf(story.world()).health.writes == cluster::Writes::NoServer);
        story.type(plane, "crictl logs --tail 50 $(crictl ps -aq --name scheduler | tail -n 1)",
                   "failed to renew lease");

        story.act(cluster::HealEverything{});
        story.deploy("web", 1);
        QVERIFY(story.runUntilAvailable("web", 1, sim::minutes(3)));
    }

    void withoutContainerdANodeIsNotReadyAndItsContainersRunOn() {
        tests::Administrator story(1);
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));

        story.type("worker-1", "systemctl stop containerd; crictl ps",
                   "validate service connection");
        QVERIFY(!story.allReady());
        for (const cluster::Picture now = cluster::pictureOf(story.world());
             const cluster::PodPicture& pod : now.pods)
            QVERIFY(pod.running);
        story.type("worker-1", "systemctl restart kubelet; systemctl is-active kubelet",
                   "activating");

        story.type("worker-1", "systemctl start containerd");
        QVERIFY(story.allReady());
    }

    void aFullDiskEvictsPodsAndKeepsNewOnesAway() {
        tests::Administrator story(1);
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));
        const auto hasPressure = [&] {
            return api::isTrue(
                api::ClusterView(story.world().storeRoot()).node("worker-1")->conditions,
                "DiskPressure");
        };

        story.type("worker-1", "fallocate -l 50G /big; df -h / | tail -n 1", " 55% /\n");
        QVERIFY(!hasPressure());
        story.type("worker-1", "dd if=/dev/zero of=/var/log/more bs=1M", "No space left");
        QVERIFY(hasPressure());
        QVERIFY(story.runUntilAvailable("web", 2));
        int evicted = 0;
        for (const cluster::Picture now = cluster::pictureOf(story.world());
             const cluster::PodPicture& pod : now.pods)
            evicted += pod.message.starts_with("The node was low on resource: ephemeral-storage");
        QCOMPARE(evicted, 1);

        story.type("worker-1", "rm /var/log/more");
        QVERIFY(hasPressure());
        QVERIFY(story.runUntil([&] { return !hasPressure(); }, sim::minutes(5)));
    }

    void aKubeletFollowsItsStaticPodPath() {
        tests::Administrator story(1);
        story.type(
            "worker-1",
            "mkdir /opt/pods; echo '{apiVersion: v1, kind: Pod, metadata: {name: lamp}, spec: "
            "{containers: [{name: c, image: nginx}]}}' > /opt/pods/lamp.yaml");
        QVERIFY(!story.pod("default", "lamp-worker-1"));

        story.type("worker-1",
                   "sed -i s,$M,/opt/pods, /var/lib/kubelet/config.yaml; systemctl restart kubelet",
                   "^0$");
        QVERIFY(story.pod("default", "lamp-worker-1"));
    }
};

MAQUETA_TEST(BrokenMachinesStory)
#include "broken_machines_test.moc"
