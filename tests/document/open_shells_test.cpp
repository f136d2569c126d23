// A demonstration is typed, rewound and saved. Another version of the model plays its rest.
#include "app/program.h"
#include "document/shown.h"
#include "machines/containers/sessions.h"
#include "machines/static_pods/manifests.h"
#include "stories/story.h"

using namespace maqueta;

class OpenShellsTest : public tests::ProgramTest {
    Q_OBJECT

    std::unique_ptr<tests::Story> story_;
    std::string pod_;
    sim::Time cursor_;

    void openShell(const std::string& pod) {
        pod_ = pod;
        story_->act(cluster::ExecInContainer{.pod = pod,
                                             .command = {"bash"},
                                             .opensStdin = true,
                                             .tty = true,
                                             .session = "terminal",
                                             .inWindow = true});
    }
    void type(const std::string& line) {
        story_->run(sim::seconds(1));
        story_->act(
            cluster::WriteToContainer{.pod = pod_, .session = "terminal", .bytes = line + '\n'});
        story_->run(sim::seconds(1));
    }
    void kubectlPrints(std::uint32_t command, const std::string& text) {
        story_->act(cluster::CommandOutput{
            .pod = pod_, .session = "terminal", .command = command, .out = text, .status = 0});
    }
    void demonstrationBegins() { cursor_ = story_->world().now(); }

    // The program opens the file as one of another model, plays it, and saves it again.
    cluster::World playedAfterUpgrade() {
        story_->history().seek(cursor_);
        document::Document saved;
        saved.topology = story_->history().startTopology();
        saved.seed = story_->world().seed();
        base::Json json =
            document::toJson(document::kept(saved, story_->history(), base::untranslated));
        json["model"] = json["model"].get<int>() - 1;
        write("old.maqueta", QByteArray::fromStdString(json.dump()));

        const tests::Ending run =
            start({"run", "old.maqueta", "--for", "90s", "--out", "new.maqueta"});
        [&] {
            QVERIFY2(run.status == 0 && !run.errors.contains("left out"), qPrintable(run.errors));
        }();
        const auto again = document::fromText(read("new.maqueta").toStdString(), "new.maqueta");
        return tests::opened(again.value()).world();
    }
    static std::string fileOn(const cluster::World& world, const char* machine, const char* path) {
        return cluster::readMachineFile(world, world.findMachine(machine), path).value_or("");
    }

private Q_SLOTS:
    void init() {
        story_ = std::make_unique<tests::Story>(cluster::makeTopology(1, 1));
        story_->boot();
    }

    void theShellKeepsItsMachineFolderAndVariables() {
        openShell("node/kubectl");
        type("mkdir lab && cd lab; word=early; alias say='echo $word'; echo once >> log");
        type("ssh worker-1");
        type("cd /opt; halt() { systemctl stop kubelet; }");
        demonstrationBegins();
        type("hostname > here; halt; exit");
        type("say >> log");

        const cluster::World world = playedAfterUpgrade();
        QCOMPARE(fileOn(world, "worker-1", "/opt/here"), "worker-1\n");
        QCOMPARE(fileOn(world, "kubectl", "/root/lab/log"), "once\nearly\n");
        QVERIFY(!cluster::pictureOf(world).machine("worker-1")->ready);
    }

    void aCommandThatIsUnderWayEnds() {
        openShell("node/kubectl");
        type("sleep 15; echo woke > log");
        demonstrationBegins();
        story_->run(sim::seconds(30));

        QCOMPARE(fileOn(playedAfterUpgrade(), "kubectl", "/root/log"), "woke\n");
    }

    void eachOutputFindsItsCommand() {
        openShell("node/kubectl");
        type("node=$(kubectl get nodes -o name)");
        kubectlPrints(1, "worker-1");
        type("kubectl get pods -w > seen");
        demonstrationBegins();
        story_->run(sim::seconds(1));
        kubectlPrints(2, "web\n");
        type("kubectl version >> seen; echo $node >> seen");
        kubectlPrints(3, "v1\n");

        QCOMPARE(fileOn(playedAfterUpgrade(), "kubectl", "/root/seen"), "web\nv1\nworker-1\n");
    }

    void aShellInAPodKeepsItsFolder() {
        story_->deploy("web", 1);
        story_->run(sim::seconds(30));
        openShell(story_->picture().pods.front().name);
        type("cd /etc");
        demonstrationBegins();
        type("echo I am in $PWD");

        const cluster::World world = playedAfterUpgrade();
        const shell::Session* session = cluster::findPod(world, "default", pod_)
                                            .sandbox->session(cluster::sessionIdOf("terminal"));
        QVERIFY(session && base::contains(session->output.text(), "I am in /etc"));
    }

    // Its run begins at a save point with `openShells`.
    void aSampleThatWasUpgradedOnceStillPlays() {
        const QString sample = QString::fromStdString(tests::documentPath("open-shell.maqueta"));
        const tests::Ending run = start({"run", sample, "--for", "2m"});
        QVERIFY2(run.out.contains("NotReady (its kubelet does not run)"),
                 qPrintable(run.out + run.errors));
    }
};

MAQUETA_TEST(OpenShellsTest)
#include "open_shells_test.moc"
