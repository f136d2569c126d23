// The window on a real X display, worked with a real pointer and real keys: a worker is dragged
// from the palette to the canvas, the leader of etcd loses its power by a click on its switch,
// undo takes that back, the timeline is scrubbed. What happened is read from the saved document.
// The pointer also rests on parts, Space follows a drop, and a Spanish keyboard types accents.
//
// Needs Xvfb and xdotool; without them it is skipped, and says so.
#include "app/storage/document_file.h"
#include "app/window/main_window.h"
#include "document/document.h"
#include "test_program.h"
#include "views/glossary/glossary.h"
#include "views/style/fonts.h"
#include "views/terminal/shell_view.h"
#include "window/real_display.h"
#include "window/window_stage.h"

#include <QApplication>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolTip>

#include <memory>

using namespace maqueta;

namespace {

using tests::waitMs;
using tests::hand::click;
using tests::hand::pointTo;
using tests::hand::xdotool;

constexpr int hastyClicks = 12;

} // namespace

class RealWindowTest : public QObject {
    Q_OBJECT

private:
    QTemporaryDir home_;
    std::unique_ptr<app::Preferences> preferences_;
    std::unique_ptr<app::MainWindow> window_;

    void drag(QPoint from, QPoint to) {
        tests::hand::drag(from, to);
        settle();
    }
    void settle() { tests::settle(window_->session()); }
    const cluster::Picture& picture() const { return *window_->session().latest()->frame.picture; }
    QPoint global(QPointF scene) const {
        return window_->canvas()->viewport()->mapToGlobal(window_->canvas()->mapFromScene(scene));
    }
    QString leader() const {
        const auto& now = picture();
        if (now.etcdLeader < 0) return {};
        const auto& process = now.processes[static_cast<std::size_t>(now.etcdLeader)];
        return QString::fromStdString(now.machines[process.machine].spec.name);
    }
    // What the journal of the saved document says was done.
    QStringList saved() {
        const QString path = home_.filePath(QStringLiteral("work.maqueta"));
        bool written = false;
        const auto connection = connect(&window_->session(), &app::Session::saved, this,
                                        [&](const QString&) { written = true; });
        window_->session().save(path);
        [&] { QTRY_VERIFY_WITH_TIMEOUT(written, waitMs); }();
        disconnect(connection);
        QStringList acts;
        const auto document = app::loadDocument(path.toStdString());
        if (document)
            for (const history::Act* act : document->journal.path())
                acts << QString::fromStdString(cluster::describe(act->what));
        return acts;
    }

    QPoint centreOf(const views::Part& part) const {
        return global(window_->canvas()->boxOf(part).center());
    }
    QPoint switchOf(const QString& machine) const {
        const views::CanvasView& canvas = *window_->canvas();
        return canvas.viewport()->mapToGlobal(tests::powerSwitchOf(canvas, machine));
    }
    views::Part firstPodOf(const std::string& workload) const {
        for (const cluster::PodPicture& pod : picture().pods)
            if (pod.workload == workload) return views::objectPart("Pod", pod.ns, pod.name);
        return {};
    }
    static QString tipShown() {
        return QToolTip::isVisible()
                   ? QTextDocumentFragment::fromHtml(QToolTip::text()).toPlainText()
                   : QString();
    }
    bool playing() const { return window_->session().latest()->playing; }

private Q_SLOTS:
    void initTestCase() {
        if (!tests::displayRuns) return;
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
        preferences_ = std::make_unique<app::Preferences>();
        preferences_->setLanguage("en");
        window_ = std::make_unique<app::MainWindow>(*preferences_, QString());
        window_->showNormal();
        window_->setGeometry(0, 0, 1366, 768);
        QVERIFY(QTest::qWaitForWindowExposed(window_.get(), waitMs));
        xdotool({"windowfocus", QString::number(window_->winId())});
        QTRY_VERIFY_WITH_TIMEOUT(window_->canvas()->parts().size() > 30, waitMs);
        settle();
    }
    void init() {
        if (!tests::displayRuns) QSKIP("Xvfb or xdotool is missing: the real window was not tried");
    }
    void cleanupTestCase() { window_.reset(); }

