// An aiming tool looks for the object that a wire ends at. What can take the wire glows, the label
// says what it would write, and form and YAML get a preview.
#pragma once

#include "application/wiring/wire.h"
#include "views/canvas/wiring/canvas_tool.h"
#include "views/canvas/wiring/wire_label.h"

namespace maqueta::diagram {
struct Arrangement;
}

namespace maqueta::views {

class AimingTool : public CanvasTool {
public:
    using CanvasTool::CanvasTool;

    void cancel() override;
    void follow() override;
    void drawScene(Drawing& d) const override;

protected:
    struct Target {
        application::ObjectId id = {};
        QRectF box = {};
    };

    virtual application::Wire judge(const application::ObjectId& id,
                                    application::Use use) const = 0;
    // Returns what can take the wire, the nearest first. A large board has more than it returns.
    std::vector<Target> takers(QPointF near) const;
    // Returns what is meant at a point of the viewport. Its id is empty on free ground.
    Target targetAt(QPoint at) const;
    void beginAiming(QPointF near);
    void aimAt(const Target& target, Qt::KeyboardModifiers held);
    application::Wire finishAiming();
    void drawLabel(Drawing& d, const WireLabel& label, const QRectF& spared = {}) const;

    // Converts pixels to scene units.
    double pixels(double count) const;

    std::vector<Target> glowing_;
    Target target_;
    application::Wire wire_;
    WireLabel label_;

private:
    application::Use use_ = application::Use::Environment;
    bool judged_ = false;
    QPointF near_;
    std::shared_ptr<const diagram::Arrangement> aimedOn_; // Null while nothing glows.
};

} // namespace maqueta::views
