#include "app/playback/typed_records.h"

#include "api/codec/parts.h"
#include "api/view/cluster_view.h"
#include "node/inside/volume_names.h"
#include "picture/pod_table.h"
#include "yaml/yaml.h"

#include <algorithm>

namespace maqueta::app {
namespace {

// A node has its machine. A pod that a workload owns has its hexagon, and that workload's record.
bool needsRecord(const story::Written& written, const story::Story& story, bool isTold) {
    if (written.id.kind == "Node") return isTold && written.isDeleted;
    if (!written.hasOwner) return true;
    return isTold && (written.id.kind != "Pod" || story.goal == story::Goal::Request);
}

// The kubelet names the mirror of a static pod after its node.
bool isMirror(const cluster::PodPicture& pod, const cluster::Picture& picture) {
    const cluster::MachinePicture* node = picture.machineAt(pod.machine);
    return node && !pod.system && pod.workload == pod.name &&
           pod.name.ends_with('-' + node->spec.name);
}

std::string kubeconfigOfTerminal(const cluster::World& world) {
    for (const network::MachineId id : world.existingMachines()) {
        const cluster::MachineSpec& spec = world.machine(id).spec;
        const bool isAsInCourses = world.configuration().machines.asInCourses;
        if (spec.role != (isAsInCourses ? cluster::Role::ControlPlane : cluster::Role::Client))
            continue;

        const shell::Tree* files = world.volumes().find(node::machineVolumeName(spec.name));
        const shell::File* file = files ? files->find("/root/.kube/config") : nullptr;
        return file ? file->content.read() : "";
    }
    return {};
}

std::string namespaceOfContext(const std::string& kubeconfig) {
    using api::codec::at, api::codec::textAt;
    const auto documents = manifest::parseYaml(kubeconfig, {}, manifest::YamlRoot::Map);
    if (!documents || documents->empty()) return "default";

    const base::Json& config = documents->front().json;
    for (const base::Json& entry : at(config, "contexts")) {
        const std::string ns = textAt(at(entry, "context"), "namespace").str();
        if (textAt(entry, "name") == textAt(config, "current-context") && !ns.empty()) return ns;
    }
    return "default";
}

void addMirrorPods(const api::ClusterView& view, cluster::Picture& picture) {
    // A mirror pod is a run of its own, and reading every pod of a large cluster takes long.
    const auto table = cluster::podTableOf(picture);
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& pod = picture.pods[run.first];
        if (!isMirror(pod, picture)) continue;

        const api::ObjectId id{"Pod", pod.ns, pod.name};
        if (std::ranges::count(picture.records, id, &cluster::RecordPicture::id) == 0)
            picture.records.push_back(cluster::recordPictureOf(id, false, view, picture));
    }
}

} // namespace

const std::string& TypedRecords::contextNamespaceIn(const cluster::World& world) {
    if (std::string text = kubeconfigOfTerminal(world); text != kubeconfig_) {
        namespace_ = namespaceOfContext(text);
        kubeconfig_ = std::move(text);
    }
    return namespace_;
}

void TypedRecords::addTo(cluster::Picture& picture, const cluster::World& world,
                         const diagram::Director& director, double movie) {
    const api::ClusterView view(world.storeRoot());
    const std::shared_ptr<const story::Story> told = director.storyAt(movie);
    std::vector<cluster::RecordPicture>& records = picture.records;

    for (const api::ObjectId& id : director.typedEarlierAt(movie))
        if (id.kind != "Node")
            records.push_back(cluster::recordPictureOf(id, false, view, picture));
    addMirrorPods(view, picture);
    if (!records.empty()) picture.contextNamespace = contextNamespaceIn(world);

    for (const auto& story : director.storiesAt(movie)) {
        if (!story->isTyped()) continue;
        if (picture.contextNamespace.empty()) picture.contextNamespace = contextNamespaceIn(world);

        const bool isTold = told && told->action == story->action;
        for (const story::Written& written : story->written) {
            if (!needsRecord(written, *story, isTold)) continue;

            auto known = std::ranges::find(records, written.id, &cluster::RecordPicture::id);
            if (known == records.end()) known = records.insert(known, {written.id});
            const bool wasTold = known->isTold;
            *known = cluster::recordPictureOf(written.id, written.isDeleted, view, picture);
            known->isTold = wasTold || isTold;
        }
    }

    std::erase_if(records, [&](const cluster::RecordPicture& record) {
        const bool isInScope = record.id.ns.empty() || picture.scope.shows(record.id.ns, false);
        return !record.isTold && (!record.exists || !isInScope || record.isOfWorkload());
    });
}

} // namespace maqueta::app
