// Finds room for what floats above a picture: labels, countdowns, reasons and marks. It learns the
// boxes of words while they are painted, from the ground up, and keeps what it has placed free.
#pragma once

#include <QHash>
#include <QList>
#include <QRectF>

namespace maqueta::views {

class Placer {
public:
    // Begins a painting. `shapes` are the pods, switches, badges and buttons that must stay free.
    void begin(QList<QRectF> shapes);
    void take(const QRectF& box) { shapes_ << box; }
    QList<QRectF>& words() { return words_; } // For Drawing::tellWords().

    bool isFree(const QRectF& box) const { return areaCoveredBy(box) == 0; }
    // Returns the first place that is free, or else the one that covers least. It takes none.
    QRectF bestOf(const QList<QRectF>& places) const;
    // Takes the free place inside `within` that is nearest to `wanted`, or else the one that covers
    // least. Asked again for the same `name`, it gives the same answer.
    QRectF takeNear(const QString& name, const QRectF& wanted, const QRectF& within);
    // The same, but it takes nothing and returns a null box if no place is free.
    QRectF takeFreeNear(const QString& name, const QRectF& wanted, const QRectF& within);

private:
    QRectF bestNear(const QRectF& wanted, const QRectF& within) const;
    double areaCoveredBy(const QRectF& box) const;
    QList<QRectF> placesNear(const QRectF& wanted, const QRectF& within) const;

    QList<QRectF> words_, shapes_;
    QHash<QString, QRectF> answers_;
};

} // namespace maqueta::views
