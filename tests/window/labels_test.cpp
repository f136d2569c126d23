// Every label of every panel and of the canvas, in both languages and themes and at the usual sizes
// of screens: none is cut, none lies on another, none is too small to be read.
//
// ctest runs it twice: at 100 %, and as window/labels_200 with twice as many pixels.
#include "app/course/course.h"
#include "app/course/lesson_file.h"
#include "app/window/actions/acts.h"
#include "app/window/dialogs/popover.h"
#include "app/window/preferences/preferences_dialog.h"
#include "test_program.h"
#include "views/chrome/chrome.h"
#include "views/lessons/lesson_words.h"
#include "views/lessons/question_bar.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "window/word_checks.h"

#include <QAction>
#include <QApplication>
#include <QFileDialog>
#include <QMenu>
#include <QTabWidget>
#include <QTimer>
#include <QToolButton>

#include <cmath>

using namespace maqueta;
using tests::waitMs;

class LabelsTest : public tests::WordChecks {
    Q_OBJECT

private:
    bool lost_ = false;

    // What stands in a form or a dialog that was opened; closes it.
    void checkOpened(const QString& what) {
        stage_.settle();
        int opened = 0;
        for (QWidget* top : QApplication::topLevelWidgets()) {
            if (top == &stage_.window() || !top->isVisible() || top->windowType() == Qt::ToolTip)
                continue;
            ++opened;
            checkTexts(top);
            top->close();
        }
        if (opened == 0) complain(what + " opens nothing");
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    void checkKey(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        stage_.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&stage_.window(), waitMs));
        QTest::keyClick(stage_.canvas(), key, modifiers);
        checkOpened(QKeySequence(int(modifiers) | key).toString());
    }

    void passTo(sim::Duration at) {
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, waitMs);
        stage_.session().seek(sim::Time{} + at);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().now >= sim::Time{} + at, waitMs);
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, waitMs);
    }

    // Once a member is missing, the state of etcd says how many must agree, however small the
    // picture is.
    void checkRail(std::size_t members) {
        std::vector<views::Written> words;
        stage_.canvas()->recordWords(&words);
        stage_.canvas()->viewport()->grab();
        stage_.canvas()->recordWords(nullptr);
        const QString needed = QString::number(members / 2 + 1);
        const bool there = std::any_of(words.begin(), words.end(), [&](const views::Written& w) {
            return w.shown == QStringLiteral("etcd: %1 of %1 up").arg(members) ||
                   w.shown == QStringLiteral("etcd: %1 de %1 en marcha").arg(members) ||
                   (w.shown.startsWith("etcd: ") && w.shown.section(" · ", 1).contains(needed));
        });
        if (!there) complain("the rail does not say how many must agree");
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
        stage_.open({.language = QStringLiteral("es")});
        QVERIFY2(QCoreApplication::translate("maqueta::app::Appearance", "Charts") ==
                     QStringLiteral("Gráficas"),
                 "without the Spanish texts this would look at English ones twice");
    }
    void cleanupTestCase() { stage_.close(); }

    void nothingIsCutOrCovered_data() { looks(); }
    void nothingIsCutOrCovered() { check(); }

    // A machine without power, its node NotReady: badges, rings, pods without news.
    void norWhenANodeIsLost_data() { looks(); }
    void norWhenANodeIsLost() {
        if (!lost_) {
            app::Session& session = stage_.session();
            session.act(cluster::PowerOff{"worker-4"});
            session.seek(session.latest()->frame.picture->now + sim::seconds(80));
            QTRY_VERIFY_WITH_TIMEOUT(!session.latest()->frame.picture->machine("worker-4")->ready,
                                     waitMs);
            session.pause();
            lost_ = true;
        }
        check();
    }

    // Five members, on the control plane or on machines of their own: smaller cards in two rows.
    // Three of them go dark, and what waits and what is broken is written between the rows.
    void norWithFiveMembers_data() {
        QTest::addColumn<int>("etcd");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        for (const int etcd : {0, 5})
            for (const QSize size : {QSize(1366, 768)})
                for (const char* language : {"en", "es"})
                    QTest::addRow("%s %d %s", etcd > 0 ? "external" : "stacked", size.width(),
                                  language)
                        << etcd << size << QString::fromLatin1(language);
    }
    void norWithFiveMembers() {
        QFETCH(int, etcd);
        QFETCH(QSize, size);
        QFETCH(QString, language);
        wrong_.clear();
        app::Session& session = stage_.session();
        const std::size_t members = 5;
        const std::string dark = etcd > 0 ? "etcd-" : "control-plane-";
        stage_.preferences().setLanguage(language);
        session.openNew(cluster::makeTopology(etcd > 0 ? 3 : 5, 4, etcd));
        QTRY_COMPARE_WITH_TIMEOUT(stage_.picture().etcdMembers, members, waitMs);
        passTo(sim::seconds(40));
        stage_.window().resize(size);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.window().size(), size, waitMs);
        stage_.canvas()->fit();
        stage_.settle();
        checkRail(members);
        for (const char* number : {"1", "3", "4"}) session.act(cluster::PowerOff{dark + number});
        if (etcd > 0) session.act(cluster::PowerOff{"control-plane-1"});
        QTRY_COMPARE_WITH_TIMEOUT(stage_.picture().faults.size(), etcd > 0 ? 4U : 3U, waitMs);
        passTo(sim::seconds(49));
        stage_.settle();
        checkRail(members);
        checkCanvas();
        QVERIFY2(wrong_.isEmpty(), qPrintable("\n  " + wrong_.join("\n  ")));
    }

    // Every tab of the inspector for every kind of part, and every form that a menu opens.
    void norAreTabsAndForms_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "es"})
            QTest::addRow("%s", language) << QString::fromLatin1(language);
    }
    void norAreTabsAndForms() {
        QFETCH(QString, language);
        wrong_.clear();
        stage_.preferences().setLanguage(language);
        stage_.window().resize(1366, 768);
        stage_.settle();
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        auto* tabs = inspector->findChild<QTabWidget*>();
        int forms = 0;
        for (const views::Part& part : onePartOfEachKind()) {
            stage_.canvas()->select({part});
            inspector->show();
            stage_.settle();
            for (int i = 0; i < tabs->count(); ++i) {
                if (!tabs->isTabVisible(i)) continue;
                tabs->setCurrentIndex(i);
                stage_.settle();
                checkPanels();
            }
            tabs->setCurrentIndex(0);
            forms += checkForms(part);
        }
        forms += checkForms({});
        QVERIFY2(forms > 12, qPrintable(QString::number(forms)));
        inspector->hide();
        stage_.canvas()->select({});
        QVERIFY2(wrong_.isEmpty(), qPrintable("\n  " + wrong_.join("\n  ")));
    }

    // What lessons ask stands in the strip of captions, on a small and on a very small screen.
    void norAreQuestions_data() {
        QTest::addColumn<int>("width");
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("presenting");
        for (const char* language : {"en", "es"}) {
            const QString name = QString::fromLatin1(language);
            for (const int width : {1366, 800})
                QTest::addRow("%d %s", width, language) << width << name << false;
            QTest::addRow("presenting %s", language) << 1366 << name << true;
        }
    }
    void norAreQuestions() {
        QFETCH(int, width);
        QFETCH(QString, language);
        QFETCH(bool, presenting);
        wrong_.clear();
        stage_.preferences().setLanguage(language);
        views::applyPanelLook(views::Theme::Light, 1, presenting);
        const auto restore = qScopeGuard([] { views::applyPanelLook(views::Theme::Light); });
        QWidget strip;
        strip.resize(width, presenting ? 66 : 50);
        views::QuestionBar bar(&strip);
        strip.show();
        QVERIFY(QTest::qWaitForWindowExposed(&strip, waitMs));
        int asked = 0;
        for (const std::string& name : app::welcomeLessons()) {
            const auto lesson = app::loadLesson(name);
            QVERIFY(lesson.ok());
            for (const lessons::ScriptBeat& beat : lesson->beats) {
                if (!beat.question) continue;
                QVector<views::LessonAnswer> answers;
                for (const auto& answer : beat.question->answers)
                    answers.append({views::inLanguage(answer.text), {}});
                bar.setAnswers(answers);
                stage_.settle();
                checkTexts(&strip);
                ++asked;
            }
        }
        QVERIFY(asked >= 6);
        QVERIFY2(wrong_.isEmpty(), qPrintable("\n  " + wrong_.join("\n  ")));
    }

