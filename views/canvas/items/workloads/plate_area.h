// The item shows the area of a namespace behind its plates, with its name and its quota.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class NamespaceItem final : public PartItem {
public:
    // Its part is the quota, or none.
    NamespaceItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Ground) {}
    void setIndex(std::size_t index) { area_ = index; } // Index into WorkloadsLayout::namespaces.
    QString spoken() const override;
    bool inFocus() const override { return true; }
    bool hits(QPointF at) const override { return toQt(area().heading).contains(at); }

protected:
    void draw(Drawing& d) override;

private:
    const diagram::NamespaceArea& area() const;
    const cluster::QuotaPicture* quota() const;

    std::size_t area_ = 0;
};

} // namespace maqueta::views
