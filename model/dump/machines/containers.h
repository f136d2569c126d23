// The status of a pod tells what its machine's runtime holds, and how its containers go on.
#pragma once

#include "node/imported.h"
#include "node/runtime.h"

#include <optional>

namespace maqueta::dump {

class ContainerReader {
public:
    explicit ContainerReader(sim::Time now) : now_(now) {}

    // Returns nothing for a pod that has ended, or that its kubelet has yet to begin. The record
    // has no address. `nextId` numbers the runs of the machine.
    std::optional<node::PodRecord> read(const api::Pod& pod, const api::Node& itsNode,
                                        std::uint64_t& nextId);
    // Pods that were read have these, and so do the templates and workloads whose pods all agree.
    std::map<std::string, node::Habit> habits() const;
    std::int64_t illPods() const { return illPods_; }
    std::int64_t endlessPods() const { return endlessPods_; }

private:
    std::optional<node::Habit> habitIn(const api::Pod& pod, std::size_t index,
                                       const api::ContainerStatus& status, bool isNext) const;
    void vote(const api::Pod& pod, const api::Container& container,
              const std::optional<node::Habit>& habit, bool forOthers);
    node::Run runOf(const api::ContainerState& state, std::uint64_t& nextId) const;

    sim::Time now_;
    node::KubeletOptions options_;
    std::map<std::string, std::optional<node::Habit>> mildest_;
    std::int64_t illPods_ = 0;
    std::int64_t endlessPods_ = 0;
};

} // namespace maqueta::dump
