#include "views/canvas/items/fault_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

// "API: ": which process of its machine it hits; empty when it hits all of it.
QString sufferer(const cluster::FaultPicture& fault, const cluster::Picture& picture) {
    for (const cluster::ProcessPicture& process : picture.processes)
        if (fault.process.valid() && process.id == fault.process)
            return processShort(process.kind) + ": ";
    return {};
}

// The x that heals the fault stands behind the words, but not on paper.
double besideWordsIn(const Look& look) {
    return !look.controls ? 12 + 10 : 12 + 28;
}

} // namespace

QString FaultItem::words(const cluster::FaultPicture& fault, const cluster::Picture& picture) {
    return sufferer(fault, picture) + faultName(fault);
}

double FaultItem::width(const Look& look, const QString& words) {
    return textWidth(look, words, {.px = 12, .weight = semiBold, .ink = {}}) + besideWordsIn(look) +
           2;
}

QString FaultItem::spoken() const {
    const auto& faults = canvas().picture().faults;
    if (part().fault >= faults.size()) return {};
    return CanvasText::tr("%1; Delete repairs it").arg(sentenceText(faults[part().fault].says));
}

void FaultItem::draw(Drawing& d) {
    const auto& faults = canvas().picture().faults;
    if (part().fault >= faults.size()) return;
    const cluster::FaultPicture& fault = faults[part().fault];
    // The badge names its process where that has room. The tip always does.
    drawBadge(d, box(), {words(fault, canvas().picture()), faultName(fault)}, tone(fault),
              hovered());
}

void FaultItem::drawBadge(Drawing& d, const QRectF& b, const QStringList& ways, Tone tone,
                          bool lit) {
    const Look& look = d.look();
    d.pill(b, look(Tone::Panel), look(tone), look.stroke(1.8));
    if (look.controls) {
        const QPointF cross(b.right() - 14, b.center().y());
        d.dot(cross, 8, lit ? look(tone) : QColor());
        d.strokeAt(cross, crossGlyph(3.6), look(lit ? Tone::Panel : Tone::Ink), look.stroke(1.8));
    }
    Words words{.px = 12, .weight = semiBold, .ink = look(Tone::Ink), .above = true};
    const double room = b.width() - besideWordsIn(look);
    const QString fitting = d.firstThatFits(ways, words, room);
    if (fitting.isEmpty()) words.widest = std::max(1.0, room + 8);
    d.label({b.x() + (fitting.isEmpty() ? 7 : 12), b.center().y()},
            fitting.isEmpty() ? ways.last() : fitting, words);
}

} // namespace maqueta::views
