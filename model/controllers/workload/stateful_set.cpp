#include "controllers/workload/stateful_set.h"

#include "base/hash.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"
#include "controllers/workload/pod_changes.h"
#include "controllers/workload/pods.h"
#include "controllers/workload/revision_history.h"
#include "controllers/workload/stateful_identity.h"

#include <algorithm>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::PodPhase;
using api::Versioned;

constexpr PodOwners statefulSets{Kind::StatefulSet, Loop::StatefulSet};

// stateful_set_control.go, MaxBatchSize
constexpr std::size_t largestBatch = 500;

bool isReady(const Owned& pod) {
    return pod.phase == PodPhase::Running && pod.ready;
}

bool isHealthy(const Owned& pod) {
    return isReady(pod) && !pod.terminating;
}

// A pod of the set, and what was seen of its claims.
struct Replica {
    const Owned* pod = nullptr;
    std::int64_t ordinal = 0;
    std::size_t claims = 0;   // that exist
    bool wrongOwners = false; // one of them has other owners than the retention policy says
};

// One reconcile (stateful_set_control.go, updateStatefulSet). Steps return whether the reconcile
// may go on to the next pod. It takes time and memory for the pods that exist, however many
// replicas are asked for, and reads no pod that needs nothing.
class StatefulSync {
public:
    StatefulSync(Sync& sync, const Versioned& object, const api::StatefulSet& set)
        : sync_(sync)
        , object_(object)
        , set_(*object.object)
        , spec_(set.spec)
        , before_(set.status)
        , history_(sync, object, spec_.podTemplate, before_.collisionCount,
                   "controller.kubernetes.io/hash")
        , ordered_(spec_.podManagementPolicy != "Parallel")
        , claimPrefixes_(claimPrefixes(set_, spec_)) {
        if (spec_.whenDeleted == "Delete") setAsOwner_ = controllerReference(set_);
        identity_ = base::hashBytes(set_.meta.name);
        for (const Text& prefix : claimPrefixes_) identity_ = base::hashBytes(prefix, identity_);
    }

    Outcome run() {
        const auto& selector = spec_.selector;
        if (!selector || selector->empty()) return Outcome::Done;
        const ClaimRules rules{.finishedToo = true, .fits = isNamedAfter};
        if (const Outcome o = claim(sync_, set_, *selector, Kind::Pod, claimed_, rules);
            o != Outcome::Done)
            return o;
        if (const Outcome o = history_.find(*selector); o != Outcome::Done) return o;
        current_ = history_.named(before_.currentRevision);
        if (!current_) current_ = history_.newest();
        sortPods();

        Outcome outcome = Outcome::Done;
        if (!set_.meta.terminating()) outcome = work();
        if (outcome == Outcome::Waiting) return outcome;
        const Outcome written = writeStatus();
        if (written != Outcome::Done) return written;
        if (outcome != Outcome::Done) return outcome;
        return forgetRevisions();
    }

private:
    // Where several pods are handled together, the greatest of their values counts.
    enum class Next : std::uint8_t { Go, Stop, Failed, Waiting };
    static Outcome outcomeOf(Next next) {
        if (next == Next::Waiting) return Outcome::Waiting;
        return next == Next::Failed ? Outcome::Failed : Outcome::Done;
    }

    bool available(const Owned& pod) const {
        return isReady(pod) &&
               (spec_.minReadySeconds == 0 ||
                isAvailable(pod.object.as<Pod>(), spec_.minReadySeconds, sync_.now()));
    }
    const Text& newest() const { return history_.newest()->meta.name; }
    bool isCondemned(const Replica& replica) const {
        return replica.ordinal < spec_.ordinalsStart ||
               replica.ordinal >= spec_.ordinalsStart + spec_.replicas;
    }

