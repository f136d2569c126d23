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

    // Returns a sentence for each flaw.
    QStringList flaws() {
        for (std::size_t i = 0; i < painting_.texts.size(); ++i) judgeText(i);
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

    static bool isPartOf(const QString& text, const QString& name) {
        const auto isPiece = [&](const QString& piece) { return name.contains(piece); };
        return text.size() > 1 && std::ranges::all_of(text.split(ellipsis), isPiece);
    }

    bool isName(QString word) const {
        static const QRegularExpression around("^…|[:,;.…]+$"),
            hasParts("^[a-z0-9.:_=,]*[-/][-a-z0-9./:_=,…]+$");
        word.remove(around);
        const auto endsWithIt = [&](const QString& name) { return name.endsWith(word); };
        return word.contains(hasParts) || std::ranges::any_of(painting_.names, endsWithIt);
    }

    // A name may lose its prefix or its middle, and still differs from others. No other word may.
    void judgeShortened(const views::Written& text) {
        const QStringList wanted = text.wanted.split(' '), shown = text.shown.split(' ');
        bool isCut = wanted.size() != shown.size();
        for (qsizetype i = 0; i < wanted.size() && !isCut; ++i)
            isCut = wanted[i] != shown[i] && (!isName(wanted[i]) || shown[i].size() < 4);
        if (isCut) flaws_ << quoted(text) + " is cut";

        if (wantedOfShown_.value(text.shown, text.wanted) != text.wanted)
            flaws_ << "two read " + text.shown;
        wantedOfShown_[text.shown] = text.wanted;
    }

    void judgeText(std::size_t index) {
        const views::Written& text = painting_.texts[index];
        const QRectF ink = inside(text.ink);
        const bool scrolls = painting_.controlsAt > 0;
        const bool isOutOfSight =
            !painting_.area.intersects(ink) || (!text.above && ink.bottom() > painting_.controlsAt);
        if (ink.isEmpty() || (scrolls && isOutOfSight)) return;

        if (!scrolls && !painting_.area.contains(ink))
            flaws_ << quoted(text) + " leaves the picture";
        if (text.shown != text.wanted) judgeShortened(text);
        if (text.px < std::floor(painting_.smallest) - 0.01)
            flaws_ << quoted(text) + " is too small";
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

    QStringList textsIn(const QRectF& box) const {
        QStringList texts;
        for (const views::Written& text : painting_.texts)
            if (!text.shown.isEmpty() && box.contains(text.ink.center())) texts << text.shown;
        return texts;
    }

    // The name comes first on its object, and may take two lines.
    QString nameOn(const DrawnObject& object) const {
        QString name;
        for (const QString& text : textsIn(object.box)) {
            const bool isLastLetter = !name.isEmpty() && name + text == object.name;
            const bool isOfName = isLastLetter || isPartOf(text, object.name);
            if (isOfName) name += text;
            if (!isOfName && !name.isEmpty()) break;
        }
        return name;
    }

    void judgeOwners(const DrawnObject& machine) {
        static const QRegularExpression behindName("( rev \\d+| × \\d+| ↻\\d+)+$");
        QStringList texts = textsIn(machine.box);
        texts.replaceInStrings(behindName, "");
        for (const QString& owner : machine.owners)
            if (std::ranges::none_of(texts,
                                     [&](const QString& text) { return isPartOf(text, owner); }))
                flaws_ << owner.section(' ', 0, 0) + " has no name on " + machine.name;
    }

    // What begins on an object ends on it, unless it floats on a ground of its own.
    void judgeEdge(const DrawnObject& object) {
        const QRectF inner = object.box.adjusted(4, 4, -4, -4);
        for (const views::Written& text : painting_.texts)
            if (!text.above && inner.contains(text.ink.left(), text.ink.center().y()) &&
                text.ink.right() > object.box.right() + slack)
                flaws_ << quoted(text) + " leaves " + object.name;
    }

    void judgeRing(const DrawnObject& pod) {
        const auto isAround = [&](const views::PaintedShape& shape) {
            return shape.kind == Kind::Ring && shape.outline.contains(pod.box.center());
        };
        if (std::ranges::none_of(painting_.shapes, isAround))
            flaws_ << "the step's pod has no ring";
    }

    void judgeObjects() {
        QSet<QString> names;
        for (const DrawnObject& object : objects_) {
            if (object.hasRing) judgeRing(object);
            const bool isBelowControls = object.kind != "pill" && painting_.controlsAt > 0 &&
                                         object.box.bottom() > painting_.controlsAt;
            if (object.name.isEmpty() || isBelowControls) continue;

            const QString name = nameOn(object);
            if (name.isEmpty() || name.endsWith('-')) flaws_ << object.name + " has no name";
            if (!name.isEmpty() && names.contains(object.kind + name)) flaws_ << "two read " + name;
            names << object.kind + name;

            judgeOwners(object);
            if (object.kind != "pill") judgeEdge(object); // The diagram passes below a pill.
            const QString all = textsIn(object.around).join(' ');
            for (const QRegularExpression& word : object.words)
                if (!all.contains(word)) flaws_ << object.name + " lacks " + word.pattern();
        }
    }

    const Painting& painting_;
    const QList<DrawnObject>& objects_;
    QStringList flaws_;
    QHash<QString, QString> wantedOfShown_;
};

inline QStringList flawsOf(views::CanvasView& canvas) {
    const Painting painting = paintingOf(canvas);
    return PaintingJudge(painting, drawnObjectsOf(canvas)).flaws();
}

} // namespace maqueta::tests
