// Names of workloads on a worker's card: whoever reads the picture can say what runs there.
#include "diagram/layout/word_width.h"
#include "diagram/layout/workers/card_words.h"
#include "diagram/layout/workers/pod_grid.h"
#include "test_program.h"

#include <QSet>
#include <QTest>

using namespace maqueta;
using diagram::PodName;
using diagram::PodSlot;

namespace {

const diagram::Box cardArea{10, 20, 240, 78};

struct Workload {
    const char* name;
    int pods;
};

struct Placed {
    cluster::Picture picture;
    std::vector<PodSlot> slots;
    std::size_t unseen = 0;

    explicit Placed(const std::vector<Workload>& workloads, double words = diagram::smallWords) {
        std::vector<std::uint32_t> all;
        for (const Workload& workload : workloads)
            for (int i = 0; i < workload.pods; ++i) {
                cluster::PodPicture pod;
                pod.workload = workload.name;
                all.push_back(std::uint32_t(picture.pods.size()));
                picture.pods.push_back(pod);
            }
        unseen = diagram::placePodsFor(picture, words, cardArea, all, slots);
    }
    QSet<QString> names() const {
        QSet<QString> out;
        for (const PodSlot& slot : slots)
            if (slot.name != PodName::None)
                out.insert(QString::fromStdString(picture.pods[slot.pod].workload));
        return out;
    }
};

} // namespace

class PodGridTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fewPodsAreLargeWithTheirNamesBelow() {
        const Placed shop({{"web", 1}, {"api", 1}, {"cart", 1}, {"db", 1}, {"mail", 1}});
        QCOMPARE(shop.slots.size(), 5U);
        for (const PodSlot& slot : shop.slots) {
            QCOMPARE(slot.name, PodName::Below);
            QVERIFY(slot.radius > 15);
        }
    }

    void longNamesGetRowsOfTheirOwn() {
        const Placed demo({{"recommendationservice", 1}, {"cartservice", 2}, {"reviews-v1", 1}});
        QCOMPARE(demo.names(),
                 QSet<QString>({"recommendationservice", "cartservice", "reviews-v1"}));
        for (const PodSlot& slot : demo.slots) {
            // Two pods of a workload stand side by side, and share a name.
            const bool first = demo.picture.pods[slot.pod].workload == "cartservice" &&
                               slot.pod == demo.slots[1].pod;
            QCOMPARE(slot.name, first ? PodName::None : PodName::Behind);
            if (slot.name == PodName::Behind) QVERIFY(slot.nameRoom > 180);
        }
        QCOMPARE(demo.slots[1].at.y, demo.slots[2].at.y);
    }

    void manyPodsOfFewWorkloadsHaveNames_data() {
        QTest::addColumn<int>("each");
        QTest::addColumn<int>("workloads");
        QTest::newRow("seven of two") << 4 << 2;
        QTest::newRow("twenty of four") << 5 << 4;
        QTest::newRow("sixteen of eight") << 2 << 8;
    }
    void manyPodsOfFewWorkloadsHaveNames() {
        QFETCH(int, each);
        QFETCH(int, workloads);
        const char* names[] = {"web", "api", "cart", "db", "mail", "search", "users", "stock"};
        std::vector<Workload> all;
        for (int i = 0; i < workloads; ++i) all.push_back({names[i], each});
        const Placed placed(all);
        QCOMPARE(placed.names().size(), workloads);
        QCOMPARE(placed.slots.size(), std::size_t(each * workloads));
    }

    // On a projector, or where a small picture has larger words beside its shapes.
    void largerWordsKeepTheirRoom_data() {
        QTest::addColumn<double>("words");
        for (const double words : {12.0, 16.5, 20.0, 23.0}) QTest::addRow("%g", words) << words;
    }
    void largerWordsKeepTheirRoom() {
        QFETCH(double, words);
        const Placed shop({{"web", 2}, {"api", 2}, {"cart", 2}, {"db", 1}}, words);
        QCOMPARE(shop.names(), QSet<QString>({"web", "api", "cart", "db"}));
        std::vector<double> lines;
        for (const PodSlot& slot : shop.slots) {
            if (slot.name == PodName::None) continue;
            const std::string& name = shop.picture.pods[slot.pod].workload;
            QVERIFY(slot.nameRoom >= diagram::wordWidth(name, words, 1));
            lines.push_back(slot.at.y);
        }
        std::sort(lines.begin(), lines.end());
        for (std::size_t i = 1; i < lines.size(); ++i) {
            const double apart = lines[i] - lines[i - 1];
            QVERIFY(apart < 0.01 || apart >= words);
        }
    }

    void everyPodStandsOnTheCardAndAlone() {
        for (int pods = 1; pods < 200; ++pods) {
            const Placed placed(
                {{"web", pods / 2}, {"a-long-name-of-a-workload", pods - pods / 2}});
            std::size_t shown = 0;
            for (const PodSlot& slot : placed.slots) shown += slot.standsFor;
            QCOMPARE(shown, std::size_t(pods));
            QCOMPARE(placed.unseen, 0U);
            QCOMPARE(placed.names().size(), std::min(pods, 2));
            QVERIFY(!placed.slots.empty());
            for (std::size_t i = 0; i < placed.slots.size(); ++i) {
                const PodSlot& a = placed.slots[i];
                QVERIFY(a.at.x - a.radius >= cardArea.x - 0.01);
                QVERIFY(a.at.x + a.radius + a.nameRoom * (a.name == PodName::Behind) <=
                        cardArea.right() + 0.01);
                QVERIFY(a.at.y + a.radius <= cardArea.bottom() + 0.01);
                for (std::size_t k = 0; k < i; ++k)
                    QVERIFY2(diagram::distance(a.at, placed.slots[k].at) >= 9.9,
                             qPrintable(QStringLiteral("%1 pods").arg(pods)));
            }
        }
    }
};

MAQUETA_TEST(PodGridTest)
#include "pod_grid_test.moc"
