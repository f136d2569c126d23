// These functions make the graph of an application, of plain manifests or of a running cluster.
#pragma once

#include "application/graph.h"

namespace maqueta::store {
struct Root;
}
namespace maqueta::cluster {
struct PictureScope;
}

namespace maqueta::application {

// The graph has no state. An object without a namespace is in "default", and nothing asks whether
// its namespace, definition or account exists.
std::shared_ptr<const Graph> graphOf(const std::vector<base::Json>& manifests);

// Returns what lies in these namespaces, with the volumes of their claims. The rest is in leftOut.
// A call that leaves them is dropped, and is no problem.
Graph restricted(const Graph& graph, const std::vector<std::string>& namespaces);

// The maker follows a cluster from frame to frame, and reads only the objects that have changed. It
// stays on the thread of its world.
class GraphMaker {
public:
    // The cluster did not take these manifests, and they are drawn all the same.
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
