// Says what an API server would do with a new object, and stores nothing. It takes the server's own
// steps: prepareCreate(), then webhooks, then quotas. It does not check that the namespace exists.
#pragma once

#include "api/registry/registry.h"

#include <optional>

namespace maqueta::api {

struct DryRunOptions {
    Version version = oldestVersion;
    admission::Options admissionOptions = {};
    std::vector<std::string_view> disabledPlugins = {}; // They do not mutate.
    // Turn it off if the objects lack the Services and endpoints that tell whether a webhook is up.
    bool callsWebhooks = true;
};

// The refusals stand in the order in which a server meets them.
struct DryRunResult {
    ObjectRef mutated; // After the mutating plugins. Null if it was refused before their end.
    ObjectRef object;  // As it would be stored. Null exactly if `invalid` is set.
    std::optional<Failure> invalid; // Refused by validation or by an admission plugin.
    std::optional<Failure> webhookDown;
    std::optional<Failure> overQuota;

    std::optional<Failure> firstRefusal() const;
};

DryRunResult dryRunCreate(const store::Table& objects, const ObjectRef& object,
                          const DryRunOptions& options);
// Unknown fields are refused, as with kubectl.
DryRunResult dryRunCreate(const store::Table& objects, const Text& ns, const base::Json& manifest,
                          const DryRunOptions& options);

// Adds a new object to the usage of the quotas in `objects`. If one refuses, none is changed.
std::optional<Failure> payQuotas(store::Table& objects, const ObjectRef& object);

} // namespace maqueta::api
