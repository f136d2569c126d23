// Moves the units of a board, by dragging or with Ctrl and an arrow key. Dragging a group's title
// moves all its units. A drag moves only an image of them, so that painting never waits for a
// layout. An object that is dropped on another is connected to it instead.
#pragma once

#include "views/canvas/wiring/aiming_tool.h"
#include "views/canvas/wiring/board_geometry.h"

#include <QPixmap>

namespace maqueta::views {

class BoardEditor;

class UnitMover : public AimingTool {
public:
    UnitMover(CanvasView& canvas, BoardEditor& edits) : AimingTool(canvas), edits_(edits) {}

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
    // Units on their way, as parts of an image of the viewport.
    struct Moved {
        QPixmap image;
        QTransform toImage;
        std::vector<QRectF> boxes; // Where the board has them.
        QPointF shift;             // In scene units.

        void dimOldPlaces(Drawing& d) const;
        void draw(Drawing& d, double opacity) const;
    };

    Moved moved() const { return {image_, toImage_, boxes(), inScene(shift_)}; }
    bool awaitsBoard() const;

    application::Wire judge(const application::ObjectId& id, application::Use use) const override;
    void aimBelow(const QMouseEvent& event);
    bool wires() const { return !target_.id.empty(); }
    // Returns the keys of the units that move with a part.
    std::set<std::string> unitsOf(const Part& part) const;
    std::set<std::string> selectedUnits() const;
    std::set<std::string> unitsAt(QPointF at) const;
    std::vector<QRectF> boxes() const;
    // Converts a shift of saved positions to scene units, which are stretched on a widened board.
    QPointF inScene(QPointF shift) const;
    Obstacle obstacle(QPointF shift) const;
    void finish(QPointF shift);

    BoardEditor& edits_;
    std::set<std::string> moving_;
    application::ObjectId held_; // Empty when a frame or several units move.
    QPointF grabbed_;
    QPixmap image_; // The viewport when the drag began.
    QTransform toImage_;
    QPointF shift_;
    Obstacle obstacle_ = Obstacle::None;
    std::optional<Moved> dropped_; // A large board has them in their new place only later.
};

} // namespace maqueta::views
