#include "views/canvas/fleet/fleet_item.h"

#include "diagram/machine/worker_grid.h"
#include "picture/pod_table.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_painter.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/fleet/tile_sheet.h"
#include "views/canvas/machine/machine_item.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

// Marks the machines that have a pod of the workload or Service, and returns whether any has.
bool markMachinesOf(const cluster::Picture& picture, const ObjectReference& object,
                    std::vector<bool>& machines) {
    const std::string kind = object.kind.toStdString(), ns = object.ns.toStdString(),
                      name = object.name.toStdString();
    const cluster::ServicePicture* service =
        object.is(api::Kind::Service) ? picture.service(ns, name) : nullptr;
    bool any = false;
    const auto table = cluster::podTableOf(picture);
    const auto mark = [&](std::uint32_t pod) {
        if (const std::int32_t machine = table->rows()[pod].machine; machine >= 0)
            machines[static_cast<std::size_t>(machine)] = any = true;
    };
    if (kind == "Pod") {
        if (const std::int32_t pod = picture.podIndex(ns, name); pod >= 0) mark(std::uint32_t(pod));
        return any;
    }
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& first = picture.pods[run.first];
        if (first.ns == ns && (service ? service->leadsTo(ns, first.workload)
                                       : first.workload == name && first.workloadKind == kind))
            for (std::uint32_t pod = run.first; pod < run.end; ++pod) mark(pod);
    }
    return any;
}

// Returns 0 if the tile is too small to show its name.
double tileNameHeight(const FleetPainter& painter, const QRectF& tile) {
    constexpr double nameLine = 18;
    const bool named = tile.width() > diagram::namedTileWidth - 0.5 &&
                       tile.height() > diagram::namedTileHeight - 0.5 && painter.showsText();
    return named ? nameLine : 0;
}

// The outline lies outside the tile, whose own border shows its state.
void outlineLitTiles(Drawing& d, const std::vector<PlacedTile>& tiles) {
    for (const PlacedTile& tile : tiles)
        if (!tile.dimmed)
            d.box(tile.box.adjusted(-0.7, -0.7, 0.7, 0.7), std::min(6.0, tile.box.height() / 4), {},
                  d(Tone::Leader), 1.4);
}

// The badges of small tiles overlap, so rank 1 is drawn last.
void drawTileRanks(FleetPainter& painter, std::vector<PlacedTile> tiles) {
    std::erase_if(tiles, [](const PlacedTile& tile) { return tile.state.rank == 0; });
    std::ranges::stable_sort(tiles, {}, [](const PlacedTile& tile) { return -tile.state.rank; });
    for (const PlacedTile& tile : tiles)
        drawRank(painter.drawing(),
                 tile.box.center() + QPointF(0, tileNameHeight(painter, tile.box) / 2),
                 tile.state.rank);
}

void drawRanks(Drawing& d, const Item& item) {
    const std::vector<int> ranks = diagram::ranksOfMachines(item.picture(), *item.frame().whatIf);
    for (const diagram::WorkerCard& card : item.layout().workers)
        if (ranks[card.machine] > 0)
            drawRank(d, toQt(card.box).topRight() + QPointF(-2, 2), ranks[card.machine]);
}

const diagram::FleetPool& poolOf(const CanvasScene& scene, const diagram::WorkerCard& tile) {
    const diagram::Fleet& fleet = *scene.layout().fleet;
    return fleet.pools[fleet.poolOf[std::size_t(&tile - scene.layout().workers.data())]];
}

// A tile that is in sight becomes a card when it is large enough.
bool isCard(const CanvasScene& scene, const diagram::WorkerCard& tile) {
    return poolOf(scene, tile).showsCardsAt(scene.look().scale) &&
           scene.seen().intersects(toQt(tile.box));
}

std::vector<bool> litMachines(const Item& item) {
    const cluster::Picture& picture = item.picture();
    std::vector<bool> lit(picture.machines.size());
    bool any = false;
    for (const Part& part : item.scene().marks().selected + item.frame().focus)
        if (!part.object.kind.isEmpty()) any = markMachinesOf(picture, part.object, lit) || any;
    for (const Part& part : item.frame().focus)
        if (const diagram::WorkerCard* tile = tileOf(item.scene(), part))
            lit[tile->machine] = any = true;
    return any ? lit : std::vector<bool>();
}

void drawNamedTile(Drawing& d, const Item& item, const FleetPainter& painter,
                   const PlacedTile& tile) {
    const double head = tileNameHeight(painter, tile.box);
    drawTile(d, tile.box, tile.state, head);
    if (painter.showsText()) drawTilePods(d, tile.box, tile.state, head);
    if (head == 0) return;

    const Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink), .align = Qt::AlignHCenter};
    const QString name = toQString(item.picture().machines[tile.machine].spec.name);
    d.text({tile.box.center().x(), tile.box.y() + 14},
           nameThatFits(d, name, words, tile.box.width() - 6), words);
}

