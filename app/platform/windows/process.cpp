#include "app/platform/process.h"

#include "app/platform/windows/win32.h"

#include <QStandardPaths>

#include <cxxabi.h>
#include <psapi.h>

namespace maqueta::platform {
namespace {

// When a thread ends, MinGW goes through its keys in the order in which they were made. One key
// frees the thread_local objects, and another runs their destructors. This makes the second one
// before anything can make the first, or the destructors would run on freed memory.
[[gnu::constructor(101)]] void destroyBeforeFreeing() {
    abi::__cxa_thread_atexit([](void*) {}, nullptr, nullptr);
}

// `ask` is GetProcessTimes or GetThreadTimes.
double secondsOf(decltype(::GetProcessTimes)* ask, HANDLE whose) {
    FILETIME made{}, ended{}, kernel{}, user{};
    ask(whose, &made, &ended, &kernel, &user);
    std::uint64_t ticks = 0;
    for (const FILETIME& part : {kernel, user})
        ticks += std::uint64_t{part.dwHighDateTime} << 32 | part.dwLowDateTime;
    return static_cast<double>(ticks) / 1e7;
}

double memoryMiB(SIZE_T PROCESS_MEMORY_COUNTERS::*counter) {
    PROCESS_MEMORY_COUNTERS memory{};
    ::GetProcessMemoryInfo(::GetCurrentProcess(), &memory, sizeof memory);
    return static_cast<double>(memory.*counter) / (1 << 20);
}

} // namespace

std::int64_t processId() {
    return ::GetCurrentProcessId();
}

double residentMiB() {
    return memoryMiB(&PROCESS_MEMORY_COUNTERS::WorkingSetSize);
}

double peakMiB() {
    return memoryMiB(&PROCESS_MEMORY_COUNTERS::PeakWorkingSetSize);
}

double processSeconds() {
    return secondsOf(::GetProcessTimes, ::GetCurrentProcess());
}

double threadSeconds() {
    return secondsOf(::GetThreadTimes, ::GetCurrentThread());
}

std::filesystem::path ownProgram() {
    return textFrom(
        [](wchar_t* text, DWORD room) { return ::GetModuleFileNameW(nullptr, text, room); });
}

void addOwnFolderToPath() {
    const std::filesystem::path folder = ownProgram().parent_path();
    std::error_code unknown;
    if (!std::filesystem::exists(folder / "kubectl.exe", unknown) ||
        !QStandardPaths::findExecutable("kubectl").isEmpty())
        return;
    ::_wputenv_s(L"PATH", (variable(L"PATH") + L';' + folder.native()).c_str());
}

// The program is linked with a large stack, which each of its threads gets.
void onLargeStack(const std::function<void()>& work) {
    work();
}

std::shared_ptr<void> stayAwake() {
    return nullptr;
}

} // namespace maqueta::platform
