// Lets the wheel scroll the records of a view that do not all fit, and draws the bar that says
// where in the list they are. With Ctrl, the wheel is left to the zoom.
#pragma once

#include "api/view/object_id.h"
#include "picture/subject.h"
#include "views/canvas/wiring/canvas_tool.h"

#include <functional>
#include <map>
#include <vector>

class QWheelEvent;

namespace maqueta::views {

class ListScroller final : public CanvasTool {
public:
    ListScroller(CanvasView& canvas, std::function<void()> scrolled)
        : CanvasTool(canvas), scrolled_(std::move(scrolled)) {}

    // Returns false unless the wheel was turned over a list that hides some of its entries.
    bool wheel(const QWheelEvent& event);

    void follow() override;
    void drawScene(Drawing& d) const override;

private:
    struct Scrolling {
        // The first entry after each step forward, so that going back skips none.
        std::vector<std::size_t> steps;
        api::ObjectId selected, told;
    };

    void goForward(Scrolling& scrolling);
    void goBack(Scrolling& scrolling);
    void show(const Scrolling& scrolling);

    std::function<void()> scrolled_;
    std::map<cluster::Subject, Scrolling> views_;
    int turned_ = 0; // What is left of the wheel's angle: a touchpad turns it in small parts.
};

} // namespace maqueta::views
