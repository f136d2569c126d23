// The tray holds the pods that wait for a node.
#pragma once

#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class TrayItem final : public PartItem {
public:
    explicit TrayItem(const CanvasScene& scene)
        : PartItem(scene, {.kind = Part::Kind::Tray}, Level::Bridge) {}
    QString spoken() const override;
    bool inFocus() const override { return true; } // Waiting pods are never dimmed.

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 15; }

private:
    // Whether a drag, the pointer, the keyboard or a story draws attention to the tray.
    bool hasAttention() const;
    void drawAsRecord(Drawing& d, const QString& record) const;
    void drawLabels(Drawing& d, bool withTitle) const;
};

} // namespace maqueta::views
