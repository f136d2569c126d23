#include "views/canvas/spotlight.h"

#include "diagram/motion/arrow.h"
#include "story/workload_pods.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

using cluster::ProcessKind;
using story::DiagramPart;

Part partAt(const DiagramPart& place, const cluster::Picture& picture) {
    switch (place.kind) {
    case DiagramPart::Kind::Machine:
        return picture.machine(place.machine) ? machinePart(place.machine) : Part{};
    case DiagramPart::Kind::Snapshot:
        return {.kind = Part::Kind::Snapshot, .snapshot = place.snapshot};
    case DiagramPart::Kind::Records: return {};
    case DiagramPart::Kind::Record:
        if (place.reported) return {};
        for (const cluster::WorkloadPicture& each : picture.workloads)
            if (each.name == place.workload.name &&
                story::isSame(story::idOf(each), place.workload))
                return objectPart(each.kindName(), each.ns, each.name);
        if (place.workload.name.empty()) return {.kind = Part::Kind::Tray};
        // The pods of a workload that is deleted still say what it was.
        if (const auto pods = story::podsOf(picture, place.workload).all; !pods.empty())
            return objectPart(picture.pods[pods.front()].workloadKind, place.workload.ns,
                              place.workload.name);
        return {};
    case DiagramPart::Kind::Process: break;
    }
    // The client and the load balancer are drawn as their machines.
    if (const cluster::ProcessPicture* process = diagram::processAt(place, picture);
        process &&
        (place.process == ProcessKind::Client || place.process == ProcessKind::LoadBalancer))
        return machinePart(picture.machines[process->machine].spec.name);
    return processPart(place.process, toQString(place.machine));
}

} // namespace

Spotlight spotlightOf(const story::Step& step, const cluster::Picture& picture) {
    Spotlight out{partAt(step.actor, picture), {}};
    const auto light = [&](const DiagramPart& place) {
        out.records = out.records || place.kind == DiagramPart::Kind::Records;
        if (const Part part = partAt(place, picture)) out.lit << part;
    };
    for (const DiagramPart& place : step.subjects) light(place);
    for (const DiagramPart& member : diagram::confirmersOf(step, picture)) light(member);
    for (const story::Way& way : diagram::waysOf(step, picture))
        for (const DiagramPart& place : way) light(place);
    if (const cluster::PodPicture* pod = picture.pod(step.pod.ns, step.pod.name)) {
        out.lit << objectPart("Pod", pod->ns, pod->name);
        if (const cluster::MachinePicture* node = picture.machineAt(pod->machine))
            light({.kind = DiagramPart::Kind::Process,
                   .machine = node->spec.name,
                   .process = ProcessKind::Kubelet});
        else
            out.lit << Part{.kind = Part::Kind::Tray};
    }
    if (!out.lit.isEmpty() || out.actor.kind == Part::Kind::Process) out.lit << out.actor;
    return out;
}

Spotlight spotlightOf(const QVector<Part>& parts, Spotlight ofStep, bool areChoices) {
    if (parts.isEmpty()) return ofStep;
    if (!areChoices && parts.first().kind == Part::Kind::Process &&
        !parts.first().machine.isEmpty())
        ofStep.actor = parts.first();
    else if (!parts.contains(ofStep.actor))
        ofStep.actor = {};
    ofStep.lit = parts + ofStep.lit;
    return ofStep;
}

} // namespace maqueta::views
