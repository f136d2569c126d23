// Judges a painting: required facts are there, different names look different, and nothing is cut,
// covered or too small.
#pragma once

#include "window/shape/painting.h"
#include "window/shape/required_facts.h"

namespace maqueta::tests {

class PaintingJudge {
public:
    PaintingJudge(const Painting& painting, const QList<DrawnObject>& objects)
        : painting_(painting), objects_(objects) {}

    // Returns a sentence for each flaw. `smallest` is in pixels.
    QStringList flaws(double smallest) {
        for (std::size_t i = 0; i < painting_.texts.size(); ++i) judgeText(i, smallest);
        for (std::size_t i = 0; i < painting_.shapes.size(); ++i) judgePod(i);
        judgeObjects();

        flaws_.removeDuplicates();
        return flaws_;
    }

private:
    using Kind = views::PaintedShape::Kind;
    static constexpr double slack = 1.5; // Pixels are rounded.
    static constexpr QChar ellipsis = QChar(0x2026);

    static QRectF inside(const QRectF& box) { return box.adjusted(slack, slack, -slack, -slack); }
    static QString quoted(const views::Written& text) { return '"' + text.wanted + '"'; }

    // A name may lose its middle. Any other word may not.
    static bool mayBeCut(const views::Written& text) {
        static const QRegularExpression longName("^[a-z0-9.-]{13,}$");
        return longName.match(text.wanted).hasMatch();
    }

    void judgeText(std::size_t index, double smallest) {
        const views::Written& text = painting_.texts[index];
        const QRectF ink = inside(text.ink);
        if (ink.isEmpty() || !painting_.area.intersects(ink)) return;

        if (text.shown != text.wanted && !mayBeCut(text)) flaws_ << quoted(text) + " is cut";
        if (text.px < smallest - 0.01) flaws_ << quoted(text) + " is too small";
        for (std::size_t later = index + 1; later < painting_.texts.size(); ++later)
            if (painting_.texts[later].ink.intersects(ink))
                flaws_ << quoted(painting_.texts[later]) + " lies on " + quoted(text);

        if (const QString what = shapeOver(index); !what.isEmpty())
            flaws_ << what + " lies on " + quoted(text);
    }

    // A line passes under a text that has a ground of its own.
    QString shapeOver(std::size_t index) const {
        const QRectF ink = inside(painting_.texts[index].ink);
        QString found;
        for (const views::PaintedShape& shape : painting_.shapes) {
            if (!shape.outline.controlPointRect().adjusted(-1, -1, 1, 1).intersects(ink)) continue;

            const bool isLater = shape.textsBelow > index;
            if (shape.kind == Kind::Ring || shape.kind == Kind::Arrow) {
                if (QPainterPathStroker().createStroke(shape.outline).intersects(ink))
                    found = shape.kind == Kind::Ring ? "a ring" : "an arrow";
            } else if (isLater && shape.outline.intersects(ink)) {
                return shape.kind == Kind::Pod ? "a pod" : "a box";
            } else if (shape.kind == Kind::OpaqueBox && shape.outline.contains(ink)) {
                found.clear();
            }
        }
        return found;
    }

    // A pod's own signs are small boxes on its edge, so only its middle must stay free.
    void judgePod(std::size_t index) {
        const views::PaintedShape& pod = painting_.shapes[index];
        if (pod.kind != Kind::Pod) return;

        const QRectF bounds = pod.outline.boundingRect();
        for (const views::PaintedShape& later : std::span(painting_.shapes).subspan(index + 1)) {
            const bool isOpaque = later.kind == Kind::OpaqueBox || later.kind == Kind::Pod;
            const bool isOwnSign =
                later.kind == Kind::OpaqueBox && bounds.contains(later.outline.boundingRect());
            if (isOpaque && !isOwnSign && later.outline.contains(bounds.center()))
                flaws_ << "a pod is covered";
        }
    }

    QStringList textsOn(const DrawnObject& object) const {
        QStringList texts;
        for (const views::Written& text : painting_.texts)
            if (object.box.contains(text.ink.center())) texts << text.shown;
        return texts;
    }

    // The name comes first on its object, and may take two lines.
    QString nameOn(const DrawnObject& object) const {
        const auto isPiece = [&](const QString& piece) { return object.name.contains(piece); };
        QString name;
        for (const QString& text : textsOn(object)) {
            const bool isOfName =
                text.size() > 1 && std::ranges::all_of(text.split(ellipsis), isPiece);
            if (isOfName) name += text;
            if (!isOfName && !name.isEmpty()) break;
        }
        return name;
    }

    void judgeObjects() {
        QSet<QString> names;
        for (const DrawnObject& object : objects_) {
            const QString name = nameOn(object);
            if (name.isEmpty() || name.endsWith('-')) flaws_ << object.name + " has no name";
            if (!name.isEmpty() && names.contains(object.kind + name)) flaws_ << "two read " + name;
            names << object.kind + name;

            const QString all = textsOn(object).join(' ');
            for (const QRegularExpression& word : object.words)
                if (!all.contains(word)) flaws_ << object.name + " lacks " + word.pattern();
        }
    }

    const Painting& painting_;
    const QList<DrawnObject>& objects_;
    QStringList flaws_;
};

} // namespace maqueta::tests
