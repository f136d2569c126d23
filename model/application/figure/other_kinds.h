// Draws the kinds that the editor does not know: accounts, roles, webhooks, custom resources and
// all the rest. Nobody declares what a custom field means, so references are found by Kubernetes'
// naming conventions, and count only when their target exists.
#pragma once

#include "api/view/manifests.h"
#include "application/graph.h"

namespace maqueta::application {

// Adds Graph::others to the nodes, with their edges. Without `all`, it adds only those that take
// requests, run pods or own a workload. Graph::leftOut stays as it is.
void addOtherKinds(Graph& graph, bool all);

// Where an operator will probably create a missing target, replaces the problem with an edge to the
// operator's custom resource. If there are no custom resources, a router's missing Service becomes
// a certain problem.
void resolveByOperators(Graph& graph);

// A part of a manifest that may name an object: a text, or a map with a name.
struct NamedPart {
    const base::Json& value;
    const std::string& field;
    ObjectId wanted; // Its kind and its namespace may be empty.

    bool means(const ObjectId& id, const std::string& ownNamespace) const;
};
void forEachNamedPart(const base::Json& manifest, const std::function<void(const NamedPart&)>& use);

// A picture leaves out the fields that tell whether an object runs pods (drawn_part.h). This
// annotation stands for them.
inline constexpr const char* runsPodsNote = "maqueta.dev/runs-pods";
Other factsOfOther(const Node& node);

Labels labelsAt(const api::Located& map);

} // namespace maqueta::application
