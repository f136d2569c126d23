// The objects of a cluster as manifests: what people asked for, without what the cluster made of
// it, so that applying them to an empty cluster asks for the same again.
//
// Left out are nodes, leases, events and endpoints, the system's own namespaces and priority
// classes, what a controller made or what is being deleted; and of each object the marks of its
// life (uid, resourceVersion, times, status, the node that the Scheduler chose, the priority and
// the tolerations that admission gave).
#pragma once

#include "api/object.h"
#include "base/json.h"
#include "manifest/original_text.h"
#include "store/value.h"

#include <string>
#include <vector>

namespace maqueta::manifest {

// Returns whether a person asked for the object, and not the cluster itself.
bool isAskedFor(const api::Object& object);

// In an order in which they can be applied: what others need comes first. A workload that has
// an autoscaler has the replicas that a person asked for.
std::vector<base::Json> objectsToApply(const store::Root& root);

struct ClusterYaml {
    std::string text;
    // "Secret shop/db": objects with a placeholder for a value. The text names them in comments.
    std::vector<std::string> leftOut;
};
// Objects that came from files keep the order that they had there, and their text wherever it still
// holds.
ClusterYaml yamlToApply(const store::Root& root, const Originals& originals = {});

} // namespace maqueta::manifest