    void sortPods() {
        std::vector<Replica> all;
        all.reserve(claimed_.all().size());
        for (const Owned* pod : claimed_.all()) all.push_back({pod, pod->ordinal});
        if (!std::ranges::is_sorted(all, {}, &Replica::ordinal))
            std::ranges::stable_sort(all, {}, &Replica::ordinal);
        lookAtClaims(all);
        wanted_.reserve(all.size());
        for (const Replica& replica : all) {
            if (isCondemned(replica))
                condemned_.push_back(replica);
            else if (!wanted_.empty() && wanted_.back().ordinal == replica.ordinal)
                wanted_.back() = replica; // "db-01" and "db-1"
            else
                wanted_.push_back(replica);
        }
        for (const auto* list : {&wanted_, &condemned_})
            for (const Replica& replica : *list)
                if (!firstUnhealthy_ && !isHealthy(*replica.pod)) firstUnhealthy_ = replica.pod;
        std::ranges::reverse(condemned_);
    }

    void lookAtClaims(std::vector<Replica>& all) const {
        for (const Text& prefix : claimPrefixes_)
            sync_.seen().forEachWithPrefix(
                Kind::PersistentVolumeClaim, set_.meta.ns, prefix, [&](const api::Object& claim) {
                    const std::string_view name = claim.meta.name.view();
                    const std::string_view rest = name.substr(prefix.size());
                    const auto ordinal = ordinalIn(name);
                    if (!ordinal || rest != std::to_string(*ordinal)) return;
                    auto its = std::ranges::lower_bound(all, *ordinal, {}, &Replica::ordinal);
                    for (; its != all.end() && its->ordinal == *ordinal; ++its) {
                        ++its->claims;
                        if (!hasRightOwners(claim, *its)) its->wrongOwners = true;
                    }
                });
    }

    // Handles `count` pods one by one, or in batches that double when the set is Parallel
    // (runForAll). Only an ordered set stops at a pod.
    template <class F>
    Next inBatches(std::size_t count, F&& handle) {
        std::size_t size = 1;
        for (std::size_t done = 0; done < count;) {
            const std::size_t batch = std::min(size, count - done);
            const Next next = handle(done, batch);
            if (next > Next::Stop || (next == Next::Stop && ordered_)) return next;
            done += batch;
            if (!ordered_) size = std::min(2 * size, largestBatch);
        }
        return Next::Go;
    }

    Outcome work() {
        Next next =
            inBatches(static_cast<std::size_t>(std::max<std::int64_t>(spec_.replicas, 0)),
                      [&](std::size_t first, std::size_t count) {
                          return tend(spec_.ordinalsStart + static_cast<std::int64_t>(first),
                                      static_cast<std::int64_t>(count));
                      });
        for (const Replica& replica : condemned_)
            if (next == Next::Go) next = keepClaims(replica);
        if (next == Next::Go)
            next = inBatches(condemned_.size(), [&](std::size_t first, std::size_t count) {
                return dismiss(std::span(condemned_).subspan(first, count));
            });
        return next == Next::Go ? rollOut() : outcomeOf(next);
    }

    // Gives these ordinals their pods, and sees to it that the pods are what they should be
    // (processReplica).
    Next tend(std::int64_t first, std::int64_t count) {
        std::vector<std::int64_t> withoutPod, withoutClaims;
        std::vector<const Owned*> finished;
        std::vector<const Replica*> wrong;
        Next next = Next::Go;
        for (std::int64_t ordinal = first; ordinal < first + count; ++ordinal) {
            if (tended_ == wanted_.size() || wanted_[tended_].ordinal != ordinal) {
                withoutPod.push_back(ordinal);
                withoutClaims.push_back(ordinal);
                next = Next::Stop;
                continue;
            }
            const Replica& replica = wanted_[tended_++];
            const Owned& pod = *replica.pod;
            // Whatever its exit code says: it may have been the node's end.
            const bool ended = pod.phase == PodPhase::Succeeded || pod.phase == PodPhase::Failed;
            if (ended && !pod.terminating) finished.push_back(&pod);
            if (pod.phase == PodPhase::Pending && replica.claims < claimPrefixes_.size())
                withoutClaims.push_back(ordinal);
            if (ended || (ordered_ && (pod.terminating || !available(pod))))
                next = Next::Stop;
            else if (replica.wrongOwners || !isIdentified(pod))
                wrong.push_back(&replica);
        }
        const auto goOnWith = [&](auto&& step) {
            if (next != Next::Waiting) next = std::max(next, step());
        };
        if (!finished.empty()) goOnWith([&] { return remove(finished); });
        if (!withoutClaims.empty()) goOnWith([&] { return createClaims(withoutClaims); });
        std::erase_if(withoutPod, [&](std::int64_t ordinal) {
            return !std::ranges::binary_search(withoutClaims, ordinal);
        });
        if (!withoutPod.empty()) goOnWith([&] { return create(withoutPod); });
        for (const Replica* replica : wrong) goOnWith([&] { return correct(*replica); });
        return next;
    }

