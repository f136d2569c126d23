#include "views/canvas/placer.h"

namespace maqueta::views {

Placer::Placer(const QList<QRectF>& shapes) : shapes_(std::size_t(shapes.size())) {
    for (const QRectF& shape : shapes) take(shape);
}

QRectF Placer::bestOf(const QList<QRectF>& places) const {
    std::vector<diagram::Box> boxes;
    for (const QRectF& place : places) boxes.push_back(fromQt(place));
    return toQt(diagram::bestPlaceOf(boxes, taken_));
}

QRectF Placer::takeNear(const QString& name, const QRectF& wanted, const QRectF& within,
                        bool mustBeFree) {
    if (answers_.contains(name)) return answers_.value(name);

    const QRectF place = toQt(diagram::bestPlaceNear(fromQt(wanted), fromQt(within), taken_));
    take(answers_[name] = mustBeFree && !isFree(place) ? QRectF() : place);
    return answers_.value(name);
}

} // namespace maqueta::views
