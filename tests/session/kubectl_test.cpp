// The prompt: what is read is what the API says, in kubectl's own tables and words; what is asked
// for is an act like any other; what the model lacks it says.
#include "app/kubectl/kubectl.h"

#include "stories/story.h"
#include "test_program.h"

#include <QTemporaryDir>

using namespace maqueta;
using app::kubectl;
using tests::Story;

class KubectlTest : public QObject {
    Q_OBJECT

    Story story_;

    QString said(const QString& line) const { return kubectl(line, story_.world()).text; }
    QStringList lines(const QString& line) const { return said(line).split('\n'); }
    std::vector<cluster::Intervention> acts(const QString& line) const {
        const auto meant = kubectl(line, story_.world());
        if (meant.acts.empty()) qFatal("no act: %s", qPrintable(meant.text));
        return meant.acts;
    }
    cluster::Intervention act(const QString& line) const {
        const std::vector<cluster::Intervention> all = acts(line);
        if (all.size() != 1) qFatal("%zu acts", all.size());
        return all.front();
    }
    QStringList podNames() const { return lines("get pods -o name"); }

private Q_SLOTS:
    void initTestCase() {
        story_.boot();
        story_.deploy("web", 3);
        QVERIFY(story_.runUntilAvailable("web", 3));
    }

    void tablesAreThoseOfKubectl() {
        const QStringList nodes = lines("kubectl get nodes");
        QCOMPARE(nodes[0].simplified(), QString("NAME STATUS ROLES AGE VERSION"));
        QCOMPARE(nodes.size(), 1 + 7);
        QVERIFY(nodes[1].startsWith("control-plane-1   Ready    control-plane"));
        const QStringList pods = lines("get pods");
        QCOMPARE(pods[0].simplified(), QString("NAME READY STATUS RESTARTS AGE"));
        QCOMPARE(pods.size(), 1 + 3);
        for (const QString& pod : pods.mid(1))
            QVERIFY2(pod.contains("1/1     Running"), qPrintable(pod));
        QVERIFY(lines("get po -o wide")[0].contains("NODE"));
        QVERIFY(lines("get pods -A")[0].startsWith("NAMESPACE"));
        QVERIFY(said("get leases -n kube-system").contains("kube-scheduler"));
    }

    void curlIsAnActAndNslookupIsNone() {
        const cluster::SendRequest request{.pod = {}, .workload = "web", .to = "http://db:5432"};
        QVERIFY(std::get<cluster::SendRequest>(act("exec deploy/web -- curl db:5432 -m 2")) ==
                request);
        QVERIFY(kubectl("exec deploy/web -- nslookup db", story_.world()).acts.empty());
        QVERIFY(said("exec deploy/web -- nslookup db").endsWith("exit code 1"));
    }

    void oneSomeAndNone() {
        QCOMPARE(lines("get deploy web").size(), 2);
        QCOMPARE(lines("get deployment/web"), lines("get deployments.apps web"));
        QCOMPARE(lines("get pods -l app=web").size(), 4);
        QCOMPARE(said("get pods -l app=nobody"),
                 QString("No resources found in default namespace."));
        QCOMPARE(said("get deploy nobody"),
                 QString("Error from server (NotFound): deployments.apps \"nobody\" not found"));
        QCOMPARE(said("get flowers"),
                 QString("error: the server doesn't have a resource type \"flowers\""));
        QCOMPARE(said("get pods --bogus"), QString("error: unknown flag: --bogus"));
        const QString all = said("get all");
        QVERIFY(all.contains("pod/web-") && all.contains("deployment.apps/web") &&
                all.contains("replicaset.apps/web-"));
        QVERIFY(said("get deploy web -o yaml").startsWith("apiVersion: apps/v1\nkind: Deployment"));
        QCOMPARE(said("get deploy -o name"), QString("deployment.apps/web"));
    }

