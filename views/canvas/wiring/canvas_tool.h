// A tool takes some of the pointer's and the keyboard's events from a canvas, and draws over its
// picture. The canvas owns it. The tool that was made last is asked first, and one that is busy is
// asked alone. A handler returns true when it has used the event. Other events of the canvas and
// its viewport come to eventFilter().
#pragma once

#include "views/canvas/part.h"

#include <QObject>
#include <QPoint>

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
    // Escape calls this while the tool is busy. So do a new subject, and another tool's drag.
    virtual void cancel() {}

    // Only the left button presses and releases. Positions are pixels of the viewport.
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
    // The scene has a new frame, or another part of it is in sight.
    virtual void follow() {}

    // The first draws in units of the scene, and the second in pixels of the viewport.
    virtual void drawScene(Drawing&) const {}
    virtual void drawView(Drawing&) const {}

protected:
    CanvasView& view() const { return view_; }
    CanvasScene& scene() const;
    QPoint pressedAt() const; // The last press of the left button.
    // Returns whether the left button is down, and no drag has come of that yet.
    bool isPressed() const;
    // Returns whether the pointer has gone too far from pressedAt() for a click.
    bool isDrag(const QMouseEvent& event) const;
    void cancelOthers() const;
    void raise(); // This tool is asked first from now on.

private:
    CanvasView& view_;
};

} // namespace maqueta::views
