// Turns the parts and calls of a figure into blocks and links for the layered layout. PartBlocks is
// the base of the classes that arrange a figure.
#pragma once

#include "diagram/figure/arranged_parts.h"

namespace maqueta::diagram {

class PartBlocks {
protected:
    PartBlocks(const FigureParts& figure, Says says, const Survey& survey, bool tall);

    // Whether the figure will be enlarged to fill its page, as on a slide.
    bool fills() const { return survey_.options().fillsPage; }
    Point sizeOf(std::size_t part) const;
    Point portLabelSize(const FigureCall& call) const;
    bool hasEntryPorts() const {
        return says_ == Says::Ports || (says_ == Says::Names && !figure_.knowsCalls && !fills());
    }
    // Returns the calls that these parts make.
    std::vector<std::size_t> callsFrom(const std::vector<std::size_t>& parts) const;
    // Returns a block for each of these parts, and a link for each of their calls. No call may
    // lead to another part.
    layered::Input inputOf(const std::vector<std::size_t>& parts) const;
    // Moves `of`, the layout of these parts, to `corner`, and copies its boxes and routes into
    // `out`, which has those of the whole figure. Returns the moved bounds.
    Box put(ArrangedParts of, const std::vector<std::size_t>& parts, Point corner,
            ArrangedParts& out) const;

    const FigureParts& figure_;
    Says says_;
    const Survey& survey_;
    Point page_;
    bool tall_; // Boxes are higher than their words need.
};

// Runs the layered layout, and routes the lines.
ArrangedParts placed(const layered::Input& input);
void moveBy(ArrangedParts& all, Point by);
// Returns a common width that lines boxes up in columns: the largest one, leaving out those far
// above the median.
double usualWidthOf(std::vector<double> widths);
// Widens the group's blocks to at least their usualWidthOf().
void alignLoneBlocks(layered::Input& input, std::string_view group);

// bands.cpp. Arranges a figure with too few calls for layers; see arrangeParts().
ArrangedParts arrangeInBands(const PartBlocks& blocks);

// figure_foot.cpp. Returns a foot as wide as the page, below `layers`. Only the boxes and routes of
// parts with `atFoot` are set. The parts without a call may move up into a free lower corner of
// `layers`.
ArrangedParts footOf(const PartBlocks& blocks, const ArrangedParts& layers = {});

} // namespace maqueta::diagram
