#include "diagram/figure/machine_cards.h"

#include "base/check.h"
#include "diagram/layered/layered.h"
#include "diagram/machine/pod_grid.h"
#include "diagram/text/picture_names.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "story/words.h"

#include <algorithm>
#include <limits>

namespace maqueta::diagram {
namespace {

constexpr double figureWords = figureBold.px, namedPodRadius = 9;

std::vector<std::uint32_t> podsAt(const cluster::Picture& now, std::uint32_t machine) {
    std::vector<std::uint32_t> pods;
    const auto table = cluster::podTableOf(now);
    std::ranges::copy_if(table->on(machine), std::back_inserter(pods),
                         [&](std::uint32_t pod) { return now.pods[pod].phase != "Succeeded"; });
    return pods;
}

PodSet namedPodsAt(const cluster::Picture& now, std::uint32_t machine) {
    return contentsOf(now, std::array{machine}, {}, namePrefixOf(now)).cards.front().all;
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

WorkerCard cardInFigure(const Box& box) {
    WorkerCard card;
    card.box = box;
    card.words = figureWords;
    return card;
}

void sketchFacts(Sketch& sketch, std::size_t element, const MachineFacts& facts,
                 const WorkerCard& card, const Label::Style& nameStyle) {
    const bool hasFailed = sketch[element].mark == Element::Mark::Failed;
    for (const PlacedFact& placed : placeFacts(facts, card.lines, {{figureWords}, 1, smallWords})) {
        Label::Style style = placed.is(MachineFact::Kind::Name) ? nameStyle : figureSoft;
        if (placed.fact && placed.fact->isNews())
            style = tinted(figureBold, hasFailed ? Tint::Failed : Tint::None);

        const Point middle = placed.box.centre();
        if (placed.line == FactLine::Kind::Edge) {
            const std::size_t badge =
                sketch.box(Element::Form::Card, {placed.box.x, card.box.y - 10, placed.box.w, 17},
                           placed.text, hasFailed ? Element::Mark::Failed : Element::Mark::None);
            sketch[badge].isBadge = true;
            sketch.name(badge, style);
        } else if (placed.fact && !placed.is(MachineFact::Kind::Taint)) {
            sketch.write(element, {placed.box.x, middle.y},
                         shortened(placed.text, style, placed.box.w + 0.01), style);
        }
    }
}

void sketchMachine(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine,
                   const Box& box, double roomForName) {
    const cluster::MachinePicture& shown = now.machines[machine];
    const std::size_t frame =
        sketch.box(Element::Form::Frame, box, shown.spec.name,
                   hasFailed(shown) ? Element::Mark::Failed : Element::Mark::Row);
    sketch[frame].thing = "Machine/" + shown.spec.name;

    // Arrows pass beside the name, so news stands on the edge.
    WorkerCard card = cardInFigure(box);
    const FactLine head{FactLine::Kind::Left, {box.x + 8, box.y + 7, roomForName, 20}};
    card.lines = {{FactLine::Kind::Name, head.box}, lineAbove(box, figureWords)};
    const MachineFacts facts = factsOf(shown, {now, sketch.local()});
    if (stateTextOf(facts).empty()) card.lines.front() = head;
    sketchFacts(sketch, frame, facts, card, figureBold);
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
    double most = 0;
    for (const std::uint32_t machine : machines) {
        const PodSet set = namedPodsAt(now, machine);
        const auto isCut = [&](const NamedPod& pod) { return pod.broken * figureWords > width; };
        if (std::ranges::any_of(set.pods, isCut)) return std::numeric_limits<double>::infinity();

        most = std::max(most, LargePods{{figureWords}, namedPodRadius}.height(set, width, 1));
    }
    return most + 5;
}

void sketchPodsOf(Sketch& sketch, const cluster::Picture& now, const WorkerCard& card,
                  const std::function<bool(const cluster::PodPicture&)>& isPale) {
    for (const PodSlot& slot : card.pods) {
        const cluster::PodPicture& pod = now.pods[slot.pod];
        const std::size_t made =
            sketch.pod(slot.at, slot.radius, pod.ns, pod.workload, !pod.running);
        sketch[made].thing = "Pod/" + pod.ns + '/' + pod.name;
        if (isPale && isPale(pod)) sketch[made].mark = Element::Mark::Pale;
        explainPod(sketch, pod);

        Point at{slot.at.x, slot.nameBox.y + linePitch * figureWords / 2};
        for (const std::string& line : nameLinesOf(pod, slot, figureWords, true)) {
            sketch.remark(at, line, figurePlain, Label::Align::Middle);
            at.y += linePitch * figureWords;
        }
    }
    if (!card.more.empty())
        sketch.remark({card.more.x + 2, card.more.centre().y},
                      '+' + std::to_string(card.podsUnseen), figureSoft);
}

void sketchPods(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine, const Box& room,
                bool named) {
    constexpr double pitch = 18;
    WorkerCard card = cardInFigure(room);
    if (named)
        LargePods{{figureWords}, namedPodRadius}.place(namedPodsAt(now, machine),
                                                       room.movedBy({0, 3}), card.pods);
    else
        placePodsIn(grown(room, -2), podsAt(now, machine), {pitch, pitch}, card);
    sketchPodsOf(sketch, now, card);
}

std::vector<std::string> podsInWordsAt(const cluster::Picture& now, std::uint32_t machine) {
    constexpr std::size_t mostNamed = 8;
    std::map<std::string, int> counts;
    for (const std::uint32_t pod : podsAt(now, machine))
        counts[now.pods[pod].workload] += now.pods[pod].running;

    std::vector<std::string> lines;
    for (const auto& [workload, count] : counts)
        if (count > 0) lines.push_back(workload + " ×" + std::to_string(count));
    if (lines.size() > mostNamed) {
        lines.resize(mostNamed);
        lines.back() = "…";
    }
    return lines;
}

std::string otherWorkersText(const Sketch& sketch, std::size_t count) {
    return sketch.say({MAQUETA_TEXT("Board", "{n} more workers"), {{"n", std::to_string(count)}}});
}

void sketchOtherWorkers(Sketch& sketch, std::size_t count, const Box& box) {
    const std::string more = otherWorkersText(sketch, count);
    sketch.name(sketch.box(Element::Form::Frame, box, more, Element::Mark::Row), figurePlain);
}

} // namespace maqueta::diagram
