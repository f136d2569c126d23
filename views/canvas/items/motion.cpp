#include "views/canvas/items/motion.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/network_items.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/view_items.h"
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
        if (const QRectF box = canvas.placer().takeNear(name + text, wanted, near, true);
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

bool isOnPlane(const CanvasScene& scene, diagram::Point at) {
    return std::ranges::any_of(scene.layout().controlPlanes(),
                               [&](const auto& card) { return card.box.contains(at); });
}

// A label that crossed an edge or the arrow would seem to belong to both sides.
bool crossesNothing(const CanvasScene& scene, const QRectF& place) {
    const diagram::Layout& layout = scene.layout();
    const auto across = [&](const diagram::Box& box) {
        return toQt(box).intersects(place) && !toQt(box).contains(place);
    };
    for (const diagram::ControlPlaneCard& card : layout.controlPlanes())
        if (across(card.box) || std::ranges::any_of(card.chips, across)) return false;

    const bool isOnTray = layout.tray() && toQt(layout.tray()->box).intersects(place);
    return !isOnTray && !isOnArrow(place, scene.pose().arrow) &&
           toQt(layout.bounds).contains(place) &&
           std::ranges::none_of(layout.workers, across, &diagram::WorkerCard::box);
}

// Where everything is full it is left out: a message that stands for several looks like it.
void drawLabelOfMessage(Drawing& d, const CanvasScene& scene, QPointF at, const QString& text) {
    Words words = ringWords(d.look());
    words.align = Qt::AlignHCenter;
    const double px = d.look().px(12);
    const QSizeF size(d.width(text, words) + 0.8 * px, px + 5);
    const QPointF aside(14 + size.width() / 2, 0), away(0, 13 + size.height() / 2);

    QList<QRectF> places;
    for (const QPointF by :
         {-aside, aside, -away, away, -aside - away, aside - away, away - aside, aside + away}) {
        QRectF place({}, size);
        place.moveCenter(at + by);
        if (crossesNothing(scene, place)) places << place.adjusted(-3, 0, 3, 0);
    }
    const QRectF best = scene.placer().bestOf(places);
    if (best.isNull() || !scene.placer().isFree(best)) return;

    scene.placer().take(best);
    d.pill(best.adjusted(3, 0, -3, 0), d(Tone::Panel), d(Tone::Border));
    d.label(best.center(), text, words);
}

void drawToken(Drawing& d, const CanvasScene& scene, const diagram::Token& token) {
    // While a beat is told, what goes on all the time stays behind it.
    const double quiet = scene.frame().focus.isEmpty() ? 0.85 : 0.35;
    d.setOpacity(token.opacity * (token.quiet ? quiet : 1));
    if (token.burst > 0) return drawLostMessage(d, toQt(token.at), token.burst);

    const double size = d.look().presenting ? 1.4 : 1;
    const double scale = (!token.quiet ? 1 : isOnPlane(scene, token.at) ? 0.55 : 0.75) * size;
    drawMessage(d, toQt(token.at), {token.kind, scale, token.count > 1, token.dashed});
}

// Its name or its number.
void drawWordsOfToken(Drawing& d, const CanvasScene& scene, const diagram::Token& token) {
    const bool staysBehind =
        token.quiet && (!scene.frame().focus.isEmpty() || isOnPlane(scene, token.at));
    if (token.burst > 0 || staysBehind || (token.count == 1 && !*token.label)) return;

    d.setOpacity(token.opacity);
    drawLabelOfMessage(d, scene, toQt(token.at),
                       token.count > 1 ? QStringLiteral("×%1").arg(token.count)
                                       : labelText(token.label));
}

void drawMessages(Drawing& d, const Item& item) {
    const CanvasScene& scene = item.scene();
    const diagram::Pose& pose = scene.pose();
    const bool hasWords = d.look().detail() != Detail::Small;
    ringPills(d, scene); // They get their places before any label of a message.
    for (const diagram::Point pulse : pose.pulses)
        d.dot(toQt(pulse), 4, d(Tone::Leader), d(Tone::Panel));
    for (const diagram::Token& token : pose.tokens) {
        drawToken(d, scene, token);
        scene.placer().take(squareAround(toQt(token.at), token.quiet ? 6 : 9));
    }

    for (const diagram::MissedHeartbeats& missed : pose.missed) {
        const QPointF at = missedPlace(scene, missed, badgesOf(scene));
        d.setOpacity(missed.opacity);
        drawMissedHeartbeat(d, at, d.look().presenting ? 1.4 : 1);
        if (hasWords && saysAll(scene, missed.machine))
            drawLabelOfMessage(d, scene, at, missedText(missed.count));
    }

    // Names first: a number finds its place beside them.
    for (const bool named : {true, false})
        for (const diagram::Token& token : pose.tokens)
            if (hasWords && (token.count == 1) == named) drawWordsOfToken(d, scene, token);
}

// The frame empties clockwise, from its upper left corner.
void drawDrainingFrame(Drawing& d, const QRectF& box, double left, const QColor& ink) {
    constexpr double corner = 10;
    const diagram::Road around{{{box.x(), box.y() + corner},
                                {box.x(), box.bottom()},
                                {box.right(), box.bottom()},
                                {box.right(), box.y()},
                                {box.x() + corner, box.y()}}};
    // Steps of a hundredth spare the window a repaint in each frame of a long wait.
    d.stroke(toQt(around.upTo(std::ceil(100 * left) / 100), corner), ink, d.look().stroke(3.4));
}

void drawWaits(Drawing& d, const Item& item) {
    const Look& look = d.look();
    const std::vector<diagram::Ring>& rings = item.pose().rings;
    for (const diagram::Ring& ring : rings) {
        const diagram::WorkerCard* card = item.layout().worker(ring.machine);
        const bool isLost = ring.kind != diagram::Wait::Kind::LeaderLease && card &&
                            !card->isTile() && !card->isInside;
        if (isLost && endsFirst(ring, rings))
            drawDrainingFrame(d, toQt(card->box), ring.left, look(Tone::NotReady));
    }

    for (const RingPill& pill : ringPills(d, item.scene())) {
        d.pill(pill.box, look(Tone::Panel), look(Tone::Border));
        constexpr double r = 6.5;
        const QPointF at(pill.box.x() + 14, pill.box.center().y());
        const bool lease = pill.ring->kind == diagram::Wait::Kind::LeaderLease;
        drawEmptyingRing(d, at, r, pill.ring->left, look(lease ? Tone::Leader : Tone::NotReady));
        d.label({pill.box.x() + 27, pill.box.center().y()}, pill.text, ringWords(look));
    }
}

// Members of etcd that wait: for a leader, and with a request for an answer.
void drawWaitingMembers(Drawing& d, const Item& item) {
    const Look& look = d.look();
    const double size = look.presenting ? 1.25 : 1;
    for (const diagram::ElectionTimer& timer : item.pose().timers)
        drawDrainingFrame(d, toQt(timer.chip), timer.left, look(Tone::Leader));
    for (const diagram::Hourglass& glass : item.pose().hourglasses)
        drawHourglass(d, toQt(glass.at), glass.left, size);
}

void drawGlyphs(Drawing& d, const Item& item) {
    drawWaits(d, item);
    drawWaitingMembers(d, item);
}

} // namespace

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
    const double road = scene.layout().network.centre().y;
    QPointF at = toQt(missed.at);
    const double towards = at.y() < road ? step : -step;
    while (std::abs(at.y() - road) > step &&
           meets({at - QPointF(diamondHalf, diamondHalf), 2 * QSizeF(diamondHalf, diamondHalf)},
                 badges))
        at.ry() += towards;
    return at;
}

void addMessages(SceneItems& items) {
    items.addMotion("messages", level::token, drawMessages);
}

void addGlyphs(SceneItems& items) {
    items.addMotion("glyphs", level::glyph, drawGlyphs);
    items.addLayer("choice", level::glyph,
                   [](Drawing& d, const Item& item) { drawChoice(d, item.scene()); });
}

} // namespace maqueta::views
