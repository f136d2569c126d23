// What the window shows also reaches a person who listens, and who uses only the keyboard.
#include "app/window/guide/manual_box.h"
#include "test_program.h"
#include "views/guide/first_steps_card.h"
#include "window/announcements.h"
#include "window/shape/required_facts.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class SpeakingTest : public QObject {
    Q_OBJECT

    tests::Announcements announcements_;
    tests::SmallShop shop_;

    QString heard() const { return announcements_.heard.join('\n'); }

    // The descriptions of all parts of the diagram.
    QStringList descriptions() const {
        QStringList all;
        const QAccessibleInterface* canvas = QAccessible::queryAccessibleInterface(shop_.canvas());
        for (int i = 0; i < canvas->childCount(); ++i)
            all << canvas->child(i)->text(QAccessible::Description);
        return all;
    }

private Q_SLOTS:
    void init() {
        shop_.openWith(tests::SmallShop::objectsOf({"front", "db"}, 2), 3);
        announcements_.heard.clear();
    }
    void cleanup() {
        shop_.preferences().settings().clear();
        shop_.close();
    }

    void everyCaptionOfAStoryIsAnnouncedAndSoIsEachRefusal() {
        shop_.act(cluster::ScaleObject{.name = "front", .replicas = 3});
        shop_.wait(30);
        const auto story = shop_.now().story;
        QVERIFY(story->steps.size() > 3);
        for (const auto& step : story->steps) {
            shop_.goTo(step->beat->at);
            const views::Caption& caption = shop_.now().frame.caption;
            QVERIFY2(heard().contains(caption.bold), qPrintable(caption.bold));
        }

        for (int i = 0; i < 2; ++i) shop_.window().captionStrip()->notify("It cannot be.", true);
        QCOMPARE(heard().count("It cannot be."), 2);
    }

    void theQuestionBeforeARestoreIsAnnounced() {
        shop_.act(cluster::SaveSnapshot{});
        shop_.wait(5);
        shop_.act(cluster::ScaleObject{.name = "front", .replicas = 3});
        shop_.wait(30);
        announcements_.heard.clear();

        QVERIFY(shop_.withBox([&] { shop_.trigger("restore"); },
                              [](QWidget* box) {
                                  QCoreApplication::processEvents();
                                  box->close();
                              }));
        QVERIFY2(heard().contains("front"), qPrintable(heard()));
    }

    void everyRequiredFactIsInTheTree() {
        shop_.act(cluster::Cordon{"worker-1"});
        shop_.act(cluster::PowerOff{"worker-2"});
        shop_.wait(90);

        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4, Qt::Key_5}) {
            shop_.show(view);
            const QStringList all = descriptions();
            for (const tests::DrawnObject& object : tests::drawnObjectsOf(*shop_.canvas())) {
                const QString said = all.filter(object.name).join('\n');
                QVERIFY2(!said.isEmpty(), qPrintable(object.name));
                if (object.name == "worker-1") QVERIFY(said.contains("cordoned"));
                if (object.name == "worker-2")
                    QVERIFY(said.contains(QRegularExpression("NotReady.*\\d:\\d\\d")));
                if (object.name == "front" && !object.kind.startsWith("Service"))
                    QVERIFY2(said.contains(QRegularExpression("Deployment.*2")), qPrintable(said));
            }
            if (view == Qt::Key_1) QVERIFY(!all.filter("3 of 3 up").isEmpty());
            if (view == Qt::Key_3)
                for (const char* fact : {"kube-proxy's rules", "CoreDNS", "targetPort 8080"})
                    QVERIFY2(!all.filter(fact).isEmpty(), fact);
        }
    }

    void f6ReachesFirstStepsAndTheCaptionAndADoneStepPassesTheFocusOn() {
        const auto* card = shop_.window().findChild<views::FirstStepsCard*>();
        const auto pressF6Until = [&](const QWidget* panel) {
            const auto isThere = [&] {
                return panel->hasFocus() || panel->isAncestorOf(QApplication::focusWidget());
            };
            for (int i = 0; i < 10 && !isThere(); ++i)
                QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
            return isThere();
        };
        const auto focused = [] { return qobject_cast<QToolButton*>(QApplication::focusWidget()); };

        QVERIFY(pressF6Until(shop_.window().captionStrip()));
        QVERIFY(pressF6Until(card));
        QCOMPARE(focused()->text(), "Add a worker");
        QVERIFY(!QAccessible::queryAccessibleInterface(focused())->state().checked);

        QTest::keyClick(focused(), Qt::Key_Space);
        QTRY_VERIFY_WITH_TIMEOUT(focused() && focused()->text() != "Add a worker", tests::waitMs);
        QVERIFY(card->isAncestorOf(focused()) && focused()->isVisible());
    }

    void aSearchThatFindsNothingOffersTheManual() {
        QVERIFY(shop_.withBox([&] { shop_.trigger("find"); },
                              [](QWidget* box) {
                                  auto* letters = box->findChild<QLineEdit*>();
                                  QTest::keyClicks(letters, "stabilization");
                                  QTest::keyClick(letters, Qt::Key_Return);
                              }));

        const auto* manual = shop_.window().findChild<app::ManualBox*>();
        QVERIFY(manual);
        QVERIFY(manual->findChild<QTextBrowser*>()->toPlainText().contains("stabilization"));
    }
};

MAQUETA_TEST(SpeakingTest)
#include "speaking_test.moc"
