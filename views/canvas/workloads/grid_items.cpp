// The items of the Workloads view, other than its shapes.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/machine/load_signs.h"
#include "views/canvas/machine/machine_item.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

void drawDeadlineOrVisitors(Drawing& d, const CanvasScene& scene, const QRectF& line) {
    static constexpr std::string_view overdue = "ProgressDeadlineExceeded";
    const auto isOverdue = [](const auto& workload) {
        return workload.complaint.reason == overdue;
    };
    const cluster::VisitsPicture visits = scene.picture().visits();
    const bool loses = visits.lately.failed > 0;
    Words words = boldWords(d);
    QStringList ways;

    if (const auto& wait = scene.pose().progress; wait && !loses) {
        ways = {"Rollout: " + ringText(*wait), ringText(*wait)};
    } else if (std::ranges::any_of(scene.picture().workloads, isOverdue) && !loses) {
        ways = {"Rollout: " + toQString(overdue),
                toQString(overdue)}; // Its record keeps the cause.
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

void drawZoneHead(Drawing& d, const Item& item, std::size_t zone,
                  const diagram::FleetCount& count) {
    const diagram::WorkloadsLayout& grid = *item.layout().grid();
    const diagram::FleetZone& column = grid.zones.zones[zone];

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

void drawZoneColumns(Drawing& d, const Item& item, const diagram::FleetCensus& census) {
    const diagram::WorkloadsLayout& grid = *item.layout().grid();
    const cluster::Picture& picture = item.picture();
    const diagram::NodeResource resource = scarcerResourceOf(picture);
    const bool hasBars = grid.zones.pools.front().bars;
    for (std::size_t zone = 0; zone < grid.zones.zones.size(); ++zone) {
        drawZoneHead(d, item, zone, census.zones[zone]);
        if (hasBars)
            drawRequestedShare(d, toQt(grid.zones.bodyOf(zone, 0)),
                               census.zones[zone].load(resource), true);
    }
    if (hasBars) return;

    for (std::size_t i = 0; i < grid.tiles.size(); ++i) {
        diagram::TileState state = census.tiles[i];
        state.load = requestedOf(picture.machines[grid.tiles[i].machine], resource);
        drawTile(d, toQt(grid.tiles[i].box), state);
    }
}

void drawGridRemarks(Drawing& d, const Item& item) {
    const diagram::WorkloadsLayout& grid = *item.layout().grid();
    const double em = d.look().px(12);
    if (em <= grid.remark.h) drawDeadlineOrVisitors(d, item.scene(), toQt(grid.remark));

    const QRectF room = toQt(grid.loadName);
    if (2.3 * em > room.height()) return;

    const Words words = softWords(d, Qt::AlignHCenter);
    const QPointF apart(0, 0.6 * em);
    const QString says = namesOfResource(scarcerResourceOf(item.picture())).first();
    d.label(room.center() - apart, says.section(' ', 0, 0), words);
    d.label(room.center() + apart,
            d.firstThatFits({says.section(' ', 1)}, words, room.width() + 0.8 * em), words);
}

// The grid shows the network only when a drag, a lesson or the keyboard's focus needs it.
void drawHiddenNetwork(Drawing& d, const Item& item) {
    const DropVerdict drop = item.scene().verdictFor(item.part);
    const bool isWanted = (drop.accepted && !drop.ground) || item.isSelected() ||
                          item.scene().marks().focused == item.part ||
                          item.frame().focus.contains(item.part);
    if (!isWanted) return;

    d.pill(item.box, d(Tone::Road), d(Tone::RoadLine));
    d.label({item.box.x() + item.box.height(), item.box.center().y()}, partName(item.part),
            softWords(d));
}

// A node without a column of its own has an item that draws only its marks.
void addZoneColumns(SceneItems& items, const diagram::WorkloadsLayout& grid) {
    items.addLayer("zone columns", level::ground,
                   [&grid, census = KeptCensus()](Drawing& d, const Item& item) mutable {
                       drawZoneColumns(d, item, census.of(item.frame(), grid.zones, grid.tiles));
                   });
    for (const diagram::PodSlot& slot : grid.podsInZones) addPod(items, slot);
    if (grid.zones.pools.front().bars) return;

    for (const diagram::WorkerCard& tile : grid.tiles) {
        if (items.scene.layout().worker(tile.machine)) continue;

        Item item = machineItem(items, tile.machine, tile.box);
        item.draw = [](Drawing&, const Item&) {};
        item.corner = 2;
        items.add(std::move(item));
    }
}

} // namespace

void addView(SceneItems& items, const diagram::WorkloadsLayout& grid) {
    const diagram::Layout& layout = items.scene.layout();
    if (layout.fleetAlone()) return addFleet(items);

    if (grid.showsNetwork) {
        addNetwork(items);
    } else {
        items.add({.key = "network",
                   .part = {.kind = Part::Kind::Network},
                   .box = toQt(layout.network),
                   .level = level::roads,
                   .draw = drawHiddenNetwork,
                   .spoken = [](const Item& item) { return partName(item.part); },
                   .corner = layout.network.h / 2});
        addGlyphs(items);
    }

    items.addLayer("grid remarks", level::bridge, drawGridRemarks);
    for (const diagram::PodSlot& slot : grid.tray.waiting) addPod(items, slot);
    addMachines(items, layout.workers);
    if (!grid.tiles.empty()) addZoneColumns(items, grid);
}

} // namespace maqueta::views