    Next create(const std::vector<std::int64_t>& ordinals) {
        const auto answers = sync_.askAll(ordinals.size(), [&](std::size_t i) {
            const Versioned& revision = isOfCurrent(ordinals[i]) ? current_ : history_.newest();
            return createRequest(statefulPod(set_, spec_, *templateOfRevision(revision),
                                             ordinals[i], revision->meta.name));
        });
        if (!answers) return Next::Waiting;
        Next next = Next::Go;
        for (std::size_t i = 0; i < ordinals.size(); ++i) {
            const Answer& answer = (*answers)[i];
            if (!answer.ok()) next = Next::Failed;
            if (!sync_.live() || answer.exists()) continue; // an old picture: look again
            const Text name = podName(set_, ordinals[i]);
            tell("create", name, answer);
            if (answer.ok())
                sync_.note(
                    PodCreated{set_.meta.ns, name, set_.kind, set_.meta.name, sync_.component()});
        }
        return next;
    }

    // While templates change, the places that were not reached yet get pods of the old one.
    bool isOfCurrent(std::int64_t ordinal) const {
        if (spec_.rollingUpdate)
            return ordinal < spec_.ordinalsStart + spec_.rollingUpdate->partition;
        return spec_.updateStrategy != "OnDelete" &&
               ordinal < spec_.ordinalsStart + before_.currentReplicas;
    }

    Next remove(const std::vector<const Owned*>& pods) {
        const auto answers = sync_.askAll(pods.size(), [&](std::size_t i) {
            return deleteRequest(Kind::Pod, set_.meta.ns, pods[i]->object->meta.name);
        });
        if (!answers) return Next::Waiting;
        Next next = Next::Stop;
        for (std::size_t i = 0; i < pods.size(); ++i) {
            const Answer& answer = (*answers)[i];
            if (!answer.ok()) next = Next::Failed;
            if (!sync_.live()) continue;
            const Text& name = pods[i]->object->meta.name;
            tell("delete", name, answer);
            if (answer.ok())
                sync_.note(PodDeleted{set_.meta.ns, name, sync_.component(),
                                      "StatefulSet " + set_.meta.name});
        }
        return next;
    }

    // recordPodEvent: "create Pod db-0 in StatefulSet db successful".
    void tell(const std::string& verb, const Text& pod, const Answer& answer) {
        if (!sync_.live()) return;
        std::string reason = verb;
        reason[0] = static_cast<char>(reason[0] - 'a' + 'A');
        const std::string what = verb + " Pod " + pod + " in StatefulSet " + set_.meta.name.str();
        if (answer.ok())
            sync_.event(set_, "Normal", "Successful" + reason, what + " successful");
        else
            sync_.event(set_, "Warning", "Failed" + reason,
                        what + " failed error: " + answer.failure.message);
    }

    Text claimName(std::size_t nth, std::int64_t ordinal) const {
        return claimPrefixes_[nth].str() + std::to_string(ordinal);
    }
    Versioned findClaim(std::size_t nth, std::int64_t ordinal) const {
        return sync_.seen().find(Kind::PersistentVolumeClaim, set_.meta.ns,
                                 claimName(nth, ordinal));
    }