    void severalAreNamedAtOnce() {
        const QStringList pods = podNames(); // "pod/web-..."
        QCOMPARE(pods.size(), 3);
        const QString two = pods[0].section('/', 1) + ' ' + pods[2].section('/', 1);
        QCOMPARE(lines("get pod " + two).size(), 1 + 2);
        QCOMPARE(lines("get pod -o name " + two), QStringList({pods[0], pods[2]}));
        const QStringList partly = lines("get pod nobody " + pods[1].section('/', 1));
        QVERIFY(partly[1].startsWith(pods[1].section('/', 1)));
        QCOMPARE(partly.last(), QString("Error from server (NotFound): pods \"nobody\" not found"));
        QVERIFY(said("get " + pods[0] + " deployment.apps/web").contains("deployment.apps/web"));
        QCOMPARE(said("get deployments.v1.apps/web -o name"), QString("deployment.apps/web"));
        QVERIFY(said("get deployment.batch/web").contains("doesn't have a resource type"));
        QVERIFY(said("describe pod " + two).count("Name:") == 2);
        QVERIFY(said("get deploy web -l app=web").startsWith("error: name cannot be provided"));

        QCOMPARE(acts("delete pod " + two).size(), std::size_t{2});
        QCOMPARE(acts("delete pods -l app=web").size(), std::size_t{3});
        QCOMPARE(acts("delete pods --all --force").size(), std::size_t{3});
        QCOMPARE(said("delete pods -l app=nobody"), QString("No resources found"));
        QCOMPARE(acts("cordon worker-1 worker-2").size(), std::size_t{2});
        QCOMPARE(acts("drain -l topology.kubernetes.io/zone=a").size(), std::size_t{2});
        QCOMPARE(acts("set image deploy/web c=web:v2 side=side:v1").size(), std::size_t{2});
    }

    void aLineIsReadAsByAShell() {
        QCOMPARE(lines("kubectl get pods -l 'app in (web)'").size(), 1 + 3);
        QCOMPARE(lines("get  \"pods\"   --selector=app=\\web").size(), 1 + 3);
        QVERIFY(said("get pods -l 'app=web").contains("quote"));
        QVERIFY(said("get pods --show-labels").contains("app=web,pod-template-hash="));
        QCOMPARE(lines("get pods --no-headers").size(), 3);
        QCOMPARE(said("get pods nobody --ignore-not-found"), QString());
    }

    void whatKubectlCanAndThisModelCannotIsSaid() {
        for (const char* line : {"get pods -o jsonpath='{.items[*].metadata.name}'",
                                 "get pods -o custom-columns=A:.b",
                                 "get pods | grep web",
                                 "get pods -w",
                                 "get pods --sort-by=.metadata.name",
                                 "get pods > file",
                                 "rollout history deploy/web --revision=2",
                                 "rollout status deploy web",
                                 "rollout restart deploy web",
                                 "label pod web a=b",
                                 "taint nodes worker-1 a=b:NoSchedule",
                                 "patch deploy web -p '{\"spec\":{}}'",
                                 "expose deploy web --port=80",
                                 "wait --for=condition=Ready pod/web --timeout=60s",
                                 "explain pods.spec",
                                 "top nodes",
                                 "apply -f https://example.invalid/x.yaml",
                                 "apply -k .",
                                 "create namespace x",
                                 "delete pod x --dry-run=client",
                                 "set env deploy/web A=b",
                                 "logs web -f",
                                 "-n x annotate pod a b=c",
                                 "run a --image=b --restart=Never",
                                 "apply -f x.yaml --validate=false"}) {
            const auto meant = kubectl(QString::fromLatin1(line), story_.world());
            QVERIFY2(meant.acts.empty() && meant.text.contains("not in this model yet"),
                     qPrintable(QString(line) + ": " + meant.text));
        }
        QVERIFY(said("get pods -o flowers").contains("allowed formats are"));
        QCOMPARE(said("dance"), QString("error: unknown command \"dance\" for \"kubectl\""));
    }

