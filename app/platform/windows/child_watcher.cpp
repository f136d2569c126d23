#include "app/platform/child_watcher.h"

#include "app/platform/windows/win32.h"

namespace maqueta::platform {
namespace {

// Windows closes the job however this program ends.
void endJobOnClose(HANDLE job, bool ends) {
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    if (ends) limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    ::SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
}

} // namespace

// The watcher's job is the group.
void startInOwnGroup(QProcess&) {}

struct ChildWatcher::State {
    Handle job = owned(::CreateJobObjectW(nullptr, nullptr));
};

ChildWatcher::ChildWatcher(qint64 process, const QString&) : state_(new State) {
    const Handle child = owned(
        ::OpenProcess(PROCESS_SET_QUOTA | PROCESS_TERMINATE, FALSE, static_cast<DWORD>(process)));
    ::AssignProcessToJobObject(state_->job.get(), child.get());
    endJobOnClose(state_->job.get(), true);
}

ChildWatcher::~ChildWatcher() {
    endJobOnClose(state_->job.get(), false);
}

void ChildWatcher::killGroup() const {
    ::TerminateJobObject(state_->job.get(), 1);
}

} // namespace maqueta::platform
