// What a figure reads of a custom object that has no definition. Nobody knows which of its fields
// hold a password, so a picture's document keeps no more than this.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

// Returns its kind, name and labels, and its references to objects of the graph. A figure draws
// the result as it draws the whole manifest.
base::Json drawnPartOf(const base::Json& manifest, const Graph& graph);

} // namespace maqueta::application