    // Creates the claims that are missing. An ordinal whose claim is refused leaves the list.
    Next createClaims(std::vector<std::int64_t>& ordinals) {
        Next next = Next::Go;
        for (std::size_t nth = 0; nth < claimPrefixes_.size(); ++nth) {
            std::vector<std::int64_t> missing;
            for (const std::int64_t ordinal : ordinals)
                if (!findClaim(nth, ordinal)) missing.push_back(ordinal);
            const auto pattern = missing.empty() ? nullptr : claimFromTemplate(set_, spec_, nth);
            if (!pattern) continue;
            if (setAsOwner_) pattern->meta.owners.write().push_back(*setAsOwner_);
            const auto answers = sync_.askAll(missing.size(), [&](std::size_t i) {
                const base::Ref<api::Object> claim = pattern->copy();
                claim->meta.name = claimName(nth, missing[i]);
                return createRequest(claim);
            });
            if (!answers) return Next::Waiting;
            for (std::size_t i = 0; i < missing.size(); ++i) {
                const Answer& answer = (*answers)[i];
                if (answer.exists()) continue;
                tellOfClaim(nth, missing[i], answer);
                if (answer.ok()) continue;
                std::erase(ordinals, missing[i]);
                next = Next::Failed;
            }
        }
        return next;
    }

    void tellOfClaim(std::size_t nth, std::int64_t ordinal, const Answer& answer) {
        if (!sync_.live()) return;
        const std::string what = "create Claim " + claimName(nth, ordinal) + " Pod " +
                                 podName(set_, ordinal) + " in StatefulSet " + set_.meta.name;
        if (answer.ok())
            sync_.event(set_, "Normal", "SuccessfulCreate", what + " success");
        else
            sync_.event(set_, "Warning", "FailedCreate",
                        what + " failed error: " + answer.failure.message);
    }

    bool isIdentified(const Owned& pod) const {
        if (pod.identifiedBy != identity_ &&
            hasIdentity(set_, spec_, pod.object.as<Pod>(), pod.ordinal))
            pod.identifiedBy = identity_;
        return pod.identifiedBy == identity_;
    }

    Next correct(const Replica& replica) {
        if (const Next next = keepClaims(replica); next != Next::Go) return next;
        const Versioned& there = replica.pod->object;
        const Answer* answer = sync_.ask([&] {
            base::Ref<Pod> pod = api::mutableCopy(there.as<Pod>());
            giveIdentity(set_, spec_, *pod, replica.ordinal);
            return updateRequest(pod, there.resourceVersion);
        });
        if (!answer) return Next::Waiting;
        tell("update", there->meta.name, *answer);
        return answer->ok() ? Next::Go : Next::Failed;
    }

    // The pod that has to go takes its claims along, or the set does when it is deleted, or nobody
    // (persistentVolumeClaimRetentionPolicy). Owners of other kinds stay.
    std::vector<api::OwnerReference> ownersWanted(const api::Object& claim,
                                                  const Replica& replica) const {
        std::vector<api::OwnerReference> owners;
        if (spec_.whenScaled == "Delete" && isCondemned(replica))
            owners.push_back(controllerReference(*replica.pod->object.object));
        else if (setAsOwner_)
            owners.push_back(*setAsOwner_);
        for (const api::OwnerReference& owner : *claim.meta.owners)
            if (owner.kind != "StatefulSet" && owner.kind != "Pod") owners.push_back(owner);
        return owners;
    }
    bool hasRightOwners(const api::Object& claim, const Replica& replica) const {
        return *claim.meta.owners == ownersWanted(claim, replica);
    }
    Next keepClaims(const Replica& replica) {
        for (std::size_t nth = 0; replica.wrongOwners && nth < claimPrefixes_.size(); ++nth) {
            const Versioned claim = findClaim(nth, replica.ordinal);
            if (!claim || hasRightOwners(*claim.object, replica)) continue;
            const Answer* answer = sync_.ask([&] {
                base::Ref<api::Object> copy = claim->copy();
                copy->meta.owners.write() = ownersWanted(*claim.object, replica);
                return updateRequest(copy, claim.resourceVersion);
            });
            if (!answer) return Next::Waiting;
            if (!answer->ok()) return Next::Failed;
        }
        return Next::Go;
    }

    // Pods above the number that is wanted go (processCondemned).
    Next dismiss(std::span<const Replica> replicas) {
        std::vector<const Owned*> pods;
        for (const Replica& replica : replicas) {
            const Owned& pod = *replica.pod;
            if (!pod.terminating && (!ordered_ || available(pod) || &pod == firstUnhealthy_))
                pods.push_back(&pod);
        }
        return remove(pods);
    }

