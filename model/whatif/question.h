// A question says what is done to a copy of a cluster. It is plain data, and it crosses threads.
#pragma once

#include "base/sentence.h"
#include "cluster/acts/intervention.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace maqueta::whatif {

// Pods belong to their topmost owner that the model runs, such as a Deployment or a CronJob. An
// owner of a foreign kind keeps its kind, and a pod without an owner has the kind "Pod".
struct Workload {
    std::string kind = {};
    std::string ns = {};
    std::string name = {};

    std::string text() const { return kind + "/" + ns + "/" + name; }
    friend bool operator==(const Workload&, const Workload&) = default;
    friend auto operator<=>(const Workload&, const Workload&) = default;
};

// It chooses nodes. The key is "node", "zone", "pool" or that of any label. An empty key chooses
// all nodes.
struct Nodes {
    std::string key = {};
    std::string value = {};
    friend bool operator==(const Nodes&, const Nodes&) = default;
};

// The machines lose their power, and do not come back.
struct Lose {
    Nodes nodes;
    friend bool operator==(const Lose&, const Lose&) = default;
};
// It does what `kubectl drain --ignore-daemonsets --delete-emptydir-data` does, to all at once.
struct Drain {
    Nodes nodes;
    friend bool operator==(const Drain&, const Drain&) = default;
};
// One node after the other is drained, rebooted and uncordoned. A blocked drain ends the upgrade.
struct Upgrade {
    Nodes nodes = {};
    friend bool operator==(const Upgrade&, const Upgrade&) = default;
};
struct Scale {
    Workload workload;
    std::int32_t replicas = 1;
    friend bool operator==(const Scale&, const Scale&) = default;
};
// Each gets the size, labels and taints of one of these nodes. They take turns among the zones
// that the question does not lose, unless `everyZone` is set.
struct AddNodes {
    Nodes like;
    std::int32_t count = 1;
    bool everyZone = false; // A lost zone gets nodes, too, and they are lost with it.
    friend bool operator==(const AddNodes&, const AddNodes&) = default;
};
// A remedy is tried with it.
struct Edit {
    cluster::EditObjects edit;
    friend bool operator==(const Edit&, const Edit&) = default;
};
// The acts make the pods of a node use up its memory.
struct Fill {
    std::string node;
    std::vector<cluster::Intervention> acts = {};
    friend bool operator==(const Fill&, const Fill&) = default;
};

using Change = std::variant<Lose, Drain, Upgrade, Scale, AddNodes, Edit, Fill>;

// Nodes are added, objects are edited and workloads are scaled first. When the cluster has settled,
// all losses and drains begin at one moment. Upgrades follow them.
struct Question {
    std::vector<Change> changes = {};
    // It asks how many more pods of this workload fit, today and after the changes.
    std::optional<Workload> fit = {};
    friend bool operator==(const Question&, const Question&) = default;
};

// It gives "zone b", "worker-2" or "the nodes with gpu=true".
base::Sentence sentenceOf(const Nodes& nodes);
// It gives "Lose zone b", for a menu and for the name of a branch.
base::Sentence sentenceOf(const Change& change);
base::Sentence sentenceOf(const Question& question);

} // namespace maqueta::whatif
