// Many workers stand as tiles in zones and pools, keep their places, and turn into cards up close.
#include "diagram/fleet/what_if_marks.h"
#include "picture/picture_maker.h"
#include "test_program.h"
#include "tests/views/canvas_stage.h"
#include "views/canvas/fleet/fleet_tool.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/style/drawing.h"

#include <QMenu>
#include <QSignalSpy>
#include <QToolButton>

#include <numeric>

using namespace maqueta;

class FleetTest : public QObject, tests::OpenCanvas {
    Q_OBJECT

    using Pools = std::vector<std::pair<std::string, int>>; // Each zone has so many of its nodes.

    static cluster::MachinePicture node(const std::string& name, const std::string& zone,
                                        cluster::LabelsPicture labels) {
        cluster::MachinePicture m;
        m.spec.name = name;
        m.spec.zone = zone;
        m.labels = std::move(labels);
        m.on = m.registered = m.ready = true;
        m.allocatableCpuMilli = m.allocatableMemory = m.allocatablePods = 100;
        m.requestedCpuMilli = 50;
        return m;
    }
    static cluster::Picture clusterOf(int zones, const Pools& pools) {
        cluster::Picture picture;
        for (const auto& [pool, count] : pools)
            for (int i = 0; i < zones * count; ++i)
                picture.machines.push_back(node(pool + "-" + std::to_string(i),
                                                "eu-west-" + std::to_string(i % zones + 1),
                                                {{"karpenter.sh/nodepool", pool}}));
        return picture;
    }
    static Pools manyPools(int count) {
        Pools pools;
        for (int i = 0; i < count; ++i) pools.emplace_back("team-" + std::to_string(i), 1 + i % 3);
        return pools;
    }
    static diagram::FleetGroups groupsIn(const cluster::Picture& picture,
                                         const diagram::FleetLabels& labels = {}) {
        std::vector<std::uint32_t> all(picture.machines.size());
        std::iota(all.begin(), all.end(), 0);
        return diagram::groupsOf(picture, all, labels);
    }
    static QString namesOf(const diagram::FleetAxis& axis) {
        QStringList names;
        for (const auto& group : axis.groups) names << QString::fromStdString(group.name);
        return names.join(", ");
    }
    static diagram::Fleet squeezed(const cluster::Picture& picture, double height,
                                   diagram::Fold fold = diagram::Fold::Least) {
        return diagram::placeFleet(groupsIn(picture), {0, 300, 1000, 12, fold, height});
    }

    void show(const cluster::Picture& picture, QSize size = {1190, 560},
              std::shared_ptr<const diagram::WhatIfMarks> whatIf = {}) {
        if (!canvas_) {
            canvas_ = std::make_unique<views::CanvasView>();
            tool_ = new views::FleetTool(*canvas_);
            canvas_->setSubject(cluster::Subject::Workloads);
        }
        canvas_->resize(size);
        views::Frame frame;
        auto shown = std::make_shared<cluster::Picture>(picture);
        shown->workloads.resize(61); // With fewer, the view is the grid.
        frame.picture = shown;
        frame.whatIf = std::move(whatIf);
        canvas_->setFrame(frame);
        canvas_->show();
        QVERIFY(QTest::qWaitForWindowExposed(canvas_.get(), tests::waitMs));
        canvas_->fit();
    }
    std::vector<views::Written> written() const {
        std::vector<views::Written> words;
        canvas_->recordWords(&words);
        surface()->grab();
        canvas_->recordWords(nullptr);
        std::erase_if(words, [](const views::Written& w) { return w.ink.isEmpty(); });
        return words;
    }
    QRectF inkOf(const QString& text) const {
        for (const views::Written& w : written())
            if (w.shown == text) return w.ink;
        return {};
    }
    void click(QPoint at) { QTest::mouseClick(surface(), Qt::LeftButton, {}, at); }

    views::FleetTool* tool_ = nullptr;

private Q_SLOTS:
    void cleanup() { canvas_.reset(); }

