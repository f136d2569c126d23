#include "lessons/recording/anchors.h"

#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

// Which machine wins an election or a Lease, or gets a pod, differs from seed to seed.
bool happensToItsMachine(cluster::BeatKind kind) {
    using enum cluster::BeatKind;
    return (kind >= MachineAdded && kind <= BackendUp) || kind == MemberRejoined ||
           kind == ServerReady || kind == ServerNotReady || kind == NodeRegistered;
}

std::string objectGlob(const cluster::Beat& beat, const Take& take) {
    const std::string_view name = cluster::objectName(beat);
    const std::string head = beat.object.substr(0, beat.object.size() - name.size());
    if (const auto pod = take.pods.find(name); pod != take.pods.end())
        return head + pod->second.workload + "-*";
    // A ReplicaSet has a hash in its name, and the Job of a CronJob has a time.
    const std::string owner = cluster::valueOf("owner", beat);
    if (cluster::objectKind(beat) != "Pod" && !owner.empty() && name.starts_with(owner + '-'))
        return head + owner + "-*";
    return beat.object;
}

} // namespace

cluster::BeatPattern patternOf(const cluster::Beat& beat, const Take& take) {
    using enum cluster::BeatKind;
    cluster::BeatPattern out;
    out.kinds = {beat.kind};
    if (beat.kind == Acted) return out;
    if (!beat.object.empty()) out.fields.push_back({"object", objectGlob(beat, take)});
    const auto add = [&](const char* name) {
        const std::string value = cluster::valueOf(name, beat);
        if (!value.empty() && !value.starts_with('!') && take.nameless(value) == value)
            out.fields.push_back({name, value});
    };
    if (happensToItsMachine(beat.kind)) add("machine");
    if (beat.kind >= ProcessCrashed && beat.kind <= ProcessExited) add("part");
    if (beat.kind == ReplicasChanged) add("to");
    if (beat.kind == RolloutProgress) add("available");
    for (const char* name : {"added", "change", "cordoned", "fault", "image", "lease", "ok",
                             "probe", "question", "removed", "stage"})
        add(name);
    return out;
}

Anchor anchorAt(const Spot& spot, const Take& take) {
    Anchor out{.after = spot.at - sim::Time{}, .was = spot.at};
    std::shared_ptr<const cluster::Beat> beat = take.beat(spot.seq);
    if (!beat) {
        const auto later = std::ranges::lower_bound(take.stops, spot.at, {}, &Spot::at);
        if (later == take.stops.begin()) return out;
        beat = take.beat(std::prev(later)->seq);
    }
    out.beat = patternOf(*beat, take);
    // A lesson's acts come in their order, but a teacher may undo one and do another.
    if (beat->kind == cluster::BeatKind::Acted)
        out.beat->fields.push_back(
            {"text", take.renamed(beat->text, [](const std::string&, const auto& pod) {
                 return pod.workload + "-*";
             })});
    for (std::size_t i = 0; take.beats[i] != beat; ++i)
        out.skip += out.beat->holds({.beat = take.beats[i].get()}) ? 1 : 0;
    out.after = spot.at - beat->at;
    if (const std::string_view name = cluster::objectName(*beat); take.pods.contains(name))
        out.object = name;
    return out;
}

std::shared_ptr<const cluster::Beat> beatOf(const Anchor& anchor, const Take& take) {
    if (!anchor.beat) return nullptr;
    int passing = anchor.skip;
    for (const auto& beat : take.beats)
        if (anchor.beat->holds({.beat = beat.get()}) && passing-- == 0) return beat;
    return nullptr;
}

std::vector<std::string> eyeOf(const cluster::Beat& beat) {
    const std::string_view kind = cluster::objectKind(beat);
    const std::string name(cluster::objectName(beat));
    if (kind == "Pod") return {"pod" + beat.object.substr(kind.size())};
    if (kind == "Node") return {"machine " + name};
    const std::string machine = cluster::valueOf("machine", beat);
    if (happensToItsMachine(beat.kind) && !machine.empty()) return {"machine " + machine};
    return {};
}

} // namespace maqueta::lessons
