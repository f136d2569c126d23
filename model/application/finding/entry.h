// An entry holds what the graph reads of one object by itself. It is made once for each version of
// the object, and stays on the thread of its world.
#pragma once

#include "api/kinds/pod.h"
#include "application/graph.h"

namespace maqueta::application::finding {

// A text in a manifest, with its JSON pointer, so that a fix can change it.
struct Written {
    std::string text = {};
    std::string pointer = {};
};

// A reference from a workload or an Ingress to a ConfigMap, a Secret or a claim.
struct Reference {
    std::string kind = {};
    Written name = {};
    std::vector<Written> keys = {}; // Empty: all keys.
    EdgeOrigin origin = EdgeOrigin::Spec;
    bool optional = false;
};

struct Entry {
    api::ObjectRef object;
    Node node;
    std::vector<Reference> references = {};
    // For a workload: a pod made from its template, and the JSON pointer to that template.
    base::Ref<const api::Pod> pod = {};
    std::string podPointer = {};
};
using Entries = std::map<ObjectId, Entry>;

ObjectId idOf(const api::Object& object);
// Returns whether the diagram shows such an object. Pods that a controller owns are not nodes.
bool hasSign(const api::Object& object);
// Requires hasSign(). The entry has no state, and nothing that depends on another object.
Entry readEntry(const api::ObjectRef& object);

// Returns null where the tree has nothing.
const base::Json& valueAt(const base::Json& tree, std::string_view pointer);
// Returns the pointers to the elements of a list.
std::vector<std::string> elementsAt(const base::Json& tree, const std::string& pointer);
// Returns the pointers to a workload's containers, and then to its init containers.
std::vector<std::string> containersOf(const Entry& workload);

// Calls f(entry) for the objects of a kind in one namespace, by name.
template <class F>
void forEachIn(const Entries& entries, const std::string& kind, const std::string& ns, F&& f) {
    for (auto it = entries.lower_bound({kind, ns});
         it != entries.end() && it->first.kind == kind && it->first.ns == ns; ++it)
        f(it->second);
}

} // namespace maqueta::application::finding
