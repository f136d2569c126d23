#include "views/canvas/fleet/tile_painter.h"

#include "picture/machine_state.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using diagram::FleetCount;
using diagram::TileState;
using TileFlag = bool TileState::*;

// Marks in the middle of a tile, the most urgent first.
constexpr TileFlag tileMarks[] = {&TileState::off,    &TileState::cutOff,   &TileState::silent,
                                  &TileState::faulty, &TileState::troubled, &TileState::cordoned};

// A shape, because a letter would be under 12 px in a small tile.
QPainterPath questionGlyph() {
    QPainterPath path({-2.4, -2.2});
    path.cubicTo(-2.4, -5.2, 2.6, -5.2, 2.6, -2.2);
    path.cubicTo(2.6, -0.4, 0, -0.5, 0, 1.5);
    path.moveTo(0, 4.1);
    path.lineTo(0, 4.2);
    return path;
}

// A mark is 14 large at the scale 1.
void drawTileMark(Drawing& d, TileFlag mark, QPointF at, double scale) {
    const auto onDisc = [&](Tone tone) { d.dot(at, 6.6 * scale, d(tone), d(Tone::Panel), 1); };
    const auto stroke = [&](const QPainterPath& glyph, Tone tone, double width) {
        d.stroke(QTransform::fromScale(scale, scale).map(glyph).translated(at), d(tone),
                 std::max(1.2, width * scale));
    };
    if (mark == &TileState::off) {
        stroke(QTransform::fromScale(0.7, 0.7).map(powerGlyph()), Tone::NotReady, 1.6);
    } else if (mark == &TileState::silent) {
        stroke(questionGlyph(), Tone::InkSoft, 1.4);
    } else if (mark == &TileState::cutOff) {
        onDisc(Tone::Partitioned);
        stroke(polyline({{-3.8, -1.8}, {-1.3, 1.8}, {1.3, -1.8}, {3.8, 1.8}}), Tone::Panel, 1.4);
    } else if (mark == &TileState::faulty) {
        d.dot(at, 6.2 * scale, d(Tone::Panel), d(Tone::Failed), 1.2);
        d.fillAt(at,
                 polyline({{1.4, -5}, {-3, 0.9}, {-0.4, 0.9}, {-1.4, 5}, {3, -0.9}, {0.4, -0.9}}),
                 d(Tone::Failed), scale);
    } else if (mark == &TileState::troubled) {
        d.fillAt(at, hexagon({}, 8), d(Tone::Panel), scale);
        d.fillAt(at, hexagon({}, 7), d(Tone::Failed), scale);
        stroke(polyline({{0, -3.4}, {0, 0.6}}), Tone::Panel, 1.7);
        stroke(polyline({{0, 3.3}, {0, 3.4}}), Tone::Panel, 1.7);
    } else {
        onDisc(Tone::Ink);
        stroke(polyline({{-3.2, 0}, {3.2, 0}}), Tone::Panel, 2);
    }
}

void drawTileMarks(Drawing& d, const QRectF& area, const TileState& state) {
    QList<TileFlag> marks;
    for (const TileFlag mark : tileMarks)
        if (state.*mark) marks << mark;
    if (state.off) marks.removeOne(&TileState::silent); // The dashed border shows this.
    const double scale = std::clamp(std::min(area.width(), area.height()) / 17, 0.72, 1.15);
    const double pitch = 14 * scale;
    const auto fitting = [&](double room) {
        return std::max<qsizetype>(1, qsizetype(room / pitch));
    };
    const qsizetype across = fitting(area.width());
    const qsizetype count = std::min(marks.size(), across * fitting(area.height()));
    const qsizetype rows = (count + across - 1) / across;
    for (qsizetype i = 0; i < count; ++i) {
        const qsizetype row = i / across, inRow = std::min(across, count - row * across);
        const QPointF place(double(2 * (i % across) - inRow + 1), double(2 * row - rows + 1));
        drawTileMark(d, marks[i], area.center() + place * pitch / 2, scale);
    }
}

bool isSmallTile(const QRectF& box) {
    return std::min(box.width(), box.height()) < 20;
}

