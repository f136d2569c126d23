#include "app/window/dialogs/clients_box.h"

#include "app/platform/desktop.h"
#include "app/platform/shell.h"
#include "app/window/dialogs/common.h"
#include "views/chrome/chrome.h"
#include "views/style/fonts.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QStandardPaths>

namespace maqueta::app {
namespace {

constexpr int clientsWidth = 700; // the line of a usual runtime folder fits

} // namespace

ClientsBox::ClientsBox(Session& session, QWidget* parent)
    : QDialog(parent)
    , server_(session.service<ServerService>())
    , words_(views::plainLabel("", this, true))
    , shell_(new QComboBox(this))
    , line_(views::newNamed<QLineEdit>("exportLine", this))
    , note_(views::plainLabel("soft", this, true))
    , copy_(views::newNamed<QPushButton>("copy", this))
    , terminal_(views::newNamed<QPushButton>("ownTerminal", this))
    , stop_(views::newNamed<QPushButton>("stop", this))
    , close_(new QPushButton(this)) {
    shell_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    line_->setReadOnly(true);
    line_->setFont(views::panelMono(13));
    copy_->setDefault(true);
    auto* paste = views::newRow({shell_, {line_, 1}, copy_});
    auto* buttons = views::newRow({terminal_, views::Stretch{}, stop_, close_});
    QBoxLayout* rows = setUpDialog(this, "clients", 12);
    views::addItems(rows, {words_, paste, note_, buttons});
    setMinimumWidth(clientsWidth);

    connect(copy_, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(line_->text()); });
    connect(terminal_, &QPushButton::clicked, this, &ClientsBox::openTerminal);
    connect(stop_, &QPushButton::clicked, this, [this] {
        if (state_ == State::Open) return server_.close();
        turn(State::Opening);
        server_.open();
    });
    connect(close_, &QPushButton::clicked, this, &QDialog::close);
    connect(shell_, &QComboBox::currentIndexChanged, this, [this] {
        line_->setText(shell_->currentData().toString());
        line_->setCursorPosition(0);
    });
    connect(&server_, &ServerService::opened, this, [this](const QString& file) {
        kubeconfig_ = file;
        shell_->clear();
        for (const auto& [shell, line] : platform::exportLines("KUBECONFIG", file.toStdString()))
            shell_->addItem(QString::fromStdString(shell), QString::fromStdString(line));
        turn(State::Open);
    });
    connect(&server_, &ServerService::closed, this,
            [this](const QString& why) { turn(State::Closed, why); });
    turn(State::Opening);
    server_.open();
    views::onLanguageChange(this, [this] { retranslate(); });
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
    if (!why.isEmpty()) note_->setText(why);
}

void ClientsBox::retranslate() {
    setWindowTitle(tr("Connect kubectl"));
    words_->setText(state_ == State::Closed
                        ? tr("No client can connect now.")
                        : tr("kubectl, helm and every other client may talk to this cluster. What "
                             "they do is seen here, and can be undone. Paste this line into a "
                             "terminal of this computer:"));
    const bool missing = QStandardPaths::findExecutable(QStringLiteral("kubectl")).isEmpty();
    note_->setText(missing ? tr("kubectl is not installed on this computer.")
                           : tr("Only your own programs on this computer can connect."));
    shell_->setAccessibleName(tr("The shell that the line is for"));
    line_->setAccessibleName(tr("The line for the terminal"));
    copy_->setText(tr("Copy"));
    terminal_->setText(tr("Open in my own terminal"));
    stop_->setText(state_ == State::Closed ? tr("Allow connections") : tr("Stop"));
    close_->setText(tr("Close"));
}

void ClientsBox::openTerminal() {
    if (!platform::openTerminal("KUBECONFIG", kubeconfig_.toStdString()))
        note_->setText(tr("The terminal did not start."));
}

} // namespace maqueta::app
