#include "app/window/frame/edge_bars.h"

#include "app/window/panels/window_layout.h"

#include <QMouseEvent>
#include <QWindow>

namespace maqueta::app {

// The QWindow gets every move of the pointer, also over widgets that do not track it.
void EdgeBars::setPresenting(bool presenting) {
    window_.layout()->setMenuBar(presenting ? nullptr : &top_);
    top_.setAutoFillBackground(presenting);
    top_.setHidden(presenting);
    layout_.revealTimeline(false);

    window_.winId(); // Creates the QWindow.
    if (presenting)
        window_.windowHandle()->installEventFilter(this);
    else
        window_.windowHandle()->removeEventFilter(this);
}

bool EdgeBars::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::MouseMove) return false;

    const auto* move = static_cast<QMouseEvent*>(event);
    if (move->buttons() == Qt::NoButton) followPointer(qRound(move->position().y()));
    return false;
}

void EdgeBars::followPointer(int y) {
    constexpr int edge = 8, margin = 24;
    const bool isOnTop = top_.isVisible() && y < top_.height() + margin;
    top_.setGeometry(0, 0, window_.width(), top_.height());
    top_.setVisible(y < edge || isOnTop);
    if (top_.isVisible()) top_.raise();

    const bool isOnTimeline =
        timeline_.isVisible() && y > timeline_.mapTo(&window_, QPoint()).y() - margin;
    layout_.revealTimeline(y >= window_.height() - edge || isOnTimeline);
}

} // namespace maqueta::app
