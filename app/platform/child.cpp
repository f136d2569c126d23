#include "app/platform/child.h"

#include "app/platform/child_watcher.h"

#include <QDeadlineTimer>
#include <QStandardPaths>

namespace maqueta::platform {
namespace {

void takeOutput(QProcess& process, const HearErrors& hear, ChildOutput& result) {
    result.out += process.readAllStandardOutput().toStdString();

    std::string errors = process.readAllStandardError().toStdString();
    errors.resize(std::min(errors.size(), ChildOutput::mostErrors - result.errors.size()));
    result.errors += errors;
    if (hear && !errors.empty()) hear(errors);
}

} // namespace

base::Result<ChildOutput> runChild(const std::vector<std::string>& words,
                                   std::chrono::milliseconds most, std::stop_token stop,
                                   const ChildOptions& options) {
    using End = ChildOutput::End;
    constexpr int pollMs = 50; // The longest delay before output or a stop request is seen.
    const QDeadlineTimer deadline(most);

    QStringList arguments;
    for (const std::string& word : words) arguments << QString::fromStdString(word);
    // On Windows, QProcess's own search would begin in the current folder.
    const QString program = QStandardPaths::findExecutable(arguments.takeFirst());
    if (program.isEmpty()) return ChildOutput{.end = End::NotInstalled};

    QProcess process;
    if (!options.sharesGroup) startInOwnGroup(process);
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(program, arguments);
    if (!process.waitForStarted())
        return base::refusal({MAQUETA_TEXT("Refusals", "cannot start it: {why}"),
                              {{"why", process.errorString().toStdString()}}},
                             words[0]);
    const ChildWatcher watcher(process.processId());

    ChildOutput result;
    while (result.end == End::Ended && process.state() != QProcess::NotRunning) {
        if (deadline.hasExpired()) result.end = End::TooLong;
        if (stop.stop_requested()) result.end = End::Stopped;

        process.waitForFinished(pollMs);
        takeOutput(process, options.hear, result);
        if (result.out.size() > ChildOutput::mostOutput) result.end = End::TooMuch;
    }

    if (result.end != End::Ended) {
        watcher.killGroup();
        process.kill();
        process.waitForFinished();
    }
    const bool hasCrashed = process.exitStatus() == QProcess::CrashExit;
    result.status = hasCrashed ? 128 + (process.exitCode() & 0x7f) : process.exitCode();
    return result;
}

} // namespace maqueta::platform
