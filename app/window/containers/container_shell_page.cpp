#include "app/window/containers/container_shell_page.h"

#include <QUuid>

namespace maqueta::app {

ContainerShellPage::ContainerShellPage(Session& session, QWidget* parent)
    : QWidget(parent)
    , service_(session.service<ContainerService>())
    , rows_(new QVBoxLayout(this))
    , view_(new views::ShellView(this))
    , bar_(new views::MessageBar("shellNotice", this)) {
    setFocusProxy(view_);
    rows_->setContentsMargins(0, 0, 0, 0);
    rows_->setSpacing(0);
    rows_->addWidget(view_, 1);
    rows_->addWidget(bar_);
    connect(bar_, &views::MessageBar::accepted, this, &ContainerShellPage::anotherWanted);
    connect(view_, &views::ShellView::answered, this, &ContainerShellPage::type);
    connect(view_, &views::ShellView::resized, this,
            [this](int columns) { service_.resizeShell(request_.id, columns); });
    connect(&service_, &ContainerService::shellShown, this, &ContainerShellPage::showScreen);
}

void ContainerShellPage::open(const views::ObjectReference& pod, const QString& container) {
    service_.closeShell(request_.id);
    request_ = {QUuid::createUuid().toString(QUuid::Id128).left(12), pod, container};
    showScreen({.id = request_.id, .clears = true});
    service_.openShell(request_);
    service_.resizeShell(request_.id, view_->cells().width());
    view_->setFocus();
}

void ContainerShellPage::showScreen(const ShellScreen& screen) {
    if (screen.id != request_.id) return;
    {
        // What a terminal answers to a file that is printed would be typed at each replay.
        const QSignalBlocker quiet(view_);
        if (screen.clears) view_->clear();
        view_->take(screen.bytes + (screen.notice.isEmpty() ? "\x1b[?25h" : "\x1b[?25l"));
    }
    if (screen.notice.isEmpty()) return bar_->hide();
    bar_->showMessage(screen.notice, tr("Open a new shell"));
    // Nobody would look for it below an empty screen.
    rows_->setDirection(view_->text().trimmed().isEmpty() ? QBoxLayout::BottomToTop
                                                          : QBoxLayout::TopToBottom);
}

// People who seldom use a terminal copy and paste with Ctrl+C and Ctrl+V.
void ContainerShellPage::type(const QByteArray& keys) {
    if (keys == "\x03" && !view_->selectedText().isEmpty()) {
        view_->copy();
        view_->take({}); // The selection goes, so the next Ctrl+C interrupts.
    } else if (keys == "\x16") {
        view_->paste();
    } else if (bar_->isHidden()) {
        service_.typeInShell(request_.id, keys);
    } else if (keys == "\r") {
        Q_EMIT anotherWanted();
    }
}

} // namespace maqueta::app
