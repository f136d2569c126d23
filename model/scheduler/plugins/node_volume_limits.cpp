// NodeVolumeLimits: how many volumes of one driver a node can attach
// (pkg/scheduler/framework/plugins/nodevolumelimits/csi.go).
#include "api/kinds/attachments.h"
#include "api/kinds/volumes.h"
#include "base/strings.h"
#include "scheduler/plugins/plugins.h"

#include <array>
#include <map>

namespace maqueta::scheduler {

namespace {

constexpr std::string_view limitPrefix = "attachable-volumes-csi-";
constexpr std::string_view migratedAnnotation = "storage.alpha.kubernetes.io/migrated-plugins";

// Volumes that were once built into Kubernetes and now belong to a driver, where the node says so
// (staging/src/k8s.io/csi-translation-lib/plugins). Only those that are counted (isCSIMigrationOn).
struct Migrated {
    api::DiskSource::Disk api::DiskSource::*source;
    std::string_view plugin;
    std::string_view driver;
};
constexpr std::array<Migrated, 5> migratedSources{
    {{&api::DiskSource::awsElasticBlockStore, "kubernetes.io/aws-ebs", "ebs.csi.aws.com"},
     {&api::DiskSource::gcePersistentDisk, "kubernetes.io/gce-pd", "pd.csi.storage.gke.io"},
     {&api::DiskSource::azureDisk, "kubernetes.io/azure-disk", "disk.csi.azure.com"},
     {&api::DiskSource::cinder, "kubernetes.io/cinder", "cinder.csi.openstack.org"},
     {&api::DiskSource::portworxVolume, "kubernetes.io/portworx-volume", "pxd.portworx.com"}}};

const Migrated* migratedSource(const api::DiskSource& disk) {
    for (const Migrated& each : migratedSources)
        if (!(disk.*each.source).id.empty()) return &each;
    return nullptr;
}

const Migrated* migratedPlugin(std::string_view name) {
    return base::findBy(migratedSources, &Migrated::plugin, name);
}

bool isMigrated(const api::Object* csiNode, std::string_view plugin) {
    const Text* list = csiNode ? csiNode->meta.annotations.find(migratedAnnotation) : nullptr;
    if (!list) return false;
    std::string_view rest = *list;
    while (!rest.empty()) {
        const std::size_t end = rest.find(',');
        if (rest.substr(0, end) == plugin) return true;
        rest = end == std::string_view::npos ? std::string_view() : rest.substr(end + 1);
    }
    return false;
}

// A name that is different for each volume, and the volume's driver.
using Volumes = std::map<std::string, std::string>;

class NodeVolumeLimits final : public PluginOf<NodeVolumeLimits> {
public:
    using PluginOf::PluginOf;

    Status preFilter(NodeNames&) override {
        for (const PodVolume& volume : facts().volumes)
            if (!volume.disk || migratedSource(*volume.disk)) return {};
        return Status::skipped();
    }

    Status filter(const NodeInfo& node) const override {
        const api::Object* csiNode = attempt().listers.get(api::Kind::CSINode, {}, node.name());
        Volumes fresh;
        collect(pod(), facts(), csiNode, fresh);
        if (fresh.empty()) return {};
        const std::map<std::string, std::int64_t> limits = limitsOf(node, csiNode);
        if (limits.empty()) return {};
        Volumes attached;
        for (const PodInfo& other : *node.pods)
            collect(*other.pod, *other.facts, csiNode, attached);
        std::map<std::string, std::int64_t> counts;
        for (const auto& [volume, driver] : attached) ++counts[driver];
        for (const auto& [volume, driver] : fresh) {
            if (attached.contains(volume)) continue;
            ++counts[driver];
            const auto limit = limits.find(driver);
            if (limit != limits.end() && counts[driver] > limit->second)
                return Status::unschedulable("node(s) exceed max volume count");
        }
        return {};
    }

private:
    void collect(const api::Pod& of, const PodFacts& its, const api::Object* csiNode,
                 Volumes& into) const {
        for (const PodVolume& volume : its.volumes) {
            if (volume.disk) {
                addInline(*volume.disk, csiNode, into);
                continue;
            }
            const api::Object* claim =
                attempt().listers.get(api::Kind::PersistentVolumeClaim, of.meta.ns, volume.claim);
            if (claim) addClaim(api::readClaim(*claim), csiNode, into);
        }
    }

    static void addInline(const api::DiskSource& disk, const api::Object* csiNode, Volumes& into) {
        const Migrated* sort = migratedSource(disk);
        if (!sort || !isMigrated(csiNode, sort->plugin)) return;
        add(sort->driver, (disk.*sort->source).id, into);
    }

    static void add(std::string_view driver, std::string_view handle, Volumes& into) {
        if (driver.empty() || handle.empty()) return;
        into[std::string(driver).append("/").append(handle)] = driver;
    }

    void addClaim(const api::PersistentVolumeClaim& claim, const api::Object* csiNode,
                  Volumes& into) const {
        const Listers& listers = attempt().listers;
        const api::Object* volume =
            claim.volumeName.empty()
                ? nullptr
                : listers.get(api::Kind::PersistentVolume, {}, claim.volumeName);
        if (volume) {
            const api::PersistentVolume its = api::readVolume(*volume);
            if (its.csi)
                add(its.csi->driver, its.csi->volumeHandle, into);
            else
                addInline(its.disk, csiNode, into);
            return;
        }
        // A volume that is still to be made counts for the driver that will make it.
        const api::Object* object = claim.className.empty()
                                        ? nullptr
                                        : listers.get(api::Kind::StorageClass, {}, claim.className);
        if (!object) return;
        const Text provisioner = api::readStorageClass(*object).provisioner;
        const std::string handle = "unbound-" + claim.ns + "/" + claim.name;
        const Migrated* sort = migratedPlugin(provisioner);
        if (!sort)
            add(provisioner, handle, into);
        else if (isMigrated(csiNode, sort->plugin))
            add(sort->driver, handle, into);
    }

    // The limit of each driver, from the Node and from its CSINode.
    static std::map<std::string, std::int64_t> limitsOf(const NodeInfo& node,
                                                        const api::Object* csiNode) {
        std::map<std::string, std::int64_t> limits;
        for (const auto& [name, amount] : *node.allocatable.scalars)
            if (name.view().starts_with(limitPrefix))
                limits[std::string(name.view().substr(limitPrefix.size()))] = amount;
        if (!csiNode) return limits;
        for (const api::CsiNodeDriver& driver : api::readCsiNode(*csiNode).drivers)
            if (driver.allocatableCount) limits[driver.name.str()] = *driver.allocatableCount;
        return limits;
    }
};

} // namespace

std::unique_ptr<Plugin> makeNodeVolumeLimits(const Attempt& attempt) {
    return std::make_unique<NodeVolumeLimits>(attempt);
}

} // namespace maqueta::scheduler
