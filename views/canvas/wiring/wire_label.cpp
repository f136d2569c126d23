#include "views/canvas/wiring/wire_label.h"

#include "views/canvas/placer.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

constexpr double labelPad = 14, labelGap = 14, labelKeyPad = 7;

QRectF labelPlace(QSizeF size, const QRectF& beside, const QRectF& view, const QRectF& spared) {
    const QRectF room = view.adjusted(8, 8, -8, -8);
    const double middle = beside.center().y() - size.height() / 2;
    QList<QRectF> places;
    for (const QRectF& near : {beside, beside | spared})
        for (const QPointF corner : {QPointF(beside.left(), near.bottom() + labelGap),
                                     QPointF(near.right() + labelGap, middle),
                                     QPointF(beside.left(), near.top() - labelGap - size.height()),
                                     QPointF(near.left() - labelGap - size.width(), middle)}) {
            QRectF box(corner, size);
            box.moveLeft(std::max(room.left(), std::min(box.left(), room.right() - size.width())));
            box.moveTop(std::max(room.top(), std::min(box.top(), room.bottom() - size.height())));
            places << box;
        }

    const Placer placer({beside.adjusted(-4, -4, 4, 4), spared});
    return placer.bestOf(places);
}

} // namespace

QString WireLabel::text() const {
    return (QStringList(says.endsWith('.') ? says : says + '.') + lines).join(' ');
}

WireLabel labelOfWire(const application::Wire& wire) {
    WireLabel label{.says = sentenceText(wire.says), .good = bool(wire)};
    for (const base::Sentence& effect : wire.effects) label.lines << sentenceText(effect);
    return label;
}

void drawWireLabel(Drawing& d, const WireLabel& label, const QRectF& beside, const QRectF& view,
                   const QRectF& spared) {
    if (label.says.isEmpty()) return;
    const QColor ink = d(Tone::Canvas);
    const double widest = view.width() - 4 * labelPad, row = d.look().px(13) + 7;
    const Words head{.px = 13, .weight = semiBold, .ink = ink, .widest = widest, .above = true};
    const Words body{.px = 13, .ink = ink, .widest = widest, .above = true};
    const double cross = label.good ? 0 : 20;
    double keys = -labelGap, width = d.width(label.says, head) + cross;
    for (const QString& line : label.lines) width = std::max(width, d.width(line, body));
    for (const auto& [key, does] : label.keys)
        keys += d.width(key, body) + d.width(does, body) + 3 * labelKeyPad + labelGap;
    const double rows = 1 + double(label.lines.size()) + (label.keys.isEmpty() ? 0 : 1.4);
    const QRectF box =
        labelPlace({std::min(widest, std::max(width, keys)) + 2 * labelPad, rows * row + 18},
                   beside, view, spared);
    d.box(box, 8, d(Tone::Ink));

    QPointF at(box.x() + labelPad, box.y() + row + 4);
    if (!label.good) d.strokeAt(at + QPointF(6, -row / 4), crossGlyph(4.5), ink, 2.2);
    d.text(at + QPointF(cross, 0), label.says, head);
    for (const QString& line : label.lines) d.text(at += QPointF(0, row), line, body);
    at.ry() += 1.3 * row;
    for (const auto& [key, does] : label.keys) {
        const QRectF cap(at.x(), at.y() - row + 5, d.width(key, body) + 2 * labelKeyPad, row);
        d.box(cap, 4, {}, d.look()(Tone::Canvas, 0.6));
        d.text(at + QPointF(labelKeyPad, 0), key, body);
        at.setX(cap.right() + labelKeyPad);
        at.rx() += d.text(at, does, body) + labelGap;
    }
}

} // namespace maqueta::views
