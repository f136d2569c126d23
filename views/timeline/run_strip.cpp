#include "views/timeline/run_strip.h"

#include <QEvent>
#include <QPushButton>

namespace maqueta::views {
namespace {

constexpr int timeoutMs = 1000;

} // namespace

RunStrip::RunStrip(QWidget* parent)
    : MessageBar("runStrip", parent, Text::OneLine)
    , escape_(new QShortcut(Qt::Key_Escape, parent)) { // not of this: it is hidden at first
    escape_->setContext(Qt::WindowShortcut);
    escape_->setEnabled(false);
    connect(escape_, &QShortcut::activated, this, &RunStrip::cancelled);
    patience_.setSingleShot(true);
    connect(&patience_, &QTimer::timeout, this, &RunStrip::showState);
    parent->installEventFilter(this);
}

void RunStrip::setState(const State& state) {
    state_ = state;
    if (!isRunning()) patience_.start(timeoutMs);
    // Escape cancels from the beginning, also before the strip comes into sight.
    escape_->setEnabled(true);
    if (!isHidden()) showState();
}

void RunStrip::showState() {
    const auto& [goal, reached, foundAt, part] = state_;
    showProgress(
        foundAt.isEmpty()
            ? tr("Running until: %1 · now at %2").arg(goal, reached)
            : tr("Found at %1: %2 · on the way there, now at %3").arg(foundAt, goal, reached),
        part);
    button()->setToolTip(tr("Escape cancels, too"));
    raise();
}

void RunStrip::finish() {
    patience_.stop();
    escape_->setEnabled(false);
    hide();
}

bool RunStrip::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize)
        setGeometry(parentWidget()->rect().adjusted(0, 1, 0, 0)); // below the line on top
    return MessageBar::eventFilter(watched, event);
}

} // namespace maqueta::views
