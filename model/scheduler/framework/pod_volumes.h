// The claims of one pod, and what each node could give them: the volumes that they are bound to,
// volumes that are free, volumes that would be made (pkg/scheduler/framework/plugins/volumebinding,
// binder.go).
//
// Storage capacity tracking (CSIStorageCapacity) is not simulated: a driver always has room.
#pragma once

#include "api/kinds/volumes.h"
#include "scheduler/framework/plugin.h"

namespace maqueta::scheduler {

// Which volumes one node would give to the pod's claims that are not bound yet.
struct VolumeChoice {
    struct Binding {
        Text claim;
        Text volume;
    };
    std::vector<Binding> bindings;    // to volumes that are there
    std::vector<Text> provisions;     // claims whose volumes are to be made
    std::vector<std::string> reasons; // why the node will not do; empty = it will
};

class PodVolumes {
public:
    // Skip when the pod has no claims; the reason when it cannot be scheduled with them at all.
    Status read(const Attempt& attempt);
    VolumeChoice on(const api::Node& node) const;

private:
    struct Waiting {
        api::PersistentVolumeClaim claim;
        std::optional<api::StorageClass> storageClass;
        // Those that it could get, by name. They are read when the first node comes that far.
        mutable std::optional<std::vector<api::PersistentVolume>> volumes;
    };
    Status readClaim(const Attempt& attempt, const PodVolume& volume);
    bool find(const api::Node& node, std::vector<const Waiting*>& toProvision,
              VolumeChoice& choice) const;

    const Listers* listers_ = nullptr; // The attempt owns them.
    std::vector<std::optional<api::PersistentVolume>>
        bound_;                    // by claim; empty = the volume is not there
    std::vector<Waiting> waiting_; // the smallest first
    bool unboundImmediate_ = false;
};

} // namespace maqueta::scheduler
