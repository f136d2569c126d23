#include "controllers/volume/ephemeral.h"

#include "api/codec/typed.h"
#include "api/kinds/pod_rest.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"
#include "controllers/workload/pods.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;
using base::Json;

Json claimFor(const Pod& pod, const Text& name, const api::EphemeralVolumeSource& source) {
    Json meta{{"name", name.view()}};
    meta["ownerReferences"].push_back(api::codec::treeOf(controllerReference(pod)));
    if (source.annotations) meta["annotations"] = source.annotations->value;
    if (source.labels) meta["labels"] = source.labels->value;
    return {{"apiVersion", "v1"},
            {"kind", "PersistentVolumeClaim"},
            {"metadata", std::move(meta)},
            {"spec", source.spec ? source.spec->value : Json::object()}};
}

} // namespace

void onChangeForEphemeralVolumes(Step& step, Kind kind, const Versioned& before,
                                 const Versioned& now) {
    if (kind == Kind::Pod && now && !before)
        for (const api::Volume& volume : api::readRest(*now.as<Pod>().spec).volumes)
            if (volume.ephemeral) return step.add(Loop::Ephemeral, keyFor(now));
    // A claim that was deleted under its pod, or that stood in its way, is made again.
    if (kind != Kind::PersistentVolumeClaim || now) return;
    for (const Versioned& pod : step.seen().referringTo(Kind::Pod, keyFor(before)))
        step.add(Loop::Ephemeral, keyFor(pod));
}

Outcome reconcileEphemeralVolumes(Sync& sync) {
    const Versioned found = sync.find(Kind::Pod);
    if (!found || found->meta.terminating()) return Outcome::Done;
    const Pod& pod = found.as<Pod>();
    for (const api::Volume& volume : api::readRest(*pod.spec).volumes) {
        if (!volume.ephemeral) continue;
        const Text name = *volume.claimIn(pod);
        const auto fail = [&](const std::string& why) {
            sync.event(pod, "Warning", "FailedBinding",
                       "ephemeral volume " + volume.name + ": " + why);
            return Outcome::Failed;
        };
        if (const Versioned claim =
                sync.seen().find(Kind::PersistentVolumeClaim, pod.meta.ns, name)) {
            if (claim->meta.isControlledBy(pod.meta)) continue;
            return fail("PVC " + pod.meta.ns + "/" + name + " was not created for pod " +
                        pod.meta.ns + "/" + pod.meta.name + " (pod is not owner)");
        }
        const Answer* answer = sync.ask([&] {
            return createRequest(Kind::PersistentVolumeClaim, pod.meta.ns,
                                 claimFor(pod, name, *volume.ephemeral));
        });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok() && !answer->exists())
            return fail("create PVC " + name + ": " + answer->failure.message);
    }
    return Outcome::Done;
}

} // namespace maqueta::controllers
