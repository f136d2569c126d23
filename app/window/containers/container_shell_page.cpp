#include "app/window/containers/container_shell_page.h"

#include "app/playback/player.h"
#include "app/window/course/browser/path_sorter.h"
#include "views/chrome/widgets.h"

#include <QCoreApplication>
#include <QDropEvent>
#include <QUuid>

namespace maqueta::app {

ContainerShellPage::ContainerShellPage(Session& session, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , service_(session.service<ContainerService>())
    , rows_(new QVBoxLayout(this))
    , view_(new views::ShellView(this))
    , bar_(new views::MessageBar("shellNotice", this))
    , copier_(new FileCopier(service_, this))
    , copied_(views::wrappingLabel("soft", {}, this)) {
    setFocusProxy(view_);
    PathSorter::leaveDropsTo(*this);
    view_->installEventFilter(this);
    rows_->setContentsMargins(0, 0, 0, 0);
    rows_->setSpacing(0);
    rows_->addWidget(view_, 1);
    rows_->addWidget(copied_);
    rows_->addWidget(bar_);
    copied_->setContentsMargins(12, 4, 12, 4);
    copied_->hide();

    connect(copier_, &FileCopier::told, copied_, &QLabel::setText);
    connect(copier_, &FileCopier::told, copied_, &QLabel::show);
    connect(bar_, &views::MessageBar::accepted, this, &ContainerShellPage::anotherWanted);
    connect(view_, &views::ShellView::answered, this, &ContainerShellPage::type);
    connect(view_, &views::ShellView::resized, this, [this, known = 0](int columns) mutable {
        if (std::exchange(known, columns) != columns) service_.resizeShell(request_.id, columns);
    });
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

void ContainerShellPage::becomeTerminal(int number) {
    request_ = {QString::fromStdString(cluster::sessionOfTerminal(number))};
    connect(&session_, &Session::opened, this, &ContainerShellPage::openTerminal);
    if (session_.latest()) openTerminal();
}

void ContainerShellPage::openTerminal() {
    copied_->hide();
    service_.openShell(request_);
    service_.resizeShell(request_.id, view_->cells().width());
}

// A simulated shell has little use for these keys, so they stay the window's.
bool ContainerShellPage::eventFilter(QObject*, QEvent* event) {
    const bool isEscape = event->type() == QEvent::KeyPress &&
                          static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape;
    if (isEscape) {
        QCoreApplication::sendEvent(window(), event);
        return true;
    }

    if (event->type() != QEvent::ShortcutOverride) return false;
    const auto& key = *static_cast<QKeyEvent*>(event);
    // A presenter's remote sends these two.
    if (key.key() == Qt::Key_PageUp || key.key() == Qt::Key_PageDown)
        return key.modifiers() == Qt::NoModifier;
    return key.modifiers() == Qt::ControlModifier &&
           base::isAmong(key.key(), std::array<int, 4>{Qt::Key_K, Qt::Key_O, Qt::Key_Q, Qt::Key_S});
}

void ContainerShellPage::dragEnterEvent(QDragEnterEvent* event) {
    if (localPathsOf(*event->mimeData()).isEmpty()) return;
    event->setDropAction(Qt::CopyAction);
    event->accept();
}

void ContainerShellPage::dropEvent(QDropEvent* event) {
    event->setDropAction(Qt::CopyAction);
    event->accept();
    copyIn(localPathsOf(*event->mimeData()));
}

void ContainerShellPage::copyIn(const QStringList& realPaths) {
    view_->setFocus();
    copier_->copy(request_.id, realPaths);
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
    } else if (keys == "\x1a") { // Ctrl+Z. The model lets no process stand still.
        session_.undo();
    } else if (bar_->isHidden()) {
        if (keys.contains('\r')) {
            copied_->hide();
            session_.change(&MomentMaker::closeRequest);
        }
        service_.typeInShell(request_.id, keys);
    } else if (keys == "\r") {
        Q_EMIT anotherWanted();
    }
}

} // namespace maqueta::app
