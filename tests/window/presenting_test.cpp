// While a class watches, somebody opens a panel. The picture keeps its least size,
// folds for the room that is left, and still names every machine and workload.
#include "test_program.h"
#include "views/style/drawing.h"
#include "window/window_stage.h"

#include <QAction>
#include <QMap>
#include <QRegularExpression>

using namespace maqueta;
using tests::waitMs;
using Page = app::DockPages::Page;

namespace {

const QSize laptop(1366, 768);

} // namespace

class PresentingTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    // What is written on the picture and how often, but for what is on its way and the clock.
    QMap<QString, int> written() const {
        std::vector<views::Written> words;
        stage_.canvas()->recordWords(&words);
        stage_.canvas()->viewport()->grab();
        stage_.canvas()->recordWords(nullptr);
        const QRectF all(stage_.canvas()->viewport()->rect());
        QMap<QString, int> out;
        for (const views::Written& word : words)
            if (!word.wanted.startsWith(QChar(0xD7)) && word.shown == word.wanted &&
                all.contains(word.ink))
                ++out[word.shown];
        return out;
    }
    int count(const QString& pattern) const {
        const QRegularExpression wanted(QRegularExpression::anchoredPattern(pattern));
        int found = 0;
        const QMap<QString, int> words = written();
        for (auto word = words.begin(); word != words.end(); ++word)
            if (wanted.match(word.key()).hasMatch()) found += word.value();
        return found;
    }
    void onALaptop() {
        stage_.window().showNormal(); // the screen of a test has another size
        stage_.window().resize(laptop);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.window().size(), laptop, waitMs);
        stage_.settle();
    }
    void togglePage(Page page) {
        stage_.window().findChild<app::DockPages*>()->togglePage(page);
        QCoreApplication::processEvents();
    }
    // Each panel opens and closes in turn. What matches the pattern is written beside all of them.
    void staysBesideEveryPanel(const QString& pattern, int least) {
        const QMap<QString, int> before = written();
        const auto check = [&](const char* panel) {
            stage_.settle();
            QVERIFY2(stage_.canvas()->height() >= 400, panel);
            QVERIFY2(count(pattern) >= least, qPrintable(panel + (" hides " + pattern)));
        };
        check("no panel");
        for (const auto& [page, name] :
             std::initializer_list<std::pair<Page, const char*>>{{Page::Events, "Events"},
                                                                 {Page::Charts, "Charts"},
                                                                 {Page::Terminal, "Terminal"}}) {
            togglePage(page);
            check(name);
            const QWidget* dock = stage_.window().dock();
            QVERIFY(dock->isVisible() && dock->height() >= 150);
            QCOMPARE(dock->mapToGlobal(QPoint(0, dock->height())).y(),
                     stage_.window().captionStrip()->mapToGlobal(QPoint()).y());
            togglePage(page);
        }
        stage_.key(Qt::Key_I, Qt::ControlModifier);
        QVERIFY(stage_.window().findChild<views::Inspector*>()->isVisible());
        check("the inspector");
        stage_.key(Qt::Key_I, Qt::ControlModifier);
        QTRY_COMPARE_WITH_TIMEOUT(written(), before, waitMs);
    }
    void addWorkersUpTo(int last) {
        for (int i = count("worker-\\d+"); i < last; ++i)
            stage_.session().act(cluster::AddMachine{});
        const std::string name = "worker-" + std::to_string(last);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().machine(name) != nullptr, waitMs);
        stage_.goTo(stage_.picture().now + sim::seconds(60));
        stage_.settle();
    }

private Q_SLOTS:
    void initTestCase() {
        stage_.open({.motion = app::MotionChoice::Reduced});
        stage_.key(Qt::Key_F11);
        onALaptop();
    }
    void cleanupTestCase() { stage_.close(); }

    void allPanelsGrowAlike() {
        for (const char* name : {"dock", "side", "exercisePanel", "whatIfPanel"}) {
            auto* panel = stage_.window().findChild<QWidget*>(name);
            QVERIFY2(panel, name);
            panel->ensurePolished();
            QCOMPARE(panel->font().pixelSize(), 21);
        }
    }

    void tabsAndTimelineAppearAtTheEdgesAndMoveNothing() {
        const QWidget* tabs = stage_.window().findChild<views::SubjectTabs*>();
        const QWidget* timeline = stage_.window().timeline();
        const auto shownWithPointerAt = [&](int y) {
            QTest::mouseMove(stage_.window().windowHandle(), {40, y});
            stage_.settle();
            return std::pair(tabs->isVisible(), timeline->isVisible());
        };
        const QSize canvas = stage_.canvas()->size();

        QCOMPARE(shownWithPointerAt(300), std::pair(false, false));
        QCOMPARE(shownWithPointerAt(1), std::pair(true, false));
        QCOMPARE(shownWithPointerAt(30), std::pair(true, false));
        QCOMPARE(stage_.canvas()->size(), canvas);

        QCOMPARE(shownWithPointerAt(766), std::pair(false, true));
        QCOMPARE(shownWithPointerAt(timeline->y() + 10), std::pair(false, true));
        QCOMPARE(stage_.canvas()->size(), canvas);
        QCOMPARE(shownWithPointerAt(300), std::pair(false, false));
    }

    void noMachineChangesItsPlaceBesideAPanel() {
        const auto places = [&] {
            stage_.settle();
            QList<QPointF> corners;
            for (const diagram::WorkerCard& card :
                 static_cast<views::CanvasScene*>(stage_.canvas()->scene())->layout().workers)
                corners << views::toQt(card.box.corner());
            return corners;
        };
        const auto isInOneRow = [](const QList<QPointF>& corners) {
            return std::ranges::is_sorted(corners, {}, &QPointF::x) &&
                   corners.first().y() == corners.last().y();
        };
        QVERIFY(isInOneRow(places()));

        for (const Page page : {Page::Events, Page::Charts, Page::Terminal}) {
            togglePage(page);
            QVERIFY(isInOneRow(places()));
            togglePage(page);
        }
    }

    void theShopStaysNamed() {
        staysBesideEveryPanel("worker-[1-4]|control-plane-[1-3]", 7);
        stage_.key(Qt::Key_2);
        staysBesideEveryPanel("web|api|cart|db|mail", 5);
        stage_.key(Qt::Key_1);
    }

    void aRequestKeepsItsRoomAndGivesTheViewBack() {
        cluster::SendRequest request;
        request.to = "service/default/web";
        stage_.session().act(request);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.canvas()->subject(), cluster::Subject::Traffic, waitMs);
        stage_.settle();
        QVERIFY(stage_.canvas()->height() >= 420);
        togglePage(Page::Events);
        stage_.settle();
        QVERIFY(stage_.canvas()->height() >= 400);
        togglePage(Page::Events);

        stage_.session().change(&app::MomentMaker::closeRequest);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.canvas()->subject(), cluster::Subject::ControlPlane,
                                  waitMs);
    }

    void sixWorkersStayNamed() {
        addWorkersUpTo(6);
        staysBesideEveryPanel("worker-[1-6]", 6);
    }

    void twelveWorkersAreNamedWithoutAPanel() {
        addWorkersUpTo(12);
        QCOMPARE(count("worker-\\d+"), 12);
        QCOMPARE(count("API server"), 3);
    }
};

MAQUETA_TEST(PresentingTest)
#include "presenting_test.moc"
#include "views/canvas/canvas_scene.h"
