// A workload has one colour and one place in every view and export of a frame.
#pragma once

#include "views/canvas/frame.h"

namespace maqueta::views {

int hueIn(const Frame& frame, const std::string& ns, const std::string& workload);
diagram::RunOrder runOrderOf(const Frame& frame);

// Returns the order in which workloads get their colours when no simulation has run. The workloads
// with the most calls come first, so that their lines differ in colour.
std::shared_ptr<const diagram::Cast> castOf(const application::Graph& graph);

} // namespace maqueta::views
