#include "app/platform/child_watcher.h"

#include <csignal>

#include <unistd.h>

namespace maqueta::platform {

void startInOwnGroup(QProcess& process) {
    process.setChildProcessModifier([] { ::setpgid(0, 0); });
}

struct ChildWatcher::State {
    pid_t child = 0;
    QProcess shell;
};

// A shell waits at a pipe that nobody writes to. The system closes it however this program ends.
ChildWatcher::ChildWatcher(qint64 process, const QString& folder) : state_(new State) {
    const QString script = QStringLiteral(
        R"(read line; kill -s KILL -- "-$0" || kill -s KILL "$0"; [ -z "$1" ] || rm -rf -- "$1")");
    state_->child = static_cast<pid_t>(process);

    QProcess& shell = state_->shell;
    startInOwnGroup(shell); // Ctrl+C must not reach it.
    shell.setStandardOutputFile(QProcess::nullDevice());
    shell.setStandardErrorFile(QProcess::nullDevice());
    shell.start("/bin/sh", {"-c", script, QString::number(process), folder});
    shell.waitForStarted();
}

ChildWatcher::~ChildWatcher() {
    state_->shell.kill();
    state_->shell.waitForFinished();
}

void ChildWatcher::killGroup() const {
    ::kill(-state_->child, SIGKILL);
}

} // namespace maqueta::platform
