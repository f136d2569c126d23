// Makes the graph of an application, from plain manifests or from a running cluster.
#pragma once

#include "application/graph.h"

namespace maqueta::store {
struct Root;
}
namespace maqueta::cluster {
struct PictureScope;
}

namespace maqueta::application {

// Returns a graph without the members marked "state". An object without a namespace is in
// "default". Missing namespaces, CustomResourceDefinitions and ServiceAccounts are not reported.
std::shared_ptr<const Graph> graphOf(const std::vector<base::Json>& manifests);

// Returns the graph of a running cluster's manifests, without what its controllers have made.
std::shared_ptr<const Graph> asWritten(const Graph& running);

// Returns the objects in these namespaces, with the volumes of their claims. The rest is listed in
// leftOut. Calls to other namespaces are dropped without reporting a problem.
Graph restricted(const Graph& graph, const std::vector<std::string>& namespaces);

// Follows a cluster from frame to frame, and reads only the objects that have changed. Edges are
// found again only when a manifest changes; endpoints and a quota's use are written into a copy.
// Stays on the thread of its world.
class GraphMaker {
public:
    // `further` are manifests that the cluster refused and that are drawn anyway.
    explicit GraphMaker(const std::vector<base::Json>& further = {});
    GraphMaker(GraphMaker&&) noexcept;
    GraphMaker& operator=(GraphMaker&&) noexcept;
    ~GraphMaker();

    // Returns the same pointer as before while the graph is the same.
    std::shared_ptr<const Graph> make(const store::Root& root, const cluster::PictureScope& scope);

private:
    struct Memory;
    std::unique_ptr<Memory> memory_;
};

} // namespace maqueta::application
