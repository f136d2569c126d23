#include "controllers/workload/stateful_claims.h"

#include "api/codec/codec.h"
#include "base/strings.h"
#include "controllers/loop/requests.h"
#include "controllers/workload/pods.h"
#include "controllers/workload/stateful_identity.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::OwnerReference;
using api::Versioned;

// The reference may mean an earlier object of that name.
bool matchesRef(const OwnerReference& reference, Kind kind, const Text& name) {
    const api::KindInfo& info = api::info(kind);
    return reference.name == name && reference.kind == info.name &&
           reference.apiVersion == info.apiVersion();
}

bool matchesRef(const OwnerReference& reference, const api::Object& owner) {
    return matchesRef(reference, owner.kind, owner.meta.name);
}

// Go prints several errors as one list.
std::string aggregateOf(const std::vector<std::string>& errors) {
    const std::string all = base::joined(errors, ", ");
    return errors.size() > 1 ? "[" + all + "]" : all;
}

} // namespace

StatefulClaims::StatefulClaims(Sync& sync, const api::Object& set, const api::StatefulSetSpec& spec)
    : sync_(sync)
    , set_(set)
    , spec_(spec)
    , goWithSet_(spec.whenDeleted == "Delete")
    , goWithPod_(spec.whenScaled == "Delete") {
    for (const api::ClaimTemplate& claim : spec.volumeClaimTemplates)
        prefixes_.emplace_back(
            claim.name.str().append("-").append(set.meta.name.view()).append("-"));
}

Text StatefulClaims::nameOf(std::size_t nth, std::int64_t ordinal) const {
    return prefixes_[nth].str() + std::to_string(ordinal);
}

Versioned StatefulClaims::find(std::size_t nth, std::int64_t ordinal) const {
    return sync_.seen().find(Kind::PersistentVolumeClaim, set_.meta.ns, nameOf(nth, ordinal));
}

void StatefulClaims::lookAt(std::vector<Replica>& replicas) const {
    for (const Text& prefix : prefixes_)
        sync_.seen().forEachWithPrefix(
            Kind::PersistentVolumeClaim, set_.meta.ns, prefix, [&](const api::Object& claim) {
                const std::string_view name = claim.meta.name.view();
                const auto ordinal = ordinalIn(name);
                if (!ordinal || name.substr(prefix.size()) != std::to_string(*ordinal)) return;
                auto its = std::ranges::lower_bound(replicas, *ordinal, {}, &Replica::ordinal);
                for (; its != replicas.end() && its->ordinal == *ordinal; ++its) {
                    its->soundClaims += !claim.meta.terminating() &&
                                        !hasUnexpectedController(claim, *its->pod->object.object);
                    if (!isOwnerUpToDate(claim, *its)) its->wrongOwners = true;
                }
            });
}

bool StatefulClaims::isStale(std::int64_t ordinal) const {
    for (std::size_t nth = 0; goWithPod_ && nth < prefixes_.size(); ++nth)
        if (const Versioned claim = find(nth, ordinal))
            for (const OwnerReference& owner : *claim->meta.owners)
                if (matchesRef(owner, Kind::Pod, podName(set_, ordinal))) return true;
    return false;
}

// Returns a claim that still lacks its name, or nullptr when the template is no claim.
base::Ref<api::Object> StatefulClaims::fromTemplate(std::size_t nth) const {
    base::Json json = *spec_.volumeClaimTemplates[nth].json;
    if (!json.is_object()) return nullptr;
    json["apiVersion"] = "v1";
    json["kind"] = "PersistentVolumeClaim";
    json.erase("status");
    const auto decoded = api::decode(json);
    if (!decoded) return nullptr;
    base::Ref<api::Object> claim = (*decoded)->copy();
    claim->meta.ns = set_.meta.ns;
    if (spec_.selector)
        for (const auto& [name, value] : spec_.selector->matchLabels)
            claim->meta.labels.set(name, value);
    return claim;
}

