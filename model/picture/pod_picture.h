// A pod in a Picture.
#pragma once

#include "base/sentence.h"
#include "picture/labels_picture.h"
#include "sim/time.h"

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
    bool outOfMemory = false; // That is why it ended last.
    friend bool operator==(const ContainerPicture&, const ContainerPicture&) = default;
};

// A problem, short enough for a box in the diagram. Both fields are empty when there is none.
struct Trouble {
    std::string word = {};     // Kubernetes' word: "Pending", "CrashLoopBackOff".
    base::Sentence plain = {}; // In plain words: "no node has 8 CPUs free".

    bool empty() const { return word.empty(); }
    friend bool operator==(const Trouble& a, const Trouble& b) {
        return a.word == b.word && a.plain.text() == b.plain.text();
    }
};

// An api::Toleration may not leave the thread of its world, and a picture does.
struct TolerationPicture {
    std::string key;                  // An empty key stands for every key.
    std::optional<std::string> value; // Without one it tolerates every value.
    std::string effect;               // An empty effect stands for every effect.
    std::optional<std::int64_t> seconds;

    bool tolerates(std::string_view taint) const; // The taint reads "key=value:Effect".
    std::string text() const;                     // As `kubectl describe` prints it.
};

// Kind, namespace and name. Points into the picture.
using WorkloadKey = std::array<std::string_view, 3>;

struct PodPicture {
    std::string ns;
    std::string name;
    std::string uid;
    std::string workload; // the owner's owner or owner: "web"; its own name when it has none
    std::string workloadKind = "Pod"; // "Deployment"
    std::string revision;             // of the template that it was made from: a hash
    std::string image;
    std::string ip;
    std::int32_t machine = -1; // index into Picture::machines of the node it is bound to; -1 = none
    PodLook look = PodLook::Waiting;
    std::string phase;        // as the API says it: Pending, Running, Succeeded, Failed
    bool running = false;     // in truth: one of its containers runs on its machine
    bool onlyRunning = false; // its containers run, but the API has no such pod any more
    bool system = false;      // The cluster runs it for itself.
    bool resizing = false;    // Its status has not confirmed the size in its spec.
    std::string reason;       // ImagePullBackOff, Unschedulable, ...
    std::string message;
    // What keeps the pod waiting, such as a claim without a volume.
    base::Sentence obstacle;
    std::int32_t restarts = 0;
    std::int64_t cpuMilli = 0; // requested
    std::int64_t memory = 0;
    std::int64_t devices = 0; // Requested extended resources, such as GPUs.
    sim::Time created;
    std::string calls;                        // whom it asks for an answer: "db:5432, cart"
    std::vector<std::string> policies;        // NetworkPolicies that judge what it gets or sends
    std::vector<ContainerPicture> containers; // In starting order.
    std::vector<std::string> claims;
    std::string volumeNode; // The only node that has one of its volumes, if there is such a volume.
    LabelsPicture labels;
    // Shared by neighbours with the same tolerations; null when there are none.
    std::shared_ptr<const std::vector<TolerationPicture>> tolerations;
    // The problem in the pod's own status, or null. Picture::troubleOf adds other causes.
    std::shared_ptr<const Trouble> trouble;

    bool isFine() const { return look == PodLook::Ready || look == PodLook::Succeeded; }
    WorkloadKey workloadKey() const { return {workloadKind, ns, workload}; }
    bool tolerates(std::string_view taint) const; // The taint reads "key=value:Effect".
};

} // namespace maqueta::cluster
