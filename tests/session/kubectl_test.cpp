// The prompt prints what the API's handler answers, in kubectl's own tables and words. What it
// writes is an act like any other, and it says what it lacks.
#include "app/kubectl/commands.h"

#include "session/prompt_stage.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTemporaryDir>

using namespace maqueta;
using tests::PromptStage;
using tests::Story;

class KubectlTest : public QObject {
    Q_OBJECT

    Story story_, booted_;
    PromptStage prompt_{story_};
    QTemporaryDir folder_;

    QString said(const QString& line) { return prompt_.type(line); }
    QStringList lines(const QString& line) { return said(line).split('\n'); }
    // Types the line before a copy of the cluster, and returns what it adds to the journal.
    std::vector<cluster::Intervention> acts(const QString& line) const {
        Story copy = story_;
        const std::size_t before = copy.history().actsDone();
        PromptStage(copy).type(line);
        std::vector<cluster::Intervention> added;
        for (std::size_t i = before; i < copy.history().actsDone(); ++i)
            added.push_back(copy.history().journal().pathAct(i)->what);
        return added;
    }
    cluster::Intervention act(const QString& line) const {
        const std::vector<cluster::Intervention> all = acts(line);
        if (all.size() != 1) qFatal("%zu acts: %s", all.size(), qPrintable(line));
        return all.front();
    }
    base::Json body(const QString& line) const {
        return *std::get<cluster::ClientRequest>(act(line)).body;
    }
    // "PATCH /api/v1/nodes/worker-1 {...}"
    QString request(const QString& line) const {
        const auto sent = std::get<cluster::ClientRequest>(act(line));
        return QString::fromStdString(sent.method + ' ' + sent.path + ' ' + sent.body->dump());
    }
    QStringList podNames() { return lines("get pods -o name"); }
    QString fileOf(const QByteArray& text) const {
        QFile file(folder_.filePath("one.yaml"));
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size()) qFatal("no file");
        return file.fileName();
    }
    // The cluster has two mail servers with two containers each, in a namespace of their own.
    Story postOffice() const {
        Story story = booted_;
        PromptStage(story).type(
            "apply -f " +
            fileOf("apiVersion: v1\n"
                   "kind: Namespace\n"
                   "metadata: {name: post}\n"
                   "---\n"
                   "apiVersion: apps/v1\n"
                   "kind: Deployment\n"
                   "metadata: {name: mail, namespace: post, labels: {team: post}}\n"
                   "spec:\n"
                   "  replicas: 2\n"
                   "  selector: {matchLabels: {app: mail}}\n"
                   "  template:\n"
                   "    metadata: {labels: {app: mail}}\n"
                   "    spec:\n"
                   "      containers:\n"
                   "      - name: smtp\n"
                   "        image: smtp:v1\n"
                   "        ports: [{containerPort: 25}, {containerPort: 53, protocol: UDP}]\n"
                   "      - {name: side, image: \"side:v1\"}\n"));
        story.runUntilAvailable("mail", 2);
        return story;
    }

