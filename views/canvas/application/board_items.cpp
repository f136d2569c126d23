#include "views/canvas/application/board_items.h"

#include "diagram/layered/layered.h"
#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/view_items.h"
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

// Text sizes are not adjusted to the zoom there.
Drawing enlarged(const Drawing& d, QPointF origin, double larger) {
    return d.within(origin, larger, ItemUnits{.followsView = true}.lookOf(d.look()));
}

const diagram::Element& elementOf(const Item& item) {
    return item.scene().board()->elements[item.index];
}

// The board may be older than the picture.
const cluster::PodPicture* podOfElement(const Item& item) {
    const diagram::Element& element = elementOf(item);
    if (!element.pod) return nullptr;

    const cluster::Picture& picture = item.picture();
    const cluster::PodPicture* pod = picture.podAt(std::int32_t(*element.pod));
    const bool isIt = pod && pod->name == (element.id.empty() ? element.name : element.id.name);
    return isIt ? pod : picture.pod(element.id.ns, element.id.name);
}

QPainterPath outlineOfElement(const Item& item, const QRectF& around, double) {
    if (elementOf(item).form == ElementForm::Button) return {}; // Its reason has the mark.
    // Words without a box of their own reach to its edges.
    const bool reason = elementOf(item).form == ElementForm::Dangling;
    const double wider =
        reason || (elementOf(item).form == ElementForm::Line && !elementOf(item).folded)
            ? 3 * item.larger
            : 0;
    const double higher = reason ? wider : 0;
    return outlineOf(elementOf(item), around.adjusted(-wider, -higher, wider, higher), item.larger);
}

// A frame is taken by its title, so that the ground inside stays free for gestures.
bool hitsElement(const Item& item, QPointF at) {
    constexpr double title = 32;
    if (elementOf(item).folded || !item.box.contains(at)) return false;
    return elementOf(item).form != ElementForm::Frame ||
           at.y() < item.box.top() + title * item.larger;
}

bool isElementInFocus(const Item& item) {
    if (item.scene().board()->isLive || elementOf(item).problem || elementOf(item).broken ||
        elementOf(item).form == ElementForm::Frame || item.isLookedAt())
        return true;
    if (elementOf(item).form != ElementForm::Pod) return false;
    const application::ObjectId& id = elementOf(item).id;
    return item.frame().focus.contains(
        objectPart(elementOf(item).detail, id.ns, elementOf(item).name));
}

QString spokenElement(const Item& item) {
    const diagram::Element& shown = elementOf(item);
    if (shown.problem) {
        const application::Problem& problem = item.scene().board()->graph->problems[*shown.problem];
        return sentenceText(problem.message) +
               (problem.remedy
                    ? ' ' + CanvasText::tr("Fix: %1").arg(sentenceText(problem.remedy->label))
                    : QString());
    }
    QStringList said{toQString(shown.id.kind + ' ' + shown.id.name)};
    if (const cluster::PodPicture* pod = podOfElement(item))
        said << podInWords(item.picture(), *pod);
    for (const diagram::Label& label : shown.labels)
        if (label.text != shown.id.name && label.text != shown.id.kind)
            said << toQString(label.text);
    return said.join(", ");
}

void drawLivingPod(Drawing& d, const Item& item) {
    const double radius = item.box.height() / item.larger / 2;
    const QPointF middle(radius, radius);
    const cluster::PodPicture* pod = podOfElement(item);
    if (!pod)
        return paintPlainPod(d, middle, radius * 0.9,
                             {.hue = elementOf(item).hue, .hollow = elementOf(item).hollow});

    drawPod(d, *pod, styleOf(item.scene(), *pod, middle, radius - 0.5));
    if (item.scene().lights(*pod, false))
        d.strokeAt(middle, hexagon({}, radius + 0.6), d(Tone::Ink), 2);
}

void drawElement(Drawing& d, const Item& item) {
    const diagram::Board& board = *item.scene().board();
    const diagram::Element& element = elementOf(item);
    if (element.folded) return;

    Drawing inner = enlarged(d, item.box.topLeft(), item.larger);
    if (element.form == ElementForm::Pod && !board.onPaper)
        drawLivingPod(inner, item);
    else
        paintElement(inner, board, element, item.isHovered());
}

// Lines lie above frames and cards, and below the small parts of those cards.
double levelOfElement(const diagram::Element& element) {
    using enum diagram::Element::Form;

    const bool isSmall =
        element.form == Pod || element.form == Line || element.problem || element.isOnTop;
    const double base = element.form == Frame || element.folded ? level::ground
                        : isSmall                               ? level::pod
                                                                : level::card;
    if (element.form == Fence) return base;
    return base + (element.form == Sign ? 0.6 : element.form == Gate ? 0.2 : 0.4);
}

Item elementItem(const diagram::Board& board, std::size_t index) {
    const diagram::Element& element = board.elements[index];
    return {.key = toQString("element " + std::to_string(int(element.form)) + element.id.text() +
                             element.name + element.thing),
            .part = partOf(board, element),
            .box = toQt(element.box),
            .level = levelOfElement(element),
            .index = index,
            .draw = drawElement,
            .spoken = spokenElement,
            .inFocus = isElementInFocus,
            .isShown = always,
            .hits = hitsElement,
            .outline = outlineOfElement,
            .larger = board.larger,
            .isStop = !element.folded && element.form != ElementForm::Button};
}

const diagram::Connector& connectorOf(const Item& item) {
    return item.scene().board()->connectors[item.index];
}

