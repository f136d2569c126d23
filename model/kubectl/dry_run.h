// What the API server would say to an object of a file, asked before anything runs: so that the
// answer can name the place in the file, and so that a review can show it.
//
// Nothing is judged here: objects go through the API server's registry, as `kubectl apply
// --dry-run=server` sends them.
#pragma once

#include "api/registry/registry.h"
#include "kubectl/kubectl_request.h"
#include "store/value.h"

#include <optional>
#include <string>

namespace maqueta::cluster {

struct Refusal {
    std::string field;   // "spec.containers[0].requests"; empty when it is about the whole object
    std::string message; // the API server's own words, or kubectl's
    bool unknownKind = false;                    // nothing so far defines it
    std::optional<api::Version> acceptedBy = {}; // a later one
};

// Objects are tried one after the other; each that is accepted is there for the next.
class DryRun final : public api::ObjectSource {
public:
    // Without a cluster, all that an object refers to counts as found, but for definitions.
    explicit DryRun(const store::Root* cluster, api::Version version = {});

    // `request` applies an object. Nothing when the object is accepted.
    std::optional<Refusal> apply(const KubectlRequest& request);

    api::Versioned find(api::Kind kind, std::string_view ns, std::string_view name) const override;

private:
    std::optional<Refusal> applyOnce(const KubectlRequest& request);
    void keep(const api::ObjectRef& object);

    bool runs_;
    api::Version version_;
    store::Table table_; // the cluster as it will be
};

} // namespace maqueta::cluster
