// The machines that run pods or have no member of etcd, folded to one row. Those that are in
// trouble get a card first.
#include "base/strings.h"
#include "diagram/machine/machine_name.h"
#include "diagram/store/store_draft.h"
#include "picture/machine_marks.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;
using story::number;

using cluster::MachinePicture;

constexpr double stripGap = 0.6, stripCardHeight = 4, stripPodPitch = 1.8, otherMachinesWidth = 6.5;
constexpr double faultBadgeWidth = 12, podCountWidth = 2.8;

enum class Mismatch : std::uint8_t { None, NoRecord, NoContainer };

Mismatch mismatchOf(const cluster::PodRow& pod) {
    if (pod.onlyRunning) return Mismatch::NoRecord;
    return pod.running || pod.look > cluster::PodLook::Ready ? Mismatch::None
                                                             : Mismatch::NoContainer;
}

bool standsInStrip(const StoreDraft& draft, const MachinePicture& machine) {
    const bool isOfCluster = machine.spec.role == cluster::Role::Worker ||
                             machine.spec.role == cluster::Role::ControlPlane;
    const bool hasOnlyLog =
        machine.spec.hostsMember(draft.picture.etcdRole) && !machine.spec.servesPods();
    return machine.exists && isOfCluster && !hasOnlyLog;
}

// Returns what is wrong with the machine itself, and then what the API says.
std::vector<DrawnText> stripMarksOf(const StoreDraft& draft, std::uint32_t index) {
    const MachinePicture& machine = draft.picture.machines[index];
    std::vector<DrawnText> words;
    if (isOutOfReach(machine) && !draft.hasBadge(index))
        words.push_back({draft.sketch.say(shortWordsFor(stateOf(machine))), {}, failedText});

    for (const cluster::MachineMark& mark : marksOf(machine)) {
        const bool isFailure = mark.severity == cluster::MachineMark::Severity::Failure;
        words.push_back({draft.sketch.say({mark.says}), {}, isFailure ? failedText : warningText});
    }
    return words;
}

double stripWidthOf(const StoreDraft& draft, std::uint32_t machine, bool unfolds) {
    const cluster::MachineSpec& spec = draft.picture.machines[machine].spec;
    const double name = std::min(draft.sketch.widthOf(hostOf(spec.name), boldText), 12.0);

    double marks = 1.1 + (draft.hasBadge(machine) ? faultBadgeWidth : 0);
    for (const DrawnText& mark : stripMarksOf(draft, machine))
        marks += draft.sketch.widthOf(mark.text, mark.style) + 0.45;

    const double withPods = draft.options.onPaper ? 13 : 16; // Paper cannot be made wider.
    return std::max(
               {name + 4.5, marks + podCountWidth, unfolds && spec.servesPods() ? withPods : 9.0}) +
           stripGap;
}

// The most telling come first.
std::vector<std::uint32_t> machinesOfStrip(const StoreDraft& draft, const cluster::PodTable& pods,
                                           bool unfolds) {
    const story::Step* step = draft.options.store.step.get();
    const auto differs = [&](std::uint32_t pod) {
        return mismatchOf(pods.rows()[pod]) != Mismatch::None;
    };
    std::vector<std::uint32_t> telling, others;
    for (std::uint32_t i = 0; i < draft.picture.machines.size(); ++i) {
        const MachinePicture& machine = draft.picture.machines[i];
        if (!standsInStrip(draft, machine)) continue;

        if (step && step->actor.machine == machine.spec.name)
            telling.insert(telling.begin(), i);
        else if (isOutOfReach(machine) || !marksOf(machine).empty() || draft.hasBadge(i) ||
                 (unfolds && std::ranges::any_of(pods.on(i), differs)))
            telling.push_back(i);
        else
            others.push_back(i);
    }

    telling.insert(telling.end(), others.begin(), others.end());
    return telling;
}