    // kubectl/pkg/cmd/delete/delete.go
    void onlyForceLetsARecordGoAtOnce() {
        const auto grace = [&](const QString& flags) {
            return std::get<cluster::DeleteObject>(act("delete pod a " + flags)).graceSeconds;
        };
        QVERIFY(!grace("").has_value());
        QCOMPARE(grace("--grace-period=0"), std::optional<std::int64_t>(1));
        QCOMPARE(grace("--grace-period=0 --force"), std::optional<std::int64_t>(0));
        QCOMPARE(grace("--force"), std::optional<std::int64_t>(0));
        QCOMPARE(grace("--now"), std::optional<std::int64_t>(1));
        QCOMPARE(grace("--grace-period=7"), std::optional<std::int64_t>(7));
        QVERIFY(!grace("--grace-period=-1").has_value());
        QVERIFY(said("delete pod a --force").startsWith("Warning: Immediate deletion"));
        QVERIFY(said("delete pod a --force --grace-period=5").startsWith("error: "));
        QVERIFY(said("delete pod a --now --grace-period=5").startsWith("error: "));
    }

    // kubectl/pkg/cmd/create/create_deployment.go
    void aContainerIsNamedAfterItsImage() {
        const auto name = [&](const QString& image) {
            const auto made =
                std::get<cluster::ApplyObjects>(act("create deployment api --image=" + image));
            return made.objects.at(0)["spec"]["template"]["spec"]["containers"][0]["name"]
                .get<std::string>();
        };
        QCOMPARE(name("nginx"), std::string("nginx"));
        QCOMPARE(name("registry.example:5000/team/shop:1.2"), std::string("shop"));
        QCOMPARE(name("redis@sha256:abcdef"), std::string("redis"));
        const std::string changed = name("my_app:v1");
        QVERIFY2(changed.starts_with("my-app-") && changed.size() == 12, changed.c_str());
    }

    void aCordonedNodeSaysSo() {
        Story story;
        story.boot();
        story.act(cluster::Cordon{"worker-2", true});
        story.run(sim::seconds(2));
        const QString node = kubectl("get node worker-2", story.world()).text.section('\n', 1);
        QVERIFY2(node.startsWith("worker-2   Ready,SchedulingDisabled "), qPrintable(node));
    }