void drawTiles(const Item& item, FleetPainter& painter, const diagram::FleetCensus& census,
               TileSheet& sheet) {
    constexpr double dimmed = 0.3;
    const diagram::Layout& layout = item.layout();
    const diagram::Fleet& fleet = *layout.fleet;
    const std::vector<bool> lit = litMachines(item);
    Drawing& d = painter.drawing();

    std::vector<PlacedTile> tiles;
    for (std::size_t i = 0; i < layout.workers.size(); ++i) {
        const diagram::WorkerCard& tile = layout.workers[i];
        if (showsBars(fleet.pools[fleet.poolOf[i]], item.scene().look().scale) ||
            !painter.sees(tile.box))
            continue;

        const QRectF box = painter.at(tile.box);
        const bool isLit = !lit.empty() && lit[tile.machine];
        if (isCard(item.scene(), tile)) {
            if (isLit) d.box(box.adjusted(-2, -2, 2, 2), 11, {}, d(Tone::Leader), 2.4);
            continue;
        }

        const std::string& machine = item.picture().machines[tile.machine].spec.name;
        if (!item.scene().showsAll() && !item.scene().shows(machinePart(machine))) continue;
        tiles.push_back({tile.machine, box, census.tiles[i], !lit.empty() && !isLit});
    }

    sheet.draw(d, tiles, [&](Drawing& onto, const PlacedTile& tile) {
        Drawing own = onto.dimmedTo(tile.dimmed ? dimmed : 1);
        drawNamedTile(own, item, painter, tile);
    });
    if (!lit.empty()) outlineLitTiles(d, tiles);
    if (painter.showsText()) drawTileRanks(painter, std::move(tiles));
}

void drawTileMarks(const Item& item, FleetPainter& painter) {
    Drawing& d = painter.drawing();
    const auto ring = [&](const Part& part, double apart, Tone tone, double width,
                          Qt::PenStyle style = Qt::SolidLine) {
        const diagram::WorkerCard* tile = tileOf(item.scene(), part);
        if (!tile || !painter.sees(tile->box) || isCard(item.scene(), *tile)) return;
        const QRectF box = painter.at(tile->box).adjusted(-apart, -apart, apart, apart);
        d.box(box, std::min(5 + apart, box.height() / 4), {}, d(tone), width, style);
    };
    const Marks& marks = item.scene().marks();
    ring(marks.hovered, 0, Tone::InkSoft, 1.6);
    for (const Part& part : marks.selected) ring(part, 0.5, Tone::Ink, 2.4);
    if (marks.hasKeys) ring(marks.focused, 3.5, Tone::Ink, 1.6, Qt::DashLine);
    if (item.scene().verdictFor(marks.dropTarget).accepted)
        ring(marks.dropTarget, 1, Tone::Leader, 3);
}

QString spokenTile(const Item& item) {
    using diagram::NodeResource;
    const cluster::MachinePicture& m = machineOf(item);
    const diagram::Fleet& fleet = *item.layout().fleet;
    const auto tile = std::size_t(tileOf(item.scene(), item.part) - item.layout().workers.data());
    const auto table = cluster::podTableOf(item.picture());
    QStringList lines{spokenMachine(item),
                      namesOfZone(fleet, fleet.zoneOf[tile]).first() + ", " +
                          nameOfPool(fleet, fleet.poolOf[tile]),
                      podsText(table->on(item.index).size()) + " · " +
                          loadText(diagram::requestedOf(m, NodeResource::Cpu),
                                   diagram::requestedOf(m, NodeResource::Memory))};
    if (diagram::isFull(m)) lines.last() += " · " + CanvasText::tr("full");
    for (const std::string& taint : m.taints)
        lines << CanvasText::tr("taint %1").arg(toQString(taint));
    constexpr qsizetype mostLines = 9;
    for (const cluster::FaultPicture& fault : item.picture().faults)
        if ((fault.kind || fault.process.valid()) &&
            std::ranges::count(fault.machines, item.index) > 0)
            lines << sentenceText(fault.says);
    for (const std::uint32_t here : table->on(item.index)) {
        if (!m.ready || lines.size() >= mostLines) break;
        const cluster::PodPicture& pod = item.picture().pods[here];
        if (const cluster::Trouble trouble = item.picture().troubleOf(pod); !trouble.empty())
            lines << QStringLiteral("%1: %2").arg(toQString(pod.name), toQString(trouble.word));
    }
    return lines.join('\n');
}

