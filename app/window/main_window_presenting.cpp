// Presenting: the window for a projector, and the panels that are opened meanwhile.
#include "app/window/main_window.h"

#include <QStatusBar>

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr int leastPanel = 150;

} // namespace

// Everything larger, nothing beside the picture, the presenter's own theme.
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
    statusBar()->setVisible(!presenting);
    if (presenting) {
        closeInspector();
        dock_->close();
    }
    // Beside the picture the inspector would make it smaller.
    QWidget* centre = centralWidget();
    if (presenting)
        static_cast<QBoxLayout*>(centre->layout())->addWidget(inspector_);
    else
        columns_->addWidget(inspector_);
    inspector_->setBelow(presenting);
    showLessons();
    if (presenting) {
        wasMaximized_ = isMaximized();
        showFullScreen();
        caption_->notify(tr("Page Down and Page Up step by beats; Escape ends."), false);
    } else if (wasMaximized_) {
        showMaximized();
    } else {
        showNormal();
    }
    applyTheme();
    canvas_->setFocus();
}

// A panel that is open while presenting gets the room of the timeline, the tabs and the legend, and
// what the picture leaves. So the picture stays as large as it was, with every name on it. False
// when there is none.
bool MainWindow::makeRoomForPanel() {
    const bool open = presenting_ && (dock_->openPage() || !inspector_->isHidden());
    timeline_->setVisible(!open);
    if (!open) {
        dock_->setMost(0);
        return false;
    }
    const int most = std::max(leastPanel, height() / 4);
    dock_->setMost(most);
    inspector_->setFixedHeight(most);
    return true;
}

} // namespace maqueta::app
