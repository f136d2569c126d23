// A cluster that goes on from a saved state is as it was: nothing starts, and no timer begins anew.
#include "document/document.h"
#include "document/save_point_text.h"
#include "document/saved_states.h"
#include "history/save_point.h"
#include "store/member.h"
#include "stories/story.h"
#include "test_program.h"
#include "traffic/known.h"

using namespace maqueta;
using cluster::BeatKind;

class ReopeningTest : public QObject {
    Q_OBJECT

    struct Reopened final : cluster::Observer {
        cluster::World world;
        std::vector<cluster::Beat> beats;

        explicit Reopened(const cluster::World& saved)
            : world(document::savePointIn(document::textOf({0, saved.save(), {}}))->state,
                    saved.configuration(), saved.seed()) {}
        void onBeat(const cluster::Beat& beat) override { beats.push_back(beat); }
        void run(sim::Duration length) { world.runUntil(world.now() + length, *this); }
        std::string told() const {
            std::string all;
            for (const cluster::Beat& beat : beats) all += beat.object + ' ' + beat.text + '\n';
            return all;
        }
        const cluster::VisitCounts& visits() const { return world.traffic()->groups.at(0).all; }
    };

    std::optional<tests::Story> story_;

    void deploy(const std::string& name, const std::string& container, int replicas = 2) {
        base::Json object = tests::Story::deployment(name, replicas, "10m", "64Mi");
        object["spec"]["template"]["spec"]["containers"][0].update(base::Json::parse(container));
        story_->act(cluster::ApplyObjects{.objects = {object}, .title = name});
    }
    static std::string leadersOf(const cluster::World& world) {
        const cluster::Picture picture = cluster::pictureOf(world);
        const cluster::Process& etcd = world.process(world.etcdLeader());
        return world.machine(etcd.machine).spec.name + " in term " +
               std::to_string(world.member(etcd).term()) + ", " + picture.schedulerHolder + ", " +
               picture.controllerManagerHolder;
    }

private Q_SLOTS:
    void init() {
        story_.emplace();
        story_->boot();
        deploy("web", R"({"image": "nginx:1.27", "readinessProbe": {"httpGet": {"port": 80}},
                          "command": ["sh", "-c", "sleep 20; exec nginx -g 'daemon off;'"]})");
        story_->act(cluster::ApplyObjects{.objects = {base::Json::parse(R"(
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
             "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})")},
                                          .title = "service"});
        QVERIFY(story_->runUntilAvailable("web", 2));
        story_->run(sim::seconds(5));
        story_->act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 40});
    }

    void aHealthyClusterKeepsItsLeadersAndTellsNothing() {
        story_->act(cluster::MoveLeader{story_->etcdLeaderMachine() == "control-plane-3"
                                            ? "control-plane-2"
                                            : "control-plane-3"});
        story_->act(cluster::CrashProcess{story_->picture().schedulerHolder,
                                          cluster::ProcessKind::Scheduler});
        story_->run(sim::minutes(1));
        Reopened reopened(story_->world());
        QCOMPARE(reopened.world.now(), story_->world().now());
        for (const auto& process : cluster::pictureOf(reopened.world).processes)
            QVERIFY(process.running && process.healthy);
        QCOMPARE(leadersOf(reopened.world), leadersOf(story_->world()));
        reopened.run(sim::minutes(2));
        QCOMPARE(leadersOf(reopened.world), leadersOf(story_->world()));
        QCOMPARE(reopened.told(), "");
        QVERIFY(reopened.visits().answered > 4000);
        QCOMPARE(reopened.visits().refused + reopened.visits().timedOut, 0);
    }

    void podsGoOnServingWithoutAControlPlane() {
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story_->act(cluster::PowerOff{machine});
        story_->run(sim::seconds(30));
        Reopened reopened(story_->world());
        reopened.run(sim::seconds(30));
        QVERIFY(reopened.visits().answered > 1000);
        QCOMPARE(reopened.visits().refused + reopened.visits().timedOut, 0);
    }

    // The Lease still names the process that has crashed, on the same machine.
    void aRestartedControllerManagerWaitsForItsLease() {
        story_->act(cluster::CrashProcess{story_->picture().controllerManagerHolder,
                                          cluster::ProcessKind::ControllerManager});
        story_->run(sim::seconds(3));
        const auto anyLeads = [](const cluster::World& world) {
            return std::ranges::any_of(cluster::pictureOf(world).processes, [](const auto& each) {
                return each.kind == cluster::ProcessKind::ControllerManager && each.believes;
            });
        };
        QVERIFY(!anyLeads(story_->world()));

        Reopened reopened(story_->world());
        QVERIFY(!anyLeads(reopened.world));
        reopened.run(sim::seconds(25));
        QVERIFY(anyLeads(reopened.world));
    }

    void aNodeThatBootedWithoutRulesGetsNone() {
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story_->act(cluster::PowerOff{machine});
        story_->act(cluster::PowerOff{"worker-1"});
        story_->act(cluster::PowerOn{"worker-1"});
        story_->run(sim::seconds(30));
        constexpr auto none = cluster::MachinePicture::Rules::None;
        QCOMPARE(story_->picture().machine("worker-1")->rules, none);

        QCOMPARE(cluster::pictureOf(Reopened(story_->world()).world).machine("worker-1")->rules,
                 none);
    }

    // The control plane takes every pod out of the endpoints, but no kube-proxy hears of it.
    void nodesKeepTheRulesThatTheyLastHeardOf() {
        story_->act(cluster::CutNetwork{
            {"control-plane-1", "control-plane-2", "control-plane-3"},
            {"kubectl", "load-balancer", "worker-1", "worker-2", "worker-3", "worker-4"}});
        story_->run(sim::minutes(2));
        QCOMPARE(story_->picture().service("default", "web")->ready, 0);

        Reopened reopened(story_->world());
        reopened.run(sim::seconds(30));
        QVERIFY(reopened.visits().answered > 1000);
        QCOMPARE(reopened.visits().refused + reopened.visits().timedOut, 0);
    }

    // No node hears of the restore, so the pods that etcd has forgotten go on serving.
    void podsThatOnlyTheNodesKnowStillServe() {
        story_->act(cluster::SaveSnapshot{});
        story_->run(sim::seconds(5));
        story_->act(cluster::ScaleObject{.kind = "Deployment", .name = "web", .replicas = 6});
        QVERIFY(story_->runUntilAvailable("web", 6));
        story_->run(sim::seconds(5));
        story_->act(cluster::CutNetwork{
            {"control-plane-1", "control-plane-2", "control-plane-3"},
            {"kubectl", "load-balancer", "worker-1", "worker-2", "worker-3", "worker-4"}});
        story_->act(cluster::RestoreSnapshot{1, cluster::usualRevisionBump, false});
        story_->run(sim::seconds(40));
        const api::ClusterView stored(story_->world().storeRoot().table);
        QCOMPARE(stored.get<api::Deployment>("default", "web")->replicas, 2);
        QCOMPARE(story_->world().traffic()->known->rules.find("default", "web")->endpoints.size(),
                 6U);

        Reopened reopened(story_->world());
        reopened.run(sim::seconds(10));
        QVERIFY(reopened.visits().answered > 300);
        QCOMPARE(reopened.visits().refused + reopened.visits().timedOut, 0);
    }

    void aNodeThatIsCutOffKeepsItsOwnRules() {
        story_->act(cluster::PullCable{"worker-1"});
        story_->run(sim::seconds(5));
        story_->act(cluster::DeleteObject{"Service", "default", "web", {}});
        story_->run(sim::seconds(5));

        const Reopened reopened(story_->world());
        const cluster::TrafficState& traffic = *reopened.world.traffic();
        const std::uint32_t node = reopened.world.findMachine("worker-1").value;
        QVERIFY(traffic.stale.at(node).known->rules.find("default", "web"));
        QVERIFY(!traffic.known->rules.find("default", "web"));
    }

    // The cable of worker-1 was pulled, and then the Service was deleted. worker-2 is off.
    void aSampleKeepsItsLeadersAndRules() {
        QFile file(tests::sourcePath("tests/data/documents/rules.maqueta"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto sample = document::fromText(file.readAll().toStdString(), {});
        QVERIFY(sample);
        const auto journal =
            document::fromSavedStates(sample->journal, history::BeginReason::OtherModel);
        QVERIFY(journal);

        const cluster::SavedState& state = journal->branches().front().begin->state;
        std::size_t standby = 0;
        for (const cluster::SavedMachine& machine : state.machines)
            standby += machine.standby.size();
        QCOMPARE(standby, 4U);

        const cluster::World world(state, *sample->settings.configuration(), sample->seed);
        const auto& stale = world.traffic()->stale;
        QVERIFY(stale.at(world.findMachine("worker-1").value).known->rules.find("default", "site"));
        QVERIFY(!stale.at(world.findMachine("worker-2").value).hasRules);
    }

    void theTimersOfALostWorkerGoOn_data() {
        QTest::addColumn<int>("savedAfter");
        QTest::newRow("while it still counts as Ready") << 30;
        QTest::newRow("while its pods wait for their eviction") << 200;
    }
    void theTimersOfALostWorkerGoOn() {
        QFETCH(const int, savedAfter);
        const cluster::Picture picture = story_->picture();
        story_->act(
            cluster::PowerOff{picture.machines.at(std::size_t(picture.pods[0].machine)).spec.name});
        story_->run(sim::seconds(savedAfter));
        Reopened reopened(story_->world());
        reopened.run(sim::minutes(6));
        story_->run(sim::minutes(6));
        const auto evicted =
            std::ranges::find(reopened.beats, BeatKind::PodEvicted, &cluster::Beat::kind);
        QVERIFY(evicted != reopened.beats.end());
        // The controller looks every five seconds, at a heartbeat as at a silence.
        const double late = evicted->at.seconds() - story_->beatAt(BeatKind::PodEvicted);
        QVERIFY2(std::abs(late) <= 10, std::to_string(late).c_str());
    }

    void aCommandThatCannotRunTwiceGoesOn_data() {
        QTest::addColumn<QString>("folder");
        QTest::newRow("in the container") << "/www";
        QTest::newRow("in a volume") << "/data/www";
    }
    void aCommandThatCannotRunTwiceGoesOn() {
        QFETCH(const QString, folder);
        base::Json web = tests::Story::deployment("web", 2, "10m", "64Mi");
        base::Json& pod = web["spec"]["template"]["spec"];
        pod["volumes"] = {{{"name", "data"}, {"emptyDir", base::Json::object()}}};
        const QString script = "mkdir %1 && echo hi > %1/index.html && exec httpd -f -p 80 -h %1";
        pod["containers"][0].update(
            {{"image", "busybox:1.36"},
             {"command", {"sh", "-c", script.arg(folder).toStdString()}},
             {"volumeMounts", {{{"name", "data"}, {"mountPath", "/data"}}}}});
        story_->act(cluster::ApplyObjects{.objects = {web}, .title = "web"});
        story_->run(sim::minutes(2));
        Reopened reopened(story_->world());
        reopened.run(sim::seconds(30));
        QCOMPARE(reopened.told(), "");
        QVERIFY(reopened.visits().answered > 1000);
        QCOMPARE(reopened.visits().refused + reopened.visits().timedOut, 0);
    }

    void aServerDoesNotWaitAgainForWhatItNeededAtItsStart_data() {
        QTest::addColumn<QString>("question");
        QTest::addColumn<bool>("probed");
        QTest::addColumn<bool>("wasServing");
        QTest::newRow("wget") << "wget -q -T 2 -O /dev/null http://db" << true << true;
        QTest::newRow("nc") << "nc -z db 80" << true << true;
        QTest::newRow("nslookup") << "nslookup db.default.svc.cluster.local" << true << true;
        QTest::newRow("no probe") << "nc -z db 80" << false << true;
        QTest::newRow("still waiting") << "nc -z absent 80" << false << false;
    }
    void aServerDoesNotWaitAgainForWhatItNeededAtItsStart() {
        QFETCH(const QString, question);
        QFETCH(const bool, probed);
        QFETCH(const bool, wasServing);
        const base::Json db{{"apiVersion", "v1"},
                            {"kind", "Service"},
                            {"metadata", {{"name", "db"}}},
                            {"spec", {{"selector", {{"app", "db"}}}, {"ports", {{{"port", 80}}}}}}};
        base::Json web = tests::Story::deployment("web", 2, "10m", "64Mi");
        const QString script = "until %1; do sleep 2; done; sleep 10; echo hi > /tmp/index.html; "
                               "exec httpd -f -p 80 -h /tmp";
        base::Json& container = web["spec"]["template"]["spec"]["containers"][0];
        container["image"] = "busybox:1.36";
        container["command"] = {"sh", "-c", script.arg(question).toStdString()};
        if (probed) container["readinessProbe"] = {{"httpGet", {{"port", 80}}}};
        story_->act(cluster::ApplyObjects{
            .objects = {db, tests::Story::deployment("db", 1, "10m", "64Mi"), web},
            .title = "web"});
        story_->run(sim::minutes(3));
        story_->act(cluster::DeleteObject{"Service", "default", "db", {}});
        story_->run(sim::seconds(30));
        Reopened reopened(story_->world());
        reopened.run(sim::seconds(30));
        if (!wasServing) {
            QCOMPARE(reopened.visits().answered, 0);
            return;
        }
        QCOMPARE(reopened.told(), "");
        QVERIFY(reopened.visits().answered > 1000);
        QCOMPARE(reopened.visits().refused + reopened.visits().timedOut, 0);
    }

    void whatWasUnderWayIsFinished_data() {
        QTest::addColumn<QString>("what");
        for (const char* what : {"drain", "restore", "request"}) QTest::newRow(what) << what;
    }
    void whatWasUnderWayIsFinished() {
        QFETCH(const QString, what);
        const auto nodeOfFirstPod = [](const cluster::Picture& picture) {
            return picture.machines.at(std::size_t(picture.pods[0].machine)).spec.name;
        };
        const std::string node = nodeOfFirstPod(story_->picture());
        story_->budget("web", 2);
        story_->act(cluster::SaveSnapshot{});
        story_->run(sim::seconds(5));
        if (what == "drain") story_->act(cluster::Drain{node});
        if (what == "request") story_->act(cluster::PullCable{"load-balancer"});
        if (what != "drain") story_->act(cluster::ScaleObject{.name = "web", .replicas = 3});
        story_->run(sim::seconds(3));
        if (what == "restore") story_->act(cluster::RestoreSnapshot{.snapshot = 1});
        story_->run(sim::milliseconds(200));

        history::History& run = story_->history();
        run.adopt(*document::fromSavedStates(document::kept({}, run, base::untranslated).journal,
                                             history::BeginReason::OtherModel));
        if (what == "drain")
            story_->act(cluster::DeleteObject{"PodDisruptionBudget", "default", "web", {}});
        if (what == "request") story_->act(cluster::PlugCable{"load-balancer"});
        story_->run(sim::minutes(3));
        QCOMPARE(story_->available("web"), what == "request" ? 3 : 2);
        for (const cluster::Picture picture = story_->picture(); const auto& pod : picture.pods)
            QVERIFY(what != "drain" ||
                    picture.machines.at(std::size_t(pod.machine)).spec.name != node);
    }

    void aCrashLoopKeepsItsBackOffAndALoopRepeatsNoLines() {
        deploy("bad", R"({"image": "busybox:1.36", "command": ["false"]})", 1);
        deploy("clock", R"({"image": "busybox:1.36",
                            "command": ["sh", "-c", "while true; do echo tick; sleep 1; done"]})",
               1);
        story_->run(sim::seconds(200)); // It has failed at about 160 s, and waits 160 s.
        const auto ticks = [](const cluster::World& world) {
            for (const network::MachineId machine : world.existingMachines())
                for (const auto& pod : world.runtime(machine).pods())
                    if (pod->workload == "clock")
                        return std::ranges::count(
                            world.runtime(machine).sandboxOf(*pod)->session("c")->output.text(),
                            '\n');
            return std::ptrdiff_t{0};
        };
        Reopened reopened(story_->world());
        reopened.run(sim::seconds(30));
        QCOMPARE(reopened.told(), "");
        QVERIFY(ticks(story_->world()) > 150);
        QVERIFY(std::abs(ticks(reopened.world) - ticks(story_->world()) - 30) <= 1);
    }
};

MAQUETA_TEST(ReopeningTest)
#include "reopening_test.moc"
