#include "controllers/workload/daemon_set.h"

#include "api/names.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"
#include "controllers/workload/daemon_nodes.h"
#include "controllers/workload/pod_changes.h"
#include "controllers/workload/pod_control.h"
#include "controllers/workload/pods.h"
#include "controllers/workload/revision_history.h"
#include "controllers/workload/rollout.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::PodPhase;
using api::Versioned;

constexpr std::size_t mostAtOnce = 250;
// How long a node waits for its next pod after one failed: doubled each time.
constexpr sim::Duration firstBackoff = sim::seconds(1);
constexpr sim::Duration longestBackoff = sim::minutes(15);

constexpr PodOwners daemonSets{Kind::DaemonSet, Loop::DaemonSet};

// The oldest first; those without a node last.
void sortByAge(std::vector<const Pod*>& pods) {
    std::stable_sort(pods.begin(), pods.end(), [](const Pod* a, const Pod* b) {
        if (a->nodeName.empty() != b->nodeName.empty()) return b->nodeName.empty();
        const sim::Time madeA = wholeSeconds(a->meta.creationTime);
        const sim::Time madeB = wholeSeconds(b->meta.creationTime);
        return madeA != madeB ? madeA < madeB : a->meta.name < b->meta.name;
    });
}

// One reconcile (daemon_controller.go, update.go).
class DaemonSync {
public:
    DaemonSync(Sync& sync, const Versioned& object, const api::DaemonSet& set)
        : sync_(sync)
        , object_(object)
        , set_(*object.object)
        , spec_(set.spec)
        , before_(set.status)
        , awaited_(awaitedKey(Kind::DaemonSet, sync.key()))
        , wishes_(*spec_.podTemplate.parse())
        , history_(sync, object, spec_.podTemplate, before_.collisionCount,
                   api::names::labelRevisionHash) {}

    Outcome run() {
        const auto& selector = spec_.selector;
        if (!selector || set_.meta.terminating()) return Outcome::Done;
        if (selector->empty()) {
            sync_.event(set_, "Warning", "SelectingAll",
                        "This daemon set is selecting all pods. A non-empty selector is required.");
            return Outcome::Done;
        }
        if (const Outcome o = history_.find(*selector); o != Outcome::Done) return o;
        hash_ = hashIn(history_.newest()->meta.labels);
        if (const Outcome o = claim(sync_, set_, *selector, Kind::Pod, claimed_,
                                    {.finishedToo = true, .fits = nullptr});
            o != Outcome::Done)
            return o;
        findPods();
        if (!sync_.seen().expectations().satisfied(awaited_, sync_.now()))
            return writeStatus(false);

        Outcome outcome = manage();
        // What manage() has begun must be seen before templates are changed.
        if (outcome == Outcome::Done && !changed_) outcome = rollOut();
        if (outcome == Outcome::Done) outcome = forgetRevisions();
        if (outcome == Outcome::Waiting) return outcome;
        const Outcome written = writeStatus(true);
        return written == Outcome::Done ? outcome : written;
    }

private:
    static Text hashIn(const api::StringMap& labels) {
        const Text* hash = labels.find(api::names::labelRevisionHash);
        return hash ? *hash : Text();
    }
    bool isUpdated(const Pod& pod) const { return hashIn(pod.meta.labels) == hash_; }
    bool available(const Pod& pod) const {
        return isAvailable(pod, spec_.minReadySeconds, sync_.now());
    }

    void findPods() {
        for (const Owned* owned : claimed_.all()) {
            const Pod& pod = owned->object.as<Pod>();
            if (pod.finished() && pod.meta.terminating()) continue;
            byNode_[targetNode(pod)].push_back(&pod);
        }
        for (auto& [node, pods] : byNode_) sortByAge(pods);
        sync_.seen().forEach(Kind::Node, {}, [&](const Versioned& each) {
            const auto& node = each.as<api::Node>();
            nodes_.emplace(node.meta.name, wishes_.wishFor(node));
        });
    }

