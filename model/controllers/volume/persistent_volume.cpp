#include "controllers/volume/persistent_volume.h"

#include "api/codec/parts.h"
#include "api/kinds/attachments.h"
#include "api/kinds/volumes.h"
#include "controllers/loop/step.h"
#include "controllers/volume/reclaim.h"

#include <map>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::PersistentVolume;
using api::PersistentVolumeClaim;
using api::Versioned;
using base::Json;

// pkg/controller/volume/persistentvolume/config: PVClaimBinderSyncPeriod
constexpr sim::Duration resyncPeriod = sim::seconds(15);

std::optional<api::StorageClass> classOf(const Seen& seen, const PersistentVolumeClaim& claim) {
    if (claim.className.empty()) return std::nullopt;
    const Versioned found = seen.find(Kind::StorageClass, {}, claim.className);
    if (!found) return std::nullopt;
    return api::readStorageClass(*found.object);
}

// A claim without a volume has no capacity and no modes.
Written setClaimPhase(Sync& sync, const Versioned& object, std::string_view phase) {
    return writeKept(sync, object, api::Subresource::Status, [&](api::ObjectMeta&, Json& content) {
        content["status"]["phase"] = phase;
        content["status"].erase("accessModes");
        content["status"].erase("capacity");
    });
}

// The four writes that join the two; what is written already is left alone.
Outcome bind(Sync& sync, const Versioned& volumeObject, const Versioned& claimObject) {
    const PersistentVolume volume = api::readVolume(*volumeObject.object);
    const PersistentVolumeClaim claim = api::readClaim(*claimObject.object);
    const bool byController = !volume.belongsTo(claim);
    Written written = writeKept(sync, volumeObject, api::Subresource::None,
                                [&](api::ObjectMeta& meta, Json& content) {
                                    if (byController || volume.claimRef->uid.empty())
                                        content["spec"]["claimRef"] = api::claimRefTo(claimObject);
                                    if (byController)
                                        meta.annotations.set(api::names::boundByController, "yes");
                                });
    if (written.outcome != Outcome::Done) return written.outcome;
    written = updateVolumePhase(sync, written.object, "Bound");
    if (written.outcome != Outcome::Done) return written.outcome;
    written = writeKept(sync, claimObject, api::Subresource::None,
                        [&](api::ObjectMeta& meta, Json& content) {
                            if (claim.volumeName != volume.name) {
                                content["spec"]["volumeName"] = volume.name.view();
                                meta.annotations.set(api::names::boundByController, "yes");
                            }
                            meta.annotations.set(api::names::bindCompleted, "yes");
                        });
    if (written.outcome != Outcome::Done) return written.outcome;
    const Json& its = api::codec::at(api::codec::valueOf(volumeObject->rest), "spec");
    return writeKept(sync, written.object, api::Subresource::Status,
                     [&](api::ObjectMeta&, Json& content) {
                         Json& status = content["status"];
                         status["phase"] = "Bound";
                         status["accessModes"] = its.value("accessModes", Json::array());
                         // A volume that grows later is larger than its file system for a while.
                         if (claim.phase != "Bound")
                             status["capacity"] = its.value("capacity", Json::object());
                     })
        .outcome;
}

void tellOfConsumers(Sync& sync, const Versioned& object) {
    std::string pods;
    int count = 0;
    for (const Versioned& each : sync.seen().referringTo(Kind::Pod, sync.key()))
        if (const auto& pod = each.as<api::Pod>(); pod.nodeName.empty() && !pod.finished())
            pods += (count++ == 0 ? "" : ",") + pod.meta.name;
    if (count == 0)
        return sync.event(*object.object, "Normal", "WaitForFirstConsumer",
                          "waiting for first consumer to be created before binding");
    sync.event(*object.object, "Normal", "WaitForPodScheduled",
               (count == 1 ? "waiting for pod " : "waiting for pods ") + pods + " to be scheduled");
}

