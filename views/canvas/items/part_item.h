// An item of the canvas: a projection of one part of the picture. It holds an id and its box, draws
// itself from what the scene shows, and has nothing worth saving.
#pragma once

#include "views/canvas/part.h"
#include "views/style/drawing.h"

#include <QGraphicsItem>

namespace maqueta::views {

class CanvasScene;

// Above one another, from the ground up. Roads pass under a bridge, and tokens with them.
enum class Level : quint8 { Roads, Ground, Card, Chip, Pod, Token, Bridge, OnBridge, Glyph, Note };

class PartItem : public QGraphicsItem {
public:
    PartItem(const CanvasScene& scene, Part part, Level level);

    const Part& part() const { return part_; }
    // What a screen reader says of it: its name and state, in one sentence.
    virtual QString spoken() const { return {}; }
    // Tab stops at it.
    virtual bool walkable() const { return bool(part_); }
    void place(const diagram::Box& box);
    // All of a card lies above all of the cards before it in their order; tokens above every card.
    void stack(Level level, std::size_t order, std::size_t cards);
    // One of the parts that the frame asks to look at, or all are.
    virtual bool inFocus() const;
    // A picture of a part of the cluster leaves others out.
    virtual bool shown() const;
    // What a pointer hits.
    QRectF target() const { return box_; }
    virtual bool hits(QPointF at) const { return box_.contains(at); }

    QRectF boundingRect() const override;
    void paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) override;

protected:
    virtual void draw(Drawing& d) = 0;
    // How much of its colours is left when the frame asks to look elsewhere.
    virtual double dimmedStrength() const { return 0.55; }
    virtual double corner() const { return 12; }
    // Its marks are drawn this much larger.
    virtual double larger() const { return 1; }
    // The shape that focus, selection and drop marks follow, for a box of its own or a wider one.
    virtual QPainterPath outline(const QRectF& box, double round) const;

    QRectF box() const { return box_; }
    const CanvasScene& canvas() const { return scene_; }
    bool selected() const;
    bool hovered() const;
    bool acts() const; // The caption names it, so it is filled with ink.
    // The border of a card or chip that is selected, hovered or at rest.
    QColor border(const Look& look, Tone rest) const;

private:
    void drawMarks(Drawing& d) const;

    const CanvasScene& scene_;
    Part part_;
    QRectF box_;
};

// An item that stands for no part and is never dimmed.
class DecorationItem : public PartItem {
public:
    DecorationItem(const CanvasScene& scene, Level level) : PartItem(scene, {}, level) {}
    bool inFocus() const override { return true; }
};

} // namespace maqueta::views
