// Inspector facts: an object's labels and selectors, and what they match.
#pragma once

#include "views/inspector/facts.h"

namespace maqueta::application {
struct Graph;
}
namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::app {

// Fills Facts::chips and Facts::selects from Facts::manifest. The graph may be null.
void addLabelFacts(views::Facts& facts, const cluster::Picture& picture,
                   const application::Graph* graph);

} // namespace maqueta::app