    void aPointerThatRestsIsToldWhatIsThere() {
        using Kind = views::Part::Kind;
        const views::Part etcd{.kind = Kind::Process,
                               .machine = "control-plane-2",
                               .process = cluster::ProcessKind::Etcd};
        for (const views::Part& part : {firstPodOf("web"), etcd}) {
            const QString says = views::explained(part, picture());
            QVERIFY(!says.isEmpty());
            pointTo(centreOf(part));
            // The state of a pod stands before what it is.
            QTRY_VERIFY_WITH_TIMEOUT(tipShown().endsWith(says), waitMs);
        }
        pointTo(switchOf("worker-1"));
        QTRY_COMPARE_WITH_TIMEOUT(tipShown(), "A click cuts the power of worker-1.", waitMs);
        pointTo(window_->canvas()->viewport()->mapToGlobal(QPoint(4, 4)));
        QTRY_VERIFY_WITH_TIMEOUT(!QToolTip::isVisible(), waitMs);
    }

    void aWorkerIsDraggedFromThePaletteToTheCanvas() {
        const QRect item = window_->palette()->reveal("worker");
        QVERIFY(!item.isEmpty());
        drag(window_->palette()->viewport()->mapToGlobal(item.center()),
             window_->canvas()->viewport()->mapToGlobal(QPoint(40, 300)));
        QTRY_VERIFY_WITH_TIMEOUT(picture().machine("worker-5") != nullptr, waitMs);
        QCOMPARE(saved().size(), 3); // the shop, its visitors, and this
        QVERIFY(saved().back().contains("worker"));
    }

    // A heading is nothing to drag, whatever was dragged before it.
    void aHeadingOfThePaletteIsNotDragged() {
        const QRect worker = window_->palette()->reveal("worker");
        const auto global = [&](QPoint p) {
            return window_->palette()->viewport()->mapToGlobal(p);
        };
        const QPoint ground = window_->canvas()->viewport()->mapToGlobal(QPoint(20, 300));
        drag(global(worker.center()), ground);
        QTRY_VERIFY_WITH_TIMEOUT(picture().machine("worker-6") != nullptr, waitMs);
        drag(global(worker.center() - QPoint(0, worker.height())), ground);
        // The key comes after the drag. Had that added a worker, undo would take that one back.
        xdotool({"key", "ctrl+z"});
        QTRY_VERIFY_WITH_TIMEOUT(picture().machine("worker-6") == nullptr, waitMs);
        QVERIFY(picture().machine("worker-7") == nullptr);
    }

    void aClickOnItsSwitchCutsTheLeadersPowerAndAnotherIsElected() {
        const QString before = leader();
        QVERIFY(!before.isEmpty());
        click(switchOf(before));
        QTRY_VERIFY_WITH_TIMEOUT(!picture().machine(before.toStdString())->on, waitMs);
        QVERIFY(saved().back().contains("cut the power of " + before));
        window_->session().play();
        QTRY_VERIFY_WITH_TIMEOUT(!leader().isEmpty() && leader() != before, waitMs);
    }

    void undoTakesItBack() {
        const QStringList done = saved();
        xdotool({"key", "ctrl+z"});
        QTRY_COMPARE_WITH_TIMEOUT(saved(), done.mid(0, done.size() - 1), waitMs);
        for (const auto& machine : picture().machines) QVERIFY(machine.on);
        xdotool({"key", "ctrl+shift+z"});
        QTRY_COMPARE_WITH_TIMEOUT(saved(), done, waitMs);
    }

    // Behind a late frame, press, release and the way of the pointer elsewhere come together. The
    // window stands still while the tool works, so that they always do.
    void aClickCountsWhenThePointerGoesOnAtOnce() {
        window_->session().play();
        for (int i = 0; i < hastyClicks; ++i) {
            settle(); // A switch does what the picture shows.
            const std::size_t acts = window_->session().latest()->edits.size();
            const QPoint at = switchOf("worker-1");
            const QString steps("mousemove %1 %2 click 1 mousemove_relative -- 300 -150");
            QCOMPARE(QProcess::execute("xdotool", steps.arg(at.x()).arg(at.y()).split(' ')), 0);
            QTRY_COMPARE_WITH_TIMEOUT(window_->session().latest()->edits.size(), acts + 1, waitMs);
        }
    }

