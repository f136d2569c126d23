// A goal has one round sign: in a panel, on the board, on the timeline and in a table.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

#include <QRectF>
#include <QVector>

namespace maqueta::views {

struct GoalSign {
    enum class Shape : quint8 {
        Open,   // A ring around the number, of which `part` is dark.
        Later,  // Its ring is dashed, because it waits for another goal.
        Met,    // A tick.
        Broken, // A cross.
        Solid   // A disc with the number: a teacher has chosen this goal.
    };
    Shape shape = Shape::Open;
    int number = 0;  // 0 leaves it out.
    double part = 0; // From 0 to 1.
    friend bool operator==(const GoalSign&, const GoalSign&) = default;
};

// A panel and the board give it a radius of 12. For a widget: Look look{.theme = theme};
// Drawing d(painter, look).
void drawGoalSign(Drawing& d, QPointF centre, double radius, const GoalSign& sign);
// Draws the ring around the sign that a person has chosen.
void drawChosenRing(Drawing& d, QPointF centre, double radius);

struct GoalMark {
    int id = 0; // Passed to clicked().
    Part part = {};
    GoalSign sign = {};
    QString says = {}; // The tooltip and a screen reader say this plain text.
    bool chosen = false;
    friend bool operator==(const GoalMark&, const GoalMark&) = default;
};

// Puts signs on the edges of parts, clear of words. A part that is not shown has none.
class GoalMarks final : public CanvasTool {
    Q_OBJECT

public:
    explicit GoalMarks(CanvasView& canvas) : CanvasTool(canvas) {}

    void setMarks(const QVector<GoalMark>& marks);
    const QVector<GoalMark>& marks() const { return marks_; }
    // Returns where a mark stands in the viewport, or a null box.
    QRectF boxOf(int id) const;

    bool press(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent& event) override { return press(event); }
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    QString hintFor(const Part& part) const override;
    void drawView(Drawing& d) const override;

Q_SIGNALS:
    void clicked(int id);

private:
    QRectF placeOfRow(const QRectF& card, QSizeF size) const;
    const GoalMark* markAt(QPoint at) const;

    QVector<GoalMark> marks_;
};

} // namespace maqueta::views
