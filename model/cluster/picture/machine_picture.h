// A picture has this of each machine and its Node.
#pragma once

#include "cluster/topology.h"
#include "network/address.h"
#include "sim/time.h"

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::cluster {

// The labels of a Node seldom change, so pictures share them.
class NodeLabels {
public:
    using Label = std::pair<std::string, std::string>;

    NodeLabels() = default;
    NodeLabels(std::initializer_list<Label> labels) : NodeLabels(std::vector<Label>(labels)) {}
    explicit NodeLabels(std::vector<Label> labels)
        : labels_(std::make_shared<const std::vector<Label>>(std::move(labels))) {}

    const Label* begin() const { return labels_ ? labels_->data() : nullptr; }
    const Label* end() const { return labels_ ? labels_->data() + labels_->size() : nullptr; }
    // Returns nothing for a label that the Node lacks.
    std::string_view valueOf(std::string_view key) const;
    bool operator==(const NodeLabels& other) const;

private:
    std::shared_ptr<const std::vector<Label>> labels_;
};

// A machine, or a Node object that no machine stands behind: its machine was taken away, or
// somebody created the object by hand. Such a one has neither power nor cable, only what the API
// says of it.
struct MachinePicture {
    network::MachineId id; // of no machine when there is none
    bool exists = true;    // false: the Node object alone
    MachineSpec spec;
    std::string ip;
    std::string podCidr;
    bool on = false;
    bool plugged = true;
    bool leaving = false; // it goes as soon as its member has left etcd
    // What the API says of the Node of this name.
    bool registered = false;
    bool ready = false;
    bool unschedulable = false;
    std::string readyReason;
    std::string readyMessage;
    std::vector<std::string> taints; // "key=value:Effect"
    std::int64_t requestedCpuMilli = 0;
    std::int64_t requestedMemory = 0;
    std::int64_t usedCpuMilli = 0;
    std::int64_t usedMemory = 0;
    std::int64_t allocatableCpuMilli = 0;
    std::int64_t allocatableMemory = 0;
    std::int32_t services = 0; // that its kube-proxy knows
    bool dns = false;          // a pod of the cluster's DNS answers there
    sim::Time lastRenewal;     // of its node Lease, as the store has it
    std::int32_t pods = 0;     // So many are bound to it and have not ended, in any namespace.
    std::int32_t allocatablePods = 0;
    NodeLabels labels;
    std::string nodeGroup; // The cluster autoscaler counts it to this group.

    std::string status() const; // as kubectl lists it: "Ready,SchedulingDisabled"
};

} // namespace maqueta::cluster
