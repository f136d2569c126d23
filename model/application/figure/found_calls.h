// Keeps the calls that a search has found with the action that applies the manifests, and turns
// found calls into the edges of a figure.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

base::Json toJson(const FoundCall& call);
// Leaves out what is no call between objects of the graph, or to a server outside.
std::vector<FoundCall> foundCallsFromJson(const std::vector<base::Json>& calls, const Graph& graph);

// Where the sources of some workloads name an Edge::sharedKey, the guesses of the others go. A call
// without a caller says so of its key. The known calls that are FoundCall::isUnread go too.
void addFoundCalls(Graph& graph);

// Gives each server outside the cluster one box. A host that is no secret names it. Otherwise the
// key of its address does, with the product if the key does not say what it is.
class OutsideNames {
public:
    void addPublic(const std::string& host) { names_[host] = host; }
    ObjectId idOf(const std::string& host, std::string key, std::string_view scheme);

private:
    std::map<std::string, std::string> names_; // By host.
    std::map<std::string, int> hostsOfKey_;
};

} // namespace maqueta::application
