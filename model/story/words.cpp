#include "story/words.h"

#include "base/strings.h"
#include "trace/beat_object.h"

namespace maqueta::story {

using base::Sentence;
using cluster::ProcessKind;

Sentence sentenceIn(const cluster::Beat& beat) {
    const std::string* pattern = beat.field(cluster::field::sentence.name);
    if (!pattern) return base::verbatim(beat.text);
    Sentence inner{pattern->c_str()};
    for (const cluster::BeatField& field : beat.fields)
        inner.fields.emplace_back(field.name, field.text);
    const std::string* around = beat.field(cluster::field::around.name);
    if (!around) return inner;
    return {around->c_str(), {}, {{"sentence", std::move(inner)}}};
}

ProcessKind processCalled(std::string_view part) {
    for (std::size_t i = 0; i < cluster::processKindCount; ++i)
        if (const auto kind = static_cast<ProcessKind>(i); part == cluster::text(kind)) return kind;
    return base::contains(part, "scheduler") ? ProcessKind::Scheduler
                                             : ProcessKind::ControllerManager;
}

Sentence nameOf(ProcessKind process) {
    switch (process) {
    case ProcessKind::Etcd: return {MAQUETA_TEXT("Story", "etcd member")};
    case ProcessKind::ApiServer: return {MAQUETA_TEXT("Story", "API server")};
    case ProcessKind::Scheduler: return base::verbatim("Scheduler");
    case ProcessKind::ControllerManager: return base::verbatim("Controller Manager");
    case ProcessKind::Kubelet: return base::verbatim("kubelet");
    case ProcessKind::LoadBalancer: return {MAQUETA_TEXT("Story", "load balancer")};
    case ProcessKind::Client: break;
    }
    return base::verbatim("kubectl");
}

base::Sentence timeOfResult(sim::Time judged, sim::Time now) {
    if (now - judged < sim::seconds(1)) return {};
    return {MAQUETA_TEXT("Story", "That was the result at {time}."),
            {{"time", sim::clockText(judged, 0)}}};
}

base::Sentence spanOf(sim::Duration span) {
    const std::int64_t seconds = (span + sim::milliseconds(500)).wholeSeconds();
    if (seconds < 1) return {MAQUETA_TEXT("Story", "less than 1 s")};
    return base::verbatim(seconds < 120 ? std::to_string(seconds) + " s"
                                        : std::to_string((seconds + 30) / 60) + " min");
}

Sentence operator+(Sentence first, Sentence second) {
    if (first.empty() || second.empty()) return first.empty() ? second : first;
    return {"{first} {second}", {}, {{"first", std::move(first)}, {"second", std::move(second)}}};
}

Named namedIn(std::string_view object) {
    const std::size_t space = object.find(' ');
    const auto [ns, name] =
        base::cut(space == std::string_view::npos ? object : object.substr(space + 1), '/');
    if (name.empty()) return {{}, std::string(ns)};
    return {std::string(ns), std::string(name)};
}

WorkloadId workloadIn(std::string_view object) {
    Named named = namedIn(object);
    return {std::string(base::cut(object, ' ').first), std::move(named.ns), std::move(named.name)};
}

WorkloadId workloadOfPod(const cluster::Beat& beat) {
    // An action has its object in a field.
    const std::string object = beat.object.empty() ? cluster::valueOf("object", beat) : beat.object;
    return {std::string(beat.get(cluster::field::workloadKind)), namedIn(object).ns,
            std::string(beat.get(cluster::field::workload))};
}

base::Sentence nameOfBackup(std::int64_t number) {
    if (number == 0) return {MAQUETA_TEXT("Story", "Your backup")};
    return {"Snapshot {n}", {{"n", std::to_string(number)}}};
}

} // namespace maqueta::story
