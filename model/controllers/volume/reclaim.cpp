#include "controllers/volume/reclaim.h"

#include "api/codec/parts.h"
#include "api/kinds/attachments.h"
#include "api/kinds/volumes.h"
#include "controllers/loop/requests.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

constexpr std::string_view migratedTo = "pv.kubernetes.io/migrated-to";
constexpr std::string_view deletionProtection = "kubernetes.io/pv-controller";
constexpr std::string_view recyclerPrefix = "recycler-for-";
constexpr std::string_view recyclerNamespace = "default";

const Json& sourceOf(const Versioned& volume, const char* name) {
    return api::codec::at(api::codec::valueOf(volume->rest), "spec", name);
}

Outcome failVolume(Sync& sync, const Versioned& volume, std::string_view reason,
                   const std::string& why) {
    const Written written = updateVolumePhase(sync, volume, "Failed", why);
    if (written.outcome == Outcome::Done && written.object.object != volume.object)
        sync.event(*volume.object, "Warning", reason, why);
    return written.outcome;
}

// Kubernetes itself deletes nothing but a hostPath below /tmp. The rest is left to a driver.
Outcome deleteVolume(Sync& sync, const Versioned& volume) {
    const auto fail = [&](const std::string& why) {
        return failVolume(sync, volume, "VolumeFailedDelete", why);
    };
    const Text* by = volume->meta.annotations.find(api::names::provisionedBy);
    if (by ? !by->view().starts_with("kubernetes.io/") : !sourceOf(volume, "csi").is_null())
        return Outcome::Done;
    if (by && *by != "kubernetes.io/host-path")
        return fail("no volume plugin matched name: " + *by);
    const std::string path = api::codec::textAt(sourceOf(volume, "hostPath"), "path").str();
    if (path.empty())
        return fail("error getting deleter volume plugin for volume \"" + volume->meta.name +
                    "\": no " + (sourceOf(volume, "nfs").is_null() ? "" : "deletable ") +
                    "volume plugin matched");
    if (path.substr(0, path.size() - 1).find("/tmp/") == std::string::npos)
        return fail("host_path deleter only supports /tmp/.+ but received provided " + path);
    const Written written =
        writeKept(sync, volume, api::Subresource::None, [](api::ObjectMeta& meta, Json&) {
            std::erase(meta.finalizers.write(), Text(deletionProtection));
        });
    if (written.outcome != Outcome::Done) return written.outcome;
    return doneIfOkOrGone(sync.remove(Kind::PersistentVolume, {}, volume->meta.name));
}

// pkg/volume/plugins.go, NewPersistentVolumeRecyclerPodTemplate
Json recyclerFor(const Versioned& volume, const char* source, const Text& name) {
    const std::int64_t gibibytes = api::readVolume(*volume.object).capacity.value() >> 30;
    const std::int64_t leastSeconds = std::string_view(source) == "nfs" ? 300 : 60;
    const Json container{
        {"name", "pv-recycler"},
        {"image", "registry.k8s.io/build-image/debian-base:bookworm-v1.0.4"},
        {"command", Json::array({"/bin/sh"})},
        {"args", Json::array({"-c", "test -e /scrub && find /scrub -mindepth 1 -delete && test -z "
                                    "\"$(ls -A /scrub)\" || exit 1"})},
        {"volumeMounts", Json::array({{{"name", "vol"}, {"mountPath", "/scrub"}}})}};
    return {{"apiVersion", "v1"},
            {"kind", "Pod"},
            {"metadata", {{"name", name.view()}}},
            {"spec",
             {{"restartPolicy", "Never"},
              {"activeDeadlineSeconds", std::max(leastSeconds, 30 * gibibytes)},
              {"containers", Json::array({container})},
              {"volumes", Json::array({{{"name", "vol"}, {source, sourceOf(volume, source)}}})}}}};
}

