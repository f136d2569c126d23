// The rows of the grid tell the versions of a rollout, and what is wrong with a workload, at every
// size.
#include "diagram/workloads/owners.h"
#include "diagram/workloads/schedule_words.h"
#include "picture/words/workload_trouble.h"
#include "test_program.h"
#include "tests/views/canvas_stage.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_tool.h"
#include "views/style/drawing.h"

#include <QMenu>
#include <QSignalSpy>

using namespace maqueta;

class GridRowsTest : public QObject, tests::OpenCanvas {
    Q_OBJECT

    static base::Json workload(const std::string& kind, const std::string& name, int pods,
                               const std::string& ns = "default") {
        base::Json made = tests::Story::deployment(name, pods, "100m", "64Mi");
        made["kind"] = kind;
        made["metadata"]["namespace"] = ns;
        base::Json& spec = made["spec"];
        if (kind == "StatefulSet") spec["serviceName"] = name;
        if (kind == "DaemonSet" || kind == "Job") spec.erase("replicas");
        if (kind != "Job") return made;
        made["apiVersion"] = "batch/v1";
        spec.erase("selector");
        spec["template"]["spec"]["restartPolicy"] = "Never";
        return made;
    }
    void apply(std::vector<base::Json> objects) {
        stage_->act(cluster::ApplyObjects{std::move(objects), "rows"});
        stage_->run(sim::seconds(20));
    }
    void limit(const std::string& ns, const base::Json& hard) {
        apply({{{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", ns}}}},
               {{"apiVersion", "v1"},
                {"kind", "ResourceQuota"},
                {"metadata", {{"name", "limits"}, {"namespace", ns}}},
                {"spec", {{"hard", hard}}}}});
    }
    void setImage(const std::string& kind, const std::string& name, const std::string& image) {
        stage_->act(cluster::SetImage{.kind = kind, .name = name, .container = {}, .image = image});
    }
    std::set<std::int64_t> versionsOf(const std::string& name) const {
        const cluster::Picture now = stage_->story().picture();
        std::set<std::int64_t> versions;
        for (const cluster::PodPicture& pod : now.pods)
            if (pod.workload == name) versions.insert(now.versionOf(pod));
        return versions;
    }
    bool comesToWear(const std::string& name, const std::set<std::int64_t>& versions) {
        return stage_->story().runUntil([&] { return versionsOf(name) == versions; },
                                        sim::minutes(4));
    }
    std::string troubleOf(const char* kind, const char* ns, const char* name) const {
        const cluster::Trouble trouble =
            cluster::troubleOfWorkload(stage_->story().picture(), kind, ns, name);
        return trouble.empty() ? "" : trouble.word + ": " + trouble.plain.text();
    }
    void showGrid(int height = 640) {
        openAnew();
        canvas_->setSubject(cluster::Subject::Workloads);
        canvas_->resize(1190, height);
        canvas_->fit();
    }
    // Returns all that is drawn on a part, with a space between two texts.
    QString drawnOn(const views::Part& part) {
        std::vector<views::Written> words;
        canvas_->recordWords(&words);
        surface()->grab();
        canvas_->recordWords(nullptr);
        const QRectF box = canvas_->mapFromScene(canvas_->boxOf(part)).boundingRect();
        QStringList texts;
        for (const views::Written& word : words)
            if (box.contains(word.ink.center())) texts << word.shown;
        return texts.join(' ');
    }
    void expectOn(const views::Part& part, const QStringList& texts) {
        const QString drawn = drawnOn(part);
        for (const QString& text : texts) QVERIFY2(drawn.contains(text), qPrintable(drawn));
    }

    // The newest comes first.
    views::Part replicaSet(std::size_t nth) const {
        return views::objectPart(
            "ReplicaSet", "default",
            stage_->story().picture().workloads.at(0).replicaSets.at(nth).name);
    }
    const diagram::WorkloadsLayout& grid() const {
        return *static_cast<const views::CanvasScene*>(canvas_->scene())->layout().grid();
    }
    void click(const diagram::Box& box) {
        QTest::mouseClick(surface(), Qt::LeftButton, {}, onScreen(views::toQt(box).center()));
    }

    const views::Part web_ = views::objectPart("Deployment", "default", "web");

private Q_SLOTS:
    void init() {
        stage_ = std::make_unique<tests::Stage>();
        stage_->story().boot();
    }
    void cleanup() { canvas_.reset(); }

    void podsWearTheirRevisionUntilTheLastOldOneIsGone_data() {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"Deployment", "StatefulSet", "DaemonSet"})
            QTest::newRow(kind) << kind;
    }
    void podsWearTheirRevisionUntilTheLastOldOneIsGone() {
        QFETCH(QString, kind);
        apply({workload(kind.toStdString(), "web", 3)});
        QVERIFY(versionsOf("web") == std::set<std::int64_t>{0});
        setImage(kind.toStdString(), "web", "web:v2");
        QVERIFY(comesToWear("web", {1, 2}));
        QVERIFY(comesToWear("web", {0}));
        for (const cluster::PodPicture& pod : stage_->story().picture().pods)
            QCOMPARE(pod.image, "web:v2");
        // The first template comes back under a higher number.
        setImage(kind.toStdString(), "web", "web:v1");
        QVERIFY(comesToWear("web", {2, 3}));
    }

