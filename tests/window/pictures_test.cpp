// The manual's pictures of the window show it as it is, within a tolerance. window/whole_pictures
// judges what a picture says.
//
// They are renewed by running the test with UPDATE_GOLDEN=1, which still fails, so that the new
// ones are looked at before they are committed. The fonts are pinned: Inter and JetBrains Mono
// (packaging/setup.sh); without them nothing is compared.
#include "app/bench/made_cluster.h"
#include "app/course/lesson_file.h"
#include "app/storage/document_file.h"
#include "app/window/course/results/results_connections.h"
#include "dump/import.h"
#include "lessons/exercise/start.h"
#include "test_program.h"
#include "views/lessons/results/results_page.h"
#include "views/style/fonts.h"
#include "views/terminal/shell_view.h"
#include "views/whatif/whatif_panel.h"
#include "window/window_stage.h"

#include <QStandardPaths>

#include <QApplication>
#include <QDir>
#include <QFontInfo>
#include <QPainter>
#include <QRawFont>

#include <algorithm>
#include <cmath>

using namespace maqueta;
using tests::waitMs;

namespace {

constexpr int farApart = 48;        // of 255, in a channel: another colour
constexpr double mayDiffer = 0.006; // of all pixels: edges of letters on other machines
constexpr int tileSize = 24;
constexpr double mayDifferInTile = 0.2;
constexpr int goldenWidth = 640;

// The pictures were made with Debian 12's Inter. Later versions make words a little wider, which
// moves what stands beside them by a pixel of the reduced picture.
bool hasInterOfThePictures() {
    const QByteArray revision = QRawFont::fromFont(views::textFont(13)).fontTable("head").mid(4, 4);
    return revision.toHex() == "000304dd";
}

struct Difference {
    double whole = 1; // the part of pixels that are clearly others
    double tile = 1;  // the same of the tile where it is largest: a word that came or went
};

// Whether the picture has that colour at the place, or within `reach` pixels of it.
bool hasNear(const QImage& picture, QPoint at, int reach, QRgb p) {
    const QRect around = QRect(at, at).adjusted(-reach, -reach, reach, reach) & picture.rect();
    for (int y = around.top(); y <= around.bottom(); ++y)
        for (int x = around.left(); x <= around.right(); ++x)
            if (const QRgb q = picture.pixel(x, y); std::abs(qRed(p) - qRed(q)) <= farApart &&
                                                    std::abs(qGreen(p) - qGreen(q)) <= farApart &&
                                                    std::abs(qBlue(p) - qBlue(q)) <= farApart)
                return true;
    return false;
}

Difference apart(const QImage& a, const QImage& b) {
    if (a.size() != b.size()) return {};
    const int reach = hasInterOfThePictures() ? 0 : 1;
    const auto isOther = [&](int x, int y) {
        return !hasNear(a, {x, y}, reach, b.pixel(x, y)) ||
               !hasNear(b, {x, y}, reach, a.pixel(x, y));
    };
    int all = 0, most = 0;
    for (int top = 0; top < a.height(); top += tileSize)
        for (int left = 0; left < a.width(); left += tileSize) {
            int other = 0;
            for (int y = top; y < std::min(top + tileSize, a.height()); ++y)
                for (int x = left; x < std::min(left + tileSize, a.width()); ++x)
                    other += isOther(x, y);
            all += other;
            most = std::max(most, other);
        }
    return {double(all) / (double(a.width()) * a.height()), double(most) / (tileSize * tileSize)};
}

// Few colours make a small file.
QImage small(const QImage& seen) {
    return seen.scaledToWidth(goldenWidth, Qt::SmoothTransformation)
        .convertToFormat(QImage::Format_RGB16)
        .convertToFormat(QImage::Format_RGB32);
}

} // namespace

class PicturesTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    app::Session& session() const { return stage_.session(); }
    const app::Moment& now() const { return stage_.now(); }
    void goTo(sim::Time at) { stage_.goTo(at); }
    QImage picture(QSize size, const QString& language, bool dark) {
        stage_.preferences().setLanguage(language);
        // As a person chooses it.
        const QStringList names =
            dark ? QStringList{"Dark", "Oscuro"} : QStringList{"Light", "Claro"};
        for (QAction* action : stage_.window().findChildren<QAction*>())
            if (names.contains(action->text())) action->trigger();
        stage_.window().showNormal();
        stage_.window().resize(size);
        [&] { QTRY_COMPARE_WITH_TIMEOUT(stage_.window().size(), size, waitMs); }();
        stage_.canvas()->fit();
        stage_.canvas()->setFocus();
        stage_.settle();
        [&] {
            QCOMPARE(stage_.canvas()->theme(), dark ? views::Theme::Dark : views::Theme::Light);
        }();
        return stage_.window().grab().toImage().convertToFormat(QImage::Format_RGB32);
    }

    void showWhyOfAPod() {
        const auto parts = stage_.canvas()->parts();
        const auto pod = std::find_if(parts.begin(), parts.end(), [](const views::Part& part) {
            return part.kind == views::Part::Kind::Pod && part.object.name.startsWith(u"api-");
        });
        QVERIFY(pod != parts.end());
        stage_.canvas()->select({*pod});
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        inspector->show();
        stage_.settle();
        auto* tabs = inspector->findChild<QTabWidget*>();
        tabs->setCurrentIndex(1);
        QCOMPARE(tabs->tabText(1), QStringLiteral("Why?"));
    }
    void showAnElection() {
        const cluster::Picture& before = stage_.picture();
        const auto& leader = before.processes[std::size_t(before.etcdLeader)];
        session().act(cluster::PowerOff{before.machines[leader.machine].spec.name});
        QTRY_VERIFY_WITH_TIMEOUT(!now().edits.empty(), waitMs);
        goTo(sim::Time{} + sim::seconds(120));
        const auto beats = now().beats;
        const auto vote = std::find_if(beats->rbegin(), beats->rend(), [](const cluster::Beat& b) {
            return b.kind == cluster::BeatKind::ElectionStarted;
        });
        QVERIFY(vote != beats->rend());
        goTo(vote->at);
    }
    void showTheApplication() {
        stage_.window().registry().action("application")->trigger();
        stage_.settle();
        stage_.canvas()->select({views::objectPart("Deployment", "default", "web")});
        stage_.window().registry().action("editObject")->trigger();
        stage_.settle(); // The form takes the focus when its object has come.
    }
    void showAnExercise() {
        session().openLesson(QStringLiteral("empty-a-worker"));
        session().change(&app::LessonRun::skipToTurn);
        session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(now().exercise && !now().playing, waitMs);
        goTo(sim::Time{} + sim::seconds(80));
        session().act(cluster::Drain{"worker-2"});
        session().change(&app::LessonRun::openHint);
        session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!now().edits.empty(), waitMs);
        goTo(sim::Time{} + sim::seconds(100));
    }
    void showAQuestion() {
        stage_.key(Qt::Key_F11);
        session().openLesson(QStringLiteral("tour-network"));
        QTRY_VERIFY_WITH_TIMEOUT(now().lesson.id == "tour-network", waitMs);
        stage_.settle(); // A slow opening shows a modal box, which blocks the keys until it closes.
        while (now().lesson.answers.isEmpty() && !QTest::currentTestFailed()) {
            const int step = now().frame.caption.beat;
            stage_.key(Qt::Key_PageDown);
            QTRY_VERIFY_WITH_TIMEOUT(
                now().rests && (now().frame.caption.beat > step || !now().lesson.answers.isEmpty()),
                waitMs);
        }
    }
    void showTheResults() {
        const auto lesson = app::loadLesson("highly-available");
        const auto start = lessons::startOf(*lesson);
        const QString folder = stage_.folder() + "/class";
        for (const int seat : {1, 2, 3, 4}) {
            lessons::Solution work = lesson->exercise.value_or(lessons::Exercise{})
                                         .solution.value_or(lessons::Solution{});
            if (seat > 2) work.acts.resize(std::size_t(4 - seat));
            const QString own = folder + QString("/Seat %1_%1_assignsubmission_file").arg(seat);
            const auto made = lessons::attempt(*lesson, *start, work,
                                               "Seat " + std::to_string(seat == 2 ? 1 : seat));
            QVERIFY(QDir().mkpath(own) &&
                    app::saveDocument(made->handIn, own.toStdString() + "/a.maqueta"));
        }
        stage_.window().findChild<app::ResultsConnections*>()->open({folder});
        const auto* page = stage_.window().findChild<views::ResultsPage*>();
        QTRY_VERIFY_WITH_TIMEOUT(
            page->shownGrade() && page->findChild<QWidget*>("resultsNotice")->isHidden(), waitMs);
    }
    void showARecording() {
        stage_.trigger("record");
        const auto isChecked = [](const QAbstractButton* outcome) {
            return outcome->text().startsWith("Check: ") && outcome->text() != "Check: running";
        };
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::any_of(stage_.window().findChildren<QAbstractButton*>(), isChecked),
            waitMs);
    }
    void showTheTerminal() {
        auto* page = stage_.window().findChild<QWidget*>("terminal");
        auto* terminal = page->findChild<views::ShellView*>();
        stage_.window().dock()->open(page);
        // The column of ages follows the computer's clock.
        QTest::keyClicks(terminal, "kubectl get deployments | cut -c 1-38");
        QTest::keyClick(terminal, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(
            terminal->text().contains("READY") && terminal->text().trimmed().endsWith('#'), waitMs);
    }
    void showALostZone() {
        const auto document =
            dump::importDump({.objects = app::madeCluster(120, 2500)}, {.source = "dump.json"});
        const QString path = stage_.folder() + "/production.maqueta";
        QVERIFY(document && app::saveDocument(*document, path.toStdString()));
        session().open(path);
        QTRY_VERIFY_WITH_TIMEOUT(now().origin, waitMs);
        stage_.settle();
        stage_.trigger("weakSpots");
        QTRY_VERIFY_WITH_TIMEOUT(now().whatIf->spots, waitMs);
        stage_.trigger("whatIfLost");
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activePopupWidget(), waitMs);
        auto* line = QApplication::activePopupWidget()->findChild<QLineEdit*>();
        QTest::keyClicks(line, "zone b");
        QTest::keyClick(line, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(now().whatIf->afterwards && !now().run && !now().whatIf->fitting &&
                                     stage_.picture().now == now().whatIf->answer->ended,
                                 waitMs);
    }
    // The numbers that window.md explains.
    static void number(QImage& window) {
        QPainter painter(&window);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setFont(views::textFont(20, views::semiBold));
        painter.setBrush(QColor(0x7a, 0x1f, 0xa2));
        painter.setPen(QPen(Qt::white, 2));
        int count = 0;
        for (const QPoint centre : {QPoint(490, 23), QPoint(165, 72), QPoint(1010, 305),
                                    QPoint(165, 535), QPoint(1150, 690), QPoint(1052, 738)}) {
            const QRect box(centre - QPoint(17, 17), QSize(34, 34));
            painter.drawEllipse(box);
            painter.drawText(box, Qt::AlignCenter, QString::number(++count));
        }
    }
    // With UPDATE_GOLDEN set, it writes the file instead.
    static void compare(const std::function<QImage()>& take, const QString& path) {
        QImage seen = take();
        if (qEnvironmentVariableIsSet("UPDATE_GOLDEN")) {
            QVERIFY(seen.save(path, "PNG", 0));
            QFAIL("the picture was rewritten: look at it before it is committed");
        }
        const QImage golden(path);
        QVERIFY2(!golden.isNull(), "there is none yet: UPDATE_GOLDEN=1 makes it");
        const auto reduced = [](const QImage& image) {
            return small(image.convertToFormat(QImage::Format_RGB32));
        };
        Difference difference;
        // Qt lays out a resized window in several rounds of events, and tells of no last one.
        const bool same = QTest::qWaitFor([&] {
            difference = apart(reduced(seen), reduced(golden));
            if (difference.whole <= mayDiffer && difference.tile <= mayDifferInTile) return true;
            seen = take();
            return false;
        });
        const QString beside =
            tests::binaryPath("tests/%1-seen.png").arg(QFileInfo(path).baseName());
        if (!same) seen.save(beside);
        QVERIFY2(same, qPrintable(QStringLiteral("%1 % of the pixels differ, %2 % of one tile; "
                                                 "what was seen is in %3")
                                      .arg(100 * difference.whole, 0, 'f', 2)
                                      .arg(100 * difference.tile, 0, 'f', 0)
                                      .arg(beside)));
    }

private Q_SLOTS:
    void initTestCase() {
        if (QFontInfo(views::textFont(13)).family() != QLatin1String("Inter") ||
            QFontInfo(views::monoFont(13)).family() != QLatin1String("JetBrains Mono"))
            QSKIP("the pictures were made with Inter and JetBrains Mono");
        QApplication::setStyle("Fusion");
        // The inspector opens this long after a selection, which must not happen in a slow run.
        QApplication::setDoubleClickInterval(3'600'000);
        QApplication::setFont(views::textFont(13));
        stage_.open({.motion = app::MotionChoice::Full});
        // Beyond everything that may have been shown before the pause.
        goTo(sim::Time{} + sim::seconds(90));
    }
    void cleanupTestCase() { stage_.close(); }

    // packaging/screenshots.sh runs this with UPDATE_GOLDEN set.
    void theManualShowsTheWindowAsItIs_data() {
        QTest::addColumn<QString>("name");
        for (const char* name :
             {"window", "window-es", "why", "election", "application", "exercise", "exercise-es",
              "lesson", "results", "recording", "terminal", "own-cluster"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }
    void theManualShowsTheWindowAsItIs() {
        QFETCH(QString, name);
        stage_.close();
        const QString language = name.endsWith("-es") ? "es" : "en";
        stage_.open({.language = language, .motion = app::MotionChoice::Full});
        goTo(sim::Time{} + sim::seconds(90));
        if (name == "why") showWhyOfAPod();
        if (name == "election") showAnElection();
        if (name == "application") showTheApplication();
        if (name.startsWith("exercise")) showAnExercise();
        if (name == "lesson") showAQuestion();
        if (name == "results") showTheResults();
        if (name == "recording") showARecording();
        if (name == "terminal" && QStandardPaths::findExecutable("kubectl").isEmpty())
            QSKIP("there is no kubectl");
        if (name == "terminal") showTheTerminal();
        if (name == "own-cluster") showALostZone();
        const bool large = name == "application" || name == "own-cluster";
        const auto take = [&] {
            QImage seen =
                picture(large ? QSize(1600, 1000) : QSize(1366, 768), language, name == "election");
            if (name.startsWith("window")) number(seen);
            return seen;
        };
        compare(take, tests::sourcePath("resources/manual/pictures/%1.png").arg(name));
    }

    void anotherPictureIsNoticed() {
        const auto reduced = [](const char* name) {
            return small(QImage(tests::sourcePath("resources/manual/pictures/%1.png").arg(name))
                             .convertToFormat(QImage::Format_RGB32));
        };
        QCOMPARE(apart(reduced("window"), reduced("window")).whole, 0.0);
        QVERIFY(apart(reduced("window"), reduced("window-es")).whole > mayDiffer);
    }
};

MAQUETA_TEST(PicturesTest)
#include "pictures_test.moc"
