// Workloads in a Picture.
#pragma once

#include "api/kind.h"
#include "picture/pod_picture.h"
#include "sim/time.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::cluster {

// Properties of a kind (api/kind.cpp) that decide how a workload is drawn. `kind` is an api::Kind
// or the name of one.
bool hasOrdinals(const auto& kind) {
    return api::info(kind).workload.pods == api::Pods::Ordinals;
}
bool runsOnEachNode(const auto& kind) {
    return api::info(kind).workload.pods == api::Pods::OnePerNode;
}
bool runsOnSchedule(const auto& kind) {
    return api::info(kind).workload.makes == api::Kind::Job;
}
bool runsOnce(const auto& kind) {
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

struct BudgetPicture {
    std::string ns;
    std::string name;
    std::string kind = {}, workload = {}; // The first workload that it covers, if any.
    std::int32_t healthy = 0, needed = 0, allowed = 0;
    friend bool operator==(const BudgetPicture&, const BudgetPicture&) = default;
};

struct WorkloadPicture {
    api::Kind kind = api::Kind::Deployment;
    std::string ns = {};
    std::string name = {};
    std::string image = {};
    bool system = false;     // Part of the cluster itself, not of the user's application.
    std::int32_t wanted = 0; // Desired pods; for a Job, desired completions.
    std::int32_t ready = 0;
    std::int32_t available = 0; // Less than `ready` only for a Deployment.
    std::int32_t updated = 0;
    bool observed = true; // The status reflects the current spec (observedGeneration).
    Complaint complaint = {};
    // The bounds of a Deployment's rolling update: the most pods, and the fewest available pods.
    std::int32_t most = 0;
    std::int32_t least = 0;
    std::string maxSurge = {}, maxUnavailable = {};  // "25%". Both are empty for Recreate.
    std::vector<ReplicaSetPicture> replicaSets = {}; // The newest revision comes first.
    bool paused = false;
    // A Job counts its pods here, and a CronJob its Jobs.
    std::int32_t running = 0;
    std::int32_t succeeded = 0;
    std::int32_t failed = 0;
    bool ended = false; // of a Job: complete, or failed for good
    bool suspended = false;
    // A CronJob's schedule, and the times of its last and next run.
    std::string schedule = {};
    std::optional<sim::Time> last = {};
    std::optional<sim::Time> next = {};

    bool isDeployment() const { return kind == api::Kind::Deployment; }
    std::string kindName() const { return std::string(api::info(kind).name); }
    WorkloadKey key() const { return {api::info(kind).name, ns, name}; }
    // Whether its pods are meant to run until somebody stops them.
    bool lasts() const { return !runsOnce(kind) && !runsOnSchedule(kind); }
    // What counts towards `wanted`.
    std::int32_t achieved() const { return runsOnce(kind) ? succeeded : available; }
    friend bool operator==(const WorkloadPicture&, const WorkloadPicture&) = default;
};

// A HorizontalPodAutoscaler and its target.
struct AutoscalerPicture {
    // The autoscaler's calculation: pods × use ÷ aim = product. `pods` is 0 if there was none.
    struct Sum {
        std::int64_t pods = 0;
        std::string use = {}, aim = {}, product = {};
        std::int64_t asked = 0;
        bool isLimited = false; // `asked` differs from the rounded product.
        std::string metric = {};
        friend bool operator==(const Sum&, const Sum&) = default;
    };

    std::string ns;
    std::string name;
    std::string kind; // of its target
    std::string target;
    std::int32_t replicas = 0;
    std::int32_t wanted = 0;
    std::int32_t least = 1;
    std::int32_t most = 1;
    // The current and the target value, such as "84 %" and "60 %", of the metric that is highest
    // relative to its target. Empty until measured.
    std::string use;
    std::string aim;
    std::string metric = {}; // "cpu" or "memory"
    double share = 0;        // use / aim
    std::optional<sim::Time> scaled;
    // When the period began that its last measurement covers. Empty if it has none.
    std::optional<sim::Time> measuredFrom = {};
    bool awaitsNewPods = false; // It has scaled, and has not found the new number right yet.
    Sum lastSum = {};           // Lost when the Controller Manager restarts.
    Complaint complaint = {};
    // Its stabilization window for scaling down, if it has one of its own or is waiting.
    std::optional<sim::Duration> shrinkWindow = {};
    std::optional<sim::Time> waitsUntil = {}; // Set while fewer pods would do.
    double visitsToGrow = 0;                  // See autoscaler_load.h. It is 0 without visitors.

    // Prefers `lastSum` just after scaling, when the autoscaler's status still lags behind.
    const std::string& latestUse() const {
        const bool lags = lastSum.pods > 0 && lastSum.asked != wanted && lastSum.metric == metric;
        return lags ? lastSum.use : use;
    }
    friend bool operator==(const AutoscalerPicture&, const AutoscalerPicture&) = default;
};

// A workload whose rollout is in progress or stuck, or that still has a pod of an older template.
struct RolloutPicture {
    std::string ns;
    std::string kind;
    std::string name;
    std::string revision; // The value of the newest pods' revision label.
    std::map<std::string, std::int64_t> numbers = {}; // The revision number for each label value.
    friend bool operator==(const RolloutPicture&, const RolloutPicture&) = default;
};

} // namespace maqueta::cluster
