// The machines that run pods or have no member of etcd, in one row.
#include "base/strings.h"
#include "diagram/machine/folding.h"
#include "diagram/machine/machine_forms.h"
#include "diagram/store/store_draft.h"
#include "picture/pod_table.h"
#include "story/words.h"

#include <algorithm>
#include <numeric>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using story::number;

constexpr double stripGap = 0.6, stripCardHeight = 4, otherMachinesWidth = 6.5;

enum class Mismatch : std::uint8_t { None, NoRecord, NoContainer };

Mismatch mismatchOf(const cluster::PodRow& pod) {
    if (pod.onlyRunning) return Mismatch::NoRecord;
    return pod.running || pod.look > cluster::PodLook::Ready ? Mismatch::None
                                                             : Mismatch::NoContainer;
}

bool standsInStrip(const StoreDraft& draft, std::uint32_t index) {
    const cluster::MachinePicture& machine = draft.picture.machines[index];
    const bool isOfCluster = machine.spec.role == cluster::Role::Worker ||
                             machine.spec.role == cluster::Role::ControlPlane;
    const bool hasOnlyLog =
        machine.spec.hostsMember(draft.picture.etcdRole) && !takesWorkloads(draft.picture, index);
    return machine.exists && isOfCluster && !hasOnlyLog;
}

MachineFacts factsInStrip(const StoreDraft& draft, std::uint32_t machine) {
    return factsOf(draft.picture.machines[machine],
                   {draft.picture, draft.options.local, !draft.hasBadge(machine)});
}

// A member's machine has its switch and its badge beside its log.
StripStyle stripStyleOf(const StoreDraft& draft, std::uint32_t machine) {
    constexpr double faultBadge = 12;
    StripStyle style{.pods = {1.8, 2}};
    if (draft.picture.machines[machine].spec.hostsMember(draft.picture.etcdRole)) return style;

    style.switchWidth = draft.switchWidth();
    style.badges = draft.hasBadge(machine) ? faultBadge : 0;
    return style;
}

double stripWidthOf(const StoreDraft& draft, std::uint32_t machine, bool unfolds) {
    const double withPods = draft.options.onPaper ? 13 : 16; // Paper cannot be made wider.
    const double least = unfolds && takesWorkloads(draft.picture, machine) ? withPods : 9;
    return stripGap +
           std::max(least, widthOfStrip(factsInStrip(draft, machine), stripStyleOf(draft, machine),
                                        1, stripCardHeight));
}

// One pod stands for all: the one that the step tells of, or else the first.
void addMismatch(StoreDraft& draft, WorkerCard& card, const std::vector<std::uint32_t>& pods,
                 const Box& box) {
    const story::Step* step = draft.options.store.step.get();
    const auto told = std::ranges::find_if(pods, [&](std::uint32_t pod) {
        return step && draft.picture.pods[pod].name == step->pod.name;
    });
    const std::uint32_t shown = told == pods.end() ? pods.front() : *told;
    const cluster::PodPicture& pod = draft.picture.pods[shown];

    TextRow name = draft.wordsIn(lineOf(box, 0, 2));
    card.pods.push_back({shown, name.take(2.5).centre() - Point{0.15, 0}, 1.1});
    std::set<std::string> workloads;
    for (const std::uint32_t each : pods) workloads.insert(draft.picture.pods[each].workload);
    const std::string count = draft.sketch.say({"{n} pods", {number("n", pods.size())}});
    const std::string names =
        base::joined(workloads, ", ") + (workloads.size() < pods.size() ? ": " + count : "");
    if (!name.putWhole(names, boldText))
        name.put(workloads.size() == 1 || told != pods.end() ? pod.workload : count, boldText);

    const bool stops = told != pods.end() && step->milestone == story::Milestone::Stopped;
    const char* container =
        stops ? MAQUETA_TEXT("Store", "is stopping,") : MAQUETA_TEXT("Store", "still runs,");
    draft.wordsIn(lineOf(box, 2, 4))
        .put(draft.sketch.say({pod.onlyRunning ? container : MAQUETA_TEXT("Store", "a record,")}),
             softText);
    draft.wordsIn(lineOf(box, 3, 4))
        .put(draft.sketch.say({pod.onlyRunning ? MAQUETA_TEXT("Store", "no record")
                                               : MAQUETA_TEXT("Store", "no container")}),
             boldText);
}

