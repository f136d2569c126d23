#include "views/canvas/items/fleet_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/words.h"

#include <cmath>
#include <map>

namespace maqueta::views {
namespace {

// Rectangles of one colour are drawn in one go: in a window fewer pen changes, in an SVG one path.
using Batches = std::map<QRgb, QVector<QRectF>>;

void drawBatches(QPainter& p, const Batches& batches) {
    p.setPen(Qt::NoPen);
    for (const auto& [rgb, boxes] : batches) {
        p.setBrush(QColor::fromRgba(rgb));
        p.drawRects(boxes);
    }
}

Part machinePart(const cluster::MachinePicture& machine) {
    return {.kind = Part::Kind::Machine, .machine = toQString(machine.spec.name)};
}

QColor mixed(const QColor& a, const QColor& b, double part) {
    const auto mix = [part](int x, int y) { return qRound(x + (y - x) * part); };
    return {mix(a.red(), b.red()), mix(a.green(), b.green()), mix(a.blue(), b.blue())};
}

} // namespace

void FleetItem::drawTiles(Drawing& d) {
    const Look& look = d.look();
    const cluster::Picture& picture = canvas().picture();
    Batches batches;
    for (const diagram::WorkerCard& card : canvas().layout().workers) {
        const cluster::MachinePicture& m = picture.machines[card.machine];
        if (!canvas().showsAll() && !canvas().shows(machinePart(m))) continue;
        QColor tile = look(Tone::Line);
        if (!m.on) {
            tile = look(Tone::NotReady);
        } else if (m.registered && !m.ready) {
            tile = mixed(look(Tone::NotReady), look(Tone::Panel), 0.4);
        } else if (m.registered && m.allocatableCpuMilli > 0) {
            const double heat = static_cast<double>(m.requestedCpuMilli) /
                                static_cast<double>(m.allocatableCpuMilli);
            tile = mixed(look(Tone::Line), look(Tone::Bar),
                         std::round(std::clamp(heat, 0.0, 1.0) * 16) / 16);
        }
        batches[tile.rgba()].append(toQt(card.box));
    }
    drawBatches(d.painter(), batches);
}

void FleetItem::colourPods(const Look& look) {
    const auto& pods = canvas().picture().pods;
    if (cast_ != canvas().frame().cast || theme_ != look.theme) coloured_ = {};
    cast_ = canvas().frame().cast;
    theme_ = look.theme;
    colours_.resize(pods.size());
    const std::string* workload = nullptr; // of the one before: often the same
    QRgb hue = 0;
    const auto colour = [&](std::size_t i) {
        using cluster::PodLook;
        const cluster::PodPicture& pod = pods[i];
        if (!workload || *workload != pod.workload)
            hue = workloadHue(canvas().hueOf(pod.ns, pod.workload), look.theme).rgba();
        workload = &pod.workload;
        colours_[i] = hue;
        if (pod.look == PodLook::Unknown) colours_[i] = look(Tone::InkFaint).rgba();
        if (pod.look == PodLook::Failed) colours_[i] = look(Tone::Failed).rgba();
        if (pod.look == PodLook::Terminating) colours_[i] = look(Tone::Terminating).rgba();
        if (pod.look == PodLook::Assigned || pod.look == PodLook::Starting)
            colours_[i] = look(Tone::Pending).rgba();
    };
    pods.compare(coloured_, colour);
    for (std::size_t i = coloured_.size(); i < pods.size(); ++i) colour(i);
    coloured_ = pods;
}

void FleetItem::drawCells(Drawing& d) {
    constexpr qint64 cellsOfACard = -100; // the shape's kind
    const Look& look = d.look();
    colourPods(look);
    const auto cellOf = [](const diagram::PodSlot& slot) {
        const double r = slot.radius * 0.9;
        return QRectF(slot.at.x - r, slot.at.y - r, 2 * r, 2 * r);
    };
    Batches batches;
    for (const diagram::WorkerCard& card : canvas().layout().workers) {
        if (card.pods.empty()) continue;
        if (!canvas().showsAll() &&
            !canvas().shows(machinePart(canvas().picture().machines[card.machine])))
            continue;
        if (!look.stock) {
            for (const diagram::PodSlot& slot : card.pods)
                batches[colours_[slot.pod]].append(cellOf(slot));
            continue;
        }
        // In a window the cells of a card are one shape, until one of its pods changes.
        Stock::ShapeKey key{cellsOfACard, qint64(card.pods.size() + card.podsUnseen),
                            std::llround(card.podArea.w * 64), std::llround(card.podArea.h * 64)};
        key.reserve(key.size() + qsizetype(card.pods.size()) + 4);
        for (const diagram::PodSlot& slot : card.pods) key << qint64(colours_[slot.pod]);
        const QPointF corner = toQt(card.podArea).topLeft();
        d.shape(key, corner, {QPointF(), toQt(card.podArea).size()}, [&](Drawing& inner) {
            Batches own;
            for (const diagram::PodSlot& slot : card.pods)
                own[colours_[slot.pod]].append(cellOf(slot).translated(-corner));
            drawBatches(inner.painter(), own);
        });
    }
    drawBatches(d.painter(), batches);
}

void FleetItem::draw(Drawing& d) {
    const auto& workers = canvas().layout().workers;
    if (workers.empty()) return;
    if (workers.front().look == diagram::WorkerLook::Tiles) drawTiles(d);
}

} // namespace maqueta::views
