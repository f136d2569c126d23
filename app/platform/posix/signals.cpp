#include "app/platform/signals.h"

#include <csignal>

namespace maqueta::platform {
namespace {

// A signal handler reaches nothing but what is global.
std::atomic<Wakeup*> wakeupOfSignals = nullptr;
std::atomic<bool> signalCame = false;

extern "C" void onEndSignal(int) {
    signalCame = true;
    if (Wakeup* wakeup = wakeupOfSignals) wakeup->wake();
}

} // namespace

EndSignals::EndSignals(Wakeup& wakeup) {
    signalCame = false;
    wakeupOfSignals = &wakeup;
    std::signal(SIGINT, onEndSignal);
    std::signal(SIGTERM, onEndSignal);
    // Under nohup the cluster is meant to outlive its terminal.
    if (std::signal(SIGHUP, onEndSignal) == SIG_IGN) std::signal(SIGHUP, SIG_IGN);
    // Whoever reads the output may have gone with the terminal, and the work is still to be saved.
    std::signal(SIGPIPE, SIG_IGN);
}

EndSignals::~EndSignals() {
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGTERM, SIG_DFL);
    if (std::signal(SIGHUP, SIG_DFL) == SIG_IGN) std::signal(SIGHUP, SIG_IGN);
    wakeupOfSignals = nullptr;
}

bool EndSignals::came() const {
    return signalCame;
}

} // namespace maqueta::platform
