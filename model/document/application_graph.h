// The application as its figures show it: the objects of the cluster, and those of the applied
// files that the cluster has refused, or has removed by itself. The command line, the window and a
// reopened picture all draw this graph.
#pragma once

#include "application/graph.h"
#include "history/history.h"
#include "picture/picture.h"

namespace maqueta::document {

// The graph has the state of the cursor. Its manifests are those that a person asked for.
std::shared_ptr<const application::Graph> applicationGraphOf(const history::History& history,
                                                             const cluster::PictureScope& scope);

// Returns the titles of the actions that have applied files, each once, with commas between them.
std::string appliedNamesOf(const history::History& history);

// Whether a manifest has what names an object. A document may hold any JSON as unapplied.
bool namesObject(const base::Json& manifest);

} // namespace maqueta::document
