// The legend below the picture: six signs at most, first what stands on the canvas now, and where
// all others are. Badges of faults are always told. Its entries flow in rows, as wide as there is
// room and as many as they need. In a window that is almost too low for the cluster itself only
// badges are left.
#pragma once

#include "views/canvas/items/part_item.h"

#include <functional>

namespace maqueta::views {

class LegendItem final : public PartItem {
public:
    explicit LegendItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Ground) {}
    QString spoken() const override { return {}; }
    // Every sign with its meaning, one below the other; how much room they took.
    static QSizeF drawAll(Drawing& d);

protected:
    void draw(Drawing& d) override;

private:
    struct Entry {
        double lead = 0; // from its left end to its words: the sign
        QString words;
        std::function<void(Drawing&, QPointF)> sign; // from the middle of its left end on
        bool staysWithRest = false; // begins a row where not all behind it has room on this one
        QPointF at = {};            // of that end, below the legend's corner
    };
    static QVector<Entry> entries(const CanvasScene& scene, const Look& look);
    static void addMissed(QVector<Entry>& out, const CanvasScene& scene);
    enum class Sign : quint8 {
        Request,
        Reply,
        Heartbeat,
        Replication,
        Watch,
        Vote,
        PreVote,
        Crown,
        Key,
        Hourglass,
        TimeLeft
    };
    static Entry entryOf(Sign which);
    static void addFaults(QVector<Entry>& out, const CanvasScene& scene, const Look& look);
    // Gives each its place; the height of all.
    static double flow(QVector<Entry>& entries, const Look& look, double width);
};

} // namespace maqueta::views
