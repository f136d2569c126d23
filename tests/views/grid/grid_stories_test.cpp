// An update, an autoscaler and a StatefulSet tell their own decisions, and the grid draws them.
#include "diagram/figure/grid_panel.h"
#include "test_program.h"
#include "tests/views/grid/grid_stage.h"

using namespace maqueta;

class GridStoriesTest : public QObject {
    Q_OBJECT

    using Shape = diagram::DrawnShape;
    static constexpr QSizeF window{1166, 607};

    static QString titlesOf(const story::Story& told) {
        QStringList titles;
        for (const auto& step : told.steps) titles << step->title.text().c_str();
        return titles.mid(1).join("; ");
    }

    static QString textsOf(const views::CanvasScene& scene, std::optional<Shape::Look> look = {}) {
        QStringList texts;
        for (const Shape& shape : scene.layout().shapes.shapes)
            if (!look || shape.look == look) texts << tests::GridStage::textOf(shape);
        return texts.join(' ');
    }

    static std::shared_ptr<const story::Story>
    update(tests::GridStage& stage, const std::string& spec, const std::string& image = "web:v2") {
        stage.apply(tests::graphs::workload("web", {}, {}, "Deployment", spec) +
                    tests::GridStage::pods("worker", 2));
        stage.actAndWait(cluster::SetImage{.name = "web", .container = {}, .image = image}, 90);
        return stage.lastStory();
    }

    static void loadAutoscaledPods(tests::GridStage& stage, int cpuMilli) {
        stage.apply(tests::graphs::workload("web", "resources: {requests: {cpu: 200m}}", {},
                                            "Deployment", "replicas: 2"));
        stage.apply(
            R"({apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: web},
            spec: {minReplicas: 2, maxReplicas: 9, targetCPUUtilizationPercentage: 50,
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}})");
        cluster::SetUsage load;
        load.ns = "default";
        load.workload = "web";
        load.cpuMilli = cpuMilli;
        stage.actAndWait(load, 90);
    }

