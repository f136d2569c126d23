#include "views/canvas/items/motion.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/ground.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/pods/pod_item.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <set>

namespace maqueta::views {
namespace {

// A named wait at the foot of its machine's card.
struct RingPill {
    const diagram::Ring* ring = nullptr;
    QRectF box;
    QString text;
};

Words ringWords(const Look& look) {
    return {.px = 12, .weight = semiBold, .ink = look(Tone::Ink), .above = true};
}

// A machine shows all its labels only while the pointer is on it.
bool saysAll(const CanvasScene& canvas, std::uint32_t machine) {
    return canvas.marks().hovered.machine ==
           toQString(canvas.picture().machines[machine].spec.name);
}

bool endsFirst(const diagram::Ring& ring, const std::vector<diagram::Ring>& all) {
    return std::ranges::none_of(all, [&](const diagram::Ring& other) {
        return other.machine == ring.machine && other.remaining < ring.remaining;
    });
}

QRectF wantedPlaceOfWait(const Drawing& d, const CanvasScene& canvas, std::uint32_t machine,
                         const QString& text) {
    constexpr double overlap = 5, aroundText = 38;
    const QRectF card = toQt(canvas.layout().boxOf(machine));
    const double w = d.width(withWideDigits(text), ringWords(d.look())) + aroundText;
    QRectF wanted(std::max(card.right() - 10 - w, card.center().x() - w / 2),
                  card.bottom() - overlap, w, std::max(23.0, d.look().px(12) + 9));

    // In Traffic a machine without power has no rules, which leaves their line free.
    if (const diagram::WorkerCard* node = canvas.layout().worker(machine);
        node && !node->proxy.empty() && !canvas.picture().machines[machine].on)
        wanted.moveBottom(node->proxy.bottom());
    return wanted;
}

// Only the time is left where the words find no room.
RingPill placeWait(const Drawing& d, const CanvasScene& canvas, const diagram::Ring& ring) {
    QStringList ways{ringText(ring)};
    if (ring.kind == diagram::Wait::Kind::NodeGrace && !saysAll(canvas, ring.machine))
        ways.prepend(CanvasText::tr("silent") + " · " + ways.first());

    const QString name = QStringLiteral("wait %1 %2 ").arg(ring.machine).arg(int(ring.kind));
    const QRectF shortest = wantedPlaceOfWait(d, canvas, ring.machine, ringTime(ring));
    const QRectF near = toQt(canvas.layout().boxOf(ring.machine)) +
                        QMarginsF(6, shortest.height(), 6, shortest.height());
    for (const QString& text : std::as_const(ways)) {
        const QRectF wanted = wantedPlaceOfWait(d, canvas, ring.machine, text);
        if (wanted.width() > near.width()) continue;
        if (const QRectF box = canvas.placer().takeFreeNear(name + text, wanted, near);
            !box.isNull())
            return {&ring, box, text};
    }
    return {&ring, canvas.placer().takeNear(name, shortest, near), ringTime(ring)};
}

std::vector<RingPill> ringPills(const Drawing& d, const CanvasScene& canvas) {
    if (shownChoice(canvas)) return {}; // A machine has room for a reason or a countdown.

    const diagram::Layout& layout = canvas.layout();
    std::set<std::pair<std::uint32_t, diagram::Wait::Kind>> said; // two Leases, one wait
    std::vector<RingPill> pills;
    for (const diagram::Ring& ring : canvas.pose().rings) {
        const bool isTile = layout.fleet && layout.worker(ring.machine);
        const diagram::WorkerCard* card = layout.worker(ring.machine);
        const bool hasOwnPlace = layout.grid() && (!card || !card->load.empty());
        if (isTile || hasOwnPlace || layout.boxOf(ring.machine).empty()) continue;
        if (!saysAll(canvas, ring.machine) && !endsFirst(ring, canvas.pose().rings)) continue;
        if (said.insert({ring.machine, ring.kind}).second)
            pills.push_back(placeWait(d, canvas, ring));
    }
    return pills;
}

bool meets(const QRectF& box, const QVector<QRectF>& others) {
    return std::ranges::any_of(others, [&](const QRectF& other) { return other.intersects(box); });
}

bool isOnArrow(const QRectF& box, const diagram::Arrow& arrow) {
    constexpr double halfWidth = 4;
    for (const diagram::Road& road : arrow.roads)
        for (std::size_t i = 1; i < road.points.size(); ++i)
            if (box.intersects(
                    toQt(grown(boxBetween(road.points[i - 1], road.points[i]), halfWidth))))
                return true;
    return false;
}

constexpr double diamondHalf = 9; // of the sign of missed heartbeats

} // namespace

const diagram::ControlPlaneCard* TokensItem::cardAt(QPointF at) const {
    for (const diagram::ControlPlaneCard& card : canvas().layout().controlPlanes())
        if (toQt(card.box).contains(at)) return &card;
    return nullptr;
}

// Where a label of that size may stand: beside its token, above or below it; on a card also where
// the chip to the left ends, and beside the card's name.
QVector<QRectF> TokensItem::placesFor(QPointF at, QSizeF size) const {
    const double w = size.width(), h = size.height();
    const QPointF aside(14 + w / 2, 0), away(0, 13 + h / 2), row(0, h + 3);
    QVector<QPointF> middles{at - aside, at + aside, at - away, at + away};
    if (const auto* card = cardAt(at)) {
        constexpr double fromEdge = 4;
        for (const diagram::Box& chip : card->chips)
            if (const QRectF b = toQt(chip); !b.isEmpty() && b.right() < at.x() + 14)
                for (const double y : {b.top() + h / 2 + 2, b.center().y(), b.bottom() - h / 2 - 2})
                    if (std::abs(y - at.y()) < 2 * h)
                        middles.append({b.right() - fromEdge - w / 2, y});
        std::stable_sort(middles.begin() + 4, middles.end(), [&](QPointF a, QPointF b) {
            return std::abs(a.y() - at.y()) < std::abs(b.y() - at.y());
        });
        middles.append({at.x(), card->box.y + 18});
    } else {
        for (const double side : {-1.0, 1.0})
            middles << at + side * aside - row << at + side * aside + row;
    }
    QVector<QRectF> places;
    for (const QPointF middle : middles)
        places.append(QRectF(middle - QPointF(w / 2, h / 2), size));
    return places;
}

// Where it covers no word, no other label and, if possible, no token of this picture. Where
// everything is full it is left out: a token that stands for several looks like it.
void TokensItem::drawLabel(Drawing& d, QPointF at, const QString& text) {
    const Look& look = d.look();
    const Words words{.px = 12,
                      .weight = semiBold,
                      .ink = look(Tone::Ink),
                      .align = Qt::AlignHCenter,
                      .above = true};
    const QSizeF size(d.width(text, words) + 16, std::max(20.0, look.px(12) + 8));
    const QVector<QRectF> places = placesFor(at, size);
    const QRectF* best = nullptr;
    for (const bool apart : {true, false})
        for (const QRectF& pill : places)
            if (!best && isFree(pill) && !(apart && onOther(at, pill))) best = &pill;
    if (!best) return;
    d.pill(*best, look(Tone::Panel), look(Tone::Border));
    d.label(best->center(), text, words);
    canvas().placer().take(*best);
}

// How many it stands for, right or left of it, where that covers no other word.
void TokensItem::drawCount(Drawing& d, QPointF at, const QString& text, double scale) {
    const Look& look = d.look();
    const Words words = ringWords(look);
    const double w = d.width(text, words);
    const double h = look.px(12);
    for (const bool apart : {true, false})
        for (const double left : {at.x() + 13 * scale, at.x() - 13 * scale - w}) {
            const QRectF place(left, at.y() - h / 2, w, h);
            if (!isFree(place) || (apart && onOther(at, place))) continue;
            // It has a ground of its own, because it travels along the lines of roads.
            d.pill(place.adjusted(-3, -1, 3, 1), look(Tone::Panel), look(Tone::Line));
            d.text({left, at.y() + h * 0.36}, text, words);
            canvas().placer().take(place.adjusted(-3, -2, 3, 2));
            return;
        }
}

bool TokensItem::onOther(QPointF own, const QRectF& place) const {
    return std::ranges::any_of(tokens_, [&](const QRectF& token) {
        return token.center() != own && token.intersects(place);
    });
}

bool TokensItem::isFree(const QRectF& place) const {
    const diagram::Layout& layout = canvas().layout();
    const auto across = [&](const diagram::Box& box) { // its edge
        return toQt(box).intersects(place) && !toQt(box).contains(place);
    };
    for (const diagram::ControlPlaneCard& card : layout.controlPlanes())
        if (across(card.box) || std::ranges::any_of(card.chips, across)) return false;
    if (layout.tray() && toQt(layout.tray()->box).intersects(place)) return false;
    if (isOnArrow(place, canvas().pose().arrow)) return false;
    return std::ranges::none_of(
               layout.workers, [&](const diagram::WorkerCard& card) { return across(card.box); }) &&
           box().contains(place) && canvas().placer().isFree(place.adjusted(-3, 0, 3, 0));
}

void TokensItem::drawToken(Drawing& d, const diagram::Token& token) {
    const Look& look = d.look();
    const QPointF at = toQt(token.at);
    QPainter& p = d.painter();
    // While a beat is told, what goes on all the time stays behind it.
    const double quiet = canvas().frame().focus.isEmpty() ? 0.85 : 0.35;
    p.setOpacity(token.opacity * (token.quiet ? quiet : 1));
    if (token.burst > 0) return drawLostMessage(d, at, token.burst);
    const double size = look.presenting ? 1.4 : 1;
    const double scale = (!token.quiet ? 1 : cardAt(at) ? 0.55 : 0.75) * size;
    drawMessage(d, at, {token.kind, scale, token.count > 1, token.dashed});
    p.setOpacity(1);
}

void TokensItem::drawMissed(Drawing& d, const diagram::MissedHeartbeats& missed, QPointF at) {
    d.painter().setOpacity(missed.opacity);
    drawMissedHeartbeat(d, at, d.look().presenting ? 1.4 : 1);
    d.painter().setOpacity(1);
    tokens_.append(
        QRectF(at - QPointF(diamondHalf, diamondHalf), 2 * QSizeF(diamondHalf, diamondHalf)));
}

// Its name or its number, above all tokens.
void TokensItem::drawWords(Drawing& d, const diagram::Token& token) {
    if (token.burst > 0 || d.look().detail() == Detail::Small) return;
    if (token.quiet && !canvas().frame().focus.isEmpty()) return;
    const QPointF at = toQt(token.at);
    const bool card = cardAt(at) != nullptr;
    const double size = d.look().presenting ? 1.4 : 1;
    d.painter().setOpacity(token.opacity);
    const QString count = QStringLiteral("×%1").arg(token.count);
    if (token.count > 1 && !card)
        drawCount(d, at, count, token.quiet ? 0.75 * size : size);
    else if (token.count > 1 && !token.quiet)
        drawLabel(d, at, count);
    else if (*token.label)
        drawLabel(d, at, labelText(token.label));
}

void TokensItem::draw(Drawing& d) {
    const diagram::Pose& pose = canvas().pose();
    tokens_.clear();
    ringPills(d, canvas()); // They get their places before any label of a message.
    const QVector<QRectF> badges = badgesOf(canvas());
    for (const diagram::Token& token : pose.tokens) {
        drawToken(d, token);
        const double r = token.quiet ? 6 : 9;
        tokens_.append(QRectF(token.at.x - r, token.at.y - r, 2 * r, 2 * r));
    }
    QVector<QPointF> signs;
    for (const diagram::MissedHeartbeats& missed : pose.missed) {
        signs.append(missedPlace(canvas(), missed, badges));
        drawMissed(d, missed, signs.last());
    }
    if (d.look().detail() != Detail::Small)
        for (std::size_t i = 0; i < pose.missed.size(); ++i) {
            if (!saysAll(canvas(), pose.missed[i].machine)) continue;
            d.painter().setOpacity(pose.missed[i].opacity);
            drawLabel(d, signs[static_cast<qsizetype>(i)], missedText(pose.missed[i].count));
        }
    // Names first: a number finds its place beside them.
    for (const bool named : {true, false})
        for (const diagram::Token& token : pose.tokens)
            if ((token.count == 1) == named) drawWords(d, token);
    d.painter().setOpacity(1);
}

// Pods from the tray to their slots, photos to where they restore.
void GlyphsItem::drawFlights(Drawing& d) {
    const diagram::Pose& pose = canvas().pose();
    for (const diagram::PodFlight& flight : pose.pods) {
        const cluster::PodPicture& pod = canvas().picture().pods[flight.pod];
        drawPod(d, pod,
                {.at = toQt(flight.at),
                 .radius = flight.radius,
                 .hue = canvas().hueOf(pod.ns, pod.workload),
                 .plain = true});
    }
    for (const diagram::PhotoFlight& photo : pose.photos) {
        const QPointF at = toQt(photo.at);
        const QRectF box(at.x() - 45 * photo.scale, at.y() - 14 * photo.scale, 90 * photo.scale,
                         28 * photo.scale);
        d.box(box, 6, d(Tone::Canvas), d(Tone::Ink), 1.6);
        d.strokeAt(at, cameraGlyph(), d(Tone::InkSoft), 1.8, photo.scale);
    }
}

void GlyphsItem::drawRings(Drawing& d) {
    const Look& look = d.look();
    for (const RingPill& pill : ringPills(d, canvas())) {
        d.pill(pill.box, look(Tone::Panel), look(Tone::Border));
        constexpr double r = 6.5;
        const QPointF at(pill.box.x() + 14, pill.box.center().y());
        const bool lease = pill.ring->kind == diagram::Wait::Kind::LeaderLease;
        drawEmptyingRing(d, at, r, pill.ring->left, look(lease ? Tone::Leader : Tone::NotReady));
        d.label({pill.box.x() + 27, pill.box.center().y()}, pill.text, ringWords(look));
    }
}

// Members of etcd that wait: for a leader, and with a request for an answer.
void GlyphsItem::drawMembers(Drawing& d) {
    const Look& look = d.look();
    const double size = look.presenting ? 1.25 : 1;
    for (const diagram::ElectionTimer& timer : canvas().pose().timers)
        drawEmptyingRing(d, toQt(timer.at), 7.5 * size, timer.left, look(Tone::Leader));
    for (const diagram::Hourglass& glass : canvas().pose().hourglasses)
        drawHourglass(d, toQt(glass.at), glass.left, size);
}

bool waitStandsForBadge(const CanvasScene& scene, std::uint32_t machine) {
    const auto& rings = scene.pose().rings;
    return std::ranges::any_of(rings,
                               [&](const diagram::Ring& ring) {
                                   return ring.machine == machine &&
                                          ring.kind == diagram::Wait::Kind::NodeGrace;
                               }) &&
           !saysAll(scene, machine);
}

QVector<QRectF> badgesOf(const CanvasScene& scene) {
    QVector<QRectF> boxes;
    for (std::size_t i = 0; i < scene.picture().faults.size(); ++i)
        boxes.append(scene.boxOf({.kind = Part::Kind::Fault, .fault = static_cast<quint32>(i)}));
    return boxes;
}

QVector<QRectF> shapesToKeepFree(const CanvasScene& scene) {
    const diagram::Layout& layout = scene.layout();
    QVector<QRectF> boxes = badgesOf(scene);
    const auto addSwitch = [&](const diagram::Box& power) {
        if (!power.empty()) boxes << QRectF(toQt(power.centre()) - QPointF(19, 10), QSizeF(38, 20));
    };

    for (const diagram::WorkerCard& card : layout.workers) {
        addSwitch(card.power);
        for (const diagram::PodSlot& slot : card.pods)
            boxes << squareAround(toQt(slot.at), slot.radius);
    }
    for (const diagram::ControlPlaneCard& card : layout.controlPlanes()) addSwitch(card.power);
    for (const diagram::HeadGlyph& glyph : scene.pose().glyphs)
        boxes << QRectF(toQt(glyph.at) - QPointF(11, 8), QSizeF(22, 16));

    if (const auto* plane = layout.as<diagram::ControlPlaneLayout>()) {
        boxes << toQt(plane->client) << networkSign(scene, scene.look()).box;
        if (plane->loadBalancerMachine >= 0) boxes << toQt(plane->loadBalancer);
    }
    return boxes;
}

QPointF missedPlace(const CanvasScene& scene, const diagram::MissedHeartbeats& missed,
                    const QVector<QRectF>& badges) {
    constexpr double step = 3;
    const double road = scene.layout().highway.centre().y;
    QPointF at = toQt(missed.at);
    const double towards = at.y() < road ? step : -step;
    while (std::abs(at.y() - road) > step &&
           meets({at - QPointF(diamondHalf, diamondHalf), 2 * QSizeF(diamondHalf, diamondHalf)},
                 badges))
        at.ry() += towards;
    return at;
}

void GlyphsItem::draw(Drawing& d) {
    drawFlights(d);
    drawRings(d);
    d.painter().setOpacity(1);
    drawChoice(d, canvas());
    drawMembers(d);
    const Look& look = d.look();
    for (const diagram::HeadGlyph& glyph : canvas().pose().glyphs) {
        d.painter().setOpacity(glyph.opacity);
        drawCrownOrKey(d, toQt(glyph.at), glyph.kind == diagram::HeadGlyph::Kind::Crown,
                       look(glyph.grey ? Tone::InkFaint : Tone::Leader),
                       look.presenting ? 1.25 : 1);
    }
    d.painter().setOpacity(1);
}

} // namespace maqueta::views
