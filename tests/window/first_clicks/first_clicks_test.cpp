// Every first click ends truly. The clusters are those of File > New, and the clicks are read from
// the real menus, so a new entry joins by itself. MAQUETA_CLUSTER=newBlog tries only that one.
#include "app/session/ready_made_clusters.h"
#include "app/window/actions/acts.h"
#include "test_program.h"
#include "views/style/texts.h"
#include "window/first_clicks/click_trial.h"
#include "window/window_stage.h"

using namespace maqueta;

namespace first_clicks_test {

using cluster::Intervention;
using first_clicks::ClickTrial;
using views::Part;
using views::toQString;

constexpr sim::Time calm{sim::seconds(60).ns};
const QString kubeadmShop = "the shop with CoreDNS on a control plane";

// Parts with the same role have the same menu, and differ only in their place in the cluster.
struct Target {
    QString role;
    Part part;
};

std::vector<Target> targetsIn(const cluster::Picture& now) {
    std::vector<Target> all;
    const auto roleOf = [](const auto& machine) { return toQString(text(machine.spec.role)); };
    for (const cluster::MachinePicture& machine : now.machines)
        all.push_back({roleOf(machine), {Part::Kind::Machine, toQString(machine.spec.name)}});
    for (const cluster::ProcessPicture& process : now.processes) {
        const cluster::MachinePicture& host = now.machines[process.machine];
        if (process.kind == cluster::ProcessKind::Client) continue; // It is not drawn.
        all.push_back({roleOf(host) + '/' + toQString(text(process.kind)),
                       {Part::Kind::Process, toQString(host.spec.name), process.kind}});
    }

    for (const cluster::WorkloadPicture& each : now.workloads)
        all.push_back(
            {toQString(each.kindName()), views::objectPart(each.kindName(), each.ns, each.name)});
    for (const cluster::PodPicture& pod : now.pods)
        all.push_back(
            {"Pod of " + toQString(pod.workloadKind), views::objectPart("Pod", pod.ns, pod.name)});
    return all;
}

std::vector<Target> oneOfEachRole(std::vector<Target> all) {
    QSet<QString> seen;
    std::erase_if(all, [&](const Target& target) {
        const bool isKnown = seen.contains(target.role);
        seen.insert(target.role);
        return isKnown;
    });
    return all;
}

void addClicks(const QMenu& menu, std::vector<Intervention>& clicks) {
    for (const QAction* entry : menu.actions()) {
        if (entry->menu()) addClicks(*entry->menu(), clicks);
        if (entry->data().metaType() != QMetaType::fromType<Intervention>()) continue;
        if (const auto click = entry->data().value<Intervention>(); !base::isAmong(click, clicks))
            clicks.push_back(click);
    }
}

std::unique_ptr<app::Player> playerOf(const QString& id) {
    const auto all = app::readyMadeClusters();
    for (const app::ReadyMadeCluster& made : all)
        if (made.id == id) return app::playerOf(made, {});

    document::Document plain;
    plain.topology = all.front().topology;
    return std::make_unique<app::Player>(plain, all.front().objects, "shop", calm);
}

// Empty unless a Service leads in from outside.
std::string entranceOf(const cluster::Picture& now) {
    for (const cluster::ServicePicture& service : now.services)
        if (service.type == "LoadBalancer") return "service/" + service.ns + '/' + service.name;
    return {};
}

// Returns what is false after the click or after its repair, or nothing.
std::string falsehoodAfter(const Intervention& click, ClickTrial trial) {
    const std::string only = qEnvironmentVariable("MAQUETA_CLICK").toStdString();
    if (!base::contains(cluster::describe(click), only)) return {};
    if (!trial.click(click)) return "it is refused";
    if (std::string lie = trial.follow(); !lie.empty()) return lie;
    const first_clicks::Caption end = trial.caption();
    qInfo("%s => %s", cluster::describe(click).c_str(), end.text().c_str());
    if (std::string lie = end.isStuck() ? trial.uselessAdvice(end) : ""; !lie.empty()) return lie;

    const cluster::Picture broken = trial.picture();
    if (broken.faults.empty() || !trial.click(broken.faults.front().heal)) return {};
    if (const std::string lie = trial.follow(); !lie.empty()) return "after its repair, " + lie;
    qInfo("its repair => %s", trial.caption().text().c_str());
    return {};
}

// Clicks in the shop that between them touch every part of a cluster. worker-1 runs CoreDNS.
std::vector<Intervention> representativeClicks() {
    using namespace cluster;
    using enum ProcessKind;
    const auto fault = [](FaultKind kind, const char* machine, ProcessKind process = {}) {
        return InjectFault{
            {.kind = kind, .machine = machine, .process = process, .amount = info(kind).usual}};
    };
    const auto program = [](const char* workload, Misbehave::How how) {
        return Misbehave{
            .ns = "default", .pod = {}, .workload = workload, .container = {}, .how = how};
    };

    return {PowerOff{"control-plane-1"},
            PowerOff{"control-plane-3"},
            PowerOff{"worker-1"},
            PowerOff{"worker-3"},
            PowerOff{"load-balancer"},
            PullCable{"control-plane-2"},
            PullCable{"worker-2"},
            CrashProcess{"control-plane-3", Scheduler, true},
            CrashProcess{"control-plane-2", Etcd, true},
            CrashProcess{"worker-4", Kubelet, true},
            fault(FaultKind::Pause, "control-plane-3", ApiServer),
            fault(FaultKind::Latency, "worker-4"),
            fault(FaultKind::FullStore, "control-plane-1"),
            Cordon{"worker-3"},
            Drain{"worker-2"},
            RemoveWorker{"worker-4"},
            RemoveMachine{"worker-3"},
            AddMachine{{.name = "worker-5", .zone = "a"}},
            ScaleObject{.name = "web", .replicas = 5},
            ScaleObject{.name = "api", .replicas = 3},
            SetImage{.name = "web", .container = {}, .image = "nginx:does-not-exist"},
            DeleteObject{"Deployment", "default", "mail", {}},
            program("api", Misbehave::How::Crash),
            program("cart", Misbehave::How::Silent),
            SaveSnapshot{}};
}

} // namespace first_clicks_test

class FirstClicksTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    std::vector<cluster::Intervention> clicksIn(app::Player& player, bool isWhole) {
        using namespace first_clicks_test;
        document::Document document = player.document();
        document.cursor = calm;
        stage_.session().openRun(document);
        stage_.settle();
        stage_.goTo(calm);

        constexpr std::size_t mostWorkers = 8;
        std::vector<Target> targets = targetsIn(stage_.picture());
        if (!isWhole || document.topology.count(cluster::Role::Worker) > mostWorkers)
            targets = oneOfEachRole(std::move(targets));

        std::vector<Intervention> clicks;
        for (const Target& target : targets) {
            QMenu menu;
            stage_.window().findChild<app::Acts*>()->fillMenu(menu, target.part, {});
            addClicks(menu, clicks);
        }
        return clicks;
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void everyClickEndsTruly_data() {
        QTest::addColumn<QString>("id");
        QTest::addColumn<bool>("isWhole");
        const bool isLong = tests::quickOrLong(false, true);
        QStringList ids{"newShop", "newCourse", "newMinikube"};
        if (isLong) ids << first_clicks_test::kubeadmShop;
        for (const app::ReadyMadeCluster& made : app::readyMadeClusters())
            if (isLong && !ids.contains(made.id)) ids << made.id;

        const QString only = qEnvironmentVariable("MAQUETA_CLUSTER");
        if (!only.isEmpty()) ids = QStringList{only};
        for (const QString& id : ids) QTest::newRow(qPrintable(id)) << id << isLong;
    }
    void everyClickEndsTruly() {
        using namespace first_clicks_test;
        QFETCH(QString, id);
        QFETCH(bool, isWhole);
        const auto player = playerOf(id);
        const std::vector<Intervention> clicks = clicksIn(*player, isWhole);
        QVERIFY(clicks.size() > 30);

        std::vector<ClickTrial> starts{ClickTrial(player->history())};
        starts.front().runTo(calm);
        if (const std::string to = entranceOf(starts.front().picture()); !to.empty()) {
            if (isWhole) starts.push_back(starts.front());
            QVERIFY(starts.back().click(cluster::SetVisitors{.to = to, .perSecond = 3}));
            starts.back().runTo(calm + sim::seconds(15));
        }

        int lies = 0;
        for (const ClickTrial& start : starts)
            for (const Intervention& click : clicks) {
                const std::string lie = falsehoodAfter(click, start);
                if (!lie.empty()) qWarning("%s: %s", cluster::describe(click).c_str(), lie.c_str());
                lies += !lie.empty();
            }
        QCOMPARE(lies, 0);
    }

    // The second click comes while the cluster still reacts to the first.
    void everyPairOfClicksEndsTruly() {
        using namespace first_clicks_test;
        const std::vector<Intervention> clicks = representativeClicks();
        ClickTrial start(playerOf("newShop")->history());
        if (tests::quickOrLong(false, true)) {
            QVERIFY(start.click(
                cluster::SetVisitors{.to = entranceOf(start.picture()), .perSecond = 3}));
            start.runTo(calm + sim::seconds(15));
        }
        const sim::Time begin = std::max(calm, start.picture().now);
        const std::size_t stride = tests::quickOrLong<std::size_t>(31, 1);

        int pairs = 0, lies = 0;
        for (std::size_t i = 1; i < clicks.size() * clicks.size(); i += stride) {
            const Intervention &first = clicks[i / clicks.size()],
                               &second = clicks[i % clicks.size()];
            ClickTrial trial = start;
            QVERIFY(trial.click(first));
            trial.runTo(begin + sim::seconds(30));
            // The first may have taken away what the second is aimed at.
            if (&first == &second || !trial.click(second)) continue;

            const std::string lie = trial.follow();
            const std::string both = cluster::describe(first) + ", " + cluster::describe(second);
            if (!lie.empty()) qWarning("%s: %s", both.c_str(), lie.c_str());
            lies += !lie.empty();
            ++pairs;
        }
        QCOMPARE(lies, 0);
        QVERIFY(pairs > 15);
    }

