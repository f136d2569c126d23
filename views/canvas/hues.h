// A workload has one colour in every view and export of a frame.
#pragma once

#include "views/canvas/frame.h"

namespace maqueta::views {

int hueIn(const Frame& frame, const std::string& ns, const std::string& workload);

// The order of colours for manifests without a trace. Those that call most come first, so that
// their lines differ.
std::shared_ptr<const diagram::Cast> castOf(const application::Graph& graph);

} // namespace maqueta::views
