// Moves the cards of machines: with the pointer along guides, with Ctrl and an arrow key, and by
// commands. The picture shows where they would go; one edit comes out at the end.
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
    // Turns places on the scene into those that the document keeps.
    CardMoves asKept(CardMoves moves) const;
    CardMoves shifted(const Cards& cards, QPointF by) const;

    const SelectTool& selector_;
    Cards moving_; // Positions before the drag.
    QPointF shift_;
    QVector<QLineF> guides_;
};

} // namespace maqueta::views