    void aPlantedCaptionIsFoundOut() {
        using namespace first_clicks_test;
        const auto verdictOn = [](const QString& id, const Intervention& click, const char* says) {
            ClickTrial trial(playerOf(id)->history());
            static_cast<void>(trial.click(click));
            trial.runTo(calm + sim::seconds(90));

            first_clicks::Shown shown = trial.shown();
            shown.caption = {story::Outcome::Met, says, {}};
            return trial.falsehoodOf(shown);
        };
        using cluster::PowerOff;
        const char* works = "The cluster works.";

        QCOMPARE(verdictOn("newShop", PowerOff{"control-plane-2"}, works), "");
        QCOMPARE(verdictOn(kubeadmShop, PowerOff{"control-plane-2"}, works),
                 "a name does not resolve");
        QCOMPARE(verdictOn("newCourse", PowerOff{"node01"}, works), "no node takes a pod");
        QCOMPARE(verdictOn("newCourse", PowerOff{"controlplane"}, works), "no write is stored");
        QCOMPARE(verdictOn("newShop", PowerOff{"control-plane-2"}, "nothing can change"),
                 "a write is stored");
        QCOMPARE(verdictOn("newShop", PowerOff{"worker-3"}, "Done."), "api lacks containers");
    }

    void aPlantedRecordSummaryRowOrNumberIsFoundOut() {
        using namespace first_clicks_test;
        using first_clicks::Shown;
        ClickTrial trial(playerOf("newShop")->history());
        QVERIFY(
            trial.click(cluster::SetVisitors{.to = entranceOf(trial.picture()), .perSecond = 3}));
        trial.runTo(calm + sim::seconds(30));
        QVERIFY(trial.click(cluster::PowerOff{"control-plane-2"}));
        trial.runTo(calm + sim::seconds(150));

        const auto verdictWith = [&](void (*plant)(Shown&)) {
            Shown shown = trial.shown();
            plant(shown);
            return QString::fromStdString(trial.falsehoodOf(shown));
        };
        QCOMPARE(verdictWith([](Shown&) {}), "");
        QCOMPARE(verdictWith([](Shown& s) { s.records.front().failure = "no node has room"; }),
                 "api is red, but runs");
        QCOMPARE(verdictWith([](Shown& s) { s.caption.why = "The obstacle: no node has room."; }),
                 "no record has the caption's obstacle");
        QCOMPARE(verdictWith([](Shown& s) { s.visits = {.answered = 6, .failed = 24}; }),
                 "another number of visits is answered");
        QCOMPARE(verdictWith([](Shown& s) { s.caption.why = "Most visits fail"; }),
                 "another share fails");
        QCOMPARE(verdictWith([](Shown& s) { s.rows.front().brief = "Changed since"; }),
                 "the row \"All were answered\" has become \"Changed since\"");
        QCOMPARE(trial.falsehoodOfVisits(
                     {story::Outcome::Met, "Most visits fail: DNS does not answer.", {}}),
                 "no visit fails");
        QCOMPARE(trial.falsehoodOfVisits(
                     {story::Outcome::Met, "Since your action, 80 failed in all.", {}}),
                 "0 visits were lost");
        QCOMPARE(verdictWith([](Shown& s) { s.storeNumber = 3; }), "fewer members run");
        QCOMPARE(verdictWith([](Shown& s) { s.storeNumber = 0; }), "more members run");
    }

    void plantedAdviceIsFoundOut() {
        using namespace first_clicks_test;
        ClickTrial trial(playerOf("newShop")->history());
        QVERIFY(trial.click(
            cluster::SetImage{.name = "web", .container = {}, .image = "nginx:does-not-exist"}));
        trial.runTo(calm + sim::minutes(3));

        first_clicks::Caption stuck = trial.caption();
        QCOMPARE(trial.uselessAdvice(stuck), "");
        stuck.why = "Add a worker.";
        QVERIFY(trial.uselessAdvice(stuck).starts_with("no help from"));
        stuck.why = "Bring it back.";
        QVERIFY(trial.uselessAdvice(stuck).starts_with("nothing offers"));
    }
};

MAQUETA_TEST(FirstClicksTest)
#include "first_clicks_test.moc"
