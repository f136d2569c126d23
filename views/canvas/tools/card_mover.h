// Moves the cards of machines: by dragging along guides, with Ctrl and an arrow key, or by
// commands. The diagram previews a drag, and one edit is emitted when it ends.
//
// Cards are laid out again at each move. UnitMover moves an image instead, so the two share no
// code.
#pragma once

#include "views/canvas/arrange.h"
#include "views/canvas/wiring/canvas_tool.h"

namespace maqueta::views {

class SelectTool;

class CardMover final : public CanvasTool {
public:
    CardMover(CanvasView& canvas, const SelectTool& selector)
        : CanvasTool(canvas), selector_(selector) {}

    void align(Alignment how);
    CardMoves placesOf(Arrangement how, const QString& label) const;

    bool busy() const override { return !moving_.isEmpty(); }
    void cancel() override;
    bool move(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    bool key(const QKeyEvent& event) override;
    void drawScene(Drawing& d) const override;

private:
    using Cards = QVector<std::pair<QString, QRectF>>;

    // Returns the selected cards, or the card of `part` when that is not among them.
    Cards movable(const Part& part) const;
    QVector<QRectF> cardsBut(const Cards& moving) const;
    // Converts scene positions to the positions that the document saves.
    CardMoves toSavedPositions(CardMoves moves) const;
    QPointF shiftToFreePlace(const Cards& cards, QPointF wanted) const;
    CardMoves shifted(const Cards& cards, QPointF by) const;

    const SelectTool& selector_;
    Cards moving_; // Positions before the drag.
    QPointF shift_;
    QVector<QLineF> guides_;
};

} // namespace maqueta::views
