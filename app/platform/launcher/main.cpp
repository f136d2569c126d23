// maqueta.com. A console does not wait for a program of the desktop, so it would print its
// prompt into a command's output and lose the exit status. For the word "maqueta" it prefers this
// file, which starts maqueta.exe and waits in its place.
#include "app/platform/windows/launcher.h"

#include <array>
#include <cstdio>

#include <windows.h>

int main() {
    std::wstring program(32'768, L'\0');
    program.resize(::GetModuleFileNameW(nullptr, program.data(), 32'768));
    program = program.substr(0, program.rfind(L'\\') + 1) + L"maqueta.exe";

    STARTUPINFOW start{};
    start.cb = sizeof start;
    start.dwFlags = STARTF_USESTDHANDLES;
    start.hStdInput = ::GetStdHandle(STD_INPUT_HANDLE);
    start.hStdOutput = ::GetStdHandle(STD_OUTPUT_HANDLE);
    start.hStdError = ::GetStdHandle(STD_ERROR_HANDLE);
    PROCESS_INFORMATION child{};
    if (!::CreateProcessW(program.c_str(), ::GetCommandLineW(), nullptr, nullptr, TRUE,
                          CREATE_SUSPENDED, nullptr, nullptr, &start, &child)) {
        std::fputs(
            "error: maqueta.exe does not start; it must be in the same folder as maqueta.com\n",
            stderr);
        return 1;
    }
    // A command hears Ctrl+C itself and ends in order. When this program is killed, it ends too.
    ::SetConsoleCtrlHandler(
        [](DWORD event) -> BOOL {
            if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) ::Sleep(INFINITE);
            return TRUE;
        },
        TRUE);
    HANDLE job = ::CreateJobObjectW(nullptr, nullptr);
    const auto limit = [job](DWORD flags) {
        JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
        limits.BasicLimitInformation.LimitFlags = flags;
        ::SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    };
    limit(JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE);
    ::AssignProcessToJobObject(job, child.hProcess);

    const std::wstring left = maqueta::platform::leftConsoleEvent(child.dwProcessId);
    const std::array ends{child.hProcess, ::CreateEventW(nullptr, TRUE, FALSE, left.c_str())};
    ::ResumeThread(child.hThread);
    DWORD status = 0;
    if (::WaitForMultipleObjects(ends.size(), ends.data(), FALSE, INFINITE) == WAIT_OBJECT_0)
        ::GetExitCodeProcess(child.hProcess, &status);
    limit(0);
    return static_cast<int>(status);
}
