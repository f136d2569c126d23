#include "diagram/layout/subjects/workloads_layout.h"

#include "diagram/layout/frame_builder.h"
#include "diagram/layout/word_width.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace maqueta::diagram {
namespace {

constexpr double plateHeight = 92;
constexpr double leastPlate = 168;
constexpr double widestPlate = 270;
constexpr std::size_t mostPlateRows = 3;
constexpr std::size_t mostPlatesOnPaper = 60;
constexpr double namespaceLine = 22; // for its name, above its plates
constexpr double aroundPlates = 6;
constexpr double thinHighway = 30; // No message of the control plane is drawn on it.

// One for each row that a namespace has plates in.
std::vector<NamespaceArea> areasAround(const std::vector<WorkloadPlate>& plates) {
    std::vector<NamespaceArea> areas;
    for (const WorkloadPlate& plate : plates) {
        const Box& b = plate.box;
        const Box around{b.x - aroundPlates, b.y - namespaceLine, b.w + 2 * aroundPlates,
                         b.h + namespaceLine + aroundPlates};
        if (!areas.empty() && areas.back().name == plate.ns && areas.back().box.y == around.y)
            areas.back().box = united(areas.back().box, around);
        else
            areas.push_back({plate.ns, around});
    }
    return areas;
}

std::vector<WorkloadPlate> byNamespace(std::vector<WorkloadPlate> plates) {
    std::stable_sort(plates.begin(), plates.end(),
                     [](const auto& a, const auto& b) { return a.ns < b.ns; });
    return plates;
}

// Of as many as are ever shown.
std::vector<double> plateWidths(const std::vector<WorkloadPlate>& plates, double words) {
    constexpr double besideName = 50;
    const double least = std::max(leastPlate, 10 * words); // for its figure and "3 of 3"
    std::vector<double> widths;
    for (std::size_t i = 0; i < std::min(plates.size(), mostPlatesOnPaper); ++i)
        widths.push_back(std::max(least, besideName + titleWidth(plates[i].name, 15, words)));
    return widths;
}

// A wider picture costs less of a screen's scale than one more row does.
double widthForPlates(const cluster::Picture& picture, double words) {
    constexpr double widest = 1600, step = 16;
    const std::vector<double> widths = plateWidths(byNamespace(platesOf(picture)), words);
    const auto rowsIn = [&](double width) {
        return Flow{.firstRow = {0, 0, width, 0}, .gap = cardGap}.rowsFor(widths);
    };
    const std::size_t rows = rowsIn(widest);
    double width = widest;
    while (width > step && rowsIn(width - step) == rows) width -= step;
    return width;
}

// Places the plates in rows, each namespace in an area of its own. Returns the y below them.
double placePlates(const cluster::Picture& picture, const Band& band, WorkloadsLayout& layout,
                   std::vector<MoreNote>& more) {
    std::vector<WorkloadPlate> plates = byNamespace(platesOf(picture));
    if (plates.empty()) return band.y;
    const bool areas = plates.front().ns != plates.back().ns;
    const double above = areas ? namespaceLine : 0;
    const Flow flow{.firstRow = {band.x, band.y + above, band.width, plateHeight},
                    .pitch = above + plateHeight + cardGap,
                    .gap = cardGap,
                    .mostGrowth = widestPlate - leastPlate};
    std::vector<double> widths = plateWidths(plates, band.words);
    while (!band.onPaper && flow.rowsFor(widths) > mostPlateRows) widths.pop_back();
    const std::vector<Box> boxes = flow.place(widths);
    const double below = boxes.back().bottom() + cardGap;
    if (plates.size() > boxes.size())
        more.push_back({plates.size() - boxes.size(), {band.x, below, leastPlate, 32}});
    plates.resize(boxes.size());
    double right = 0;
    for (const Box& box : boxes) right = std::max(right, box.right());
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        plates[i].box = boxes[i];
        plates[i].box.x += (flow.firstRow.right() - right) / 2;
    }
    if (areas) layout.namespaces = areasAround(plates);
    layout.plates = std::move(plates);
    return below;
}

// The plates stand in columns of one width, and each namespace has rows and one area of its own.
double placePlatesOnPage(const FrameBuilder& frame, WorkloadsLayout& layout) {
    constexpr double besideName = 50, leastOnPage = 216, plateWithKind = 102;
    std::vector<WorkloadPlate>& plates = layout.plates = byNamespace(platesOf(frame.picture));
    const bool areas = !plates.empty() && plates.front().ns != plates.back().ns;
    const double inset = areas ? aroundPlates : 0;
    double least = leastOnPage;
    for (const WorkloadPlate& plate : plates)
        least = std::max(least, besideName + wordWidth(plate.name, 15, 1.04));
    CardGrid grid = gridAcross(frame.width() - 2 * inset, plates.size(), least, 10);
    grid.cellH = plateWithKind;
    double y = 8;
    for (std::size_t from = 0, to = 0; from < plates.size(); from = to) {
        while (to < plates.size() && plates[to].ns == plates[from].ns) ++to;
        const double top = std::exchange(y, y + (areas ? namespaceLine : 0));
        const std::vector<Box> boxes = frame.block(grid, grid.rows(to - from) * grid.columns, y);
        for (std::size_t i = from; i < to; ++i) plates[i].box = boxes[i - from];
        y += grid.height(to - from) + inset;
        if (areas)
            layout.namespaces.push_back(
                {plates[from].ns, {FrameBuilder::left, top, frame.width(), y - top}});
        y += cardGap;
    }
    return y;
}

} // namespace

std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture) {
    std::vector<WorkloadPlate> out;
    std::map<std::tuple<std::string_view, std::string_view, std::string_view>, std::size_t> known;
    for (const cluster::DeploymentPicture& d : picture.deployments) {
        known[{"Deployment", d.ns, d.name}] = out.size();
        out.push_back({.ns = d.ns, .name = d.name, .kind = "Deployment"});
    }
    for (const cluster::WorkloadPicture& w : picture.workloads) {
        known[{w.kind, w.ns, w.name}] = out.size();
        out.push_back({.ns = w.ns, .name = w.name, .kind = w.kind});
    }
    for (std::uint32_t i = 0; i < picture.pods.size(); ++i) {
        const cluster::PodPicture& pod = picture.pods[i];
        const auto [at, first] =
            known.try_emplace({pod.workloadKind, pod.ns, pod.workload}, out.size());
        if (first) out.push_back({.ns = pod.ns, .name = pod.workload, .kind = pod.workloadKind});
        out[at->second].pods.push_back(i);
    }
    return out;
}

void layOutWorkloads(FrameBuilder& frame) {
    frame.sizeWorkers({.secondPodRow = true});
    frame.widenTo(widthForPlates(frame.picture, frame.words));
    auto& workloads = frame.layout.subject.emplace<WorkloadsLayout>();
    const double y =
        frame.onPage() ? placePlatesOnPage(frame, workloads)
                       : placePlates(frame.picture, frame.bandAt(14), workloads, frame.layout.more);
    frame.placeHighway(frame.across(frame.placeTray(workloads.tray, y), thinHighway));
    frame.placeWorkers();
    frame.finish();
}

} // namespace maqueta::diagram
