#include "app/session/containers/container_look.h"

#include "api/printing/pod_row.h"
#include "api/view/cluster_view.h"
#include "cluster/world.h"
#include "machines/containers/places.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

ContainerLook::ContainerLook(const cluster::World& world, const views::ObjectReference& pod,
                             const QString& container)
    : root_(world.storeRoot()), podName_(pod.name), name_(container.toStdString()) {
    const std::string ns = pod.ns.toStdString(), podName = pod.name.toStdString();
    if (podName.starts_with(cluster::machinePrefix)) {
        name_ = podName.substr(cluster::machinePrefix.size());
        machine_ = world.findMachine(name_);
        openOnCopy(world, ns);
        runs_ = files_.has_value();
        return;
    }
    const auto* entry = api::ClusterView(root_.table).get(api::Kind::Pod, ns, podName);
    if (!entry) return;
    pod_ = &api::objectAs<api::Pod>(*entry);
    if (name_.empty() && !pod_->spec->containers.empty())
        name_ = pod_->spec->containers.front().name.str();
    for (const auto* list : {&pod_->spec->initContainers, &pod_->spec->containers})
        for (const api::Container& each : *list)
            if (each.name == name_) spec_ = &each;
    const cluster::PodPlace place = cluster::findPod(world, ns, podName);
    const node::ContainerRecord* record = place.record ? place.record->find(name_) : nullptr;
    if (!record) return;
    run_ = record->current;
    machineIsOff_ = !world.machine(place.machine).on;
    runs_ = !machineIsOff_ && run_.running(world.localTime(place.machine));
    if (!runs_ || (place.sandbox && place.sandbox->container(name_) &&
                   place.sandbox->container(name_)->running)) {
        copyInside(world, ns);
        return;
    }
    openOnCopy(world, ns);
}

// A machine, or a container whose command is not read, gets its inside when somebody attaches.
void ContainerLook::openOnCopy(const cluster::World& world, const std::string& ns) {
    cluster::World copy = world;
    cluster::Observer nobody;
    const cluster::ExecInContainer open{
        .ns = ns, .pod = podName_.toStdString(), .container = name_};
    if (const base::Status status = copy.apply(open, 0, nobody); !status)
        refusal_ = views::errorText(status.error());
    else
        copyInside(copy, ns);
}

void ContainerLook::copyInside(const cluster::World& world, const std::string& ns) {
    const cluster::PodPlace place = cluster::findPod(world, ns, podName_.toStdString());
    if (!place.sandbox) return;
    sandbox_ = *place.sandbox;
    run_ = place.record->find(name_)->current;
    volumes_ = world.volumes();
    if (auto files = sandbox_.files(name_, {world.now(), world.localTime(place.machine), volumes_}))
        files_.emplace(*files);
}

QString ContainerLook::whyNotRunning() const {
    if (!pod_ && !refusal_.isEmpty()) return refusal_ + '.';
    if (!pod_) return tr("The pod %1 does not exist at this moment.").arg(podName_);
    if (!refusal_.isEmpty()) return tr("The container cannot be reached: %1.").arg(refusal_);
    if (machineIsOff_)
        return tr("The pod's machine %1 is off.").arg(views::toQString(pod_->nodeName));
    if (run_.happened() && !pod_->finished())
        return tr("The container %1 has ended. Press Play to see whether it starts again.")
            .arg(views::toQString(name_));
    return (run_.happened() ? tr("The container %1 has ended. Its pod is %2.")
                            : tr("The container %1 has not started. Its pod is %2."))
        .arg(views::toQString(name_), views::toQString(api::printing::rowOf(*pod_).reason));
}

} // namespace maqueta::app