    void poolsComeFromLabelsThenFromTheAutoscalerTheTypeAndTheSize() {
        const std::string type = "node.kubernetes.io/instance-type";
        cluster::Picture picture;
        picture.machines = {
            node("a", "z-10", {{"cloud.google.com/gke-nodepool", "gke"}, {type, "x"}}),
            node("b", "z-2", {{"eks.amazonaws.com/nodegroup", "eks"}}),
            node("c", "z-2", {{type, "x"}}),
            node("d", "", {{type, "m5"}}),
            node("e", "z-2", {}),
            node("f", "z-2", {})};
        picture.machines[2].nodeGroup = "extra";
        QCOMPARE(namesOf(groupsIn(picture).pools), "4 CPU · 16 GiB, eks, extra, gke, m5");
        QCOMPARE(namesOf(groupsIn(picture).zones), "z-2, z-10, ");
        QCOMPARE(namesOf(groupsIn(picture, {.columns = type}).zones), "m5, x, ");
    }

    void picturesShareTheLabelsOfALargeCluster() {
        tests::Story story(cluster::makeTopology(1, 30));
        story.boot();
        cluster::PictureMaker maker;
        const cluster::Picture before = maker.make(story.world());
        story.run(sim::seconds(2));
        const cluster::Picture later = maker.make(story.world());
        const cluster::LabelsPicture& labels = later.machine("worker-30")->labels;
        QCOMPARE(labels.valueOf("kubernetes.io/hostname"), "worker-30");
        QCOMPARE(labels.begin(), before.machine("worker-30")->labels.begin());
    }

    void aTileFillsWithWhatRunsOutFirstInItsPool() {
        cluster::Picture picture = clusterOf(2, {{"general", 12}, {"large", 2}});
        for (std::size_t i = 24; i < 28; ++i)
            picture.machines[i].requestedMemory = i == 24 ? 98 : 70;
        const diagram::Layout layout = diagram::layoutOf(picture);
        const auto census = diagram::censusOf(picture, *layout.fleet, layout.workers);
        QCOMPARE(census.tiles[0].load, 0.5);
        QCOMPARE(census.tiles[25].load, 0.7);
        QVERIFY(census.tiles[24].full && !census.tiles[25].full);
        show(picture);
        QVERIFY(inkOf("CPU requested").y() < inkOf("Memory requested").y());
        QVERIFY(!inkOf("84 %").isEmpty());
    }

    void theFleetGivesWayStepByStepAndKeepsInsideItsRoom() {
        const cluster::Picture picture = clusterOf(3, {{"a", 80}, {"b", 20}, {"c", 2}, {"d", 1}});
        QStringList steps;
        for (double height = 800; height >= 50; height -= 5) {
            const diagram::Fleet fleet = squeezed(picture, height);
            QVERIFY2(fleet.box.h <= height + 0.01, qPrintable(QString::number(height)));
            const diagram::FleetPool& pool = fleet.pools.front();
            QVERIFY(pool.bars || pool.tileW >= 12);
            const QString step = fleet.pools.back().group.merged ? "more pools"
                                 : pool.bars                     ? "bars"
                                 : pool.tileW < 18               ? "small tiles"
                                 : fleet.legend.empty()          ? "no legend"
                                                                 : "whole";
            if (steps.isEmpty() || steps.last() != step) steps << step;
        }
        QCOMPARE(steps.join(", "), "whole, no legend, small tiles, bars, more pools");
        // Until the band above has folded, the fleet asks for more room instead.
        QVERIFY(squeezed(picture, 150, diagram::Fold::None).box.h > 150);
    }

    void aFullPoolNeverGivesWay() {
        cluster::Picture picture = clusterOf(3, {{"a", 9}, {"b", 5}, {"c", 2}, {"d", 1}});
        for (auto& m : picture.machines)
            if (m.spec.name.starts_with("d")) m.requestedCpuMilli = 100;
        const diagram::Fleet fleet = squeezed(picture, 100);
        QCOMPARE(fleet.pools.size(), 3U);
        QCOMPARE(fleet.pools[1].group.name, "d");
        QCOMPARE(fleet.pools[2].group.merged, 2U);
    }

    void aNodeKeepsItsPlaceWhenItsZoneFails() {
        cluster::Picture picture = clusterOf(3, {{"general", 10}, {"batch", 2}});
        show(picture);
        const QRectF before = canvas_->boxOf(tests::machine("batch-4"));
        for (auto& m : picture.machines)
            if (m.spec.zone == "eu-west-2") m.ready = false;
        show(picture);
        QCOMPARE(canvas_->boxOf(tests::machine("batch-4")), before);
        QVERIFY(!inkOf("12 NotReady").isEmpty() || !inkOf("12 NotReady · 0 pods").isEmpty());
    }

