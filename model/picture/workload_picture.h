// Workloads in a Picture.
#pragma once

#include "api/kind.h"
#include "sim/time.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::cluster {

// How a workload is drawn follows from the row of its kind (api/kind.cpp).
inline bool hasOrdinals(std::string_view kind) {
    return api::info(kind).workload.pods == api::Pods::Ordinals;
}
inline bool runsOnEachNode(std::string_view kind) {
    return api::info(kind).workload.pods == api::Pods::OnePerNode;
}
inline bool runsOnSchedule(std::string_view kind) {
    return api::info(kind).workload.makes == api::Kind::Job;
}
inline bool runsOnce(std::string_view kind) {
    return api::info(kind).workload.pods == api::Pods::ToCompletion && !runsOnSchedule(kind);
}

// What blocks a controller, as it reported in a condition or an event. workload_trouble.h puts it
// into plain words.
struct Complaint {
    std::string reason = {}; // Empty when nothing blocks it.
    std::string message = {};
    friend bool operator==(const Complaint&, const Complaint&) = default;
};

struct ReplicaSetPicture {
    std::string name;
    std::string hash; // The PodPicture::revision of its pods.
    std::int64_t revision = 0;
    std::string image;
    std::int32_t wanted = 0;
    std::int32_t ready = 0;
    std::int64_t formerly = 0; // Its revision before a rollback raised it.
    friend bool operator==(const ReplicaSetPicture&, const ReplicaSetPicture&) = default;
};

struct DeploymentPicture {
    std::string ns;
    std::string name;
    std::string image;
    std::int32_t replicas = 0;
    std::int32_t updated = 0;
    std::int32_t ready = 0;
    std::int32_t available = 0;
    // What a rolling update keeps to: pods at most, and available ones at least.
    std::int32_t most = 0;
    std::int32_t least = 0;
    std::vector<ReplicaSetPicture> replicaSets = {}; // The newest revision comes first.
    bool paused = false;
    Complaint complaint = {};
    friend bool operator==(const DeploymentPicture&, const DeploymentPicture&) = default;
};

// A ResourceQuota, reduced to its most used resource.
struct QuotaPicture {
    std::string ns;
    std::string name;
    std::string resource = {}; // "pods", "requests.cpu"
    std::string used = {};
    std::string hard = {};
    double share = 0; // 1 or more when the quota is full.
    friend bool operator==(const QuotaPicture&, const QuotaPicture&) = default;
};

struct WorkloadPicture {
    std::string ns;
    std::string name;
    std::string kind; // "StatefulSet", "DaemonSet", "Job", "CronJob", "ReplicaSet", ...
    std::string image;
    std::int32_t wanted = 0; // pods; of a Job successful ones
    std::int32_t ready = 0;
    // Of a Job; of a CronJob its Jobs, not their pods.
    std::int32_t running = 0;
    std::int32_t succeeded = 0;
    std::int32_t failed = 0;
    bool ended = false; // of a Job: complete, or failed for good
    bool suspended = false;
    // Of a CronJob.
    std::string schedule;
    std::optional<sim::Time> last;
    std::optional<sim::Time> next;
    Complaint complaint = {};

    // What counts towards `wanted`.
    std::int32_t achieved() const { return runsOnce(kind) ? succeeded : ready; }
    friend bool operator==(const WorkloadPicture&, const WorkloadPicture&) = default;
};

// A HorizontalPodAutoscaler and what it steers.
struct AutoscalerPicture {
    std::string ns;
    std::string name;
    std::string kind; // of its target
    std::string target;
    std::int32_t replicas = 0;
    std::int32_t wanted = 0;
    std::int32_t least = 1;
    std::int32_t most = 1;
    // Of the metric that is nearest to its target or farthest above it: "84 %" of "60 %"; empty
    // until it was measured.
    std::string use;
    std::string aim;
    double share = 0; // use / aim
    std::optional<sim::Time> scaled;
    Complaint complaint = {};
    friend bool operator==(const AutoscalerPicture&, const AutoscalerPicture&) = default;
};

// A workload is on its way from one template to another, or is stuck there, or still has a pod of
// an older one.
struct RolloutPicture {
    std::string ns;
    std::string kind;
    std::string name;
    std::string revision; // of the newest pods: the value of their label
    std::map<std::string, std::int64_t> numbers = {}; // The revision number for each label value.
    friend bool operator==(const RolloutPicture&, const RolloutPicture&) = default;
};

} // namespace maqueta::cluster
