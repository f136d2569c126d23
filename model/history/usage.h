// CPU and memory over time for the cluster and each node, workload, Service and pod, the pod counts
// of each workload, and the numbers of each autoscaler. Everything is recorded, because a replay
// for each new selection would take too long in a large cluster.
//
// Only changes are kept, within fixed bounds. Its copies share tracks that nobody alters, so a copy
// costs nothing and may cross threads. A Series owns it.
//
// Requests come from the API and include a workload's pending pods. Use is what really runs. An
// autoscaler's use is its last measurement. At the bounds (5 MB), tracks of
// deleted objects go first. A full track loses every other point, so old short peaks can vanish.
#pragma once

#include "sim/time.h"

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::cluster {
class World;
}

namespace maqueta::history {

class Usage {
public:
    static constexpr std::size_t mostPods = 500; // above it, charts show a pod's workload
    static constexpr std::size_t mostTracks = 12'000;
    static constexpr std::size_t mostPoints = 160'000; // All tracks share them evenly.

    // CPU counts thousandths of a core, and memory MiB.
    enum Amount : std::uint8_t { CpuRequested, CpuUsed, MemoryRequested, MemoryUsed };
    // Use and Aim are percent of the request. An aim that is an amount counts as 100.
    enum Scaling : std::uint8_t { Current, Wanted, Least, Most, Use, Aim };
    // Running is the truth on the machines. Ready is what the API says, without Terminating pods,
    // as a Deployment counts. Only a Deployment with rolling updates has LeastAllowed.
    enum PodCount : std::uint8_t { Running, Ready, Desired, LeastAllowed };
    using Values = std::array<float, 6>;
    static constexpr float unknown = -1;

    // Its values hold until the next point. What is gone ends with zeros.
    struct Point {
        sim::Time at;
        Values values{};
        friend bool operator==(const Point&, const Point&) = default;
    };
    using Points = std::vector<Point>;

    // The whole cluster has the kind "Cluster" and no name. What was never noted has no points.
    const Points& of(std::string_view kind, std::string_view ns, std::string_view name) const;
    // The PodCounts of a workload, a ReplicaSet, or the cluster without its own system pods.
    const Points& podsOf(std::string_view kind, std::string_view ns, std::string_view name) const;
    bool hasPods() const { return hasPods_; }
    std::size_t points() const;

    void sample(const cluster::World& world);
    void forgetAfter(sim::Time at);

private:
    struct Track {
        std::string key;
        std::shared_ptr<const Points> points;
    };
    using Tracks = std::vector<Track>; // sorted by key

    void keep(Tracks tracks);

    std::shared_ptr<const Tracks> tracks_ = std::make_shared<const Tracks>();
    std::uint64_t stamp_ = 0; // digest of the last sample's inputs
    bool hasPods_ = true;
};

} // namespace maqueta::history