    Outcome manage() {
        std::vector<const Pod*> gone;
        std::vector<Text> empty;
        for (const auto& [node, wish] : nodes_) {
            const auto there = byNode_.find(node);
            if (there == byNode_.end()) {
                if (wish.run) empty.push_back(node);
            } else if (wish.stay) {
                pruneNode(node, there->second, gone);
            } else {
                for (const Pod* pod : there->second)
                    if (!pod->meta.terminating()) gone.push_back(pod);
            }
        }
        // Pods that were made for a node that is no more, and that no other takes.
        for (const auto& [node, pods] : byNode_)
            for (const Pod* pod : pods)
                if (!nodes_.contains(node) && pod->nodeName.empty() && !pod->meta.terminating())
                    gone.push_back(pod);
        return change(gone, empty);
    }

    // A node keeps one pod that runs; while a surge is rolled out, the old one beside the new one
    // until that is ready.
    void pruneNode(const Text& node, const std::vector<const Pod*>& pods,
                   std::vector<const Pod*>& gone) {
        std::vector<const Pod*> running;
        for (const Pod* pod : pods) {
            if (pod->meta.terminating()) continue;
            if (pod->status.phase == PodPhase::Failed) {
                if (mayReplace(node, *pod)) gone.push_back(pod);
            } else if (pod->status.phase == PodPhase::Succeeded) {
                sync_.event(set_, "Normal", "SucceededDaemonPod",
                            describe("Found succeeded daemon pod ", *pod, node) +
                                ", will try to delete it");
                gone.push_back(pod);
            } else {
                running.push_back(pod);
            }
        }
        if (running.size() <= 1) return;
        if (spec_.maxSurge.scaled(1, true) == 0) {
            gone.insert(gone.end(), running.begin() + 1, running.end());
            return;
        }
        const Pod* fresh = nullptr;
        const Pod* old = nullptr;
        for (const Pod* pod : running) {
            const Pod*& first = isUpdated(*pod) ? fresh : old;
            if (first)
                gone.push_back(pod);
            else
                first = pod;
        }
        if (fresh && old && (!old->ready() || available(*fresh))) gone.push_back(old);
    }

    static std::string describe(const char* what, const Pod& pod, const Text& node) {
        return what + (pod.meta.ns + "/" + pod.meta.name) + " on node " + node.str();
    }

    bool mayReplace(const Text& node, const Pod& pod) {
        const Key key{set_.meta.ns, set_.meta.name + "/" + node};
        auto& entries = sync_.step().state().daemonBackoff.entries;
        const DaemonBackoff::Entry* known = entries.find(key);
        // Decided in an earlier run of this reconcile.
        if (!sync_.live()) return known && known->since == sync_.now();
        if (known && sync_.now() < known->since + known->delay) {
            sync_.step().addAfter(Loop::DaemonSet, sync_.key(), known->delay);
            return false;
        }
        const bool recent = known && sync_.now() - known->since < longestBackoff + longestBackoff;
        entries.set(key,
                    {sync_.now(), recent ? std::min(known->delay + known->delay, longestBackoff)
                                         : firstBackoff});
        sync_.event(set_, "Warning", "FailedDaemonPod",
                    describe("Found failed daemon pod ", pod, node) + ", will try to kill it");
        return true;
    }