    void aStuckRolloutShowsItsReplicaSetsAndWhy() {
        base::Json web = workload("Deployment", "web", 4);
        web["spec"]["progressDeadlineSeconds"] = 30;
        apply({web});
        setImage("Deployment", "web", "web:missing");
        stage_->run(sim::seconds(50));
        showGrid();
        expectOn(web_, {"3 Ready", "at least 3", "ImagePullBackOff", "cannot be downloaded"});
        expectOn(replicaSet(0), {"ReplicaSet rev 2", "×2", "web:missing"});
        expectOn(replicaSet(1), {"ReplicaSet rev 1", "×3", "web:v1"});

        showGrid(260);
        expectOn(web_, {"web", "×4", "ImagePullBackOff"});
        expectOn(replicaSet(0), {"rev 2", "×2"});
    }

    void aClickOrAKeyOrTheMenuOpensADeployment() {
        apply({workload("Deployment", "web", 2)});
        setImage("Deployment", "web", "web:v2");
        stage_->run(sim::seconds(60));
        stage_->act(cluster::UndoRollout{.name = "web"});
        stage_->run(sim::seconds(60));
        showGrid();
        expectOn(web_, {"web", "Deployment", "×2", "2 of 2 Ready"});
        QVERIFY(canvas_->boxOf(replicaSet(0)).isNull());

        click(grid().handles.at(0).box);
        expectOn(replicaSet(0), {"ReplicaSet rev 3", "was rev 1", "×2", "web:v1"});
        QCOMPARE(canvas_->spoken(replicaSet(1)), "ReplicaSet: rev 2, web:v2, ×0");

        canvas_->setFocusedPart(web_);
        key(Qt::Key_O);
        QVERIFY(canvas_->boxOf(replicaSet(0)).isNull());
        QCOMPARE(canvas_->hintFor(web_), "Key O: Show its ReplicaSets");

        QMenu menu;
        canvas_->fillMenu(menu, web_);
        QCOMPARE(menu.actions().size(), 1);
        menu.actions().first()->trigger();
        expectOn(replicaSet(0), {"ReplicaSet"});
    }

    void aFullQuotaIsToldInItsRowAndOnEveryKindThatItRefuses() {
        limit("class", {{"pods", "1"}, {"requests.cpu", "4"}, {"services.nodeports", "0"}});
        limit("idle", {{"requests.cpu", "2"}});
        apply({workload("Deployment", "hello", 3, "class")});
        apply({workload("StatefulSet", "db", 1, "class"), workload("DaemonSet", "logs", 1, "class"),
               workload("Job", "import", 1, "class")});
        const std::string refused =
            "FailedCreate: exceeded quota: the namespace allows only pods=1";
        QCOMPARE(troubleOf("Deployment", "class", "hello"), refused);
        QCOMPARE(troubleOf("StatefulSet", "class", "db"), refused);
        QCOMPARE(troubleOf("DaemonSet", "class", "logs"), refused);
        QCOMPARE(troubleOf("Job", "class", "import"), refused);
        showGrid();
        expectOn(views::objectPart("Deployment", "class", "hello"),
                 {"1 of 3 Ready", "×3", "FailedCreate", "exceeded quota"});
        expectOn(views::objectPart("ResourceQuota", "class", "limits"),
                 {"quota is full", "pods", "1 of 1"});
        expectOn(views::objectPart("ResourceQuota", "idle", "limits"), {"requests.cpu", "0 of 2"});

        limit("class", {{"pods", "20"}});
        QVERIFY(stage_->story().runUntil(
            [&] { return troubleOf("StatefulSet", "class", "db").empty(); }, sim::minutes(2)));
    }

