// Containers do what their commands say, with the variables and files that the kubelet gives them.
#include "api/kinds/event.h"
#include "cluster/world.h"
#include "machines/containers/places.h"
#include "machines/containers/sessions.h"
#include "manifest/review.h"
#include "stories/story.h"
#include "test_program.h"

#include <QRegularExpression>

using namespace maqueta;

namespace {

class Workshop : public tests::Story {
public:
    explicit Workshop(cluster::Configuration configuration = {})
        : Story(cluster::defaultTopology(), 1, std::move(configuration)) {
        boot();
    }
    void apply(const std::string& yaml) {
        const auto read = manifest::readManifestText(yaml, "story.yaml");
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().text().c_str());
        cluster::ApplyObjects objects{.objects = {}, .title = "objects"};
        for (const auto& object : *read) objects.objects.push_back(object.json);
        act(std::move(objects));
        run(sim::seconds(1));
    }
    // The container is busybox unless `container` names an image. Both texts are YAML's entries.
    void start(const std::string& name, const std::string& container,
               const std::string& spec = {}) {
        const bool names = container.find("image:") != std::string::npos;
        apply("{apiVersion: v1, kind: Pod, metadata: {name: " + name +
              ", labels: {floor: third}}, spec: {containers: [{name: c, " +
              (names ? "" : "image: 'busybox:1.36', ") + container + "}], " + spec + "}}");
    }
    const api::Pod* pod(const std::string& name) const {
        const store::Root root = world().storeRoot();
        const auto* entry = root.table.find(api::keyOf(api::Kind::Pod, "default", name));
        return entry ? &api::objectAs<api::Pod>(*entry->value) : nullptr;
    }
    // It is the pod's phase, its first container's state, its events and its log, line by line.
    std::string tale(const std::string& name) const {
        const api::Pod* its = pod(name);
        if (!its || its->status.containerStatuses->empty()) return {};
        const api::ContainerStatus& c = its->status.containerStatuses->front();
        std::string all = std::string(text(its->status.phase)) + (its->ready() ? " ready " : " ") +
                          std::to_string(c.restartCount) + " restarts\n";
        for (const api::ContainerState& state : {c.state, c.lastState})
            all += state.reason + " " + std::to_string(state.exitCode) + " " + state.message + "\n";
        const store::Root root = world().storeRoot();
        for (const auto& [key, entry] : root.table) {
            const auto& event = api::objectAs<api::Event>(*entry.value);
            if (event.involvedObject.name == name)
                all += event.reason + ": " + event.message + "\n";
        }
        return all + printed(name, "c");
    }
    void expect(const std::string& name, const char* pattern) const {
        const std::string all = tale(name);
        QVERIFY2(QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption)
                     .match(QString::fromStdString(all))
                     .hasMatch(),
                 (name + " lacks " + pattern + "\n" + all).c_str());
    }
    QString sh(const std::string& name, const std::string& script) {
        const std::string id = "story/" + std::to_string(++count_);
        act(cluster::ExecInContainer{.pod = name, .command = {"sh", "-c", script}, .session = id});
        return QString::fromStdString(printed(name, cluster::sessionIdOf(id)));
    }
    // Returns the seconds until the pod is gone.
    double remove(const std::string& name) {
        const double from = seconds();
        act(cluster::DeleteObject{.kind = "Pod", .name = name, .graceSeconds = {}});
        runUntil([&] { return !pod(name); }, sim::minutes(2));
        return seconds() - from;
    }

private:
    std::string printed(const std::string& name, const std::string& id) const {
        const shell::Sandbox* inside = cluster::findPod(world(), "default", name).sandbox;
        const shell::Session* session = inside ? inside->session(id) : nullptr;
        return session ? session->output.text() : std::string();
    }
    int count_ = 0;
};

std::string scriptOf(const std::string& text) {
    return "command: [sh, -c, '" + text + "']";
}

std::string signSaying(const std::string& state) {
    return "{apiVersion: v1, kind: ConfigMap, metadata: {name: sign}, data: {state: " + state +
           "}, binaryData: {raw: aGk=}}";
}

struct Life {
    std::string container, spec;
    const char* pattern;
};

void expectLives(Workshop& story, const std::vector<Life>& rows) {
    QVERIFY(!rows.empty());
    for (std::size_t i = 0; i < rows.size(); ++i)
        story.start("p" + std::to_string(i), rows[i].container, rows[i].spec);
    story.run(sim::seconds(100));
    for (std::size_t i = 0; i < rows.size(); ++i)
        story.expect("p" + std::to_string(i), rows[i].pattern);
}