// A pod empties the volume, and its end brings the volume here again.
Outcome recycleVolume(Sync& sync, const Versioned& volume) {
    const auto fail = [&](const std::string& why) {
        return failVolume(sync, volume, "VolumeFailedRecycle", why);
    };
    const api::ClaimReference& claim = *api::claimOfVolume(*volume.object);
    std::string users;
    if (!sync.seen().find(Kind::PersistentVolumeClaim, claim.ns, claim.name))
        for (const Versioned& pod : sync.seen().referringTo(Kind::Pod, {claim.ns, claim.name}))
            if (!pod.as<api::Pod>().finished())
                users += (users.empty() ? "" : ",") + claim.ns + "/" + pod->meta.name;
    if (!users.empty()) {
        sync.event(*volume.object, "Normal", "VolumeFailedRecycle",
                   "Volume is used by pods: " + users);
        return Outcome::Done;
    }
    const char* source = sourceOf(volume, "nfs").is_null() ? "hostPath" : "nfs";
    if (sourceOf(volume, source).is_null()) return fail("No recycler plugin found for the volume!");
    const Text name = recyclerPrefix + volume->meta.name;
    const auto* pod = sync.seen().get<api::Pod>(recyclerNamespace, name);
    if (pod && (!pod->finished() || pod->meta.terminating())) return Outcome::Done;
    const Answer* answer = sync.ask([&] {
        if (pod) return deleteRequest(Kind::Pod, recyclerNamespace, name);
        return createRequest(Kind::Pod, recyclerNamespace, recyclerFor(volume, source, name));
    });
    if (!answer) return Outcome::Waiting;
    if (!pod)
        return answer->ok() || answer->exists()
                   ? Outcome::Done
                   : fail("Recycle failed: unexpected error creating recycler pod:  " +
                          answer->failure.message);
    if (pod->status.phase == api::PodPhase::Failed)
        return fail("Recycle failed: failed to recycle volume: " +
                    (pod->status.message.empty() ? "pod failed, pod.Status.Message unknown"
                                                 : pod->status.message.str()));
    sync.event(*volume.object, "Normal", "VolumeRecycled", "Volume recycled");
    return unbindVolume(sync, volume);
}

} // namespace

Written updateVolumePhase(Sync& sync, const Versioned& volume, std::string_view phase,
                          const std::string& message) {
    if (api::readVolume(*volume.object).phase == phase) return {Outcome::Done, volume};
    return writeKept(sync, volume, api::Subresource::Status, [&](api::ObjectMeta&, Json& content) {
        content["status"]["phase"] = phase;
        if (message.empty())
            content["status"].erase("message");
        else
            content["status"]["message"] = message;
    });
}

Outcome unbindVolume(Sync& sync, const Versioned& volume) {
    const Written written =
        writeKept(sync, volume, api::Subresource::None, [](api::ObjectMeta& meta, Json& content) {
            if (meta.annotations.contains(api::names::boundByController)) {
                content["spec"].erase("claimRef");
                meta.annotations.erase(api::names::boundByController);
            } else {
                content["spec"]["claimRef"].erase("uid");
            }
        });
    if (written.outcome != Outcome::Done) return written.outcome;
    return updateVolumePhase(sync, written.object, "Available").outcome;
}

Outcome releaseVolume(Sync& sync, const Versioned& volume) {
    const api::PersistentVolume read = api::readVolume(*volume.object);
    // A failure stays in sight while the controller tries again.
    const Written written =
        updateVolumePhase(sync, volume, read.phase == "Failed" ? "Failed" : "Released");
    if (written.outcome != Outcome::Done || volume->meta.annotations.contains(migratedTo))
        return written.outcome;
    if (read.persistentVolumeReclaimPolicy == "Delete") return deleteVolume(sync, written.object);
    if (read.persistentVolumeReclaimPolicy == "Recycle") return recycleVolume(sync, written.object);
    return Outcome::Done;
}

Written markDeleter(Sync& sync, const Versioned& volume) {
    const Text* by = volume->meta.annotations.find(api::names::provisionedBy);
    if (!by || !by->view().starts_with("kubernetes.io/")) return {Outcome::Done, volume};
    const std::string_view driver = api::migratedDriverOf(*by);
    const bool deletes =
        driver.empty() && api::readVolume(*volume.object).persistentVolumeReclaimPolicy == "Delete";
    return writeKept(sync, volume, api::Subresource::None, [&](api::ObjectMeta& meta, Json&) {
        if (!driver.empty()) meta.annotations.set(migratedTo, driver);
        if (!deletes)
            std::erase(meta.finalizers.write(), Text(deletionProtection));
        else if (!meta.hasFinalizer(deletionProtection) && !meta.terminating())
            meta.finalizers.write().emplace_back(deletionProtection);
    });
}

Text recycledBy(const api::Object& pod) {
    const std::string_view name = pod.meta.name;
    if (!name.starts_with(recyclerPrefix) || pod.meta.ns != recyclerNamespace) return {};
    return name.substr(recyclerPrefix.size());
}

} // namespace maqueta::controllers
