// Makes sure that what LayoutOptions::only names has a place in the layout.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Returns the named machines, and those that the named pods are on, in the picture's order.
std::vector<std::uint32_t> namedMachinesOf(const cluster::Picture& picture,
                                           const LayoutOptions& options);
// Fills Layout::podsApart, in rows below the other named parts.
void placeNamedPods(const cluster::Picture& picture, const LayoutOptions& options, Layout& layout);
// Whether Layout::podsApart has another slot for this pod, which is drawn instead.
bool isReplaced(const PodSlot& slot, const Layout& layout);

} // namespace maqueta::diagram