    // Replaces the last pod that is of another template, once all behind it are healthy.
    Outcome rollOut() {
        if (spec_.updateStrategy == "OnDelete") return Outcome::Done;
        const std::int64_t partition = spec_.rollingUpdate ? spec_.rollingUpdate->partition : 0;
        auto replica = wanted_.rbegin();
        for (std::int64_t place = spec_.replicas - 1; place >= partition; --place, ++replica) {
            if (replica == wanted_.rend() || replica->ordinal != spec_.ordinalsStart + place) break;
            const Owned& pod = *replica->pod;
            if (pod.revision != newest() && !pod.terminating) {
                deleted_ = &pod;
                return outcomeOf(remove({&pod}));
            }
            if (!isHealthy(pod)) break;
        }
        return Outcome::Done;
    }

    Outcome writeStatus() {
        api::StatefulSetStatus status;
        status.observedGeneration = set_.meta.generation;
        status.collisionCount = history_.collisions();
        status.currentRevision = current_->meta.name;
        status.updateRevision = newest();
        status.conditions = before_.conditions;
        for (const auto* list : {&wanted_, &condemned_})
            for (const Replica& replica : *list) {
                const Owned& pod = *replica.pod;
                ++status.replicas;
                status.readyReplicas += isReady(pod);
                status.availableReplicas += available(pod);
                if (pod.terminating) continue;
                status.currentReplicas += pod.revision == current_->meta.name && &pod != deleted_;
                status.updatedReplicas += pod.revision == newest();
            }
        if (spec_.updateStrategy != "OnDelete" && status.updatedReplicas == spec_.replicas &&
            status.readyReplicas == spec_.replicas && status.replicas == spec_.replicas) {
            status.currentReplicas = status.updatedReplicas;
            status.currentRevision = newest();
        }
        const Written written =
            controllers::writeStatus(sync_, object_, api::codec::structToJson(status));
        // A pod becomes available without an event: look again then.
        if (written.outcome == Outcome::Done && spec_.minReadySeconds > 0 &&
            status.availableReplicas != spec_.replicas && sync_.live())
            sync_.step().addAfter(Loop::StatefulSet, sync_.key(),
                                  sim::seconds(spec_.minReadySeconds));
        return written.outcome;
    }

    Outcome forgetRevisions() {
        const std::int64_t limit = spec_.revisionHistoryLimit;
        if (std::ssize(history_.all()) <= limit) return Outcome::Done;
        std::set<Text> used{current_->meta.name, newest()};
        for (const Owned* pod : claimed_.all()) used.insert(pod->revision);
        const auto isUsed = [&](const Versioned& r) { return used.contains(r->meta.name); };
        const auto old = std::count_if(history_.all().begin(), history_.all().end(),
                                       [&](const Versioned& r) { return !isUsed(r); });
        return history_.deleteOldest(old - limit, isUsed);
    }

    Sync& sync_;
    const Versioned& object_;
    const api::Object& set_;
    const api::StatefulSetSpec& spec_;
    const api::StatefulSetStatus& before_;
    RevisionHistory history_;
    Versioned current_;
    const bool ordered_;
    std::optional<api::OwnerReference> setAsOwner_; // when its claims go with it
    std::vector<Text> claimPrefixes_;
    std::uint64_t identity_ = 0; // the digest of all that hasIdentity() reads from the set
    Claimed claimed_;
    std::vector<Replica> wanted_;    // by ordinal
    std::size_t tended_ = 0;         // This many of them are looked after.
    std::vector<Replica> condemned_; // the highest ordinal first
    const Owned* firstUnhealthy_ = nullptr;
    const Owned* deleted_ = nullptr; // by this reconcile, for its template
};

} // namespace

void onChangeForStatefulSets(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForOwners(statefulSets, step, kind, before, now);
}

Outcome reconcileStatefulSet(Sync& sync) {
    const Versioned found = sync.seen().find(Kind::StatefulSet, sync.key().ns, sync.key().name);
    return found ? StatefulSync(sync, found, api::readStatefulSet(*found.object)).run()
                 : Outcome::Done;
}

} // namespace maqueta::controllers
