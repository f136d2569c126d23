#include "base/strings.h"
#include "diagram/export/outline_draft.h"
#include "diagram/layout/calls.h"

#include <set>

namespace maqueta::diagram {
namespace {

// Its address, its pods, and the policies that judge them.
void describeService(const cluster::ServicePicture& service, const cluster::Picture& picture,
                     const LocalPattern& local, Shape& shape) {
    shape.detail = service.address + " · " +
                   localText({MAQUETA_TEXT("Outline", "{ready} of {all} ready"),
                              {{"ready", std::to_string(service.ready)},
                               {"all", std::to_string(service.all)}}},
                             local);
    if (service.ready == 0 && service.type != "ExternalName") shape.state = ShapeState::Trouble;

    std::set<std::string> policies;
    for (const cluster::PodPicture& pod : picture.pods)
        if (!pod.policies.empty() && service.leadsTo(pod.ns, pod.workload))
            policies.insert(pod.policies.begin(), pod.policies.end());
    for (const std::string& policy : policies)
        shape.detail +=
            " · " +
            localText({MAQUETA_TEXT("Outline", "policy {name}"), {{"name", policy}}}, local);
}

Shape shapeOfRecord(const DrawnShape& drawn, const cluster::Picture& picture,
                    const LocalPattern& local) {
    const api::ObjectId& id = drawn.object;
    Shape shape = plateShape(id, drawn.box);
    if (id.kind == "Visitors") {
        shape.kind = ShapeKind::Pill;
        shape.name =
            localText({MAQUETA_TEXT("Outline", "Visitors {name}"), {{"name", id.name}}}, local);
    } else if (id.kind == "Service") {
        describeService(*picture.service(id.ns, id.name), picture, local, shape);
    } else if (const cluster::RouterPicture* router = picture.router(id.kind, id.ns, id.name)) {
        shape.detail = router->hostsText();
    } else if (id.kind != "NetworkPolicy") {
        shape.detail =
            drawn.spoken.substr(std::min(drawn.spoken.find(": ") + 2, drawn.spoken.size()));
        if (drawn.look == DrawnShape::Look::Failed) shape.state = ShapeState::Trouble;
        // Mermaid and DOT get the claims from the graph, with their arrows.
        if (id.kind == "PersistentVolumeClaim") shape.shown = Shown::WherePlaced;
    } else {
        shape.detail = drawn.texts.back().text;
        shape.shown = Shown::WherePlaced;
    }
    return shape;
}

// The layout has no arrows between records. Mermaid and DOT need them to find an order.
void addCalls(OutlineDraft& draft, const cluster::Picture& picture, const application::Graph& graph,
              const LocalPattern& local) {
    const auto join = [&](const api::ObjectId& from, const api::ObjectId& to,
                          std::optional<int> percent) {
        const auto first = draft.find(plateShape(from, {}).id),
                   second = draft.find(plateShape(to, {}).id);
        if (!first || !second || first == second) return;
        draft.add(Line{.id = "asks/" + draft.outline.shapes[*first].id + "/" + to.name,
                       .from = *first,
                       .to = *second,
                       .says = percent ? std::to_string(*percent) + " %"
                                       : localText({MAQUETA_TEXT("Outline", "asks")}, local),
                       .kind = LineKind::Asks,
                       .shown = Shown::WhereUnplaced});
    };

    const CallGraph calls = callGraphOf(picture, graph);
    for (std::size_t i = 0; i < calls.visitors.size(); ++i) {
        const std::optional<std::size_t> aim = calls.visitors[i];
        if (!aim) continue;

        const api::ObjectId group{"Visitors", {}, picture.visitors[i].name};
        Shape pill = shapeOfRecord({.box = {}, .object = group}, picture, local);
        pill.shown = Shown::WhereUnplaced;
        if (!draft.find(pill.id)) draft.add(std::move(pill));
        join(group, idOfSign(picture, *aim), {});
    }
    for (const CallEdge& call : calls.edges)
        join(idOfSign(picture, call.from), idOfSign(picture, call.to), call.percent);
}

} // namespace

void outlineTraffic(OutlineDraft& draft, const cluster::Picture& picture, const Layout& layout,
                    const OutlineOptions& options) {
    if (layout.shapes.shapes.empty()) return;

    for (const DrawnShape& drawn : layout.shapes.shapes) {
        const bool isObject =
            !drawn.object.empty() && !drawn.spoken.empty() &&
            (drawn.form == DrawnShape::Form::Record || drawn.object.kind == "Visitors");
        if (isObject) draft.add(shapeOfRecord(drawn, picture, options.local));
    }

    const application::Graph none;
    addCalls(draft, picture, layout.graph ? *layout.graph : none, options.local);
}

void outlineTrafficWords(OutlineDraft& draft, const Layout& layout) {
    using Form = DrawnShape::Form;
    for (const DrawnShape& drawn : layout.shapes.shapes) {
        const bool isThereAlready =
            !drawn.spoken.empty() || (!drawn.object.empty() && !layout.grid()) ||
            drawn.form == Form::Band || layout.network.contains(drawn.box.centre());
        if (isThereAlready || drawn.texts.empty()) continue;

        draft.add(
            Shape{.id = "traffic/" + drawn.texts.front().text,
                  .kind = drawn.form == Form::Words ? ShapeKind::Note : ShapeKind::Process,
                  .name = drawn.texts.front().text,
                  .detail = base::joined(std::span(drawn.texts).subspan(1), " ", &DrawnText::text),
                  .box = drawn.box,
                  .shown = Shown::WherePlaced});
    }
}

} // namespace maqueta::diagram
