#include "app/cli/assumed.h"

#include "app/console/output.h"
#include "base/utf8.h"
#include "cluster/world.h"
#include "images/catalogue.h"
#include "machines/containers/places.h"

#include <algorithm>
#include <map>

namespace maqueta::app {

base::Json assumedOf(const cluster::World& world, const cluster::Picture& picture) {
    base::Json rows = base::Json::array();
    std::map<std::pair<std::string, std::string>, int> counts;
    for (const cluster::PodPicture& pod : picture.pods) {
        if (pod.system) continue;
        const node::PodRecord* record = cluster::findPod(world, pod.ns, pod.name).record;
        if (!record) continue;
        for (const node::ContainerRecord& container : record->containers)
            if (!container.notes->unknown.empty() || !images::isKnown(container.image) ||
                world.kubeletOptions().images.find(container.image).imported)
                ++counts[{container.image.str(), container.notes->unknown.str()}];
    }
    for (const auto& [what, count] : counts)
        rows.push_back(
            {{"image", what.first},
             {"unknown", what.second.empty() ? "the image" : base::validUtf8(what.second)},
             {"containers", count}});
    return rows;
}

void printAssumed(const base::Json& assumed) {
    constexpr std::size_t mostRows = 12;
    if (!assumed.empty()) print(stdout, "\nAssumed to work\n");
    const std::size_t rows = std::min(assumed.size(), mostRows);
    std::size_t width = 40;
    for (std::size_t i = 0; i < rows; ++i)
        width = std::max(width, assumed[i]["image"].get<std::string>().size());
    for (std::size_t i = 0; i < rows; ++i)
        print(stdout, "  %-*s the model does not know %s\n", static_cast<int>(width),
              assumed[i]["image"].get<std::string>().c_str(),
              assumed[i]["unknown"].get<std::string>().c_str());
    if (assumed.size() > mostRows) print(stdout, "  and %zu more\n", assumed.size() - mostRows);
}

} // namespace maqueta::app
