// All weak spots of the made-up cluster are searched, as the window and the command do it.
#include "app/bench/bench.h"
#include "app/bench/made_cluster.h"
#include "app/platform/process.h"
#include "document/replay.h"
#include "dump/import.h"
#include "machines/options.h"
#include "whatif/weak_spots/search.h"

#include <algorithm>

namespace maqueta::app {

std::optional<Figure> weakSpots120(Lab&) {
    auto document = dump::importDump({.objects = madeCluster(120, 2'500)}, {});
    if (!document) return {};
    const auto opened = document::replay(*document, *document->settings.configuration());
    if (!opened) return {};
    const double began = platform::processSeconds();
    whatif::WeakSpotSearch search(opened->history.world());
    while (!search.work(2'000)) {
    }
    const double seconds = platform::processSeconds() - began;
    const std::vector<whatif::WeakSpot>& found = search.found().ranked;
    // A search that misses the planted weak spots gives no result.
    for (const char* name :
         {"ledger-db", "sign-in", "queue", "invoices", "thumbnails", "search-index"})
        if (std::ranges::none_of(found,
                                 [&](const auto& spot) { return spot.workload.name == name; }))
            return {};
    return Figure{seconds, "s", {{"weak_spots", double(found.size())}}};
}

} // namespace maqueta::app
