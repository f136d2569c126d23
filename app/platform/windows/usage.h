// The processor time and memory that a process has used.
#pragma once

#include "app/platform/windows/win32.h"

#include <cstdint>

#include <psapi.h>

namespace maqueta::platform {

// `ask` is GetProcessTimes or GetThreadTimes.
inline double secondsOf(decltype(::GetProcessTimes)* ask, HANDLE whose) {
    FILETIME made{}, ended{}, kernel{}, user{};
    ask(whose, &made, &ended, &kernel, &user);
    std::uint64_t ticks = 0;
    for (const FILETIME& part : {kernel, user})
        ticks += std::uint64_t{part.dwHighDateTime} << 32 | part.dwLowDateTime;
    return static_cast<double>(ticks) / 1e7;
}

inline PROCESS_MEMORY_COUNTERS memoryOf(HANDLE process) {
    PROCESS_MEMORY_COUNTERS memory{};
    ::GetProcessMemoryInfo(process, &memory, sizeof memory);
    return memory;
}

} // namespace maqueta::platform
