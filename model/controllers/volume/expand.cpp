#include "controllers/volume/expand.h"

#include "api/codec/typed.h"
#include "api/kinds/attachments.h"
#include "api/kinds/volumes.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "controllers/volume/provisioner.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

constexpr std::string_view diskGrows = "Resizing";
constexpr std::string_view fileSystemWaits = "FileSystemResizePending";

bool wantsMore(const api::PersistentVolumeClaim& claim) {
    return claim.phase == "Bound" && claim.request > claim.capacity;
}

struct Growth {
    Versioned claim, volume;
    api::PersistentVolumeClaim read;
};
std::optional<Growth> growthOf(const Sync& sync) {
    const Seen& seen = sync.seen();
    const Versioned claim = seen.find(Kind::PersistentVolumeClaim, sync.key().ns, sync.key().name);
    if (!claim) return std::nullopt;
    const api::PersistentVolumeClaim read = api::readClaim(*claim.object);
    const Versioned volume = seen.find(Kind::PersistentVolume, {}, read.volumeName);
    if (!wantsMore(read) || !volume || !api::readVolume(*volume.object).belongsTo(read))
        return std::nullopt;
    return Growth{claim, volume, read};
}

// Returns since when the claim has this condition.
sim::MaybeTime conditionSince(const Versioned& claim, std::string_view type) {
    for (const Json& each : api::codec::follow(claim->rest->value, "status.conditions")) {
        api::Condition condition;
        api::codec::readStruct(each, condition);
        if (condition.type == type) return condition.lastTransitionTime;
    }
    return {};
}

// Writes the stage of the growth to `size`; the empty condition ends it.
Outcome markClaim(Sync& sync, const Versioned& claim, std::string_view type, base::Quantity size) {
    const auto edit = [&](api::ObjectMeta&, Json& content) {
        Json& status = content["status"];
        status["allocatedResources"]["storage"] = size.text();
        if (type.empty()) {
            status["capacity"]["storage"] = size.text();
            status.erase("conditions");
            status.erase("allocatedResourceStatuses");
            return;
        }
        Json condition{
            {"type", type}, {"status", "True"}, {"lastTransitionTime", sim::rfc3339(sync.now())}};
        if (type == fileSystemWaits)
            condition["message"] = "Waiting for user to (re-)start a pod to finish file system "
                                   "resize of volume on node.";
        status["conditions"] = Json::array({std::move(condition)});
        status["allocatedResourceStatuses"]["storage"] =
            type == diskGrows ? "ControllerResizeInProgress" : "NodeResizePending";
    };
    return writeKept(sync, claim, api::Subresource::Status, edit).outcome;
}

// True when the stage that began then is not over: the claim is looked at again at its end.
bool isStillGrowing(Sync& sync, sim::Time since) {
    const sim::Time end = since + sync.step().state().options.resizeTime;
    if (sync.now() < end) sync.step().addAfter(Loop::Resizing, sync.key(), end - sync.now());
    return sync.now() < end;
}

Outcome growDisk(Sync& sync, const Growth& growth, const Text& driver) {
    const auto mark = [&](std::string_view type, base::Quantity size, std::string_view reason,
                          const std::string& message) {
        const Outcome outcome = markClaim(sync, growth.claim, type, size);
        if (outcome == Outcome::Done)
            sync.event(*growth.claim.object, "Normal", reason, message,
                       "external-resizer " + driver);
        return outcome;
    };
    const api::PersistentVolume volume = api::readVolume(*growth.volume.object);
    const sim::MaybeTime since = conditionSince(growth.claim, diskGrows);
    if (!since)
        return mark(diskGrows, growth.read.request, "Resizing",
                    "External resizer is resizing volume " + volume.name);
    if (isStillGrowing(sync, *since)) return Outcome::Done;
    const base::Quantity size = std::max(growth.read.allocated, volume.capacity);
    const Written written = writeKept(sync, growth.volume, api::Subresource::None,
                                      [&](api::ObjectMeta&, Json& content) {
                                          content["spec"]["capacity"]["storage"] = size.text();
                                      });
    if (written.outcome != Outcome::Done) return written.outcome;
    // A share has no file system on the node.
    if (makesShare(driver, growth.read))
        return mark({}, size, "VolumeResizeSuccessful", "Resize volume succeeded");
    return mark(fileSystemWaits, size, "FileSystemResizeRequired",
                "Require file system resize of volume on node");
}