    void aWhatIfShowsWhatWasTakenOverWhatIsLackingAndWhoIsHit() {
        cluster::Picture today = clusterOf(3, {{"general", 10}, {"large", 2}});
        for (auto& m : today.machines) {
            m.pods = 2;
            m.allocatableMemory = 64LL << 30;
        }
        cluster::PodPicture pod;
        pod.ns = "search";
        pod.name = pod.workload = "index";
        pod.workloadKind = "Deployment";
        pod.machine = today.machineIndex("large-1");
        pod.memory = 8LL << 30;
        today.pods.push_back(pod);
        show(today, {1190, 560}, std::make_shared<diagram::WhatIfMarks>());
        const QRectF before = canvas_->boxOf(tests::machine("large-4"));

        cluster::Picture then = today;
        for (auto& m : then.machines) {
            m.on = m.ready = m.spec.zone != "eu-west-2";
            m.pods = m.ready ? 3 : 0;
            m.requestedCpuMilli = 75;
            if (m.spec.name.starts_with("large")) m.requestedMemory = 58LL << 30;
            if (!m.ready) m.labels = {}; // It keeps its pool all the same.
        }
        then.pods.edit(0).machine = -1;
        then.pods.edit(0).reason = "Unschedulable";
        const auto marks = std::make_shared<diagram::WhatIfMarks>(
            diagram::WhatIfMarks{std::make_shared<const cluster::Picture>(today),
                                 {{7, "Deployment", "search", "index"}}});
        show(then, {1190, 560}, marks);
        QCOMPARE(canvas_->boxOf(tests::machine("large-4")), before);
        QStringList shown;
        for (const views::Written& each : written()) shown << each.shown;
        // Beside these long names of zones the heads take their shorter words.
        const diagram::FleetCount had{.nodes = 12, .pods = 24};
        QCOMPARE(views::countsOfZone({.nodes = 12, .pods = 36}, &had).first(),
                 "12 nodes · 24 → 36 pods");
        QCOMPARE(views::troubleOfZone({.nodes = 12, .silent = 12}, &had).first(),
                 "12 NotReady · 24 pods");
        for (const char* said : {"24 → 36 pods", "50 % → 75 %", "12 NotReady",
                                 "No node has 8 GiB left.", "taken over from zone eu-west-2"})
            QVERIFY2(shown.contains(QString::fromUtf8(said)),
                     qPrintable(said + (" is not among " + shown.join(" | "))));
        QCOMPARE(diagram::ranksOfMachines(then, *marks)[std::size_t(pod.machine)], 7);

        tool_->setAsksWhatIf(true);
        QSignalSpy asked(tool_, &views::FleetTool::lossWanted);
        click((inkOf("zone eu-west-3").bottomLeft() - QPointF(30, 6)).toPoint());
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked[0][1].toString(), "eu-west-3");
    }

    void aCutMarksTheTilesThatHaveLostTheControlPlane() {
        cluster::Picture picture = clusterOf(2, {{"general", 13}});
        picture.machines.push_back(node("control-plane-1", "", {}));
        picture.machines.back().spec.role = cluster::Role::ControlPlane;
        cluster::FaultPicture& cut = picture.faults.emplace_back();
        cut.machines = {1, 26};
        cut.others = {0, 2, 4};
        for (const std::uint32_t machine : cut.others)
            picture.machines[machine].health.cutOff = true;
        const diagram::Layout layout = diagram::layoutOf(picture);
        const auto census = diagram::censusOf(picture, *layout.fleet, layout.workers);
        QCOMPARE(census.zones[0].cutOff, 3U);
        QCOMPARE(census.zones[1].cutOff, 0U);
    }

    void wordsNeverMeetWhateverTheShapeOfTheCluster() {
        for (cluster::Picture picture :
             {clusterOf(1, {{"only", 25}}), clusterOf(12, {{"general", 6}, {"batch", 1}}),
              clusterOf(3, manyPools(30)), clusterOf(40, {{std::string(63, 'w'), 1}}),
              clusterOf(3, {{"general", 1600}, {"gpu", 60}})})
            for (const QSize size : {QSize(1190, 280), QSize(890, 520)}) {
                picture.machines[1].ready = false;
                show(picture, size);
                const std::vector<views::Written> words = written();
                QVERIFY(words.size() > 4);
                for (auto a = words.begin(); a != words.end(); ++a) {
                    QVERIFY2(a->px >= 11.5 && QRectF(surface()->rect()).contains(a->ink),
                             qPrintable(a->wanted));
                    for (auto b = a + 1; b != words.end(); ++b)
                        QVERIFY2(!a->ink.intersects(b->ink),
                                 qPrintable(a->wanted + " on " + b->wanted));
                }
            }
    }

    void theSwitchOfAZoneAsksForAllItsMachinesAtOnce() {
        cluster::Picture picture = clusterOf(3, {{"general", 10}});
        picture.machines[1].on = false;
        show(picture);
        QSignalSpy asked(tool_, &views::FleetTool::powerWanted);
        click((inkOf("zone eu-west-2").bottomLeft() - QPointF(30, 6)).toPoint());
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked[0][0].toStringList().size(), 9);
        QCOMPARE(asked[0][1].toBool(), false);

        for (auto& m : picture.machines) m.on = m.spec.zone != "eu-west-2";
        show(picture);
        QMenu menu;
        canvas_->fillMenu(menu, tests::machine("general-1"));
        QCOMPARE(menu.actions().first()->text(), "Switch zone eu-west-2 on");
        menu.actions().first()->trigger();
        QCOMPARE(asked[1][0].toStringList().size(), 10);
        QCOMPARE(asked[1][1].toBool(), true);
    }

    void aPersonChoosesAnotherLabelForTheColumns() {
        show(clusterOf(3, {{"general", 10}, {"batch", 2}}));
        diagram::FleetLabels chosen;
        connect(tool_, &views::FleetTool::labelsChosen,
                [&](const auto& labels) { chosen = labels; });
        const auto* button = canvas_->findChild<QToolButton*>("fleetLabels");
        QVERIFY(button->isVisible());
        Q_EMIT button->menu()->aboutToShow();
        button->menu()->actions().at(2)->trigger();
        QCOMPARE(chosen.columns, "karpenter.sh/nodepool");
    }

    void aDoubleClickOpensABarIntoItsTiles() {
        show(clusterOf(2, {{"general", 2500}}));
        const views::Part one = tests::machine("general-2501");
        QVERIFY(!canvas_->partAt(middleOf(one)));
        QVERIFY(tool_->tipAt(middleOf(one)).contains("nodes"));
        QTest::mouseDClick(surface(), Qt::LeftButton, {}, middleOf(one));
        QCOMPARE(canvas_->partAt(middleOf(one)), one);
    }

    void aTileIsSelectedHealedAndSwitchedOffAsACard() {
        stage_ = std::make_unique<tests::Stage>(cluster::makeTopology(1, 26));
        stage_->story().boot();
        stage_->story().deploy("web", 1, "400m", "512Mi");
        QVERIFY(stage_->story().runUntilAvailable("web", 1));
        const cluster::PodPicture pod = stage_->story().picture().pods.front();
        const std::string host =
            stage_->story().picture().machines[std::size_t(pod.machine)].spec.name;
        stage_->act(cluster::PullCable{host});
        show(stage_->story().picture());
        const views::Part tile = tests::machine(host.c_str());
        const views::Part badge{.kind = views::Part::Kind::Fault};
        QVERIFY(canvas_->parts().contains(tile) && canvas_->boxOf(badge).isNull());
        QVERIFY(tool_->tipAt(middleOf(tile)).contains("CPU"));
        click(middleOf(tile));
        QCOMPARE(canvas_->selection(), QVector<views::Part>{tile});
        QSignalSpy healed(canvas_.get(), &views::CanvasView::healWanted);
        click(middleOf(badge));
        QCOMPARE(healed.size(), 1);

        const views::Part web = views::objectPart("Pod", pod.ns, pod.name);
        QVERIFY(canvas_->boxOf(web).isNull());
        canvas_->pan(surface()->rect().center() - middleOf(tile));
        canvas_->zoomBy(400 / (canvas_->boxOf(tile).width() * canvas_->zoom()));
        click(middleOf(web));
        QCOMPARE(canvas_->selection(), QVector<views::Part>{web});
        QSignalSpy toggled(canvas_.get(), &views::CanvasView::powerToggled);
        click(onScreen(canvas_->boxOf(tile).topRight()) + QPoint(-28, 22));
        QCOMPARE(toggled.size(), 1);
        QCOMPARE(toggled[0][0].toString().toStdString(), host);
    }
};

MAQUETA_TEST(FleetTest)
#include "fleet_test.moc"
