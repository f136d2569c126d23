// Pulls a machine's cable out of its socket, and plugs it in again.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

namespace maqueta::views {

class CableTool final : public CanvasTool {
    Q_OBJECT

public:
    using CanvasTool::CanvasTool;

    bool busy() const override { return plug_.has_value(); }
    void cancel() override;
    bool press(const QMouseEvent& event) override;
    bool move(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    void drawScene(Drawing& d) const override;

private:
    QString cableAt(QPoint at) const;
    bool isPlugged(const QString& machine) const;
    bool isInSocket() const;

    QString machine_;             // Its cable is pressed.
    std::optional<QPointF> plug_; // Where the pointer holds it, in the scene.
};

} // namespace maqueta::views