QRectF gaugeOfTile(const QRectF& box, double head) {
    const double inset = isSmallTile(box) ? 2 : 3;
    return box.adjusted(inset, std::max(inset, head), -inset, -inset);
}

// A flat gauge fills from the left.
bool fillsFromLeft(const QRectF& gauge) {
    return gauge.width() > 1.8 * gauge.height();
}

QRectF filledPartOf(const QRectF& gauge, double filled) {
    return fillsFromLeft(gauge) ? gauge.adjusted(0, 0, filled - gauge.width(), 0)
                                : gauge.adjusted(0, gauge.height() - filled, 0, 0);
}

// The ends of the stripes are computed, because not every export format can clip.
void hatchTile(Drawing& d, const QRectF& area, double pitch) {
    QPainterPath stripes;
    for (double along = 0; along < area.width() + area.height(); along += pitch) {
        const auto cornersAt = [&](double sum) {
            sum = std::min(sum, area.width() + area.height());
            const double x = std::min(sum, area.width()), y = std::min(sum, area.height());
            return std::pair(area.topLeft() + QPointF(x, sum - x),
                             area.topLeft() + QPointF(sum - y, y));
        };
        const auto [upper, left] = cornersAt(along);
        const auto [right, lower] = cornersAt(along + 0.55 * pitch);
        stripes.addPath(polyline({upper, right, lower, left, upper}));
    }
    d.fill(stripes, d(Tone::Bar));
}

double tileCornerRadius(const QRectF& box) {
    return std::min(5.0, std::min(box.width(), box.height()) / 5);
}

// `filled` is the length of the load. The part beyond `solid`, which a what-if adds, is hatched.
void drawTileGauge(Drawing& d, const QRectF& box, double head, double filled, double solid) {
    const QRectF gauge = gaugeOfTile(box, head);
    const double round = tileCornerRadius(box);
    if (head > 0) d.box(gauge, round / 2, d(Tone::Line));

    const bool hatched = solid < filled;
    if (hatched) {
        const QRectF whole = filledPartOf(gauge, filled);
        const QRectF added =
            fillsFromLeft(gauge) ? whole.adjusted(solid, 0, 0, 0) : whole.adjusted(0, 0, 0, -solid);
        hatchTile(d, added, isSmallTile(box) ? 4 : 5.5);
    }
    d.box(filledPartOf(gauge, solid), hatched ? 0 : std::min(round, solid) / 2,
          solid > 0 ? d(Tone::Bar) : QColor());
}

void drawTileTaint(Drawing& d, const QRectF& box) {
    const double radius = std::clamp(0.2 * std::min(box.width(), box.height()), 3.6, 5.5);
    const QPointF at = box.bottomRight() - QPointF(1, 1) * (radius + (isSmallTile(box) ? 1 : 2.4));
    d.dot(at, radius + 1, d(Tone::Panel));
    drawTaintSign(d, at, radius, {});
}

void drawTileAnew(Drawing& d, const QRectF& box, const TileState& state, double head, double filled,
                  double solid) {
    const double round = tileCornerRadius(box);
    const bool dashed = state.silent || state.joining;
    const double thickLine = isSmallTile(box) ? 2 : 2.6;
    const double line = state.full ? thickLine : 1;
    const QRectF edge = box.adjusted(line / 2, line / 2, -line / 2, -line / 2);
    if (!state.silent) d.box(edge, round, d(state.off ? Tone::DarkMachine : Tone::Canvas));
    if (!dashed && !state.off) drawTileGauge(d, box, head, filled, solid);

    QPainterPath outline;
    outline.addRoundedRect(edge, round, round);
    if (dashed)
        d.stroke(outline, d(Tone::InkFaint), 1.2,
                 state.silent ? QVector<double>{2.6, 3.2} : QVector<double>{0.1, 3});
    else
        d.stroke(outline, d(state.full ? Tone::Pending : Tone::RoadLine), line);

    if (state.tainted) drawTileTaint(d, box);
    if (state.rank == 0) drawTileMarks(d, head > 0 ? gaugeOfTile(box, head) : box, state);
}

} // namespace

