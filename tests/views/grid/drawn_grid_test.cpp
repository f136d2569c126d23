// Random workloads under random actions. What stands in each row and column of the grid is read
// from its places alone, and compared with a count of the objects in etcd.
#include "api/kinds/pod.h"
#include "api/kinds/volumes.h"
#include "api/view/cluster_view.h"
#include "api/view/workloads.h"
#include "test_program.h"
#include "tests/views/grid/grid_stage.h"

#include <QRandomGenerator>

using namespace maqueta;

class DrawnGridTest : public QObject {
    Q_OBJECT

    using Shape = diagram::DrawnShape;
    using Counts = QMap<QString, int>; // By "row in column".

    static std::vector<diagram::PodSlot> slotsOf(const diagram::Layout& layout) {
        std::vector<diagram::PodSlot> all = layout.grid()->podsInZones;
        std::ranges::copy(layout.tray()->waiting, std::back_inserter(all));
        for (const diagram::WorkerCard& card : layout.workers)
            std::ranges::copy(card.pods, std::back_inserter(all));
        return all;
    }

    static std::string columnAt(const views::CanvasScene& scene, diagram::Point at) {
        for (const diagram::WorkerCard& card : scene.layout().workers)
            if (card.box.contains(at)) return scene.picture().machines[card.machine].spec.name;
        for (const diagram::FleetZone& zone : scene.layout().grid()->zones.zones)
            if (zone.box.contains(at)) return "zone " + zone.group.name;
        return scene.layout().tray()->box.contains(at) ? "no node" : "nowhere";
    }

    static std::string columnOf(const views::CanvasScene& scene, const std::string& node) {
        if (node.empty()) return "no node";
        const bool hasColumn = scene.layout().workerOrNone(scene.picture().machineIndex(node));
        return hasColumn ? node : "zone " + scene.picture().machine(node)->spec.zone;
    }

    static const Shape* recordOf(const views::CanvasScene& scene, std::string_view kind,
                                 std::string_view name) {
        for (const Shape& shape : scene.layout().shapes.shapes)
            if (shape.form == Shape::Form::Record && shape.object.kind == kind &&
                shape.object.name == name)
                return &shape;
        return nullptr;
    }

    static Counts drawnPods(const views::CanvasScene& scene) {
        const auto& shapes = scene.layout().shapes.shapes;
        Counts counts;
        const auto count = [&](diagram::Point at, int pods) {
            const auto record = std::ranges::find_if(shapes, [&](const Shape& shape) {
                return shape.form == Shape::Form::Record && shape.box.contains({shape.box.x, at.y});
            });
            counts[((record == shapes.end() ? "folded" : record->object.name) + " in " +
                    columnAt(scene, at))
                       .c_str()] += pods;
        };

        // A hexagon before a number is a part of that number.
        std::vector<diagram::PodSlot> single = slotsOf(scene.layout());
        for (const Shape& shape : shapes) {
            const int number = tests::GridStage::textOf(shape).toInt();
            if (shape.form != Shape::Form::Words || number == 0) continue;
            count(shape.box.centre(), number);
            std::erase_if(single, [&](const auto& slot) {
                return shape.box.contains({slot.at.x + slot.radius + 0.01, slot.at.y});
            });
        }
        for (const diagram::PodSlot& slot : single) count(slot.at, 1);
        return counts;
    }

    // A pod belongs to the row of its nearest owner that has one.
    static Counts storedPods(const views::CanvasScene& scene, const api::ClusterView& view) {
        Counts counts;
        for (const api::Pod* pod : view.all<api::Pod>("default")) {
            const api::Object* owner = pod;
            while (owner && !recordOf(scene, api::info(owner->kind).name, owner->meta.name))
                owner = view.controllerOf(*owner);
            ++counts[((owner ? owner->meta.name.str() : "folded") + " in " +
                      columnOf(scene, pod->nodeName.str()))
                         .c_str()];
        }
        return counts;
    }

    // An open Deployment counts its pods, which its status follows a little later.
    // The pods of a NotReady node are drawn as unknown, before the node controller has marked each.
    static std::int64_t readyPodsOf(const api::ClusterView& view, const api::Object& deployment) {
        return std::ranges::count_if(
            view.all<api::Pod>("default", deployment.meta.name.str() + '-'),
            [&](const api::Pod* pod) {
                return pod->ready() && !pod->meta.terminating() &&
                       view.node(pod->nodeName)->ready();
            });
    }

    void checkRecords(const views::CanvasScene& scene, const api::ClusterView& view) {
        for (const api::Kind kind : {api::Kind::Deployment, api::Kind::ReplicaSet,
                                     api::Kind::StatefulSet, api::Kind::DaemonSet})
            for (const api::Object* object : view.all(kind, "default")) {
                const Shape* record = recordOf(scene, api::info(kind).name, object->meta.name);
                const api::ObjectId id{std::string(api::info(kind).name), "default",
                                       object->meta.name.str()};
                QVERIFY(record || kind == api::Kind::ReplicaSet ||
                        std::ranges::count(scene.layout().grid()->folded, id) == 1);
                if (!record) continue;

                const QString text = tests::GridStage::textOf(*record) + ' ';
                const api::PodCounts stored = api::countsOf(*object);
                QVERIFY2(text.contains(QStringLiteral("×%1 ").arg(stored.wanted)),
                         qPrintable(text));
                static const QRegularExpression ready("(\\d+)(?: of \\d+)? Ready");
                if (const auto drawn = ready.match(text); drawn.hasMatch())
                    QCOMPARE(drawn.captured(1).toInt(),
                             record->spoken.find("at least") == std::string::npos
                                 ? stored.ready
                                 : readyPodsOf(view, *object));
                ++records_;
            }
    }

