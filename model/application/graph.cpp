#include "application/graph.h"

#include <algorithm>

namespace maqueta::application {

const Node* Graph::find(const ObjectId& id) const {
    const auto at = std::ranges::lower_bound(nodes, id, {}, &Node::id);
    return at != nodes.end() && at->id == id ? &*at : nullptr;
}

} // namespace maqueta::application