bool hitsConnector(const Item& item, QPointF at) {
    const double reach = 5 * item.scene().board()->larger;
    const std::vector<diagram::Point>& points = connectorOf(item).road.points;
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

bool isConnectorInFocus(const Item& item) {
    const QVector<Part>& focus = item.frame().focus;
    return item.scene().board()->isLive || connectorOf(item).problem || item.isLookedAt() ||
           focus.contains(objectPart(item.part.object));
}

QString spokenConnector(const Item& item) {
    const application::Graph& graph = *item.scene().board()->graph;
    if (connectorOf(item).problem)
        return sentenceText(graph.problems[*connectorOf(item).problem].message);
    if (!connectorOf(item).edge)
        return item.part ? edgePattern(application::EdgeType::Routes)
                               .arg(item.part.object.name, item.part.to.name)
                         : QString();
    const application::Edge& edge = graph.edges[*connectorOf(item).edge];
    const QString said =
        edgePattern(edge.type).arg(toQString(edge.from.name), toQString(edge.to.name));
    return edge.found.empty() ? said : said + ", " + sentenceText(edge.found);
}

void drawConnector(Drawing& d, const Item& item) {
    const diagram::Board& board = *item.scene().board();
    const Marks& marks = item.scene().marks();
    // Pointing at a workload or a Service picks its calls out of the others.
    const bool ofHovered =
        item.part.kind == Part::Kind::Edge && marks.hovered.kind == Part::Kind::Object &&
        (marks.hovered.object == item.part.object || marks.hovered.object == item.part.to);
    const bool focused = item.part && marks.hasKeys && marks.focused == item.part;
    if (focused)
        d.stroke(toQt(connectorOf(item).road, 8 * board.larger), d.look()(Tone::Leader, 0.3),
                 9 * board.larger);
    Drawing inner = enlarged(d, toQt(connectorOf(item).road.points.front()), board.larger);
    paintConnector(inner, board, connectorOf(item),
                   item.isSelected() || item.isHovered() || ofHovered);
}

// The branches of a trunk cover one another, and a broken one must not dash the others. The line
// itself shows that it is selected or has the focus.
Item connectorItem(const diagram::Board& board, std::size_t index) {
    const diagram::Connector& line = board.connectors[index];
    const Part part = partOf(board, line);
    diagram::Box around;
    for (const diagram::Point point : line.road.points)
        around = united(around, squareAround(point, 4));

    return {.key = "line " + keyOf(part),
            .part = part,
            .box = toQt(around),
            .level = level::chip + (line.problem || line.dashed ? 0 : 0.1) + 0.2 * layerOf(line),
            .index = index,
            .draw = drawConnector,
            .spoken = spokenConnector,
            .inFocus = isConnectorInFocus,
            .isShown = always,
            .hits = hitsConnector,
            .outline = [](const Item&, const QRectF&, double) { return QPainterPath(); },
            .beyond = toQt(grown(around, line.label ? 300 * board.larger : 0)),
            .isStop = part.kind == Part::Kind::Edge};
}

// A budget or a policy may be only a mark on its workload.
bool isNamedOn(const diagram::Board& board, const api::ObjectId& id) {
    // A name may have lost a prefix that others share.
    const auto hasName = [&](const diagram::Label& label) {
        return label.text.find(id.name.substr(id.name.rfind('-') + 1)) != std::string::npos;
    };
    return std::ranges::any_of(board.elements, [&](const diagram::Element& element) {
        return element.id.text() == id.text() && std::ranges::any_of(element.labels, hasName);
    });
}

// It stands above the workers while the story tells of an object that the board does not name.
void drawToldRecord(Drawing& d, const Item& item) {
    const cluster::RecordPicture* record = item.picture().toldRecord();
    if (!record) return;

    const api::ObjectId& id = record->id;
    const QString name =
        toQString(item.picture().isOutsideContext(id.ns) ? id.ns + '/' + id.name : id.name);
    const double line = d.look().px(12);
    const double width =
        d.width(name + toQString(id.kind), {.px = 12, .weight = semiBold}) + 2 * line;

    // Above the workers, the line of the corner buttons is free of the application.
    constexpr double cornerButtons = 14; // In font sizes.
    const QRectF road = item.scene().boxOf({.kind = Part::Kind::Network});
    QRectF room = item.scene().seen().adjusted(line, 0, -cornerButtons * line, 0);
    if (!road.isEmpty()) room.setBottom(road.y() - 2);
    const QRectF wanted(room.x(), room.bottom() - 2 * line, std::min(width, room.width()),
                        2 * line);
    drawObjectRecord(d, item.scene().placer().takeNear("told record", wanted, room), *record, name,
                     d(Tone::Ink));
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

void addView(SceneItems& items, const diagram::ApplicationLayout& application) {
    // One object may be shown several times, so keys are numbered.
    const diagram::Board& board = *application.board;
    QHash<QString, int> alike;
    const auto add = [&](Item item) {
        item.key += '#' + QString::number(alike[item.key]++);
        items.add(std::move(item));
    };
    for (std::size_t i = 0; i < board.elements.size(); ++i) add(elementItem(board, i));
    for (std::size_t i = 0; i < board.connectors.size(); ++i) add(connectorItem(board, i));
    addVisits(items);

    const cluster::RecordPicture* told = items.scene.picture().toldRecord();
    if (told && !board.isLive && !isNamedOn(board, told->id))
        items.add({.key = "told record",
                   .box = items.scene.sceneRect(),
                   .level = level::glyph,
                   .draw = drawToldRecord});
}

} // namespace maqueta::views
