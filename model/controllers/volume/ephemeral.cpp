#include "controllers/volume/ephemeral.h"

#include "api/kinds/pod_rest.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;
using base::Json;

bool isOwnedBy(const api::Object& claim, const Pod& pod) {
    const api::OwnerReference* owner = claim.meta.controller();
    return owner && owner->uid == pod.meta.uid;
}

Json claimFor(const Pod& pod, const Text& name, const api::EphemeralVolumeSource& source) {
    Json meta{{"name", name.view()},
              {"ownerReferences", Json::array({{{"apiVersion", "v1"},
                                                {"kind", "Pod"},
                                                {"name", pod.meta.name.view()},
                                                {"uid", pod.meta.uid.view()},
                                                {"controller", true},
                                                {"blockOwnerDeletion", true}}})}};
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
            if (volume.ephemeral) return step.add(Loop::Ephemeral, {now->meta.ns, now->meta.name});
    // A claim that was deleted under its pod, or that stood in its way, is made again.
    if (kind != Kind::PersistentVolumeClaim || now) return;
    for (const Versioned& pod :
         step.seen().referringTo(Kind::Pod, {before->meta.ns, before->meta.name}))
        step.add(Loop::Ephemeral, {pod->meta.ns, pod->meta.name});
}

Outcome reconcileEphemeralVolumes(Sync& sync) {
    const Versioned found = sync.seen().find(Kind::Pod, sync.key().ns, sync.key().name);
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
            if (isOwnedBy(*claim.object, pod)) continue;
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
