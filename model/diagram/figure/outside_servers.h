// The name and the shape of a box that stands for a server outside the cluster.
#pragma once

#include "application/graph.h"

namespace maqueta::diagram {

std::string shortHostOf(const std::string& host, bool isBrief);
// An object of the manifests keeps its name. Hosts keep as much of theirs as tells them apart.
std::string nameOfBox(const application::Node& node, const application::Graph& graph);

// A Service without a selector stands for such a server, and its port says what that is. So does
// the name of a chart that is not fetched.
application::Outside serverBehind(const application::Node& node);
// The same for a Service that is not in the manifests. A misspelt one is a mistake, and no server.
application::Outside serverMissedBy(const application::Problem& problem);

} // namespace maqueta::diagram
