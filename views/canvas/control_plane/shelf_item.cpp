// etcd's snapshots. Each can be dragged onto the control plane.
#include "diagram/text/picture_names.h"
#include "diagram/text/short_names.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

const cluster::SnapshotPicture* snapshotOf(const cluster::Picture& picture, quint32 number) {
    for (const auto& s : picture.snapshots)
        if (s.number == number) return &s;
    return nullptr;
}

// Lists the workloads between `head` and `bottom`. The last row counts those that do not fit.
void drawSnapshotWorkloads(Drawing& d, const CanvasScene& scene,
                           const cluster::SnapshotPicture& snapshot, const QRectF& head,
                           double bottom) {
    const double px = d.look().px(12);
    const double pitch = 1.2 * px + 1.5;
    const auto rows = static_cast<std::size_t>(std::max(0.0, (bottom - head.bottom()) / pitch));
    const std::size_t all = snapshot.workloads ? snapshot.workloads->size() : 0;

    // Sorting by hue gives the same order as the workloads have elsewhere in the diagram.
    constexpr std::size_t mostSorted = 64;
    std::vector<std::pair<int, const cluster::WorkloadPicture*>> shown;
    for (std::size_t i = 0; i < std::min(mostSorted, all); ++i) {
        const cluster::WorkloadPicture& workload = (*snapshot.workloads)[i];
        shown.emplace_back(scene.hueOf(workload.ns, workload.name), &workload);
    }
    std::ranges::sort(shown);
    std::vector<std::string> names;
    for (const auto& [hue, workload] : shown) names.push_back(workload->name);
    shown.resize(std::min(rows, shown.size()));

    const auto bare = [&](const std::string& name) {
        return diagram::withoutPrefix(name, diagram::droppablePrefixOf(name, names));
    };
    const auto fitsAfter = [&](double indent, const std::string& text) {
        return d.fits(toQString(text), {.px = 12}, head.width() - 12 - indent - 0.2 * px);
    };
    // Before a name is cut, the row's border takes the colour of its hexagon.
    const bool hasHexagons = std::ranges::all_of(
        shown, [&](const auto& row) { return fitsAfter(1.6 * px, bare(row.second->name)); });
    const double indent = (hasHexagons ? 1.6 : 0.25) * px;
    const auto fits = std::bind_front(fitsAfter, indent);

    for (std::size_t i = 0; i < shown.size(); ++i) {
        const auto [hue, workload] = shown[i];
        const QRectF card(head.x() + 6, head.bottom() + 1 + pitch * double(i), head.width() - 12,
                          pitch - 1);
        const QColor colour = workloadHue(hue, d.look().theme);
        const bool isCount = i + 1 == rows && all > rows;
        d.box(card, 2, d(Tone::Panel), hasHexagons || isCount ? d(Tone::RecordLine) : colour, 0.8);

        const Words words{.px = 12, .ink = d(Tone::Ink), .widest = card.width() - indent};
        if (isCount) {
            const QString more = QStringLiteral("+%1").arg(all - i);
            const QString count =
                CanvasText::tr("%1 workloads").arg(i == 0 ? QString::number(all) : more);
            d.label(card.center(), d.firstThatFits({count, more}, words, card.width() - 2),
                    {.px = 12, .ink = words.ink, .align = Qt::AlignHCenter});
            return;
        }

        if (hasHexagons)
            d.stroke(hexagon({card.x() + 0.8 * px, card.center().y()}, 0.42 * px), colour, 1.5);
        const std::string wanted = workload->lasts() ? " ×" + std::to_string(workload->wanted) : "";
        // The count gives way before the name loses more than its prefix.
        const std::string& name = workload->name;
        const std::string text = diagram::withShorterName(
            fits(bare(name) + wanted) ? name + wanted : name, name, names, fits);
        d.label({card.x() + indent, card.center().y()}, toQString(text), words);
    }
}

QString spokenShelf(const Item& item) {
    return CanvasText::tr("Snapshots: %1").arg(item.picture().snapshots.size());
}

void drawShelf(Drawing& d, const Item& item) {
    const auto& plane = std::get<diagram::ControlPlaneLayout>(item.layout().subject);
    const bool covered = item.scene().hasButtons() && item.frame().machines;
    if (!covered && !plane.camera.empty() && d.look().controls)
        drawCamera(d, toQt(plane.camera), partName(item.part), item.border(d.look(), Tone::Border));
    if (const std::size_t all = item.picture().snapshots.size(); all > 1)
        d.label(item.box.center(), CanvasText::tr("%1 more…").arg(all - 1),
                boldWords(d, Qt::AlignHCenter));
}

QString spokenSnapshot(const Item& item) {
    const auto* s = snapshotOf(item.picture(), item.part.snapshot);
    if (!s) return {};
    return CanvasText::tr(
               "Snapshot %1, %2, taken at %3; drag it onto the control plane to restore it")
        .arg(s->number)
        .arg(revisionText(s->revision), clockLabel(s->taken));
}

