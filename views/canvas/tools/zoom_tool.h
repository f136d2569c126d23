// Decides which part of the picture is in sight. The picture fits the view until somebody zooms or
// pans. The wheel scrolls a list, or a grid that is too high. Elsewhere, or with Ctrl, it zooms at
// the pointer. The middle button and Space with the left one pan, Ctrl+0
// fits, and Ctrl+1 shows 100 %. The pointer's events are filtered, so that they also work during
// the gesture of another tool.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

#include <QRectF>

class QWheelEvent;

namespace maqueta::views {

class BoardEdits;
class ListScroller;
class Minimap;

class ZoomTool final : public CanvasTool {
public:
    ZoomTool(CanvasView& canvas, const BoardEdits& edits);

    bool fitted() const { return fitted_; }
    void fit();
    void refit();
    // Zooms around the point `at` of the viewport.
    void zoomTo(QPoint at, double scale);
    void pan(QPoint by);
    void reveal(const QRectF& box);
    void revealPart(const Part& part); // Also zooms in, where a bar would hide its tile.
    void followExtent();
    void followResize();

    bool key(const QKeyEvent& event) override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void show(double scale, const QRectF& seen);
    void moveTo(const QRectF& seen);
    void seenChanged(); // Another part of the picture is in view.
    // Returns what the viewport shows at this scale, if its top left corner stays.
    QRectF roomInScene() const;
    // Scrolls as little as needed to show the board. Returns false if scrolling is not enough.
    bool keepBoardInSight();
    QSizeF shareOfRoom() const; // The unfolded board's size divided by the viewport's.
    bool hasGainedRoom() const;
    bool isOnlyTooHigh() const;
    void scrollTo(double top);
    void wheel(const QWheelEvent& event);
    bool panWith(const QMouseEvent& event);
    void showCursor();

    const BoardEdits& edits_;
    ListScroller* list_;
    Minimap* minimap_;
    bool fitted_ = true;
    QSizeF fittedShare_; // shareOfRoom() at the last fit.
    QSize windowSize_;
    bool spaceHeld_ = false;
    Qt::MouseButton panning_ = Qt::NoButton;
    QPoint pointer_;
};

} // namespace maqueta::views
