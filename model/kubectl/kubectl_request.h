// A user's action split into one request for each object. cluster::Person sends them in order.
#pragma once

#include "acts/intervention.h"
#include "api/protocol.h"

#include <optional>
#include <vector>

namespace maqueta::cluster {

// The request for one object.
struct KubectlRequest {
    std::uint64_t act = 0; // the journal number of the intervention that it belongs to
    // Drain: the pods of a node that is cordoned already.
    enum class Type : std::uint8_t {
        Apply,
        Patch,
        ChangeContainer, // `json` has its new fields.
        UndoRollout,
        Delete,
        Drain,
        RemoveNode, // Of a drained node: its machine is taken away, and then it is deleted.
        Create,
        Edit,
        Client // a real client's request, sent once as it is
    } type = Type::Apply;
    api::Kind kind = api::Kind::Other;
    base::Text apiVersion{}; // Kind::Other: custom resources
    base::Text kindName{};
    base::Text ns{};
    base::Text name{};
    api::Subresource sub = api::Subresource::None;
    api::PatchType patchType = api::PatchType::Merge;
    base::JsonRef json{};        // the manifest, or the patch
    base::Text container{};      // ChangeContainer; empty = the first
    std::int64_t toRevision = 0; // UndoRollout; 0 = the one before
    std::optional<std::int64_t> graceSeconds{};
    base::Text title{};                           // "deployment.apps/web"
    std::optional<std::int64_t> timeoutSeconds{}; // Drain; none = it waits as long as it takes
    bool force = false;                           // Drain: pods that nothing replaces go, too
    bool definedBeside = false;                   // Apply: the same input defines its kind.
    api::RequestRef request{};                    // Client
    base::JsonRef before{}; // Edit: the manifest that the user changed into `json`.
    bool ofEdit = false;    // Part of EditObjects, so a refusal ends the whole action.
    bool ofRemoval = false; // Part of RemoveWorker, which a refusal ends, too.
};

// A request for an object that is named as kubectl takes it: "deploy", "pods", "Deployment".
KubectlRequest requestFor(std::uint64_t act, std::string_view kindWord, std::string_view ns,
                          std::string_view name);
// Whether a custom resource was refused because the server has not heard yet of its definition,
// which the same input brought: a moment later it will.
bool awaitsDefinition(const KubectlRequest& request, const api::Response& response);
// Refuses at once what the API server would refuse for its number of replicas.
base::Status withinModel(const base::Json& object);
// Namespaces and definitions come before what needs them, as people expect of a folder of files;
// kubectl itself would have to be called twice.
bool comesFirst(const KubectlRequest& request);
// The requests of an action; an error when a field makes no sense.
base::Result<std::vector<KubectlRequest>> requestsOf(const Intervention& act, std::uint64_t number);
// Of a real client's request; `definitions` are those of custom resources.
base::Result<std::vector<KubectlRequest>> requestsOf(const ClientRequest& act, std::uint64_t number,
                                                     const store::Table& definitions,
                                                     api::Version version);

} // namespace maqueta::cluster
