// Handles drops on the canvas, and places the item picked in the palette (the armed item) on a
// click. On a board, a new object goes to the free space at the pointer, or is connected to the
// object there. Other items are checked by judgeDrop(), and emitted as CanvasView::dropped().
//
// While a machine is dragged, the layout already includes it, so that the preview is where the card
// will be and nothing moves after the drop.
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
    // Creates the object without a drag: connected to the current part if possible, or else at a
    // free place. Returns false unless the item is a new object and a board is shown.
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
    // Returns false unless the item is a new object and a board is shown.
    bool aimsOnBoard(const DragItem& item);
    bool begin(const DragItem& item); // Returns false if the item or the scene is empty.
    void showOnScene(const DragItem& item);
    // Updates the target, and the label that says whether the item can be dropped there.
    void dragOver(QPoint at, Qt::KeyboardModifiers held);
    void explain();
    QRect bin() const; // In the viewport. Null unless a pod is dragged.
    void drawBin(Drawing& d) const;
    bool drop();
    application::Wire judge(const application::ObjectId& id, application::Use use) const override;
    // Returns the free box that is nearest to the pointer, or a null one.
    QRectF freeBoxAt(QPointF at, const application::ObjectId& ns) const;

    BoardEdits& edits_;
    CutTool& cuts_;
    DragItem armed_;
    QTimer reservation_;       // Reserves a dropped machine's room until the machine exists.
    std::size_t machines_ = 0; // The number of machines at that drop.
    std::string kind_;         // Empty unless a new object is dragged over a board.
    QSizeF size_;              // The size of the new unit.
    QRectF ghost_;             // Null while the pointer is over an object.
    bool isOverBin_ = false;
};

} // namespace maqueta::views
