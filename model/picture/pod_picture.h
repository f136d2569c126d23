// A pod in a Picture.
#pragma once

#include "base/sentence.h"
#include "picture/labels_picture.h"
#include "sim/time.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::cluster {

enum class PodLook : std::uint8_t {
    Waiting,
    Assigned,
    Starting,
    Running,
    Ready,
    Unknown,
    Terminating,
    Succeeded,
    Failed
};

struct ContainerPicture {
    enum class Role : std::uint8_t { Init, Sidecar, Main };
    enum class State : std::uint8_t { Waiting, Running, Ready, Done, Failed };

    std::string name;
    Role role = Role::Main;
    State state = State::Waiting;
    std::int32_t restarts = 0;

    friend bool operator==(const ContainerPicture&, const ContainerPicture&) = default;
};

// A problem, short enough for a box in the diagram. Both fields are empty when there is none.
struct Trouble {
    // The causes that have advice of their own (diagnosis/).
    enum class Cause : std::uint8_t {
        Other,
        // The Scheduler's filters.
        Scheduler,
        Gate,
        NoClaim,
        NoVolume,
        Labels,
        OtherNode,
        ControlPlane,
        Affinity,
        AntiAffinity,
        Spread,
        HostPort,
        Room,
        // The kubelet.
        Data,
        DataHasCome, // It was missing when the kubelet last tried.
        Image,
        ImagePolicy,
        Root,
        Ends,
        InitRuns,
        Command,
        OutOfMemory,
        Crash,
        StartupProbe,
        LivenessProbe,
        ReadinessProbe,
        // The API server, and the autoscaler.
        Account,
        PriorityClass,
        RuntimeClass,
        Quota,
        QuotaNeeds,
        PodSecurity,
        LimitRange,
        AutoscalerNeeds,
        // A Service.
        Selector,
        TargetPort,
        Protocol,
        SharedLabel,
        Loopback
    };

    std::string word = {};     // Kubernetes' word: "Pending", "CrashLoopBackOff".
    base::Sentence plain = {}; // In plain words: "no node has 8 CPUs free".

    std::vector<Cause> causes = {}; // Nodes may refuse a pod for different ones.
    std::string container = {};     // Empty unless the cause is in one container.

    bool empty() const { return word.empty(); }
    bool has(Cause cause) const { return std::ranges::find(causes, cause) != causes.end(); }
    friend bool operator==(const Trouble& a, const Trouble& b) {
        return a.word == b.word && a.plain.text() == b.plain.text();
    }
};

// A copy of an api::Toleration that, unlike the original, may be passed to other threads.
struct TolerationPicture {
    std::string key;                  // An empty key stands for every key.
    std::optional<std::string> value; // If absent, every value is tolerated.
    std::string effect;               // An empty effect stands for every effect.
    std::optional<std::int64_t> seconds;

    bool tolerates(std::string_view taint) const; // The taint reads "key=value:Effect".
    std::string text() const;                     // As `kubectl describe` prints it.
};

// Kind, namespace and name. Points into the picture.
using WorkloadKey = std::array<std::string_view, 3>;

// A container that runs although the model knows nothing, or only a part, of what it does.
struct Assumption {
    std::string container;
    std::string image;
    bool isProbed = false;
    std::int32_t undeclaredPort = 0; // A probe asks it, and is assumed to get an answer.
};

struct PodPicture {
    std::string ns;
    std::string name;
    std::string uid;
    // The top-level owner, such as "web", or the pod's own name if it has none.
    std::string workload;
    std::string workloadKind = "Pod"; // "Deployment"
    std::string revision;             // The hash of the pod's template.
    std::string image;
    std::string ip;
    std::int32_t machine = -1; // index into Picture::machines of the node it is bound to; -1 = none
    PodLook look = PodLook::Waiting;
    std::string phase;        // as the API says it: Pending, Running, Succeeded, Failed
    bool running = false;     // A container actually runs, whatever the API says.
    bool onlyRunning = false; // its containers run, but the API has no such pod any more
    bool system = false;      // Part of the cluster itself, not of the user's application.
    bool resizing = false;    // The status has not yet confirmed the resources in the spec.
    std::string reason;       // ImagePullBackOff, Unschedulable, ...
    std::string message;
    // What keeps the pod waiting, such as a claim without a volume.
    base::Sentence obstacle;
    std::int32_t restarts = 0;
    std::int64_t cpuMilli = 0; // requested
    std::int64_t memory = 0;
    std::int64_t devices = 0; // Requested extended resources, such as GPUs.
    sim::Time created;
    std::string calls;                        // The addresses that the pod calls: "db:5432, cart".
    std::vector<std::string> policies;        // The NetworkPolicies that select the pod.
    std::vector<ContainerPicture> containers; // In starting order.
    std::vector<std::string> claims;
    std::string volumeNode; // The node to which a volume ties the pod, if any.
    LabelsPicture labels;
    // Shared by neighbours with the same tolerations; null when there are none.
    std::shared_ptr<const std::vector<TolerationPicture>> tolerations;
    // The problem in the pod's own status, or null. Picture::troubleOf adds other causes.
    std::shared_ptr<const Trouble> trouble;
    std::shared_ptr<const Assumption> assumption; // Null unless it only is assumed to work.

    bool isFine() const { return look == PodLook::Ready || look == PodLook::Succeeded; }
    WorkloadKey workloadKey() const { return {workloadKind, ns, workload}; }
    bool tolerates(std::string_view taint) const; // The taint reads "key=value:Effect".
};

} // namespace maqueta::cluster
