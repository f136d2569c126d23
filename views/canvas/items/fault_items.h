// The badge of something that is broken: two words, its amount with a slider, and an x that heals
// it.
#pragma once

#include "picture/picture.h"
#include "views/gauge/amount_scale.h"
#include "views/style/drawing.h"

namespace maqueta::views {

struct FaultBadge {
    static double width(const Look& look, const QString& words);
    static Tone tone(const cluster::FaultPicture& fault) {
        return fault.isCut() ? Tone::Partitioned : Tone::Failed;
    }
    // How far badges keep from the sides of a card, and where their first row is. A low card has it
    // at its foot, where it is in sight.
    static double inset(const QRectF& card) { return std::min(14.0, card.width() * 0.05); }
    static double firstX(const QRectF& card) { return card.x() + inset(card); }
    static double top(const QRectF& card, const Look& look) {
        constexpr double highestPill = 60;
        return card.height() < highestPill ? card.bottom() - 6 : card.y() + 4 - height(look);
    }
    static double height(const Look& look) { return std::max(24.0, look.px(12) + 9); }
    // It writes the first of the `ways` that fits. The x is `lit` below the pointer.
    static void drawBadge(Drawing& d, const QRectF& box, const QStringList& ways, Tone tone,
                          bool lit, double keptFree = 0);
    // Empty for a fault without an amount, and where the slider has no room.
    static QRectF trackOf(const cluster::FaultPicture& fault, const QRectF& box, const Look& look);
    static bool healsAt(const cluster::FaultPicture& fault, const QRectF& box, QPointF at);
};

AmountScale scaleOf(cluster::FaultKind kind);
QString amountText(cluster::FaultKind kind, std::int64_t amount); // "400 ms"
void drawLabelOfFault(Drawing& d, const QRectF& box, const cluster::FaultPicture& fault,
                      const cluster::Picture& picture, bool lit);

} // namespace maqueta::views
