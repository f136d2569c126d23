// The wheel scrolls the records that do not fit, and reaches every one of them.
#include "test_program.h"
#include "window/shape/painting_judge.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class LongListsTest : public QObject {
    Q_OBJECT

    tests::SmallShop shop_;
    QStringList names_;

    const diagram::ScrolledList& list() const { return shop_.scene().layout().list; }

    QStringList shown() const {
        QStringList names;
        for (const api::ObjectId& id : list().shown) names << QString::fromStdString(id.name);
        return names;
    }

    void turnWheel(int notches, Qt::KeyboardModifiers keys = {}) {
        QWidget* surface = shop_.canvas()->viewport();
        const QPoint at = list().box.empty() ? surface->rect().center() : shop_.pixelOf(list().box);
        QWheelEvent wheel(at, surface->mapToGlobal(at), {}, {0, -120 * notches}, Qt::NoButton, keys,
                          Qt::NoScrollPhase, false);
        QApplication::sendEvent(surface, &wheel);
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));

        std::vector<std::string> names;
        for (int i = 10; i < 50; ++i) {
            names.push_back("part-" + std::to_string(i));
            names_ << QString::fromStdString(names.back());
        }
        shop_.openWith(tests::SmallShop::objectsOf(names, 1), 3);
    }
    void cleanupTestCase() { shop_.close(); }

    void theWheelReachesEveryRecord_data() {
        QTest::addColumn<Qt::Key>("view");
        QTest::newRow("Control plane") << Qt::Key_1;
        QTest::newRow("Workloads") << Qt::Key_2;
        QTest::newRow("Traffic") << Qt::Key_3;
    }
    void theWheelReachesEveryRecord() {
        QFETCH(Qt::Key, view);
        shop_.show(view);
        const double zoom = shop_.canvas()->zoom();
        const QStringList atFirst = shown();
        QVERIFY(!atFirst.isEmpty() && atFirst.size() < names_.size());

        QStringList seen = atFirst;
        for (int notch = 0; notch < names_.size(); ++notch) {
            turnWheel(1);
            seen += shown();
        }
        QCOMPARE(tests::flawsOf(*shop_.canvas()), QStringList());
        seen.removeDuplicates();
        seen.sort();
        QCOMPARE(seen, names_);
        QCOMPARE(shop_.canvas()->zoom(), zoom);

        turnWheel(-int(names_.size()));
        QCOMPARE(shown(), atFirst);
    }

    void actingOnAShownRecordKeepsTheListAndAHiddenOneComesIntoSight() {
        shop_.show(Qt::Key_2);
        turnWheel(40);
        const QStringList atEnd = shown();
        shop_.act(cluster::ScaleObject{.name = "part-48", .replicas = 2});
        shop_.wait(30);
        QCOMPARE(shown(), atEnd);

        shop_.act(cluster::ScaleObject{.name = "part-20", .replicas = 2});
        shop_.wait(30);
        QVERIFY(shown().contains("part-20"));
    }

    void theWheelMovesAGridThatShowsAllRows() {
        shop_.show(Qt::Key_2);
        const QPoint more = shop_.pixelOf(shop_.scene().layout().grid()->foldedBox);
        QTest::mouseClick(shop_.canvas()->viewport(), Qt::LeftButton, {}, more);
        const double zoom = shop_.canvas()->zoom();
        const views::Part last = views::objectPart("StatefulSet", "default", "part-49");
        QVERIFY(!shop_.canvas()->seen().contains(shop_.canvas()->boxOf(last)));

        turnWheel(40);
        QVERIFY(shop_.canvas()->seen().contains(shop_.canvas()->boxOf(last)));
        QCOMPARE(shop_.canvas()->zoom(), zoom);

        turnWheel(-1, Qt::ControlModifier);
        QVERIFY(shop_.canvas()->zoom() > zoom);
    }
};

MAQUETA_TEST(LongListsTest)
#include "long_lists_test.moc"
