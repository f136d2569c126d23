// An item stands for one part of the layout. People point at it, and it draws itself from the
// scene's frame into a DrawnPart. A scene makes its items anew for each layout.
#pragma once

#include "views/canvas/part.h"
#include "views/style/drawing.h"

#include <functional>

namespace maqueta::diagram {
struct Layout;
struct Pose;
} // namespace maqueta::diagram

namespace maqueta::views {

class CanvasScene;
struct Frame;

// Above one another, from the ground up. Roads pass under a bridge, and messages with them.
namespace level {
inline constexpr double roads = 0, ground = 1, card = 2, chip = 3, pod = 4, token = 5,
                        dots = token - 1e-6, bridge = 6, onBridge = 7, glyph = 8, note = 9;
}

// Where an item with units of its own lies in the scene.
struct ItemUnits {
    QPointF origin = {};
    double scale = 1;
    bool followsView = false; // It keeps its place and its size on the screen.

    QRectF toScene(const QRectF& box) const {
        return {origin + box.topLeft() * scale, box.size() * scale};
    }
    QRectF fromScene(const QRectF& box) const {
        return {(box.topLeft() - origin) / scale, box.size() / scale};
    }
    Look lookOf(Look ofScene) const;
};

// What a transition does with a part that differs from the last drawing.
enum class Change : quint8 {
    Glides, // It also grows when it comes, and shrinks when it goes.
    Falls,  // The same, but it drops when it goes.
    Fades,  // A layer has no place of its own.
    Cuts    // It moves by itself, with the time of the film.
};

// Each function may be empty.
struct Item {
    using Question = std::function<bool(const Item&)>;

    QString key = {}; // It lasts from picture to picture.
    Part part = {};
    QRectF box = {};
    double level = level::ground;
    std::size_t index = 0; // Its machine, process or element.
    std::function<void(Drawing&, const Item&)> draw = {};
    std::function<QString(const Item&)> spoken = {}; // Its name and state, for a screen reader.
    Question inFocus = {}; // Without it, a part is dimmed unless isLookedAt().
    Question isShown = {}; // In a picture of some parts. Without it, the scene decides by its part.
    std::function<bool(const Item&, QPointF)> hits = {}; // Without it, all of its box is hit.
    // The shape that focus, selection and drop marks follow, for its box or a wider one.
    std::function<QPainterPath(const Item&, const QRectF&, double)> outline = {};
    double corner = 12;
    double larger = 1;    // Its marks are drawn this much larger.
    double dimmed = 0.55; // How much of its colours is left when the frame looks elsewhere.
    QRectF beyond = {};   // What it draws well outside its box.
    QRectF power = {};    // Its switch.
    Change change = Change::Glides;
    bool isStop = true;   // The Tab key stops here, if it has a part.
    ItemUnits units = {}; // SceneItems sets it, and the next.
    const CanvasScene* owner = nullptr;

    const CanvasScene& scene() const { return *owner; }
    const Frame& frame() const;
    const cluster::Picture& picture() const;
    const diagram::Layout& layout() const;
    const diagram::Pose& pose() const;

    QRectF target() const { return units.toScene(box); }
    bool isLookedAt() const; // The frame's focus or the selection has it, or the focus is empty.
    bool isSelected() const;
    bool isHovered() const;
    bool acts() const; // The caption names it, so it is filled with ink.
    QColor border(const Look& look, Tone rest) const {
        return look(isHovered() ? Tone::InkFaint : rest);
    }
    double strength() const; // For Drawing.
};

inline bool always(const Item&) {
    return true;
}
QPainterPath roundedOutline(const QRectF& box, double corner);
QString keyOf(const Part& part);

// A drawing is a value. It needs no scene and no picture to be painted, and each of its parts can
// be moved, scaled and faded as it is.
struct DrawnPart {
    QString key;
    Part part;
    QRectF box; // In scene units, as are the primitives.
    Primitives primitives;
    Change change = Change::Glides;
    bool isBelowMotion = false; // All that moves by itself lies above it.
};
using DrawnParts = std::vector<DrawnPart>; // From the ground up.

DrawnPart drawnPartOf(const Item& item);

} // namespace maqueta::views