private:
    QVector<views::Part> onePartOfEachKind() const {
        QVector<views::Part> out;
        for (const views::Part& part : stage_.canvas()->parts()) {
            const bool known = std::any_of(out.begin(), out.end(), [&](const views::Part& other) {
                return other.kind == part.kind && other.process == part.process &&
                       other.machine.left(3) == part.machine.left(3);
            });
            if (!known) out.append(part);
        }
        return out;
    }
    // Whatever asks ends with dots; how many forms came.
    int checkForms(const views::Part& part) {
        auto* acts = stage_.window().findChild<app::Acts*>();
        const QPoint at = stage_.window().mapToGlobal(QPoint(400, 300));
        QMenu menu;
        acts->fillMenu(menu, part, at);
        int opened = 0;
        QList<QAction*> actions = menu.actions();
        while (!actions.isEmpty()) {
            QAction* action = actions.takeFirst();
            if (QMenu* submenu = action->menu()) {
                Q_EMIT submenu->aboutToShow();
                actions << submenu->actions();
            }
            const QString name = action->text().section(QLatin1Char('\t'), 0, 0);
            if (!name.endsWith(QStringLiteral("…")) || !action->isEnabled()) continue;
            QTimer boxes; // with a loop of their own
            connect(&boxes, &QTimer::timeout, this, [&] {
                if (QWidget* box = QApplication::activeModalWidget()) {
                    if (!qobject_cast<QFileDialog*>(box)) checkTexts(box);
                    box->close();
                }
            });
            boxes.start(50);
            action->trigger();
            stage_.settle();
            for (QWidget* top : QApplication::topLevelWidgets()) {
                if (!top->isVisible() || !qobject_cast<app::Popover*>(top)) continue;
                ++opened;
                checkTexts(top);
                top->close();
            }
            QTest::keyClick(stage_.canvas(), Qt::Key_Escape); // a cut that was begun
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        return opened;
    }

    void looks() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("dark");
        for (const QSize size : {QSize(1366, 768), QSize(1920, 1080)}) {
            QTest::addRow("%d en light", size.width()) << size << "en" << false;
            QTest::addRow("%d es dark", size.width()) << size << "es" << true;
        }
    }
    void check() {
        QFETCH(QSize, size);
        QFETCH(QString, language);
        QFETCH(bool, dark);
        wrong_.clear();
        stage_.preferences().setLanguage(language);
        // As a person chooses it.
        const QStringList names =
            dark ? QStringList{"Dark", "Oscuro"} : QStringList{"Light", "Claro"};
        for (QAction* action : stage_.window().findChildren<QAction*>())
            if (names.contains(action->text())) action->trigger();
        QCOMPARE(stage_.canvas()->theme(), dark ? views::Theme::Dark : views::Theme::Light);
        stage_.window().showNormal();
        stage_.window().resize(size);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.window().size(), size, waitMs);
        stage_.settle();
        for (const char* selected : {"", "worker-1"}) {
            views::Part part;
            if (*selected)
                part = {.kind = views::Part::Kind::Machine,
                        .machine = QString::fromLatin1(selected)};
            stage_.canvas()->select(part ? QVector<views::Part>{part} : QVector<views::Part>{});
            stage_.settle();
            checkPanels();
            checkCanvas();
        }
        stage_.canvas()->select({});
        // Beside an open dock the picture is small.
        for (QToolButton* opener :
             stage_.window().findChildren<QToolButton*>(QStringLiteral("opener"))) {
            opener->setChecked(true);
            stage_.settle();
            checkPanels();
            checkCanvas();
        }
        stage_.window().dock()->close();
        stage_.trigger("expose");
        checkOpened("Expose");
        stage_.trigger("customWorker");
        checkOpened("Add a worker");
        stage_.canvas()->setFocusedPart({});
        checkKey(Qt::Key_F2); // the branch's name
        checkKey(Qt::Key_F1); // the sheet of keys
        stage_.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&stage_.window(), waitMs));
        QTest::keyClick(stage_.canvas(), Qt::Key_Comma, Qt::ControlModifier);
        auto* preferences = stage_.window().findChild<app::PreferencesDialog*>();
        QVERIFY(preferences);
        QTRY_VERIFY_WITH_TIMEOUT(preferences->isVisible(), waitMs);
        checkTexts(preferences);
        preferences->close();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QVERIFY2(wrong_.isEmpty(), qPrintable("\n  " + wrong_.join("\n  ")));
    }
};

MAQUETA_TEST(LabelsTest)
#include "labels_test.moc"