    void aDrainThatWaitsSaysForWhat() {
        Story story;
        story.boot();
        story.budget("web", 2);
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));
        story.run(sim::seconds(10));
        const auto drain =
            kubectl("drain -l '!node-role.kubernetes.io/control-plane'", story.world());
        QCOMPARE(drain.acts.size(), std::size_t{4});
        for (const cluster::Intervention& each : drain.acts) story.act(each);
        story.run(sim::seconds(3));
        int told = 0;
        for (const cluster::Beat& beat : story.beats()) {
            if (beat.kind != cluster::BeatKind::EvictionBlocked) continue;
            const QString said = app::kubectlOutcome(drain.acts.front(), beat);
            QVERIFY2(
                said.startsWith("error when evicting pods/\"web-") &&
                    said.endsWith("(will retry after 5s): Cannot evict pod as it would violate "
                                  "the pod's disruption budget."),
                qPrintable(said));
            ++told;
        }
        QCOMPARE(told, 2);
    }

    void describeEndsWithConditionsAndEvents() {
        const QString web = said("describe deploy web");
        QVERIFY2(web.contains("Conditions:") && web.contains("Available") &&
                     web.contains("ScalingReplicaSet"),
                 qPrintable(web));
    }

    void whatIsAskedForIsAnAct() {
        QVERIFY(act("kubectl scale deployment/web --replicas=5") ==
                cluster::Intervention(cluster::ScaleObject{"Deployment", "default", "web", 5}));
        QVERIFY(act("set image deploy/web web=nginx:1.28") ==
                cluster::Intervention(
                    cluster::SetImage{"Deployment", "default", "web", "web", "nginx:1.28"}));
        QVERIFY(act("rollout undo deployment/web") ==
                cluster::Intervention(cluster::UndoRollout{"default", "web", 0}));
        QVERIFY(act("rollout undo deploy web --to-revision=3 -n shop") ==
                cluster::Intervention(cluster::UndoRollout{"shop", "web", 3}));
        QVERIFY(act("delete pod web-1 --grace-period 3 -n shop") ==
                cluster::Intervention(cluster::DeleteObject{"Pod", "shop", "web-1", 3}));
        QVERIFY(act("cordon worker-1") == cluster::Intervention(cluster::Cordon{"worker-1", true}));
        QVERIFY(act("drain node/worker-1 --ignore-daemonsets") ==
                cluster::Intervention(cluster::Drain{"worker-1"}));
        QVERIFY(act("drain worker-1 --timeout=1m30s --force") ==
                cluster::Intervention(
                    cluster::Drain{.node = "worker-1", .timeoutSeconds = 90, .force = true}));
        QVERIFY(act("drain worker-1 --timeout=0s") ==
                cluster::Intervention(cluster::Drain{"worker-1"}));
        QVERIFY(said("drain worker-1 --timeout=soon").contains("invalid duration"));
        QVERIFY(act("uncordon node/worker-1") ==
                cluster::Intervention(cluster::Cordon{"worker-1", false}));
        const auto created = std::get<cluster::ApplyObjects>(
            act("create deployment api --image=api:v1 --replicas=2"));
        QVERIFY(created.objects.at(0)["spec"]["replicas"] == 2);
        QVERIFY(said("create deployment web --image=x").contains("AlreadyExists"));
        const auto pod = std::get<cluster::ApplyObjects>(act("run one --image=one:v1"));
        QVERIFY(pod.objects.at(0)["kind"] == "Pod");
    }

    void filesAreApplied() {
        QTemporaryDir folder;
        QFile file(folder.filePath("one.yaml"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {}\n---\n"
                   "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec: {}\n");
        file.close();
        const auto applied =
            std::get<cluster::ApplyObjects>(act("apply -f \"" + file.fileName() + "\""));
        QCOMPARE(applied.objects.size(), std::size_t{2});
        QCOMPARE(applied.title, std::string("one.yaml"));
        QVERIFY(said("apply -f /nowhere.yaml").startsWith("error: /nowhere.yaml: "));
        const auto gone = acts("delete -f '" + file.fileName() + "'");
        QCOMPARE(gone.size(), std::size_t{2});
        QVERIFY(gone[1] == cluster::Intervention(cluster::DeleteObject{"Pod", "default", "b", {}}));
        QVERIFY(said("delete pod a -f '" + file.fileName() + "'").startsWith("error: "));
    }

    void whatIsMissingIsSaid() {
        for (const char* line :
             {"logs web", "exec -n x web", "drain", "edit deploy web", "dance", "scale deploy web",
              "delete pod", "cordon", "apply", "create deployment x", "rollout undo",
              "rollout restart deploy web", "rollout undo pod/web-1",
              "rollout undo deploy/web --to-revision=-1", "get", "describe", "get pods -o"}) {
            const auto meant = kubectl(QString::fromLatin1(line), story_.world());
            QVERIFY2(meant.acts.empty() && !meant.text.isEmpty(), line);
        }
        QVERIFY(said("help").contains("scale"));
    }

    void nobodyAnswersWithoutAnApiServer() {
        Story silent;
        silent.boot();
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            silent.act(cluster::PowerOff{machine});
        QVERIFY(kubectl("get pods", silent.world()).text.contains("was refused"));
    }

    void readingGoesThroughTheClientsCableAndTheLoadBalancer() {
        Story story;
        story.boot();
        std::string client, balancer;
        for (const auto& m : story.picture().machines) {
            if (m.spec.role == cluster::Role::Client) client = m.spec.name;
            if (m.spec.role == cluster::Role::LoadBalancer) balancer = m.spec.name;
        }
        for (const std::string& machine : {client, balancer}) {
            story.act(cluster::PullCable{machine});
            QVERIFY(kubectl("get nodes", story.world()).text.contains("i/o timeout"));
            story.act(cluster::PlugCable{machine});
            QVERIFY(kubectl("get nodes", story.world()).text.contains("worker-1"));
        }
    }
};

MAQUETA_TEST(KubectlTest)
#include "kubectl_test.moc"
