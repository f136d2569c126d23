#include "views/canvas/traffic/traffic_focus.h"

#include "story/words.h"
#include "views/canvas/object_ids.h"
#include "views/style/texts.h"

namespace maqueta::views {

diagram::TrafficFocus trafficFocusOf(const Frame& frame, const QVector<Part>& selected) {
    diagram::TrafficFocus focus{.asks = frame.asks};
    const auto add = [&](const Part& part) {
        const application::ObjectId id = idOf(part.object);
        if (part.kind == Part::Kind::Object) focus.objects.push_back(id);
        if (!part.machine.isEmpty()) focus.machines.push_back(part.machine.toStdString());

        const cluster::PodPicture* pod =
            part.kind == Part::Kind::Pod ? frame.picture->pod(id.ns, id.name) : nullptr;
        if (pod && pod->machine >= 0)
            focus.machines.push_back(frame.picture->machineAt(pod->machine)->spec.name);
    };

    if (frame.step) focus.request = diagram::requestMomentOf(*frame.step->beat);
    if (focus.request.event == cluster::RequestEvent::None)
        for (const Part& part : selected) add(part);
    for (const Part& part : frame.opened + frame.spokenOf) add(part);
    if (!frame.step) return focus;

    if (frame.step->milestone == story::Milestone::Dropped)
        focus.objects.push_back(story::workloadIn(frame.step->beat->object));
    add(objectPart("Pod", frame.step->pod.ns, frame.step->pod.name));
    return focus;
}

// A machine is lit through its kubelet, which leaves its other pods pale.
Spotlight spotlightOf(const diagram::TrafficLayout& traffic, const cluster::Picture& picture) {
    Spotlight spotlight;
    if (traffic.litMachines.empty()) return spotlight;

    spotlight.lit << Part{.kind = Part::Kind::Network};
    for (const std::string& machine : traffic.litMachines)
        if (!machine.empty())
            spotlight.lit << Part{.kind = Part::Kind::Process, .machine = toQString(machine)};
    for (const std::uint32_t pod : traffic.litPods)
        spotlight.lit << objectPart("Pod", picture.pods[pod].ns, picture.pods[pod].name);
    return spotlight;
}

} // namespace maqueta::views