const std::string onlyOnce = "restartPolicy: Never, ";
const std::string nginxImage = "image: 'nginx:1.27', ";
const std::string naps = "command: [sleep, 1d], ";

} // namespace

class ContainersStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aContainerEndsAsItsCommandDoes() {
        Workshop story;
        expectLives(
            story,
            {{scriptOf("exit 7"), onlyOnce, "^Failed 0 restarts\nError 7 \n"},
             {nginxImage, onlyOnce, "^Running ready 0"},
             {"image: 'busybox:1.36'", "", "^Running [2-4] restarts\nCrashLoopBackOff"},
             {"command: [slep]", onlyOnce,
              "^Failed 0 restarts\nStartError 128 .*not found in \\$PATH"},
             {scriptOf("echo no ink > /dev/termination-log; false"), onlyOnce, "Error 1 no ink\n"},
             {scriptOf("echo why; false") + ", terminationMessagePolicy: FallbackToLogsOnError",
              onlyOnce, "^Failed 0 restarts\nError 1 why\n"},
             {"image: 'shop/task:1', " + scriptOf("exit 1"), onlyOnce, "^Succeeded.*does not know"},
             {"image: 'python:3.12', command: [python, app.py]", onlyOnce,
              "^Succeeded.*\\[model\\]"},
             {nginxImage + "securityContext: {runAsNonRoot: true}", "",
              "CreateContainerConfigError 0 container has runAsNonRoot and image will run as root"},
             {"image: 'nginx:1.91'", "", "^Pending.*ErrImagePull.*not found. \\[model\\] "},
             {scriptOf("head -c 2000 /dev/zero > /v/big; sleep 1d") +
                  ", volumeMounts: [{name: v, mountPath: /v}]",
              "volumes: [{name: v, emptyDir: {sizeLimit: 1Ki}}]",
              "^Failed.*Evicted: Usage of EmptyDir"},
             {scriptOf("cat /v/made") + ", volumeMounts: [{name: v, mountPath: /v}]",
              onlyOnce + "volumes: [{name: v, emptyDir: {}}], initContainers: [{name: i, "
                         "image: 'shop/maker:1', volumeMounts: [{name: v, mountPath: /v}]}]",
              "^Succeeded.*shared volume"}});
        QVERIFY(!story.history().act(cluster::PublishImage{"No Image"}).ok());
        story.act(cluster::PublishImage{"docker.io/library/nginx:1.91"});
        story.run(sim::minutes(5));
        story.expect("p9", "^Running ready");
    }

    void aPodIsNotInitializedWhileItsInitContainerWaits() {
        Workshop shop;
        shop.start("late", scriptOf("sleep 1d"),
                   "initContainers: [{name: wait, image: busybox, " +
                       scriptOf("until nslookup db.default.svc.cluster.local; do sleep 2; done") +
                       "}]");
        shop.run(sim::minutes(1));
        QVERIFY(!api::isTrue(shop.pod("late")->status.conditions, "Initialized"));
        QVERIFY(!shop.pod("late")->status.initContainerStatuses->front().ready);
        shop.apply(
            "{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 1}]}}");
        shop.run(sim::seconds(15));
        QVERIFY(shop.pod("late")->ready());
    }

    void anEventSaysThatACommandIsAssumed() {
        Workshop shop;
        shop.start("editor", scriptOf("vi; exit 1"));
        shop.run(sim::seconds(20));
        shop.expect("editor",
                    "^Running ready 0 restarts.*Assumed: \\[model] The model.*does not know vi");
    }

    void probesAndHooksFollowWhatRuns() {
        Workshop story;
        const std::string hasty = "terminationGracePeriodSeconds: 2";
        expectLives(
            story,
            {{scriptOf("touch /tmp/beat; sleep 20; rm /tmp/beat; sleep 1d") +
                  ", livenessProbe: {exec: {command: [cat, /tmp/beat]}, periodSeconds: 4}",
              hasty, "^Running.* [1-3] restarts.*Liveness probe failed: cat: can't open"},
             {naps + "readinessProbe: {exec: {command: [test, -f, /tmp/go]}}", "", "^Running 0"},
             {nginxImage +
                  "ports: [{name: web, containerPort: 80}], readinessProbe: {httpGet: {port: web}}",
              "", "^Running ready 0.*kube-probe"},
             {nginxImage + "readinessProbe: {httpGet: {port: 80, path: /no}}", "",
              "^Running 0.*Readiness probe failed: HTTP probe failed with statuscode: 404"},
             {nginxImage + "startupProbe: {tcpSocket: {port: 81}}", "",
              "[1-3] restarts.*Startup probe failed: dial tcp [0-9.]+:81: connect: connection "
              "refused"},
             {naps + "readinessProbe: {exec: {command: [sleep, '3']}}", "",
              "^Running 0.*timed out"},
             {naps + "livenessProbe: {exec: {command: [curl]}}", "",
              "^Running ready 0.*probe errored"},
             {scriptOf("sleep 25; touch /up; sleep 1d") +
                  ", startupProbe: {exec: {command: [ls, /up]}, failureThreshold: 5}, "
                  "livenessProbe: {exec: {command: [ls, /up]}, failureThreshold: 1}",
              "", "^Running ready 0"},
             {naps + "lifecycle: {postStart: {exec: {command: ['false']}}}", hasty,
              "[1-9] restarts.*FailedPostStartHook: PostStartHook failed"},
             {naps + "lifecycle: {postStart: {sleep: {seconds: 500}}}",
              "terminationGracePeriodSeconds: 600", "^Pending 0 restarts\nContainerCreating"}});
        story.sh("p1", "touch /tmp/go");
        story.act(cluster::Misbehave{"default", "p2", {}, {}, cluster::Misbehave::How::Silent});
        story.run(sim::seconds(40));
        story.expect("p1", "^Running ready 0");
        story.expect("p2", "^Running 0.*connection refused");
        story.act(cluster::Misbehave{"default", "p2", {}, {}, cluster::Misbehave::How::Well});
        story.run(sim::seconds(15));
        story.expect("p2", "^Running ready 0");
    }

    void aContainerHasItsVariablesAndFiles() {
        Workshop story;
        story.apply(signSaying("open") + R"(
---
{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {word: quill}}
---
{apiVersion: v1, kind: Service, metadata: {name: old-shop},
 spec: {clusterIP: 10.96.7.7, ports: [{port: 80}]}})");
        const std::string container = R"(workingDir: /work, resources: {limits: {memory: 48Mi}},
  envFrom: [{prefix: S_, configMapRef: {name: sign}}],
  env: [{name: WORD, valueFrom: {secretKeyRef: {name: key, key: word}}},
    {name: NONE, valueFrom: {secretKeyRef: {name: key, key: none, optional: true}}},
    {name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}},
    {name: MI, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}},
    {name: ALL, value: '$(WORD) $(UNSET) $$(ME)'}],
  securityContext: {readOnlyRootFilesystem: true},
  volumeMounts: [{name: sign, mountPath: /sign}, {name: sign, mountPath: /one, subPath: state},
    {name: mix, mountPath: /mix}, {name: room, mountPath: /room, subPathExpr: '$(ME)'}])";
        const std::string spec = R"(hostname: desk, subdomain: hall,
  securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000},
  hostAliases: [{ip: 10.1.2.3, hostnames: [far]}],
  dnsConfig: {options: [{name: ndots, value: '2'}]},
  volumes: [{name: sign, configMap: {name: sign}}, {name: room, emptyDir: {}},
    {name: mix, projected: {sources: [{secret: {name: key, items: [{key: word, path: in/w}]}},
      {downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}]}}])";
        story.start("read", naps + container, spec);
        story.start("assumed", "image: 'shop/own:1', " + container, spec);
        story.run(sim::seconds(20));
        QVERIFY(!cluster::findPod(story.world(), "default", "assumed").sandbox);
        story.apply(signSaying("closed") + "\n---\n{apiVersion: v1, kind: Service, "
                                           "metadata: {name: late}, spec: {ports: [{port: 80}]}}");
        QCOMPARE(story.sh("read", "cat /sign/state"), "open");
        story.run(sim::seconds(90));
        const std::pair<const char*, const char*> rows[] = {
            {"echo $S_state ${NONE-unset} $MI $ALL", "open unset 48 quill $(UNSET) $(ME)\n"},
            {"echo $OLD_SHOP_PORT $KUBERNETES_SERVICE_PORT $LATE_PORT", "tcp://10.96.7.7:80 443\n"},
            {"echo $HOSTNAME $HOME $(pwd) $(id -G)", "desk / /work 3000 2000\n"},
            {"cat /sign/state /sign/raw /mix/in/w /mix/labels", "closedhiquillfloor=\"third\""},
            {"touch /room/f; stat -c %g /room/f; touch /f /sign/f 2>&1 | grep -c Read-only",
             "2000\n2\n"},
            {"grep -c -e desk.hall.default.svc -e far /etc/hosts; tail -n 1 /etc/resolv.conf",
             "2\noptions ndots:2\n"},
            {"ls /var/run/secrets/kubernetes.io/serviceaccount", "ca.crt\nnamespace\ntoken\n"}};
        for (const char* name : {"read", "assumed"})
            for (const auto& [command, output] : rows) QCOMPARE(story.sh(name, command), output);
        QCOMPARE(story.sh("read", "cat /one"), "open");
    }

    void filesLiveAsLongAsTheirVolumes() {
        Workshop story;
        const std::string claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "
                                  "disk}, spec: {accessModes: [ReadWriteOnce], resources: "
                                  "{requests: {storage: 1Gi}}}}";
        const auto startKeeper = [&] {
            story.apply(claim);
            story.start("keeper",
                        scriptOf("for d in /tmp /e /p; do echo >> $d/runs; done; sleep 1d") +
                            ", volumeMounts: [{name: e, mountPath: /e}, {name: p, mountPath: /p}]",
                        "terminationGracePeriodSeconds: 1, volumes: [{name: e, emptyDir: {}}, "
                        "{name: p, persistentVolumeClaim: {claimName: disk}}]");
            story.run(sim::seconds(30));
        };
        const auto runs = [&] {
            return story.sh("keeper", "echo $(for d in /tmp /e /p; do wc -l < $d/runs; done)");
        };
        startKeeper();
        story.act(cluster::Misbehave{"default", "keeper", {}, {}, cluster::Misbehave::How::Crash});
        story.run(sim::seconds(10));
        QCOMPARE(runs(), "1 2 2\n");
        const std::string machine = story.pod("keeper")->nodeName.str();
        story.act(cluster::PowerOff{machine});
        story.act(cluster::PowerOn{machine});
        story.run(sim::seconds(60));
        story.act(cluster::CrashProcess{machine, cluster::ProcessKind::Kubelet});
        story.run(sim::seconds(30));
        QCOMPARE(runs(), "1 3 3\n");
        story.remove("keeper");
        startKeeper();
        QCOMPARE(runs(), "1 1 4\n");
        story.remove("keeper");
        story.act(cluster::DeleteObject{
            .kind = "PersistentVolumeClaim", .name = "disk", .graceSeconds = {}});
        story.run(sim::seconds(30));
        for (const auto& [name, files] : story.world().volumes())
            QVERIFY(name.view().starts_with("machine/"));
    }

    void aPodEndsAsSoonAsItsProcessesHave() {
        Workshop story;
        const std::string polite = scriptOf("trap \"sleep 3; exit\" TERM; sleep 1d & wait") + ", ";
        const struct {
            std::string container, spec;
            int seconds;
        } rows[] = {
            {nginxImage, "", 0},
            {naps, "", 30}, // Process 1 ignores a signal that it has not asked for.
            {polite, "", 3},
            {polite + "lifecycle: {preStop: {exec: {command: [sleep, '5']}}}", "", 8},
            {naps + "lifecycle: {preStop: {exec: {command: [sleep, 1h]}}}", "", 32},
            {polite,
             "initContainers: [{name: s, restartPolicy: Always, image: busybox, " + polite + "}]",
             6},
            {polite, "initContainers: [{name: s, restartPolicy: Always, image: 'shop/own:1'}]", 4}};
        for (const auto& row : rows) {
            story.start("leaver", row.container, row.spec);
            story.run(sim::seconds(20));
            story.expect("leaver", "^Running ready 0");
            QCOMPARE(static_cast<int>(story.remove("leaver")), row.seconds);
        }
    }

    void anotherImageRestartsTheContainer() {
        Workshop story;
        story.start("swap", "image: 'nginx:1.26'", onlyOnce);
        story.run(sim::seconds(20));
        story.start("swap", nginxImage, onlyOnce);
        story.run(sim::seconds(20));
        story.expect("swap", "^Running ready 1.*definition changed");
    }
};

MAQUETA_TEST(ContainersStory)
#include "containers_test.moc"
