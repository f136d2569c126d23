// VolumeRestrictions: disks that take one writer at a time, and claims that take one pod
// (pkg/scheduler/framework/plugins/volumerestrictions).
#include "api/kinds/volumes.h"
#include "base/strings.h"
#include "scheduler/plugins/plugins.h"

#include <algorithm>

namespace maqueta::scheduler {

namespace {

bool isSamePool(const api::DiskSource& a, const api::DiskSource& b) {
    const auto poolOf = [](const api::DiskSource& disk) {
        return disk.rbdPool.empty() ? std::string_view("rbd") : disk.rbdPool.view();
    };
    return poolOf(a) == poolOf(b) &&
           std::find_first_of(a.rbdMonitors.begin(), a.rbdMonitors.end(), b.rbdMonitors.begin(),
                              b.rbdMonitors.end()) != a.rbdMonitors.end();
}

// Tells whether the two cannot be used on one node. An EBS volume is never read as read-only,
// because even readers cannot share it.
bool conflict(const api::DiskSource& a, const api::DiskSource& b) {
    const auto clash = [](const api::DiskSource::Disk& one, const api::DiskSource::Disk& other) {
        return !one.id.empty() && one.id == other.id && !(one.readOnly && other.readOnly);
    };
    return clash(a.gcePersistentDisk, b.gcePersistentDisk) ||
           clash(a.awsElasticBlockStore, b.awsElasticBlockStore) || clash(a.iscsi, b.iscsi) ||
           (clash(a.rbd, b.rbd) && isSamePool(a, b));
}

bool isExclusive(const PodVolume& volume) {
    return volume.disk && volume.disk->takesOneWriter();
}

class VolumeRestrictions final : public PluginOf<VolumeRestrictions> {
public:
    using PluginOf::PluginOf;

    Status preFilter(NodeNames&) override {
        onePodClaims_.clear();
        users_ = 0;
        for (const PodVolume& volume : facts().volumes) {
            if (volume.disk || volume.ephemeral) continue;
            const api::Object* claim = attempt().listers.get(api::Kind::PersistentVolumeClaim,
                                                             pod().meta.ns, volume.claim);
            if (!claim)
                return Status::unresolvable(
                    notFound(api::Kind::PersistentVolumeClaim, volume.claim));
            if (api::readClaim(*claim).hasMode("ReadWriteOncePod")) {
                onePodClaims_.push_back(volume.claim);
                if (isUsed(volume.claim)) ++users_;
            }
        }
        const bool check = std::any_of(facts().volumes.begin(), facts().volumes.end(), isExclusive);
        return check || users_ > 0 ? Status{} : Status::skipped();
    }

    Status filter(const NodeInfo& node) const override {
        for (const PodVolume& mine : facts().volumes) {
            if (!isExclusive(mine)) continue;
            for (const PodInfo& other : *node.pods)
                for (const PodVolume& theirs : other.facts->volumes)
                    if (theirs.disk && conflict(*mine.disk, *theirs.disk))
                        return Status::unschedulable("node(s) had no available disk");
        }
        if (users_ > 0)
            return Status::unschedulable("node has pod using PersistentVolumeClaim with the same "
                                         "name and ReadWriteOncePod access mode");
        return {};
    }

    void addPod(const PodInfo& other, const NodeInfo&) override { users_ += usesOf(other); }
    void removePod(const PodInfo& other, const NodeInfo&) override { users_ -= usesOf(other); }

private:
    static bool mounts(const PodInfo& pod, const Text& claim) {
        return std::any_of(pod.facts->volumes.begin(), pod.facts->volumes.end(),
                           [&](const PodVolume& volume) {
                               return !volume.disk && !volume.ephemeral && volume.claim == claim;
                           });
    }
    bool isUsed(const Text& claim) const {
        for (const std::uint32_t slot : attempt().cache.order())
            for (const PodInfo& other : *attempt().cache.node(slot).pods)
                if (other.pod->meta.ns == pod().meta.ns && mounts(other, claim)) return true;
        return false;
    }
    // Compares the names of claims only. Kubernetes does not look at the namespace here either.
    std::int64_t usesOf(const PodInfo& other) const {
        return std::count_if(other.facts->volumes.begin(), other.facts->volumes.end(),
                             [&](const PodVolume& volume) {
                                 return !volume.disk && !volume.ephemeral &&
                                        base::isAmong(volume.claim, onePodClaims_);
                             });
    }

    std::vector<Text> onePodClaims_; // of the pod, with the mode ReadWriteOncePod
    std::int64_t users_ = 0;         // of those, by pods that are there
};

} // namespace

std::unique_ptr<Plugin> makeVolumeRestrictions(const Attempt& attempt) {
    return std::make_unique<VolumeRestrictions>(attempt);
}

} // namespace maqueta::scheduler
