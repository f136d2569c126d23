#include "machines/transport/load_balancer.h"

#include <algorithm>

namespace maqueta::cluster {

void LoadBalancer::addBackend(network::ProcessId server, bool up) {
    backends_.write().push_back({.server = server, .up = up});
}

void LoadBalancer::removeBackend(network::ProcessId server) {
    std::erase_if(backends_.write(), [&](const Backend& b) { return b.server == server; });
}

network::ProcessId LoadBalancer::choose(network::ProcessId except) {
    const auto& all = backends_.read();
    for (std::size_t i = 0; i < all.size(); ++i) {
        const Backend& candidate = all[(next_ + i) % all.size()];
        if (!candidate.up || candidate.server == except) continue;
        next_ = (next_ + i + 1) % all.size();
        return candidate.server;
    }
    return {};
}

bool LoadBalancer::wasUp(network::ProcessId server) const {
    const auto& all = backends_.read();
    return std::any_of(all.begin(), all.end(),
                       [&](const Backend& b) { return b.server == server && b.wasUp; });
}

LoadBalancer::Change LoadBalancer::judge(Backend& backend, bool good,
                                         const LoadBalancerOptions& options) {
    backend.answered = true;
    if (good == backend.up) {
        backend.streak = 0;
        return Change::Same;
    }
    if (++backend.streak < (good ? options.rise : options.fall)) return Change::Same;
    backend.up = good;
    backend.wasUp = backend.wasUp || !good;
    backend.streak = 0;
    return good ? Change::BroughtIn : Change::TakenOut;
}

std::vector<network::ProcessId> LoadBalancer::beginRound(const LoadBalancerOptions& options) {
    std::vector<network::ProcessId> takenOut;
    for (Backend& backend : backends_.write()) {
        if (!backend.answered && judge(backend, false, options) == Change::TakenOut)
            takenOut.push_back(backend.server);
        backend.answered = false;
    }
    return takenOut;
}

LoadBalancer::Change LoadBalancer::onAnswer(network::ProcessId server, bool ready,
                                            const LoadBalancerOptions& options) {
    for (Backend& backend : backends_.write())
        if (backend.server == server) return judge(backend, ready, options);
    return Change::Same;
}

} // namespace maqueta::cluster
