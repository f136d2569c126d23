#include "views/canvas/items/tray_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/story/record_items.h"
#include "views/canvas/items/workers/why_words.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {

QString TrayItem::spoken() const {
    const diagram::Tray& tray = *canvas().layout().tray();
    std::size_t pods = tray.unseen;
    for (const diagram::PodSlot& slot : tray.waiting) pods += slot.standsFor;
    QStringList said{CanvasText::tr("Waiting for a node: %1 pods").arg(pods)};
    const cluster::Picture& picture = canvas().picture();
    for (const diagram::TroubleNote& note : tray.notes)
        said << toQString(note.who) + ": " +
                    sentenceText(picture.troubleOf(picture.pods[note.pod]).plain);
    return said.join("; ");
}

void TrayItem::draw(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    if (b.isEmpty()) return;
    const diagram::Tray& tray = *canvas().layout().tray();
    const story::Step* step =
        canvas().layout().as<diagram::ControlPlaneLayout>() ? canvas().frame().step.get() : nullptr;
    // It is also the place of the record that a step writes, unless that is a workload's.
    const QString record = step && !step->reports() ? sentenceText(step->record) : QString();
    if (step && step->reports() && tray.waiting.empty() && tray.unseen == 0) return;
    // An empty tray shows only when somebody may look for it.
    const Marks& marks = canvas().marks();
    if (tray.waiting.empty() && tray.unseen == 0 && isNothing(marks.dragged) && !hovered() &&
        marks.focused != part() && record.isEmpty() && !canvas().frame().focus.contains(part()))
        return;
    const bool stuck = !tray.notes.empty();
    if (!record.isEmpty()) {
        drawRecord(d, b, look(Tone::Ink), 2.6);
        Words words{.px = 17, .weight = semiBold, .ink = look(Tone::Ink), .align = Qt::AlignRight};
        const double taken = tray.waiting.empty() ? b.x() : tray.placeOf(tray.waiting.size()).x;
        if (!d.fits(record, words, b.right() - 14 - taken)) words.px = 12;
        // The pods and their reasons come first.
        if (d.fits(record, words, b.right() - 14 - taken))
            d.label({b.right() - 14, b.center().y()}, record, words);
        else if (!stuck && tray.unseen == 0 && d.fits(record, words, tray.title.w))
            d.label({b.x() + 8, b.center().y()}, record,
                    {.px = 12, .weight = semiBold, .ink = look(Tone::Ink)});
    } else
        d.box(b, corner(), look(stuck ? Tone::Panel : Tone::Canvas),
              look(stuck ? Tone::Pending : Tone::Border), look.stroke(1.4), Qt::CustomDashLine);
    const double px = look.px(12);
    if (px > b.height()) return;
    const Words name{.px = 12, .weight = medium, .ink = look(Tone::InkSoft)};
    if (record.isEmpty())
        d.label({tray.title.x, tray.title.centre().y},
                d.firstThatFits({CanvasText::tr("Waiting for a node"), CanvasText::tr("Waiting")},
                                name, tray.title.w),
                name);
    const cluster::Picture& picture = canvas().picture();
    for (const diagram::TroubleNote& note : tray.notes)
        drawWhy(d, toQt(note.box), toQString(note.who), picture.troubleOf(picture.pods[note.pod]));
    if (tray.unseen > 0 && look.podNamesFit())
        d.label({b.right() - 12, tray.placeOf(tray.waiting.size()).y},
                QStringLiteral("+%1").arg(tray.unseen), boldWords(d, Qt::AlignRight));
}

} // namespace maqueta::views
