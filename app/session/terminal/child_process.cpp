#include "app/session/terminal/child_process.h"

#include "app/platform/child_watcher.h"

#include <QDeadlineTimer>
#include <QProcess>

namespace maqueta::app {
namespace {

// Waits briefly for the process, and adds its new output and any exit status to `gathered`.
void pollProcess(QProcess& process, bool joinsOutputs, ChildProcess::Output& gathered) {
    constexpr int pollMs = 10;
    if (process.waitForFinished(pollMs) || process.state() == QProcess::NotRunning)
        gathered.status =
            process.exitStatus() == QProcess::NormalExit ? process.exitCode() & UINT8_MAX : 1;
    gathered.out += process.readAllStandardOutput().toStdString();
    if (!joinsOutputs) gathered.err += process.readAllStandardError().toStdString();
}

} // namespace

ChildProcess::ChildProcess(Start start, std::function<void()> wake)
    : thread_(QThread::create(
          [this, start = std::move(start), wake = std::move(wake)] { run(start, wake); })) {
    thread_->start();
}

ChildProcess::~ChildProcess() {
    thread_->requestInterruption();
    thread_->wait();
}

void ChildProcess::write(std::string_view bytes, bool isLast) {
    const std::lock_guard lock(mutex_);
    input_ += bytes;
    inputEnded_ = isLast;
}

ChildProcess::Output ChildProcess::take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(output_, {});
}

void ChildProcess::run(const Start& start, const std::function<void()>& wake) {
    constexpr int cannotStart = 126;
    // Each piece becomes an action, so an ordinary command should make only one.
    constexpr std::chrono::milliseconds gathering{80};

    QProcess process;
    process.setWorkingDirectory(start.workingDir);
    process.setProcessEnvironment(start.environment);
    if (start.joinsOutputs) process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(start.program, start.args);

    Output gathered;
    std::optional<platform::ChildWatcher> watcher;
    if (process.waitForStarted())
        watcher.emplace(process.processId(), start.ownFolder);
    else
        gathered = {{}, process.errorString().toStdString() + '\n', cannotStart};

    QDeadlineTimer due(gathering);
    while (!QThread::currentThread()->isInterruptionRequested()) {
        if (gathered.out.empty() && gathered.err.empty()) due.setRemainingTime(gathering);
        if (!gathered.status) pollProcess(process, start.joinsOutputs, gathered);

        const std::lock_guard lock(mutex_);
        if (!gathered.status) {
            if (!input_.empty())
                process.write(QByteArray::fromStdString(std::exchange(input_, {})));
            if (inputEnded_) process.closeWriteChannel();
            if (!due.hasExpired()) continue;
        }

        output_.out += std::exchange(gathered.out, {});
        output_.err += std::exchange(gathered.err, {});
        output_.status = gathered.status;
        wake();
        if (gathered.status) return;
    }
    process.kill();
    process.waitForFinished();
}

} // namespace maqueta::app