private Q_SLOTS:
    void initTestCase() {
        story_.boot();
        booted_.history() = story_.history();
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

    void execAnswersWhileTheFilmIsPaused() {
        const auto ran = std::get<cluster::ExecInContainer>(act("exec deploy/web -- ls -l /"));
        QVERIFY(ran.pod.starts_with("web-") && ran.command.size() == 3 && !ran.opensStdin);
        Story story = postOffice();
        PromptStage prompt(story);
        const QString exec = "exec -n post deploy/mail -c side -- ";
        QCOMPARE(prompt.type(exec + "sh -c 'echo \" a\"; echo -n b >&2; exit 3'"),
                 QString(" a\nb\ncommand terminated with exit code 3"));
        QVERIFY(!prompt.running());
        QCOMPARE(prompt.type(exec + "sh -c 'sleep 9; echo late'"), QString());
        QCOMPARE(prompt.play(sim::seconds(10)), QString("late"));
        QVERIFY(!prompt.running());
    }

    void aTemporaryPodHasAShell() {
        Story story = booted_;
        PromptStage prompt(story);
        prompt.type("run visit --rm -it --restart=Never --image=busybox -- sh");
        QCOMPARE(prompt.play(sim::seconds(30)), QString("/ # "));
        QCOMPARE(prompt.answer("cd /tmp; echo $((6 * 7))"), QString("42\n/tmp # "));
        QCOMPARE(prompt.answer("sleep 100"), QString());
        prompt.interrupt();
        QCOMPARE(prompt.play(sim::seconds(1)), QString("^C\n/tmp # "));
        QString last = prompt.answer("exit 4");
        last += prompt.play(sim::seconds(30));
        QCOMPARE(last, QString("pod default/visit terminated (Error)\npod \"visit\" deleted"));
        QVERIFY(!prompt.running());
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
        QCOMPARE(said("set image deploy/web side=side:v1"),
                 QString("error: unable to find container named \"side\""));
    }

    void aLineIsReadAsByAShell() {
        QCOMPARE(lines("kubectl get pods -l 'app in (web)'").size(), 1 + 3);
        QCOMPARE(lines("get  \"pods\"   --selector=app=\\web").size(), 1 + 3);
        QVERIFY(said("get pods -l 'app=web").contains("quote"));
        QVERIFY(said("get pods --show-labels").contains("app=web,pod-template-hash="));
        QCOMPARE(lines("get pods --no-headers").size(), 3);
        QCOMPARE(said("get pods nobody --ignore-not-found"), QString());
    }

    void whatOnlyTheRealKubectlCanIsSaid() {
        for (const char* line : {"get pods -o jsonpath='{.items[*].metadata.name}'",
                                 "get pods -o custom-columns=A:.b",
                                 "get pods | grep web",
                                 "get pods -w",
                                 "get pods --sort-by=.metadata.name",
                                 "get pods > file",
                                 "rollout history deploy/web --revision=2",
                                 "rollout restart deploy web",
                                 "label pod web --list",
                                 "taint nodes worker-1 a=b:NoSchedule",
                                 "patch deploy web -p '{\"spec\":{}}'",
                                 "expose deploy web --cluster-ip=None",
                                 "wait --for=condition=Ready pod/web --timeout=60s",
                                 "explain pods.spec",
                                 "top nodes --sort-by=cpu",
                                 "apply -f https://example.invalid/x.yaml",
                                 "apply -k .",
                                 "create namespace x",
                                 "delete pod x --dry-run=client",
                                 "set env deploy/web A=b",
                                 "logs web --prefix",
                                 "-n x annotate pod a b=c",
                                 "run a --image=b --overrides={}",
                                 "apply -f x.yaml --validate=false"}) {
            QVERIFY2(acts(line).empty() && said(line).contains("stand-in for kubectl lacks"), line);
        }
        QVERIFY(said("get pods -o flowers").contains("allowed formats are"));
        QCOMPARE(said("dance"), QString("error: unknown command \"dance\" for \"kubectl\""));
    }

    // kubectl/pkg/cmd/delete/delete.go
    void onlyForceLetsARecordGoAtOnce() {
        const auto grace = [&](const QString& flags) {
            const base::Json options = body("delete pod a " + flags);
            std::optional<std::int64_t> seconds;
            if (options.contains("gracePeriodSeconds"))
                seconds = options["gracePeriodSeconds"].get<std::int64_t>();
            return seconds;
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
            return body("create deployment api --image=" +
                        image)["spec"]["template"]["spec"]["containers"][0]["name"]
                .get<std::string>();
        };
        QCOMPARE(name("nginx"), std::string("nginx"));
        QCOMPARE(name("registry.example:5000/team/shop:1.2"), std::string("shop"));
        QCOMPARE(name("redis@sha256:abcdef"), std::string("redis"));
        const std::string changed = name("my_app:v1");
        QVERIFY2(changed.starts_with("my-app-") && changed.size() == 12, changed.c_str());
    }

    // The clock of the story stands all the time.
    void aCommandKnowsWhatTheOneBeforeDid() {
        Story story = booted_;
        PromptStage prompt(story);
        QCOMPARE(prompt.type("cordon worker-2"), QString("node/worker-2 cordoned"));
        const QString node = prompt.type("get node worker-2").section('\n', 1);
        QVERIFY2(node.startsWith("worker-2   Ready,SchedulingDisabled "), qPrintable(node));
        QCOMPARE(prompt.type("cordon worker-2"), QString("node/worker-2 already cordoned"));
        QCOMPARE(prompt.type("create deploy api --image=api"),
                 QString("deployment.apps/api created"));
        QCOMPARE(prompt.type("scale deploy api --replicas=2"),
                 QString("deployment.apps/api scaled"));
        QCOMPARE(prompt.type("set image deploy/api api=api:v2"),
                 QString("deployment.apps/api image updated"));
        QCOMPARE(prompt.type("rollout undo deploy/api"),
                 QString("deployment.apps/api rolled back"));
        QCOMPARE(prompt.type("delete deploy api"), QString("deployment.apps \"api\" deleted"));
    }

    void aDrainThatWaitsSaysForWhat() {
        Story story = booted_;
        story.budget("web", 2);
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));
        story.run(sim::seconds(10));
        const QStringList drain =
            PromptStage(story)
                .type("drain -l '!node-role.kubernetes.io/control-plane' --timeout=3s")
                .split('\n');
        QCOMPARE(drain.filter(" cordoned").size(), 4);
        const QStringList blocked =
            drain.filter(QRegularExpression("^error when evicting pods/\"web-"));
        QCOMPARE(blocked.size(), 2);
        for (const QString& line : blocked)
            QVERIFY2(line.endsWith("(will retry after 5s): Cannot evict pod as it would violate "
                                   "the pod's disruption budget."),
                     qPrintable(line));
    }

    void describeEndsWithConditionsAndEvents() {
        const QString web = said("describe deploy web");
        QVERIFY2(web.contains("Conditions:") && web.contains("Available") &&
                     web.contains("ScalingReplicaSet"),
                 qPrintable(web));
    }

    void whatIsAskedForIsAnAct() {
        QCOMPARE(request("kubectl scale deployment/web --replicas=5"),
                 QString("PATCH /apis/apps/v1/namespaces/default/deployments/web/scale "
                         "{\"spec\":{\"replicas\":5}}"));
        QVERIFY(request("set image deploy/web '*=nginx:1.28'")
                    .contains("[{\"image\":\"nginx:1.28\",\"name\":\"c\"}]"));
        QVERIFY(act("rollout undo deployment/web") ==
                cluster::Intervention(cluster::UndoRollout{"default", "web", 0}));
        QVERIFY(act("rollout undo deploy web --to-revision=3 -n shop") ==
                cluster::Intervention(cluster::UndoRollout{"shop", "web", 3}));
        QVERIFY(request("delete pod web-1 --grace-period 3 -n shop")
                    .startsWith(
                        "DELETE /api/v1/namespaces/shop/pods/web-1 {\"gracePeriodSeconds\":3,"));
        QCOMPARE(request("cordon worker-1"),
                 QString("PATCH /api/v1/nodes/worker-1 {\"spec\":{\"unschedulable\":true}}"));
        QVERIFY(act("drain node/worker-1 --ignore-daemonsets") ==
                cluster::Intervention(cluster::Drain{"worker-1"}));
        QVERIFY(act("drain worker-1 --timeout=1m30s --force") ==
                cluster::Intervention(
                    cluster::Drain{.node = "worker-1", .timeoutSeconds = 90, .force = true}));
        QVERIFY(act("drain worker-1 --timeout=0s") ==
                cluster::Intervention(cluster::Drain{"worker-1"}));
        QVERIFY(said("drain worker-1 --timeout=soon").contains("invalid duration"));
        QCOMPARE(said("uncordon node/worker-1"), QString("node/worker-1 already uncordoned"));
        QVERIFY(body("create deployment api --image=api:v1 --replicas=2")["spec"]["replicas"] == 2);
        QVERIFY(said("create deployment web --image=x").contains("AlreadyExists"));
        QVERIFY(body("run one --image=one:v1")["kind"] == "Pod");
    }

    // The list of edits joins the requests of one session to one step of undo.
    void theRequestsOfOneLineAreOneSession() {
        Story story = story_;
        PromptStage prompt(story);
        const auto& journal = story.history().journal();
        const auto session = [&](std::size_t back) {
            return std::get<cluster::ClientRequest>(
                       journal.pathAct(journal.pathLength() - back)->what)
                .session;
        };
        prompt.type("cordon worker-1 worker-2");
        prompt.type("uncordon worker-1");
        QVERIFY(!session(3).empty() && session(3) == session(2) && session(2) != session(1));
    }

    void filesAreApplied() {
        const QString file =
            fileOf("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {}\n---\n"
                   "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec: {}\n");
        const auto applied = std::get<cluster::ApplyObjects>(act("apply -f \"" + file + "\""));
        QCOMPARE(applied.objects.size(), std::size_t{2});
        QCOMPARE(applied.title, std::string("one.yaml"));
        QVERIFY(said("apply -f /nowhere.yaml").startsWith("error: /nowhere.yaml: "));
        const auto gone = acts("delete -f '" + file + "'");
        QCOMPARE(gone.size(), std::size_t{2});
        QCOMPARE(std::get<cluster::ClientRequest>(gone[1]).path,
                 std::string("/api/v1/namespaces/default/pods/b"));
        QVERIFY(said("delete pod a -f '" + file + "'").startsWith("error: "));
    }

    void whatIsMissingIsSaid() {
        for (const char* line :
             {"logs web", "exec -n x web", "drain", "edit deploy web", "dance", "scale deploy web",
              "delete pod", "cordon", "apply", "create deployment x", "rollout undo",
              "rollout restart deploy web", "rollout undo pod/web-1",
              "rollout undo deploy/web --to-revision=-1", "get", "describe", "get pods -o"}) {
            QVERIFY2(acts(line).empty() && said(line).startsWith("error: "), line);
        }
        QVERIFY(lines("help")[0].contains("stands in for kubectl"));
        for (const app::kubectl::Command& command : app::kubectl::allCommands())
            QVERIFY2(said("help").contains(command.name), command.name);
    }

    void logsAreThoseOfOneContainer() {
        Story story = postOffice();
        PromptStage prompt(story);
        const QStringList first = prompt.type("logs deploy/mail -n post").split('\n');
        QCOMPARE(first.size(), 3);
        QVERIFY(first[0].startsWith("Found 2 pods, using pod/mail-"));
        QCOMPARE(first[1], QString("Defaulted container \"smtp\" out of: smtp, side"));
        QVERIFY(first[2].startsWith("[model] smtp:v1 starts on worker-"));
        QCOMPARE(prompt.type("logs -l app=mail -c side -n post").count("side:v1 starts"), 2);
        const QString pod = first[0].section('/', 1);
        QCOMPARE(prompt.type("logs -n post --tail=0 " + pod + " side"), QString());
        QCOMPARE(prompt.type("logs -n post -c no " + pod),
                 "error: container no is not valid for pod " + pod);
        QCOMPARE(prompt.type("logs no"), QString("error: error from server (NotFound): pods \"no\" "
                                                 "not found in namespace \"default\""));

        QVERIFY(prompt.type("logs -f -n post -c smtp " + pod).contains("Ctrl+C"));
        QCOMPARE(prompt.play(sim::seconds(1)), QString());
        QVERIFY(prompt.running());
        story.act(cluster::Misbehave{
            "post", pod.toStdString(), {}, "smtp", cluster::Misbehave::How::Crash});
        QVERIFY(prompt.play(sim::seconds(5)).contains("ends with exit code"));
        QVERIFY(!prompt.running());
    }

    void topShowsWhatTheKubeletsMeasure() {
        Story story = postOffice();
        PromptStage prompt(story);
        const QString pod = prompt.type("get pods -n post -o name").section('\n', 0, 0).mid(4);
        story.act(
            cluster::SetUsage{"post", pod.toStdString(), "smtp", 700, std::int64_t{300} << 20});
        story.run(sim::seconds(30));
        QCOMPARE(prompt.type("top pod -n post --containers " + pod).simplified(),
                 QString("POD NAME CPU(cores) MEMORY(bytes) %1 side 1m 16Mi %1 smtp 700m 300Mi")
                     .arg(pod));
        QCOMPARE(prompt.type("top pod -n post --no-headers " + pod).simplified(),
                 pod + " 701m 316Mi");
        QCOMPARE(prompt.type("top pods"), QString("No resources found in default namespace."));
        QVERIFY(prompt.type("top pods -A").startsWith("NAMESPACE"));
        story.act(cluster::PowerOff{"worker-1"});
        const QStringList nodes = prompt.type("top nodes").split('\n');
        QCOMPARE(nodes[0].simplified(), QString("NAME CPU(cores) CPU(%) MEMORY(bytes) MEMORY(%)"));
        QCOMPARE(nodes.filter(QRegularExpression("\\d+m +\\d+% +\\d+Mi +\\d+%$")).size(), 6);
        QCOMPARE(nodes.filter("worker-1").value(0).count("<unknown>"), 4);
    }

    void labelsAreSetAndRemoved() {
        Story story = postOffice();
        PromptStage prompt(story);
        const auto label = [&](const QString& rest) {
            return prompt.type("label -n post deploy mail " + rest);
        };
        QCOMPARE(label("a=b"), QString("deployment.apps/mail labeled"));
        QCOMPARE(label("a=b"), QString("deployment.apps/mail not labeled"));
        QCOMPARE(label("a=c"),
                 QString("error: 'a' already has a value (b), and --overwrite is false"));
        QCOMPARE(label("a=c --overwrite"), QString("deployment.apps/mail labeled"));
        QVERIFY(prompt.type("get deploy -n post --show-labels").endsWith("a=c,team=post"));
        QCOMPARE(label("a-"), QString("deployment.apps/mail unlabeled"));
        QCOMPARE(label("a-"), QString("label \"a\" not found.\ndeployment.apps/mail not labeled"));
        QCOMPARE(label(""), QString("error: at least one label update is required"));
        QVERIFY(
            label("'a=b c'").startsWith("error: invalid label value: \"a=b c\": a valid label"));
        QVERIFY(
            label("'a b=c'").startsWith("The Deployment \"mail\" is invalid: metadata.labels: "));
    }

    void anExposedDeploymentAnswers() {
        Story story = postOffice();
        PromptStage prompt(story);
        const auto expose = [&](const QString& rest) {
            return prompt.type("expose -n post deploy mail " + rest);
        };
        QCOMPARE(expose(""), QString("service/mail exposed"));
        QVERIFY(prompt.type("get svc mail -n post").contains("25/TCP,53/UDP"));
        QCOMPARE(expose("--port=80"),
                 QString("Error from server (AlreadyExists): services \"mail\" already exists"));
        QCOMPARE(expose("--name=n --port=80 --target-port=dns --type=NodePort --protocol=UDP"),
                 QString("service/n exposed"));
        const QString made = prompt.type("get svc n -n post -o yaml");
        for (const char* part :
             {"targetPort: dns", "protocol: UDP", "type: NodePort", "team: post"})
            QVERIFY2(made.contains(part), qPrintable(made));
        QCOMPARE(prompt.type("expose node worker-1"), QString("error: cannot expose a Node"));
        story.run(sim::seconds(5));
        const QString answer = prompt.type("exec -n post deploy/mail -c side -- curl -s mail:25");
        QVERIFY2(answer.contains("mail-") && answer.contains("smtp:v1"), qPrintable(answer));
    }

    void rolloutStatusFollowsTheFilm() {
        Story story = postOffice();
        PromptStage prompt(story);
        const QString status = "rollout status deploy/mail -n post";
        const QString done = "deployment \"mail\" successfully rolled out";
        QCOMPARE(prompt.type(status), done);
        QVERIFY(!prompt.running());
        prompt.type("set image deploy/mail smtp=smtp:v2 -n post");
        QVERIFY(prompt.type(status + " --watch=false").startsWith("Waiting for deployment "));
        QVERIFY(!prompt.running());
        prompt.type(status);
        QVERIFY(prompt.running());
        const QString told = prompt.play(sim::minutes(2));
        QVERIFY2(told.contains("1 old replicas are pending termination...") && told.endsWith(done),
                 qPrintable(told));
        QVERIFY(!prompt.running());

        // No node takes the pods of the next rollout, so it never ends.
        prompt.type("cordon -l kubernetes.io/hostname");
        prompt.type("set image deploy/mail smtp=smtp:v3 -n post");
        prompt.type(status + " --timeout=5s");
        QVERIFY(
            prompt.play(sim::seconds(7)).endsWith("error: timed out waiting for the condition"));
        prompt.type(status);
        story.history().undo();
        QCOMPARE(prompt.play(sim::seconds(1)), QString("Playback has moved to another moment."));
        QVERIFY(!prompt.running());
    }

    void nobodyAnswersWithoutAnApiServer() {
        Story story = postOffice();
        PromptStage prompt(story);
        prompt.type("logs -f deploy/mail -n post");
        QVERIFY(prompt.running());
        prompt.interrupt();
        QVERIFY(!prompt.running());
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story.act(cluster::PowerOff{machine});
        const std::size_t before = story.history().actsDone();
        for (const char* line :
             {"get pods", "logs mail", "top nodes", "label node worker-1 a=b", "expose deploy/mail",
              "rollout status deploy/mail", "run a --image=a", "drain worker-1"}) {
            QCOMPARE(prompt.type(line),
                     QString("Error from server (ServiceUnavailable): no API server is ready"));
            QVERIFY(!prompt.running());
        }
        QCOMPARE(story.history().actsDone(), before);
    }

    void readingGoesThroughTheClientsCableAndTheLoadBalancer() {
        Story story = booted_;
        PromptStage prompt(story);
        std::string client, balancer;
        for (const auto& m : story.picture().machines) {
            if (m.spec.role == cluster::Role::Client) client = m.spec.name;
            if (m.spec.role == cluster::Role::LoadBalancer) balancer = m.spec.name;
        }
        for (const std::string& machine : {client, balancer}) {
            story.act(cluster::PullCable{machine});
            QVERIFY(prompt.type("get nodes")
                        .endsWith(machine == client ? "machine is not on the network"
                                                    : "load balancer does not answer"));
            story.act(cluster::PlugCable{machine});
            QVERIFY(prompt.type("get nodes").contains("worker-1"));
        }
    }
};

MAQUETA_TEST(KubectlTest)
#include "kubectl_test.moc"
