#include "diagram/figure/placement.h"

#include "diagram/board/text_layout.h"
#include "diagram/figure/machine_cards.h"
#include "picture/machine_state.h"
#include "picture/words/workload_trouble.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr double placementGap = 9, placementHeading = 22, oneLineBox = 25;

// Spreads `count` cards evenly over as few rows of at most `columns` as hold them.
FigureGrid evenRows(std::size_t count, std::size_t columns, const Box& firstRow, double rowGap) {
    const std::size_t rows = (count + columns - 1) / columns;
    return FigureGrid::across(firstRow, (count + rows - 1) / rows, {placementGap, rowGap});
}

std::string countOf(const Sketch& sketch, const story::Pods& pods) {
    const std::string wanted = std::to_string(pods.workload->wanted);
    if (!pods.lacks()) return pods.workload->lasts() ? "×" + wanted : "";
    return sketch.say({MAQUETA_TEXT("Board", "{n} of {all}"),
                       {{"n", std::to_string(pods.serving)}, {"all", wanted}}});
}

// Pods that only start, as in an update, are no fault.
bool isFailing(const cluster::Picture& now, const story::Pods& pods) {
    if (!pods.lacks()) return false;

    const auto isOnFailedMachine = [&](std::uint32_t pod) {
        const cluster::MachinePicture* machine = now.machineAt(now.pods[pod].machine);
        return machine && hasFailed(*machine);
    };
    return cluster::isFailure(troubleOfWorkload(now, *pods.workload, pods.all)) || pods.unheard ||
           std::ranges::any_of(pods.all, isOnFailedMachine);
}

// A low box has no second line, and so does not say the kind.
void sketchWorkload(Sketch& sketch, const story::Pods& pods, bool fails, const Box& box) {
    const cluster::WorkloadPicture& workload = *pods.workload;
    const std::size_t card = sketch.box(Element::Form::Card, box, workload.name,
                                        fails ? Element::Mark::Failed : Element::Mark::None);
    const std::string count = countOf(sketch, pods);
    const Label::Style style = fails ? tinted(figurePlain, Tint::Failed) : figureSoft;
    const double y = box.y + oneLineBox / 2;
    sketch.pod({box.x + 13, y}, 7, workload.ns, workload.name, false);
    sketch.write(card, {box.x + 24, y},
                 shortened(workload.name, figureBold, box.w - 33 - labelWidth(count, style)),
                 figureBold);
    sketch.write(card, {box.right() - 6, y}, count, style, Label::Align::Right);
    if (box.h > oneLineBox)
        sketch.write(card, {box.x + 24, y + 17}, std::string(workload.kindName()), figureSoft);
}

// Returns their lower edge.
double sketchWorkloads(Sketch& sketch, const cluster::Picture& now, double width) {
    constexpr std::size_t mostColumns = 5, mostRows = 5;
    constexpr double narrowest = 120, widest = 215;
    std::vector<story::Pods> all;
    double needed = narrowest;
    for (const cluster::WorkloadPicture& workload : now.workloads) {
        all.push_back(story::podsOf(now, story::idOf(workload)));
        needed = std::clamp(labelWidth(workload.name, figureBold) +
                                labelWidth(countOf(sketch, all.back()), figurePlain) + 34,
                            needed, widest);
    }
    if (all.empty()) return 0;

    const std::size_t columns =
        std::min(mostColumns, std::size_t((width + placementGap) / (needed + placementGap)));
    const std::size_t count = std::min(all.size(), columns * mostRows);
    const FigureGrid boxes =
        evenRows(count, columns,
                 {0, placementHeading, width, all.size() > 2 * columns ? oneLineBox : 42}, 5);

    const std::size_t shown = all.size() > count ? count - 1 : all.size();
    if (shown < all.size()) {
        std::stable_partition(all.begin(), all.end(), std::mem_fn(&story::Pods::lacks));
        sketch.remark(boxes[count - 1].centre(),
                      sketch.say({MAQUETA_TEXT("Board", "{n} more workloads"),
                                  {{"n", std::to_string(all.size() - shown)}}}),
                      figurePlain, Label::Align::Middle);
    }
    sketch.remark({0, 9}, sketch.say({MAQUETA_TEXT("Board", "Desired state")}), figureName);
    for (std::size_t i = 0; i < shown; ++i)
        sketchWorkload(sketch, all[i], isFailing(now, all[i]), boxes[i]);
    return boxes[count - 1].bottom() + placementGap;
}

void sketchWorkers(Sketch& sketch, const cluster::Picture& now, Box room) {
    constexpr std::size_t mostColumns = 5;
    constexpr double lowest = 54, roomy = 100, rowGap = 12, head = 27;
    std::vector<std::uint32_t> workers;
    for (std::uint32_t m = 0; m < now.machines.size(); ++m)
        if (!now.machines[m].exists || now.machines[m].spec.servesPods()) workers.push_back(m);
    if (workers.empty()) return;

    sketch.remark({0, room.y + 9}, sketch.say({MAQUETA_TEXT("Board", "Running on the workers")}),
                  figureName);
    room.y += placementHeading + 8;
    room.h -= placementHeading + 8;

    const auto mostRows = std::size_t(std::max(1.0, (room.h + rowGap) / (lowest + rowGap)));
    const std::size_t rest = keepWorkers(now, workers, mostColumns * mostRows),
                      count = workers.size() + (rest > 0 ? 1 : 0);
    // Wide cards have more room for names than high ones.
    const std::size_t columns = count == 4 && room.h > 2 * roomy ? 2 : mostColumns,
                      rows = (count + columns - 1) / columns;
    room.h = std::max(lowest, (room.h + rowGap) / double(rows) - rowGap);
    const FigureGrid boxes = evenRows(count, columns, room, rowGap);

    const bool named = heightOfNamedPods(now, workers, boxes.first.w - 10) <= room.h - head;
    for (std::size_t i = 0; i < workers.size(); ++i) {
        const Box& card = boxes[i];
        sketchMachine(sketch, now, workers[i], card, card.w - 16);
        sketchPods(sketch, now, workers[i],
                   {card.x + 5, card.y + head, card.w - 10, card.h - head - 4}, named);
    }
    if (rest > 0) sketchOtherWorkers(sketch, rest, boxes[count - 1]);
}

} // namespace

Board placementOf(const cluster::Picture& picture, const LayoutOptions& options) {
    Board board;
    Sketch sketch(board, options);
    const double y = sketchWorkloads(sketch, picture, options.pageWidth);
    sketchWorkers(sketch, picture, {0, y, options.pageWidth, options.pageHeight - y});
    return board;
}

} // namespace maqueta::diagram
