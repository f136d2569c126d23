// Pty connects a pseudo-terminal and its program to Qt's event loop.
#pragma once

#include "app/platform/pseudo_terminal.h"

#include <QByteArray>
#include <QObject>
#include <QProcessEnvironment>
#include <QSocketNotifier>

#include <memory>

namespace maqueta::app {

class Pty : public QObject {
    Q_OBJECT

public:
    explicit Pty(QObject* parent = nullptr) : QObject(parent) {}
    // The program hears that its terminal has gone.
    ~Pty() override;

    // Returns false when the system has no terminal or no process left.
    bool start(const QStringList& command, const QProcessEnvironment& environment, int columns,
               int rows);
    bool isRunning() const { return terminal_ != nullptr; }
    void write(const QByteArray& bytes);
    void resize(int columns, int rows);

Q_SIGNALS:
    void said(const QByteArray& bytes);
    void ended();

private:
    void read();
    void writeOn();
    void close();

    std::unique_ptr<platform::PseudoTerminal> terminal_;
    std::string waiting_; // to be written when the program reads on
    std::unique_ptr<QSocketNotifier> readable_, writable_;
};

} // namespace maqueta::app
