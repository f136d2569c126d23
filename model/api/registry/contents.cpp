#include "api/registry/contents.h"

#include "api/authorization/rbac.h"
#include "api/codec/parts.h"
#include "api/registry/body.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::registering {
namespace {

using base::Json;
using codec::at;
using codec::textAt;

void dropFields(Json& tree, const char* part, std::initializer_list<const char*> fields) {
    if (!at(tree, part).is_object()) return;
    for (const char* field : fields) tree[part].erase(field);
}

void prepareClaim(Json& tree, const Json* old) {
    Json& spec = tree["spec"];
    if (!textAt(spec, "dataSourceRef", "namespace").empty()) spec.erase("dataSourceRef");
    // The older field has always lost, without a word, what is neither a claim nor a snapshot.
    const Json& source = at(spec, "dataSource");
    const Text group = textAt(source, "apiGroup"), kind = textAt(source, "kind");
    const bool known = group.empty()
                           ? kind == "PersistentVolumeClaim"
                           : group == "snapshot.storage.k8s.io" && kind == "VolumeSnapshot";
    const bool inUse = old && at(*old, "spec").contains("dataSource");
    if (!known && !inUse && !spec.contains("dataSourceRef")) spec.erase("dataSource");
    completeDataSource(tree);
}

void stampPhase(Json& status, const Json& old, sim::Time now) {
    constexpr const char* field = "lastPhaseTransitionTime";
    const bool given = status.contains(field);
    if (at(status, "phase") != at(old, "phase") && (!given || status[field] == at(old, field)))
        status[field] = sim::rfc3339(now);
    else if (!given && old.contains(field))
        status[field] = old[field];
}

void nameRequester(const RequestContext& context, Json& spec) {
    const authorization::UserInfo user =
        context.user ? *context.user : authorization::administrator();
    if (spec.is_null()) spec = Json::object();
    for (const char* field : {"uid", "groups", "extra"}) spec.erase(field);
    spec["username"] = user.name;
    if (!user.uid.empty()) spec["uid"] = user.uid;
    if (!user.groups.empty()) spec["groups"] = user.groups;
    for (const auto& [key, value] : user.extra) spec["extra"][key].push_back(value);
}

// Only the subresource "approval" decides, and only the subresource "status" brings a certificate.
void prepareSigningStatus(Json& status, const Json& old, Subresource sub, sim::Time now) {
    Json conditions = at(status, "conditions");
    // A decision stays as it was. Validation refuses one that is added or removed.
    for (const Json& decision : at(old, "conditions"))
        for (Json& condition : conditions)
            if (const Text type = textAt(condition, "type");
                sub == Subresource::Status && (type == "Approved" || type == "Denied") &&
                type == textAt(decision, "type"))
                condition = decision;
    for (Json& condition : conditions) {
        Json since = sim::rfc3339(now);
        condition.emplace("lastUpdateTime", since);
        for (const Json& before : at(old, "conditions"))
            if (at(before, "type") == at(condition, "type") &&
                at(before, "status") == at(condition, "status"))
                since = before.value("lastTransitionTime", since);
        condition.emplace("lastTransitionTime", since);
    }
    if (sub == Subresource::Approval) status = old;
    status["conditions"] = conditions;
    if (conditions.empty()) status.erase("conditions");
}

void prepareSigningRequest(const RequestContext& context, Json& tree, const Json* old,
                           Subresource sub) {
    if (!old) return nameRequester(context, tree["spec"]);
    tree["spec"] = at(*old, "spec");
    if (sub != Subresource::None)
        prepareSigningStatus(tree["status"], at(*old, "status"), sub, context.now);
}

// apiserver/pkg/endpoints/handlers/helpers.go, dedupOwnerReferencesAndAddWarning
void dropRepeatedOwners(const RequestContext& context, Json& tree) {
    const Json& owners = at(tree, "metadata", "ownerReferences");
    Json single = Json::array();
    std::string repeated;
    for (const Json& owner : owners)
        if (!base::isAmong(owner, single))
            single.push_back(owner);
        else
            repeated.append(repeated.empty() ? "" : ", ").append(textAt(owner, "uid").view());
    if (single.size() == owners.size()) return;
    tree["metadata"]["ownerReferences"] = std::move(single);
    addWarnings(context, {".metadata.ownerReferences contains duplicate entries; API server dedups "
                          "owner references in 1.20+, and may reject such requests as early as "
                          "1.24; please fix your requests; duplicate UID(s) observed: " +
                          repeated});
}

} // namespace

void completeDataSource(Json& claim) {
    Json& spec = claim["spec"];
    for (const auto& [from, to] :
         {std::pair("dataSource", "dataSourceRef"), std::pair("dataSourceRef", "dataSource")}) {
        if (!spec.contains(from) || spec.contains(to)) continue;
        Json source = spec[from];
        source.erase("namespace");
        spec[to] = std::move(source);
    }
}

void prepareContent(const RequestContext& context, Kind kind, Json& tree, const Json* old,
                    Subresource sub) {
    dropRepeatedOwners(context, tree);
    switch (kind) {
    case Kind::PersistentVolumeClaim: return prepareClaim(tree, old);
    case Kind::PersistentVolume:
        if (sub == Subresource::Status) stampPhase(tree["status"], at(*old, "status"), context.now);
        return;
    case Kind::Node:
        dropFields(tree, "spec", {"configSource"});
        return dropFields(tree, "status", {"config"});
    case Kind::ServiceAccount:
        if (tree.contains("secrets"))
            for (Json& secret : tree["secrets"])
                secret = secret.contains("name") ? Json{{"name", secret["name"]}} : Json::object();
        return;
    case Kind::EndpointSlice:
        if (tree.contains("endpoints"))
            for (Json& endpoint : tree["endpoints"]) endpoint.erase("deprecatedTopology");
        return;
    case Kind::CertificateSigningRequest: return prepareSigningRequest(context, tree, old, sub);
    default: return;
    }
}

} // namespace maqueta::api::registering