    // Creates pods for these nodes and deletes these pods (syncNodes).
    Outcome change(std::vector<const Pod*> gone, std::vector<Text> nodes) {
        if (gone.size() > mostAtOnce) gone.resize(mostAtOnce);
        if (nodes.size() > mostAtOnce) nodes.resize(mostAtOnce);
        if (gone.empty() && nodes.empty()) return Outcome::Done;
        changed_ = true;
        if (sync_.live()) {
            std::vector<Key> keys;
            for (const Pod* pod : gone) keys.push_back({pod->meta.ns, pod->meta.name});
            sync_.step().expectations().expect(awaited_, static_cast<int>(nodes.size()), keys,
                                               sync_.now());
        }
        const PodWork made = createPods(sync_, set_, static_cast<int>(nodes.size()), [&](int i) {
            return podFor(nodes[static_cast<std::size_t>(i)]);
        });
        if (made.waiting) return Outcome::Waiting;
        const PodWork deleted = deletePods(sync_, set_, gone, "DaemonSet " + set_.meta.name);
        if (deleted.waiting) return Outcome::Waiting;
        return made.failed || deleted.failed ? Outcome::Failed : Outcome::Done;
    }

    base::Ref<Pod> podFor(const Text& node) const {
        base::Ref<Pod> pod = podFromTemplate(wishes_.templateFor(node), set_);
        pod->meta.labels.set(api::names::labelRevisionHash, hash_);
        const Text* generation = set_.meta.annotations.find(api::names::templateGeneration);
        if (generation) pod->meta.labels.set("pod-template-generation", *generation);
        return pod;
    }

    // The pods of a node by template; false when there is more than one of a sort.
    struct Pair {
        const Pod* fresh = nullptr;
        const Pod* old = nullptr;
        bool clear = true;
    };
    Pair pairOf(const std::vector<const Pod*>& pods) const {
        Pair pair;
        for (const Pod* pod : pods) {
            if (pod->meta.terminating()) continue;
            const Pod*& which = isUpdated(*pod) ? pair.fresh : pair.old;
            if (which) return {nullptr, nullptr, false};
            which = pod;
        }
        return pair;
    }

    Outcome rollOut() {
        if (spec_.updateStrategy != "RollingUpdate") return Outcome::Done;
        std::int32_t wanted = 0;
        std::map<Text, std::vector<const Pod*>> pods = byNode_;
        for (const auto& [node, wish] : nodes_)
            if (wish.run) {
                ++wanted;
                pods.try_emplace(node);
            }
        const std::int32_t above = spec_.maxSurge.scaled(wanted, true);
        std::int32_t missing = spec_.maxUnavailable.scaled(wanted, true);
        if (above == 0 && missing == 0) missing = 1;
        return above == 0 ? replaceOld(pods, missing) : surgeBesideOld(pods, above);
    }

    // Deletes old pods while no more than `missing` are not available; manage() makes the new ones.
    Outcome replaceOld(const std::map<Text, std::vector<const Pod*>>& pods, std::int32_t missing) {
        std::int32_t unavailable = 0;
        std::vector<const Pod*> gone, candidates;
        for (const auto& [node, there] : pods) {
            const Pair pair = pairOf(there);
            if (!pair.clear || !pair.fresh == !pair.old) {
                ++unavailable;
            } else if (pair.fresh) {
                unavailable += !available(*pair.fresh);
            } else if (!available(*pair.old)) {
                ++unavailable;
                gone.push_back(pair.old);
            } else if (unavailable < missing) {
                candidates.push_back(pair.old);
            }
        }
        const auto left = static_cast<std::size_t>(std::max(0, missing - unavailable));
        candidates.resize(std::min(candidates.size(), left));
        gone.insert(gone.end(), candidates.begin(), candidates.end());
        return change(std::move(gone), {});
    }

    // Makes new pods beside the old ones, which go when the new ones are available.
    Outcome surgeBesideOld(const std::map<Text, std::vector<const Pod*>>& pods,
                           std::int32_t above) {
        std::int32_t surging = 0;
        std::vector<const Pod*> gone;
        std::vector<Text> fresh, candidates;
        for (const auto& [node, there] : pods) {
            const Pair pair = pairOf(there);
            if (!pair.clear) {
                ++surging;
            } else if (!pair.old) {
                continue;
            } else if (!pair.fresh) {
                if (!available(*pair.old))
                    fresh.push_back(node);
                else if (surging < above)
                    candidates.push_back(node);
            } else if (!available(*pair.fresh)) {
                ++surging;
            } else {
                gone.push_back(pair.old);
            }
        }
        const auto left = static_cast<std::size_t>(std::max(0, above - surging));
        candidates.resize(std::min(candidates.size(), left));
        fresh.insert(fresh.end(), candidates.begin(), candidates.end());
        return change(std::move(gone), std::move(fresh));
    }

