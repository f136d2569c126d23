// The drop tool puts a new object of the palette on the board: on free ground where the pointer
// is, or wired to the object under it.
#pragma once

#include "views/canvas/drag/drop.h"
#include "views/canvas/wiring/aiming_tool.h"

namespace maqueta::views {

class BoardEdits;

class DropTool : public AimingTool {
public:
    DropTool(CanvasView& canvas, BoardEdits& edits) : AimingTool(canvas), edits_(edits) {}

    // Returns false when the item is no new object, or the subject has no board.
    bool begin(const DragItem& item);
    bool active() const { return !kind_.empty(); }
    DropVerdict dragOver(QPoint at, Qt::KeyboardModifiers held);
    bool drop();
    // Wires the item to the current part, or else gives it a free place.
    bool use(const DragItem& item);

    void cancel() override;
    void follow() override;
    void drawView(Drawing& d) const override;

private:
    application::Wire judge(const application::ObjectId& id, application::Use use) const override;
    // Returns the free box that is nearest to the pointer, or a null one.
    QRectF freeBoxAt(QPointF at, const application::ObjectId& ns) const;

    BoardEdits& edits_;
    std::string kind_;
    QSizeF size_;  // Its unit will be so large.
    QRectF ghost_; // It is null while the pointer is over an object.
};

} // namespace maqueta::views
