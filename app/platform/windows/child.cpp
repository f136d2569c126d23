#include "app/platform/child.h"

#include "app/platform/windows/usage.h"
#include "app/platform/windows/win32.h"

#include <algorithm>
#include <array>

namespace maqueta::platform {
namespace {

// A pipe that reads one of the child's output streams.
class Pipe {
public:
    Pipe() {
        HANDLE ours = nullptr, theirs = nullptr;
        if (!::CreatePipe(&ours, &theirs, nullptr, 1U << 20)) return;
        ours_.reset(ours);
        theirs_.reset(theirs);
        ::SetHandleInformation(theirs, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);
    }

    HANDLE theirs() const { return theirs_.get(); }
    void closeTheirs() { theirs_.reset(); }
    bool isOpen() const { return ours_ != nullptr; }

    // Appends what is there without waiting, and says whether there was anything.
    bool take(std::string& out) {
        DWORD size = 0;
        if (isOpen() && !::PeekNamedPipe(ours_.get(), nullptr, 0, nullptr, &size, nullptr))
            ours_.reset();
        if (size == 0) return false;
        const std::size_t before = out.size();
        out.resize(before + size);
        ::ReadFile(ours_.get(), out.data() + before, size, &size, nullptr);
        out.resize(before + size);
        return true;
    }

private:
    Handle ours_, theirs_;
};

// The child gets these three handles and no other. It waits until it is resumed. Returns the reason
// of a failure, or 0.
DWORD startChild(const std::wstring& program, std::wstring line, std::array<HANDLE, 3> streams,
                 PROCESS_INFORMATION& child) {
    SIZE_T size = 0;
    ::InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    std::vector<char> room(size);
    STARTUPINFOEXW start{};
    start.StartupInfo.cb = sizeof start;
    start.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
    start.StartupInfo.hStdInput = streams[0];
    start.StartupInfo.hStdOutput = streams[1];
    start.StartupInfo.hStdError = streams[2];
    start.lpAttributeList = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(room.data());
    if (!::InitializeProcThreadAttributeList(start.lpAttributeList, 1, 0, &size))
        return ::GetLastError();
    const bool started =
        ::UpdateProcThreadAttribute(start.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                                    static_cast<void*>(streams.data()), sizeof streams, nullptr,
                                    nullptr) &&
        ::CreateProcessW(program.c_str(), line.data(), nullptr, nullptr, TRUE,
                         CREATE_NO_WINDOW | CREATE_SUSPENDED | EXTENDED_STARTUPINFO_PRESENT,
                         nullptr, nullptr, &start.StartupInfo, &child);
    const DWORD reason = started ? 0 : ::GetLastError();
    ::DeleteProcThreadAttributeList(start.lpAttributeList);
    return reason;
}

// Windows closes the job however this program ends.
void endJobOnClose(HANDLE job, bool ends) {
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    if (ends) limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    ::SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
}

} // namespace

base::Result<ChildOutput> runChild(const std::vector<std::string>& words,
                                   std::chrono::milliseconds most, std::stop_token stop,
                                   const ChildOptions& options) {
    using End = ChildOutput::End;
    const auto latest = std::chrono::steady_clock::now() + most;
    ChildOutput result;
    const std::wstring program = findProgram(wide(words[0]));
    if (program.empty()) {
        result.end = End::NotInstalled;
        return result;
    }
    std::wstring line = quotedWord(program);
    for (std::size_t i = 1; i < words.size(); ++i)
        line.append(L" ").append(quotedWord(wide(words[i])));

    SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
    const Handle nothing =
        owned(::CreateFileW(L"NUL", GENERIC_READ, shareAll, &inherited, OPEN_EXISTING, 0, nullptr));
    Pipe out, errors;
    PROCESS_INFORMATION child{};
    if (const DWORD reason = startChild(program, std::move(line),
                                        {nothing.get(), out.theirs(), errors.theirs()}, child))
        return systemRefusal(MAQUETA_TEXT("Refusals", "cannot start it"), reason, words[0]);
    out.closeTheirs();
    errors.closeTheirs();
    const Handle process(child.hProcess), thread(child.hThread);
    // The programs that it starts belong to its job, and end with it.
    const Handle job = owned(::CreateJobObjectW(nullptr, nullptr));
    endJobOnClose(job.get(), true);
    ::AssignProcessToJobObject(job.get(), process.get());
    ::ResumeThread(thread.get());

    while (result.end == End::Ended) {
        // A browser that was started for signing in may keep standard error open.
        const bool isDone =
            !out.isOpen() && ::WaitForSingleObject(process.get(), 0) == WAIT_OBJECT_0;
        const std::size_t heard = result.errors.size();
        const bool printed = out.take(result.out), complained = errors.take(result.errors);
        result.errors.resize(std::min(result.errors.size(), ChildOutput::mostErrors));
        if (options.hear && result.errors.size() > heard) options.hear(result.errors.substr(heard));
        if (isDone && !complained) break;
        // Windows cannot wait for such a pipe.
        if (!printed && !complained) ::Sleep(5);
        if (std::chrono::steady_clock::now() >= latest) result.end = End::TooLong;
        if (stop.stop_requested()) result.end = End::Stopped;
        if (result.out.size() > ChildOutput::mostOutput) result.end = End::TooMuch;
    }
    if (result.end != End::Ended) {
        constexpr UINT killed = 128 + 9; // Other systems report SIGKILL so.
        ::TerminateJobObject(job.get(), killed);
        ::TerminateProcess(process.get(), killed);
        ::WaitForSingleObject(process.get(), INFINITE);
    }
    endJobOnClose(job.get(), false);
    DWORD status = 0;
    ::GetExitCodeProcess(process.get(), &status);
    result.status = static_cast<int>(status);
    result.seconds = secondsOf(::GetProcessTimes, process.get());
    result.peakMiB = static_cast<double>(memoryOf(process.get()).PeakWorkingSetSize) / (1 << 20);
    return result;
}

std::shared_ptr<void> endWithThisProgram(std::int64_t process, const std::string&) {
    const Handle child = owned(
        ::OpenProcess(PROCESS_SET_QUOTA | PROCESS_TERMINATE, FALSE, static_cast<DWORD>(process)));
    Handle job = owned(::CreateJobObjectW(nullptr, nullptr));
    if (!child || !job || !::AssignProcessToJobObject(job.get(), child.get())) return nullptr;

    endJobOnClose(job.get(), true);
    return job;
}

} // namespace maqueta::platform
