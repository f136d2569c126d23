#include "views/canvas/placer.h"

#include <algorithm>
#include <limits>

namespace maqueta::views {
namespace {

// Returns where a length may begin between `low` and `high`: as wanted, or beside one of the spans.
QList<double> startsFor(double wanted, double length, double low, double high,
                        const QList<std::pair<double, double>>& spans) {
    constexpr double gap = 1.5;
    constexpr qsizetype mostStarts = 14;
    QList<double> starts{wanted};
    for (const auto& [from, to] : spans) starts << from - gap - length << to + gap;
    for (double& start : starts) start = std::max(low, std::min(start, high - length));

    std::ranges::stable_sort(starts, {}, [&](double start) { return std::abs(start - wanted); });
    starts.erase(std::unique(starts.begin(), starts.end()), starts.end());
    return starts.first(std::min(mostStarts, starts.size()));
}

} // namespace

void Placer::begin(QList<QRectF> shapes) {
    words_.clear();
    answers_.clear();
    shapes_ = std::move(shapes);
}

double Placer::areaCoveredBy(const QRectF& box) const {
    double area = 0;
    for (const QList<QRectF>* boxes : {&words_, &shapes_})
        for (const QRectF& other : *boxes)
            if (const QRectF both = other & box; !both.isEmpty())
                area += both.width() * both.height();
    return area;
}

QRectF Placer::bestOf(const QList<QRectF>& places) const {
    QRectF best;
    double least = std::numeric_limits<double>::max();
    for (const QRectF& place : places) {
        const double covered = areaCoveredBy(place);
        if (covered == 0) return place;
        if (covered >= least) continue;

        least = covered;
        best = place;
    }
    return best;
}

QList<QRectF> Placer::placesNear(const QRectF& wanted, const QRectF& within) const {
    QList<std::pair<double, double>> across, down;
    for (const QRectF& box : words_ + shapes_) {
        if (!box.intersects(within)) continue;
        across.append({box.left(), box.right()});
        down.append({box.top(), box.bottom()});
    }

    QList<QRectF> places;
    const QList<double> tops =
        startsFor(wanted.y(), wanted.height(), within.top(), within.bottom(), down);
    for (const double x :
         startsFor(wanted.x(), wanted.width(), within.left(), within.right(), across))
        for (const double y : tops) places << QRectF({x, y}, wanted.size());

    std::ranges::stable_sort(places, {}, [&](const QRectF& place) {
        return (place.topLeft() - wanted.topLeft()).manhattanLength();
    });
    return places;
}

QRectF Placer::bestNear(const QRectF& wanted, const QRectF& within) const {
    const bool canStay = within.contains(wanted) && isFree(wanted);
    return canStay ? wanted : bestOf(placesNear(wanted, within));
}

QRectF Placer::takeNear(const QString& name, const QRectF& wanted, const QRectF& within) {
    if (!answers_.contains(name)) take(answers_[name] = bestNear(wanted, within));
    return answers_.value(name);
}

QRectF Placer::takeFreeNear(const QString& name, const QRectF& wanted, const QRectF& within) {
    if (answers_.contains(name)) return answers_.value(name);

    const QRectF place = bestNear(wanted, within);
    take(answers_[name] = isFree(place) ? place : QRectF());
    return answers_.value(name);
}

} // namespace maqueta::views