std::optional<std::map<std::int64_t, std::string>>
StatefulClaims::create(const std::vector<std::int64_t>& ordinals, bool forNewPods) {
    std::map<std::int64_t, std::vector<std::string>> errors;
    for (std::size_t nth = 0; nth < prefixes_.size(); ++nth) {
        std::vector<std::int64_t> missing;
        for (const std::int64_t ordinal : ordinals)
            if (const Versioned claim = find(nth, ordinal); !claim)
                missing.push_back(ordinal);
            else if (claim->meta.terminating())
                errors[ordinal].push_back("pvc " + claim->meta.name + " is being deleted");
        const auto pattern = missing.empty() ? nullptr : fromTemplate(nth);
        if (!pattern) continue;
        // Kubernetes adds this owner with a second request, as soon as the pod is made.
        if (forNewPods && goWithSet_ && !pattern->meta.controller())
            pattern->meta.owners.write().push_back(controllerReference(set_));
        const auto answers = sync_.askAll(missing.size(), [&](std::size_t i) {
            const base::Ref<api::Object> claim = pattern->copy();
            claim->meta.name = nameOf(nth, missing[i]);
            return createRequest(claim);
        });
        if (!answers) return std::nullopt;
        for (std::size_t i = 0; i < missing.size(); ++i) {
            const Answer& answer = (*answers)[i];
            if (answer.exists()) continue;
            recordClaimEvent(nth, missing[i], answer);
            if (!answer.ok())
                errors[missing[i]].push_back("failed to create PVC " + nameOf(nth, missing[i]) +
                                             ": " + answer.failure.message);
        }
    }
    std::map<std::int64_t, std::string> joined;
    for (const auto& [ordinal, list] : errors) joined[ordinal] = aggregateOf(list);
    return joined;
}

void StatefulClaims::recordClaimEvent(std::size_t nth, std::int64_t ordinal, const Answer& answer) {
    if (!sync_.live()) return;
    const std::string what = "create Claim " + nameOf(nth, ordinal) +
                             (answer.ok() ? " Pod " : " for Pod ") + podName(set_, ordinal) +
                             " in StatefulSet " + set_.meta.name;
    if (answer.ok())
        sync_.event(set_, "Normal", "SuccessfulCreate", what + " success");
    else
        sync_.event(set_, "Warning", "FailedCreate",
                    what + " failed error: " + answer.failure.message);
}

// A set that retains its claims does not mind who else controls them.
bool StatefulClaims::hasUnexpectedController(const api::Object& claim,
                                             const api::Object& pod) const {
    if (!goWithSet_ && !goWithPod_) return false;
    return std::ranges::any_of(*claim.meta.owners, [&](const OwnerReference& owner) {
        if (owner.uid == set_.meta.uid || owner.uid == pod.meta.uid) return false;
        return owner.controller || matchesRef(owner, set_) || matchesRef(owner, pod);
    });
}

// A pod that has to go takes its claims along, or the set does when it is deleted, or nobody.
const api::Object* StatefulClaims::wantedOwner(const api::Object& claim,
                                               const Replica& replica) const {
    const api::Object& pod = *replica.pod->object.object;
    if (hasUnexpectedController(claim, pod)) return nullptr;
    if (goWithPod_ && replica.condemned) return &pod;
    return goWithSet_ ? &set_ : nullptr;
}

bool StatefulClaims::isOwnerUpToDate(const api::Object& claim, const Replica& replica) const {
    const api::Object* wanted = wantedOwner(claim, replica);
    bool found = false, wrong = false;
    for (const OwnerReference& owner : *claim.meta.owners)
        for (const api::Object* ours : {&set_, replica.pod->object.object.get()}) {
            if (owner.uid == ours->meta.uid)
                (ours == wanted && owner.controller ? found : wrong) = true;
            else if (matchesRef(owner, *ours))
                return true; // The claim of an earlier set or pod is left to the garbage collector.
        }
    return !wrong && (found || !wanted);
}

std::optional<std::string> StatefulClaims::applyRetentionPolicy(const Replica& replica) {
    const api::Object& pod = *replica.pod->object.object;
    for (std::size_t nth = 0; nth < prefixes_.size(); ++nth) {
        const Versioned claim = find(nth, replica.ordinal);
        if (!claim) continue;
        // Kubernetes has this spelling.
        if (hasUnexpectedController(*claim.object, pod))
            sync_.event(set_, "Warning", "ConflictingController",
                        "PersistentVolumeClaim " + claim->meta.name +
                            " has a conflicting OwnerReference that acts as a manging controller, "
                            "the retention policy is ignored for this claim");
        if (isOwnerUpToDate(*claim.object, replica)) continue;
        const Answer* answer = sync_.ask([&] {
            base::Ref<api::Object> copy = claim->copy();
            std::vector<OwnerReference>& owners = copy->meta.owners.write();
            std::erase_if(owners, [&](const OwnerReference& owner) {
                return matchesRef(owner, set_) || matchesRef(owner, pod);
            });
            if (const api::Object* wanted = wantedOwner(*claim.object, replica))
                owners.push_back(controllerReference(*wanted));
            return updateRequest(copy, claim.resourceVersion);
        });
        if (!answer) return std::nullopt;
        if (!answer->ok())
            return "could not update claim " + claim->meta.name +
                   " for delete policy ownerRefs: " + answer->failure.message;
    }
    return std::string();
}

} // namespace maqueta::controllers
