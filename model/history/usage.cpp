#include "history/usage.h"

#include "api/kinds/deployment.h"
#include "api/kinds/network/service.h"
#include "api/kinds/pod.h"
#include "api/kinds/pod_resize.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "api/view/workloads.h"
#include "api/walk.h"
#include "cluster/world.h"
#include "picture/workload_picture_maker.h"

#include <algorithm>
#include <charconv>
#include <map>

namespace maqueta::history {
namespace {

using UsageNow = std::map<std::string, Usage::Values>;

constexpr const char* podCountPrefix = "pods of ";

std::string trackKey(std::string_view kind, std::string_view ns, std::string_view name) {
    return std::string(kind).append("/").append(ns).append("/").append(name);
}

template <class F>
void forEachRuntime(const cluster::World& world, F&& f) {
    for (std::uint32_t i = 0; i < world.machineCount(); ++i)
        if (const network::MachineId id{i}; world.machine(id).exists && world.machine(id).on)
            f(world.machine(id).spec.name, world.runtime(id), world.localTime(id));
}

// A quiet cluster has the same stamp from second to second, and its pods are then not added up.
std::uint64_t usageStamp(const cluster::World& world, const store::Root& root) {
    sim::Fingerprint stamp;
    const auto addRevisions = [&](api::Kind kind) {
        api::forEachKey(root.table, api::prefixOf(kind),
                        [&](const api::Text&, const store::KeyValue& entry) {
                            stamp.add(static_cast<std::uint64_t>(entry.modRevision));
                        });
    };
    for (const api::Kind kind :
         {api::Kind::Pod, api::Kind::Service, api::Kind::HorizontalPodAutoscaler})
        addRevisions(kind);
    for (const api::Kind kind : api::workloadKinds()) addRevisions(kind);

    forEachRuntime(world, [&](const std::string&, const node::Runtime& runtime, sim::Time now) {
        for (const auto& pod : runtime.pods())
            for (const node::ContainerRecord& container : pod->containers) {
                if (!container.current.running(now)) continue;
                stamp.add(container.current.id << 32 |
                          static_cast<std::uint32_t>(container.cpuMilli));
                stamp.add(static_cast<std::uint64_t>(container.memoryBytes));
            }
    });
    return stamp.digest();
}

// Whole numbers add up to the same in any order.
struct Amounts {
    std::int64_t cpuRequested = 0, cpuUsed = 0, memoryRequested = 0, memoryUsed = 0;
    std::int64_t runningPods = 0;
    std::int64_t readyPods = 0;

    void operator+=(const Amounts& more) {
        cpuRequested += more.cpuRequested;
        cpuUsed += more.cpuUsed;
        memoryRequested += more.memoryRequested;
        memoryUsed += more.memoryUsed;
        runningPods += more.runningPods;
        readyPods += more.readyPods;
    }
    Usage::Values podCounts() const {
        return {static_cast<float>(runningPods), static_cast<float>(readyPods), Usage::unknown,
                Usage::unknown};
    }
    Usage::Values values() const {
        constexpr float mebibyte = 1024 * 1024;
        return {static_cast<float>(cpuRequested), static_cast<float>(cpuUsed),
                static_cast<float>(memoryRequested) / mebibyte,
                static_cast<float>(memoryUsed) / mebibyte};
    }
};

// Asks the machine, because a pod runs on when the API has lost its record.
std::int64_t runningOutsideKubeSystem(const node::Runtime& runtime, sim::Time now) {
    std::int64_t count = 0;
    for (const auto& pod : runtime.pods()) {
        const bool isOfUser = !pod->ofMachine && pod->ns != "kube-system";
        if (isOfUser && pod->anyRunning(now)) ++count;
    }
    return count;
}

// Adds the pods up. Requests are what the API says, and use is what runs in truth.
class UsageCounter {
public:
    UsageCounter(const cluster::World& world, const store::Root& root) : root_(root) {
        forEachRuntime(
            world, [&](const std::string& name, const node::Runtime& runtime, sim::Time now) {
                nodes_[name] = {
                    &runtime, now, {0, runtime.usedCpuMilli(now), 0, runtime.usedMemoryBytes(now)}};
                userPods_.runningPods += runningOutsideKubeSystem(runtime, now);
            });
        api::forEachObject(root.table, api::Kind::Service, {}, [&](const api::Object& object) {
            const api::Service& service = api::readService(object);
            if (service.selector.empty()) return;
            const auto& [label, value] = *service.selector.begin();
            services_[{object.meta.ns, label, value}].emplace_back(
                &service, &sums_[trackKey("Service", object.meta.ns, object.meta.name)]);
        });
        api::forEachObject(root.table, api::Kind::Pod, {}, [&](const api::Object& object) {
            if (const auto& pod = api::objectAs<api::Pod>(&object); !pod.finished()) add(pod);
        });
    }

