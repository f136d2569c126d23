#include "views/canvas/fleet/fleet_painter.h"

#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double sampleTile = 14;
constexpr double toBaseline = 0.36; // From the middle of a text, in font sizes.

// Words and signs grow only a little when a person zooms in, so that the room goes to the tiles. In
// a picture that is a little too small they keep their size on screen.
double fleetUnitFor(const diagram::Layout& layout, const Look& look) {
    constexpr double mostGrowth = 1.1, mostCrowding = 1.25;
    const double unit = layout.fleet->unit;
    const double least = look.smallestText() / 12 / look.scale;
    if (least > unit) return std::min(least, mostCrowding * unit);
    return look.isOfWindow() ? std::min(unit, mostGrowth * unit * layout.fit.scale / look.scale)
                             : unit;
}

Look lookInUnits(Look look, double unit) {
    look.scale *= unit;
    look.presenting = false;
    look.letters = 1;
    return look;
}

} // namespace

bool showsBars(const diagram::FleetPool& pool, double scale) {
    return pool.bars && pool.tileW * scale < diagram::smallestTile;
}

FleetPainter::FleetPainter(Drawing& outer, const diagram::Layout& layout,
                           const diagram::FleetCensus& census, const QRectF& seen)
    : fleet_(*layout.fleet)
    , census_(census)
    , seen_(seen)
    , scale_(outer.look().scale)
    , unit_(fleetUnitFor(layout, outer.look()))
    , d_(outer.within({}, unit_, lookInUnits(outer.look(), unit_))) {}

QRectF FleetPainter::at(const diagram::Box& box) const {
    return {box.x / unit_, box.y / unit_, box.w / unit_, box.h / unit_};
}

bool FleetPainter::sees(const diagram::Box& box) const {
    return seen_.isEmpty() || seen_.intersects(toQt(box));
}

void FleetPainter::draw() {
    for (std::size_t zone = 0; zone < fleet_.zones.size(); ++zone)
        if (sees(fleet_.zones[zone].box)) drawZone(zone);
    if (!showsText()) return;
    for (std::size_t pool = 0; pool < fleet_.pools.size(); ++pool) drawPool(pool);
    if (!fleet_.legend.empty()) drawLegend();
}

void FleetPainter::drawZone(std::size_t zone) {
    const diagram::FleetCount& count = census_.zones[zone];
    const bool down = count.dark() || count.silent == count.nodes;
    const bool apart = count.cutOff == count.nodes;
    Tone edge = down ? Tone::NotReady : Tone::Border;
    if (apart) edge = Tone::Partitioned;

    const QRectF box = at(fleet_.zones[zone].box);
    d_.box(box, std::min(12.0, box.width() / 10),
           d_(count.dark() ? Tone::DarkMachine : Tone::Panel), d_(edge), down || apart ? 2 : 1.1);
    drawHead(zone);
    for (std::size_t pool = 0; pool < fleet_.pools.size(); ++pool) drawCell(zone, pool);
}

QString FleetPainter::nameOfZone(std::size_t zone, const Words& words, double room) const {
    qsizetype way = 0;
    for (std::size_t other = 0; other < fleet_.zones.size(); ++other) {
        const QStringList names = namesOfZone(fleet_, other);
        while (way + 1 < names.size() && !d_.fits(names[way], words, room)) ++way;
    }
    const QStringList names = namesOfZone(fleet_, zone);
    return names[std::min(way, names.size() - 1)];
}

void FleetPainter::drawHead(std::size_t zone) {
    constexpr double forCounts = 96;
    drawZoneSwitch(zone);
    if (!showsText()) return;

    const QRectF title = at(fleet_.zones[zone].title);
    const bool countsBelow = !fleet_.zones[zone].counts.empty();
    Words name = boldWords(d_);
    name.px = title.width() < 110 ? 13 : 16;
    name.widest =
        countsBelow ? title.width() : std::max(title.width() - forCounts, title.width() * 0.6);
    const double nameWidth = d_.text({title.x(), title.center().y() + toBaseline * name.px},
                                     nameOfZone(zone, name, name.widest), name);

    drawZoneStatus(zone, title.x() + nameWidth);
}

void FleetPainter::drawZoneSwitch(std::size_t zone) {
    const diagram::FleetZone& place = fleet_.zones[zone];
    const diagram::FleetCount& count = census_.zones[zone];
    const bool hasSwitch =
        !place.power.empty() && d_.look().controls && count.off + count.powered > 0;
    if (!hasSwitch) return;

    const QRectF power = at(place.power);
    const double middle = at(place.title).center().y();
    if (power.width() > 44)
        drawPowerSwitch(d_, {power.right() - 24, middle}, !count.dark());
    else
        d_.strokeAt({power.right() - 12, middle}, powerGlyph(),
                    d_(count.dark() ? Tone::NotReady : Tone::InkSoft), 2);
}