// Plain machines say what runs on them.
void addProcessName(StoreDraft& draft, WorkerCard& card, const cluster::MachinePicture& machine) {
    const std::string name = machine.spec.servesPods()
                                 ? "kubelet"
                                 : draft.sketch.say({MAQUETA_TEXT("Store", "API server")});
    Box& free = card.lines.back().box;
    TextRow line = draft.wordsIn(free);
    if (line.putWhole(name, softText)) free = line.take(line.room());
}

void addStripCard(StoreDraft& draft, const cluster::PodTable& table, std::uint32_t index,
                  const Box& box) {
    const cluster::MachinePicture& machine = draft.picture.machines[index];
    std::map<Mismatch, std::vector<std::uint32_t>> pods;
    const bool unfolds = box.h > stripCardHeight && machine.on;
    for (const std::uint32_t pod : table.on(index))
        pods[unfolds ? mismatchOf(table.rows()[pod]) : Mismatch::None].push_back(pod);
    std::ranges::stable_sort(pods[Mismatch::None], {}, [&](std::uint32_t pod) {
        return workloadOrder(draft.options.order, draft.picture.pods[pod].ns,
                             draft.picture.pods[pod].workload);
    });

    WorkerCard& card = draft.cardOf(index);
    const MachineFacts facts = factsInStrip(draft, index);
    card.box = box;
    card.saysFault = !draft.hasBadge(index);
    layOutStrip(card, {box.x, box.y, box.w, stripCardHeight}, facts, pods[Mismatch::None],
                stripStyleOf(draft, index));
    if (card.badges.empty() && stateTextOf(facts).empty()) addProcessName(draft, card, machine);

    // Its card is the row of its log, so here it gets a second frame and name.
    if (machine.spec.hostsMember(draft.picture.etcdRole)) {
        const std::size_t frame = draft.sketch.add(DrawnShape{Form::PodBox, box});
        TextRow(draft.sketch, frame, card.head).put(facts.front().ways.back(), boldText);
        card.lines.erase(card.lines.begin());
    }

    pods.erase(Mismatch::None);
    Box below{card.head.x, box.y + stripCardHeight, card.head.w / (pods.size() > 1 ? 2 : 1),
              box.h - stripCardHeight - 0.3};
    for (const auto& [mismatch, those] : pods) {
        addMismatch(draft, card, those, below);
        below.x += below.w;
    }
}

} // namespace

void addMachineStrip(StoreDraft& draft, Box row) {
    const auto table = cluster::podTableOf(draft.picture);
    const bool unfolds = row.h > stripCardHeight;
    std::vector<std::uint32_t> machines;
    for (std::uint32_t i = 0; i < draft.picture.machines.size(); ++i)
        if (standsInStrip(draft, i)) machines.push_back(i);
    if (machines.empty())
        return draft.sketch.addParagraph({.form = Form::Box, .box = row, .dashed = true},
                                         draft.sketch.say({MAQUETA_TEXT("Store", "no workers")}),
                                         softText);

    const auto differs = [&](std::uint32_t pod) {
        return mismatchOf(table->rows()[pod]) != Mismatch::None;
    };
    const auto importance = [&](std::uint32_t i) {
        const bool tells =
            draft.hasBadge(i) || (unfolds && std::ranges::any_of(table->on(i), differs));
        return int(std::max(importanceOf(draft.picture.machines[i], draft.options.toldMachines),
                            tells ? Importance::Marked : Importance::Plain));
    };
    const auto widthOf = [&](std::uint32_t i) { return stripWidthOf(draft, i, unfolds); };
    const std::size_t folded =
        foldMachines(machines, {row.w + stripGap, otherMachinesWidth, importance, widthOf}).size();

    if (folded > 0) {
        row.w -= otherMachinesWidth;
        draft.sketch.addParagraph(
            {Form::Box, {row.right() + stripGap, row.y, otherMachinesWidth - stripGap, row.h}},
            draft.sketch.say(
                {MAQUETA_TEXT("Store", "+{n} {n|machine|machines}"), {number("n", folded)}}),
            softText);
    }

    const double width =
        std::transform_reduce(machines.begin(), machines.end(), 0.0, std::plus(), widthOf);
    double x = row.x;
    for (const std::uint32_t machine : machines) {
        const double pitch = widthOf(machine) * (row.w + stripGap) / width;
        addStripCard(draft, *table, machine, {x, row.y, pitch - stripGap, row.h});
        x += pitch;
    }
}

} // namespace maqueta::diagram
