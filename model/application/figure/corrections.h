// Applies a side file to a graph. Labels, roles, entries and places concern boxes, so the figure
// applies those (diagram/figure/corrected/).
#pragma once

#include "application/figure/side_file.h"
#include "application/graph.h"

namespace maqueta::application {

// What a name means in every member of a side file. A workload and its Services are one box, so
// they stand for one another.
std::set<ObjectId> objectsCalled(const Graph& graph, const std::string& name);

void applySideFile(const SideFile& file, Graph& graph);
// Whether a call with `hide` finds nothing to hide. The graph must still have all its calls.
bool hidesNothing(const SideFile::Call& call, const Graph& graph);

// Adds a call that a person has drawn. It may ask for another order of the boxes, so the figure is
// arranged anew, unless the person has moved one.
void drawCall(const ObjectId& from, const ObjectId& to, SideFile& file);

// Returns the names in the file that match nothing. The file must not have been applied to `graph`.
std::set<std::string> unmatchedNames(const SideFile& file, const Graph& graph);
void forgetNames(const std::set<std::string>& names, SideFile& file);
// Lets the corrections of an object follow it to its new name.
void followRenaming(const ObjectId& object, const std::string& name, SideFile& file);

} // namespace maqueta::application
