#include "controllers/workload/pod_changes.h"

#include "api/import_marks.h"
#include "api/kinds/workloads/apps.h"
#include "controllers/loop/step.h"
#include "controllers/workload/pod_control.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;

class Changes {
public:
    Changes(const PodOwners& owners, Step& step) : owners_(owners), step_(step) {}

    void podGone(const Pod& pod) {
        const Versioned owner = resolve(pod.meta.ns, pod.meta.controller());
        if (!owner) return;
        step_.expectations().deletionObserved(awaitedKey(owners_.kind, keyFor(owner)), keyFor(pod));
        add(owner);
    }
    void podAdded(const Pod& pod) {
        if (pod.meta.terminating()) return podGone(pod);
        if (!pod.meta.controller()) return addMatching(pod);
        const Versioned owner = resolve(pod.meta.ns, pod.meta.controller());
        if (!owner) return;
        step_.expectations().creationObserved(awaitedKey(owners_.kind, keyFor(owner)));
        add(owner);
    }
    void podChanged(const Pod& before, const Pod& now) {
        const api::OwnerReference* was = before.meta.controller();
        const api::OwnerReference* is = now.meta.controller();
        const bool labelsChanged = !(before.meta.labels == now.meta.labels);
        if (now.meta.terminating()) {
            podGone(now);
            if (labelsChanged) podGone(before);
            return;
        }
        const bool ownerChanged = was && is ? !(*was == *is) : was != is;
        if (ownerChanged && was)
            if (const Versioned owner = resolve(before.meta.ns, was)) add(owner);
        if (is) {
            const Versioned owner = resolve(now.meta.ns, is);
            if (!owner) return;
            add(owner);
            if (before.ready() || !now.ready()) return;
            // A pod becomes available without an event: look again then.
            if (const std::int64_t wait = api::readWorkload(*owner.object).minReadySeconds;
                wait > 0)
                step_.addAfter(owners_.loop, keyFor(owner), sim::seconds(wait + 1));
            return;
        }
        if (labelsChanged || ownerChanged) addMatching(now);
    }

private:
    // The workload that the reference means, if it is still the same one.
    Versioned resolve(const Text& ns, const api::OwnerReference* owner) {
        if (!owner || owner->kind != api::info(owners_.kind).name) return {};
        Versioned found = step_.seen().find(owners_.kind, ns, owner->name);
        return found && found->meta.uid == owner->uid ? found : Versioned();
    }
    void addMatching(const Pod& pod) {
        if (pod.meta.labels.empty()) return;
        step_.seen().forEach(owners_.kind, pod.meta.ns, [&](const Versioned& owner) {
            const api::LabelSelector selector = api::readWorkload(*owner.object).selector;
            if (!selector.empty() && selector.matches(pod.meta.labels)) add(owner);
        });
    }
    void add(const Versioned& owner) { step_.addAfter(owners_.loop, keyFor(owner), owners_.delay); }

    const PodOwners& owners_;
    Step& step_;
};

} // namespace

void onChangeForOwners(const PodOwners& owners, Step& step, Kind kind, const Versioned& before,
                       const Versioned& now) {
    if (kind == owners.kind) {
        const Key key = keyFor(now ? now : before);
        const bool replaced = before && now && before->meta.uid != now->meta.uid;
        if (!now || replaced) step.expectations().forget(awaitedKey(kind, key));
        if (!before && now->meta.annotations.contains(api::backedOffMark))
            step.backOffFully(owners.loop, key);
        const bool statusOnly = before && now && before->meta.generation == now->meta.generation;
        step.addAfter(owners.loop, key, statusOnly ? owners.delay : sim::Duration{});
    } else if (kind == Kind::Pod) {
        Changes changes(owners, step);
        if (!now) return changes.podGone(before.as<Pod>());
        if (!before) return changes.podAdded(now.as<Pod>());
        changes.podChanged(before.as<Pod>(), now.as<Pod>());
    }
}

} // namespace maqueta::controllers
