// Selects parts with a click, a rubber band or keys, and asks to open, rename or remove them. It
// starts the drag of a snapshot, a pod, a record or the crown, which DropTool ends. It is asked
// last, and takes every press that is left.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

#include <QRect>

namespace maqueta::views {

class SelectTool final : public CanvasTool {
    Q_OBJECT

public:
    using CanvasTool::CanvasTool;

    void click(const Part& part, bool add = false);
    // The part on which the button is held, until a drag begins. It is an empty Part for the
    // background.
    const std::optional<Part>& pressed() const { return pressed_; }
    bool onZone() const { return onZone_; }
    bool hasGrabbed() const { return !grabbed_.isEmpty(); }

    bool busy() const override { return band_.has_value(); }
    void cancel() override;
    bool press(const QMouseEvent& event) override;
    bool move(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent& event) override;
    bool key(const QKeyEvent& event) override;
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    void drawView(Drawing& d) const override;

private:
    QString itemAt(QPoint at) const; // The name of its DragItem, if it can be grabbed.
    bool healsAt(QPoint at) const;
    void startDrag(const Part& part, const QString& item);

    std::optional<Part> pressed_;
    QString grabbed_;
    bool onZone_ = false;
    std::optional<QRect> band_; // in the viewport
};

} // namespace maqueta::views
