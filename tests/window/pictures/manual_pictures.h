// The manual's pictures show the window as it is, within a tolerance. window/whole_pictures judges
// what a picture says.
//
// packaging/screenshots.sh renews them: it runs these tests with UPDATE_GOLDEN=1. They then still
// fail, so that the new ones are looked at before they are committed. Without the fonts Inter and
// JetBrains Mono nothing is compared.
#pragma once

#include "app/window/course/browser/path_sorter.h"
#include "window/buttons.h"
#include "window/editing/figure_desk.h"
#include "window/laptop_screen.h"
#include "window/pictures/picture_difference.h"

#include <QFontInfo>
#include <QPainter>

namespace maqueta::tests {

class ManualPictures : public QObject {
protected:
    using Take = std::function<QImage()>;
    using Page = app::DockPages::Page;

    // A test calls these two from its slots initTestCase() and cleanup().
    void prepareAll() {
        if (QFontInfo(views::textFont(13)).family() != QLatin1String("Inter") ||
            QFontInfo(views::monoFont(13)).family() != QLatin1String("JetBrains Mono"))
            QSKIP("the pictures were made with Inter and JetBrains Mono");

        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
        QApplication::setCursorFlashTime(0);
        // The inspector opens this long after a selection, which must not happen in a slow run.
        QApplication::setDoubleClickInterval(3'600'000);
    }
    void finishOne() {
        while (QWidget* popup = QApplication::activePopupWidget()) popup->close();
        stage_.close();
        presents_ = false;
        stage_.preferences().settings().clear();
        if (!rewritten_.isEmpty())
            QFAIL(qPrintable("was rewritten: " + std::exchange(rewritten_, {}).join(", ")));
    }

    // A row for each language, with the ending of its pictures' names.
    static void addLanguages() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("ending");
        QTest::newRow("English") << "en"
                                 << "";
        QTest::newRow("Spanish") << "es"
                                 << "-es";
    }

    // The shop, beyond everything that may have been shown before the pause.
    void openShop(WindowStage::Options options = {}) {
        options.motion = app::MotionChoice::Full;
        stage_.open(options);
        stage_.goTo(sim::Time{} + sim::seconds(90));
    }
    // An entry of File > New.
    void openNew(std::string_view action, const WindowStage::Options& options = {}) {
        openShop(options);
        stage_.trigger(action);
        stage_.settle();
        stage_.session().pause();
        stage_.settle();
        stage_.goTo(sim::Time{} + sim::seconds(90));
    }
    void openPaths(const QStringList& paths) {
        Q_EMIT stage_.window().findChild<app::PathSorter*>()->others(paths);
    }
    QString write(const QString& name, const QByteArray& text) const {
        QFile file(stage_.folder() + '/' + name);
        QDir().mkpath(QFileInfo(file).path());
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
            qFatal("cannot write %s", qPrintable(name));
        return file.fileName();
    }

    void present() {
        presents_ = true;
        stage_.key(Qt::Key_F11);
        stage_.window().showNormal();
        stage_.window().resize(1280, 720);
        stage_.settle();
    }
    void showPage(Page page) { stage_.window().findChild<app::DockPages*>()->showPage(page); }
    std::string etcdLeader() const {
        const cluster::Picture& now = stage_.picture();
        return now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;
    }
    views::Part podOf(const QString& beginning) const {
        for (const views::Part& part : stage_.canvas()->parts())
            if (part.kind == views::Part::Kind::Pod && part.object.name.startsWith(beginning))
                return part;
        qFatal("no pod %s is drawn", qPrintable(beginning));
    }

    // Goes back to the first step of the current story that has this milestone.
    void goToStep(story::Milestone milestone) {
        for (const auto& step : stage_.now().story->steps)
            if (step->milestone == milestone) return stage_.goTo(step->beat->at);
        QFAIL("the story has no such step");
    }

    // Returns null if none comes.
    template <class Dialog = QDialog>
    Dialog* shownDialog() const {
        Dialog* found = nullptr;
        const auto isShown = [&] {
            for (Dialog* each : stage_.window().template findChildren<Dialog*>())
                if (each->isVisible()) found = each;
            return found != nullptr;
        };
        return QTest::qWaitFor(isShown, waitMs) ? found : nullptr;
    }

    // The window, with a menu or a form that is open over it.
    QImage windowImage() const {
        QImage image = stage_.window().grab().toImage();
        if (QWidget* popup = QApplication::activePopupWidget())
            QPainter(&image).drawPixmap(stage_.window().mapFromGlobal(popup->pos()), popup->grab());
        return image;
    }

    void shoot(const QString& name) {
        compare(
            name, [&] { return windowImage(); }, captionInOtherFont());
    }
    void shoot(const QString& name, QWidget* alone, const QRegion& varying = {}) {
        QVERIFY2(alone, qPrintable(name));
        compare(
            name, [&] { return alone->grab().toImage(); }, varying);
    }

    // `varying` is not compared. It has what differs in each run, such as a temporary path.
    void compare(const QString& name, const Take& take, const QRegion& varying = {}) {
        if (QTest::currentTestFailed()) return;
        const QString path = sourcePath("resources/manual/pictures/%1.png").arg(name);
        stage_.settle();
        stage_.window().captionStrip()->notify({}, false); // A notice goes by the clock.
        if (qEnvironmentVariableIsSet("UPDATE_GOLDEN")) return rewrite(path, take);

        const QImage golden = pictures::reduced(QImage(path), varying);
        QVERIFY2(!golden.isNull(),
                 qPrintable(name + " is missing: packaging/screenshots.sh makes it"));

        // Qt lays a window out in several rounds of events, and tells of no last one.
        QImage seen;
        pictures::Difference difference;
        const auto isSame = [&] {
            if (const QImage next = take(); next != std::exchange(seen, next))
                difference = pictures::apart(pictures::reduced(seen, varying), golden);
            return difference.isTolerable();
        };
        if (waitWhileProgressing(isSame, [&] { return qRound(100 * difference.whole); })) return;

        const QString beside = binaryPath("tests/%1-seen.png").arg(name);
        seen.save(beside);
        QFAIL(qPrintable(QStringLiteral("%1 % of the pixels differ, %2 % of one tile; see %3")
                             .arg(100 * difference.whole, 0, 'f', 2)
                             .arg(100 * difference.tile, 0, 'f', 0)
                             .arg(beside)));
    }

    FigureDesk stage_;

private:
    // Along the large caption of a slide, a later Inter drifts by several pixels.
    QRect captionInOtherFont() const {
        if (pictures::hasInterOfThePictures() || !presents_) return {};

        const QWidget* caption = stage_.window().captionStrip();
        return {caption->mapTo(&stage_.window(), QPoint()), caption->size()};
    }

    // Waits until the window has stayed the same for longer than any of its own delays.
    void rewrite(const QString& path, const Take& take) {
        constexpr int restMs = 1000;
        QImage seen = take();
        for (int changes = 0;
             changes < 10 && QTest::qWaitFor([&] { return take() != seen; }, restMs); ++changes)
            seen = take();

        QVERIFY(seen.convertToFormat(QImage::Format_RGB32).save(path));
        rewritten_ << QFileInfo(path).fileName();
    }

    bool presents_ = false;
    QStringList rewritten_;
};

} // namespace maqueta::tests

#define MAQUETA_PICTURES_TEST(Class)                                                               \
    static const maqueta::tests::Entry entered_##Class(__FILE__,                                   \
                                                       &maqueta::tests::runOnALaptop<Class>);
