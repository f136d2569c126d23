// DrawnWords holds what a canvas has written, and its pixels, and says what is wrong with them.
#pragma once

#include "views/canvas/canvas_view.h"
#include "views/style/drawing.h"

#include <QRegularExpression>

namespace maqueta::tests {

class DrawnWords {
public:
    explicit DrawnWords(views::CanvasView& canvas) {
        canvas.recordWords(&words_);
        image = canvas.viewport()->grab().toImage();
        canvas.recordWords(nullptr);
        std::erase_if(words_, [](const views::Written& w) { return w.ink.isEmpty(); });
    }

    // Returns a sentence for each text that is too small, lies on another, or is cut needlessly.
    QStringList faults(double smallest) const {
        constexpr double slack = 1.5; // Pixels are rounded.
        QStringList found;
        for (auto w = words_.begin(); w != words_.end(); ++w) {
            if (!QRectF(image.rect()).intersects(w->ink)) continue;
            if (w->px < smallest - 0.01)
                found << QStringLiteral("\"%1\" has %2 px").arg(w->shown).arg(w->px);
            if (isCut(*w) && freeBeside(w->ink) > 4 * w->px)
                found << QStringLiteral("\"%1\" is cut beside free room").arg(w->shown);
            for (auto other = w + 1; other != words_.end(); ++other)
                if (const QRectF both = w->ink & other->ink;
                    w->above == other->above && both.width() > slack && both.height() > slack)
                    found << QStringLiteral("\"%1\" lies on \"%2\"").arg(w->shown, other->shown);
        }
        return found;
    }

    // A name counts when it is whole, or when five letters of its two ends are there.
    bool names(const QString& name, const QRectF& within) const {
        static const QRegularExpression between(QStringLiteral("[ :,/%1]").arg(cut));
        qsizetype begin = 0, end = 0;
        for (const QString& piece : textsIn(within).join(' ').split(between)) {
            if (name.startsWith(piece)) begin = std::max(begin, piece.size());
            if (name.endsWith(piece)) end = std::max(end, piece.size());
        }
        return begin == name.size() || (begin > 0 && end > 0 && begin + end >= 5);
    }
    bool counts(int ready, int wanted, const QRectF& within) const {
        const QRegularExpression count(
            QStringLiteral("\\b%1( of | de |/)%2\\b").arg(ready).arg(wanted));
        return !textsIn(within).filter(count).isEmpty();
    }
    std::size_t size() const { return words_.size(); }

    QImage image;

private:
    static constexpr QChar cut = QChar(0x2026);

    static bool isCut(const views::Written& word) { return word.shown.contains(cut); }
    // These are the texts that can be seen whole, and whose middle lies in the box.
    QStringList textsIn(const QRectF& box) const {
        QStringList texts;
        for (const views::Written& w : words_)
            if (box.contains(w.ink.center()) && QRectF(image.rect()).contains(w.ink))
                texts << w.shown;
        return texts;
    }
    // Returns how many columns of pixels to the right of a text have one colour.
    int freeBeside(const QRectF& ink) const {
        const QRect box = ink.toAlignedRect() & image.rect();
        const int from = box.right() + 2;
        int x = from;
        for (; x < image.width(); ++x)
            for (int y = box.top(); y <= box.bottom(); ++y)
                if (image.pixel(x, y) != image.pixel(from, box.top())) return x - from;
        return x - from;
    }

    std::vector<views::Written> words_;
};

} // namespace maqueta::tests
