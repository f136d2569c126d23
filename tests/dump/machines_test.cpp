// The machines of an imported cluster are as the dump shows them, and stay so.
#include "api/codec/codec.h"
#include "api/kinds/pod.h"
#include "api/walk.h"
#include "document/origin.h"
#include "document/replay.h"
#include "dump/import.h"
#include "machines/options.h"
#include "test_program.h"

#include <QTest>

#include <map>
#include <set>

using namespace maqueta;

// The class comes first, because moc loses its way in raw strings of several lines.
class MachinesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void nothingIsWrittenOfWhatTheDumpShows();
    void replacementsAreAsIllAsTheirTemplate();
    void aNodeIsCopiedDrainedAndRestarted();
    void controlPlanesAreFoundHoweverTheyAreMarked();
};

namespace {

using base::Json;

Json parsed(const char* text) {
    return Json::parse(text);
}

// A dump is written as changes to a sound node and to a sound pod.
class MadeDump {
public:
    void node(const std::string& name, const char* changes = "{}") {
        Json node = parsed(R"({"apiVersion": "v1", "kind": "Node",
            "metadata": {"creationTimestamp": "2024-01-01T00:00:00Z"},
            "status": {"capacity": {"cpu": "2", "memory": "4Gi", "pods": "17"},
                "allocatable": {"cpu": "1930m", "memory": "3400Mi", "pods": "17"},
                "nodeInfo": {"kubeletVersion": "v1.29.3", "bootID": "b", "architecture": "arm64"},
                "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady",
                    "lastHeartbeatTime": "2024-05-02T00:00:00Z",
                    "lastTransitionTime": "2024-05-02T00:00:00Z"}]}})");
        node["metadata"].update({{"name", name}, {"uid", "uid-" + name}});
        node["metadata"]["labels"] = {{"kubernetes.io/hostname", name},
                                      {"kubernetes.io/arch", "arm64"}};
        node["status"]["addresses"] = {{{"type", "InternalIP"}, {"address", address("10.0.0.")}}};
        node.merge_patch(parsed(changes));
        dump_.objects.push_back(std::move(node));
    }

    // A pod with an `owner` belongs to the ReplicaSet of that name. The first one is its template.
    void pod(const std::string& name, const std::string& owner, const std::string& node,
             const char* changes = "{}") {
        Json pod = parsed(R"({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"namespace": "default", "creationTimestamp": "2024-05-01T00:00:00Z"},
            "spec": {"containers": [{"name": "c", "image": "busybox:1.36",
                "command": ["cat", "/etc/no-such-file"]}]},
            "status": {"phase": "Running", "startTime": "2024-05-01T00:00:00Z",
                "conditions": [{"type": "Ready", "status": "True"}],
                "containerStatuses": [{"name": "c", "ready": true, "started": true,
                    "restartCount": 3, "containerID": "cri-o://1",
                    "state": {"running": {"startedAt": "2024-05-01T01:00:00Z"}}}]}})");
        pod["metadata"].update({{"name", name}, {"uid", "uid-" + name}});
        pod["status"]["podIP"] = address("10.244.1.");
        pod.merge_patch(parsed(changes));
        if (!owner.empty()) own(pod, owner);
        pod["spec"]["nodeName"] = node;
        dump_.objects.push_back(std::move(pod));
    }

    // The document has been a file.
    document::Document imported() const {
        return *document::fromText(document::fileText(*dump::importDump(dump_, {})), "made");
    }

private:
    std::string address(const char* network) { return network + std::to_string(++addresses_); }

    void own(Json& pod, const std::string& owner) {
        const Json labels = {{"app", owner}};
        pod["metadata"]["labels"] = labels;
        pod["metadata"]["ownerReferences"] = {{{"apiVersion", "apps/v1"},
                                               {"kind", "ReplicaSet"},
                                               {"name", owner},
                                               {"uid", "uid-" + owner},
                                               {"controller", true}}};
        const auto [at, first] = owners_.emplace(owner, dump_.objects.size());
        if (first)
            dump_.objects.push_back(
                {{"apiVersion", "apps/v1"},
                 {"kind", "ReplicaSet"},
                 {"metadata", {{"name", owner}, {"namespace", "default"}, {"uid", "uid-" + owner}}},
                 {"spec",
                  {{"replicas", 0},
                   {"selector", {{"matchLabels", labels}}},
                   {"template", {{"metadata", {{"labels", labels}}}, {"spec", pod["spec"]}}}}}});
        Json& replicas = dump_.objects[at->second]["spec"]["replicas"];
        replicas = replicas.get<int>() + 1;
    }

    dump::Dump dump_;
    std::map<std::string, std::size_t> owners_;
    int addresses_ = 1;
};