    void aPauseAFailedJobAndABlindAutoscalerSayWhy() {
        base::Json paused = workload("Deployment", "frozen", 1);
        paused["spec"]["paused"] = true;
        base::Json late = workload("Job", "import", 1);
        late["spec"]["activeDeadlineSeconds"] = 1;
        base::Json web = workload("Deployment", "web", 1);
        web["spec"]["template"]["spec"]["containers"][0].erase("resources");
        apply({paused, late, web, workload("Deployment", "well", 1), base::Json::parse(R"({
            "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": "web"},
            "spec": {"maxReplicas": 4, "scaleTargetRef":
                {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}}})")});
        stage_->run(sim::seconds(90));
        QCOMPARE(troubleOf("Deployment", "default", "frozen"),
                 "DeploymentPaused: changes wait until it is resumed");
        QCOMPARE(troubleOf("Job", "default", "import"),
                 "DeadlineExceeded: it ran out of time, so it gave up");
        QCOMPARE(troubleOf("Deployment", "default", "web"),
                 "FailedGetResourceMetric: the autoscaler needs pods that request cpu");
        QCOMPARE(troubleOf("Deployment", "default", "well"), "");
    }

    void rowsThatDoNotFitShareTheLastOneUntilItIsClicked() {
        std::vector<base::Json> all;
        all.reserve(30);
        for (int i = 0; i < 30; ++i)
            all.push_back(workload("Deployment", "app-" + std::to_string(i), 1));
        apply(all);
        stage_->story().deploy("web", 1, "64");
        stage_->run(sim::seconds(10));
        showGrid(400);
        QVERIFY(grid().folded.size() > 20);
        expectOn(web_, {"Pending"});

        click(grid().foldedBox);
        QVERIFY(grid().folded.empty());
    }

    void theStaticPodsOfAllControlPlanesShareARow() {
        const cluster::Picture picture =
            cluster::pictureOf(stage_->story().world(), {.system = true});
        const std::vector<diagram::PodOwner> owners = diagram::ownersOf(picture);
        const auto etcd = std::ranges::find(owners, api::ObjectId{"Pod", "kube-system", "etcd"},
                                            &diagram::PodOwner::id);
        QVERIFY(etcd != owners.end());
        QCOMPARE(etcd->wanted, 3);
    }

    void aCronJobSaysItsScheduleAsPeopleDo() {
        QCOMPARE(diagram::scheduleInWords("*/5 * * * *").text(), "every 5 min");
        QCOMPARE(diagram::scheduleInWords("*/7 * * * *").text(), "*/7 * * * *");
        QCOMPARE(diagram::scheduleInWords("5 3 * * *").text(), "every day at 3:05");
        QCOMPARE(diagram::scheduleInWords("5 3 * * 1").text(), "5 3 * * 1");
        QCOMPARE(diagram::countdownText(sim::minutes(185)), "3 h 05 min");
    }

    void aZoneHasASwitchAndAClickGivesAWorkerItsColumn() {
        stage_ = std::make_unique<tests::Stage>(cluster::makeTopology(1, 12));
        stage_->story().boot();
        showGrid();
        const QSignalSpy asked(new views::FleetTool(*canvas_), &views::FleetTool::powerWanted);
        click(grid().zones.zones.at(0).power);
        QCOMPARE(asked.size(), 1);
        QCOMPARE(std::size_t(asked[0][0].toStringList().size()), grid().zones.zones[0].group.nodes);

        click(grid().tiles.at(4).box);
        expectOn({.kind = views::Part::Kind::Machine, .machine = "worker-5"}, {"worker-5"});
    }
};

MAQUETA_TEST(GridRowsTest)
#include "grid_rows_test.moc"
