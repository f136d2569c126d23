#include "app/window/shell/pty.h"

#include <QFile>

namespace maqueta::app {

Pty::~Pty() {
    close();
}

bool Pty::start(const QStringList& command, const QProcessEnvironment& environment, int columns,
                int rows) {
    close();
    const auto encoded = [](const QStringList& texts) {
        std::vector<std::string> out;
        for (const QString& text : texts) out.push_back(QFile::encodeName(text).toStdString());
        return out;
    };
    terminal_ = platform::PseudoTerminal::start(encoded(command),
                                                encoded(environment.toStringList()), columns, rows);
    if (!terminal_) return false;
    readable_ = std::make_unique<QSocketNotifier>(terminal_->descriptor(), QSocketNotifier::Read);
    writable_ = std::make_unique<QSocketNotifier>(terminal_->descriptor(), QSocketNotifier::Write);
    writable_->setEnabled(false);
    connect(readable_.get(), &QSocketNotifier::activated, this, &Pty::read);
    connect(writable_.get(), &QSocketNotifier::activated, this, &Pty::writeOn);
    return true;
}

void Pty::read() {
    if (const auto bytes = terminal_->read()) {
        if (!bytes->empty()) Q_EMIT said(QByteArray::fromStdString(*bytes));
        return;
    }
    close();
    Q_EMIT ended();
}

void Pty::write(const QByteArray& bytes) {
    if (!terminal_) return;
    waiting_ += bytes.toStdString();
    writeOn();
}

void Pty::writeOn() {
    waiting_.erase(0, terminal_->write(waiting_));
    writable_->setEnabled(!waiting_.empty());
}

void Pty::resize(int columns, int rows) {
    if (terminal_) terminal_->resize(columns, rows);
}

void Pty::close() {
    if (!terminal_) return;
    // One of them may be the caller.
    for (auto* notifier : {&readable_, &writable_}) {
        (*notifier)->setEnabled(false);
        notifier->release()->deleteLater();
    }
    waiting_.clear();
    terminal_.reset();
}

} // namespace maqueta::app
