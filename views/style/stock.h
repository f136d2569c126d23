// What a window draws in every frame, kept ready: words that are measured, and words and shapes as
// pixels.
//
// Owned by whoever draws into a window over many frames, and lent to its Look. It never alters a
// picture beyond an eighth of a pixel; without one everything is drawn anew, as vectors. Bounded:
// what was not needed for long is forgotten with the rest when it is full.
//
// Without it Qt hands every larger shape to its thread pool and waits. Caching whole items would
// not help, because most of them change all the time.
#pragma once

#include <QFont>
#include <QHash>
#include <QList>
#include <QPixmap>

namespace maqueta::views {

// A text as it is drawn: cut where it is too long, and measured.
struct Lettering {
    QString shown;
    double width = 0;
    QFont font;
    QRectF ink = {};    // It lies around the beginning of the baseline.
    bool isCut = false; // Shorter names were not enough.
    qint64 number = 0;  // The stock gives no two texts the same.
};

class Stock {
public:
    // Everything on which the look of a text depends.
    struct TextKey {
        QString text;
        int px = 0;
        int weight = 0;
        bool mono = false;
        double widest = 0;
        size_t names = 0; // KnownNames::hash, if the text may be shortened.

        friend bool operator==(const TextKey&, const TextKey&) = default;
        friend size_t qHash(const TextKey& key, size_t seed) {
            return qHashMulti(seed, key.text, key.px, key.weight, key.mono, key.widest, key.names);
        }
    };
    // Everything on which the look of a shape depends, as numbers.
    using ShapeKey = QList<qint64>;

    // Null when it is not there yet. Valid until something is added.
    const Lettering* lettering(const TextKey& key) const;
    const Lettering& add(const TextKey& key, Lettering lettering);
    const QPixmap* shape(const ShapeKey& key) const;
    const QPixmap& add(const ShapeKey& key, const QPixmap& shape);

private:
    QHash<TextKey, Lettering> texts_;
    QHash<ShapeKey, QPixmap> shapes_;
    qint64 lastText_ = 0;
    qint64 bytes_ = 0; // of the shapes
};

} // namespace maqueta::views
