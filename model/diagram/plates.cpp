#include "diagram/plates.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace maqueta::diagram {
namespace {

constexpr double platesTop = 14;
constexpr double plateHeight = 92;
constexpr double leastPlate = 168;
constexpr double widestPlate = 270;
constexpr std::size_t mostPlateRows = 3;
constexpr double namespaceLine = 22; // for its name, above its plates
constexpr double aroundPlates = 6;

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

} // namespace

std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture) {
    std::vector<WorkloadPlate> out;
    std::map<std::tuple<std::string_view, std::string_view, std::string_view>, std::size_t> known;
    for (const cluster::DeploymentPicture& d : picture.deployments) {
        known[{"Deployment", d.ns, d.name}] = out.size();
        out.push_back({.ns = d.ns, .name = d.name, .kind = "Deployment", .box = {}, .pods = {}});
    }
    for (const cluster::WorkloadPicture& w : picture.workloads) {
        known[{w.kind, w.ns, w.name}] = out.size();
        out.push_back({.ns = w.ns, .name = w.name, .kind = w.kind, .box = {}, .pods = {}});
    }
    for (std::uint32_t i = 0; i < picture.pods.size(); ++i) {
        const cluster::PodPicture& pod = picture.pods[i];
        const auto [at, first] =
            known.try_emplace({pod.workloadKind, pod.ns, pod.workload}, out.size());
        if (first)
            out.push_back({.ns = pod.ns,
                           .name = pod.workload,
                           .kind = pod.workloadKind,
                           .box = {},
                           .pods = {}});
        out[at->second].pods.push_back(i);
    }
    return out;
}

double placePlates(const cluster::Picture& picture, double x0, double width, Layout& layout) {
    std::vector<WorkloadPlate> plates = platesOf(picture);
    std::stable_sort(plates.begin(), plates.end(),
                     [](const auto& a, const auto& b) { return a.ns < b.ns; });
    const bool areas = !plates.empty() && plates.front().ns != plates.back().ns;
    const double above = areas ? namespaceLine : 0;
    const double pitch = above + plateHeight + cardGap;
    const auto inRow = static_cast<std::size_t>((width + cardGap) / (leastPlate + cardGap));
    const std::size_t shown = std::min(plates.size(), inRow * mostPlateRows);
    layout.platesUnseen = plates.size() - shown;
    plates.resize(shown);
    const std::size_t rows = (shown + inRow - 1) / inRow;
    const std::size_t columns = rows == 0 ? 1 : (shown + rows - 1) / rows;
    const auto gaps = static_cast<double>(columns - 1);
    const double w = std::min(widestPlate, (width - cardGap * gaps) / static_cast<double>(columns));
    const double first = x0 + (width - w * (gaps + 1) - cardGap * gaps) / 2;
    for (std::size_t i = 0; i < shown; ++i) {
        const std::size_t row = i / columns;
        plates[i].box = {first + (w + cardGap) * static_cast<double>(i % columns),
                         platesTop + above + pitch * static_cast<double>(row), w, plateHeight};
    }
    if (areas) layout.namespaces = areasAround(plates);
    layout.plates = std::move(plates);
    return platesTop + pitch * static_cast<double>(rows);
}

bool sameWorkloads(const cluster::Picture& before, const cluster::Picture& now) {
    const auto same = [](const auto& a, const auto& b) { return a.ns == b.ns && a.name == b.name; };
    return std::equal(before.deployments.begin(), before.deployments.end(), now.deployments.begin(),
                      now.deployments.end(), same) &&
           std::equal(before.services.begin(), before.services.end(), now.services.begin(),
                      now.services.end(),
                      [&](const auto& a, const auto& b) {
                          return same(a, b) && a.workloads == b.workloads;
                      }) &&
           before.ingresses == now.ingresses && before.request.empty() == now.request.empty() &&
           std::equal(
               before.visitors.begin(), before.visitors.end(), now.visitors.begin(),
               now.visitors.end(),
               [](const auto& a, const auto& b) { return a.name == b.name && a.to == b.to; }) &&
           std::equal(before.workloads.begin(), before.workloads.end(), now.workloads.begin(),
                      now.workloads.end(),
                      [&](const auto& a, const auto& b) { return a.kind == b.kind && same(a, b); });
}

} // namespace maqueta::diagram