class OpenedDump {
public:
    explicit OpenedDump(const MadeDump& made)
        : document_(made.imported())
        , history_(document::replay(document_, *document_.settings.configuration())->history) {}

    const cluster::World& world() const { return history_.world(); }
    void run(sim::Duration length) { history_.advance(history_.now() + length); }
    bool act(cluster::Intervention what) { return history_.act(std::move(what)).ok(); }

    std::map<std::string, Json> all(api::Kind kind) const {
        std::map<std::string, Json> out;
        const store::Root root = world().storeRoot();
        api::forEach(root.table, kind, {}, [&](const api::Versioned& each) {
            out[each->meta.name.str()] = api::encode(each);
        });
        return out;
    }
    Json node(const std::string& name) const { return all(api::Kind::Node)[name]; }
    // Says how the pods are whose names begin so: "Running ready, Pending ImagePullBackOff".
    std::string looks(const std::string& prefix) const {
        std::string out;
        const store::Root root = world().storeRoot();
        api::forEach(root.table, api::Kind::Pod, {}, [&](const api::Versioned& each) {
            const auto& pod = each.as<api::Pod>();
            if (!pod.meta.name.view().starts_with(prefix)) return;
            out.append(out.empty() ? "" : ", ").append(text(pod.status.phase));
            if (pod.ready()) out += " ready";
            for (const api::ContainerStatus& c : *pod.status.containerStatuses) {
                const bool crashed = c.state.exitCode != 0 || c.lastState.exitCode != 0;
                const api::Text& why =
                    crashed && c.state.exitCode == 0 ? c.lastState.reason : c.state.reason;
                if (!why.empty() && !pod.ready()) out += " " + why;
            }
        });
        return out;
    }
    bool assumes(const char* words) const {
        return std::ranges::any_of(document_.origin->assumed, [&](const base::Sentence& each) {
            return each.text().find(words) != std::string::npos;
        });
    }

private:
    document::Document document_;
    history::History history_;
};

constexpr const char* deadNode = R"({
    "spec": {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"},
        {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]},
    "status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}})";

constexpr const char* gpuNode = R"({
    "metadata": {"labels": {"pool": "gpu", "failure-domain.beta.kubernetes.io/zone": "0"}},
    "spec": {"unschedulable": true, "podCIDR": "10.244.1.0/24", "taints": [
        {"key": "nvidia.com/gpu", "value": "present", "effect": "NoSchedule"},
        {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}]},
    "status": {"capacity": {"nvidia.com/gpu": "1"}, "allocatable": {"nvidia.com/gpu": "1"}}})";

constexpr const char* gpuPod =
    R"({"spec": {"tolerations": [{"key": "nvidia.com/gpu", "operator": "Exists"}],
    "containers": [{"name": "c", "image": "trainer:missing", "resources": {
        "requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}}]}})";

} // namespace

void MachinesTest::nothingIsWrittenOfWhatTheDumpShows() {
    MadeDump made;
    made.node("a");
    made.node("dead", deadNode);
    made.node("gpu", gpuNode);
    made.node("pressed", R"({
        "spec": {"taints": [{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}]},
        "status": {"capacity": {"memory": "300Mi"}, "allocatable": {"memory": "200Mi"},
            "conditions": [{"type": "Ready", "status": "True"},
                {"type": "DiskPressure", "status": "True"},
                {"type": "OutOfDisk", "status": "False"}]}})");

    made.pod("web-1", "web", "a");
    made.pod("web-2", "web", "pressed");
    made.pod("train-1", "train", "gpu", gpuPod);
    made.pod("too-large", "", "a", R"({"spec": {"nodeSelector": {"gone": "yes"},
        "containers": [{"name": "c", "image": "x", "resources": {"requests": {"cpu": "3"}},
            "readinessProbe": {"tcpSocket": {"port": 1}, "successThreshold": 3}}]}})");
    made.pod("for-good", "", "a", R"({"spec": {"restartPolicy": "Never"}})");
    made.pod("hidden", "", "a", R"({"status": {"podIP": null}})");
    made.pod("elsewhere", "", "not-in-the-dump");
    made.pod("haproxy-a", "", "a",
             R"({"metadata": {"annotations": {"kubernetes.io/config.mirror": "1"}}})");
    made.pod("done", "", "a", R"({"spec": {"restartPolicy": "OnFailure"},
        "status": {"phase": "Succeeded", "conditions": null, "containerStatuses": null}})");
    made.pod("held", "", "a", R"({"metadata": {"deletionTimestamp": "2024-05-01T05:00:00Z",
            "deletionGracePeriodSeconds": 0, "finalizers": ["example.com/held"]},
        "status": {"phase": "Succeeded", "conditions": null, "containerStatuses": null}})");
    made.pod("stranded", "", "dead", R"({"status": {"conditions": null},
        "spec": {"tolerations": [{"operator": "Exists"}]},
        "metadata": {"deletionTimestamp": "2024-05-01T05:00:00Z"}})");

    OpenedDump opened(made);
    const auto nodesNow = [&] {
        Json out;
        for (auto& [name, node] : opened.all(api::Kind::Node)) {
            for (Json& condition : node["status"]["conditions"])
                condition = Json::array({condition["type"], condition["status"]});
            out[name] = {node["metadata"]["labels"], node["spec"], node["status"]};
        }
        return out.dump();
    };
    const auto pods = opened.all(api::Kind::Pod);
    const std::string nodes = nodesNow();
    opened.run(sim::minutes(12));

    QCOMPARE(pods.size(), std::size_t{11});
    QCOMPARE(Json(opened.all(api::Kind::Pod)).dump(), Json(pods).dump());
    QCOMPARE(nodesNow(), nodes);
    QCOMPARE(opened.node("gpu")["metadata"]["labels"]["topology.kubernetes.io/zone"], Json("0"));
    QVERIFY(!opened.world().machine(opened.world().findMachine("dead")).on);
    QVERIFY(opened.assumes("The control plane is a guess"));

    QVERIFY(opened.act(cluster::PowerOn{"dead"}));
    QVERIFY(opened.act(cluster::DeleteObject{"Pod", "default", "haproxy-a", {}}));
    opened.run(sim::minutes(1));
    QCOMPARE(opened.looks("stranded"), std::string());
    QCOMPARE(opened.looks("held"), std::string("Succeeded"));
    QCOMPARE(opened.looks("haproxy-a"), std::string("Running ready"));
}

