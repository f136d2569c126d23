// A script of many acts: hands on the hardware and requests in turn, faster than the requests are
// answered.
#include "app/bench/bench.h"
#include "app/platform/process.h"

namespace maqueta::app {

std::optional<Figure> script10k(Lab&) {
    constexpr int acts = 10'000;
    history::History history(cluster::defaultTopology(), {}, 1);
    history.advance(sim::Time{} + sim::minutes(1));
    const double began = platform::processSeconds(); // other programs must not count
    for (int i = 0; i < acts; ++i) {
        history.advance(history.now() + sim::milliseconds(2));
        const bool even = i % 4 < 2;
        const cluster::Intervention act =
            i % 2 == 0 ? cluster::Intervention(cluster::Cordon{"worker-1", even})
            : even     ? cluster::Intervention(cluster::PullCable{"worker-2"})
                       : cluster::Intervention(cluster::PlugCable{"worker-2"});
        if (!history.act(act)) return {};
    }
    return Figure{platform::processSeconds() - began, "s"};
}

} // namespace maqueta::app
