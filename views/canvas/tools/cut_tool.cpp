#include "views/canvas/tools/cut_tool.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QAbstractButton>
#include <QMouseEvent>
#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double arrowReach = 22;
constexpr double barHeight = 44;
constexpr double buttonHeight = 32;

QPainterPath arrow(QPointF from, QPointF to) {
    const double way = to.x() > from.x() ? 1 : -1;
    return polylines({{from, to}, {to + QPointF(-7 * way, -6), to, to + QPointF(-7 * way, 6)}});
}

} // namespace

QVector<CutTool::Stop> CutTool::stops() const {
    QVector<Stop> out;
    const auto add = [&](std::uint32_t machine, const diagram::Road& cable, double fallback) {
        const auto& shown = scene().picture().machines[machine];
        if (!shown.exists) return; // a Node object alone has no side
        out.append(
            {toQString(shown.spec.name), cable.points.empty() ? fallback : cable.points.back().x});
    };
    const diagram::Layout& layout = scene().layout();
    for (const auto& card : layout.controlPlanes())
        add(card.machine, card.cable, card.box.centre().x);
    // In the grid, the line runs between two columns.
    for (const auto& card : layout.workers)
        add(card.machine, layout.grid() ? diagram::Road() : card.cable, card.box.centre().x);
    if (const diagram::WorkloadsLayout* grid = layout.grid())
        for (std::size_t i = 0; i < grid->tiles.size(); ++i)
            if (!layout.worker(grid->tiles[i].machine))
                add(grid->tiles[i].machine, {},
                    grid->zones.zones[grid->zones.zoneOf[i]].box.centre().x);
    if (const auto* plane = layout.as<diagram::ControlPlaneLayout>();
        plane && plane->loadBalancerMachine >= 0)
        add(static_cast<std::uint32_t>(plane->loadBalancerMachine), {},
            plane->loadBalancer.centre().x);
    std::ranges::sort(out, {}, [](const Stop& stop) { return std::tie(stop.x, stop.machine); });
    return out;
}

// Between every two cables that are not in line.
QVector<double> CutTool::places() const {
    const QVector<Stop> cables = stops();
    QVector<double> out;
    for (qsizetype i = 1; i < cables.size(); ++i)
        if (cables[i].x - cables[i - 1].x > 1) out.append((cables[i].x + cables[i - 1].x) / 2);
    if (out.isEmpty()) out.append(scene().layout().network.centre().x);
    return out;
}

double CutTool::snapped(double x) const {
    return std::ranges::min(places(), {}, [x](double place) { return std::abs(place - x); });
}

// The diagram's buttons are widgets, and would take the clicks on the bar that covers them.
void CutTool::setActive(bool active) {
    active_ = active;
    for (QAbstractButton* button : view().viewport()->findChildren<QAbstractButton*>())
        button->setAttribute(Qt::WA_TransparentForMouseEvents, active);
}

void CutTool::begin(double x, const QStringList& oneSide) {
    raise();
    setActive(true);
    direction_ = Direction::Both;
    moveLine(x);
    if (!oneSide.isEmpty()) sideA_ = {oneSide.cbegin(), oneSide.cend()};
    scene().update();
}

void CutTool::finish(bool apply) {
    if (apply && !complete()) return;
    setActive(false);
    scene().update();
    const bool fromB = direction_ == Direction::FromB;
    if (apply) Q_EMIT view().cutWanted(side(!fromB), side(fromB), direction_ != Direction::Both);
}

bool CutTool::press(const QMouseEvent& event) {
    if (!active_) return false;
    const QPoint at = event.pos();
    const QPointF point = view().mapToScene(at),
                  arrows(snapped(x_), scene().layout().network.centre().y);
    const Part part = view().partAt(at);
    if (apply_.contains(at) || cancel_.contains(at))
        finish(apply_.contains(at));
    else if (turn_.contains(at) || QLineF(point, arrows).length() <= arrowReach + 4)
        turn();
    else if (part.kind == Part::Kind::Network)
        moveLine(point.x());
    else
        toggle(part.machine);
    scene().update();
    return true;
}

bool CutTool::key(const QKeyEvent& event) {
    if (!active_) return false;
    switch (event.key()) {
    case Qt::Key_Left: stepLine(-1); break;
    case Qt::Key_Right: stepLine(1); break;
    case Qt::Key_O: turn(); break;
    case Qt::Key_S: toggle(view().current().machine); break;
    case Qt::Key_Return:
    case Qt::Key_Enter: finish(true); break;
    case Qt::Key_Escape: finish(false); break;
    default: return false;
    }
    scene().update();
    return true;
}

// Tooltips would tell what a click usually does, and the keys of a cut are shortcuts of the window.
bool CutTool::eventFilter(QObject*, QEvent* event) {
    if (!active_) return false;
    if (event->type() != QEvent::ShortcutOverride) return event->type() == QEvent::ToolTip;
    const QList<int> own{Qt::Key_Left, Qt::Key_Right, Qt::Key_O, Qt::Key_S, Qt::Key_Escape};
    event->setAccepted(own.contains(static_cast<QKeyEvent*>(event)->key()));
    return event->isAccepted();
}

void CutTool::moveLine(double x) {
    x_ = snapped(x);
    sideA_.clear();
    for (const Stop& stop : stops())
        if (stop.x < x_) sideA_.insert(stop.machine);
}

void CutTool::stepLine(int by) {
    const QVector<double> all = places();
    const qsizetype now = all.indexOf(snapped(x_));
    moveLine(all[std::clamp<qsizetype>(now + by, 0, all.size() - 1)]);
}

