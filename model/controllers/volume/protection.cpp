#include "controllers/volume/protection.h"

#include "api/kinds/volumes.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;

// Its kubelet has done with it, or somebody forced it to go.
bool isShutDown(const api::Pod& pod) {
    return pod.meta.terminating() && pod.meta.deletionGraceSeconds.value_or(1) == 0;
}

// Kubelets do not start a pod whose claim is being deleted, so one without a node does not use it.
// A pod that has ended uses it until the pod is deleted.
bool usesClaim(const api::Pod& pod, const api::Object& claim) {
    if (pod.nodeName.empty()) return false;
    const bool holdsItsOwn = claim.meta.isControlledBy(pod.meta) && !isShutDown(pod);
    const auto& volumes = api::readRest(*pod.spec).volumes;
    return std::any_of(volumes.begin(), volumes.end(), [&](const api::Volume& volume) {
        return volume.claimIn(pod) == claim.meta.name && (!volume.ephemeral || holdsItsOwn);
    });
}

bool isUsed(const Seen& seen, const api::Object& object) {
    if (object.kind == Kind::PersistentVolume) return api::readVolume(object).phase == "Bound";
    const auto pods = seen.referringTo(Kind::Pod, keyFor(object));
    return std::any_of(pods.begin(), pods.end(),
                       [&](const Versioned& pod) { return usesClaim(pod.as<api::Pod>(), object); });
}

std::string_view protectionOf(Kind kind) {
    return kind == Kind::PersistentVolume ? api::names::volumeProtection
                                          : api::names::claimProtection;
}

// The finalizer is to go when the object is being deleted, and to come back when it is not.
bool needsChange(const api::Object& object) {
    return object.meta.terminating() == object.meta.hasFinalizer(protectionOf(object.kind));
}

} // namespace

void onChangeForProtection(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if ((kind == Kind::PersistentVolume || kind == Kind::PersistentVolumeClaim) && now &&
        needsChange(*now.object))
        step.add(Loop::Protection, keyFor(now));
    if (kind != Kind::Pod || !before) return;
    const auto& was = before.as<api::Pod>();
    if (now && now->meta.uid == was.meta.uid && !isShutDown(now.as<api::Pod>())) return;
    for (const Text& claim : api::claimsOf(was)) step.add(Loop::Protection, {was.meta.ns, claim});
}

Outcome reconcileProtection(Sync& sync) {
    const Key& key = sync.key();
    const Kind kind = key.ns.empty() ? Kind::PersistentVolume : Kind::PersistentVolumeClaim;
    const Versioned object = sync.seen().find(kind, key.ns, key.name);
    if (!object || !needsChange(*object.object)) return Outcome::Done;
    if (object->meta.terminating() && isUsed(sync.seen(), *object.object)) return Outcome::Done;
    const auto edit = [finalizer = Text(protectionOf(kind))](api::ObjectMeta& meta, base::Json&) {
        if (meta.terminating())
            std::erase(meta.finalizers.write(), finalizer);
        else
            meta.finalizers.write().push_back(finalizer);
    };
    return writeKept(sync, object, api::Subresource::None, edit).outcome;
}

} // namespace maqueta::controllers