    bool hasPods() const { return pods_.size() <= Usage::mostPods; }
    UsageNow all() const {
        UsageNow out;
        for (const auto& [key, sum] : sums_) {
            out[key] = sum.values();
            if (!key.starts_with("Service/")) out[podCountPrefix + key] = sum.podCounts();
        }
        out[podCountPrefix + trackKey("Cluster", {}, {})] = userPods_.podCounts();

        Amounts cluster;
        for (const auto& [name, node] : nodes_) {
            cluster += node.sum;
            if (node.sum.values() != Usage::Values{})
                out[trackKey("Node", {}, name)] = node.sum.values();
        }
        out[trackKey("Cluster", {}, {})] = cluster.values();
        if (hasPods())
            for (const auto& [pod, its] : pods_)
                out[trackKey("Pod", pod->meta.ns, pod->meta.name)] = its.values();
        return out;
    }

private:
    struct Host {
        const node::Runtime* runtime = nullptr; // A machine without power has none.
        sim::Time now;
        Amounts sum;
    };

    void add(const api::Pod& pod) {
        const api::ResourceList requests = api::podRequests(pod);
        Amounts its{requests.milliCpu(), 0, requests.value(api::names::memory), 0};
        if (!pod.nodeName.empty()) {
            Host& host = nodes_[pod.nodeName];
            host.sum += its;
            if (const node::PodRecord* record =
                    host.runtime ? host.runtime->find(pod.meta.uid) : nullptr)
                for (const node::ContainerRecord& container : record->containers)
                    if (container.current.running(host.now)) {
                        its += {0, container.cpuMilli, 0, container.memoryBytes};
                        its.runningPods = 1;
                    }
        }

        its.readyPods = pod.ready() && !pod.meta.deletionTime ? 1 : 0;
        if (!api::isSystemObject(pod)) {
            userPods_.readyPods += its.readyPods;
            if (pod.meta.ns == "kube-system") userPods_.runningPods += its.runningPods;
        }

        if (pods_.empty() || !isSibling(*pods_.back().first, pod)) findGroups(pod);
        for (Amounts* sum : groups_) *sum += its;
        pods_.emplace_back(&pod, its);
    }
    // Pods of one template follow one another in the store, and belong to the same groups.
    static bool isSibling(const api::Pod& a, const api::Pod& b) {
        const api::OwnerReference *one = a.meta.controller(), *other = b.meta.controller();
        return one && other && one->uid == other->uid && a.meta.labels == b.meta.labels;
    }
    void findGroups(const api::Pod& pod) {
        groups_.clear();
        if (const api::OwnerReference* controller = pod.meta.controller()) {
            const api::ObjectId owner = api::ClusterView(root_).workloadOf(pod);
            groups_.push_back(&sums_[trackKey(owner.kind, pod.meta.ns, owner.name)]);
            if (controller->kind != owner.kind)
                groups_.push_back(
                    &sums_[trackKey(controller->kind, pod.meta.ns, controller->name)]);
        }
        for (const auto& [label, value] : pod.meta.labels)
            if (const auto found = services_.find({pod.meta.ns, label, value});
                found != services_.end())
                for (const auto& [service, sum] : found->second)
                    if (service->selects(pod.meta.labels)) groups_.push_back(sum);
    }