    void checkClaims(const views::CanvasScene& scene, const api::ClusterView& view) {
        int counted = 0;
        for (const api::Object* claim : view.all(api::Kind::PersistentVolumeClaim)) {
            const api::ObjectId id{"PersistentVolumeClaim", "default", claim->meta.name.str()};
            if (std::ranges::count(scene.layout().grid()->folded, id) == 1) continue;
            if (!recordOf(scene, id.kind, id.name)) {
                ++counted;
                continue;
            }

            const api::PersistentVolumeClaim stored = api::readClaim(*claim);
            QStringList disks;
            for (const Shape& shape : scene.layout().shapes.shapes)
                if (shape.form == Shape::Form::Disk && shape.object == id)
                    disks << columnAt(scene, shape.box.centre()).c_str();
            QCOMPARE(disks.join(", "), stored.volumeName.empty()
                                           ? ""
                                           : columnOf(scene, stored.selectedNode.str()).c_str());
            ++claims_;
        }

        for (const Shape& shape : scene.layout().shapes.shapes)
            if (const QString text = tests::GridStage::textOf(shape); text.contains("more claim"))
                counted -= text.section(' ', 0, 0).toInt();
        QCOMPARE(counted, 0);
    }

    static void checkOverlaps(views::CanvasScene& scene) {
        std::vector<views::Written> words;
        views::Look look = scene.look();
        look.words = &words;
        scene.setLook(look);
        QImage image(1, 1, QImage::Format_RGB32);
        QPainter painter(&image);
        painter.scale(look.scale, look.scale);
        scene.paintInto(painter, scene.extent(), false, {});

        QVERIFY(words.size() > 5);
        for (std::size_t i = 0; i < words.size(); ++i) {
            QVERIFY2(words[i].px > 14.9, qPrintable(words[i].shown));
            for (std::size_t k = 0; k < i; ++k)
                QVERIFY2(!words[i].ink.intersects(words[k].ink),
                         qPrintable(words[i].shown + " on " + words[k].shown));
        }

        const std::vector<diagram::PodSlot> pods = slotsOf(scene.layout());
        for (std::size_t i = 0; i < pods.size(); ++i)
            for (std::size_t k = 0; k < i; ++k)
                QVERIFY(distance(pods[i].at, pods[k].at) >= pods[i].radius + pods[k].radius);
    }

    static std::string manifestsOf(QRandomGenerator& chance, int workloads) {
        std::string yaml = tests::GridStage::pods("web", chance.bounded(2, 60));
        if (workloads > 1) yaml += tests::GridStage::database("db", 3);
        for (int i = 2; i < workloads; ++i) {
            const std::string name =
                (chance.bounded(2) == 0 ? "app" : "recommendation-service-") + std::to_string(i);
            if (i == 2)
                yaml += tests::graphs::workload(name, {}, {}, "DaemonSet");
            else
                yaml += tests::GridStage::pods(name, chance.bounded(4),
                                               chance.bounded(9) == 0 ? "nodeSelector: {gpu: any}"
                                                                      : "");
        }
        return yaml;
    }

    int records_ = 0, claims_ = 0;

private Q_SLOTS:
    void whatIsDrawnIsWhatTheApiHolds_data() {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= tests::quickOrLong(8U, 80U); ++seed)
            QTest::addRow("seed %u", seed) << seed;
    }

    void whatIsDrawnIsWhatTheApiHolds() {
        QFETCH(const quint32, seed);
        QRandomGenerator chance(seed);
        constexpr std::array workers{200, 1, 2, 4, 6, 8, 9, 40};
        constexpr std::array workloads{5, 1, 12, 60, 3};
        tests::GridStage stage(workers[seed % workers.size()], seed);
        stage.apply(manifestsOf(chance, workloads[seed % workloads.size()]));

        std::vector<cluster::Intervention> actions{
            cluster::SetImage{.name = "web", .container = {}, .image = "web:v2"},
            cluster::ScaleObject{.name = "web", .replicas = chance.bounded(1, 90)},
            cluster::ScaleObject{
                .kind = "StatefulSet", .name = "db", .replicas = chance.bounded(5)},
            cluster::DeleteObject{.kind = "Pod", .name = "db-0", .graceSeconds = {}},
            cluster::PowerOff{"worker-1"}};
        std::shuffle(actions.begin(), actions.end(), chance);

        for (const cluster::Intervention& action : actions) {
            stage.actAndWait(action, chance.bounded(1, 25));
            // The lowest is a window of 1366x768 with its terminal open.
            for (const QSizeF room :
                 {QSizeF(1166, 607), QSizeF(1166, 260),
                  QSizeF(chance.bounded(1166, 1800), chance.bounded(300, 950))}) {
                views::CanvasScene scene;
                stage.show(scene, room);
                const api::ClusterView view = stage.world().storeRoot();
                QCOMPARE(drawnPods(scene), storedPods(scene, view));
                checkRecords(scene, view);
                checkClaims(scene, view);
                checkOverlaps(scene);
            }
        }
    }

    void workersBecomeZonesOnlyWhenTheScreenIsFull() {
        tests::GridStage stage(12);
        stage.apply(tests::GridStage::pods("web", 6));
        const auto columnsIn = [&](QSizeF room) {
            views::CanvasScene scene;
            stage.show(scene, room);
            checkOverlaps(scene);
            return scene.layout().workers.size();
        };

        QVERIFY(columnsIn({1166, 607}) < 8);
        QCOMPARE(columnsIn({2360, 1250}), 12U);
    }

    void cleanupTestCase() const { QVERIFY(records_ > 0 && claims_ > 0); }
};

MAQUETA_TEST(DrawnGridTest)
#include "drawn_grid_test.moc"
