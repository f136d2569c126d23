#include "controllers/node/pod_gc.h"

#include "api/names.h"
#include "base/strings.h"
#include "controllers/loop/step.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Node;
using api::Pod;
using api::Versioned;

bool isUnboundTerminating(const Pod& pod) {
    return pod.nodeName.empty() && pod.meta.terminating();
}

// The oldest finished pods beyond the threshold.
void collectFinished(Step& step) {
    const PodGc& gc = step.state().podGc;
    const std::int32_t threshold = step.state().options.terminatedPodThreshold;
    if (threshold <= 0 || gc.finished.size() <= static_cast<std::size_t>(threshold)) return;
    std::vector<std::pair<sim::Time, Key>> byAge;
    for (const auto& [key, nothing] : gc.finished)
        if (const Pod* pod = step.seen().get<Pod>(key.ns, key.name))
            byAge.emplace_back(pod->meta.creationTime, key);
    std::sort(byAge.begin(), byAge.end());
    if (byAge.size() > static_cast<std::size_t>(threshold))
        byAge.resize(byAge.size() - static_cast<std::size_t>(threshold));
    else
        byAge.clear();
    for (const auto& [since, key] : byAge) step.add(Loop::PodGc, key);
}

// Nodes that pods name and that have no object. After 40 seconds the API server is asked whether
// that is so.
void collectOrphaned(Step& step) {
    PodGc& gc = step.state().podGc;
    const sim::Time now = step.now();
    sim::PersistentMap<Text, sim::Time> quarantine;
    for (const Text& node : step.seen().missingNodes()) {
        const sim::Time* since = gc.quarantine.find(node);
        if (!since)
            quarantine.set(node, now + step.state().options.podGcQuarantine);
        else if (*since > now)
            quarantine.set(node, *since);
        else
            step.add(Loop::PodGc, {{}, node});
    }
    gc.quarantine = quarantine;
}

// Pods there cannot end by themselves.
void collectOutOfService(Step& step) {
    step.seen().forEach(Kind::Node, {}, [&](const Versioned& each) {
        const auto& node = each.as<Node>();
        if (!isOutOfService(node)) return;
        step.seen().forEachPodOn(node.meta.name, [&](const Versioned& pod) {
            if (pod->meta.terminating()) step.add(Loop::PodGc, keyFor(pod));
        });
    });
}

Outcome collect(Sync& sync, const Versioned& found, bool nodeGone, std::string_view reason) {
    const Pod& pod = found.as<Pod>();
    if (!pod.finished()) {
        const Answer* marked = sync.ask([&] {
            base::Ref<Pod> copy = api::mutableCopy(pod);
            copy->status.phase = api::PodPhase::Failed;
            if (nodeGone)
                api::setPodCondition(*copy,
                                     {"DisruptionTarget", api::ConditionStatus::True,
                                      "DeletionByPodGC", "PodGC: node no longer exists",
                                      sync.now()},
                                     sync.step().state().options.version);
            return updateRequest(copy, found.resourceVersion, api::Subresource::Status);
        });
        if (!marked || !marked->ok()) return doneIfOkOrGone(marked);
    }
    const Answer* gone = sync.remove(Kind::Pod, pod.meta.ns, pod.meta.name, {.graceSeconds = 0});
    if (!gone) return Outcome::Waiting;
    if (!gone->ok() && !gone->notFound()) return Outcome::Failed;
    if (gone->ok())
        sync.note(PodDeleted{pod.meta.ns, pod.meta.name, info(Component::PodGc).name, reason});
    return Outcome::Done;
}

Outcome confirmNodeGone(Sync& sync) {
    const Text& name = sync.key().name;
    const Answer* answer = sync.get(Kind::Node, {}, name);
    if (!answer) return Outcome::Waiting;
    if (!answer->notFound()) return Outcome::Done;
    if (sync.live())
        sync.seen().forEachPodOn(
            name, [&](const Versioned& v) { sync.step().add(Loop::PodGc, keyFor(v)); });
    return Outcome::Done;
}

} // namespace

bool isOutOfService(const Node& node) {
    return base::findBy(*node.taints, &api::Taint::key, api::names::taintOutOfService) &&
           !node.ready();
}

void startPodGc(Step& step) {
    step.state().podGc.next = step.now();
}

void onChangeForPodGc(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind != Kind::Pod) return;
    PodGc& gc = step.state().podGc;
    const auto keep = [&](sim::PersistentMap<Key, Nothing>& set, bool was, bool is) {
        if (was == is) return;
        const Key key = keyFor(now ? now : before);
        if (is)
            set.set(key, {});
        else
            set.erase(key);
    };
    keep(gc.finished, before && before.as<Pod>().finished(), now && now.as<Pod>().finished());
    keep(gc.unboundTerminating, before && isUnboundTerminating(before.as<Pod>()),
         now && isUnboundTerminating(now.as<Pod>()));
}

sim::Time nextPodGcTick(const State& state) {
    return state.podGc.next;
}

void tickPodGc(Step& step) {
    collectFinished(step);
    collectOrphaned(step);
    collectOutOfService(step);
    for (const auto& [key, nothing] : step.state().podGc.unboundTerminating)
        step.add(Loop::PodGc, key);
    step.state().podGc.next = step.now() + step.state().options.podGcPeriod;
}

Outcome reconcilePodGc(Sync& sync) {
    if (sync.key().ns.empty()) return confirmNodeGone(sync);
    const Versioned found = sync.find(Kind::Pod);
    if (!found) return Outcome::Done;
    const Pod& pod = found.as<Pod>();
    const Node* node = sync.seen().get<Node>({}, pod.nodeName);
    if (pod.nodeName.empty()) {
        if (pod.meta.terminating())
            return collect(sync, found, false, "deleted before it had a node");
    } else if (!node) {
        return collect(sync, found, true, "node " + pod.nodeName + " is gone");
    } else if (pod.meta.terminating() && isOutOfService(*node)) {
        return collect(sync, found, false, "node " + pod.nodeName + " is out of service");
    }
    return pod.finished() ? collect(sync, found, false, "finished long ago") : Outcome::Done;
}

} // namespace maqueta::controllers