void addStripPods(StoreDraft& draft, WorkerCard& card, std::vector<std::uint32_t> pods,
                  TextRow& line) {
    std::ranges::stable_sort(pods, {}, [&](std::uint32_t pod) {
        return workloadOrder(draft.options.order, draft.picture.pods[pod].ns,
                             draft.picture.pods[pod].workload);
    });

    const bool allFit = double(pods.size()) * stripPodPitch <= line.room();
    const std::size_t shown =
        allFit ? pods.size()
               : std::size_t(std::max(0.0, line.room() - podCountWidth) / stripPodPitch);
    const double pitch = std::clamp(line.room() / double(pods.size() + 1), stripPodPitch, 2.1);
    for (const std::uint32_t pod : std::span(pods).first(shown))
        card.pods.push_back({pod, line.take(pitch).centre(), 0.82});

    card.podsUnseen = pods.size() - shown;
    if (!allFit)
        line.putWhole(draft.sketch.say({"+{n}", {number("n", card.podsUnseen)}}), softText);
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

// A member's machine has its switch and badge beside its log, so here it gets only a named box.
WorkerCard& addStripFrame(StoreDraft& draft, std::uint32_t machine, const Box& box,
                          const Box& head) {
    const cluster::MachineSpec& spec = draft.picture.machines[machine].spec;
    if (!spec.hostsMember(draft.picture.etcdRole)) return draft.addMachine(machine, box, head);

    const std::size_t frame = draft.sketch.add(DrawnShape{Form::PodBox, box});
    TextRow(draft.sketch, frame, head).put(std::string(hostOf(spec.name)), boldText);
    return draft.cardOf(machine);
}

void addStripCard(StoreDraft& draft, const cluster::PodTable& table, std::uint32_t index,
                  const Box& box) {
    const MachinePicture& machine = draft.picture.machines[index];
    const Box head = inset({box.x, box.y, box.w, stripCardHeight}, 0.55, 0.15);
    WorkerCard& card = addStripFrame(draft, index, box, lineOf(head, 0, 2));

    TextRow line = draft.wordsIn(lineOf(head, 1, 2));
    const bool hasBadge =
        draft.hasBadge(index) && !machine.spec.hostsMember(draft.picture.etcdRole);
    if (hasBadge) card.why = line.take(faultBadgeWidth);

    const std::vector<DrawnText> marks = stripMarksOf(draft, index);
    for (const DrawnText& mark : marks) line.put(mark.text, mark.style);

    const bool isPlain = !hasBadge && marks.empty();
    if (isPlain && !machine.spec.servesPods())
        line.put(draft.sketch.say({MAQUETA_TEXT("Store", "API server")}), softText);
    else if (isPlain && box.w > 13)
        line.put("kubelet", softText);

    std::map<Mismatch, std::vector<std::uint32_t>> pods;
    const bool unfolds = box.h > stripCardHeight && machine.on;
    for (const std::uint32_t pod : table.on(index))
        pods[unfolds ? mismatchOf(table.rows()[pod]) : Mismatch::None].push_back(pod);
    addStripPods(draft, card, pods[Mismatch::None], line);

    pods.erase(Mismatch::None);
    Box below{head.x, box.y + stripCardHeight, head.w / (pods.size() > 1 ? 2 : 1),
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
    std::vector<std::uint32_t> machines = machinesOfStrip(draft, *table, unfolds);
    if (machines.empty())
        return draft.sketch.addParagraph({.form = Form::Box, .box = row, .dashed = true},
                                         draft.sketch.say({MAQUETA_TEXT("Store", "no workers")}),
                                         softText);

    std::size_t shown = 0;
    double width = 0;
    for (; shown < machines.size(); ++shown) {
        const double wider = width + stripWidthOf(draft, machines[shown], unfolds);
        if (wider > row.w + stripGap - (shown + 1 < machines.size() ? otherMachinesWidth : 0))
            break;
        width = wider;
    }

    if (shown < machines.size()) {
        row.w -= otherMachinesWidth;
        draft.sketch.addParagraph(
            {Form::Box, {row.right() + stripGap, row.y, otherMachinesWidth - stripGap, row.h}},
            draft.sketch.say({MAQUETA_TEXT("Store", "+{n} {n|machine|machines}"),
                              {number("n", machines.size() - shown)}}),
            softText);
    }

    machines.resize(shown);
    std::ranges::sort(machines);
    double x = row.x;
    for (const std::uint32_t machine : machines) {
        const double pitch = stripWidthOf(draft, machine, unfolds) * (row.w + stripGap) / width;
        addStripCard(draft, *table, machine, {x, row.y, pitch - stripGap, row.h});
        x += pitch;
    }
}

} // namespace maqueta::diagram
