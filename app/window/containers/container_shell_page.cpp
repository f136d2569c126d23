#include "app/window/containers/container_shell_page.h"

#include "views/style/as_is.h"

#include <QUuid>

namespace maqueta::app {

ContainerShellPage::ContainerShellPage(Session& session, QWidget* parent)
    : QWidget(parent)
    , service_(session.service<ContainerService>())
    , rows_(new QVBoxLayout(this))
    , view_(new views::ShellView(this))
    , bar_(new QWidget(this))
    , notice_(new QLabel(bar_))
    , another_(new QToolButton(bar_)) {
    setFocusProxy(view_);
    bar_->setObjectName(QStringLiteral("shellNotice"));
    bar_->setAttribute(Qt::WA_StyledBackground);
    notice_->setWordWrap(true);
    another_->setObjectName(QStringLiteral("offer"));
    auto* row = new QHBoxLayout(bar_);
    row->setContentsMargins(18, 9, 14, 9);
    row->setSpacing(12);
    row->addWidget(notice_, 1);
    row->addWidget(another_);
    rows_->setContentsMargins(0, 0, 0, 0);
    rows_->setSpacing(0);
    rows_->addWidget(view_, 1);
    rows_->addWidget(bar_);
    connect(another_, &QToolButton::clicked, this, &ContainerShellPage::anotherWanted);
    connect(view_, &views::ShellView::answered, this, &ContainerShellPage::type);
    connect(view_, &views::ShellView::resized, this,
            [this](int columns) { service_.resizeShell(wish_.id, columns); });
    connect(&service_, &ContainerService::shellShown, this, &ContainerShellPage::showScreen);
}

void ContainerShellPage::open(const views::ObjectReference& pod, const QString& container) {
    service_.closeShell(wish_.id);
    wish_ = {QUuid::createUuid().toString(QUuid::Id128).left(12), pod, container};
    showScreen({.id = wish_.id, .clears = true});
    service_.openShell(wish_);
    service_.resizeShell(wish_.id, view_->cells().width());
    view_->setFocus();
}

void ContainerShellPage::showScreen(const ShellScreen& screen) {
    if (screen.id != wish_.id) return;
    {
        // What a terminal answers to a file that is printed would be typed at each replay.
        const QSignalBlocker quiet(view_);
        if (screen.clears) view_->clear();
        view_->take(screen.bytes + (screen.notice.isEmpty() ? "\x1b[?25h" : "\x1b[?25l"));
    }
    notice_->setText(views::shownAsIs(screen.notice));
    another_->setText(tr("Open a new shell"));
    bar_->setHidden(screen.notice.isEmpty());
    // Nobody would look for it below an empty screen.
    if (!screen.notice.isEmpty())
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
        service_.typeInShell(wish_.id, keys);
    } else if (keys == "\r") {
        Q_EMIT anotherWanted();
    }
}

} // namespace maqueta::app
