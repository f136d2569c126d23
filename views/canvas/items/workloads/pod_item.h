// A pod as a hexagon. Fill = workload; outline and glyph = state; sign = kind (pod_signs.h). A calm
// Ready pod of a Deployment carries no glyph.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

// How a pod is drawn; also for one in flight.
struct PodStyle {
    QPointF at = {};
    double radius = 19;
    int hue = 0;           // from 8 on with a pattern
    bool slotOnly = false; // the dotted place that waits for it
    bool dim = false;      // its machine has no power: what the API says is not what is
    bool old = false;      // made from a template that has been replaced: half filled
    bool added = false;    // by an autoscaler, a moment ago
    bool plain = false;    // without the sign of its kind: words may lie below it
};

void drawPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style);
// It draws the same, and takes the shape from the stock.
void drawStillPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style);
// Returns whether the pod is there because an autoscaler has just asked for more.
bool isAdded(const cluster::Picture& now, const cluster::PodPicture& pod);

class PodItem final : public PartItem {
public:
    PodItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Pod) {}
    void setSlot(const diagram::PodSlot& slot, bool inTray);
    QString spoken() const override;
    bool inFocus() const override; // with what it belongs to, too

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 6; }
    double dimmedStrength() const override;

private:
    bool inRequest(const cluster::RequestLeg& leg) const;
    void drawTraffic(Drawing& d, const cluster::PodPicture& pod);

    diagram::PodSlot slot_;
    bool inTray_ = false;
};

} // namespace maqueta::views
