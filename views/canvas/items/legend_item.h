// The legend below the picture explains the signs that are on it now, the badges of faults first.
// It keeps inside its box and leaves out what has no room. In a window it ends with the way to all
// signs.
#pragma once

#include "views/canvas/items/part_item.h"
#include "views/canvas/legend/sign_table.h"

#include <map>

namespace maqueta::views {

class LegendItem final : public PartItem {
public:
    explicit LegendItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Ground) {}
    QString spoken() const override { return {}; }
    bool inFocus() const override { return true; }

protected:
    void draw(Drawing& d) override;

private:
    // `half` is half the height of a sign.
    std::vector<CanvasSign> faultEntries(const Look& look, double half) const;

    std::map<std::string_view, CanvasSign> table_;
    QString help_; // It tells in which language the table was made.
};

} // namespace maqueta::views
