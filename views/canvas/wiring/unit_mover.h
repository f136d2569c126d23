// The unit mover moves units on the grid, with the pointer and with Ctrl and an arrow key. The
// title of a frame takes all its units along. During a drag only their image moves, so that no
// frame has to wait for a layout.
#pragma once

#include "views/canvas/wiring/board_geometry.h"
#include "views/canvas/wiring/canvas_tool.h"

#include <QPixmap>

namespace maqueta::views {

class BoardEdits;

class UnitMover : public CanvasTool {
public:
    UnitMover(CanvasView& canvas, BoardEdits& edits) : CanvasTool(canvas), edits_(edits) {}

    bool busy() const override { return !image_.isNull(); }
    void cancel() override;
    bool press(const QMouseEvent& event) override;
    bool move(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    bool key(const QKeyEvent& event) override;
    void follow() override;
    void drawScene(Drawing& d) const override;
    void drawView(Drawing& d) const override;

private:
    // Returns the keys of the units that move with a part.
    std::set<std::string> unitsOf(const Part& part) const;
    std::set<std::string> selectedUnits() const;
    std::set<std::string> unitsAt(QPointF at) const;
    std::vector<QRectF> boxes() const;
    // The shift is measured in places, which are not widened with the board.
    QPointF inScene(QPointF shift) const;
    Obstacle obstacle(QPointF shift) const;
    void finish(QPointF shift);

    BoardEdits& edits_;
    std::set<std::string> moving_;
    QPointF grabbed_;
    QPixmap image_; // The viewport when the drag began.
    QTransform toImage_;
    QPointF shift_;
    Obstacle obstacle_ = Obstacle::None;
};

} // namespace maqueta::views
