// The base class of tools that connect something to an object on the board. Such a connection, with
// the edits that make it, is an application::Wire. Valid targets glow, a label describes the edit,
// and the form and the YAML editor preview it.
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

    // Returns the edit that connecting to `id` would make, or the reason why it cannot be made.
    virtual application::Wire judge(const application::ObjectId& id,
                                    application::Use use) const = 0;
    // Returns the objects that accept the wire, nearest first. On a large board, only those closest
    // to `near` are tested.
    std::vector<Target> validTargets(QPointF near) const;
    // Returns the target at a point of the viewport. Its id is empty over the background.
    Target targetAt(QPoint at) const;
    void beginAiming(QPointF near);
    void aimAt(const Target& target, Qt::KeyboardModifiers held);
    application::Wire finishAiming();
    // Both boxes are in scene units.
    void drawLabel(Drawing& d, const WireLabel& label, const QRectF& beside,
                   const QRectF& spared = {}) const;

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