void CutTool::toggle(const QString& machine) {
    if (!sideA_.remove(machine)) sideA_.insert(machine);
}

void CutTool::turn() {
    direction_ = static_cast<Direction>((static_cast<int>(direction_) + 1) % 3);
}

QStringList CutTool::side(bool a) const {
    QStringList out;
    for (const Stop& stop : stops())
        if (sideA_.contains(stop.machine) == a) out.append(stop.machine);
    // You stay with the load balancer, so that kubectl shows what the cluster makes of the cut.
    const auto* plane = scene().layout().as<diagram::ControlPlaneLayout>();
    const auto nameOf = [&](std::int32_t machine) {
        return toQString(scene().picture().machineAt(machine)->spec.name);
    };
    if (plane && plane->clientMachine >= 0 && plane->loadBalancerMachine >= 0 &&
        out.contains(nameOf(plane->loadBalancerMachine)))
        out.append(nameOf(plane->clientMachine));
    return out;
}

void CutTool::drawLine(Drawing& d, double x) const {
    const QRectF road = toQt(scene().layout().network);
    QPainterPath line(QPointF(x, road.top() - 16));
    constexpr double pitch = 12;
    for (int bend = 0; pitch * bend < road.height() + 20; ++bend)
        line.lineTo(x + (bend % 2 == 0 ? 6 : -6), road.top() - 4 + pitch * bend);
    line.lineTo(x, road.bottom() + 20);
    d.stroke(line, d(Tone::Canvas), 8);
    d.stroke(line, d(Tone::Partitioned), d.look().stroke(3.4));
}

void CutTool::drawScene(Drawing& d) const {
    if (!active_) return;
    const auto& machines = scene().picture().machines;
    for (std::uint32_t i = 0; i < machines.size(); ++i) {
        const auto role = machines[i].spec.role;
        const QRectF box = toQt(scene().layout().boxOf(i));
        if (role == cluster::Role::Client || !machines[i].exists || box.isEmpty()) continue;
        const bool a = sideA_.contains(toQString(machines[i].spec.name));
        const Tone tone = sideTone(a);
        d.box(box, 12, d.look()(tone, 0.14), d(tone), d.look().stroke(2.4));
        if (box.width() < 90) continue;
        // On the card's edge, where no words are.
        const QRectF sign(box.x() + 12, box.bottom() - 11, 28, 22);
        d.pill(sign, d(Tone::Panel), d(tone), 1.8);
        d.label(sign.center(), a ? QStringLiteral("A") : QStringLiteral("B"),
                {.px = 12,
                 .weight = semiBold,
                 .ink = d(Tone::Ink),
                 .align = Qt::AlignHCenter,
                 .above = true});
    }
    // The cables may have moved since the line was put between them.
    const QPointF at(snapped(x_), scene().layout().network.centre().y);
    drawLine(d, at.x());
    d.dot(at, arrowReach, d(Tone::Panel), d(Tone::Partitioned), d.look().stroke(2));
    const QPointF left = at - QPointF(13, 0), right = at + QPointF(13, 0);
    const QColor ink = d(Tone::Ink);
    if (direction_ != Direction::FromB)
        d.stroke(arrow(left + QPointF(0, -5), right + QPointF(0, -5)), ink, 2);
    if (direction_ != Direction::FromA)
        d.stroke(arrow(right + QPointF(0, 5), left + QPointF(0, 5)), ink, 2);
}

void CutTool::drawView(Drawing& d) const {
    if (!active_) return;
    const Words words{.px = 13, .ink = d(Tone::Canvas), .above = true};
    const Words strong{.px = 13, .weight = semiBold, .ink = d(Tone::Canvas), .above = true};
    const QString cut = direction_ == Direction::FromA   ? DropText::tr("Cut from A to B (Enter)")
                        : direction_ == Direction::FromB ? DropText::tr("Cut from B to A (Enter)")
                                                         : DropText::tr("Cut (Enter)");
    const QString labels[] = {DropText::tr("One way or both (O)"), cut,
                              DropText::tr("Leave (Esc)")};
    QRectF* const boxes[] = {&turn_, &apply_, &cancel_};
    double w = 28;
    for (const QString& label : labels) w += d.width(label, strong) + 32;

    const diagram::WorkloadsLayout* grid = scene().layout().grid();
    QString state = grid && !grid->controlPlane ? DropText::tr("Both sides keep the control plane.")
                                                : DropText::tr("Nothing is cut yet.");
    if (!complete()) state = DropText::tr("One side is empty.");
    const QString says = d.firstThatFits(
        {state + ' ' + DropText::tr("Click a machine to change its side (Tab, S)."), state}, words,
        view().viewport()->width() - w - 8);
    w += d.width(says, words);

    // The grid has the workers' names at its top.
    const double top = grid ? view().viewport()->height() - 2 * barHeight - 10 : 10;
    const QRectF bar((view().viewport()->width() - w) / 2, top, w, barHeight);
    d.box(bar, 10, d(Tone::Ink));
    double x = bar.x() + 14;
    x += d.text({x, bar.center().y() + 13 * 0.36}, says, words) + 8;
    for (std::size_t i = 0; i < 3; ++i) {
        const double width = d.width(labels[i], strong) + 24;
        *boxes[i] = {x, bar.center().y() - buttonHeight / 2, width, buttonHeight};
        d.box(*boxes[i], 8, {}, d(Tone::Canvas), 1);
        d.text({x + 12, bar.center().y() + 13 * 0.36}, labels[i], strong);
        x += width + 8;
    }
}

} // namespace maqueta::views
