// The dark label says beforehand what a gesture will do, or why it cannot.
#pragma once

#include "application/wiring/wire.h"

#include <QRectF>
#include <QStringList>
#include <QVector>

namespace maqueta::views {

class Drawing;

struct WireLabel {
    QString says = {};
    QStringList lines = {};
    QVector<std::pair<QString, QString>> keys = {}; // Pairs of a key and its effect.
    bool good = false;

    // Returns its sentences as one text, for tooltips and screen readers.
    QString text() const;
};

WireLabel labelOfWire(const application::Wire& wire);
// Draws the label next to `beside` and within `view`, covering as little of `beside` and `spared`
// as possible. All three are in pixels of the viewport.
void drawWireLabel(Drawing& d, const WireLabel& label, const QRectF& beside, const QRectF& view,
                   const QRectF& spared);

} // namespace maqueta::views
