// A pod keeps its cell when others go, and the cell follows from the run.
#include "test_program.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class PodsStayTest : public QObject {
    Q_OBJECT

    using Places = QMap<QString, QPoint>;

    tests::SmallShop shop_;

    static Places placesIn(const views::CanvasScene& scene) {
        Places places;
        for (const diagram::WorkerCard& card : scene.layout().workers)
            for (const diagram::PodSlot& slot : card.pods)
                places[QString::fromStdString(scene.picture().pods[slot.pod].name)] =
                    views::toQt(slot.at).toPoint();
        return places;
    }
    Places places() const { return placesIn(shop_.scene()); }

    // Those on each machine, from left to right.
    static QList<QStringList> orderIn(const views::CanvasScene& scene) {
        QList<QStringList> cards;
        for (const diagram::WorkerCard& card : scene.layout().workers) {
            QStringList& names = cards.emplace_back();
            for (const diagram::PodSlot& slot : card.pods)
                names << QString::fromStdString(scene.picture().pods[slot.pod].name);
        }
        return cards;
    }

    void verifyThatTheRestHasStayed(const Places& before) const {
        const Places now = places();
        QVERIFY(!now.isEmpty() && now.size() < before.size());
        for (const QString& pod : now.keys()) QCOMPARE(now[pod], before[pod]);
    }

private Q_SLOTS:
    void cleanup() { shop_.close(); }

    void scalingDownMovesNoOtherPod_data() {
        QTest::addColumn<Qt::Key>("view");
        QTest::newRow("Control plane") << Qt::Key_1;
        QTest::newRow("Workloads") << Qt::Key_2;
    }
    void scalingDownMovesNoOtherPod() {
        QFETCH(Qt::Key, view);
        shop_.openWith(tests::SmallShop::objectsOf({"front", "orders", "db"}, 4), 2);
        shop_.show(view);
        const Places atFirst = places();
        const sim::Time then = shop_.picture().now;

        for (const int replicas : {3, 1, 0}) {
            shop_.act(cluster::ScaleObject{.name = "front", .replicas = replicas});
            shop_.wait(60);
            verifyThatTheRestHasStayed(atFirst);
        }

        shop_.goTo(then);
        QCOMPARE(places(), atFirst);
    }

    void aNewPodTakesTheCellThatIsFreeAndAnExportAgrees() {
        shop_.openWith(tests::SmallShop::objectsOf({"front", "orders", "db"}, 2), 1);
        const QList<QPoint> cells = places().values();
        shop_.act(cluster::ScaleObject{.name = "front", .replicas = 0});
        shop_.wait(60);
        shop_.act(cluster::ScaleObject{.name = "orders", .replicas = 4});
        shop_.wait(60);

        QCOMPARE(places().size(), 6);
        for (const QPoint place : places()) QVERIFY(cells.contains(place));

        views::CanvasScene exported;
        exported.setFrame(shop_.now().frame);
        QCOMPARE(orderIn(exported), orderIn(shop_.scene()));
    }
};

MAQUETA_TEST(PodsStayTest)
#include "pods_stay_test.moc"