// Writes what is wrong with the zone, or else its counts, beside or below its name.
void FleetPainter::drawZoneStatus(std::size_t zone, double nameEnd) {
    constexpr double aroundPill = 20;
    const diagram::FleetZone& place = fleet_.zones[zone];
    const diagram::FleetCount& count = census_.zones[zone];
    const QRectF title = at(place.title);
    const bool below = !place.counts.empty();
    const QRectF line =
        below ? at(place.counts) : QRectF({nameEnd + 8, title.y()}, title.bottomRight());
    const Qt::AlignmentFlag align = below ? Qt::AlignLeft : Qt::AlignRight;
    const QPointF from(below ? line.x() : line.right(), line.center().y() + toBaseline * 12);

    const QStringList trouble = troubleOfZone(count, census_.zoneToday(zone));
    if (trouble.isEmpty()) {
        const Words words = softWords(d_, align);
        d_.text(from,
                d_.firstThatFits(countsOfZone(count, census_.zoneToday(zone)), words, line.width()),
                words);
        return;
    }

    const Words words = boldWords(d_, align);
    const double inset = below ? 0 : aroundPill / 2;
    const QString says = d_.firstThatFits(trouble, words, line.width() - 2 * inset);
    if (says.isEmpty()) { // No text fits, so a sample tile and a number replace it.
        const QString number = QString::number(count.silent > 0 ? count.silent : count.off);
        const double width = sampleTile + 4 + d_.width(number, words);
        if (width > line.width()) return;
        const double x = below ? line.x() : line.right() - width;
        drawTile(d_, {x, line.center().y() - sampleTile / 2, sampleTile, sampleTile},
                 {.silent = count.silent > 0, .off = count.silent == 0});
        d_.text({x + sampleTile + 4, from.y()}, number, boldWords(d_));
        return;
    }

    const double width = d_.width(says, words) + aroundPill;
    if (!below)
        d_.pill({line.right() - width, title.center().y() - 10.5, width, 21}, d_(Tone::Panel),
                d_(Tone::NotReady), 1.6);
    d_.text(from - QPointF(inset, 0), says, words);
}

void FleetPainter::drawRule(double left, double right, std::size_t pool) {
    if (pool == 0 || !fleet_.captions) return;
    const double y =
        (at(fleet_.pools[pool - 1].side).bottom() + at(fleet_.pools[pool].side).y()) / 2;
    d_.box({left, y, right - left, 1}, 0, d_(Tone::Line));
}

double FleetPainter::besidePercent(const QRectF& body) const {
    return body.width() - d_.width(percentText(1), boldWords(d_)) - 3;
}

void FleetPainter::drawCell(std::size_t zone, std::size_t pool) {
    const QRectF body = at(fleet_.bodyOf(zone, pool));
    drawRule(body.left(), body.right(), pool);
    const diagram::FleetCount& count = census_.cell(zone, pool);
    if (count.nodes == 0) return;
    const diagram::FleetCount* today = census_.cellToday(zone, pool);
    const diagram::NodeResource resource = census_.scarcest[pool];
    const bool bars = showsBars(fleet_.pools[pool], scale_);
    if (bars) drawBar(zone, pool);
    if (!showsText()) return;
    const bool lacks = count.shortage && (bars || !drawShortage(zone, pool));
    if (!fleet_.captions) return;
    const double line = body.y() - 6;
    const Words soft = softWords(d_), bold = boldWords(d_, Qt::AlignRight);
    if (count.silent == count.nodes) {
        const QString pods = podsText((today ? *today : count).pods);
        d_.text({body.x(), line}, d_.firstThatFits({pods}, soft, body.width()), soft);
        return;
    }
    if (besidePercent(body) < 0) return;
    const QStringList loads = loadsOf(count, today, resource);
    const QString load = d_.firstThatFits(loads, bold, body.width());
    const double room =
        load == loads.last() ? besidePercent(body) : body.width() - d_.width(load, bold) - 6;
    const QString lack =
        lacks ? d_.firstThatFits(shortageTexts(*count.shortage), boldWords(d_), room) : QString();
    if (lack.isEmpty())
        d_.text({body.x(), line}, d_.firstThatFits(namesOfResource(resource), soft, room), soft);
    else
        d_.text({body.x(), line}, lack, boldWords(d_));
    d_.text({body.right(), line}, load, bold);
}

bool FleetPainter::drawShortage(std::size_t zone, std::size_t pool) {
    constexpr double apart = 8;
    const diagram::FleetCount& count = census_.cell(zone, pool);
    const diagram::FleetPool& row = fleet_.pools[pool];
    const diagram::Box body = fleet_.bodyOf(zone, pool);
    const std::size_t above = (count.nodes - 1) / row.across;
    const double taken = double(count.nodes - above * row.across) * (row.tileW + row.gap);
    const QRectF free = at({body.x + taken, body.y + double(above) * (row.tileH + row.gap),
                            body.w - taken, row.tileH});
    const QString says = count.shortage ? shortageTexts(*count.shortage).first() : QString();
    if (!d_.fits(says, boldWords(d_), free.width() - apart)) return false;
    d_.text({free.x() + apart, free.center().y() + toBaseline * 12}, says, boldWords(d_));
    return true;
}