void MachinesTest::replacementsAreAsIllAsTheirTemplate() {
    struct Row {
        const char* name;
        const char* changes;
        const char* looks;
    };
    const Row rows[] = {
        {"crash", R"({"status": {"conditions": null, "containerStatuses": [{"name": "c",
            "restartCount": 40, "state": {"waiting": {"reason": "CrashLoopBackOff"}},
            "lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}}]}})",
         "Running OOMKilled"},
        {"pull", R"({"status": {"phase": "Pending", "conditions": null, "containerStatuses": [
            {"name": "c", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]}})",
         "Pending ImagePullBackOff"},
        {"mount", R"({"status": {"phase": "Pending", "conditions": null, "podIP": null,
            "containerStatuses": [
                {"name": "c", "state": {"waiting": {"reason": "ContainerCreating"}}}]}})",
         "Pending ContainerCreating"},
        {"unready", R"({"status": {"conditions": null, "containerStatuses": [
            {"name": "c", "state": {"running": {}}}]}})",
         "Running"},
        {"said", R"({"status": {"conditions": [{"type": "Ready", "status": "False"}]}})",
         "Running"},
        {"init", R"({"spec": {"initContainers": [{"name": "wait", "image": "busybox:1.36"}]},
            "status": {"phase": "Pending", "conditions": null,
                "initContainerStatuses": [{"name": "wait", "state": {"running": {}}}],
                "containerStatuses": [
                    {"name": "c", "state": {"waiting": {"reason": "PodInitializing"}}}]}})",
         "Pending PodInitializing"},
        {"fussy", R"({"spec": {"securityContext": {"runAsNonRoot": true},
            "readinessGates": [{"conditionType": "example.com/balanced"}],
            "volumes": [{"name": "v", "secret": {"secretName": "removed"}}],
            "containers": [{"name": "c", "image": "nginx:1.91", "imagePullPolicy": "Never",
                "envFrom": [{"configMapRef": {"name": "removed"}}],
                "livenessProbe": {"exec": {"command": ["false"]}, "failureThreshold": 1}}]},
            "status": {"conditions": [{"type": "Ready", "status": "True"},
                {"type": "example.com/balanced", "status": "True"}]}})",
         "Running ready"}};

    MadeDump made;
    made.node("a");
    for (const Row& row : rows) made.pod(row.name + std::string("-1"), row.name, "a", row.changes);
    made.pod("some-1", "some", "a", rows[0].changes);
    made.pod("some-2", "some", "a");

    OpenedDump opened(made);
    opened.run(sim::minutes(6));
    for (const Row& row : rows) {
        QCOMPARE(opened.looks(row.name + std::string("-1")), std::string(row.looks));
        QVERIFY(
            opened.act(cluster::DeleteObject{"Pod", "default", row.name + std::string("-1"), {}}));
    }
    QVERIFY(opened.act(cluster::DeleteObject{"Pod", "default", "some-1", {}}));
    opened.run(sim::minutes(3));

    for (const Row& row : rows) QCOMPARE(opened.looks(row.name), std::string(row.looks));
    QCOMPARE(opened.looks("some"), std::string("Running ready, Running ready"));
    QVERIFY(opened.act(cluster::PublishImage{"busybox:1.36"}));
    opened.run(sim::seconds(30));
    QCOMPARE(opened.looks("pull"), std::string("Running ready"));
}

