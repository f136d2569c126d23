#include "controllers/batch/job_pods.h"

#include "controllers/batch/job_failures.h"
#include "controllers/workload/pods.h"

#include <algorithm>
#include <tuple>

namespace maqueta::controllers {
namespace {

using api::Pod;
using api::PodPhase;

// The pod with the lowest worth goes first when there are too many (controller.ActivePods).
auto worthOf(const Pod* pod) {
    const PodPhase phase = pod->status.phase;
    const int progress = phase == PodPhase::Pending ? 0 : phase == PodPhase::Unknown ? 1 : 2;
    sim::Time readyAt;
    if (pod->ready())
        readyAt = api::findCondition(pod->status.conditions, "Ready")
                      ->lastTransitionTime.value_or(sim::Time::never());
    std::int32_t restarts = 0, sidecarRestarts = 0;
    for (const api::ContainerStatus& container : *pod->status.containerStatuses)
        restarts = std::max(restarts, container.restartCount);
    for (const api::ContainerStatus& container : *pod->status.initContainerStatuses)
        if (isSidecar(*pod->spec, container.name))
            sidecarRestarts = std::max(sidecarRestarts, container.restartCount);
    return std::tuple(!pod->nodeName.empty(), progress, pod->ready(), -wholeSeconds(readyAt).ns,
                      -restarts, -sidecarRestarts, -wholeSeconds(pod->meta.creationTime).ns);
}

} // namespace

JobPods::JobPods(const api::Job& job, const std::vector<const Owned*>& claimed) : spec(job.spec) {
    const api::UncountedTerminatedPods& uncounted = job.status.uncountedTerminatedPods;
    failed = job.status.failed + std::ssize(uncounted.failed);
    all.reserve(claimed.size());
    for (const Owned* owned : claimed) {
        const Pod& pod = owned->object.as<Pod>();
        all.push_back(&pod);
        if (owned->claimable) {
            active.push_back(&pod);
            ready += owned->ready;
        } else if (!pod.finished()) {
            terminating.push_back(&pod);
        }
        if (!pod.meta.hasFinalizer(trackingFinalizer)) continue;
        tracked.push_back(&pod);
        if (owned->claimable || !hasValidIndex(pod)) continue;
        if (owned->phase == PodPhase::Succeeded && !uncounted.succeeded.contains(pod.meta.uid))
            newlySucceeded.push_back(&pod);
        if (isFailed(pod) && !uncounted.failed.contains(pod.meta.uid)) {
            newlyFailed.push_back(&pod);
            failed += matchPodFailurePolicy(spec, pod).counts;
        }
    }
    succeeded = job.status.succeeded + std::ssize(uncounted.succeeded) + std::ssize(newlySucceeded);
    if (spec.indexed()) countIndexes(job.status);
    if (spec.indexed() && spec.backoffLimitPerIndex) delayDeletions();
}

bool JobPods::isFailed(const Pod& pod) const {
    if (pod.status.phase == PodPhase::Failed) return true;
    return pod.meta.terminating() && pod.status.phase != PodPhase::Succeeded &&
           !onlyReplaceFailedPods();
}

// An elastic Job forgets the indexes above its completions when it shrinks.
void JobPods::countIndexes(const api::JobStatus& status) {
    const std::int64_t completions = spec.completions.value_or(0);
    succeededIndexes = Indexes(status.completedIndexes, completions);
    for (const Pod* pod : newlySucceeded) succeededIndexes.insert(*index(*pod));
    succeeded = succeededIndexes.size();
    if (!spec.backoffLimitPerIndex) return;
    failedIndexes = Indexes(status.failedIndexes.value_or(Text()), completions);
    for (const Pod* pod : tracked) {
        if (!isFailed(*pod) || !index(*pod)) continue;
        const FailureVerdict verdict = matchPodFailurePolicy(spec, *pod);
        if (verdict.failsIndex ||
            (verdict.counts && indexFailuresOf(*pod).counted >= *spec.backoffLimitPerIndex))
            failedIndexes.insert(*index(*pod));
    }
}

void JobPods::delayDeletions() {
    for (const Pod* pod : tracked) {
        const auto place = isFailed(*pod) ? index(*pod) : std::nullopt;
        if (!place || succeededIndexes.contains(*place) || failedIndexes.contains(*place)) continue;
        const Pod*& last = delayedDeletion[*place];
        if (!last || (indexFailuresOf(*last).all() <= indexFailuresOf(*pod).all() &&
                      finishedAt(*last) <= finishedAt(*pod)))
            last = pod;
    }
    if (delayedDeletion.empty()) return;
    for (const Pod* pod : active)
        if (const auto place = index(*pod)) delayedDeletion.erase(*place);
}

const Pod* JobPods::replacedAt(std::int32_t place) const {
    const auto found = delayedDeletion.find(place);
    return found == delayedDeletion.end() ? nullptr : found->second;
}

JobPods::Pods JobPods::activePodsForRemoval(std::int64_t atLeast) const {
    Pods removed, left;
    if (spec.indexed()) {
        std::vector<std::pair<std::int32_t, const Pod*>> placed;
        placed.reserve(active.size());
        for (const Pod* pod : active)
            if (const auto place = index(*pod))
                placed.emplace_back(*place, pod);
            else
                removed.push_back(pod);
        std::ranges::stable_sort(placed, [](const auto& a, const auto& b) {
            return a.first != b.first ? a.first < b.first : worthOf(a.second) < worthOf(b.second);
        });
        for (std::size_t i = 0; i < placed.size(); ++i) {
            const bool doubled = i + 1 < placed.size() && placed[i + 1].first == placed[i].first;
            (doubled ? removed : left).push_back(placed[i].second);
        }
    } else if (atLeast > 0) {
        left.assign(active.rbegin(), active.rend());
    }
    if (const std::int64_t more = atLeast - std::ssize(removed); more > 0) {
        std::ranges::stable_sort(left, {}, worthOf);
        removed.insert(removed.end(), left.begin(),
                       left.begin() + static_cast<std::ptrdiff_t>(more));
    }
    return removed;
}

std::vector<std::int32_t> JobPods::firstPendingIndexes(std::int64_t most) const {
    Indexes taken = succeededIndexes;
    taken.insert(failedIndexes);
    const auto take = [&](const Pods& pods) {
        for (const Pod* pod : pods)
            if (const auto place = index(*pod)) taken.insert(*place);
    };
    take(active);
    if (onlyReplaceFailedPods()) take(terminating);
    return taken.firstMissing(static_cast<std::size_t>(most), spec.completions.value_or(0));
}

} // namespace maqueta::controllers
