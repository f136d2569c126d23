// While a teacher records, a click on the board or Enter can name a thing for a card.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

namespace maqueta::views {

class BoardPicker final : public CanvasTool {
    Q_OBJECT

public:
    enum class Mode : quint8 {
        Off,
        Pointing, // The click also does what it always does.
        Choosing  // The click does nothing else, so it switches no machine off.
    };

    explicit BoardPicker(CanvasView& canvas) : CanvasTool(canvas) {}
    void setMode(Mode mode) { mode_ = mode; }

    bool press(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent&) override { return mode_ == Mode::Choosing; }
    bool key(const QKeyEvent& event) override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;

Q_SIGNALS:
    // Free ground is no part. `also` tells that Shift or Ctrl was held.
    void picked(const maqueta::views::Part& part, bool also);
    void left(); // Somebody pressed Escape.

private:
    Mode mode_ = Mode::Off;
    bool pressed_ = false;
};

} // namespace maqueta::views
