#include "views/canvas/application/board_items.h"

#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/pods/pod_item.h"
#include "views/canvas/wiring/board_geometry.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

using ElementForm = diagram::Element::Form;

Part pairPart(Part::Kind kind, const application::ObjectId& from, const application::ObjectId& to) {
    return {.kind = kind, .object = partOf(from).object, .to = partOf(to).object};
}

Part problemPart(const diagram::Board& board, std::size_t index) {
    const application::Problem& problem = board.graph->problems[index];
    return pairPart(Part::Kind::Problem, problem.object, problem.target);
}

Part partOfFigure(const diagram::Board& board, const diagram::Element& element) {
    if (isWireEnd(board, element)) return partOf(endIdOf(board, element));
    if (element.form != ElementForm::Frame) return {};
    return partOf(element.id.empty() ? application::ObjectId{"Group", "", element.name}
                                     : element.id);
}

QString edgePattern(application::EdgeType type) {
    switch (type) {
    case application::EdgeType::Routes: return CanvasText::tr("%1 leads to %2");
    case application::EdgeType::Selects: return CanvasText::tr("%1 selects the pods of %2");
    case application::EdgeType::Calls: return CanvasText::tr("%1 asks %2");
    default: return CanvasText::tr("%1 uses %2");
    }
}

} // namespace

Part partOf(const diagram::Board& board, const diagram::Element& element) {
    if (board.isFigure) return partOfFigure(board, element);
    if (element.problem) return problemPart(board, *element.problem);
    if (element.id.empty() || element.form == ElementForm::Gate) return {};
    return element.form == ElementForm::Visitors ? visitorsPart(element.id.name)
                                                 : partOf(element.id);
}

Part partOf(const diagram::Board& board, const diagram::Connector& connector) {
    if (board.isFigure)
        return pairPart(Part::Kind::Edge, endIdOf(board, board.elements[connector.from]),
                        endIdOf(board, board.elements[connector.to]));
    if (!connector.edge) return connector.problem ? problemPart(board, *connector.problem) : Part();
    const application::Edge& edge = board.graph->edges[*connector.edge];
    return pairPart(Part::Kind::Edge, edge.from, edge.to);
}

void drawEnlarged(Drawing& d, QPointF origin, double larger, double strength,
                  const std::function<void(Drawing&)>& draw) {
    Look flat = d.look();
    flat.scale = flat.letters = 1;
    flat.presenting = false;
    QPainter& painter = d.painter();
    const QTransform world = painter.worldTransform();
    QTransform inside = QTransform(world).translate(origin.x(), origin.y()).scale(larger, larger);
    // Words are sharpest, and drawn fastest, where nothing scales them.
    if (flat.stock && inside.type() <= QTransform::TxScale && std::abs(inside.m11() - 1) < 1e-6)
        inside = QTransform::fromTranslate(inside.dx(), inside.dy());
    painter.setWorldTransform(inside);

    QVector<QRectF> words;
    Drawing inner(painter, flat, strength);
    if (d.toldWords()) inner.tellWords(&words);
    draw(inner);
    painter.setWorldTransform(world);

    for (const QRectF& box : std::as_const(words))
        d.toldWords()->append({origin + box.topLeft() * larger, box.size() * larger});
}

const diagram::Element& ElementItem::element() const {
    return canvas().board()->elements[index_];
}

void ElementItem::setIndex(std::size_t index) {
    index_ = index;
    place(element().box);
    // Lines lie above frames and cards, and below the small parts of those cards.
    const ElementForm form = element().form;
    const Level level = form == ElementForm::Frame || element().folded ? Level::Ground
                        : form == ElementForm::Pod || form == ElementForm::Line || element().problem
                            ? Level::Pod
                            : Level::Card;
    const double above = form == ElementForm::Fence  ? 0
                         : form == ElementForm::Sign ? 0.6
                         : form == ElementForm::Gate ? 0.2
                                                     : 0.4;
    setZValue(static_cast<double>(level) + above);
}

double ElementItem::larger() const {
    return canvas().board()->larger;
}

QRectF ElementItem::boundingRect() const {
    const double around = 10 * larger();
    return box().adjusted(-around, -around, around, around);
}

QPainterPath ElementItem::outline(const QRectF& around, double) const {
    if (element().form == ElementForm::Button) return {}; // Its reason has the mark.
    // Words without a box of their own reach to its edges.
    const bool reason = element().form == ElementForm::Dangling;
    const double wider =
        reason || (element().form == ElementForm::Line && !element().folded) ? 3 * larger() : 0;
    const double higher = reason ? wider : 0;
    return outlineOf(element(), around.adjusted(-wider, -higher, wider, higher), larger());
}

// A frame is taken by its title, so that the ground inside stays free for gestures.
bool ElementItem::hits(QPointF at) const {
    constexpr double title = 32;
    if (element().folded || !box().contains(at)) return false;
    return element().form != ElementForm::Frame || at.y() < box().top() + title * larger();
}

bool ElementItem::walkable() const {
    return part() && !element().folded && element().form != ElementForm::Button;
}

