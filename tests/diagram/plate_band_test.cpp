// Plates keep to columns and to the area of their namespace, and fill the room that they get.
#include "diagram/layout/layout.h"
#include "test_program.h"

#include <QTest>

#include <random>

using namespace maqueta;

class PlateBandTest : public QObject {
    Q_OBJECT

    static cluster::Picture pictureOf(int workloads, unsigned namespaces, unsigned longestName) {
        std::mt19937 chance(static_cast<unsigned>(workloads));
        cluster::Picture picture;
        for (int i = 0; i < workloads; ++i)
            picture.workloads.push_back(
                {.ns = "team-" + std::to_string(chance() % namespaces),
                 .name = std::string(1 + chance() % longestName, 'a') + std::to_string(i),
                 .image = "web:v1",
                 .wanted = 2,
                 .available = 2});
        return picture;
    }
    static diagram::Layout layoutIn(const cluster::Picture& picture, double height) {
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Workloads;
        options.room = {.w = 1190, .h = height};
        return diagram::layoutOf(picture, options);
    }
    static const std::vector<diagram::WorkloadPlate>& platesIn(const diagram::Layout& layout) {
        return layout.as<diagram::WorkloadsLayout>()->plates;
    }
    static bool holds(const diagram::Box& outer, const diagram::Box& inner) {
        return outer.contains({inner.x + 0.01, inner.y + 0.01}) &&
               outer.contains({inner.right() - 0.01, inner.bottom() - 0.01});
    }

private Q_SLOTS:
    void eachNamespaceIsOneAreaAndEveryPlateIsDrawnOrCounted() {
        std::set<diagram::Fold> folds;
        for (const int workloads : {6, 13, 40, 300})
            for (const double height : {200, 280, 420, 560, 900}) {
                const diagram::Layout layout = layoutIn(pictureOf(workloads, 5, 60), height);
                folds.insert(layout.fit.band);
                std::map<std::string, diagram::Box> areas;
                for (const auto& area : layout.as<diagram::WorkloadsLayout>()->namespaces) {
                    for (const auto& [name, other] : areas) QVERIFY(!other.intersects(area.box));
                    QVERIFY(areas.emplace(area.name, area.box).second);
                    QVERIFY(holds(layout.bounds, area.box) && area.box.bottom() < layout.highway.y);
                }
                std::size_t told = platesIn(layout).size();
                for (const diagram::MoreNote& more : layout.more) told += more.count;
                QCOMPARE(int(told), workloads);
                for (const diagram::WorkloadPlate& plate : platesIn(layout)) {
                    QVERIFY(holds(areas.at(plate.ns), plate.box));
                    for (const diagram::WorkloadPlate& other : platesIn(layout))
                        QVERIFY(&other == &plate || !other.box.intersects(plate.box));
                }
            }
        QCOMPARE(int(folds.size()), 4);
    }

    void oneLongNameWidensOnlyItsOwnPlate() {
        cluster::Picture picture = pictureOf(9, 1, 6);
        picture.workloads[4].name = std::string(63, 'e');
        const diagram::Layout layout = layoutIn(picture, 640);
        const auto& plates = platesIn(layout);
        QCOMPARE(int(plates.size()), 9);
        for (const diagram::WorkloadPlate& plate : plates) {
            QCOMPARE(plate.box.h, plates[0].box.h);
            if (&plate != &plates[4]) QCOMPARE(plate.box.w, plates[0].box.w);
        }
        QVERIFY(plates[4].box.w > 2 * plates[0].box.w);
    }

    void theStaticPodsOfAllControlPlanesShareAPlate() {
        cluster::Picture picture;
        for (const std::string name : {"control-plane-1", "control-plane-2"}) {
            cluster::PodPicture pod;
            pod.ns = "kube-system";
            pod.system = true;
            pod.name = pod.workload = "etcd-" + name;
            pod.machine = static_cast<std::int32_t>(picture.machines.size());
            picture.pods.push_back(pod);
            picture.machines.emplace_back().spec.name = name;
        }
        const std::vector<diagram::WorkloadPlate> plates = diagram::platesOf(picture);
        QCOMPARE(int(plates.size()), 1);
        QCOMPARE(plates[0].name, "etcd");
        QCOMPARE(plates[0].wanted, 2);
    }

    void whereNotAllFitProblemsComeFirstAndTheRowsAreFull() {
        cluster::Picture picture = pictureOf(300, 1, 6);
        picture.workloads.back().complaint = {"FailedCreate", "exceeded quota: "};
        const diagram::Layout layout = layoutIn(picture, 280);
        QCOMPARE(platesIn(layout).front().name, picture.workloads.back().name);
        QCOMPARE(int(layout.more.size()), 1);
        const diagram::Box& note = layout.more.front().box;
        QVERIFY(note.right() + note.w > layout.highway.right());
    }
};

MAQUETA_TEST(PlateBandTest)
#include "plate_band_test.moc"