// Names the driver that is to make the volume. The plugins of Kubernetes itself make none.
Outcome provisionClaim(Sync& sync, const Versioned& object, const PersistentVolumeClaim& claim) {
    const auto fail = [&](const std::string& why) {
        sync.event(*object.object, "Warning", "ProvisioningFailed", why);
        return Outcome::Done;
    };
    const auto its = classOf(sync.seen(), claim);
    if (!its) return fail("storageclass.storage.k8s.io \"" + claim.className + "\" not found");
    const std::string_view migrated = api::migratedDriverOf(its->provisioner);
    const Text driver = migrated.empty() ? its->provisioner : Text(migrated);
    const bool hostPath = driver == "kubernetes.io/host-path";
    if (driver == "kubernetes.io/nfs") return fail("no provisionable volume plugin matched");
    if (driver.view().starts_with("kubernetes.io/") && !hostPath)
        return fail("no volume plugin matched name: " + driver);
    const Written written =
        writeKept(sync, object, api::Subresource::None, [&](api::ObjectMeta& meta, Json&) {
            meta.annotations.set("volume.beta.kubernetes.io/storage-provisioner", driver);
            meta.annotations.set(api::names::storageProvisioner, driver);
        });
    if (written.outcome != Outcome::Done) return written.outcome;
    if (hostPath)
        return fail("Failed to create provisioner: provisioning in volume plugin \"" + driver +
                    "\" is disabled");
    sync.event(*object.object, "Normal", "ExternalProvisioning",
               "Waiting for a volume to be created either by the external provisioner '" + driver +
                   "' or manually by the system administrator. If volume creation is delayed, "
                   "please verify that the provisioner is running and correctly registered.");
    return Outcome::Done;
}

// The volumes with the fewest access modes that suffice are searched first, whatever their size
// (index.go, findByClaim).
Versioned findBestMatch(const Seen& seen, const PersistentVolumeClaim& claim, bool delayed) {
    std::map<std::pair<std::size_t, std::set<Text>>, std::vector<PersistentVolume>> byModes;
    for (const Key& keptFor : {Key{claim.ns, claim.name}, Key{}})
        for (const Versioned& object : seen.referringTo(Kind::PersistentVolume, keptFor)) {
            PersistentVolume volume = api::readVolume(*object.object);
            const std::set<Text> modes(volume.accessModes.begin(), volume.accessModes.end());
            if (volume.hasModesOf(claim))
                byModes[{modes.size(), modes}].push_back(std::move(volume));
        }
    for (const auto& [modes, volumes] : byModes)
        if (const auto found = api::findMatchingVolume(claim, volumes, nullptr, {}, delayed))
            return seen.find(Kind::PersistentVolume, {}, volumes[*found].name);
    return {};
}

// Gives a claim that named no class, and found no volume without one, the class that became the
// default after it was made (RetroactiveDefaultStorageClass). Absent = there is nothing to give.
std::optional<Outcome> giveDefaultClass(Sync& sync, const Versioned& object,
                                        const PersistentVolumeClaim& claim) {
    if (claim.hasClass) return std::nullopt;
    const api::Object* best = nullptr;
    sync.seen().forEach(Kind::StorageClass, {}, [&](const Versioned& each) {
        best = api::betterDefault(best, *each.object);
    });
    if (!best) return std::nullopt;
    return writeKept(sync, object, api::Subresource::None,
                     [&](api::ObjectMeta&, Json& content) {
                         content["spec"]["storageClassName"] = best->meta.name.view();
                     })
        .outcome;
}

Outcome findVolume(Sync& sync, const Versioned& object, const PersistentVolumeClaim& claim) {
    const auto its = classOf(sync.seen(), claim);
    const bool delayed = its && its->waitsForConsumer();
    if (const Versioned found = findBestMatch(sync.seen(), claim, delayed))
        return bind(sync, found, object);
    if (const auto given = giveDefaultClass(sync, object, claim)) return *given;
    if (delayed && claim.selectedNode.empty())
        tellOfConsumers(sync, object);
    else if (!claim.className.empty())
        return provisionClaim(sync, object, claim);
    else
        sync.event(*object.object, "Normal", "FailedBinding",
                   "no persistent volumes available for this claim and no storage class is set");
    return setClaimPhase(sync, object, "Pending").outcome;
}

// Says why a volume that a claim names does not do; the text is empty when it does. The claim's
// selector is not asked.
std::string mismatchOf(const PersistentVolume& volume, const PersistentVolumeClaim& claim) {
    if (volume.terminating) return "the volume is marked for deletion \"" + volume.name + "\"";
    if (volume.capacity.value() < claim.request.value()) return "requested PV is too small";
    if (volume.className != claim.className) return "storageClassName does not match";
    if (volume.volumeMode != claim.volumeMode) return "incompatible volumeMode";
    return volume.hasModesOf(claim) ? "" : "incompatible accessMode";
}

