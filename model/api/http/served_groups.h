// Every resource that the API serves, group by group: the kinds of the model, those that are
// questions and answers alone, and custom resources.
#pragma once

#include "api/version.h"
#include "store/value.h"

#include <string>
#include <vector>

namespace maqueta::api::http {

struct ServedResource {
    std::string name; // "pods", "pods/status"
    std::string singular;
    std::string kind;
    bool namespaced = true;
    std::vector<std::string> verbs;
    std::vector<std::string> shortNames;
    std::vector<std::string> categories;
    // Of a subresource whose objects are of another group.
    std::string group, version;
    std::string storageHash; // says which version is stored; empty = nothing is
};

struct ServedVersion {
    std::string version;
    std::vector<ServedResource> resources; // in order of name
};

struct ServedGroup {
    std::string name;                    // "" for core
    std::vector<ServedVersion> versions; // the preferred one first
};

// Core first, then in Kubernetes' order, custom ones last.
std::vector<ServedGroup> servedGroups(const store::Table& definitions, Version release);

} // namespace maqueta::api::http