Outcome growFileSystem(Sync& sync, const Growth& growth) {
    for (const Versioned& each : sync.seen().referringTo(Kind::Pod, sync.key())) {
        const auto& pod = each.as<api::Pod>();
        const auto* node = sync.seen().get<api::Node>({}, pod.nodeName);
        if (pod.status.phase != api::PodPhase::Running || pod.meta.terminating() || !node ||
            !api::isTrue(node->conditions, "Ready"))
            continue;
        const Outcome outcome = markClaim(sync, growth.claim, {}, growth.read.allocated);
        if (outcome != Outcome::Done) return outcome;
        for (const Versioned& about : {each, growth.claim})
            sync.event(*about.object, "Normal", "FileSystemResizeSuccessful",
                       "MountVolume.NodeExpandVolume succeeded for volume \"" +
                           growth.read.volumeName + "\" " + pod.nodeName,
                       "kubelet");
        break;
    }
    return Outcome::Done;
}

} // namespace

void onChangeForExpansion(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (!now) return;
    const auto resize = [&](const Versioned& claim) {
        const bool wants = claim && wantsMore(api::readClaim(*claim.object));
        if (wants && step.state().options.storageDrivers) step.add(Loop::Resizing, keyFor(claim));
        return wants;
    };
    if (kind == Kind::PersistentVolumeClaim && resize(now) &&
        (!before || api::readClaim(*now.object).request > api::readClaim(*before.object).request))
        step.add(Loop::Expanding, keyFor(now));
    if (kind == Kind::CSIDriver) step.seen().forEach(Kind::PersistentVolumeClaim, {}, resize);
    if (kind == Kind::Pod && now.as<api::Pod>().status.phase == api::PodPhase::Running)
        for (const Text& claim : api::claimsOf(now.as<api::Pod>()))
            resize(step.seen().find(Kind::PersistentVolumeClaim, now->meta.ns, claim));
}

Outcome reconcileExpanding(Sync& sync) {
    const std::optional<Growth> growth = growthOf(sync);
    if (!growth) return Outcome::Done;
    const std::string plugin(api::migratedPluginOf(*growth->volume.object));
    sync.event(*growth->claim.object, "Normal", "ExternalExpanding",
               plugin.empty() ? "waiting for an external controller to expand this PVC"
                              : "CSI migration enabled for " + plugin +
                                    "; waiting for external resizer to expand the pvc");
    if (plugin.empty()) return Outcome::Done;
    const Answer* answer = sync.ask([&] {
        const Json annotations{
            {"volume.kubernetes.io/storage-resizer", api::migratedDriverOf(plugin)}};
        return patchRequest(Kind::PersistentVolumeClaim, sync.key().ns, sync.key().name,
                            api::PatchType::Merge, {{"metadata", {{"annotations", annotations}}}});
    });
    return doneIfOk(answer);
}

Outcome reconcileResizing(Sync& sync) {
    const std::optional<Growth> growth = growthOf(sync);
    if (!growth) return Outcome::Done;
    const Text driver = api::csiDriverOf(*growth->volume.object);
    if (!isInstalled(sync.seen(), driver)) return Outcome::Done;
    const sim::MaybeTime since = conditionSince(growth->claim, fileSystemWaits);
    if (!since || growth->read.request > growth->read.allocated)
        return growDisk(sync, *growth, driver);
    return isStillGrowing(sync, *since) ? Outcome::Done : growFileSystem(sync, *growth);
}

} // namespace maqueta::controllers
