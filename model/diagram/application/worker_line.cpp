#include "diagram/application/worker_line.h"

#include "diagram/machine/fact_lines.h"
#include "diagram/machine/folding.h"
#include "diagram/machine/machine_forms.h"
#include "diagram/text/label_width.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"

#include <functional>
#include <numeric>

namespace maqueta::diagram {
namespace {

constexpr double lineWords = 13, stripHeightInLine = 26, lineInset = 4, betweenStrips = 6;
// The result includes the gap to the next strip.
constexpr double usualStrip = 126, widestStrip = 280, withUsualMarks = 227;
constexpr double shortStripName = 80, forPodCount = 34, forSomePods = 72;

// The switch shows a power cut, so only other faults need words.
MachineFacts factsInLine(const cluster::Picture& picture, const LayoutOptions& options,
                         std::uint32_t i) {
    return factsOf(picture.machines[i], {picture, options.local, picture.machines[i].on});
}

StripStyle styleInLine(const cluster::MachinePicture& machine) {
    return {.switchWidth = machine.exists ? switchRoom - 2 : 0,
            .countdown = hasFailed(machine) ? 48.0 : 0,
            .pods = {11, 16}};
}

// All strips are equally wide, and leave room for the marks of one. Where that is too little, the
// last give way first, so that the switch that was pressed stays where it is.
std::vector<double> pitchesFor(const std::vector<double>& needed, double room) {
    const auto count = static_cast<double>(needed.size());
    const double beside = count > 1 ? (room - withUsualMarks) / (count - 1) : room;
    const double usual = std::min({room / count, std::max(beside, usualStrip), widestStrip});

    std::vector<double> pitches;
    double later = std::reduce(needed.begin(), needed.end());
    for (const double own : needed) {
        later -= own;
        pitches.push_back(std::max(own, std::min(usual, room - later)));
        room -= pitches.back();
    }
    return pitches;
}

} // namespace

WorkerLine workerLineOf(const cluster::Picture& picture, const LayoutOptions& options, double width,
                        const std::function<bool(std::uint32_t)>& isLit) {
    constexpr double forCount = 56, aroundName = 28;
    const auto table = cluster::podTableOf(picture);
    std::vector<std::uint32_t> machines;
    for (std::uint32_t i = 0; i < picture.machines.size(); ++i) {
        // A film cannot scroll, so its workers need the room for their pods.
        const cluster::MachinePicture& machine = picture.machines[i];
        const bool isSpare =
            options.liveFigure && !machine.spec.servesPods() && !hasFailed(machine);
        if (takesWorkloads(picture, i) && !isSpare) machines.push_back(i);
    }

    WorkerLine line;
    const std::string network =
        localText({MAQUETA_TEXT("Board", "Virtual network")}, options.local);
    const double name = labelWidth(network, lineWords, Typeface::Bold) + aroundName;
    const auto importance = [&](std::uint32_t i) {
        const bool hasLitPod = isLit && std::ranges::any_of(table->on(i), isLit);
        const Importance rank = importanceOf(picture.machines[i], options.toldMachines);

        // A control plane's taint is no news, and it has hardly more than the pods of DaemonSets.
        if (!picture.machines[i].spec.servesPods() && !hasLitPod && rank < Importance::Failed)
            return -1;
        return int(std::max(rank, hasLitPod ? Importance::Marked : Importance::Plain));
    };
    const auto widthOf = [&](std::uint32_t i) {
        return betweenStrips + widthOfStrip(factsInLine(picture, options, i),
                                            styleInLine(picture.machines[i]), lineWords,
                                            stripHeightInLine);
    };
    double room = width - 2 * lineInset + betweenStrips;
    // The usual pitch has room for pods beside a short name. Marks and pods do not decide what a
    // long name gets in addition, because a switch that was pressed would move.
    const auto widthWith = [&](double forPods, std::uint32_t i) {
        const double own = widthOfName(factsInLine(picture, options, i)) * lineWords;
        return widthOf(i) + (own > shortStripName ? forPods : 0);
    };
    const auto leastWidthOf = std::bind_front(widthWith, forPodCount);
    line.unseen = foldMachines(machines, {room, forCount, importance, leastWidthOf}).size();

    std::vector<double> needed(machines.size());
    std::ranges::transform(machines, needed.begin(), std::bind_front(widthWith, forSomePods));
    if (line.unseen > 0 || std::reduce(needed.begin(), needed.end()) > room)
        std::ranges::transform(machines, needed.begin(), leastWidthOf);

    line.isNamed = line.unseen == 0 && name + std::max(withUsualMarks * double(machines.size()),
                                                       std::reduce(needed.begin(), needed.end())) <=
                                           width;
    double x = line.isNamed ? name : lineInset;
    const double count = line.unseen > 0 ? forCount : 0;
    room -= x - lineInset + count;

    for (const double pitch : pitchesFor(needed, room)) {
        WorkerCard& strip = line.strips.emplace_back();
        strip.machine = machines[line.strips.size() - 1];
        strip.box = {x, lineInset, pitch - betweenStrips, stripHeightInLine};
        strip.words = lineWords;
        strip.saysFault = picture.machines[strip.machine].on;
        x += pitch;

        std::vector<std::uint32_t> pods;
        std::ranges::copy_if(table->on(strip.machine), std::back_inserter(pods),
                             [&](std::uint32_t pod) {
                                 return table->rows()[pod].look != cluster::PodLook::Succeeded;
                             });
        if (isLit) std::stable_partition(pods.begin(), pods.end(), isLit);
        layOutStrip(strip, strip.box, factsInLine(picture, options, strip.machine), pods,
                    styleInLine(picture.machines[strip.machine]));
    }
    line.road = {0, 0, x - betweenStrips + lineInset + count, stripHeightInLine + 2 * lineInset};
    return line;
}

} // namespace maqueta::diagram
