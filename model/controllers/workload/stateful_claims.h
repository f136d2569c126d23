// A StatefulSet makes claims for its pods, and gives them the owner that they are to be deleted
// with (pkg/controller/statefulset/stateful_pod_control.go). One reconcile owns this object.
#pragma once

#include "api/kinds/workloads/apps.h"
#include "controllers/loop/sync.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::controllers {

// A pod of the set, with what was seen of its claims.
struct Replica {
    const Owned* pod = nullptr;
    std::int64_t ordinal = 0;
    bool condemned = false; // The set does not want its ordinal.
    // Number of its claims that exist, are not being deleted, and have no foreign controller.
    std::size_t soundClaims = 0;
    bool wrongOwners = false; // A claim has other owners than the retention policy says.
};

class StatefulClaims {
public:
    StatefulClaims(Sync& sync, const api::Object& set, const api::StatefulSetSpec& spec);

    // One for each claim template, such as "data-db-". Adding an ordinal gives a claim's name.
    const std::vector<Text>& prefixes() const { return prefixes_; }
    // The replicas must be in order of ordinal.
    void lookAt(std::vector<Replica>& replicas) const;
    // Returns whether a claim still belongs to an earlier pod of this ordinal, and goes with it.
    bool isStale(std::int64_t ordinal) const;

    // These two return nothing while they wait for an answer. The first creates the claims that are
    // missing, and returns the error of each ordinal that cannot have all of its claims.
    std::optional<std::map<std::int64_t, std::string>>
    create(const std::vector<std::int64_t>& ordinals, bool forNewPods = false);
    // The error is empty when all went well.
    std::optional<std::string> applyRetentionPolicy(const Replica& replica);

private:
    Text nameOf(std::size_t nth, std::int64_t ordinal) const;
    api::Versioned find(std::size_t nth, std::int64_t ordinal) const;
    base::Ref<api::Object> fromTemplate(std::size_t nth) const;
    void recordClaimEvent(std::size_t nth, std::int64_t ordinal, const Answer& answer);
    bool hasUnexpectedController(const api::Object& claim, const api::Object& pod) const;
    const api::Object* wantedOwner(const api::Object& claim, const Replica& replica) const;
    bool isOwnerUpToDate(const api::Object& claim, const Replica& replica) const;

    Sync& sync_;
    const api::Object& set_;
    const api::StatefulSetSpec& spec_;
    const bool goWithSet_, goWithPod_;
    std::vector<Text> prefixes_;
};

} // namespace maqueta::controllers
