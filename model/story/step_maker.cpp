// Makes a step from a row of the plot table and the fields of a beat.
#include "api/kind.h"
#include "base/strings.h"
#include "story/plots.h"
#include "story/words.h"
#include "trace/beat_object.h"

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::ProcessKind;
namespace field = cluster::field;

DiagramPart processOn(std::string_view machine, ProcessKind process) {
    return {
        .kind = DiagramPart::Kind::Process, .machine = std::string(machine), .process = process};
}

// The card of a workload, or the place for the record of anything else.
DiagramPart recordOf(const Beat& beat) {
    using enum cluster::BeatKind;
    if (base::isAmong(beat.kind, std::array{NodeReady, NodeNotReady, LeaseTaken}))
        return {.kind = DiagramPart::Kind::Record, .reported = true};

    if (beat.part == "deployment-controller")
        return {.kind = DiagramPart::Kind::Record, .workload = workloadIn(beat.get(field::owner))};

    const std::string_view object =
        beat.field(field::target.name) ? beat.get(field::target) : std::string_view(beat.object);
    const std::string_view kind = object.substr(0, object.find(' '));
    const bool isWorkload = kind != "Pod" && api::info(kind).hasPods();
    return {.kind = DiagramPart::Kind::Record,
            .workload = isWorkload ? workloadIn(object) : WorkloadId{},
            .object = workloadIn(object)};
}

// From a client of the API to etcd. kubectl and the kubelets use the load balancer.
Way wayToStore(const DiagramPart& client, const Beat& beat) {
    Way way{client};
    if (client.process == ProcessKind::Client || client.process == ProcessKind::Kubelet)
        way.push_back(processOn({}, ProcessKind::LoadBalancer));
    // A write is the beat of its API server. Other beats name theirs, if they have one.
    const std::string_view server =
        beat.get(beat.field(field::name.name) ? field::machine : field::via);
    if (server.empty()) return way;
    const std::string_view store = beat.get(field::store);
    way.push_back(processOn(server, ProcessKind::ApiServer));
    way.push_back(processOn(store.empty() ? server : store, ProcessKind::Etcd));
    return way;
}

// Sets the step's actor, and adds its arrows and subjects.
void addMove(Move move, const Beat& beat, ProcessKind process, Step& step) {
    const std::string_view machine = beat.get(field::machine);
    const std::string_view writer = beat.get(field::writer);
    const DiagramPart snapshot{.kind = DiagramPart::Kind::Snapshot,
                               .snapshot =
                                   static_cast<std::uint32_t>(beat.get(field::number).value_or(0))};
    const auto fromMember = [&](std::string_view other) {
        if (!other.empty() && other != machine)
            step.ways.push_back({processOn(other, ProcessKind::Etcd), step.actor});
    };

    step.actor = processOn(writer.empty() ? machine : writer, process);
    switch (move) {
    case Move::Hand:
        step.actor = processOn({}, ProcessKind::Client);
        if (beat.field(field::process.name))
            step.subjects.push_back(processOn(machine, process));
        else if (!machine.empty())
            step.subjects.push_back({.machine = std::string(machine)});
        if (snapshot.snapshot > 0) step.subjects.push_back(snapshot);
        return;

    case Move::Asks: step.actor = processOn({}, ProcessKind::Client); [[fallthrough]];
    case Move::Writes:
        step.ways = {wayToStore(step.actor, beat)};
        step.ways.front().push_back(recordOf(beat));
        if (cluster::objectKind(beat) == "Node")
            step.subjects.push_back({.machine = std::string(cluster::objectName(beat))});
        return;
    case Move::Hears: {
        Way way = wayToStore(step.actor, beat);
        way.push_back({.kind = DiagramPart::Kind::Records});
        step.ways = {Way(way.rbegin(), way.rend())};
        return;
    }

    case Move::Misses: step.missing = true; [[fallthrough]];
    case Move::Follows: return fromMember(beat.get(field::leader));
    case Move::Wins:
        for (const std::string_view voter : beat.get(cluster::BeatKey<cluster::Names>{"from"}))
            fromMember(voter);
        return;

    case Move::Saves:
        step.ways = {{step.actor, snapshot}};
        step.subjects.push_back({.kind = DiagramPart::Kind::Records});
        return;
    case Move::Restores:
        step.actor = snapshot;
        step.ways = {{snapshot, processOn(machine, ProcessKind::Etcd)}};
        step.subjects.push_back({.kind = DiagramPart::Kind::Records});
        return;

    case Move::Routes: step.actor = {.machine = std::string(beat.get(field::node))}; return;
    case Move::Waits:
        step.pod = {};
        step.subjects.push_back({.machine = std::string(beat.get(field::node))});
        return;
    case Move::Alone: return;
    }
}

} // namespace

Step stepOf(const Plot& plot, const BeatRef& beat, const BeatRef& action) {
    const std::string_view named = beat->get(field::process);
    const ProcessKind process = processCalled(named.empty() ? beat->part : named);
    const auto filled = [&](const char* pattern) {
        base::Sentence out{pattern};
        base::fillSentence(pattern, [&](std::string_view name) {
            const std::string key(name);
            if (name == "text" || name == "act")
                out.parts.push_back({key, sentenceIn(name == "act" && action ? *action : *beat)});
            else if (name == "silence")
                out.parts.push_back(
                    {key, spanOf(sim::seconds(beat->get(field::silence).value_or(0)))});
            else if (name == "wait")
                out.parts.push_back(
                    {key, spanOf(sim::seconds(beat->get(field::seconds).value_or(0)))});
            else if (name == "backup")
                out.parts.push_back({key, nameOfBackup(beat->get(field::number).value_or(0))});
            else if (name == "process")
                out.parts.push_back({key, nameOf(process)});
            else
                out.fields.emplace_back(key, cluster::valueOf(name, *beat));
            return std::string();
        });
        return out;
    };

    Step step{.milestone = plot.milestone,
              .beat = beat,
              .action = action,
              .label = filled(plot.label),
              .record = filled(plot.record),
              .title = filled(plot.title),
              .says = filled(plot.says),
              .why = filled(plot.why)};
    if (beat->get(field::ranDns))
        step.why = step.why + base::Sentence{MAQUETA_TEXT("Story", "CoreDNS ran there.")};
    if (cluster::objectKind(*beat) == "Pod" && beat->kind != cluster::BeatKind::RequestAnswered)
        step.pod = namedIn(beat->object);
    addMove(plot.move, *beat, process, step);
    return step;
}

} // namespace maqueta::story