// A person has written the name of a volume into the claim.
Outcome bindNamed(Sync& sync, const Versioned& object, const PersistentVolumeClaim& claim) {
    if (const Versioned found = sync.seen().find(Kind::PersistentVolume, {}, claim.volumeName)) {
        const PersistentVolume volume = api::readVolume(*found.object);
        const std::string mismatch = mismatchOf(volume, claim);
        if (volume.claimRef ? volume.belongsTo(claim) : mismatch.empty())
            return bind(sync, found, object);
        if (volume.claimRef)
            sync.event(*object.object, "Warning", "FailedBinding",
                       "volume \"" + volume.name + "\" already bound to a different claim.");
        else
            sync.event(*object.object, "Warning", "VolumeMismatch",
                       "Cannot bind to requested volume \"" + volume.name + "\": " + mismatch);
    }
    return setClaimPhase(sync, object, "Pending").outcome;
}

Outcome syncBoundClaim(Sync& sync, const Versioned& object, const PersistentVolumeClaim& claim) {
    const auto lose = [&](std::string_view reason, std::string_view message) {
        if (claim.phase == "Lost") return Outcome::Done;
        const Outcome outcome = setClaimPhase(sync, object, "Lost").outcome;
        if (outcome == Outcome::Done) sync.event(*object.object, "Warning", reason, message);
        return outcome;
    };
    if (claim.volumeName.empty())
        return lose("ClaimLost",
                    "Bound claim has lost reference to PersistentVolume. Data on the volume is "
                    "lost!");
    const Versioned volume = sync.seen().find(Kind::PersistentVolume, {}, claim.volumeName);
    if (!volume)
        return lose("ClaimLost",
                    "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
    if (const auto& named = api::claimOfVolume(*volume.object); named && named->uid != claim.uid)
        return lose("ClaimMisbound",
                    "Two claims are bound to the same volume, this one is bound incorrectly");
    return bind(sync, volume, object);
}

// The volume names a claim that exists.
Outcome followClaim(Sync& sync, const Versioned& object, const Versioned& claimObject) {
    const PersistentVolume volume = api::readVolume(*object.object);
    const PersistentVolumeClaim claim = api::readClaim(*claimObject.object);
    if (claim.volumeName == volume.name) return updateVolumePhase(sync, object, "Bound").outcome;
    if (!claim.volumeName.empty()) {
        const bool madeForIt = object->meta.annotations.contains(api::names::provisionedBy) &&
                               volume.persistentVolumeReclaimPolicy == "Delete";
        return madeForIt ? releaseVolume(sync, object) : unbindVolume(sync, object);
    }
    if (claim.volumeMode == volume.volumeMode) {
        if (sync.live()) sync.step().add(Loop::Claims, {claim.ns, claim.name});
        return Outcome::Done;
    }
    sync.event(*object.object, "Warning", "VolumeMismatch",
               "Cannot bind PersistentVolume to requested PersistentVolumeClaim \"" + claim.name +
                   "\" due to incompatible volumeMode.");
    sync.event(*claimObject.object, "Warning", "VolumeMismatch",
               "Cannot bind PersistentVolume \"" + volume.name +
                   "\" to requested PersistentVolumeClaim due to incompatible volumeMode.");
    return Outcome::Done;
}

// Marks a claim or a volume for the next resync, and the other one that it names.
void markForResync(VolumeResync& resync, const api::Object& object) {
    if (object.kind == Kind::PersistentVolume) {
        resync.volumes.set({{}, object.meta.name}, {});
        if (const auto claim = api::claimOfVolume(object))
            resync.claims.set({claim->ns, claim->name}, {});
        return;
    }
    resync.claims.set(keyFor(object), {});
    if (const Text volume = api::readClaim(object).volumeName; !volume.empty())
        resync.volumes.set({{}, volume}, {});
}

// Whether this claim or volume and the other one that it names are bound to each other.
bool isBoundPair(const Seen& seen, const Versioned& object) {
    Versioned volumeObject = object, claimObject = object;
    if (object->kind != Kind::PersistentVolume)
        volumeObject =
            seen.find(Kind::PersistentVolume, {}, api::readClaim(*object.object).volumeName);
    else if (const auto named = api::claimOfVolume(*object.object))
        claimObject = seen.find(Kind::PersistentVolumeClaim, named->ns, named->name);
    else
        return false;
    if (!volumeObject || !claimObject) return false;
    const PersistentVolume volume = api::readVolume(*volumeObject.object);
    const PersistentVolumeClaim claim = api::readClaim(*claimObject.object);
    return volume.phase == "Bound" && claim.phase == "Bound" && claim.volumeName == volume.name &&
           volume.belongsTo(claim);
}

// Queues what is marked. What is bound now is looked at for the last time.
void resyncMarked(Step& step, Kind kind, Loop loop, sim::PersistentMap<Key, Nothing>& marked) {
    const sim::PersistentMap<Key, Nothing> all = marked;
    for (const auto& [key, nothing] : all) {
        const Versioned object = step.seen().find(kind, key.ns, key.name);
        if (object) step.add(loop, key);
        if (!object || isBoundPair(step.seen(), object)) marked.erase(key);
    }
}

} // namespace

