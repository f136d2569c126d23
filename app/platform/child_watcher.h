// Ends a child when this program ends, even if this one is killed.
#pragma once

#include <QProcess>

#include <memory>

namespace maqueta::platform {

// Call it before the start, so that a ChildWatcher also reaches the programs that the child starts.
void startInOwnGroup(QProcess& process);

class ChildWatcher {
public:
    // The process has started. If this program is killed, `folder` is removed too, except on
    // Windows.
    explicit ChildWatcher(qint64 process, const QString& folder = {});
    // What still runs then may go on, such as a browser that was started for signing in.
    ~ChildWatcher();
    ChildWatcher(const ChildWatcher&) = delete;
    ChildWatcher& operator=(const ChildWatcher&) = delete;

    // Kills the child's group, if it has its own.
    void killGroup() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace maqueta::platform
