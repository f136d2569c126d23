#include "picture/picture.h"

#include "base/strings.h"
#include "picture/indices.h"

#include <algorithm>

namespace maqueta::cluster {

bool PictureScope::shows(std::string_view in, bool ofSystem) const {
    return ns.empty() ? system || !ofSystem : in == ns;
}

std::int32_t Picture::machineIndex(std::string_view name) const {
    if (machineNames && machineNames->size() == machines.size()) {
        const auto at = machineNames->find(name);
        return at == machineNames->end() ? -1 : at->second;
    }
    for (std::size_t i = 0; i < machines.size(); ++i)
        if (machines[i].spec.name == name) return static_cast<std::int32_t>(i);
    return -1;
}

std::int32_t Picture::podIndex(std::string_view ns, std::string_view name) const {
    // A few are looked through: pictures that somebody made by hand may have them in any order.
    constexpr std::size_t few = 32;
    std::size_t recorded = pods.size();
    while (recorded > few && pods[recorded - 1].onlyRunning) --recorded;
    std::size_t from = 0;
    if (recorded > few) {
        // The store's keys end a namespace with a slash, which stands behind a hyphen.
        const auto before = [&](const PodPicture& pod) {
            const auto [mine, its] =
                std::mismatch(pod.ns.begin(), pod.ns.end(), ns.begin(), ns.end());
            if (mine == pod.ns.end() && its == ns.end()) return pod.name < name;
            return (mine == pod.ns.end() ? '/' : *mine) < (its == ns.end() ? '/' : *its);
        };
        const std::size_t at =
            partitionPoint(recorded, [&](std::size_t i) { return before(pods[i]); });
        if (at < recorded && pods[at].name == name && pods[at].ns == ns)
            return static_cast<std::int32_t>(at);
        from = recorded;
    }
    for (std::size_t i = from; i < pods.size(); ++i)
        if (pods[i].name == name && pods[i].ns == ns) return static_cast<std::int32_t>(i);
    return -1;
}

const ProcessPicture* Picture::processOn(const MachinePicture* machine, ProcessKind kind) const {
    for (const ProcessPicture& p : processes)
        if (p.kind == kind && &machines[p.machine] == machine) return &p;
    return nullptr;
}

const WorkloadPicture* Picture::workload(const WorkloadKey& key) const {
    for (const WorkloadPicture& w : workloads)
        if (w.name == key[2] && w.key() == key) return &w;
    return nullptr;
}

const RolloutPicture* Picture::rolloutOf(const WorkloadKey& workload) const {
    for (const RolloutPicture& r : rollouts)
        if (WorkloadKey{r.kind, r.ns, r.name} == workload) return &r;
    return nullptr;
}

std::int64_t Picture::versionOf(const PodPicture& pod) const {
    const RolloutPicture* rollout = rolloutOf(pod.workloadKey());
    if (!rollout) return 0;
    const auto known = rollout->numbers.find(pod.revision);
    return known == rollout->numbers.end() ? 0 : known->second;
}

bool Picture::isOld(const PodPicture& pod) const {
    const RolloutPicture* rollout = rolloutOf(pod.workloadKey());
    return rollout && rollout->revision != pod.revision;
}

const AutoscalerPicture* Picture::autoscalerOf(std::string_view kind, std::string_view ns,
                                               std::string_view name) const {
    for (const AutoscalerPicture& each : autoscalers)
        if (each.target == name && each.ns == ns && each.kind == kind) return &each;
    return nullptr;
}

const ServicePicture* Picture::service(std::string_view ns, std::string_view name) const {
    for (const ServicePicture& each : services)
        if (each.ns == ns && each.name == name) return &each;
    return nullptr;
}

const RouterPicture* Picture::router(std::string_view kind, std::string_view ns,
                                     std::string_view name) const {
    for (const RouterPicture& each : routers)
        if (each.kind == kind && each.ns == ns && each.name == name) return &each;
    return nullptr;
}

std::vector<std::pair<std::string, std::string>>
Picture::placesBehind(const RouterPicture& router) const {
    std::vector<std::pair<std::string, std::string>> places;
    for (const RouterPicture& each : routers) {
        if (router.kind == "Gateway" ? !each.standsBehind(router) : &each != &router) continue;
        for (const RouterLine& line : each.lines) {
            std::pair place{each.hostFor(line), RouterPicture::pathFor(line)};
            // A route without a host has that of its listener.
            for (const RouterPicture& front : routers)
                if (place.first == "*" && each.standsBehind(front) && !front.lines.empty())
                    place.first = front.hostFor(front.lines.front());
            if (!base::isAmong(place, places)) places.push_back(std::move(place));
        }
    }
    return places;
}

const RecordPicture* Picture::toldRecord() const {
    return base::findBy(records, &RecordPicture::isTold, true);
}

const Diagnosis* Picture::diagnosisOf(const api::ObjectId& object) const {
    const PodPicture* own = object.kind == "Pod" ? pod(object.ns, object.name) : nullptr;
    if (own && troubleOf(*own).empty()) return nullptr;
    return base::findBy(diagnoses, &Diagnosis::object,
                        own ? api::ObjectId{own->workloadKind, own->ns, own->workload} : object);
}

VisitsPicture Picture::visits(std::string_view name) const {
    VisitsPicture all;
    for (const VisitorsPicture& each : visitors) {
        if (!name.empty() && each.name != name) continue;
        all.perSecond += each.perSecond;
        all.median = std::max(all.median, each.median.value_or(sim::Duration{}));
        all.p99 = std::max(all.p99, each.p99.value_or(sim::Duration{}));
        all.lately.answered += each.lately.answered;
        all.lately.failed += each.lately.failed;
        all.lately.period = each.lately.period;
    }
    return all;
}

MachineSpec Picture::another(Role role) const {
    using Zone = std::pair<std::string, std::size_t>;
    std::vector<Zone> zones; // as they came, with their workers
    for (const MachinePicture& m : machines) {
        if (m.spec.role != role || role != Role::Worker || m.spec.zone.empty()) continue;
        if (Zone* zone = base::findBy(zones, &Zone::first, m.spec.zone))
            ++zone->second;
        else
            zones.emplace_back(m.spec.zone, 1);
    }
    return {.name = {},
            .role = role,
            .zone = zones.empty() ? "" : std::ranges::min(zones, {}, &Zone::second).first};
}

Picture::Picture() = default;
Picture::Picture(const Picture&) = default;
Picture::Picture(Picture&&) noexcept = default;
Picture& Picture::operator=(const Picture&) = default;
Picture& Picture::operator=(Picture&&) noexcept = default;
Picture::~Picture() = default;

} // namespace maqueta::cluster