void onChangeForVolumes(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::Pod && now && now.as<api::Pod>().finished())
        if (const Text volume = recycledBy(*now.object); !volume.empty())
            step.add(Loop::Volumes, {{}, volume});
    if (kind != Kind::PersistentVolume && kind != Kind::PersistentVolumeClaim) return;
    VolumeResync& resync = step.state().volumes;
    if (resync.next == sim::Time::never()) resync.next = step.now() + resyncPeriod;
    resync.objects += (now ? 1 : 0) - (before ? 1 : 0);
    if (before) markForResync(resync, *before.object);
    if (now) markForResync(resync, *now.object);
    const api::Object& object = now ? *now.object : *before.object;
    if (kind == Kind::PersistentVolume) {
        step.add(Loop::Volumes, {{}, object.meta.name});
        const auto claim = api::claimOfVolume(object);
        if (!now && claim) step.add(Loop::Claims, {claim->ns, claim->name});
        return;
    }
    if (now) step.add(Loop::Claims, keyFor(object));
    // What a claim that has gone was bound to is released.
    const Text volume = api::readClaim(object).volumeName;
    if (!now && !volume.empty()) step.add(Loop::Volumes, {{}, volume});
}

sim::Time nextVolumeTick(const State& state) {
    return state.volumes.next;
}

void tickVolumes(Step& step) {
    VolumeResync& resync = step.state().volumes;
    resyncMarked(step, Kind::PersistentVolume, Loop::Volumes, resync.volumes);
    resyncMarked(step, Kind::PersistentVolumeClaim, Loop::Claims, resync.claims);
    resync.next = resync.objects > 0 ? step.now() + resyncPeriod : sim::Time::never();
}

Outcome reconcileClaim(Sync& sync) {
    const Versioned object = sync.find(Kind::PersistentVolumeClaim);
    if (!object) return Outcome::Done;
    const PersistentVolumeClaim claim = api::readClaim(*object.object);
    if (claim.bindCompleted) return syncBoundClaim(sync, object, claim);
    return claim.volumeName.empty() ? findVolume(sync, object, claim)
                                    : bindNamed(sync, object, claim);
}

Outcome reconcileVolume(Sync& sync) {
    const Versioned found = sync.find(Kind::PersistentVolume);
    if (!found) return Outcome::Done;
    const auto [outcome, object] = markDeleter(sync, found);
    if (outcome != Outcome::Done) return outcome;
    const PersistentVolume volume = api::readVolume(*object.object);
    if (!volume.claimRef || volume.claimRef->uid.empty())
        return updateVolumePhase(sync, object, "Available").outcome;
    const api::ClaimReference& named = *volume.claimRef;
    Versioned claim = sync.seen().find(Kind::PersistentVolumeClaim, named.ns, named.name);
    const auto isNamed = [&] { return claim && claim->meta.uid == named.uid; };
    // Data are at stake, so the server is asked whether the informer is only late.
    if (!isNamed() && volume.phase != "Released" && volume.phase != "Failed") {
        const Answer* answer = sync.get(Kind::PersistentVolumeClaim, named.ns, named.name);
        if (!answer) return Outcome::Waiting;
        if (!answer->ok() && !answer->notFound()) return Outcome::Failed;
        claim = answer->object;
    }
    return isNamed() ? followClaim(sync, object, claim) : releaseVolume(sync, object);
}

} // namespace maqueta::controllers