private Q_SLOTS:
    void anUpdateTellsWhatItsControllerDecides_data() {
        QTest::addColumn<QString>("spec");
        QTest::addColumn<QString>("titles");
        const QString begins = "A new ReplicaSet is made; It waits for a Ready pod; ";
        QTest::newRow("four pods")
            << "replicas: 4" << begins + "One is Ready: it swaps more; The last old pod goes";
        QTest::newRow("one pod") << "replicas: 1" << begins + "The last old pod goes";
        QTest::newRow("Recreate") << "replicas: 3, strategy: {type: Recreate}"
                                  << "All old pods go first; Then the new pods come";
    }

    void anUpdateTellsWhatItsControllerDecides() {
        QFETCH(const QString, spec);
        QFETCH(const QString, titles);
        tests::GridStage stage(4);
        const auto told = update(stage, spec.toStdString());
        QCOMPARE(titlesOf(*told), titles);

        std::set<double> placesOfBystander;
        for (const auto& step : told->steps) {
            views::CanvasScene scene;
            stage.show(scene, window, step);
            placesOfBystander.insert(
                scene.boxOf(views::objectPart("Deployment", "default", "worker")).y());
            if (step != told->steps.front())
                QCOMPARE(textsOf(scene, Shape::Look::Actor), "Deployment controller");
        }
        QCOMPARE(placesOfBystander.size(), 1U);
    }

    void theKubeletIsToldWhenItObstructs() {
        tests::GridStage stage(4);
        QCOMPARE(titlesOf(*update(stage, "replicas: 4", "web:missing")),
                 "A new ReplicaSet is made; The image does not come");
    }

    void theStoryboardOfAnUpdateHasARowForEachVersion() {
        tests::GridStage stage(4);
        const auto told = update(stage, "replicas: 4");
        const auto pictureAt = [&](sim::Time at) {
            return std::make_shared<const cluster::Picture>(
                cluster::pictureOf(stage.history().worldAt(at)));
        };
        const story::Storyboard board = story::storyboardOf(told, stage.world().now(), pictureAt);

        const diagram::PanelGrid grid = diagram::panelGridOf(board);
        QCOMPARE(grid.rows.size(), 2U);
        QCOMPARE(grid.rows.front().version, 2);
        QVERIFY(board.panels.at(2).step->milestone == story::Milestone::Swapped);
    }

    void anAutoscalerShowsItsSum() {
        tests::GridStage stage(4);
        loadAutoscaledPods(stage, 360);

        QCOMPARE(titlesOf(*stage.lastStory()), "The autoscaler asks for 4; It measures again");
        QVERIFY2(stage.conclusion().startsWith(
                     "web went from 2 to 4 pods, and their load from 90 % to 45 %."),
                 qPrintable(stage.conclusion()));
        views::CanvasScene scene;
        stage.show(scene, window, stage.lastStory()->steps.at(1));
        QVERIFY2(textsOf(scene, Shape::Look::Actor).contains("2 pods × 90 % ÷ 50 % = 3.6, so 4"),
                 qPrintable(textsOf(scene)));
    }

    void anEarlierSumExplainsMorePodsThanTheLastOne() {
        tests::GridStage stage(4);
        loadAutoscaledPods(stage, 1100);

        const auto step = stage.lastStory()->steps.at(2);
        QVERIFY2(step->why.text().ends_with("still counts."), step->why.text().c_str());
        views::CanvasScene scene;
        stage.show(scene, window, step);
        QVERIFY2(textsOf(scene).contains("but at least 8"), qPrintable(textsOf(scene)));
    }

    void aVolumeOutlivesItsPod() {
        tests::GridStage stage(4);
        stage.apply(tests::GridStage::database("db", 2));
        stage.run(sim::seconds(30));
        stage.actAndWait(cluster::PowerOff{stage.picture().pod("default", "db-1")->volumeNode}, 70);
        stage.actAndWait(cluster::DeleteObject{.kind = "Pod", .name = "db-1", .graceSeconds = 0},
                         5);
        QCOMPARE(titlesOf(*stage.lastStory()), "A new db-1 gets the same claim; No node fits");

        views::CanvasScene scene;
        stage.show(scene, window);
        QCOMPARE(scene.layout().tray()->waiting.size(), 1U);
        QCOMPARE(std::ranges::count(scene.layout().shapes.shapes, Shape::Form::Disk, &Shape::form),
                 2);

        stage.actAndWait(cluster::ScaleObject{.kind = "StatefulSet", .name = "db", .replicas = 0},
                         60);
        stage.show(scene, window);
        QVERIFY(scene.picture().pods.empty() && textsOf(scene).contains("data-db-1"));
        QCOMPARE(std::ranges::count(scene.layout().shapes.shapes, Shape::Form::Disk, &Shape::form),
                 2);
        QVERIFY2(stage.conclusion().contains("A volume outlives its pod"),
                 qPrintable(stage.conclusion()));
    }

    void theControlPlanesStaticPodsRunWhileTheirMachineIsOn() {
        tests::GridStage stage(4);
        const auto etcdRuns = [&] {
            const cluster::Picture picture = cluster::pictureOf(stage.world(), {.system = true});
            const auto* etcd = picture.pod("kube-system", "etcd-control-plane-1");
            return etcd && etcd->running;
        };
        stage.run(sim::seconds(60));
        QVERIFY(etcdRuns());

        stage.actAndWait(cluster::PowerOff{"control-plane-1"}, 1);
        QVERIFY(!etcdRuns());
    }

    void comparedSidesHaveTheirRowsAtOneHeight() {
        tests::GridStage stage(4);
        stage.apply(tests::GridStage::pods("web", 2));
        const auto before = std::make_shared<const cluster::Picture>(stage.picture());
        stage.apply(tests::GridStage::database("db", 2));
        const auto after = std::make_shared<const cluster::Picture>(stage.picture());

        const auto placeOfWeb = [](const cluster::Picture& own,
                                   const std::shared_ptr<const cluster::Picture>& other) {
            diagram::LayoutOptions options;
            options.subject = cluster::Subject::Workloads;
            options.room = {680, 500};
            options.compared = other;
            return diagram::layoutOf(own, options).grid()->handles.back().box;
        };
        QVERIFY(placeOfWeb(*before, after) == placeOfWeb(*after, before));
        QVERIFY(placeOfWeb(*before, nullptr) != placeOfWeb(*after, nullptr));
    }

    void aLateLossDoesNotLengthenAnOutage() {
        tests::GridStage stage(4);
        stage.apply(tests::GridStage::pods("web", 4) + tests::graphs::service("web", "{port: 80}"));
        stage.actAndWait(cluster::SetVisitors{.to = "service/default/web", .perSecond = 40}, 20);
        stage.actAndWait(cluster::PowerOff{"worker-2"}, 420);

        cluster::Picture now = stage.picture();
        now.visitors.front().flows.addLoss({.end = cluster::FlowEnd::Lost}, 1,
                                           now.now - sim::seconds(60), now.now - sim::seconds(60));
        const auto told = stage.lastStory();
        const QString why = story::conclusionOf(*told, now).why.text().c_str();
        QVERIFY2(why.contains(" s, until the Service dropped"), qPrintable(why));
    }
};

MAQUETA_TEST(GridStoriesTest)
#include "grid_stories_test.moc"
