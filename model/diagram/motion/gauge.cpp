#include "diagram/motion/gauge.h"

#include "picture/pod_table.h"

#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::diagram {
namespace {

using cluster::PodLook;
using cluster::PodPicture;
using cluster::WorkloadPicture;

// An ordinary end takes its grace; this one would go on for ever.
bool runsUnheard(const cluster::Picture& picture, const cluster::PodRow& pod) {
    if (pod.onlyRunning) return true;
    return pod.look == PodLook::Terminating && pod.machine >= 0 &&
           !picture.machineAt(pod.machine)->ready;
}

// Of each Deployment, in one walk: pods of one stand together in their order of names.
std::vector<Gauge> measured(const cluster::Picture& picture) {
    std::vector<Gauge> all;
    std::map<std::pair<std::string_view, std::string_view>, std::uint32_t> byName;
    for (const WorkloadPicture& d : picture.workloads) {
        if (!d.isDeployment()) break; // They come first.
        const auto index = static_cast<std::uint32_t>(all.size());
        byName.emplace(std::pair(std::string_view(d.ns), std::string_view(d.name)), index);
        all.push_back({.deployment = index});
    }
    const auto table = cluster::podTableOf(picture);
    for (const cluster::PodRun& run : table->runs()) {
        const PodPicture& first = picture.pods[run.first];
        const auto at = byName.find({first.ns, first.workload});
        if (at == byName.end()) continue;
        Gauge& out = all[at->second];
        const bool newer =
            first.image == picture.workloads[out.deployment].image && !picture.isOld(first);
        for (std::uint32_t i = run.first; i < run.end; ++i) {
            const cluster::PodRow& pod = table->rows()[i];
            out.running += pod.running ? 1 : 0;
            out.unheard += pod.running && runsUnheard(picture, pod) ? 1 : 0;
            if (pod.onlyRunning || pod.look == PodLook::Terminating) continue;
            ++(newer ? out.newer : out.older);
            if (pod.look == PodLook::Ready) ++(newer ? out.newerReady : out.olderReady);
        }
    }
    return all;
}

} // namespace

std::optional<Gauge> gaugeOf(const cluster::Picture& picture) {
    std::optional<Gauge> counts, kept;
    for (Gauge& gauge : measured(picture)) {
        const WorkloadPicture& d = picture.workloads[gauge.deployment];
        if (gauge.older > 0 && d.wanted > 0) return gauge;
        if (d.available != d.wanted) continue;
        const bool more = gauge.unheard > 0 && gauge.running > d.wanted;
        if (!more && (d.replicaSets.size() < 2 || d.wanted == 0)) continue;
        gauge.kind = more ? Gauge::Kind::Counts : Gauge::Kind::Kept;
        std::optional<Gauge>& place = more ? counts : kept;
        if (!place) place = gauge;
    }
    return counts ? counts : kept;
}

} // namespace maqueta::diagram
