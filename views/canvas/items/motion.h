// Everything that moves, in two items above the rest: tokens below, flying pods, crowns and keys
// above, and between them the bridges under which roads pass. They draw the scene's pose and know
// nothing themselves. Other text keeps clear of every link (tests/views/roads_test.cpp).
#pragma once

#include "diagram/motion/pose.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class TokensItem final : public DecorationItem {
public:
    explicit TokensItem(const CanvasScene& scene) : DecorationItem(scene, Level::Token) {}

protected:
    void draw(Drawing& d) override;

private:
    void drawToken(Drawing& d, const diagram::Token& token);
    void drawMissed(Drawing& d, const diagram::MissedHeartbeats& missed, QPointF at);
    void drawWords(Drawing& d, const diagram::Token& token);
    QVector<QRectF> placesFor(QPointF at, QSizeF size) const;
    void drawLabel(Drawing& d, QPointF at, const QString& text);
    // On a card chips leave a token just room enough for itself.
    const diagram::ControlPlaneCard* cardAt(QPointF at) const;
    void drawCount(Drawing& d, QPointF at, const QString& text, double scale);
    bool isFree(const QRectF& place) const;
    bool onOther(QPointF own, const QRectF& place) const; // another token

    QVector<QRectF> tokens_; // of this drawing
};

class GlyphsItem final : public DecorationItem {
public:
    explicit GlyphsItem(const CanvasScene& scene) : DecorationItem(scene, Level::Glyph) {}

protected:
    void draw(Drawing& d) override;

private:
    void drawFlights(Drawing& d);
    void drawRings(Drawing& d); // named waits
    void drawMembers(Drawing& d);
};

// Where the sign of missed heartbeats stands: on the machine's road, nearer to the highway where a
// fault's badge has its place.
QPointF missedPlace(const CanvasScene& scene, const diagram::MissedHeartbeats& missed,
                    const QVector<QRectF>& badges);
// Of the faults, as they stand on the picture.
QVector<QRectF> badgesOf(const CanvasScene& scene);
// What the Placer has to know before anything is painted.
QVector<QRectF> shapesToKeepFree(const CanvasScene& scene);

// The wait at the foot of a silent machine says "silent", so its card needs no badge for that.
bool waitStandsForBadge(const CanvasScene& scene, std::uint32_t machine);

} // namespace maqueta::views
