// A what-if: changes to apply to a copy of a cluster. Plain data that may cross threads.
#pragma once

#include "acts/intervention.h"
#include "api/view/object_id.h"
#include "base/sentence.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace maqueta::whatif {

// As api::ClusterView::workloadOf() names it.
using Workload = api::ObjectId;

// Selects nodes. The key is "node", "zone", "pool" or a label key. An empty key selects all.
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
// Like `kubectl drain --ignore-daemonsets --delete-emptydir-data`, on all the nodes at once. Like
// kubectl, it evicts nothing from a node that has a pod without a controller. A second run with
// --force then finds the pods that would block next, and only these are added to the answer.
struct Drain {
    Nodes nodes;
    friend bool operator==(const Drain&, const Drain&) = default;
};
// Drains, reboots and uncordons one node after another. It adds no spare node, changes no version,
// and stops at the first blocked drain.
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
// Edits objects, to try a fix.
struct Edit {
    cluster::EditObjects edit;
    friend bool operator==(const Edit&, const Edit&) = default;
};
// Actions that make the pods of a node use up its memory.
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
    // Asks how many more pods of this workload fit, today and after the changes.
    std::optional<Workload> fit = {};
    // For a workload that is not in the cluster: its manifest, and those of what it needs.
    std::vector<base::Json> fitManifests = {};
    friend bool operator==(const Question&, const Question&) = default;
};

// "zone b", "worker-2" or "the nodes with gpu=true"
base::Sentence sentenceOf(const Nodes& nodes);
// "Lose zone b", for a menu or the name of a branch.
base::Sentence sentenceOf(const Change& change);
base::Sentence sentenceOf(const Question& question);

} // namespace maqueta::whatif
