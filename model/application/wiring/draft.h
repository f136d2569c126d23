// A draft collects the changes of one wire on copies of the manifests. It knows which of them the
// API takes as a patch, and what each does to the pods.
//
// What cannot be patched (a Job, a bare Pod, a StatefulSet that gets a claim template) is deleted
// and created in one action. A StatefulSet whose retention policy would delete its claims is
// refused.
#pragma once

#include "api/kind.h"
#include "application/wiring/trees.h"
#include "application/wiring/wire.h"

#include <list>

namespace maqueta::application::wiring {

// Returns the path of a field of a workload's pods, such as "spec.containers".
std::string podPath(const Node& workload, std::string_view field);

class Draft {
public:
    // The sentences of a draft may name its two ends as {from} and {to}.
    Draft(const Graph& graph, ObjectId from, ObjectId to)
        : graph_(graph), from_(std::move(from)), to_(std::move(to)) {}

    const Graph& graph() const { return graph_; }
    // The other ends of an object's edges of one type, each once.
    std::vector<const Node*> targets(const ObjectId& from, EdgeType type) const;
    std::vector<const Node*> sources(const ObjectId& to, EdgeType type) const;

    // Returns the copy to change. An object that is not in the graph is created.
    Json& change(const Node& node);
    void tell(const char* effect, base::SentenceFields fields = {});

    Wire refuse(const char* why, base::SentenceFields fields = {}) const;
    // The wire is refused when nothing has changed.
    Wire finish(const char* says, base::SentenceFields fields = {}) const;

private:
    base::Sentence sentence(const char* pattern, base::SentenceFields fields) const;

    const Graph& graph_;
    ObjectId from_;
    ObjectId to_;
    std::list<std::pair<const Node*, Json>> copies_;
    std::vector<base::Sentence> effects_;
};

} // namespace maqueta::application::wiring
