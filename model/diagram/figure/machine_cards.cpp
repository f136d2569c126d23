#include "diagram/figure/machine_cards.h"

#include "base/check.h"
#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "story/words.h"

#include <algorithm>
#include <limits>
#include <set>

namespace maqueta::diagram {
namespace {

using PodList = std::vector<const cluster::PodPicture*>;

constexpr double barePodPitch = 18, namedPodPitch = 38;

// Leaves out the words with which the names of all workloads begin.
class PodNames {
public:
    explicit PodNames(const cluster::Picture& now) {
        std::set<std::string_view> names;
        for (const cluster::PodPicture& pod : now.pods) names.insert(pod.workload);
        if (names.size() < 2) return;
        const std::string_view first = *names.begin();
        const auto shared = std::ranges::mismatch(first, *names.rbegin()).in1 - first.begin();
        prefix_ = first.substr(0, std::size_t(shared)).rfind('-') + 1;
    }

    std::string of(const cluster::PodPicture& pod) const { return pod.workload.substr(prefix_); }
    double widthOf(const cluster::PodPicture& pod) const {
        return std::max(barePodPitch, labelWidth(of(pod), figurePlain) + 3);
    }

    // Each line has its width. There is none if a name is wider than the room.
    std::vector<std::pair<PodList, double>> linesOf(const PodList& pods, double width) const {
        std::vector<std::pair<PodList, double>> lines;
        for (const cluster::PodPicture* pod : pods) {
            if (widthOf(*pod) > width - 2) return {};
            if (lines.empty() || lines.back().second + widthOf(*pod) > width - 2)
                lines.emplace_back();
            lines.back().first.push_back(pod);
            lines.back().second += widthOf(*pod);
        }
        return lines;
    }

private:
    std::size_t prefix_ = 0; // Its length.
};

PodList podsAt(const cluster::Picture& now, std::uint32_t machine) {
    PodList pods;
    const auto table = cluster::podTableOf(now);
    for (const std::uint32_t pod : table->on(machine))
        if (now.pods[pod].phase != "Succeeded") pods.push_back(&now.pods[pod]);
    return pods;
}

void sketchNamedPods(Sketch& sketch, const PodList& pods, const PodNames& names, const Box& room) {
    const auto lines = names.linesOf(pods, room.w);
    double y = room.centre().y - namedPodPitch * double(lines.size()) / 2 + 11;
    for (const auto& [line, width] : lines) {
        double x = room.x;
        for (const cluster::PodPicture* pod : line) {
            const double cell = names.widthOf(*pod) + (room.w - width) / double(line.size());
            sketch.pod({x + cell / 2, y}, 9, pod->ns, pod->workload, !pod->running);
            sketch.remark({x + cell / 2, y + 18}, names.of(*pod), figurePlain,
                          Label::Align::Middle);
            x += cell;
        }
        y += namedPodPitch;
    }
}

void sketchBarePods(Sketch& sketch, const PodList& pods, const Box& room) {
    const auto columns = std::size_t((room.w - 6) / barePodPitch);
    const std::size_t places = columns * std::size_t((room.h - 4) / barePodPitch);
    const std::size_t shown = pods.size() <= places ? pods.size() : places - 2;
    const auto at = [&](std::size_t i) {
        const std::size_t row = i / columns;
        return room.corner() +
               Point{12 + barePodPitch * double(i % columns), 11 + barePodPitch * double(row)};
    };
    for (std::size_t i = 0; i < shown; ++i)
        sketch.pod(at(i), 8, pods[i]->ns, pods[i]->workload, !pods[i]->running);
    if (shown < pods.size())
        sketch.remark({room.right() - 4, at(shown).y}, '+' + std::to_string(pods.size() - shown),
                      figurePlain, Label::Align::Right);
}

} // namespace

FigureGrid FigureGrid::across(const Box& row, std::size_t columns, Point gap) {
    columns = std::max<std::size_t>(columns, 1);
    return {{row.x, row.y, (row.w + gap.x) / double(columns) - gap.x, row.h}, columns, gap};
}

FigureGrid FigureGrid::narrowedTo(double widest) const {
    if (first.w <= widest) return *this;
    const double spare = (first.w - widest) * double(columns);
    return {{first.x + spare / 2, first.y, widest, first.h}, columns, gap};
}

Box FigureGrid::operator[](std::size_t index) const {
    MAQUETA_CHECK(columns > 0);
    const std::size_t row = index / columns;
    return first.movedBy(
        {(first.w + gap.x) * double(index % columns), (first.h + gap.y) * double(row)});
}

void sketchMachine(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine,
                   const Box& box, double roomForName) {
    using Mark = Element::Mark;
    const std::string& name = now.machines[machine].spec.name;
    const base::Sentence state = shortWordsFor(cluster::stateOf(now.machines[machine]));
    const bool failed = hasFailed(now.machines[machine]);
    const std::size_t card =
        sketch.box(Element::Form::Frame, box, name, failed ? Mark::Failed : Mark::Row);
    sketch[card].thing = "Machine/" + name;
    sketch.write(card, box.corner() + Point{8, 17}, shortened(name, figureBold, roomForName),
                 figureBold);
    if (state.empty()) return;
    const std::string words = sketch.say(state);
    const std::size_t badge = sketch.box(
        Element::Form::Card, {box.x + 6, box.y - 10, labelWidth(words, figureBold) + 14, 17}, words,
        failed ? Mark::Failed : Mark::None);
    sketch[badge].isBadge = true;
    sketch.name(badge, tinted(figureBold, failed ? Tint::Failed : Tint::None));
}

ProcessStanding standingOfProcess(const cluster::ProcessPicture& process) {
    using Kind = cluster::ProcessKind;
    if (!process.works()) return ProcessStanding::Stopped;
    if (process.kind == Kind::Etcd && process.leads) return ProcessStanding::LeadsEtcd;

    const bool needsLease =
        process.kind == Kind::Scheduler || process.kind == Kind::ControllerManager;
    if (!needsLease) return ProcessStanding::Works;
    return process.leads ? ProcessStanding::HoldsLease : ProcessStanding::StandsBy;
}

const char* legendTextOf(ProcessStanding standing) {
    switch (standing) {
    case ProcessStanding::Stopped: return MAQUETA_TEXT("Board", "does not run");
    case ProcessStanding::LeadsEtcd: return MAQUETA_TEXT("Board", "etcd's leader");
    case ProcessStanding::HoldsLease: return MAQUETA_TEXT("Board", "holds the Lease");
    case ProcessStanding::StandsBy: return MAQUETA_TEXT("Board", "stands by");
    case ProcessStanding::Works: break;
    }
    return MAQUETA_TEXT("Board", "works");
}

std::string processLabelOf(const Sketch& sketch, cluster::ProcessKind kind) {
    return kind == cluster::ProcessKind::Etcd ? "etcd" : sketch.say(story::nameOf(kind));
}

void explainPod(Sketch& sketch, const cluster::PodPicture& pod) {
    if (pod.running)
        sketch.explain("Pod", MAQUETA_TEXT("Board", "pod"));
    else
        sketch.explain("UnreadyPod", MAQUETA_TEXT("Board", "only its record"));
}

double heightOfNamedPods(const cluster::Picture& now, const std::vector<std::uint32_t>& machines,
                         double width) {
    const PodNames names(now);
    std::size_t most = 1;
    for (const std::uint32_t machine : machines) {
        const PodList pods = podsAt(now, machine);
        const std::size_t lines = names.linesOf(pods, width).size();
        if (lines == 0 && !pods.empty()) return std::numeric_limits<double>::infinity();
        most = std::max(most, lines);
    }
    return namedPodPitch * double(most) + 4;
}

void sketchPods(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine, const Box& room,
                bool named) {
    const PodList pods = podsAt(now, machine);
    named ? sketchNamedPods(sketch, pods, PodNames(now), room) : sketchBarePods(sketch, pods, room);
    for (const cluster::PodPicture* pod : pods) explainPod(sketch, *pod);
}

std::vector<std::string> podsInWordsAt(const cluster::Picture& now, std::uint32_t machine) {
    constexpr std::size_t mostNamed = 8;
    std::map<std::string, int> counts;
    for (const cluster::PodPicture* pod : podsAt(now, machine))
        counts[pod->workload] += pod->running;

    std::vector<std::string> lines;
    for (const auto& [workload, count] : counts)
        if (count > 0) lines.push_back(workload + " ×" + std::to_string(count));
    if (lines.size() > mostNamed) {
        lines.resize(mostNamed);
        lines.back() = "…";
    }
    return lines;
}

std::size_t keepWorkers(const cluster::Picture& now, std::vector<std::uint32_t>& workers,
                        std::size_t places) {
    return keepMachines(workers, places, [&](std::uint32_t machine) {
        return stateOf(now.machines[machine]) != cluster::MachineState::Well;
    });
}

std::string otherWorkersText(const Sketch& sketch, std::size_t count) {
    return sketch.say({MAQUETA_TEXT("Board", "{n} more workers"), {{"n", std::to_string(count)}}});
}

void sketchOtherWorkers(Sketch& sketch, std::size_t count, const Box& box) {
    const std::string more = otherWorkersText(sketch, count);
    sketch.name(sketch.box(Element::Form::Frame, box, more, Element::Mark::Row), figurePlain);
}

} // namespace maqueta::diagram