void MachinesTest::aNodeIsCopiedDrainedAndRestarted() {
    MadeDump made;
    made.node("a");
    made.node("gpu", gpuNode);
    made.pod("web-1", "web", "a", R"({"spec": {"tolerations": [{"operator": "Exists",
        "key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]}})");
    made.pod("train-1", "train", "gpu", gpuPod);
    OpenedDump opened(made);
    QVERIFY(!opened.act(cluster::AddMachine{{.name = "copy", .zone = {}, .like = "none"}}));
    QVERIFY(opened.act(cluster::AddMachine{{.name = "copy", .zone = {}, .like = "gpu"}}));
    opened.run(sim::minutes(1));
    Json copy = opened.node("copy"), original = opened.node("gpu");
    original["metadata"]["labels"]["kubernetes.io/hostname"] = "copy";
    QCOMPARE(copy["metadata"]["labels"].dump(), original["metadata"]["labels"].dump());
    QCOMPARE(copy["status"]["allocatable"].dump(), original["status"]["allocatable"].dump());
    QCOMPARE(copy["spec"]["taints"].dump(), Json::array({original["spec"]["taints"][0]}).dump());

    QVERIFY(opened.act(cluster::Drain{"gpu"}));
    QVERIFY(opened.act(cluster::ScaleObject{"ReplicaSet", "default", "web", 5}));
    QVERIFY(opened.act(cluster::PowerOff{"a"}));
    opened.run(sim::minutes(2));
    QCOMPARE(opened.looks("train"), std::string("Running ready"));
    QVERIFY(opened.act(cluster::RemoveMachine{"gpu"}));
    QVERIFY(opened.act(cluster::PowerOn{"a"}));
    Json second = parsed(gpuPod);
    second.update({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", {{"name", "second"}}}});
    second["spec"]["nodeName"] = "copy";
    QVERIFY(opened.act(cluster::ApplyObjects{.objects = {second}, .title = "second"}));
    opened.run(sim::minutes(1));

    auto pods = opened.all(api::Kind::Pod);
    QCOMPARE(pods["second"]["status"]["reason"], Json("OutOfnvidia.com/gpu"));
    QCOMPARE(pods["web-1"]["status"]["containerStatuses"][0]["restartCount"], Json(4));
    QCOMPARE(opened.node("a")["status"]["allocatable"]["cpu"], Json("1930m"));
    std::set<std::string> addresses;
    for (auto& [name, pod] : pods)
        if (pod["status"].contains("podIP")) addresses.insert(pod["status"]["podIP"].dump());
    for (auto& [name, node] : opened.all(api::Kind::Node))
        addresses.insert(node["status"]["addresses"][0]["address"].dump());
    QCOMPARE(addresses.size(), std::size_t{6 + 3});
}

void MachinesTest::controlPlanesAreFoundHoweverTheyAreMarked() {
    const char* const marks[] = {
        R"({"metadata": {"labels": {"node-role.kubernetes.io/control-plane": "true"}}})",
        R"({"metadata": {"labels": {"node-role.kubernetes.io/master": ""}}})",
        R"({"metadata": {"labels": {"kubernetes.io/role": "master"}}})",
        R"({"spec": {"taints": [
            {"key": "node-role.kubernetes.io/controlplane", "effect": "NoSchedule"}]}})"};
    for (const std::size_t count : {1U, 2U, 4U}) {
        MadeDump made;
        for (std::size_t i = 0; i < count; ++i) made.node("n" + std::to_string(i), marks[i]);
        if (count > 1)
            made.node("agent", R"({"metadata": {"labels": {"kubernetes.io/role": "agent"}}})");
        made.pod("web-1", "web", "n0");
        OpenedDump opened(made);
        opened.run(sim::seconds(20));
        QVERIFY(opened.act(cluster::ScaleObject{"ReplicaSet", "default", "web", 2}));
        opened.run(sim::seconds(30));
        QCOMPARE(opened.world().topology().count(cluster::Role::ControlPlane), count);
        QCOMPARE(opened.looks(""), std::string("Running ready, Running ready"));
        QVERIFY(!opened.assumes("The control plane is a guess"));
    }
}

MAQUETA_TEST(MachinesTest)
#include "machines_test.moc"