bool isSnapshotPointedAt(const Item& item) {
    const QVector<Part>& focus = item.frame().focus;
    return focus.contains(item.part) || focus.contains({.kind = Part::Kind::Shelf});
}

// The copies that have landed belong to it, so they fade into its rows.
void drawComingSnapshot(Drawing& d, const CanvasScene& scene) {
    const diagram::LeadIn& leadIn = scene.pose().leadIn;
    d.box(toQt(leadIn.comingSnapshot), 10, d(Tone::Panel), d(Tone::Ink), d.look().stroke(1.6),
          Qt::CustomDashLine);
    for (const diagram::Cargo& copy : leadIn.cargo)
        if (copy.hasLanded) drawCopyOfRecord(d, scene, copy);
}

void drawSnapshot(Drawing& d, const Item& item) {
    if (!item.pose().leadIn.comingSnapshot.empty()) return drawComingSnapshot(d, item.scene());

    const QRectF b = item.box;
    const auto* s = snapshotOf(item.picture(), item.part.snapshot);
    if (!s) return;

    const bool lit = isSnapshotPointedAt(item);
    d.box(b, item.corner, d(Tone::Record),
          item.border(d.look(), lit ? Tone::Ink : Tone::RecordLine), lit ? 2.6 : 1.4);

    const QRectF head(b.x(), b.y(), b.width(), d.look().px(12) + 11);
    if (item.acts()) d.box(head, item.corner, d(Tone::Ink));
    const Words title{.px = 14,
                      .weight = semiBold,
                      .ink = d(item.acts() ? Tone::Panel : Tone::Ink),
                      .align = Qt::AlignHCenter};
    d.label(
        head.center(),
        d.firstThatFits({partName(item.part), QString::number(s->number)}, title, b.width() - 8),
        title);

    const auto& plane = std::get<diagram::ControlPlaneLayout>(item.layout().subject);
    const double bottom = plane.restore.empty() ? b.bottom() - 4 : plane.restore.y - 1;
    drawSnapshotWorkloads(d, item.scene(), *s, head, bottom);
}

} // namespace

void drawCopyOfRecord(Drawing& d, const CanvasScene& scene, const diagram::Cargo& cargo) {
    const double px = d.look().px(12);
    QRectF sheet(0, 0, 9 * px, 1.9 * px);
    sheet.moveCenter(toQt(cargo.at));
    drawRecord(d, sheet, d(Tone::Ink), 1.8);

    const QPointF sign(sheet.x() + px, sheet.center().y());
    d.strokeAt(sign, hexagon({}, 0.45 * px),
               workloadHue(scene.hueOf(cargo.ns, cargo.name), d.look().theme), 1.6);
    d.label(sign + QPointF(0.9 * px, 0), toQString(cargo.name),
            {.px = 12, .weight = semiBold, .ink = d(Tone::Ink), .widest = 6.4 * px, .above = true});
}

void drawCamera(Drawing& d, const QRectF& box, const QString& text, const QColor& border) {
    Words words{.px = 13, .weight = semiBold, .ink = d(Tone::Ink)};
    const QStringList ways{text, CanvasText::tr("Snapshot")};
    d.box(box, 10, d(Tone::Panel), border);
    const double stroke = d.look().stroke(1.8);
    if (box.height() > 3.5 * d.look().px(12)) {
        d.strokeAt({box.center().x(), box.y() + 0.33 * box.height()}, cameraGlyph(), d(Tone::Ink),
                   stroke);
        words.align = Qt::AlignHCenter;
        d.label({box.center().x(), box.y() + 0.72 * box.height()},
                d.firstThatFits(ways, words, box.width() - 8), words);
        return;
    }
    d.strokeAt({box.x() + 17, box.center().y()}, cameraGlyph(), d(Tone::Ink), stroke, 0.8);
    d.label({box.x() + 32, box.center().y()}, d.firstThatFits(ways, words, box.width() - 35),
            words);
}

void addSnapshots(SceneItems& items, const diagram::ControlPlaneLayout& plane) {
    items.add({.key = "shelf",
               .part = {.kind = Part::Kind::Shelf},
               .box = toQt(plane.shelf),
               .level = level::card,
               .draw = drawShelf,
               .spoken = spokenShelf,
               .corner = 10,
               .beyond = toQt(plane.camera)});

    // Before the first snapshot, the item only keeps its place.
    const Part part =
        plane.snapshotCard.empty()
            ? Part()
            : Part{.kind = Part::Kind::Snapshot,
                   .snapshot = items.scene.picture().snapshots[plane.snapshot].number};
    items.add(
        {.key = "snapshot",
         .part = part,
         .box = toQt(plane.snapshotPlace),
         .level = level::chip,
         .draw = drawSnapshot,
         .spoken = spokenSnapshot,
         .inFocus = [](const Item& item) { return item.isLookedAt() || isSnapshotPointedAt(item); },
         .corner = 10});
}

} // namespace maqueta::views