bool ElementItem::inFocus() const {
    if (element().problem || element().broken || element().form == ElementForm::Frame ||
        PartItem::inFocus())
        return true;
    if (element().form != ElementForm::Pod) return false;
    const application::ObjectId& id = element().id;
    return canvas().frame().focus.contains(objectPart(element().detail, id.ns, element().name));
}

QString ElementItem::spoken() const {
    const diagram::Element& shown = element();
    if (shown.problem) {
        const application::Problem& problem = canvas().board()->graph->problems[*shown.problem];
        return sentenceText(problem.message) +
               (problem.remedy
                    ? ' ' + CanvasText::tr("Fix: %1").arg(sentenceText(problem.remedy->label))
                    : QString());
    }
    QStringList said{toQString(shown.id.kind + ' ' + shown.id.name)};
    if (shown.pod) said << podInWords(canvas().picture(), canvas().picture().pods[*shown.pod]);
    for (const diagram::Label& label : shown.labels)
        if (label.text != shown.id.name && label.text != shown.id.kind)
            said << toQString(label.text);
    return said.join(", ");
}

void ElementItem::drawLivingPod(Drawing& d) const {
    const double radius = box().height() / larger() / 2;
    const QPointF middle(radius, radius);
    if (!element().pod)
        return paintPlainPod(d, middle, radius * 0.9,
                             {.hue = element().hue, .hollow = element().hollow});
    const cluster::PodPicture& pod = canvas().picture().pods[*element().pod];
    drawStillPod(d, pod, styleOf(canvas(), pod, middle, radius - 0.5));
    if (canvas().lights(pod, false)) d.strokeAt(middle, hexagon({}, radius + 0.6), d(Tone::Ink), 2);
}

void ElementItem::draw(Drawing& d) {
    if (element().folded) return;
    const diagram::Board& board = *canvas().board();
    drawEnlarged(d, box().topLeft(), larger(), inFocus() ? 1 : dimmedStrength(),
                 [&](Drawing& inner) {
                     if (element().form == ElementForm::Pod && !board.onPaper)
                         drawLivingPod(inner);
                     else
                         paintElement(inner, board, element(), hovered());
                 });
}

const diagram::Connector& ConnectorItem::connector() const {
    return canvas().board()->connectors[index_];
}

void ConnectorItem::setIndex(std::size_t index) {
    index_ = index;
    diagram::Box around;
    for (const diagram::Point point : connector().road.points)
        around = diagram::united(around, {point.x - 4, point.y - 4, 8, 8});
    place(around);
    // The branches of a trunk cover one another, and a broken one must not dash the others.
    setZValue(static_cast<double>(Level::Chip) +
              (connector().problem || connector().dashed ? 0 : 0.5));
}

QRectF ConnectorItem::boundingRect() const {
    const double around = (connector().label ? 300 : 14) * canvas().board()->larger;
    return box().adjusted(-around, -around, around, around);
}

bool ConnectorItem::hits(QPointF at) const {
    const double reach = 5 * canvas().board()->larger;
    const std::vector<diagram::Point>& points = connector().road.points;
    for (std::size_t i = 1; i < points.size(); ++i) {
        // Only its sides count, so that the boxes at its ends keep their edges.
        const QRectF segment = QRectF(toQt(points[i - 1]), toQt(points[i])).normalized();
        const QPointF side =
            segment.width() > segment.height() ? QPointF(0, reach) : QPointF(reach, 0);
        if (QRectF(segment.topLeft() - side, segment.bottomRight() + side).contains(at))
            return true;
    }
    return false;
}

bool ConnectorItem::inFocus() const {
    const QVector<Part>& focus = canvas().frame().focus;
    return connector().problem || PartItem::inFocus() || focus.contains(objectPart(part().object));
}

QString ConnectorItem::spoken() const {
    const application::Graph& graph = *canvas().board()->graph;
    if (connector().problem) return sentenceText(graph.problems[*connector().problem].message);
    if (!connector().edge)
        return part() ? edgePattern(application::EdgeType::Routes)
                            .arg(part().object.name, part().to.name)
                      : QString();
    const application::Edge& edge = graph.edges[*connector().edge];
    const QString said =
        edgePattern(edge.type).arg(toQString(edge.from.name), toQString(edge.to.name));
    return edge.found.empty() ? said : said + ", " + sentenceText(edge.found);
}

void ConnectorItem::draw(Drawing& d) {
    const diagram::Board& board = *canvas().board();
    const Marks& marks = canvas().marks();
    // Pointing at a workload or a Service picks its calls out of the others.
    const bool ofHovered =
        part().kind == Part::Kind::Edge && marks.hovered.kind == Part::Kind::Object &&
        (marks.hovered.object == part().object || marks.hovered.object == part().to);
    const bool focused = part() && marks.hasKeys && marks.focused == part();
    if (focused)
        d.stroke(toQt(connector().road, 8 * board.larger), d.look()(Tone::Leader, 0.3),
                 9 * board.larger);
    drawEnlarged(d, toQt(connector().road.points.front()), board.larger,
                 inFocus() ? 1 : dimmedStrength(), [&](Drawing& inner) {
                     paintConnector(inner, board, connector(),
                                    selected() || hovered() || ofHovered);
                 });
}

} // namespace maqueta::views
