#include "app/platform/signals.h"

#include "app/platform/windows/win32.h"

#include <mutex>

namespace maqueta::platform {
namespace {

// Windows calls the handler on a thread of its own.
std::mutex signalMutex;
Wakeup* wakeupOfSignals = nullptr;
std::atomic<bool> signalCame = false;

BOOL WINAPI onEndSignal(DWORD event) {
    {
        const std::scoped_lock lock(signalMutex);
        if (!wakeupOfSignals) return FALSE;
        signalCame = true;
        wakeupOfSignals->wake();
    }
    // When its console closes, a program ends as soon as this returns. Until then it has some
    // seconds in which to save.
    if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) ::Sleep(INFINITE);
    return TRUE;
}

} // namespace

EndSignals::EndSignals(Wakeup& wakeup) {
    // The handler is never removed, because that would wait for a handler that sleeps.
    [[maybe_unused]] static const BOOL added = ::SetConsoleCtrlHandler(onEndSignal, TRUE);
    const std::scoped_lock lock(signalMutex);
    signalCame = false;
    wakeupOfSignals = &wakeup;
}

EndSignals::~EndSignals() {
    const std::scoped_lock lock(signalMutex);
    wakeupOfSignals = nullptr;
}

bool EndSignals::came() const {
    return signalCame;
}

} // namespace maqueta::platform