void drawTile(Drawing& d, const QRectF& box, const TileState& state, double head) {
    constexpr qint64 ofTile = -100; // The key of this shape in the pixmap cache.
    // Whole pixels keep the shapes few, and the least load is still seen.
    const QRectF gauge = gaugeOfTile(box, head);
    const double length = fillsFromLeft(gauge) ? gauge.width() : gauge.height();
    const double filled = std::min(length, std::ceil(state.load * length));
    const double solid =
        state.tookOver ? std::clamp(std::round(state.loadToday * length), 0.0, filled) : filled;
    qint64 flags = state.full + 2 * state.joining + 4 * state.tainted + 8 * (state.rank > 0);
    for (const TileFlag mark : tileMarks) flags = 2 * flags + state.*mark;
    const QRectF around(QPointF(), box.size());
    const auto number = [](double x) { return qint64(std::llround(x * 16)); };
    d.symbol({ofTile, number(box.width()), number(box.height()), number(head), number(filled),
              number(solid), flags},
             box.topLeft(), around.adjusted(-1, -1, 1, 1),
             [&](Drawing& inner) { drawTileAnew(inner, around, state, head, filled, solid); });
}

void drawTilePods(Drawing& d, const QRectF& box, const TileState& state, double head) {
    constexpr double lowest = 10, narrowest = 24, line = 15, forTaint = 12, nearlyEmpty = 0.15;
    const QRectF gauge = gaugeOfTile(box, head);
    if (state.rank > 0 || state.load > nearlyEmpty || box.width() < narrowest ||
        gauge.height() < lowest)
        return;
    // In a tall tile the number stands above all signs.
    const bool tall = gauge.height() >= 3.4 * line;
    const auto marks = std::ranges::count_if(tileMarks, [&](TileFlag mark) { return state.*mark; });
    if (marks > (tall ? 2 : 0)) return;
    const Words words{.px = 12, .ink = d(Tone::Ink), .align = Qt::AlignHCenter};
    const QString text =
        d.firstThatFits({podsText(state.pods), QString::number(state.pods)}, words,
                        gauge.width() - 2 - (state.tainted && !tall ? 2 * forTaint : 0));
    if (text.isEmpty()) return;
    const QPointF middle(gauge.center().x(), tall ? gauge.y() + line / 2 + 2 : gauge.center().y());
    d.text(middle + QPointF(0, 4.3), text, words);
}

void drawRank(Drawing& d, QPointF at, int rank) {
    const double px = d.look().px(12);
    d.dot(at, 0.84 * px, d(Tone::Ink), d(Tone::Panel), px / 9);
    d.label(at, QString::number(rank),
            {.px = 12, .weight = semiBold, .ink = d(Tone::Panel), .align = Qt::AlignHCenter});
}

TileState TileSign::sample() const {
    TileState state{.load = shows == &TileState::full || shows == &TileState::tookOver ? 1
                            : shows                                                    ? 0
                                                                                       : 0.6};
    if (shows) state.*shows = true;
    return state;
}

CanvasSign TileSign::row() const {
    const auto paint = [state = sample()](Drawing& d, QPointF at, double half) {
        drawTile(d, boxAround(at, 1.5 * half, 1.5 * half), state);
    };
    return {name.left(1).toUpper() + name.mid(1), {}, paint, {}, name};
}

QList<TileSign> tileSigns() {
    using enum cluster::MachineState;
    return {{nullptr, nullptr, CanvasText::tr("requested")},
            {&TileState::full, &FleetCount::full, CanvasText::tr("full")},
            {&TileState::silent, &FleetCount::silent, CanvasText::tr("silent (NotReady)")},
            {&TileState::off, &FleetCount::off, sentenceText(wordsFor(Off))},
            {&TileState::cutOff, &FleetCount::cutOff, sentenceText(wordsFor(CutOff))},
            {&TileState::faulty, &FleetCount::faulty, CanvasText::tr("has a fault")},
            {&TileState::troubled, &FleetCount::troubled, CanvasText::tr("a pod has a problem")},
            {&TileState::cordoned, &FleetCount::cordoned, sentenceText(wordsFor(Cordoned))},
            {&TileState::tainted, nullptr, CanvasText::tr("has a taint")},
            {&TileState::joining, nullptr, CanvasText::tr("no Node")},
            {&TileState::tookOver, nullptr, CanvasText::tr("taken over")}};
}

} // namespace maqueta::views
