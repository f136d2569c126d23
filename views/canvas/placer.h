// Finds room for what floats above a picture: labels, countdowns, reasons and marks. It learns the
// boxes of words while they are recorded, from the ground up, and keeps what it has placed free.
#pragma once

#include "diagram/layout/free_place.h"
#include "views/style/drawing.h"

#include <QHash>
#include <QList>

namespace maqueta::views {

class Placer {
public:
    // `shapes` are the pods, switches, badges and buttons that must stay free.
    explicit Placer(const QList<QRectF>& shapes = {});
    void take(const QRectF& box) { taken_.push_back(fromQt(box)); }
    std::vector<diagram::Box>& taken() { return taken_; } // For Drawing::tellWords().
    std::span<const diagram::Box> words() const { return std::span(taken_).subspan(shapes_); }

    bool isFree(const QRectF& box) const {
        return diagram::areaCoveredBy(fromQt(box), taken_) == 0;
    }
    // Returns the first place that is free, or else the one that covers least. It takes none.
    QRectF bestOf(const QList<QRectF>& places) const;
    // Takes the free place inside `within` that is nearest to `wanted`, or else the one that covers
    // least. Asked again for the same `name`, it gives the same answer. With `mustBeFree`, it
    // rather returns a null box.
    QRectF takeNear(const QString& name, const QRectF& wanted, const QRectF& within,
                    bool mustBeFree = false);

private:
    std::vector<diagram::Box> taken_;
    std::size_t shapes_; // So many of those came before all words.
    QHash<QString, QRectF> answers_;
};

} // namespace maqueta::views
