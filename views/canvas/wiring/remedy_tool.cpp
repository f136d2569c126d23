#include "views/canvas/wiring/remedy_tool.h"

#include "diagram/application/board.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/wiring/board_edits.h"
#include "views/canvas/wiring/wire_label.h"
#include "views/style/announce.h"
#include "views/style/as_is.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QKeyEvent>
#include <QMenu>

namespace maqueta::views {
namespace {

const Words callButtonWords{.px = 13, .weight = medium, .align = Qt::AlignHCenter, .above = true};

QString callButtonText() {
    return DropText::tr("Send traffic along this call");
}

application::Wire wireOfRemedy(const application::Remedy& remedy) {
    return {.act = remedy.act, .says = remedy.label};
}

} // namespace

const application::Problem* RemedyTool::problemOf(const Part& part) const {
    if (!scene().board() || part.kind != Part::Kind::Problem) return nullptr;
    const std::vector<application::Problem>& all = scene().board()->graph->problems;
    const application::ObjectId object = idOf(part.object), target = idOf(part.to);
    const auto fits = [&](const auto& one) { return one.object == object && one.target == target; };
    if (shown_ < all.size() && fits(all[shown_])) return &all[shown_];
    const auto found = std::ranges::find_if(all, fits);
    return found == all.end() ? nullptr : &*found;
}

const application::Edge* RemedyTool::foundCallOf(const Part& part) const {
    if (!scene().board() || part.kind != Part::Kind::Edge) return nullptr;
    const application::ObjectId from = idOf(part.object), to = idOf(part.to);
    const application::Edge* found = nullptr;
    for (const application::Edge& edge : scene().board()->graph->edges) {
        if (edge.type != application::EdgeType::Calls || edge.from != from || edge.to != to)
            continue;
        if (edge.origin == application::EdgeOrigin::Annotation) return nullptr;
        found = &edge;
    }
    return found;
}

application::Wire RemedyTool::offerFor(const Part& part) const {
    if (const application::Edge* call = foundCallOf(part))
        return application::wire(*scene().board()->graph, call->from, call->to);
    const application::Problem* problem = problemOf(part);
    return problem && problem->remedy ? wireOfRemedy(*problem->remedy) : application::Wire{};
}

application::Wire RemedyTool::offerAt(QPoint at) const {
    if (callButton().contains(at)) return offerFor(view().current());
    const application::Remedy* remedy = scene().remedyAt(view().mapToScene(at));
    return remedy ? wireOfRemedy(*remedy) : application::Wire{};
}

QRectF RemedyTool::callButton() const {
    const application::Edge* call = foundCallOf(view().current());
    if (!call) return {};
    const diagram::Board& board = *scene().board();
    for (const diagram::Connector& line : board.connectors) {
        if (!line.edge || &board.graph->edges[*line.edge] != call) continue;
        Look plain = scene().look();
        plain.scale = 1;
        QRectF box(0, 0, textWidth(plain, callButtonText(), callButtonWords) + 24, 30);
        box.moveCenter(view().mapFromScene(toQt(line.road.at(0.5))) + QPoint(0, 24));
        return box;
    }
    return {};
}

void RemedyTool::showProblem(int step) {
    if (!scene().board() || !scene().board()->graph) return;
    const std::shared_ptr<const application::Graph> graph = scene().board()->graph;
    const std::size_t count = graph->problems.size();
    if (count == 0) return announce(view(), DropText::tr("The application has no problem."));
    const application::Problem* now = problemOf(view().current());
    const bool goesOn =
        now || (shown_ < count && view().current() == partOf(graph->problems[shown_].object));
    if (now) shown_ = static_cast<std::size_t>(now - graph->problems.data());
    const std::size_t back = count - 1;
    shown_ = goesOn ? (shown_ + (step > 0 ? 1 : back)) % count : step > 0 ? 0 : back;
    const application::Problem& next = graph->problems[shown_];
    const Part part{.kind = Part::Kind::Problem,
                    .object = partOf(next.object).object,
                    .to = partOf(next.target).object};
    // If the problem's label is not drawn, show its object.
    view().showPart(view().boxOf(part).isNull() ? partOf(next.object) : part);
    view().setFocus();
    announce(view(), sentenceText(next.message));
}

bool RemedyTool::press(const QMouseEvent& event) {
    pressed_ = bool(offerAt(event.pos()));
    return pressed_;
}

bool RemedyTool::release(const QMouseEvent& event) {
    if (!std::exchange(pressed_, false)) return false;
    if (const application::Wire offer = offerAt(event.pos())) edits_.send(offer);
    return true;
}

// The first of the two clicks has applied it.
bool RemedyTool::doubleClick(const QMouseEvent& event) {
    return bool(offerAt(event.pos()));
}

bool RemedyTool::key(const QKeyEvent& event) {
    if (!isEnterKey(event.key())) return false;
    const application::Wire offer = offerFor(view().current());
    if (offer) edits_.send(offer);
    return bool(offer);
}

QString RemedyTool::tipAt(QPoint at) const {
    if (!scene().board()) return {};
    if (callButton().contains(at)) return labelOfWire(offerFor(view().current())).text();
    const Part part = view().partAt(at);
    if (const application::Problem* problem = problemOf(part))
        return sentenceText(problem->message);
    if (part.kind != Part::Kind::Edge) return {};
    return QStringList{view().spoken(part), view().hintFor(part)}.join('\n').trimmed();
}

std::optional<Qt::CursorShape> RemedyTool::cursorAt(QPoint at) const {
    const bool button = callButton().contains(at) || scene().remedyAt(view().mapToScene(at));
    return button ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

QString RemedyTool::hintFor(const Part& part) const {
    const application::Wire offer = offerFor(part);
    if (!offer) return {};
    if (part.kind == Part::Kind::Edge)
        return DropText::tr("No traffic uses this call. Select it and press Enter to send some.");
    return DropText::tr("Enter applies the fix: %1").arg(sentenceText(offer.says));
}

void RemedyTool::fillMenu(QMenu& menu, const Part& part) {
    const application::Wire offer = offerFor(part);
    if (!offer) return;
    const QString text =
        part.kind == Part::Kind::Edge ? callButtonText() : sentenceText(offer.says);
    menu.addAction(menuAsIs(text), this, [this, offer] { edits_.send(offer); });
}

void RemedyTool::drawView(Drawing& d) const {
    const QRectF box = callButton();
    if (box.isNull()) return;
    Words words = callButtonWords;
    words.ink = d(Tone::Ink);
    d.box(box, 8, d(Tone::Canvas), d(Tone::Ink), 1.2);
    d.text(box.center() + QPointF(0, 4.5), callButtonText(), words);
}

} // namespace maqueta::views
