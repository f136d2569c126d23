// The request that somebody follows: its way over the roads, where it is, and the numbers of its
// questions at the places where they are decided.
#pragma once

#include "diagram/motion/request_path.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class RequestItem final : public DecorationItem {
public:
    explicit RequestItem(const CanvasScene& scene) : DecorationItem(scene, Level::Token) {}

protected:
    void draw(Drawing& d) override;

private:
    void drawLabel(Drawing& d, const diagram::RequestPath& path, const cluster::RequestLeg& leg);
};

// What stands in the row of a worker's kube-proxy: "knows 5 Services", or how it replaces an
// address.
void drawProxy(Drawing& d, const CanvasScene& scene, std::uint32_t machine, const QRectF& whole);

} // namespace maqueta::views
