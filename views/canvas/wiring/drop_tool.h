// Takes what is dragged onto the canvas, and places the armed item of the palette with a click. On
// a board a new object goes on free ground where the pointer is, or is wired to the object under
// it. Everything else is judged by judgeDrop(), and leaves as CanvasView::dropped().
//
// While a machine is dragged, the scene is laid out with it, so that the ghost is where the card
// will be and nothing moves when it arrives.
#pragma once

#include "views/canvas/drag/drop.h"
#include "views/canvas/wiring/aiming_tool.h"

#include <QTimer>

namespace maqueta::views {

class BoardEdits;
class CutTool;

class DropTool : public AimingTool {
public:
    DropTool(CanvasView& canvas, BoardEdits& edits, CutTool& cuts);

    void arm(const DragItem& item);
    const DragItem& armed() const { return armed_; }
    // Wires the item to the current part, or else gives it a free place.
    bool use(const DragItem& item);

    void cancel() override;
    bool press(const QMouseEvent& event) override;
    bool move(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent& event) override { return press(event); }
    void follow() override;
    void drawScene(Drawing& d) const override;
    void drawView(Drawing& d) const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    // Returns false when the item is no new object, or the subject has no board.
    bool aimsOnBoard(const DragItem& item);
    bool begin(const DragItem& item); // Returns false for nothing, and without a picture.
    void showOnScene(const DragItem& item);
    // Afterwards the label says whether the item is taken there.
    void dragOver(QPoint at, Qt::KeyboardModifiers held);
    bool drop();
    application::Wire judge(const application::ObjectId& id, application::Use use) const override;
    // Returns the free box that is nearest to the pointer, or a null one.
    QRectF freeBoxAt(QPointF at, const application::ObjectId& ns) const;

    BoardEdits& edits_;
    CutTool& cuts_;
    DragItem armed_;
    QTimer awaited_;           // Reserves a dropped machine's room until the machine exists.
    std::size_t machines_ = 0; // The number of machines at that drop.
    std::string kind_;         // Empty unless a new object is dragged over a board.
    QSizeF size_;              // The size of the new unit.
    QRectF ghost_;             // Null while the pointer is over an object.
};

} // namespace maqueta::views
