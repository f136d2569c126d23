// The labelled arrow of a story's step, and the labels that a lesson puts beside parts.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/items/item.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/scene_items.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

constexpr double lineWidth = 4, headLength = 13, headWidth = 17;

void drawArrow(Drawing& d, const Item& item) {
    const diagram::Arrow& arrow = item.pose().arrow;
    if (arrow.roads.empty()) return;
    const bool missing = item.frame().step && item.frame().step->missing;
    const QColor ink = d(missing ? Tone::Failed : Tone::Ink);
    for (const diagram::Road& whole : arrow.roads) {
        const diagram::Road road = whole.upTo(arrow.drawn);
        const double length = road.length();
        if (length <= headLength) continue;
        const diagram::Road shaft = road.upTo(1 - 0.8 * headLength / length);
        const QPainterPath path = toQt(shaft, 8);
        d.record(PaintedShape::Kind::Arrow, path);
        // The rim keeps it visible on an actor, which has the same ink.
        d.stroke(path, d(Tone::Panel), lineWidth + 2.5);
        d.stroke(path, ink, lineWidth, missing ? QVector<double>{4, 8} : QVector<double>{});
        const QPointF tip = toQt(road.points.back());
        const QLineF last = QLineF(toQt(road.at(1 - 2 / length)), tip).unitVector();
        if (!missing)
            d.arrowhead(tip, {last.dx(), last.dy()}, {headLength, headWidth}, ink);
        else if (arrow.drawn >= 1) // A cross that travels would look like a message.
            d.strokeAt(toQt(shaft.points.back()), crossGlyph(7), ink, lineWidth);
    }

    for (std::size_t i = 0; i < arrow.stops.size(); ++i)
        if (arrow.drawn >= (i < arrow.rests.size() ? arrow.rests[i] : 1))
            d.dot(toQt(arrow.stops[i]), 6, d(Tone::Panel), ink, 3);
    if (arrow.drawn < 1) return;
    for (const diagram::Point at : arrow.confirmations) drawConfirmation(d, toQt(at), 9);
}

void drawArrowLabel(Drawing& d, const Item& item) {
    const diagram::Arrow& arrow = item.pose().arrow;
    const Frame& frame = item.frame();
    if (!frame.step || arrow.roads.empty() || arrow.drawn < 0.5 || frame.leadsIn()) return;

    const story::Step& step = *frame.step;
    const QString text = sentenceText(step.label);
    if (text.isEmpty()) return;
    const QColor ink = d(step.missing ? Tone::Failed : Tone::Ink);
    const Words words{
        .px = 18, .weight = semiBold, .ink = ink, .align = Qt::AlignHCenter, .above = true};
    const QSizeF size(d.width(text, words) + 22, d.look().px(18) + 10);
    const auto [left, right] = std::minmax(arrow.labelFrom.x, arrow.labelTo.x);
    double x = (left + right - size.width()) / 2;
    if (right - left < size.width() + 3 * headLength) {
        x = left - headLength - size.width();
        if (x < item.box.left()) x = right + headLength;
    }

    const QRectF wanted(QPointF(x, arrow.labelTo.y - size.height() / 2), size);
    const QRectF near =
        wanted + QMarginsF(2 * size.width(), size.height(), 2 * size.width(), size.height());
    const QRectF pill = item.scene().placer().takeNear("arrow", wanted, near & item.box);
    d.pill(pill, d(Tone::Panel), ink, 2);
    d.label(pill.center(), text, words);
}

void drawWordsOfCargo(Drawing& d, const CanvasScene& scene, QPointF at, const QString& text,
                      const QColor& fill, Tone ink) {
    const Words words{
        .px = 15, .weight = semiBold, .ink = d(ink), .align = Qt::AlignHCenter, .above = true};
    QRectF pill({}, QSizeF(d.width(text, words) + 20, std::max(28.0, d.look().px(15) + 10)));
    pill.moveCenter(at);
    pill.moveRight(std::min(pill.right(), scene.layout().bounds.right() - 2));
    pill.moveLeft(std::max(pill.left(), scene.layout().bounds.x + 2));
    d.pill(pill, fill, d(ink), 2);
    d.label(pill.center(), text, words);
}

