// The command that an action shows does the same, in the real kubectl or the simulated etcdctl.
#include "base/strings.h"
#include "code/command.h"
#include "code/get_table.h"
#include "manifest/cluster_objects.h"
#include "session/terminal_stage.h"
#include "test_program.h"

using namespace maqueta;
using base::Json;

class ActionCommandsTest : public QObject {
    Q_OBJECT

    static Json deployment(const char* changes = "{}") {
        Json books = Json::parse(R"({"apiVersion": "apps/v1", "kind": "Deployment",
          "metadata": {"name": "books", "namespace": "library"},
          "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "books"}},
            "template": {"metadata": {"labels": {"app": "books"}}, "spec": {"containers": [
              {"name": "shelf", "image": "nginx:1.27"},
              {"name": "cache", "image": "redis:7"}]}}}})");
        books.merge_patch(Json::parse(changes));
        return books;
    }
    static Json named(const char* kind, const char* name, Json rest = Json::object()) {
        rest.update({{"apiVersion", "v1"}, {"kind", kind}, {"metadata", {{"name", name}}}});
        return rest;
    }

    // Each finds what the ones before it have left.
    static std::vector<cluster::Intervention> requests() {
        const Json note = named("ConfigMap", "note", {{"data", {{"a", "it's $HOME\nEOF\n"}}}});
        const Json pod =
            named("Pod", "alone", Json::parse(R"({"spec": {"containers": [{"name": "main",
            "image": "nginx:1.27", "resources": {"requests": {"cpu": "100m"}}}]}})"));
        Json other = deployment();
        other["spec"]["template"]["spec"]["containers"][1]["env"] =
            Json::parse(R"([{"name": "A", "value": "b"}])");

        return {cluster::ApplyObjects{{named("Namespace", "library"), deployment(), pod}, "All"},
                cluster::ScaleObject{"Deployment", "library", "books", 3},
                cluster::EditObjects{{{deployment(R"({"spec": {"replicas": 3}})"), deployment()}}},
                cluster::SetImage{"Deployment", "library", "books", "", "nginx:1.28"},
                cluster::UndoRollout{"library", "books"},
                cluster::EditObjects{{{deployment(), other}}},
                cluster::EditObjects{
                    {{deployment(), deployment(R"({"spec": {"paused": true}})")}, {nullptr, note}}},
                cluster::ResizePod{.name = "alone", .container = "", .cpu = "200m"},
                cluster::EditObjects{{{note, nullptr}}},
                cluster::DeleteObject{"Pod", "default", "alone", 0},
                cluster::Cordon{"node01"},
                cluster::Cordon{"node01", false},
                cluster::Drain{"node01"},
                cluster::RemoveWorker{"node01"}};
    }

    static api::ClusterView clusterOf(tests::TerminalStage& stage) {
        return stage.player().history().world().storeRoot();
    }

    static QString objectsOf(tests::TerminalStage& stage) {
        std::string text =
            Json(manifest::objectsToApply(stage.player().history().world().storeRoot())).dump();
        for (const api::Node* node : clusterOf(stage).all<api::Node>())
            text += node->meta.name.str() + (node->unschedulable ? " cordoned " : " ") +
                    std::to_string(
                        stage.player().moment()->frame.picture->machine(node->meta.name)->pods);
        return QString::fromStdString(text);
    }
    static QString typed(const cluster::Intervention& act, tests::TerminalStage& stage) {
        return QString::fromStdString(code::scriptOf(act, clusterOf(stage))).replace('\n', '\r');
    }

private Q_SLOTS:
    void initTestCase() {
        if (!tests::hasKubectl()) QSKIP("there is no kubectl");
    }

    void eachRequestLeavesTheSameObjects() {
        tests::TerminalStage clicks(tests::TerminalStage::playerOf()),
            types(tests::TerminalStage::playerOf());
        for (const cluster::Intervention& act : requests()) {
            const QString before = objectsOf(clicks), script = typed(act, types);
            QVERIFY(clicks.player().actions().actForClient(act).ok());
            const QString printed = types.run(script);
            clicks.wait(60);
            types.wait(60);

            QVERIFY2(objectsOf(clicks) != before, qPrintable(script));
            const QStringList both{script, printed, objectsOf(types), objectsOf(clicks)};
            QVERIFY2(objectsOf(types) == objectsOf(clicks), qPrintable(both.join('\n')));
        }
    }

    void etcdTakesItsCommands() {
        tests::TerminalStage stage(tests::TerminalStage::playerOf());
        stage.run("ssh controlplane");
        for (const cluster::Intervention& act : std::vector<cluster::Intervention>{
                 cluster::SaveSnapshot{}, cluster::DisarmAlarms{},
                 cluster::RestoreSnapshot{1, cluster::usualRevisionBump}}) {
            const QString printed = stage.run(typed(act, stage) + "; echo status $?");
            QVERIFY2(printed.endsWith("status 0"), qPrintable(printed));
        }
        QCOMPARE(stage.run("ls /var/lib/restored"), "member");
    }

    void aTableIsThatOfKubectl() {
        tests::TerminalStage stage(tests::TerminalStage::playerOf());
        QVERIFY(stage.player().actions().actForClient(requests().front()).ok());
        stage.wait(15 * 60); // Ages then change only once a minute.

        for (const char* line :
             {"kubectl get pods -n library -o wide", "kubectl get deploy -A", "k get cm -l a=b",
              "kubectl get pods alone --show-labels", "kubectl get nodes -owide"}) {
            const auto table =
                code::tableOf(line, clusterOf(stage), stage.player().history().now());
            QCOMPARE(QString::fromStdString(base::joined(table.value(), "\n")),
                     stage.run(line).remove('\r'));
        }
    }

    void aTypedCommandIsInItsRowAndHardwareHasNone() {
        tests::TerminalStage stage(tests::TerminalStage::playerOf());
        stage.run("kubectl create deployment books --image nginx:1.27");
        stage.wait(20);
        QVERIFY(stage.player().actions().actForClient(cluster::PowerOff{"node01"}).ok());
        stage.wait(5);

        const auto rows = stage.player().moment()->actions;
        QCOMPARE(rows.at(0).command, "kubectl create deployment books --image nginx:1.27");
        QCOMPARE(rows.at(1).command, "");
    }
};

MAQUETA_TEST(ActionCommandsTest)
#include "action_commands_test.moc"
