// The item shows a pod in its slot, with its name and what is wrong with it.
#pragma once

#include "diagram/layout/layout.h"
#include "picture/picture.h"
#include "views/canvas/items/part_item.h"
#include "views/canvas/pods/pod_painter.h"

namespace maqueta::views {

class PodItem final : public PartItem {
public:
    PodItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Pod) {}
    void setSlot(const diagram::PodSlot& slot, bool inTray);
    QRectF boundingRect() const override;
    QString spoken() const override;
    bool inFocus() const override; // with what it belongs to, too

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 6; }
    double dimmedStrength() const override;
    QPainterPath outline(const QRectF& box, double round) const override;

private:
    QString nameInOneLine(const Look& look, const QString& label) const;
    QStringList nameLines(const Look& look) const;

    diagram::PodSlot slot_;
    bool inTray_ = false;
};

} // namespace maqueta::views
