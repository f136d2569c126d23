// Leads from one drawing to the next, by the keys of their parts. Boxes glide, new parts grow, old
// ones shrink, bars fill and colours fade. No part is drawn again for it.
#pragma once

#include "views/canvas/items/item.h"

#include <QTransform>

#include <map>
#include <optional>

namespace maqueta::views {

inline constexpr double transitionMs = 400;

// Returns the part on its way, as `done` runs from 0 to 1. One of the two may be null. With
// `onlyFades`, nothing changes its place or its size gradually.
DrawnPart blend(const DrawnPart* from, const DrawnPart* to, double done, bool onlyFades);

class Transition {
public:
    enum class Mode : quint8 { Cuts, Fades, Moves };

    // Returns what to show of the drawing at the time `ms`, which never goes back. What differs
    // from the last drawing sets off now, unless the mode cuts.
    DrawnParts follow(DrawnParts drawing, double ms, Mode mode);
    // The scene has got other units. `change` leads from the old ones to the new.
    void rebase(const QTransform& change);
    void clear() { tracks_.clear(); }
    bool isRunning() const { return isRunning_; }
    // Returns the gliding part that is seen there, or none.
    Part movingPartAt(QPointF at) const;

private:
    struct Track {
        std::optional<DrawnPart> from; // Empty for a part that comes.
        DrawnPart to;
        QRectF shownBox = {};
        std::optional<double> began = {}; // Empty at rest.
        bool goes = false;
        bool onlyFades = false;
        std::size_t place = 0; // In the last drawing that had it.
        quint64 seen = 0;      // The number of that drawing.

        DrawnPart shownAt(double ms);
        void aimAt(DrawnPart part, double ms, Mode mode);
    };

    void addGoing(DrawnParts& shown, double ms, Mode mode);

    std::map<QString, Track> tracks_;
    quint64 drawings_ = 0;
    bool isRunning_ = false;
};

// The frames of a film share one transition, and give it their time.
struct FilmTransition {
    Transition* transition = nullptr;
    double ms = 0;
};

} // namespace maqueta::views
