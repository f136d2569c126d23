// The painter draws all of the fleet but its tiles: zones, pools, bars and the legend.
#pragma once

#include "diagram/fleet/census.h"
#include "diagram/layout/layout.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// Returns whether the pool is drawn as bars, because its tiles would be too small at that scale.
bool showsBars(const diagram::FleetPool& pool, double scale);

// Its drawing is scaled so that small text is 12 units high.
class FleetPainter {
public:
    FleetPainter(Drawing& outer, const diagram::Layout& layout, const diagram::FleetCensus& census,
                 const QRectF& seen);

    void draw();

    Drawing& drawing() { return d_; }
    // Converts a box of the scene to the units of drawing().
    QRectF at(const diagram::Box& box) const;
    bool sees(const diagram::Box& box) const;
    // Returns false if the user has zoomed out so far that text would overflow its boxes.
    bool showsText() const { return d_.look().px(12) < 12.3; }

private:
    void drawZone(std::size_t zone);
    void drawHead(std::size_t zone);
    void drawZoneSwitch(std::size_t zone);
    void drawZoneStatus(std::size_t zone, double nameEnd);
    void drawCell(std::size_t zone, std::size_t pool);
    // Writes the shortage after the last tile. Returns whether it fitted.
    bool drawShortage(std::size_t zone, std::size_t pool);
    void drawBar(std::size_t zone, std::size_t pool);
    // Draws the node counts from the right end of the cell. Returns the box left for the bar.
    QRectF drawBarCounts(const QRectF& body, const diagram::FleetCount& count, double load);
    void drawPool(std::size_t pool);
    void drawLegend();
    void drawRule(double left, double right, std::size_t pool);
    double besidePercent(const QRectF& body) const; // Returns the room for the resource's name.
    // Returns the zone's name in the longest wording that fits into `room` for every zone.
    QString nameOfZone(std::size_t zone, const Words& words, double room) const;

    const diagram::Fleet& fleet_;
    const diagram::FleetCensus& census_;
    const QRectF seen_;
    const double scale_, unit_;

    Drawing d_;
};

} // namespace maqueta::views
