// A program on a terminal of its own (a pty), as a desktop's terminal starts it.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QProcessEnvironment>
#include <QSocketNotifier>
#include <QStringList>

#include <memory>

#include <sys/types.h>

namespace maqueta::app {

class Pty : public QObject {
    Q_OBJECT

public:
    explicit Pty(QObject* parent = nullptr) : QObject(parent) {}
    // The program hears that its terminal has gone.
    ~Pty() override;

    // False when the system has no terminal or no process left.
    bool start(const QStringList& words, const QProcessEnvironment& environment,
               const QString& folder, int columns, int rows);
    bool isRunning() const { return file_ >= 0; }
    void write(const QByteArray& bytes);
    void resize(int columns, int rows);

Q_SIGNALS:
    void said(const QByteArray& bytes);
    void ended();

private:
    void read();
    void writeOn();
    void close();

    int file_ = -1;
    pid_t process_ = 0;
    QByteArray waiting_; // to be written when the program reads on
    std::unique_ptr<QSocketNotifier> readable_, writable_;
};

} // namespace maqueta::app
