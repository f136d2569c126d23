#include "views/canvas/hues.h"

#include "application/graph.h"
#include "views/style/colours.h"

namespace maqueta::views {
namespace {

// The cast has not seen the pods of a dump come, and would recolour a workload at its next pod.
// Only a few machines stand before the first Node.
bool showsImport(const Frame& frame) {
    if (!frame.picture) return false;

    const auto& machines = frame.picture->machines;
    return std::any_of(machines.begin(),
                       machines.begin() + std::min<std::ptrdiff_t>(8, std::ssize(machines)),
                       [](const auto& m) { return !m.spec.like.empty(); });
}

} // namespace

// The two sides of a comparison have different runs, and must look alike.
diagram::RunOrder runOrderOf(const Frame& frame) {
    if (showsImport(frame)) return {};
    return {frame.cast, frame.compared ? nullptr : frame.cells};
}

int hueIn(const Frame& frame, const std::string& ns, const std::string& workload) {
    if (!frame.picture) return 0;
    constexpr auto looks = static_cast<std::size_t>(workloadLooks);
    const auto place =
        frame.cast && !showsImport(frame) ? frame.cast->placeOf(ns, workload) : std::nullopt;
    if (place) return static_cast<int>(static_cast<std::size_t>(*place) % looks);
    std::size_t sum = 0;
    for (const char c : workload) sum = sum * 31 + static_cast<unsigned char>(c);
    return static_cast<int>(sum % looks);
}

std::shared_ptr<const diagram::Cast> castOf(const application::Graph& graph) {
    std::map<application::ObjectId, int> calls;
    for (const application::Edge& edge : graph.edges)
        calls[edge.from] += edge.type == application::EdgeType::Calls;
    std::set<std::pair<int, application::ObjectId>> order;
    for (const application::Node& node : graph.nodes)
        if (node.as<application::Workload>()) order.emplace(-calls[node.id], node.id);
    auto cast = std::make_shared<diagram::Cast>();
    for (const auto& [count, id] : order) cast->add(id.ns, id.name);
    return cast;
}

} // namespace maqueta::views
