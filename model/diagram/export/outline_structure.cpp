// The picture of the machines tells by colours, disks and clocks what belongs together. Mermaid
// and DOT have none of these, so their outline says it with lines.
#include "base/quantity.h"
#include "diagram/export/outline_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

class StructureOutliner {
public:
    StructureOutliner(OutlineDraft& draft, const cluster::Picture& picture,
                      const OutlineOptions& options)
        : draft_(draft)
        , picture_(picture)
        , graph_(*options.graph)
        , options_(options)
        , top_(draft.outline.bounds.bottom()) {}

    void run() {
        for (const application::Node& node : graph_.nodes)
            if (const auto* facts = node.as<application::Workload>()) workload(node.id, *facts);
        if (picture_.pods.size() <= mostTies)
            for (const cluster::PodPicture& pod : picture_.pods)
                join(draft_.find("pod/" + pod.ns + '/' + pod.name),
                     plateOf({pod.workloadKind, pod.ns, pod.workload}), {.kind = LineKind::Tie});
        for (const application::Edge& edge : graph_.edges) {
            if (edge.type == application::EdgeType::Selects)
                join(plateOf(edge.from), plateOf(edge.to),
                     {.says = edge.port ? std::to_string(edge.port) : "", .kind = LineKind::Arrow});
            if (edge.type == application::EdgeType::Uses) claim(plateOf(edge.from), edge.to);
        }
        // The grid also has rows for the claims that nobody uses.
        for (const application::Node& node : graph_.nodes) claim({}, node.id);
        for (const application::Problem& each : graph_.problems) problem(each);
    }

private:
    // So many shapes are added below the picture. A reader gains nothing from more.
    static constexpr std::size_t mostAdded = 300;
    // More lines from pods would be a tangle, and each pod has the name of its workload.
    static constexpr std::size_t mostTies = 16;

    std::optional<std::size_t> plateOf(const application::ObjectId& id) const {
        return draft_.find(plateShape(id, {}).id);
    }

    std::optional<std::size_t> addBelow(Shape shape) {
        constexpr double width = 220, height = 48, gap = 20;
        if (added_ == mostAdded) return std::nullopt;
        Box& bounds = draft_.outline.bounds;
        const auto columns = static_cast<std::size_t>(std::max(1.0, bounds.w / (width + gap)));
        const std::size_t row = added_ / columns, column = added_ % columns;
        ++added_;
        shape.shown = Shown::WhereUnplaced;
        shape.box = {bounds.x + gap + static_cast<double>(column) * (width + gap),
                     top_ + gap + static_cast<double>(row) * (height + gap), width, height};
        bounds.h = shape.box.bottom() - bounds.y;
        return draft_.add(std::move(shape));
    }

    void join(std::optional<std::size_t> from, std::optional<std::size_t> to, Line line) {
        if (!from || !to || !joined_.emplace(*from, *to).second) return;
        const std::vector<Shape>& shapes = draft_.outline.shapes;
        line.id = "joins/" + shapes[*from].id + '/' + shapes[*to].id;
        line.shown = Shown::WhereUnplaced; // In the layout of the picture it would have no way.
        line.from = *from;
        line.to = *to;
        draft_.add(std::move(line));
    }

    void workload(const application::ObjectId& id, const application::Workload& facts) {
        std::optional<std::size_t> plate = plateOf(id);
        if (!plate) plate = addBelow(plateShape(id, {}));
        if (!plate) return;
        if (!facts.schedule.empty())
            draft_.outline.shapes[*plate].detail = plainText(facts.schedule);
        for (const application::ObjectId& made : facts.madeClaims) {
            // A StatefulSet's claim ends in the name of its pod.
            const std::string pod = id.name + made.name.substr(made.name.rfind('-'));
            const std::optional<std::size_t> user = draft_.find("pod/" + id.ns + '/' + pod);
            claim(user ? user : plate, made);
        }
    }

    void claim(std::optional<std::size_t> user, const application::ObjectId& id) {
        const auto* facts = graph_.find(id)->as<application::Claim>();
        if (!facts || (!user && !plateOf(id))) return;
        std::optional<std::size_t> shape = draft_.find("claim/" + id.ns + '/' + id.name);
        if (!shape)
            shape = addBelow({.id = "claim/" + id.ns + '/' + id.name,
                              .kind = ShapeKind::Claim,
                              .name = id.name,
                              .detail = "PVC · " + base::Quantity::fromBytes(facts->bytes).text()});
        join(user, shape, {.kind = LineKind::Arrow});
    }

    void problem(const application::Problem& told) {
        const LocalPattern& local = options_.layout.local;
        const std::optional<std::size_t> owner = plateOf(told.object);
        if (!owner) return;
        join(owner,
             addBelow(
                 {.id = "problem/" + told.object.text(),
                  .kind = ShapeKind::Problem,
                  .state = ShapeState::Trouble,
                  .name = localText(told.title, local),
                  .detail = told.details.empty() ? "" : localText(told.details.front(), local)}),
             {.broken = true, .kind = LineKind::Arrow});
    }

    OutlineDraft& draft_;
    const cluster::Picture& picture_;
    const application::Graph& graph_;
    const OutlineOptions& options_;
    double top_;
    std::size_t added_ = 0;
    std::set<std::pair<std::size_t, std::size_t>> joined_;
};

} // namespace

void outlineStructure(OutlineDraft& draft, const cluster::Picture& picture,
                      const OutlineOptions& options) {
    if (options.graph) StructureOutliner(draft, picture, options).run();
}

} // namespace maqueta::diagram
