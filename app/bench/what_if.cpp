// An imported cluster of 500 nodes and 10,000 pods loses one of its three zones.
#include "app/bench/bench.h"
#include "app/bench/made_cluster.h"
#include "app/platform/process.h"
#include "document/replay.h"
#include "dump/import.h"
#include "machines/options.h"
#include "whatif/run.h"

namespace maqueta::app {

std::optional<Figure> whatIf500(Lab& lab) {
    auto document = dump::importDump({madeCluster(500, 10'000)}, {});
    if (!document) return lab.error = document.error().message, std::nullopt;
    const auto opened = document::replay(*document, *document->settings.configuration());
    const cluster::World& world = opened->history.world();
    auto run = whatif::Run::start(world, {{whatif::Lose{{"zone", "b"}}}});
    if (!run) return lab.error = run.error().message, std::nullopt;
    const double began = platform::processSeconds();
    run->work(SIZE_MAX);
    const double seconds = platform::processSeconds() - began;
    const whatif::Answer& answer = run->answer();
    if (!answer.settled || answer.moves.empty())
        return lab.error = "the cluster did not recover from the loss", std::nullopt;
    return Figure{seconds,
                  "s",
                  {{"simulatedSeconds", (answer.ended - answer.began).seconds()},
                   {"events", static_cast<double>(run->afterwards().events() - world.events())},
                   {"lostPods", static_cast<double>(answer.lostPods)}}};
}

} // namespace maqueta::app
