// This part of the window has to do with its look: theme, text size, motion, layout and presenting.
#include "app/window/containers/container_pages.h"
#include "app/window/main_window.h"
#include "views/chrome/chrome.h"
#include "views/style/fonts.h"

#include <QApplication>
#include <QScreen>
#include <QStatusBar>

namespace maqueta::app {
namespace {

constexpr double panelsEnlarge = 4.0 / 3; // While presenting, 12 px become 16.

} // namespace

void MainWindow::applyTheme() {
    DesktopTheme::request(presenting_ ? preferences_.presentingTheme() : preferences_.theme());
    const views::Theme theme =
        presenting_ ? preferences_.presentingThemeNow() : preferences_.themeNow();
    qApp->setPalette(views::chromePalette(theme));
    qApp->setStyleSheet(views::chromeStyleSheet(theme));
    // With a style sheet, Qt gives menus and lists the system's fonts again.
    qApp->setFont(views::panelFont(13));
    for (QWidget* panel : {static_cast<QWidget*>(dock_), static_cast<QWidget*>(inspector_)})
        panel->setStyleSheet(presenting_ ? views::chromeStyleSheet(theme, panelsEnlarge)
                                         : QString());
    canvas_->setTheme(theme);
    subjects_->setTheme(theme);
    request_->setTheme(theme);
    caption_->setTheme(theme);
    focusRing_.setTheme(theme);
    timeline_->setTheme(theme);
    compare_->setTheme(theme);
    palette_->setTheme(theme);
    inspector_->setTheme(theme);
    lessons_->setTheme(theme);
    dock_->setTheme(theme);
    containers_->setTheme(theme);
    layout_->setLook(theme, presenting_);
}

void MainWindow::applyMotion() {
    reducedMotion_ = preferences_.reducedMotion();
    palette_->setReducedMotion(reducedMotion_);
    showMoment();
}

void MainWindow::applyTextSize() {
    const double scale = preferences_.textSize() / 100.0;
    views::setPanelScale(scale);
    canvas_->setTextScale(scale);
    applyTheme();
    top_->fit();
    makeLessonCards();
}

void MainWindow::resetLayout() {
    for (const char* key : {"geometry", "paletteNames"})
        preferences_.settings().remove(QString::fromLatin1(key));
    showNormal();
    resize(QSize(1600, 1000).boundedTo(screen()->availableSize()));
    palette_->setOpen(true);
    closeInspector();
    dock_->close();
    layout_->reset();
    canvas_->fit();
}

// A projector gets everything larger, in the presenter's own theme, and begins without panels.
void MainWindow::setPresenting(bool presenting) {
    presenting_ = presenting;
    canvas_->setPresenting(presenting);
    subjects_->setPresenting(presenting);
    request_->setPresenting(presenting);
    caption_->setPresenting(presenting);
    question_->setPresenting(presenting);
    timeline_->setPresenting(presenting);
    palette_->setVisible(!presenting);
    top_->setVisible(!presenting);
    statusBar()->setVisible(!presenting && !layout_->shownPage());
    if (presenting) {
        closeInspector();
        dock_->close();
        wasMaximized_ = isMaximized();
        showFullScreen();
        caption_->notify(tr("Page Down and Page Up step by beats; Escape ends."), false);
    } else if (wasMaximized_) {
        showMaximized();
    } else {
        showNormal();
    }
    applyTheme();
    if (!layout_->shownPage()) canvas_->setFocus();
}

} // namespace maqueta::app