QRectF FleetPainter::drawBarCounts(const QRectF& body, const diagram::FleetCount& count,
                                   double load) {
    constexpr double leastBar = 20;
    constexpr double apart = 8;
    const Words words = boldWords(d_, Qt::AlignRight);
    double right = body.right();
    const auto drawCount = [&](const diagram::TileState& sample, std::size_t nodes) {
        const QString number = groupedText(std::int64_t(nodes));
        const double width = sampleTile + 4 + d_.width(number, words);
        if (nodes == 0 || !showsText() || right - width - apart < body.x() + leastBar) return;
        d_.text({right, body.center().y() + toBaseline * 12}, number, words);
        right -= width;
        drawTile(d_, {right, body.center().y() - sampleTile / 2, sampleTile, sampleTile}, sample);
        right -= apart;
    };

    QList<TileSign> signs = tileSigns();
    signs.swapItemsAt(1, 2); // Silent nodes matter most, so they get room first.
    for (const TileSign& sign : std::as_const(signs))
        if (sign.count) drawCount(sign.sample(), count.*sign.count);
    drawCount({.load = load}, count.nodes - count.silent);
    return {body.topLeft(), QPointF(right, body.bottom())};
}

// The bar looks like one long tile. Its right part shows the share of silent nodes.
void FleetPainter::drawBar(std::size_t zone, std::size_t pool) {
    constexpr double rankPitch = 22;
    const QRectF body = at(fleet_.bodyOf(zone, pool));
    const diagram::FleetCount& count = census_.cell(zone, pool);
    const diagram::FleetCount* today = census_.cellToday(zone, pool);
    const double load = count.load(census_.scarcest[pool]);
    const double loadToday = today ? today->load(census_.scarcest[pool]) : load;
    const QRectF bar = drawBarCounts(body, count, load);

    const double share = double(count.silent) / double(count.nodes);
    const double least = std::min(sampleTile, bar.width() / 2);
    const double silent = share == 0 || share == 1
                              ? share * bar.width()
                              : std::clamp(share * bar.width(), least, bar.width() - least);
    if (share < 1)
        drawTile(d_, bar.adjusted(0, 0, share > 0 ? -silent - 2 : 0, 0),
                 {.load = load,
                  .loadToday = loadToday,
                  .tookOver = load > loadToday,
                  .full = count.full + count.silent == count.nodes,
                  .off = count.dark()});
    if (share > 0) drawTile(d_, bar.adjusted(bar.width() - silent, 0, 0, 0), {.silent = true});

    QPointF place(bar.x() + rankPitch / 2 + 2, bar.center().y());
    for (const int rank : count.ranks) {
        if (!showsText() || place.x() > body.right()) break;
        drawRank(d_, place, rank);
        place.rx() += rankPitch;
    }
}

void FleetPainter::drawPool(std::size_t pool) {
    constexpr double line = 17;
    const diagram::FleetGroup& group = fleet_.pools[pool].group;
    const QRectF side = at(fleet_.pools[pool].side);
    drawRule(side.left(), side.right(), pool);
    const Words soft = softWords(d_);
    Words name = boldWords(d_);
    name.px = fleet_.captions ? 15 : 13;
    name.widest = side.width();
    double y = side.y() + (fleet_.captions ? 14 : 12);
    const diagram::NodeResource resource = census_.scarcest[pool];
    if (!fleet_.captions) {
        const QString load = namesOfResource(resource).last() + ' ' +
                             percentText(census_.pools[pool].load(resource));
        name.widest -= d_.text({side.right(), y}, load, softWords(d_, Qt::AlignRight)) + 6;
    }
    d_.text({side.x(), y}, nameOfPool(fleet_, pool), name);
    QStringList lines{nodesText(group.nodes)};
    if (!group.size.empty() && group.size != group.name && y + 2 * line <= side.bottom())
        lines.prepend(toQString(group.size));
    // Narrow zones have room for the number only.
    if (const QStringList names = namesOfResource(resource);
        fleet_.captions && !d_.fits(names.last(), soft, besidePercent(at(fleet_.bodyOf(0, pool)))))
        lines.prepend(d_.firstThatFits(names, soft, side.width()));
    for (const QString& text : std::as_const(lines))
        if (y + line <= side.bottom() && d_.fits(text, soft, side.width() + 6))
            d_.text({side.x(), y += line}, text, soft);
}

void FleetPainter::drawLegend() {
    const Words words = softWords(d_);
    const QRectF rest = drawSigns(d_, tileSignsSeen(fleet_, census_),
                                  {at(fleet_.legend), sampleTile / 1.5, words, 1});
    const auto bars = [&](const diagram::FleetPool& pool) { return showsBars(pool, scale_); };
    const bool counted = std::ranges::any_of(fleet_.pools, bars);
    QStringList hints{counted ? CanvasText::tr("A bar stands for many nodes.")
                              : CanvasText::tr("One box is one node.")};
    if (d_.look().isOfWindow())
        hints.prepend(hints.first() + ' ' +
                      (counted ? CanvasText::tr("Zoom in to see them.")
                               : CanvasText::tr("Zoom in to see its pods.")));
    d_.label({rest.right(), rest.center().y()}, d_.firstThatFits(hints, words, rest.width()),
             softWords(d_, Qt::AlignRight));
}

} // namespace maqueta::views
