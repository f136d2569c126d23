#include "views/canvas/application/board_painter.h"

#include "base/strings.h"
#include "views/canvas/application/figure_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/style/glyphs.h"
#include "views/style/kind_glyphs.h"
#include "views/style/texts.h"

#include <set>

namespace maqueta::views {
namespace {

using BoardForm = diagram::Element::Form;

constexpr QSizeF arrowheadSize(8, 8);
constexpr double sheetCorner = 9;

// The four radii go clockwise from the top left corner.
QPainterPath roundedBy(const QRectF& b, double first, double second, double third, double fourth) {
    QPainterPath path({b.left(), b.top() + first});
    path.quadTo(b.topLeft(), {b.left() + first, b.top()});
    path.lineTo(b.right() - second, b.top());
    path.quadTo(b.topRight(), {b.right(), b.top() + second});
    path.lineTo(b.right(), b.bottom() - third);
    path.quadTo(b.bottomRight(), {b.right() - third, b.bottom()});
    path.lineTo(b.left() + fourth, b.bottom());
    path.quadTo(b.bottomLeft(), {b.left(), b.bottom() - fourth});
    path.closeSubpath();
    return path;
}

QPainterPath signOutline(const QRectF& b, double k, bool joined) {
    const double tip = std::min(8 * k, b.width() / 2), r = std::min(5 * k, b.width() / 5),
                 low = joined ? 0 : r;
    QPainterPath path({b.left(), b.top() + r});
    path.quadTo(b.topLeft(), {b.left() + r, b.top()});
    path.lineTo(b.right() - tip, b.top());
    path.lineTo(b.right(), b.center().y());
    path.lineTo(b.right() - tip, b.bottom());
    path.lineTo(b.left() + low, b.bottom());
    path.quadTo(b.bottomLeft(), {b.left(), b.bottom() - low});
    path.closeSubpath();
    return path;
}

QPainterPath ticketOutline(const QRectF& b, double k) {
    const double r = 4.5 * k, y = b.center().y() - r;
    QPainterPath path(b.topLeft());
    path.lineTo(b.topRight());
    path.arcTo({b.right() - r, y, 2 * r, 2 * r}, 90, 180);
    path.lineTo(b.bottomRight());
    path.lineTo(b.bottomLeft());
    path.arcTo({b.left() - r, y, 2 * r, 2 * r}, 270, 180);
    path.closeSubpath();
    return path;
}

void paintDrum(Drawing& d, QPointF top, double half, double high, bool hollow) {
    drawCylinder(d, {top.x() - half, top.y(), 2 * half, high},
                 {0.6 * half, hollow ? QColor() : d(Tone::Panel), d(Tone::Line),
                  d(hollow ? Tone::InkFaint : Tone::Ink), 1.3, hollow});
}

void paintIcon(Drawing& d, const diagram::Icon& icon, const QColor& ink) {
    const QPointF at = toQt(icon.at);
    if (paintFigureSign(d, icon.sign, at, icon.tint)) return;
    if (icon.sign == "Refused") return drawNoEntry(d, at, icon.size / 2 - 0.5);
    if (icon.sign == "Badge") return d.dot(at, icon.size / 2, d(Tone::Road), d(Tone::InkSoft), 1);
    if (icon.sign == "Problem") {
        d.dot(at, icon.size / 2 - 1.2, d(Tone::Panel), d(Tone::Failed), 2);
        return d.strokeAt(at, crossGlyph(icon.size * 0.17), d(Tone::Failed), 1.9);
    }
    const double scale = icon.size / kindGlyphSide;
    d.strokeAt(at, kindGlyph(icon.sign), ink, kindGlyphPen * std::max(1.0, 0.9 / scale), scale);
}

void paintLabel(Drawing& d, const diagram::Label& label) {
    using Align = diagram::Label::Align;
    d.text(toQt(label.at), toQString(label.text),
           {.px = label.style.px,
            .weight = label.style.weight,
            .ink = inkOf(d, label.style.tint, d(label.style.soft ? Tone::InkSoft : Tone::Ink)),
            .align = label.align == Align::Left    ? Qt::AlignLeft
                     : label.align == Align::Right ? Qt::AlignRight
                                                   : Qt::AlignHCenter,
            .mono = label.style.mono});
}

void paintFence(Drawing& d, const diagram::Element& fence, const QRectF& box) {
    for (const double inset : {0.6, 3.6}) {
        const double top = fence.joined ? 0 : 14 - inset;
        d.stroke(roundedBy(box.adjusted(inset, fence.joined ? 0 : inset, -inset, -inset), top, top,
                           15 - inset, 15 - inset),
                 d(Tone::Ink), 1.15);
    }
}

bool isServiceOrIngressForm(BoardForm form) {
    return form == BoardForm::Sign || form == BoardForm::Ingress;
}

Tone bodyBorder(const diagram::Element& element, bool paper, bool hovered) {
    if (element.broken) return Tone::Failed;
    if (element.hollow) return Tone::Pending;
    if (hovered) return Tone::Ink;
    if (isServiceOrIngressForm(element.form)) return paper ? Tone::InkSoft : Tone::RoadLine;
    if (paper) return Tone::RoadLine;
    return element.form == BoardForm::Sheet ? Tone::Leader : Tone::Border;
}

Tone bodyGround(const diagram::Element& element, bool paper, bool hovered) {
    const bool tinted =
        element.form == BoardForm::Sign && (paper || element.joined || element.labels.empty());
    if (tinted) return Tone::Road;
    return hovered && element.form == BoardForm::Button ? Tone::Hover : Tone::Panel;
}

double bodyBorderWidth(const diagram::Element& element, Tone border) {
    if (element.broken) return 2.2;
    if (border == Tone::Leader || element.hollow) return 1.6;
    return isServiceOrIngressForm(element.form) ? 1.3 : 1.1;
}

// Paints the shape of an element that has a background and a border.
void paintBody(Drawing& d, const diagram::Element& element, const QRectF& box, bool paper,
               bool hovered) {
    const BoardForm form = element.form;
    const Tone border = bodyBorder(element, paper, hovered);
    const Tone ground = bodyGround(element, paper, hovered);
    const double width = bodyBorderWidth(element, border);

    constexpr qint64 ofBoard = -20; // Sets these keys apart from those of other cached shapes.
    Stock::Key key{ofBoard,
                   qint64(form),
                   qint64(border),
                   qint64(ground),
                   element.joined,
                   qRound(box.width() * 8),
                   qRound(box.height() * 8)};
    for (const double y : element.rules) key << qRound(y * 8);

    d.symbol(key, {}, box.adjusted(-2, -2, 2, 2), [&](Drawing& inner) {
        const QPainterPath outline = outlineOf(element, box);
        inner.fill(outline, inner(ground));
        for (const double y : element.rules)
            inner.stroke(polyline({{1, y}, {box.width() - 1, y}}), inner(Tone::Line), 1);
        inner.stroke(outline, inner(border), width);
        if (form != BoardForm::Sheet) return;

        QPainterPath ear =
            polyline({{box.width() - sheetCorner, 0}, {box.width() - sheetCorner, sheetCorner}});
        ear.lineTo(box.width(), sheetCorner);
        inner.stroke(ear, inner(border), 1.1);
    });
}

bool isReference(const diagram::Board& board, const diagram::Connector& connector) {
    using enum application::EdgeType;
    if (!connector.edge) return false;

    const application::EdgeType type = board.graph->edges[*connector.edge].type;
    return type == Owns || type == Refers || (type == Uses && board.isFigure);
}

QColor frameGround(const Drawing& d) {
    return mixed(d(Tone::Canvas), d(Tone::Road), 0.5);
}

// The line is left out for a short way where another one crosses it.
QPainterPath pathWithGaps(const diagram::Road& road, const std::vector<diagram::Point>& gaps) {
    constexpr double half = 4, corner = 8;
    QPainterPath path;
    diagram::Road part{{road.points.front()}};
    for (std::size_t i = 1; i < road.points.size(); ++i) {
        const diagram::Point a = road.points[i - 1], b = road.points[i];
        std::set<double> along;
        const double length = diagram::distance(a, b);
        for (const diagram::Point gap : gaps)
            if (const double at = diagram::distance(a, gap);
                at > 0 && at < length && at + diagram::distance(gap, b) < length + 0.001)
                along.insert(at);
        double drawn = 0;
        for (const double at : along) {
            part.to(diagram::between(a, b, std::max(drawn, at - half) / length));
            path.addPath(toQt(part, corner));
            drawn = std::min(length, at + half);
            part = {{diagram::between(a, b, drawn / length)}};
        }
        part.to(b);
    }
    path.addPath(toQt(part, corner));
    return path;
}

// What a dashed line shares with the others of its look, in the units of the board.
struct SharedStretches {
    std::vector<diagram::Point> corners;
    std::vector<diagram::Box> drawnEarlier;
};

SharedStretches stretchesSharedWith(const diagram::Board& board, const diagram::Connector& own) {
    SharedStretches shared;
    for (const diagram::Connector& line : board.connectors) {
        if (line.dashed != own.dashed || line.problem.has_value() != own.problem.has_value())
            continue;

        const std::vector<diagram::Point>& points = line.road.points;
        const bool isEarlier = std::less()(&line, &own) && line.tint == own.tint;
        for (std::size_t i = 1; i < points.size(); ++i) {
            const diagram::Box end = diagram::squareAround(points[i], 0.1);
            const diagram::Box stretch = united(diagram::squareAround(points[i - 1], 0.1), end);
            if (!own.road.crosses(stretch)) continue;

            if (isEarlier) shared.drawnEarlier.push_back(stretch);
            if (i + 1 < points.size() && own.road.crosses(end)) shared.corners.push_back(points[i]);
        }
    }
    return shared;
}

// Dashes lie on a grid of the board, and a stretch that lines share is drawn by the first. Corners
// and forks are solid, so that they show their direction. Returns the outline of all that.
QPainterPath dashesAlong(const diagram::Board& board, const diagram::Connector& own,
                         const diagram::Road& road, double width) {
    constexpr double period = 9, dash = 5.5, radius = 8, step = 0.5, aroundGap = 5;
    const diagram::Point origin = own.road.points.front();
    const SharedStretches shared = stretchesSharedWith(board, own);
    const auto isDrawn = [&](diagram::Point at) {
        const auto isNear = [&](const std::vector<diagram::Point>& points, double reach) {
            return std::ranges::any_of(points, [&](diagram::Point point) {
                return std::abs(point.x - at.x) < reach && distance(point, at) < reach;
            });
        };
        const auto covers = [&](const diagram::Box& stretch) { return stretch.contains(at); };
        const bool inDash = distance(at, origin) < dash / 2 ||
                            std::abs(std::remainder(at.x + at.y, period)) <= dash / 2;
        return ((inDash && std::ranges::none_of(shared.drawnEarlier, covers)) ||
                isNear(shared.corners, radius)) &&
               !isNear(own.gaps, aroundGap);
    };

    QPainterPath dashes;
    bool isDown = false;
    const QPolygonF flat = toQt(road, radius).toSubpathPolygons().value(0);
    for (qsizetype i = 1; i < flat.size(); ++i) {
        const QLineF straight(flat[i - 1], flat[i]);
        const int steps = std::max(1, int(straight.length() / step));
        for (int each = 0; each <= steps; ++each) {
            const QPointF at = straight.pointAt(double(each) / steps);
            const bool wasDown =
                std::exchange(isDown, isDrawn(origin + diagram::Point{at.x(), at.y()}));
            if (isDown && !wasDown) dashes.moveTo(at);
            if (wasDown && (!isDown || each == steps)) dashes.lineTo(at);
        }
    }
    QPainterPathStroker stroker(QPen(Qt::black, width, Qt::SolidLine, Qt::FlatCap));
    return stroker.createStroke(dashes);
}

} // namespace

QPainterPath outlineOf(const diagram::Element& element, const QRectF& box, double larger) {
    const auto rounded = [&](double top, double bottom) {
        const double most = std::min(box.width(), box.height()) / 2;
        top = std::min(top * larger, most);
        bottom = std::min(bottom * larger, most);
        return roundedBy(box, top, top, bottom, bottom);
    };
    QPainterPath path;
    switch (element.form) {
    case BoardForm::Sign: return signOutline(box, larger, element.joined);
    case BoardForm::Claim: return ticketOutline(box, larger);
    case BoardForm::Card: return rounded(element.joined ? 0 : 11, 11);
    case BoardForm::Ingress: return rounded(28, 0);
    case BoardForm::Frame:
    case BoardForm::Fence: return rounded(element.joined ? 0 : 15, 15);
    case BoardForm::Pod: return hexagon(box.center(), box.height() / 2 + 1.5 * larger);
    case BoardForm::Visitors:
        path.addRoundedRect(box, box.height() / 2, box.height() / 2);
        return path;
    case BoardForm::Sheet:
        path.addPolygon(QPolygonF({box.topLeft(), box.topRight() - QPointF(sheetCorner * larger, 0),
                                   box.topRight() + QPointF(0, sheetCorner * larger),
                                   box.bottomRight(), box.bottomLeft()}));
        path.closeSubpath();
        return path;
    default: return rounded(8, 8);
    }
}

namespace {

struct ConnectorPen {
    QColor ink;
    double width = 0;
};

ConnectorPen connectorPen(Drawing& d, const diagram::Board& board,
                          const diagram::Connector& connector, bool marked) {
    const BoardForm from = board.elements[connector.from].form;
    const BoardForm to = board.elements[connector.to].form;
    const bool uses = to == BoardForm::Sheet || to == BoardForm::Claim || to == BoardForm::Volume ||
                      isReference(board, connector);
    const bool selects = from == BoardForm::Sign && !board.onPaper;

    ConnectorPen pen{d(Tone::InkSoft), connector.problem ? 1.9 : 1.6};
    if (uses)
        pen = {d(Tone::RoadLine), 1.3};
    else if (selects)
        pen = {d(Tone::Ink), 1.9};

    pen.ink = inkOf(d, connector.tint, pen.ink);
    if (connector.tint == diagram::Tint::Faint && board.isFigure) pen.ink = d(Tone::Border);
    if (marked) pen = {d(Tone::Ink), pen.width + 1.2};
    if (connector.problem) pen.ink = d(Tone::Failed);
    return pen;
}

void paintShape(Drawing& d, const diagram::Board& board, const diagram::Element& element,
                const QRectF& box, bool hovered) {
    const bool paper = board.onPaper;
    switch (element.form) {
    case BoardForm::Frame:
        d.fill(outlineOf(element, box), frameGround(d));
        d.stroke(outlineOf(element, box), d.look()(hovered ? Tone::InkFaint : Tone::Border, 0.7),
                 1);
        break;
    case BoardForm::Fence: paintFence(d, element, box); break;
    case BoardForm::Gate: {
        const bool framed = element.unit && !board.units[*element.unit].group.empty();
        d.box(box.adjusted(0, 1, 0, -1.5), 0, framed ? frameGround(d) : d(Tone::Canvas));
        for (const double x : {box.left(), box.right()})
            d.stroke(polyline({{x, 0}, {x, box.height() - 1}}), d(Tone::Ink), 1.6);
        break;
    }
    case BoardForm::Volume: // Its icon is the drum.
        paintDrum(d, {element.icons.front().at.x, 1}, element.icons.front().size / 2, 24,
                  element.hollow);
        break;
    case BoardForm::Pod: {
        const double r = box.height() / 2;
        const bool disk = cluster::hasOrdinals(element.detail) && !element.hollow;
        if (disk) paintDrum(d, box.center() + QPointF(0, r * 0.2), r, r * 1.05, false);
        paintPlainPod(d, box.center() - QPointF(0, disk ? r * 0.3 : 0), disk ? r * 0.9 : r,
                      {.hue = element.hue, .hollow = element.hollow});
        break;
    }
    case BoardForm::Line:
    case BoardForm::Dangling:
        if (hovered) d.box(box, 5, d.look()(Tone::Ink, 0.07));
        break;
    case BoardForm::Remark: break;
    case BoardForm::Visitors:
        if (paper) break;
        [[fallthrough]];
    default: paintBody(d, element, box, paper, hovered);
    }
    if (element.share)
        drawQuotaBar(d, {box.right() - diagram::quotaBarWidth, 7, diagram::quotaBarWidth, 8},
                     *element.share);
}

} // namespace

void paintElement(Drawing& d, const diagram::Board& board, const diagram::Element& element,
                  bool hovered) {
    if (element.form == BoardForm::Button && !d.look().controls) return;
    const QRectF box(0, 0, element.box.w / board.larger, element.box.h / board.larger);
    const bool paper = board.onPaper;
    if (board.isFigure)
        paintFigureShape(d, element, box);
    else
        paintShape(d, board, element, box, hovered);
    for (const diagram::Icon& icon : element.icons)
        if (element.form != BoardForm::Volume)
            paintIcon(d, icon,
                      d(paper && icon.sign != "Hint" &&
                                (!board.isFigure || icon.sign != "PersistentVolumeClaim")
                            ? Tone::Ink
                            : Tone::InkSoft));
    for (const diagram::Label& label : element.labels) paintLabel(d, label);
}

void paintConnector(Drawing& d, const diagram::Board& board, const diagram::Connector& connector,
                    bool marked) {
    const auto local = [&](diagram::Point p) {
        return (p - connector.road.points.front()) * (1 / board.larger);
    };
    diagram::Road road;
    for (const diagram::Point point : connector.road.points) road.to(local(point));
    if (road.points.size() < 2) return;
    std::vector<diagram::Point> gaps;
    for (const diagram::Point gap : connector.gaps) gaps.push_back(local(gap));

    const diagram::Point tip = road.points.back();
    const diagram::Point last = road.points[road.points.size() - 2];
    const double length = diagram::distance(tip, last);
    const diagram::Point way = (tip - last) * (1 / length);
    const bool dangles = board.elements[connector.to].form == BoardForm::Dangling;
    if (!dangles) road.points.back() = tip - way * std::min(length, arrowheadSize.width() - 2);

    const auto [ink, width] = connectorPen(d, board, connector, marked);
    const bool dashed = connector.problem || connector.dashed;
    if (dashed && board.onPaper)
        d.fill(dashesAlong(board, connector, road, width), ink);
    else
        d.stroke(pathWithGaps(road, gaps), ink, width,
                 dashed ? QVector<double>{5, 4} : QVector<double>());

    if ((connector.problem || connector.fails) && !dangles)
        drawNoEntry(d, toQt(tip - way * 5), 8.5);
    else if (!dangles)
        d.arrowhead(toQt(tip), toQt(way), arrowheadSize, ink);
    if (connector.label) paintLabel(d, *connector.label);
}

int layerOf(const diagram::Connector& line) {
    return line.tint == diagram::Tint::Faint ? 0 : line.tint == diagram::Tint::Failed ? 2 : 1;
}

void paintBoard(Drawing& d, const diagram::Board& board) {
    const auto paintElements = [&](bool onTop) {
        for (const diagram::Element& element : board.elements) {
            Drawing inner = d.within(toQt(element.box.corner()), 1, d.look());
            if (!element.folded && element.isOnTop == onTop)
                paintElement(inner, board, element, false);
        }
    };

    paintElements(false);
    for (const int layer : {0, 1, 2})
        for (const diagram::Connector& line : board.connectors) {
            Drawing inner = d.within(toQt(line.road.points.front()), 1, d.look());
            if (layerOf(line) == layer) paintConnector(inner, board, line, false);
        }
    paintElements(true);
}

std::vector<std::string> signsOn(const diagram::Board& board) {
    std::set<std::string> found;
    for (const diagram::Element& element : board.elements) {
        if (element.form == BoardForm::Sign) found.insert("Service");
        if (element.form == BoardForm::Pod && !element.folded)
            found.insert(element.hollow ? "UnreadyPod" : "Pod");
        for (const diagram::Icon& icon : element.icons) found.insert(icon.sign);
    }

    for (const diagram::Connector& connector : board.connectors)
        if (connector.dashed && connector.edge)
            found.insert("Guess");
        else if (board.onPaper && connector.edge &&
                 board.graph->edges[*connector.edge].type == application::EdgeType::Calls)
            found.insert("Call");
        else if (isReference(board, connector))
            found.insert("Reference");

    // The order of the legend. Ingresses, visitors and namespaces are labelled on the board, and
    // need no entry.
    std::vector<std::string> signs;
    for (const char* sign : {"Service",
                             "Pod",
                             "UnreadyPod",
                             "Call",
                             "Guess",
                             "Reference",
                             "Badge",
                             "Hint",
                             "Problem",
                             "Refused",
                             "NetworkPolicy",
                             "ConfigMap",
                             "Secret",
                             "PersistentVolumeClaim",
                             "HorizontalPodAutoscaler",
                             "PodDisruptionBudget",
                             "CronJob",
                             "ResourceQuota",
                             "PersistentVolume",
                             "ServiceAccount",
                             "RoleBinding",
                             "Role",
                             "ClusterRoleBinding",
                             "ClusterRole"})
        if (found.contains(sign)) signs.emplace_back(sign);
    return signs;
}

void paintSign(Drawing& d, std::string_view sign, QPointF middle) {
    const QColor ink = d(Tone::InkSoft);
    if (sign == "Service") {
        const QPainterPath outline =
            signOutline(QRectF(-13, -7, 26, 14).translated(middle), 0.6, false);
        d.fill(outline, d(Tone::Road));
        d.stroke(outline, ink, 1.1);
    } else if (sign == "Pod") {
        d.fill(hexagon(middle, 8), ink);
    } else if (sign == "UnreadyPod") {
        d.stroke(hexagon(middle, 7.4), ink, 1.3);
    } else if (base::isListed(sign, "Call Guess Reference")) {
        const QColor line = sign == "Reference" ? d(Tone::RoadLine) : ink;
        d.stroke(polyline({middle - QPointF(12, 0), middle + QPointF(7, 0)}), line,
                 sign == "Reference" ? 1.3 : 1.6,
                 sign == "Guess" ? QVector<double>{4, 3} : QVector<double>());
        d.arrowhead(middle + QPointF(13, 0), {1, 0}, arrowheadSize, line);
    } else {
        paintIcon(d, {std::string(sign), {middle.x(), middle.y()}, sign == "Problem" ? 18.0 : 16.0},
                  d(d.look().paper && sign == "PersistentVolumeClaim" ? Tone::InkSoft : Tone::Ink));
    }
}

} // namespace maqueta::views
