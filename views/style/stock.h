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

#include "views/style/primitives.h"

#include <QFont>
#include <QHash>
#include <QList>
#include <QPixmap>

namespace maqueta::views {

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
    using Key = QList<qint64>;

    // Null when it is not there yet. Valid until something is added.
    const Lettering* lettering(const TextKey& key) const;
    const Lettering& add(const TextKey& key, Lettering lettering);
    std::shared_ptr<const Symbol> symbol(const Key& key) const { return symbols_.value(key); }
    std::shared_ptr<const Symbol> add(const Key& key, Symbol symbol);
    const QPixmap* pixels(const Key& key) const;
    const QPixmap& add(const Key& key, const QPixmap& shape);

    double pixelRatio = 1; // The window sets it.

private:
    QHash<TextKey, Lettering> texts_;
    QHash<Key, std::shared_ptr<const Symbol>> symbols_;
    QHash<Key, QPixmap> shapes_;
    qint64 lastNumber_ = 0;
    qint64 bytes_ = 0; // of the shapes
};

} // namespace maqueta::views