    void theTimelineIsScrubbed() {
        window_->session().pause();
        settle();
        const sim::Time newest = picture().now;
        const auto moment = window_->session().latest();
        const auto at = [&](double movie) {
            views::TimelineBar* bar = window_->timeline();
            return bar->mapToGlobal(QPoint(bar->xOf(movie), 23));
        };
        drag(at(moment->frame.movieMs), at(moment->shown / 2));
        QTRY_VERIFY_WITH_TIMEOUT(picture().now < newest, waitMs);
        const auto seen = [&] { return window_->session().latest()->frame.movieMs; };
        QTRY_VERIFY2_WITH_TIMEOUT(std::abs(seen() - moment->shown / 2) < moment->shown * 0.05,
                                  qPrintable(QString("%1 of %2").arg(seen()).arg(moment->shown)),
                                  waitMs);
        // The saved cursor is where the picture stands.
        saved();
        const auto document =
            app::loadDocument(home_.filePath(QStringLiteral("work.maqueta")).toStdString());
        QVERIFY(document);
        QCOMPARE(document->cursor, picture().now);
    }

    void aDropOpensNoFormAndSpacePauses() {
        window_->session().openDefault();
        QTRY_VERIFY_WITH_TIMEOUT(playing() && !picture().machine("worker-5"), waitMs);
        settle();
        drag(window_->palette()->viewport()->mapToGlobal(
                 window_->palette()->reveal("deployment").center()),
             window_->canvas()->viewport()->mapToGlobal(QPoint(40, 300)));
        QTRY_COMPARE_WITH_TIMEOUT(window_->session().latest()->edits.size(), 1U, waitMs);
        settle();
        QVERIFY(window_->dock()->isHidden());
        QVERIFY(playing());
        xdotool({"key", "space"});
        QTRY_VERIFY_WITH_TIMEOUT(!playing(), waitMs);
    }

    void spacePlaysAfterAPanelIsClosed() {
        auto* dock = window_->findChild<app::DockPages*>();
        const QToolButton* opener = dock->openers().constLast(); // It opens the terminal.
        click(opener->mapToGlobal(opener->rect().center()));
        QTRY_VERIFY_WITH_TIMEOUT(dock->isAncestorOf(QApplication::focusWidget()), waitMs);
        click(opener->mapToGlobal(opener->rect().center()));
        QTRY_VERIFY_WITH_TIMEOUT(dock->isHidden(), waitMs);
        for (const bool plays : {!playing(), playing()}) {
            xdotool({"key", "space"});
            QTRY_COMPARE_WITH_TIMEOUT(playing(), plays, waitMs);
        }
    }

    void escapeClosesAFollowedRequest() {
        const auto drawn = [&] {
            return !window_->canvas()->currentFrame().picture->request.empty();
        };
        window_->session().act(
            cluster::SendRequest{.pod = {}, .workload = "web", .to = "http://api"});
        QTRY_VERIFY_WITH_TIMEOUT(drawn(), waitMs);
        settle();

        xdotool({"key", "Escape"});
        QTRY_VERIFY_WITH_TIMEOUT(!drawn(), waitMs);
        const sim::Time later = picture().now + sim::seconds(20);
        window_->session().seek(later);
        QTRY_VERIFY_WITH_TIMEOUT(picture().now >= later, waitMs);
        QVERIFY(picture().request.empty());
    }

    void deadKeysTypeInTheTerminal() {
        if (QProcess::execute("setxkbmap", {"es"}) != 0)
            QSKIP("setxkbmap is missing: dead keys were not tried");
        views::ShellView shell;
        QByteArray typed;
        connect(&shell, &views::ShellView::answered, this,
                [&](const QByteArray& bytes) { typed += bytes; });
        shell.show();
        QVERIFY(QTest::qWaitForWindowExposed(&shell, waitMs));
        xdotool({"windowfocus", QString::number(shell.winId())});
        QTRY_VERIFY_WITH_TIMEOUT(shell.hasFocus(), waitMs);
        xdotool({"key", "--delay", "50", "m", "dead_acute", "a", "s", "dead_circumflex", "space",
                 "dead_grave", "space", "dead_diaeresis", "u", "ntilde"});
        QTRY_COMPARE_WITH_TIMEOUT(QString::fromUtf8(typed), QString("más^`üñ"), waitMs);
        // The program gets the function keys that the window has no use for.
        typed.clear();
        xdotool({"key", "--delay", "50", "F6", "F5"});
        QTRY_COMPARE_WITH_TIMEOUT(typed, QByteArray("\x1b[15~"), waitMs);
    }
};

static int runRealWindow(int argc, char** argv) {
    return tests::runOnADisplay<RealWindowTest>(argc, argv);
}

MAQUETA_TEST_MAIN(runRealWindow)
#include "real_window_test.moc"