void drawOneCargo(Drawing& d, const CanvasScene& scene, const diagram::Cargo& cargo) {
    using enum diagram::Cargo::Kind;
    const QPointF at = toQt(cargo.at);
    if (cargo.burst > 0) return drawLostMessage(d, at, cargo.burst);
    if (cargo.kind == Record) return drawCopyOfRecord(d, scene, cargo);
    if (cargo.kind == Question)
        return drawWordsOfCargo(d, scene, at, CanvasText::tr("vote for me?"), d(Tone::Panel),
                                Tone::Ink);
    if (cargo.kind == Vote)
        return drawWordsOfCargo(d, scene, at, CanvasText::tr("vote"), d(Tone::Leader), Tone::Panel);
    if (cargo.kind == WaitingWrite)
        return drawWordsOfCargo(d, scene, at, CanvasText::tr("your request waits"), d(Tone::Panel),
                                Tone::Failed);

    const story::Step& step = *scene.frame().step;
    const cluster::PodPicture* pod = scene.picture().pod(step.pod.ns, step.pod.name);
    if (cargo.kind == Label || !pod)
        return drawWordsOfCargo(d, scene, at, sentenceText(step.label), d(Tone::Panel), Tone::Ink);

    constexpr double radius = 16;
    d.dot(at, radius + 5, d(Tone::Panel), d(Tone::Ink), d.look().stroke(2.8));
    drawPod(
        d, asRecord(*pod),
        {.at = at, .radius = radius, .hue = scene.hueOf(pod->ns, pod->workload), .plain = true});
}

void drawCargo(Drawing& d, const Item& item) {
    const diagram::LeadIn& leadIn = item.pose().leadIn;

    if (const auto& ballot = leadIn.ballot) {
        const double px = d.look().px(12);
        const bool hasTwoLines = ballot->chip.h > 2 * px + 12;
        QPointF place(ballot->chip.x + (hasTwoLines ? 1.2 : 4.4) * px,
                      ballot->chip.y + (hasTwoLines ? 0.72 : 0.5) * ballot->chip.h);
        for (std::size_t i = 0; i < ballot->needed; ++i, place.rx() += 1.2 * px)
            d.dot(place, 0.45 * px, i < ballot->votes ? d(Tone::Leader) : QColor(), d(Tone::Panel),
                  1.6);
    }
    for (const diagram::Cargo& cargo : leadIn.cargo) drawOneCargo(d, item.scene(), cargo);
}

void drawLessonLabels(Drawing& d, const Item& item) {
    // Fonts have whole sizes. On a board that is zoomed out, rounding down would be too small.
    const double least = std::ceil(d.look().smallestText() / d.look().scale);
    const Words words{.px = std::max(14.0, least / d.look().lettering().factor),
                      .weight = semiBold,
                      .ink = d(Tone::Panel),
                      .align = Qt::AlignHCenter,
                      .above = true};
    int count = 0;
    for (const auto& [part, text] : item.frame().labels) {
        const QRectF its = item.scene().boxOf(part);
        if (its.isEmpty()) continue;
        QRectF pill(0, 0, d.width(text, words) + 18, d.look().px(14) + 10);
        pill.moveCenter({its.center().x(), its.bottom() + pill.height() / 2 - 3});
        if (part.kind != Part::Kind::Machine && !item.layout().grid() &&
            its.width() > 2 * pill.width())
            pill.moveBottomRight(its.bottomRight() - QPointF(8, 5));
        if (part.kind == Part::Kind::Machine && item.layout().grid())
            pill.moveBottom(its.bottom() - 2.4 * d.look().px(12));
        // A pod's name stands below it, and in the grid its neighbours stand beside it.
        if (part.object.is(api::Kind::Pod) && item.layout().grid())
            pill.moveCenter({its.center().x(), its.top() - pill.height() / 2 - 4});
        else if (part.object.is(api::Kind::Pod))
            pill.moveCenter({its.right() + 12 + pill.width() / 2, its.center().y()});

        const double reach = 2 * pill.height();
        const QRectF near = (its | pill) + QMarginsF(pill.width(), reach, 0, reach);
        pill = item.scene().placer().takeNear(QStringLiteral("label %1").arg(++count), pill,
                                              near & (item.box | item.scene().seen()));
        d.pill(pill, d(Tone::Ink), d(Tone::Panel), 1.5);
        d.label(pill.center(), text, words);
    }
}

} // namespace

// The arrow passes under the client and the load balancer. Its label lies above the faults' badges.
void addArrow(SceneItems& items) {
    items.addMotion("arrow", level::token, drawArrow);
    items.addLayer("arrow's label", level::note, drawArrowLabel);
    items.addMotion("cargo", level::note, drawCargo);
}

void addLessonLabels(SceneItems& items) {
    if (items.scene.frame().teaches) items.addLayer("labels", level::note, drawLessonLabels);
}

} // namespace maqueta::views
