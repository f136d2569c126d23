#include "controllers/volume/provisioner.h"

#include "api/kinds/volumes.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

bool isInstalled(const Seen& seen, const Text& provisioner) {
    return provisioner == api::names::localProvisioner ||
           seen.find(Kind::CSIDriver, {}, provisioner);
}

Json affinityTo(std::string_view label, const Text& value) {
    const Json match{{"key", label}, {"operator", "In"}, {"values", Json::array({value.view()})}};
    const Json term{{"matchExpressions", Json::array({match})}};
    return {{"required", {{"nodeSelectorTerms", Json::array({term})}}}};
}

// The class of a claim, when this provisioner serves it.
std::optional<api::StorageClass> servedClass(const Seen& seen,
                                             const api::PersistentVolumeClaim& claim) {
    if (claim.className.empty()) return std::nullopt;
    const Versioned found = seen.find(Kind::StorageClass, {}, claim.className);
    if (!found) return std::nullopt;
    api::StorageClass its = api::readStorageClass(*found.object);
    if (!isInstalled(seen, its.provisioner)) return std::nullopt;
    return its;
}

Json volumeFor(const Seen& seen, const Versioned& object, const api::PersistentVolumeClaim& claim,
               const api::StorageClass& its, const Text& node) {
    const std::string name = "pvc-" + claim.uid.str();
    Json accessModes = Json::array();
    for (const Text& mode : claim.accessModes) accessModes.push_back(mode.view());
    Json volume = {
        {"apiVersion", "v1"},
        {"kind", "PersistentVolume"},
        {"metadata",
         {{"name", name}, {"annotations", {{api::names::provisionedBy, its.provisioner.view()}}}}},
        {"spec",
         {{"capacity", {{"storage", claim.request.text()}}},
          {"accessModes", accessModes},
          {"volumeMode", claim.volumeMode.view()},
          {"persistentVolumeReclaimPolicy",
           its.reclaimPolicy.empty() ? "Delete" : its.reclaimPolicy.str()},
          {"storageClassName", claim.className.view()},
          {"claimRef",
           {{"apiVersion", "v1"},
            {"kind", "PersistentVolumeClaim"},
            {"namespace", claim.ns.view()},
            {"name", claim.name.view()},
            {"uid", claim.uid.view()},
            {"resourceVersion", std::to_string(object.resourceVersion)}}}}}};
    Json& made = volume["spec"];
    if (its.provisioner == api::names::localProvisioner) {
        made["hostPath"] = {
            {"path", "/var/local-path-provisioner/" + name + "_" + claim.ns + "_" + claim.name},
            {"type", "DirectoryOrCreate"}};
        made["nodeAffinity"] = affinityTo(api::names::labelHostname, node);
        return volume;
    }
    made["csi"] = {{"driver", its.provisioner.view()}, {"volumeHandle", "vol-" + claim.uid}};
    // A disk stays in its zone; what many nodes write to is a share.
    const auto* first = seen.get<api::Node>({}, node);
    const Text* zone = first ? first->meta.labels.find(api::names::labelZone) : nullptr;
    if (zone && !claim.hasMode("ReadWriteMany"))
        made["nodeAffinity"] = affinityTo(api::names::labelZone, *zone);
    return volume;
}

} // namespace

void onChangeForProvisioner(Step& step, Kind kind, const Versioned&, const Versioned& now) {
    if (!now) return;
    if (kind == Kind::CSIDriver || kind == Kind::StorageClass)
        step.seen().forEach(Kind::PersistentVolumeClaim, {}, [&](const Versioned& claim) {
            step.add(Loop::Provisioning, {claim->meta.ns, claim->meta.name});
        });
    if (kind == Kind::PersistentVolumeClaim)
        step.add(Loop::Provisioning, {now->meta.ns, now->meta.name});
    if (kind == Kind::PersistentVolume && now->meta.annotations.contains(api::names::provisionedBy))
        step.add(Loop::Reclaiming, {{}, now->meta.name});
}

Outcome reconcileProvisioning(Sync& sync) {
    const Versioned object =
        sync.seen().find(Kind::PersistentVolumeClaim, sync.key().ns, sync.key().name);
    if (!object || object->meta.terminating()) return Outcome::Done;
    const api::PersistentVolumeClaim claim = api::readClaim(*object.object);
    const auto its = servedClass(sync.seen(), claim);
    if (!its || !claim.volumeName.empty()) return Outcome::Done;
    Text node = claim.selectedNode;
    if (node.empty()) {
        // Without a pod that waits the volume may be anywhere; such a class is rare with this
        // provisioner, and takes the first node that can have pods.
        if (its->waitsForConsumer()) return Outcome::Done;
        sync.seen().forEach(Kind::Node, {}, [&](const Versioned& each) {
            const auto& candidate = each.as<api::Node>();
            if (node.empty() && !candidate.unschedulable && candidate.taints->empty())
                node = candidate.meta.name;
        });
        if (node.empty()) return Outcome::Failed;
    }
    if (sync.seen().find(Kind::PersistentVolume, {}, "pvc-" + claim.uid)) return Outcome::Done;
    sync.event(*object.object, "Normal", "Provisioning",
               "External provisioner is provisioning volume for claim \"" + claim.ns + "/" +
                   claim.name + "\"");
    const Answer* answer = sync.ask([&] {
        return createRequest(Kind::PersistentVolume, {},
                             volumeFor(sync.seen(), object, claim, *its, node));
    });
    if (!answer) return Outcome::Waiting;
    if (answer->exists()) return Outcome::Done;
    if (!answer->ok()) {
        sync.event(*object.object, "Warning", "ProvisioningFailed", answer->failure.message);
        return Outcome::Failed;
    }
    sync.event(*object.object, "Normal", "ProvisioningSucceeded",
               "Successfully provisioned volume pvc-" + claim.uid);
    return Outcome::Done;
}

Outcome reconcileReclaiming(Sync& sync) {
    const Versioned object = sync.seen().find(Kind::PersistentVolume, {}, sync.key().name);
    if (!object || object->meta.terminating()) return Outcome::Done;
    const api::PersistentVolume volume = api::readVolume(*object.object);
    const Text* by = object->meta.annotations.find(api::names::provisionedBy);
    if (!by || !isInstalled(sync.seen(), *by) || volume.phase != "Released" ||
        volume.persistentVolumeReclaimPolicy != "Delete")
        return Outcome::Done;
    const Answer* answer =
        sync.ask([&] { return deleteRequest(Kind::PersistentVolume, {}, volume.name); });
    if (!answer) return Outcome::Waiting;
    return answer->ok() || answer->notFound() ? Outcome::Done : Outcome::Failed;
}

} // namespace maqueta::controllers
