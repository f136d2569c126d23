#include "views/canvas/machine/load_signs.h"

#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/machine/machine_item.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

// Fractions of the node's capacity. While the Scheduler decides, the new pod's request (`added`)
// is shown instead of `used`.
struct MachineLoad {
    double requested = 0;
    std::optional<double> used = {};
    double added = 0;
};

double share(std::int64_t part, std::int64_t whole) {
    return whole <= 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

// Returns whether a word of that width finds room above the numbers of a card's bars.
bool hasRoomAboveBars(const diagram::WorkerCard& card, double width) {
    if (card.load.empty()) return true;

    const diagram::Box word{card.load.right() - width, card.load.y - card.words, width, card.words};
    const auto isInTheWay = [&](const diagram::PodSlot& slot) {
        return slot.nameBox.intersects(word) || slot.figure.intersects(word);
    };
    const bool hasFoot =
        !card.notes.empty() ||
        std::ranges::any_of(
            card.lines,
            [](const auto& line) { return line.kind == diagram::FactLine::Kind::Taints; }) ||
        card.podsUnseen > 0;
    return !hasFoot && std::ranges::none_of(card.pods, isInTheWay);
}

// The solid bar is what was promised, the needle what is used.
void drawBar(Drawing& d, const Item& item, const QRectF& line, const QString& name,
             const MachineLoad& load, const QString& percent) {
    const Look& look = d.look();
    QRectF bar(line.x(), line.center().y() - 5, line.width(), 10);
    if (look.px(12) <= line.height()) {
        const double baseline = line.center().y() + 0.36 * look.px(12);
        const Words label = softWords(d);
        d.text({line.x(), baseline}, name, label);
        // Both bars begin where the longer name leaves room, also when words have grown.
        const double longer = std::max(d.width(CanvasText::tr("CPU"), label),
                                       d.width(CanvasText::tr("Memory"), label));
        bar.setLeft(line.x() + longer + 7);
        const Words number{
            .px = 12, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
        bar.setRight(line.right() - 6 - d.width(percent.arg(100), number));
        d.text({line.right(), baseline}, percent.arg(qRound(load.requested * 100)), number);
    }
    if (bar.width() < bar.height()) return;
    drawLoadBar(d, bar, load.requested, load.used, machineOf(item).ready);
    drawNewRequest(d, bar, load.requested, load.added);
}

std::pair<MachineLoad, MachineLoad> cpuAndMemory(const Item& item) {
    const cluster::MachinePicture& m = machineOf(item);
    const auto ofCpu = [&](std::int64_t milli) { return share(milli, m.allocatableCpuMilli); };
    const auto ofMemory = [&](std::int64_t bytes) { return share(bytes, m.allocatableMemory); };

    const cluster::SchedulerChoice* choice = shownChoice(item.scene());
    if (const cluster::NodeChoice* seen = choice ? choice->of(m.spec.name) : nullptr)
        return {{ofCpu(seen->requestedCpuMilli), {}, ofCpu(choice->cpuMilli)},
                {ofMemory(seen->requestedMemory), {}, ofMemory(choice->memory)}};
    return {{ofCpu(m.requestedCpuMilli), ofCpu(m.usedCpuMilli)},
            {ofMemory(m.requestedMemory), ofMemory(m.usedMemory)}};
}

// The numbers would be read as use.
void drawBars(Drawing& d, const Item& item, const diagram::WorkerCard& card, bool hasHeading) {
    const QString heading = CanvasText::tr("requested");
    const Words soft = softWords(d, Qt::AlignRight);

    QRectF line = toQt(card.load);
    line.setHeight(line.height() / 2);
    // While the Scheduler decides, its reason has that place, and the key explains the bars.
    if (hasHeading && !shownChoice(item.scene()) && d.look().px(12) <= line.height())
        d.label({line.right(), line.y() - card.words / 2}, heading, soft);

    auto [cpu, memory] = cpuAndMemory(item);
    for (MachineLoad* load : {&cpu, &memory}) load->added *= weighedOf(item.scene(), card);
    const QString percent = hasHeading ? QStringLiteral("%1 %") : CanvasText::tr("%1 % req.");
    drawBar(d, item, line, CanvasText::tr("CPU"), cpu, percent);
    drawBar(d, item, line.translated(0, line.height()), CanvasText::tr("Memory"), memory, percent);
}

void drawRequests(Drawing& d, const Item& item, const diagram::WorkerCard& card) {

    const auto [cpu, memory] = cpuAndMemory(item);
    const QRectF line = toQt(card.load);
    const Words words = softWords(d);
    if (d.look().px(12) > line.height()) return;

    // A countdown may need the room.
    if (std::ranges::count(item.pose().rings, card.machine, &diagram::Ring::machine) > 0) return;

    // All cards say it in the same way, whatever their numbers are.
    const QString both = CanvasText::tr("Requested: CPU %1 % · Memory %2 %");
    const bool isOfCpu = scarcerResourceOf(item.picture()) == diagram::NodeResource::Cpu;
    const QString scarcer =
        isOfCpu ? CanvasText::tr("Requested: CPU %1 %") : CanvasText::tr("Requested: Memory %1 %");
    const int cpuPercent = qRound(cpu.requested * 100),
              memoryPercent = qRound(memory.requested * 100);

    const QPointF at(line.x(), line.center().y());
    if (d.fits(both.arg(88).arg(88), words, line.width()))
        d.label(at, both.arg(cpuPercent).arg(memoryPercent), words);
    else if (d.fits(scarcer.arg(88), words, line.width()))
        d.label(at, scarcer.arg(isOfCpu ? cpuPercent : memoryPercent), words);
}

// The needle of what is used shows only while a lesson speaks of this worker, and so explains it.
void drawOneBar(Drawing& d, const Item& item, const QRectF& line) {
    const cluster::MachinePicture& node = machineOf(item);
    const diagram::NodeResource resource = scarcerResourceOf(item.picture());
    const auto [used, all] = resource == diagram::NodeResource::Cpu
                                 ? std::pair(node.usedCpuMilli, node.allocatableCpuMilli)
                                 : std::pair(node.usedMemory, node.allocatableMemory);

    const bool hasNeedle = all > 0 && item.frame().spokenOf.contains(item.part);
    drawRequestedShare(d, line, requestedOf(node, resource), node.ready,
                       hasNeedle ? std::optional(double(used) / double(all)) : std::nullopt);
}

} // namespace

diagram::NodeResource scarcerResourceOf(const cluster::Picture& picture) {
    using enum diagram::NodeResource;
    double cpu = 0, memory = 0;
    // Each frame asks, so a sample decides in a large cluster.
    constexpr std::size_t mostSampled = 250;
    const std::size_t stride = 1 + picture.machines.size() / mostSampled;
    for (std::size_t i = 0; i < picture.machines.size(); i += stride) {
        const cluster::MachinePicture& node = picture.machines[i];
        if (!node.spec.servesPods()) continue;
        cpu += requestedOf(node, Cpu);
        memory += requestedOf(node, Memory);
    }
    return memory > cpu ? Memory : Cpu;
}

void drawRequestedShare(Drawing& d, QRectF line, double share, bool ready,
                        std::optional<double> used) {
    const Words words = softWords(d, Qt::AlignRight);
    const double em = d.look().px(12);
    if (em > line.height()) return;

    d.label({line.right(), line.center().y()}, percentText(share), words);
    line.setRight(line.right() - d.width(percentText(1), words) - 0.2 * em);
    if (line.width() > em)
        drawLoadBar(d, {line.x(), line.center().y() - 0.3 * em, line.width(), 0.6 * em}, share,
                    used, ready);
}

bool haveRoomAboveBars(std::span<const diagram::WorkerCard> cards, const Look& look) {
    const double width = textWidth(look, CanvasText::tr("requested"), {.px = 12});
    return std::ranges::all_of(cards,
                               [&](const auto& card) { return hasRoomAboveBars(card, width); });
}

void drawLoad(Drawing& d, const Item& item, const diagram::WorkerCard& card, bool hasHeading) {
    // Its pods' requests are still on record, but a class would read them as use.
    if (!machineOf(item).on) return;

    if (card.form == diagram::MachineForm::Column) return drawOneBar(d, item, toQt(card.load));
    card.bars ? drawBars(d, item, card, hasHeading) : drawRequests(d, item, card);
}

} // namespace maqueta::views
