#include "views/canvas/workloads/grid_items.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/items/workloads/column_item.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"

namespace maqueta::views {

namespace {

void drawDeadlineOrVisitors(Drawing& d, const CanvasScene& scene, const QRectF& line) {
    const cluster::VisitsPicture visits = scene.picture().visits();
    const bool loses = visits.lately.failed > 0;
    Words words = boldWords(d);
    QStringList ways;

    if (const auto& wait = scene.pose().progress; wait && !loses) {
        ways = {"Rollout: " + ringText(*wait), ringText(*wait)};
    } else if (visits.perSecond > 0) {
        const QString answered =
            CanvasText::tr("%1 answered").arg(shareText(visits.lately.answeredOfThousand()));
        ways = {QStringLiteral("%1 %2/s · %3")
                    .arg(CanvasText::tr("Visitors"))
                    .arg(visits.perSecond)
                    .arg(answered),
                answered};
        words.ink = d(loses ? Tone::Failed : Tone::InkSoft);
    }
    if (const QString text = d.firstThatFits(ways, words, line.width()); !text.isEmpty())
        d.label({line.x(), line.center().y()}, text, words);
}

} // namespace

void ZoneColumnsItem::drawHead(Drawing& d, std::size_t zone) {
    const diagram::WorkloadsLayout& grid = *canvas().layout().grid();
    const diagram::FleetZone& column = grid.zones.zones[zone];
    const diagram::FleetCount& count = census_.zones[zone];
    d.box(toQt(column.box), 9, d(count.dark() ? Tone::DarkMachine : Tone::Panel),
          d(count.dark() ? Tone::Failed : Tone::Border), d.look().stroke(1.2));
    if (!column.power.empty() && d.look().controls)
        drawPowerSwitch(d, toQt(column.power).center(), !count.dark());
    if (d.look().px(12) > column.counts.h) return;

    const bool isPlane = zone == grid.controlPlane;
    const QStringList names =
        isPlane ? QStringList{CanvasText::tr("Control plane"), CanvasText::tr("Control")}
                : namesOfZone(grid.zones, zone);
    const double room = isPlane ? column.counts.w : column.title.w;
    Words name{.px = 14, .weight = semiBold, .ink = d(Tone::Ink)};
    if (!d.fits(names.first(), name, room)) name.px = 12;
    const QString fitting = d.firstThatFits(names, name, room);
    name.widest = room;
    d.label({column.title.x, column.title.centre().y}, fitting.isEmpty() ? names.last() : fitting,
            name);

    const QStringList trouble = troubleOfZone(count, nullptr);
    const Words words = trouble.isEmpty() ? softWords(d) : boldWords(d);
    d.label({column.counts.x, column.counts.centre().y},
            d.firstThatFits(trouble + QStringList{nodesText(count.nodes)}, words, column.counts.w),
            words);
}

void ZoneColumnsItem::draw(Drawing& d) {
    const diagram::WorkloadsLayout& grid = *canvas().layout().grid();
    const cluster::Picture& picture = canvas().picture();
    if (counted_.lock() != canvas().frame().picture || labels_ != grid.zones.labels) {
        census_ = diagram::censusOf(picture, grid.zones, grid.tiles);
        counted_ = canvas().frame().picture;
        labels_ = grid.zones.labels;
    }

    const diagram::NodeResource resource = scarcerResourceOf(picture);
    const bool hasBars = grid.zones.pools.front().bars;
    for (std::size_t zone = 0; zone < grid.zones.zones.size(); ++zone) {
        drawHead(d, zone);
        if (hasBars)
            drawRequestedShare(d, toQt(grid.zones.bodyOf(zone, 0)),
                               census_.zones[zone].load(resource), true);
    }
    if (hasBars) return;

    for (std::size_t i = 0; i < grid.tiles.size(); ++i) {
        diagram::TileState state = census_.tiles[i];
        state.load = requestedOf(picture.machines[grid.tiles[i].machine], resource);
        drawTile(d, toQt(grid.tiles[i].box), state);
    }
}

void GridRemarksItem::draw(Drawing& d) {
    const diagram::WorkloadsLayout& grid = *canvas().layout().grid();
    const double em = d.look().px(12);
    if (em <= grid.remark.h) drawDeadlineOrVisitors(d, canvas(), toQt(grid.remark));

    const QRectF room = toQt(grid.loadName);
    if (2.3 * em > room.height()) return;

    const Words words = softWords(d, Qt::AlignHCenter);
    const QPointF apart(0, 0.6 * em);
    const QString says = namesOfResource(scarcerResourceOf(canvas().picture())).first();
    d.label(room.center() - apart, says.section(' ', 0, 0), words);
    d.label(room.center() + apart,
            d.firstThatFits({says.section(' ', 1)}, words, room.width() + 0.8 * em), words);
}

QString HiddenNetworkItem::spoken() const {
    return CanvasText::tr("Virtual network");
}

void HiddenNetworkItem::draw(Drawing& d) {
    const DropVerdict drop = canvas().verdictFor(part());
    const bool isWanted = (drop.accepted && !drop.ground) || selected() ||
                          canvas().marks().focused == part() ||
                          canvas().frame().focus.contains(part());
    if (!isWanted) return;

    d.pill(box(), d(Tone::Road), d(Tone::RoadLine));
    d.label({box().x() + box().height(), box().center().y()}, spoken(), softWords(d));
}

} // namespace maqueta::views
