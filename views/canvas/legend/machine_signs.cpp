#include "views/canvas/legend/machine_signs.h"

#include "views/canvas/items/item.h"
#include "views/style/glyphs.h"

#include <algorithm>

namespace maqueta::views {

void drawNews(Drawing& d, const QRectF& box, const QString& text, Words words, Tone tone,
              const QColor& ground) {
    words.align = Qt::AlignHCenter;
    d.pill(box, ground, d(tone), d.look().stroke(1.7));
    d.label(box.center(), text, words);
}

void drawPowerSwitch(Drawing& d, QPointF at, bool on) {
    const QColor ink = d(on ? Tone::Panel : Tone::NotReady);
    const QPointF toKnob(on ? 9 : -9, 0);
    const Tone lit = d.look().theme == Theme::Dark ? Tone::Bar : Tone::Running; // not to glare
    d.pill({at - QPointF(19, 10), QSizeF(38, 20)}, d(on ? lit : Tone::Panel),
           d(on ? lit : Tone::NotReady), 1.4);
    d.dot(at + toKnob, 7, ink);
    d.strokeAt(at - 0.9 * toKnob, powerGlyph(), ink, 2, 0.66);
}

void drawProcessDot(Drawing& d, QPointF at, const cluster::ProcessPicture* process) {
    const double r = 4.5;
    if (!process || !process->running) {
        d.dot(at, r, {}, d(Tone::NotReady), 1.8);
        d.strokeAt(at, crossGlyph(2), d(Tone::NotReady), 1.4);
        return;
    }
    using cluster::ProcessKind;
    const bool standby = (process->kind == ProcessKind::Scheduler ||
                          process->kind == ProcessKind::ControllerManager) &&
                         !process->believes;
    if (!process->healthy || process->mistaken())
        d.stroke(roundedOutline(squareAround(at, r), r), d(Tone::Pending), 1.8, {2, 2});
    else if (standby)
        d.dot(at, r, {}, d(Tone::InkFaint), 1.8);
    else
        d.dot(at, r, d(Tone::Running), d(Tone::Running), 1.8);
}

void drawEar(Drawing& d, QPointF at, bool hears) {
    d.strokeAt(at, earGlyph(), d(hears ? Tone::Running : Tone::InkFaint), d.look().stroke(1.9));
    if (!hears) d.strokeAt(at + QPointF(5, 0), crossGlyph(6), d(Tone::NotReady), 1.8);
}

void drawLoadBar(Drawing& d, const QRectF& bar, double requested, std::optional<double> used,
                 bool live) {
    const Look& look = d.look();
    const double r = bar.height() / 2;
    d.box(bar, r, look(Tone::Line));
    QRectF filled = bar;
    filled.setWidth(bar.width() * std::clamp(requested, 0.0, 1.0));
    if (filled.width() > 1) d.box(filled, r, look(live ? Tone::Bar : Tone::InkFaint));
    if (!used) return;
    const double x = bar.x() + bar.width() * std::clamp(*used, 0.0, 1.0);
    d.stroke(polyline({{x, bar.y() - 2}, {x, bar.bottom() + 2}}), look(Tone::Ink), look.stroke(2));
}

void drawMemberLamp(Drawing& d, QPointF at, MemberLamp lamp) {
    if (lamp == MemberLamp::Voted)
        d.dot(at, 6, d(Tone::Leader), d(Tone::Leader), 1.6);
    else if (lamp == MemberLamp::Lit)
        d.dot(at, 6, d(Tone::Running));
    else
        d.dot(at, 5.2, {}, d(lamp == MemberLamp::Waiting ? Tone::Pending : Tone::NotReady), 1.6);
}

void drawCable(Drawing& d, const diagram::Road& road, double width, bool broken) {
    const Look& look = d.look();
    if (look.paper) width /= 2; // On white they would be the heaviest ink.
    if (!broken) {
        d.stroke(toQt(road, 6), look(Tone::Cable), look.stroke(width));
        return;
    }
    const double length = road.length();
    const double gap = std::min(12.0, length * 0.5) / length;
    const double from = 0.5 - gap / 2;
    const double to = 0.5 + gap / 2;
    d.stroke(toQt(road.upTo(from), 6), look(Tone::Cable), look.stroke(width));
    d.stroke(toQt(road.reversed().upTo(1 - to), 6), look(Tone::Cable), look.stroke(width));
    d.strokeAt(toQt(road.at(0.5)), polyline({{-9, -4}, {-3, 3}, {2, -4}, {9, 4}}),
               look(Tone::Partitioned), look.stroke(2.4));
}

void drawPlug(Drawing& d, QPointF socket, bool comesFromAbove, Tone tone) {
    constexpr QSizeF size(14, 11);
    const QPointF corner =
        socket - QPointF(size.width() / 2, comesFromAbove ? size.height() - 2 : 2);
    d.box({corner, size}, 3, d(Tone::Panel), d(tone), d.look().stroke(1.6));
}

void drawFaultyWay(Drawing& d, const diagram::Road& road, bool oneWay) {
    const Look& look = d.look();
    const auto head = [&](const diagram::Road& way) {
        const double length = way.length();
        const QPointF tip = toQt(way.at(1));
        const QPointF back = toQt(way.at(1 - std::min(1.0, 11 / length)));
        const QPointF along = (tip - back) * 0.5;
        const QPointF aside(-along.y(), along.x());
        d.stroke(polyline({back + aside, tip, back - aside}), look(Tone::Failed), look.stroke(2.6));
    };
    d.stroke(toQt(road, 6), look(Tone::Failed), look.stroke(2.6), {3, 2.4});
    head(road);
    if (!oneWay) head(road.reversed());
}

} // namespace maqueta::views
