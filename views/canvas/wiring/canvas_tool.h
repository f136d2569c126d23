// The base class of the canvas's gestures. A tool handles pointer and keyboard events, and draws
// over the diagram. The canvas owns its tools, and offers an event to the newest first; while a
// tool is busy(), only that tool gets it. A handler returns true if it has used the event. Other
// events of the canvas and its viewport go to eventFilter().
#pragma once

#include "diagram/layout/geometry.h"
#include "views/canvas/part.h"

#include <QObject>
#include <QRect>

#include <optional>

class QKeyEvent;
class QMenu;
class QMouseEvent;

namespace maqueta::views {

class CanvasScene;
class CanvasView;
class Drawing;

class CanvasTool : public QObject {
public:
    explicit CanvasTool(CanvasView& canvas);

    // A busy tool is in the middle of a gesture. It also gets Tab and the window's plain keys.
    virtual bool busy() const { return false; }
    // Aborts the gesture. Called on Escape while the tool is busy, when the view changes, and when
    // another tool begins a drag.
    virtual void cancel() {}

    // press() and release() get only the left button. Positions are pixels of the viewport.
    virtual bool press(const QMouseEvent&) { return false; }
    virtual bool move(const QMouseEvent&) { return false; }
    virtual bool release(const QMouseEvent&) { return false; }
    virtual bool doubleClick(const QMouseEvent&) { return false; }
    // Gets key presses, and the release of Shift.
    virtual bool key(const QKeyEvent&) { return false; }
    virtual QString tipAt(QPoint) const { return {}; }
    virtual std::optional<Qt::CursorShape> cursorAt(QPoint) const { return {}; }
    // A screen reader says this after the part's description.
    virtual QString hintFor(const Part&) const { return {}; }
    virtual void fillMenu(QMenu&, const Part&) {}
    // Called when the scene has a new frame, or the visible area has changed.
    virtual void follow() {}

    // The first draws in units of the scene, and the second in pixels of the viewport.
    virtual void drawScene(Drawing&) const {}
    virtual void drawView(Drawing&) const {}

protected:
    CanvasView& view() const { return view_; }
    CanvasScene& scene() const;
    QPoint pressedAt() const; // The last press of the left button.
    // Returns whether the left button is down and no drag has begun yet.
    bool isPressed() const;
    // Returns whether the pointer has gone too far from pressedAt() for a click.
    bool isDrag(const QMouseEvent& event) const;
    // Converts a box of the scene to pixels of the viewport. An empty box becomes a null one.
    QRect inView(const diagram::Box& box) const;
    // Returns what a command on the part is for: the selection if it holds the part, or else the
    // part alone.
    QVector<Part> selectionOr(const Part& part) const;
    void cancelOthers() const;
    void cutTransition() const; // The next drawing is shown as it is.
    void raise();               // This tool is asked first from now on.

private:
    CanvasView& view_;
};

} // namespace maqueta::views
