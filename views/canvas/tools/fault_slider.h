// Moves the slider on the label of a fault that has an amount. A drag is one action.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

namespace maqueta::views {

class FaultSlider final : public CanvasTool {
    Q_OBJECT

public:
    using CanvasTool::CanvasTool;

    bool busy() const override { return amount_.has_value(); }
    void cancel() override;
    bool press(const QMouseEvent& event) override;
    bool move(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    void follow() override;
    void drawScene(Drawing& d) const override;

private:
    bool isOnSlider(QPoint at) const;

    Part label_;
    cluster::Intervention heal_; // It tells the fault from others, whose indices may change.
    std::optional<std::int64_t> amount_;
};

} // namespace maqueta::views
