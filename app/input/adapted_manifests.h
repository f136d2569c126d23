// Many repositories cannot be applied as they are, and still describe an application that is worth
// drawing. This changes what the cluster would refuse, and warns of each change.
#pragma once

#include "application/graph.h"
#include "manifest/manifest.h"

#include <set>

namespace maqueta::app {

// Converts old API versions, drops kinds that are gone and the settings of tools, and fills
// placeholders in images, namespaces, replicas and ports.
void adaptForDrawing(std::vector<manifest::ManifestObject>& objects, base::Warnings& warnings);
// Manifests for `kubectl apply -n` often name the namespace only in some objects. Returns the one
// that objects of the default namespace refer to, or that refers to them, or else nothing.
std::string namespaceMeantBy(const application::Graph& graph);
bool needsAdapting(const manifest::ManifestObject& object);

// Those of their containers, without registry and tag.
std::set<std::string> imageNamesIn(std::vector<manifest::ManifestObject> objects);

std::shared_ptr<const application::Graph>
graphOfObjects(const std::vector<manifest::ManifestObject>& objects);

} // namespace maqueta::app
