// All objects of one kind, built in or custom, in one namespace or in all: what goes when its
// namespace or its definition is deleted.
#pragma once

#include "api/discovery.h"
#include "controllers/loop/sync.h"

#include <string>
#include <vector>

namespace maqueta::controllers {

struct Collection {
    Collection(api::Kind builtIn, Text inNamespace);
    Collection(const api::CustomKind& custom, Text inNamespace);

    api::Kind kind = api::Kind::Other;
    Text ns;
    Text apiVersion; // these two name a custom kind
    Text kindName;
    std::string resource; // "deployments.apps", "pods."
};

// Deletes them, and adds those that are still there to `left`. The first refusal goes to `failure`.
// Returns Waiting or Done.
Outcome deleteCollection(Sync& sync, const Collection& collection,
                         std::vector<api::Versioned>& left, std::string& failure);

} // namespace maqueta::controllers