    Outcome forgetRevisions() {
        std::set<Text> used;
        for (const auto& [node, pods] : byNode_)
            for (const Pod* pod : pods) used.insert(hashIn(pod->meta.labels));
        const auto old = static_cast<std::int64_t>(history_.all().size()) - 1;
        return history_.deleteOldest(old - spec_.revisionHistoryLimit, [&](const Versioned& r) {
            return used.contains(hashIn(r->meta.labels));
        });
    }

    Outcome writeStatus(bool observed) {
        api::DaemonSetStatus status;
        status.observedGeneration = observed ? set_.meta.generation : before_.observedGeneration;
        status.collisionCount = history_.collisions();
        status.conditions = before_.conditions;
        for (const auto& [node, wish] : nodes_) {
            const auto there = byNode_.find(node);
            const bool has = there != byNode_.end();
            if (!wish.run) {
                status.numberMisscheduled += has;
                continue;
            }
            ++status.desiredNumberScheduled;
            if (!has) continue;
            ++status.currentNumberScheduled;
            const Pod& pod = *there->second.front();
            status.numberReady += pod.ready();
            status.numberAvailable += pod.ready() && available(pod);
            status.updatedNumberScheduled += isUpdated(pod);
        }
        status.numberUnavailable = status.desiredNumberScheduled - status.numberAvailable;
        const Written written =
            controllers::writeStatus(sync_, object_, api::codec::structToJson(status));
        if (written.outcome == Outcome::Done && spec_.minReadySeconds > 0 &&
            status.numberReady != status.numberAvailable && sync_.live())
            sync_.step().addAfter(Loop::DaemonSet, sync_.key(),
                                  sim::seconds(spec_.minReadySeconds));
        return written.outcome;
    }

    Sync& sync_;
    const Versioned& object_;
    const api::Object& set_;
    const api::DaemonSetSpec& spec_;
    const api::DaemonSetStatus& before_;
    const Key awaited_;
    const DaemonNodes wishes_;
    RevisionHistory history_;
    Text hash_;
    Claimed claimed_;
    std::map<Text, Wish> nodes_;
    std::map<Text, std::vector<const Pod*>> byNode_;
    bool changed_ = false;
};

// Only what decides where pods go: not every heartbeat.
bool mattersToDaemons(const Versioned& before, const Versioned& now) {
    if (!now) return false; // its pods are collected first
    if (!before) return true;
    const auto& a = before.as<api::Node>();
    const auto& b = now.as<api::Node>();
    return !(a.meta.labels == b.meta.labels) || *a.taints != *b.taints ||
           a.unschedulable != b.unschedulable;
}

} // namespace

void onChangeForDaemonSets(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForOwners(daemonSets, step, kind, before, now);
    if (kind != Kind::Node || !mattersToDaemons(before, now)) return;
    step.seen().forEach(Kind::DaemonSet, {}, [&](const Versioned& set) {
        step.add(Loop::DaemonSet, {set->meta.ns, set->meta.name});
    });
}

Outcome reconcileDaemonSet(Sync& sync) {
    const Versioned found = sync.seen().find(Kind::DaemonSet, sync.key().ns, sync.key().name);
    if (found) return DaemonSync(sync, found, api::readDaemonSet(*found.object)).run();
    if (sync.live()) sync.step().expectations().forget(awaitedKey(Kind::DaemonSet, sync.key()));
    return Outcome::Done;
}

} // namespace maqueta::controllers
