// A click on a machine's power switch asks to switch it off or on.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

namespace maqueta::views {

class PowerTool final : public CanvasTool {
    Q_OBJECT

public:
    using CanvasTool::CanvasTool;

    void cancel() override { pressed_.clear(); }
    bool press(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent& event) override { return press(event); }
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;

private:
    QString switchAt(QPoint at) const; // Returns the name of its machine, or nothing.

    QString pressed_;
};

} // namespace maqueta::views
