// Puts the large pods of a card into the cells that they took. A cell stays empty when its pod has
// gone, so that no other pod moves.
#pragma once

#include "diagram/machine/card_content.h"

namespace maqueta::diagram {

// Returns the pods with gaps between them. Those that the log does not know come first.
std::vector<NamedPod> podsInCells(const cluster::Picture& picture,
                                  const std::vector<NamedPod>& pods, const CellLog& log);

} // namespace maqueta::diagram