// A card needs text of about 12 units, and a whole tile may measure only a few. So cards have
// smaller units than the scene. They grow to their usual size on screen, and then get more room.
void addCardsOfTiles(SceneItems& items) {
    const CanvasScene& scene = items.scene;
    double k = scene.look().scale;
    std::map<const diagram::FleetPool*, std::vector<const diagram::WorkerCard*>> tilesOfPools;
    for (const diagram::WorkerCard& tile : scene.layout().workers) {
        if (!isCard(scene, tile)) continue;
        tilesOfPools[&poolOf(scene, tile)].push_back(&tile);
        k = std::max(k, poolOf(scene, tile).scaleOfCards());
    }

    items.units = {.scale = 1 / k};
    const auto enlarged = [k](const diagram::Box& b) {
        return diagram::Box{b.x * k, b.y * k, b.w * k, b.h * k};
    };
    for (const auto& [pool, tiles] :
         tilesOfPools) { // Cards that are filled together are of one size.
        diagram::Layout cards;
        for (const diagram::WorkerCard* tile : tiles)
            cards.workers.push_back(diagram::workerCardAt(tile->machine, enlarged(tile->box), {}));
        diagram::placeCardsFor(scene.picture(), items.look().px(diagram::smallWords), cards);
        addMachines(items, items.keep(std::move(cards.workers)));
    }

    // A tile has no room for badges. They stand above it while it alone is selected.
    const QVector<Part>& selected = scene.marks().selected;
    const diagram::WorkerCard* chosen =
        selected.size() == 1 ? tileOf(scene, selected.first()) : nullptr;
    addFaults(items, [&](std::uint32_t machine) {
        constexpr double forBadges = 260, high = 60;
        const diagram::WorkerCard* tile = scene.layout().worker(machine);
        if (tile && isCard(scene, *tile)) return enlarged(tile->box);
        if (!tile || tile != chosen) return diagram::Box();
        return diagram::Box{
            std::min(k * tile->box.x, k * scene.layout().fleet->box.right() - forBadges),
            k * tile->box.y - 8, forBadges, high};
    });
    items.units = {};
}

} // namespace

const diagram::WorkerCard* tileOf(const CanvasScene& scene, const Part& part) {
    if (!scene.layout().fleet || part.kind != Part::Kind::Machine) return nullptr;
    const std::int32_t machine = scene.picture().machineIndex(part.machine.toStdString());
    return machine < 0 ? nullptr : scene.layout().worker(std::uint32_t(machine));
}

const diagram::WorkerCard* tileBelow(const CanvasScene& scene, const Part& part) {
    if (!scene.layout().fleet || part.kind != Part::Kind::Pod) return tileOf(scene, part);
    const cluster::PodPicture* pod =
        scene.picture().pod(part.object.ns.toStdString(), part.object.name.toStdString());
    return pod && pod->machine >= 0 ? scene.layout().worker(std::uint32_t(pod->machine)) : nullptr;
}

const diagram::FleetCensus& KeptCensus::of(const Frame& frame, const diagram::Fleet& fleet,
                                           const std::vector<diagram::WorkerCard>& tiles) {
    if (std::exchange(counted_, frame.picture).lock() != frame.picture)
        census_ = diagram::censusOf(*frame.picture, fleet, tiles, frame.whatIf.get());
    return census_;
}

// Marks cards with the ranks of the weak spots that a what-if question has found.
void addRanks(SceneItems& items) {
    items.addLayer("ranks", level::glyph, drawRanks);
}

void addFleet(SceneItems& items) {
    const diagram::Layout& layout = items.scene.layout();
    const auto draw = [&layout, &sheet = *items.tileSheet,
                       kept = KeptCensus()](Drawing& d, const Item& item) mutable {
        const diagram::FleetCensus& census = kept.of(item.frame(), *layout.fleet, layout.workers);
        FleetPainter painter(d, layout, census, item.scene().seen());
        if (item.scene().showsAll()) painter.draw();
        drawTiles(item, painter, census, sheet);
        drawTileMarks(item, painter);
    };
    items.add({.key = "fleet",
               .box = toQt(layout.fleet->box),
               .draw = draw,
               .isShown = always,
               .change = Change::Cuts});

    for (const diagram::WorkerCard& tile : layout.workers) {
        if (isCard(items.scene, tile)) continue;

        Item item = machineItem(items, tile.machine, tile.box);
        item.spoken = spokenTile;
        item.hits = [&pool = poolOf(items.scene, tile)](const Item& own, QPointF at) {
            return own.box.contains(at) && !showsBars(pool, own.scene().look().scale);
        };
        items.add(std::move(item));
    }
    addCardsOfTiles(items);
}

} // namespace maqueta::views
