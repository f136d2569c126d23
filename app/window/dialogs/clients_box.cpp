#include "app/window/dialogs/clients_box.h"

#include "app/platform/desktop.h"
#include "app/platform/shell.h"
#include "app/session/clients/server_service.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QStandardPaths>
#include <QVBoxLayout>

namespace maqueta::app {
namespace {

constexpr int clientsWidth = 700; // the line of a usual runtime folder fits

} // namespace

ClientsBox::ClientsBox(Session& session, QWidget* parent)
    : QDialog(parent)
    , session_(session)
    , words_(new QLabel(this))
    , shell_(new QComboBox(this))
    , line_(new QLineEdit(this))
    , note_(new QLabel(this))
    , copy_(new QPushButton(this))
    , terminal_(new QPushButton(this))
    , stop_(new QPushButton(this))
    , close_(new QPushButton(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("clients"));
    words_->setWordWrap(true);
    note_->setWordWrap(true);
    note_->setObjectName(QStringLiteral("soft"));
    shell_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    line_->setObjectName(QStringLiteral("exportLine"));
    line_->setReadOnly(true);
    line_->setFont(views::panelMono(13));
    copy_->setObjectName(QStringLiteral("copy"));
    terminal_->setObjectName(QStringLiteral("ownTerminal"));
    stop_->setObjectName(QStringLiteral("stop"));
    copy_->setDefault(true);
    auto* paste = new QHBoxLayout;
    paste->addWidget(shell_);
    paste->addWidget(line_, 1);
    paste->addWidget(copy_);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(terminal_);
    buttons->addStretch();
    buttons->addWidget(stop_);
    buttons->addWidget(close_);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(20, 18, 20, 16);
    rows->setSpacing(12);
    rows->addWidget(words_);
    rows->addLayout(paste);
    rows->addWidget(note_);
    rows->addLayout(buttons);
    setMinimumWidth(clientsWidth);

    connect(copy_, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(line_->text()); });
    connect(terminal_, &QPushButton::clicked, this, &ClientsBox::openTerminal);
    connect(stop_, &QPushButton::clicked, this, [this] {
        if (state_ == State::Open) return session_.service<ServerService>().close();
        turn(State::Opening);
        session_.service<ServerService>().open();
    });
    connect(close_, &QPushButton::clicked, this, &QDialog::close);
    connect(shell_, &QComboBox::currentIndexChanged, this, [this] {
        line_->setText(shell_->currentData().toString());
        line_->setCursorPosition(0);
    });
    connect(&session_.service<ServerService>(), &ServerService::opened, this,
            [this](const QString& file) {
                kubeconfig_ = file;
                shell_->clear();
                for (const auto& [shell, line] :
                     platform::exportLines("KUBECONFIG", file.toStdString()))
                    shell_->addItem(QString::fromStdString(shell), QString::fromStdString(line));
                turn(State::Open);
            });
    connect(&session_.service<ServerService>(), &ServerService::closed, this,
            [this](const QString& why) { turn(State::Closed, why); });
    turn(State::Opening);
    session_.service<ServerService>().open();
}

void ClientsBox::turn(State state, const QString& why) {
    state_ = state;
    if (state != State::Open) shell_->clear();
    shell_->setVisible(shell_->count() > 1);
    line_->setEnabled(state == State::Open);
    copy_->setEnabled(state == State::Open);
    terminal_->setEnabled(state == State::Open && platform::canOpenTerminal());
    stop_->setEnabled(state != State::Opening);
    retranslate();
    if (!why.isEmpty()) note_->setText(views::shownAsIs(why));
}

void ClientsBox::retranslate() {
    setWindowTitle(tr("Connect kubectl"));
    words_->setText(state_ == State::Closed
                        ? tr("Nobody is let in now.")
                        : tr("kubectl, helm and every other client may talk to this cluster. What "
                             "they do is seen here, and can be undone. Paste this line into a "
                             "terminal of this computer:"));
    const bool missing = QStandardPaths::findExecutable(QStringLiteral("kubectl")).isEmpty();
    note_->setText(missing ? tr("kubectl is not installed on this computer.")
                           : tr("Only programs of yours on this computer can come in."));
    shell_->setAccessibleName(tr("The shell that the line is for"));
    line_->setAccessibleName(tr("The line for the terminal"));
    copy_->setText(tr("Copy"));
    terminal_->setText(tr("Open in my own terminal"));
    stop_->setText(state_ == State::Closed ? tr("Let them in again") : tr("Stop"));
    close_->setText(tr("Close"));
}

void ClientsBox::openTerminal() {
    if (!platform::openTerminal("KUBECONFIG", kubeconfig_.toStdString()))
        note_->setText(tr("The terminal did not start."));
}

void ClientsBox::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QDialog::changeEvent(event);
}

} // namespace maqueta::app