    const store::Root& root_;
    std::map<std::string, Amounts> sums_;
    Amounts userPods_;
    std::map<std::string_view, Host> nodes_;
    // Services are found by their namespace and the first label of their selector.
    std::map<std::array<std::string_view, 3>, std::vector<std::pair<const api::Service*, Amounts*>>>
        services_;
    std::vector<std::pair<const api::Pod*, Amounts>> pods_;
    std::vector<Amounts*> groups_; // The last pod counts in these.
};

void addDesiredPods(const api::Object& workload, UsageNow& now) {
    if (api::isMadeByWorkload(workload)) return;

    const api::ObjectId id = api::idOf(workload);
    const std::string key = podCountPrefix + trackKey(id.kind, id.ns, id.name);
    Usage::Values& counts = now.try_emplace(key, Amounts().podCounts()).first->second;
    counts[Usage::Desired] = static_cast<float>(api::countsOf(workload).wanted);

    const auto* deployment = api::objectCast<api::Deployment>(&workload);
    if (deployment && deployment->strategy == api::Deployment::Strategy::RollingUpdate)
        counts[Usage::LeastAllowed] =
            static_cast<float>(deployment->replicas - deployment->slack().missing);
}

Usage::Values scalingOf(const cluster::AutoscalerPicture& scaler) {
    int aim = 100;
    if (scaler.aim.ends_with('%')) std::from_chars(scaler.aim.data(), &scaler.aim.back(), aim);
    Usage::Values values{static_cast<float>(scaler.replicas),    static_cast<float>(scaler.wanted),
                         static_cast<float>(scaler.least),       static_cast<float>(scaler.most),
                         static_cast<float>(scaler.share * aim), static_cast<float>(aim)};

    // The status has zeros until the autoscaler has looked, and it never asks for none.
    if (scaler.replicas == 0) values[Usage::Current] = Usage::unknown;
    if (scaler.wanted == 0) values[Usage::Wanted] = Usage::unknown;
    if (scaler.use.empty()) values[Usage::Use] = Usage::unknown;
    return values;
}

// Every other point goes, but never the first or the last one.
Usage::Points thinnedPoints(Usage::Points points, std::size_t most) {
    while (points.size() > most) {
        std::size_t kept = 0;
        for (std::size_t i = 0; i < points.size(); ++i)
            if (i % 2 == 0 || i + 1 == points.size()) points[kept++] = points[i];
        points.resize(kept);
    }
    points.shrink_to_fit();
    return points;
}

} // namespace

const Usage::Points& Usage::of(std::string_view kind, std::string_view ns,
                               std::string_view name) const {
    static const Points none;
    const std::string key = trackKey(kind, ns, name);
    const auto found = std::ranges::lower_bound(*tracks_, key, {}, &Track::key);
    return found != tracks_->end() && found->key == key ? *found->points : none;
}

const Usage::Points& Usage::podsOf(std::string_view kind, std::string_view ns,
                                   std::string_view name) const {
    return of(std::string(podCountPrefix).append(kind), ns, name);
}

std::size_t Usage::points() const {
    std::size_t count = 0;
    for (const Track& track : *tracks_) count += track.points->size();
    return count;
}

void Usage::sample(const cluster::World& world) {
    // A sample visits every track, so a large cluster is sampled less often while it changes.
    constexpr std::int64_t tracksForOneSecond = 500;
    const Points& whole = of("Cluster", {}, {});
    const sim::Duration pause = sim::seconds(std::ssize(*tracks_) / tracksForOneSecond);
    if (!whole.empty() && world.now() - whole.back().at < pause) return;

    const store::Root root = world.storeRoot();
    const std::uint64_t stamp = usageStamp(world, root);
    if (std::exchange(stamp_, stamp) == stamp) return;
    const UsageCounter counter(world, root);
    hasPods_ = counter.hasPods();
    UsageNow now = counter.all();
    for (const api::Kind kind : api::workloadKinds())
        api::forEachObject(root.table, kind, {},
                           [&](const api::Object& workload) { addDesiredPods(workload, now); });
    api::forEachObject(
        root.table, api::Kind::HorizontalPodAutoscaler, {}, [&](const api::Object& object) {
            now[trackKey("HorizontalPodAutoscaler", object.meta.ns, object.meta.name)] =
                scalingOf(cluster::autoscalerPictureOf(object));
        });

    Tracks tracks;
    for (const Track& track : *tracks_) {
        if (!hasPods_ && track.key.starts_with("Pod/")) continue;
        const auto found = now.extract(track.key);
        const Values values = found ? found.mapped() : Values{};
        tracks.push_back(track);
        if (values == track.points->back().values) continue;
        Points longer = *track.points;
        longer.push_back({world.now(), values});
        tracks.back().points = std::make_shared<const Points>(std::move(longer));
    }
    const auto known = std::ssize(tracks);
    for (const auto& [key, values] : now)
        tracks.push_back({key, std::make_shared<const Points>(Points{{world.now(), values}})});
    std::ranges::inplace_merge(tracks, tracks.begin() + known, {}, &Track::key);
    keep(std::move(tracks));
}

// What has been gone for longest makes room first, and then the youngest tracks do.
void Usage::keep(Tracks tracks) {
    constexpr std::size_t mostInTrack = 1200;
    if (tracks.size() > mostTracks) {
        std::ranges::stable_sort(tracks, {}, [](const Track& track) {
            const Point& last = track.points->back();
            const bool gone = last.values == Values{};
            return std::pair(gone, gone ? -last.at.ns : track.points->front().at.ns);
        });
        tracks.resize(mostTracks);
        std::ranges::sort(tracks, {}, &Track::key);
    }
    const std::size_t most =
        std::min(mostInTrack, mostPoints / std::max<std::size_t>(tracks.size(), 1));
    for (Track& track : tracks)
        if (track.points->size() > most)
            track.points = std::make_shared<const Points>(thinnedPoints(*track.points, most));
    tracks_ = std::make_shared<const Tracks>(std::move(tracks));
}

void Usage::forgetAfter(sim::Time at) {
    Tracks tracks;
    for (const Track& track : *tracks_) {
        const Points& points = *track.points;
        const auto end = std::ranges::upper_bound(points, at, {}, &Point::at);
        if (end == points.end())
            tracks.push_back(track);
        else if (end != points.begin())
            tracks.push_back({track.key, std::make_shared<const Points>(points.begin(), end)});
    }
    tracks_ = std::make_shared<const Tracks>(std::move(tracks));
    stamp_ = 0;
}

} // namespace maqueta::history
