// The tray holds the pods that wait for a node.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/machine/why_words.h"
#include "views/canvas/view_items.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

bool hasCardOfItsOwn(const story::Step& step, const diagram::RecordBand& band) {
    if (step.ways.empty()) return false;
    const api::ObjectId& written = step.ways.front().back().object;
    return !written.empty() && band.cardOf({.object = written});
}

QString spokenTray(const Item& item) {
    const diagram::Tray& tray = *item.layout().tray();
    std::size_t pods = tray.unseen;
    for (const diagram::PodSlot& slot : tray.waiting) pods += slot.standsFor;
    QStringList said{CanvasText::tr("Waiting for a node: %1 pods").arg(pods)};
    const cluster::Picture& picture = item.picture();
    for (const diagram::TroubleNote& note : tray.notes)
        said << toQString(note.who) + ": " +
                    sentenceText(picture.troubleOf(picture.pods[note.pod]).plain);
    return said.join("; ");
}

bool hasAttention(const Item& item) {
    const Marks& marks = item.scene().marks();
    return !isNothing(marks.dragged) || item.isHovered() || marks.focused == item.part ||
           item.frame().focus.contains(item.part);
}

void drawTrayAsRecord(Drawing& d, const Item& item, const QString& record) {
    const QRectF b = item.box;
    const diagram::Tray& tray = *item.layout().tray();
    drawRecord(d, b, d(Tone::Ink), 2.6);

    // The text gets the room that the pods leave, or else the place of the title.
    const double taken = tray.waiting.empty() ? b.x() : tray.placeOf(tray.waiting.size()).x;
    const double room = b.right() - 14 - std::max(taken, b.x() + 6);
    Words words{.px = 17, .weight = semiBold, .ink = d(Tone::Ink), .align = Qt::AlignRight};
    if (!d.fits(record, words, room)) words.px = 12;

    const bool isTitleWider = tray.notes.empty() && tray.unseen == 0 && tray.title.w > room;
    const bool takesTitle = isTitleWider && !d.fits(record, words, room);
    if (takesTitle) words.align = Qt::AlignLeft;
    words.widest = std::max(1.0, takesTitle ? tray.title.w : room);

    const double x = takesTitle ? b.x() + 8 : b.right() - 14;
    d.label({x, b.center().y()}, d.shortened(record, words, words.widest), words);
}

void drawTrayLabels(Drawing& d, const Item& item, bool withTitle) {
    const Look& look = d.look();
    const QRectF b = item.box;
    if (look.px(12) > b.height()) return;

    const diagram::Tray& tray = *item.layout().tray();
    const Words name{.px = 12, .weight = medium, .ink = look(Tone::InkSoft)};
    if (withTitle)
        d.label({tray.title.x, tray.title.centre().y},
                d.firstThatFits({CanvasText::tr("Waiting for a node"), CanvasText::tr("Waiting")},
                                name, tray.title.w),
                name);

    const cluster::Picture& picture = item.picture();
    for (const diagram::TroubleNote& note : tray.notes)
        drawWhy(d, toQt(note.box), toQString(note.who), picture.troubleOf(picture.pods[note.pod]));
    if (tray.unseen > 0 && look.podNamesFit())
        d.label({b.right() - 12, tray.placeOf(tray.waiting.size()).y},
                QStringLiteral("+%1").arg(tray.unseen), boldWords(d, Qt::AlignRight));
}

void drawTray(Drawing& d, const Item& item) {
    if (item.box.isEmpty()) return;

    // In the Control plane view, the tray also shows the record that a story's step writes.
    const auto* plane = item.layout().as<diagram::ControlPlaneLayout>();
    const story::Step* step = plane ? item.frame().step.get() : nullptr;
    const bool stepReports = step && step->reports();
    const bool isElsewhere = stepReports || (step && hasCardOfItsOwn(*step, plane->records));
    const QString record =
        step && !isElsewhere && !item.frame().leadsIn() ? sentenceText(step->record) : QString();

    const diagram::Tray& tray = *item.layout().tray();
    const bool empty = tray.waiting.empty() && tray.unseen == 0 && record.isEmpty();
    if (empty && (isElsewhere || !hasAttention(item))) return;

    if (record.isEmpty()) {
        const bool stuck = !tray.notes.empty();
        d.box(item.box, item.corner, d(stuck ? Tone::Panel : Tone::Canvas),
              d(stuck ? Tone::Pending : Tone::Border), d.look().stroke(1.4), Qt::CustomDashLine);
    } else {
        drawTrayAsRecord(d, item, record);
    }
    // As the goal of a cargo, or once its pod has set off, it stays without words.
    const bool isOnlyStop = step && (empty || step->milestone == story::Milestone::Started);
    drawTrayLabels(d, item, record.isEmpty() && !isOnlyStop);
}

} // namespace

// Waiting pods are never dimmed.
void addTray(SceneItems& items, const diagram::Tray& tray) {
    items.add({.key = "tray",
               .part = {.kind = Part::Kind::Tray},
               .box = toQt(tray.box),
               .level = level::bridge,
               .draw = drawTray,
               .spoken = spokenTray,
               .inFocus = always,
               .corner = 15});
    for (const diagram::PodSlot& slot : tray.waiting) addPod(items, slot, true);
}

} // namespace maqueta::views
