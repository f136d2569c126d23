// While a class watches, somebody opens a panel: every name and number on the picture stays, as
// large as it was.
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
        QTRY_COMPARE(stage_.window().size(), laptop);
        stage_.settle();
    }
    void togglePage(Page page) {
        stage_.window().findChild<app::DockPages*>()->togglePage(page);
        QCoreApplication::processEvents();
    }
    // Names and numbers of machines, processes, workloads.
    void allIsNamed(int workers) {
        QCOMPARE(count("worker-[1-9]"), workers);
        QCOMPARE(count("\\d+ %"), 2 * workers);
        QCOMPARE(count("API server"), 3);
        std::set<std::pair<std::int32_t, std::string>> shown; // a node's pods of one workload
        for (const auto& pod : stage_.picture().pods)
            if (pod.machine >= 0) shown.insert({pod.machine, pod.workload});
        QCOMPARE(count("web|api|cart|db|mail"), int(shown.size()));
    }
    void panelsLeaveThePictureAlone() {
        const double zoom = stage_.canvas()->zoom();
        const QMap<QString, int> before = written();
        const auto check = [&](const char* panel) {
            QVERIFY2(stage_.canvas()->zoom() == zoom, panel);
            const QMap<QString, int> now = written();
            for (auto word = before.begin(); word != before.end(); ++word)
                if (!legend_.contains(word.key()))
                    QVERIFY2(now.value(word.key()) >= word.value(),
                             qPrintable(QStringLiteral("%1 hides %2").arg(panel, word.key())));
        };
        for (const auto& [page, name] :
             std::initializer_list<std::pair<Page, const char*>>{{Page::Events, "Events"},
                                                                 {Page::Queue, "Queue"},
                                                                 {Page::Lesson, "Lesson"},
                                                                 {Page::Charts, "Charts"},
                                                                 {Page::Terminal, "Terminal"}}) {
            togglePage(page);
            const QWidget* dock = stage_.window().dock();
            QVERIFY(dock->isVisible() && dock->height() >= 150);
            QCOMPARE(dock->mapTo(&stage_.window(), dock->rect().bottomLeft()).y(),
                     laptop.height() - 1);
            check(name);
            togglePage(page);
            QVERIFY(!dock->isVisible());
        }
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        togglePage(Page::Events);
        stage_.canvas()->select({{.kind = views::Part::Kind::Machine, .machine = "worker-2"}});
        stage_.key(Qt::Key_I, Qt::ControlModifier);
        QVERIFY(inspector->isVisible());
        QVERIFY(!stage_.window().dock()->isVisible()); // there is room for one
        QCoreApplication::processEvents();
        check("the inspector");
        stage_.key(Qt::Key_I, Qt::ControlModifier);
        QVERIFY(!inspector->isVisible());
        QCoreApplication::processEvents();
        QCOMPARE(stage_.canvas()->zoom(), zoom);
        QVERIFY(stage_.window().timeline()->isVisible());
        QCOMPARE(written(), before);
    }

    QStringList legend_; // what gives way

private Q_SLOTS:
    void initTestCase() {
        stage_.open({.motion = app::MotionChoice::Reduced});
        legend_ << "etcd's leader"
                << "holds the Lease"
                << "request"
                << "heartbeat"
                << "replication"
                << "watch"
                << "Help › All signs";
        stage_.key(Qt::Key_F11);
        onALaptop();
    }
    void cleanupTestCase() { stage_.close(); }

    void theShopStaysNamed() {
        allIsNamed(4);
        panelsLeaveThePictureAlone();
    }

    void soDoWorkloadsAndTraffic() {
        for (const Qt::Key subject : {Qt::Key_2, Qt::Key_3}) {
            stage_.key(subject);
            panelsLeaveThePictureAlone();
        }
        stage_.key(Qt::Key_1);
    }

    // The picture is wider then, and all on it smaller but for the words.
    void sixWorkersStayNamed() {
        for (int i = 0; i < 2; ++i) stage_.session().act(cluster::AddMachine{});
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().machine("worker-6") != nullptr, waitMs);
        stage_.goTo(stage_.picture().now + sim::seconds(60));
        allIsNamed(6);
        panelsLeaveThePictureAlone();
    }

    // The bars give way before any name or number does.
    void twelveWorkersStayNamed() {
        for (int i = 0; i < 6; ++i) stage_.session().act(cluster::AddMachine{});
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().machine("worker-12") != nullptr, waitMs);
        stage_.goTo(stage_.picture().now + sim::seconds(60));
        QCOMPARE(count("worker-\\d+"), 12);
        QCOMPARE(count("API server"), 3);
        QCOMPARE(count("CPU.*"), 12);
        QCOMPARE(count("web|api|cart|db|mail"), 17);
    }

    void afterwardsTheInspectorStandsBesideThePicture() {
        stage_.key(Qt::Key_F11);
        onALaptop();
        stage_.key(Qt::Key_I, Qt::ControlModifier);
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        QTRY_VERIFY(inspector->mapTo(&stage_.window(), QPoint()).x() > laptop.width() / 2);
        QVERIFY(inspector->height() > laptop.height() / 2);
    }
};

MAQUETA_TEST(PresentingTest)
#include "presenting_test.moc"
