#include "picture/words/pod_trouble.h"

#include "api/kinds/attachments.h"
#include "api/kinds/pod_rest.h"
#include "api/kinds/volumes.h"
#include "api/names.h"
#include "api/printing/pod_row.h"
#include "api/selectors/matching.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "node/images.h"
#include "node/pod/needs.h"
#include "node/pod/words.h"
#include "node/runtime.h"
#include "picture/words/pod_refusal.h"
#include "scheduler/framework/registry.h"
#include "scheduler/framework/status.h"

#include <algorithm>
#include <map>

namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;
using StateType = api::ContainerState::Type;

// A volume is made and attached within this time when all goes well.
constexpr sim::Duration volumePatience = sim::seconds(15);
constexpr sim::Duration initPatience = sim::minutes(2);

Trouble troubleFor(Cause cause, const char* plain, base::SentenceFields fields = {}) {
    return {{}, {plain, std::move(fields)}, {cause}};
}

Trouble startupFails() {
    return troubleFor(Cause::StartupProbe, MAQUETA_TEXT("Trouble", "its startup probe fails"));
}

Trouble cannotStart() {
    return troubleFor(Cause::Other, MAQUETA_TEXT("Trouble", "it cannot start"));
}

// The kubelet's message stands until it tries again, so the store tells whether it still holds.
Trouble troubleOfData(const store::Root& root, const api::Pod& pod, const node::Need& need) {
    const api::Object* object = api::ClusterView(root).get(need.kind, pod.meta.ns, need.name);
    const std::string kind(api::info(need.kind).name);
    if (node::lackOf(need, object).empty())
        return troubleFor(Cause::DataHasCome,
                          MAQUETA_TEXT("Trouble", "the kubelet will try again"));
    if (need.key.empty()) return {{}, missingObject(kind, need.name), {Cause::Data}};
    return troubleFor(Cause::Data, keyMissing,
                      {{"kind", kind}, {"name", need.name.str()}, {"key", need.key.str()}});
}

// The kubelet says `secret "db" not found` or `couldn't find key url in Secret shop/db`.
Trouble plainLack(const store::Root& root, const api::Pod& pod, std::string_view message) {
    using enum api::Kind;
    if (base::contains(message, "runAsNonRoot") || base::contains(message, "non-root policy"))
        return troubleFor(Cause::Root, MAQUETA_TEXT("Trouble", "it may not run as root"));

    constexpr std::string_view opening = "couldn't find key ";
    if (message.starts_with(opening)) {
        message.remove_prefix(opening.size());
        return troubleOfData(root, pod,
                             {base::contains(message, " in Secret ") ? Secret : ConfigMap,
                              api::Text(message.substr(message.rfind('/') + 1)),
                              api::Text(message.substr(0, message.find(' '))),
                              {}});
    }

    const auto [kind, quoted] = base::cut(message, '"');
    if (!base::isAmong(kind, {"secret ", "configmap "}) || !quoted.ends_with(" not found"))
        return cannotStart();
    return troubleOfData(
        root, pod,
        {kind == "secret " ? Secret : ConfigMap, api::Text(base::cut(quoted, '"').first), {}, {}});
}

Trouble plainEnd(const api::Container& container, const api::ContainerState& end, bool again) {
    if (end.reason == "OOMKilled") {
        const base::Quantity* limit = container.limits.find("memory");
        if (!limit)
            return troubleFor(Cause::OutOfMemory, MAQUETA_TEXT("Trouble", "it ran out of memory"));
        return troubleFor(Cause::OutOfMemory,
                          MAQUETA_TEXT("Trouble", "it needs more memory than {limit}"),
                          {{"limit", limit->text()}});
    }
    if (end.reason == "Unknown" || end.reason == "ContainerStatusUnknown")
        return troubleFor(Cause::Other,
                          MAQUETA_TEXT("Trouble", "its container ended for an unknown reason"));
    if (end.type == StateType::Terminated && end.exitCode == 0)
        return troubleFor(Cause::Ends,
                          MAQUETA_TEXT("Trouble", "it ends with 0, and is always restarted"));

    // A shell ends with 126 or 127 when it cannot run a program.
    const auto startSays = [&](const char* words) {
        return end.reason == "StartError" && base::contains(end.message, words);
    };
    if (end.exitCode == 126 || startSays("permission denied"))
        return troubleFor(Cause::Command, MAQUETA_TEXT("Trouble", "its command may not be run"));
    if (end.exitCode == 127 || startSays("not found") || startSays("no such file or directory"))
        return troubleFor(Cause::Command, MAQUETA_TEXT("Trouble", "its command was not found"));
    if (end.reason == "StartError") return cannotStart();

    if (again) return troubleFor(Cause::Crash, MAQUETA_TEXT("Trouble", "it keeps crashing"));
    return troubleFor(Cause::Crash, MAQUETA_TEXT("Trouble", "it crashed with exit code {code}"),
                      {{"code", std::to_string(end.exitCode)}});
}

// Why a whole pod was ended or not let in, after pkg/kubelet/eviction, nodeshutdown and lifecycle.
struct EndCause {
    std::string_view reason; // The beginning of Kubernetes' reason.
    std::string_view mark;   // A part of its message.
    const char* plain;
};

constexpr const char* storageExceeded =
    MAQUETA_TEXT("Trouble", "it used more disk space than its limit");
constexpr const char* nodeShutDown = MAQUETA_TEXT("Trouble", "its node was shut down");
constexpr const char* taintNotTolerated =
    MAQUETA_TEXT("Trouble", "it does not tolerate its node's taint");

// The first that fits counts.
constexpr EndCause endCauses[] = {
    {"Evicted", "resource: memory", MAQUETA_TEXT("Trouble", "its node ran out of memory")},
    {"Evicted", "resource: ephemeral-storage",
     MAQUETA_TEXT("Trouble", "its node ran out of disk space")},
    {"Evicted", "resource: inodes", MAQUETA_TEXT("Trouble", "its node ran out of inodes")},
    {"Evicted", "resource: pids", MAQUETA_TEXT("Trouble", "its node ran out of process IDs")},
    {"Evicted", "EmptyDir", MAQUETA_TEXT("Trouble", "its emptyDir grew too large")},
    {"Evicted", "ephemeral local storage", storageExceeded},
    {"Evicted", "local ephemeral storage", storageExceeded},
    {"Evicted", "had condition: [", MAQUETA_TEXT("Trouble", "its node had {conditions}")},
    {"Evict", "", MAQUETA_TEXT("Trouble", "it was evicted")},
    {"Preempt", "", MAQUETA_TEXT("Trouble", "it made room for a more important pod")},
    {"Terminated", "node shutdown", nodeShutDown},
    {"NodeShutdown", "", nodeShutDown},
    {"Shutdown", "", nodeShutDown},
    {"NodeLost", "", MAQUETA_TEXT("Trouble", "its node does not answer")},
    {"DeadlineExceeded", "", MAQUETA_TEXT("Trouble", "its time ran out")},
    {"OutOfcpu", "", MAQUETA_TEXT("Trouble", "its node has too little CPU free")},
    {"OutOfmemory", "", MAQUETA_TEXT("Trouble", "its node has too little memory free")},
    {"OutOf", "", MAQUETA_TEXT("Trouble", "its node is full")},
    {"NodeAffinity", "", MAQUETA_TEXT("Trouble", "its node lacks a label it asks for")},
    {"NodePorts", "", MAQUETA_TEXT("Trouble", "its host port is taken")},
    {"TaintToleration", "", taintNotTolerated},
    {"DeletionByTaintManager", "", taintNotTolerated}};

base::Sentence plainVerdict(std::string_view reason, std::string_view message) {
    const std::string conditions(base::cut(base::cut(message, '[').second, ']').first);
    for (const EndCause& cause : endCauses)
        if (reason.starts_with(cause.reason) && base::contains(message, cause.mark))
            return {cause.plain, {{"conditions", conditions}}};
    return {MAQUETA_TEXT("Trouble", "it has failed")};
}

// The scheduler's message names neither the class nor the label that somebody may have misspelt.
Trouble withMistakeNamed(Trouble refusal, const store::Root& root, const api::Pod& pod,
                         const base::Sentence& missing) {
    const bool lacksOnlyLabels = refusal.causes == std::vector{Cause::Labels};
    if (refusal.causes == std::vector{Cause::NoVolume} && !missing.empty()) refusal.plain = missing;

    // Control planes are left out of the refusal, but this pod may ask for one.
    const auto isAskedFor = [&](const api::Node* node) {
        return node->meta.labels.contains(api::names::labelControlPlane) &&
               api::matchesRequiredNodeAffinity(*pod.spec, *node) &&
               api::untoleratedTaint(*node, *pod.spec);
    };
    if (lacksOnlyLabels && std::ranges::any_of(api::ClusterView(root).all<api::Node>(), isAskedFor))
        return {refusal.word,
                {MAQUETA_TEXT("Trouble", "it asks for a control plane, which has a taint")},
                {Cause::ControlPlane}};
    if (!lacksOnlyLabels || pod.spec->nodeSelector.empty() || pod.spec->nodeAffinity->required)
        return refusal;

    const std::string labels = base::joined(pod.spec->nodeSelector, ",", [](const auto& label) {
        return label.first + "=" + label.second;
    });
    refusal.plain = {MAQUETA_TEXT("Trouble", "no node has {labels}"), {{"labels", labels}}};
    return refusal;
}

// A later scheduler does not say which taints keep a pod away, so they are read from the nodes.
std::string withTaintsNamed(std::string message, const store::Root& root, const api::Pod& pod) {
    constexpr int mostNodes = 256; // Each waiting pod asks. The taints of the others stay unnamed.
    const std::size_t at = message.find(scheduler::unnamedTaints);
    if (at == std::string::npos || at < 2) return message;
    const std::size_t first = message.rfind(' ', at - 2) + 1;
    std::int64_t unnamed = base::wholeNumber(message.substr(first, at - 1 - first)).value_or(0);
    std::map<std::string, std::int64_t> reasons;
    const base::Text prefix = api::prefixOf(api::Kind::Node);
    auto entry = root.table.lowerBound(prefix);
    for (int i = 0;
         i < mostNodes && !entry.atEnd() && entry.key().view().starts_with(prefix.view());
         ++i, ++entry) {
        const api::Versioned stored = api::versionedOf(entry.value());
        const auto& node = stored.as<api::Node>();
        if (const api::Taint* taint = api::untoleratedTaint(node, *pod.spec);
            taint && !node.unschedulable) {
            ++reasons[scheduler::reasonOfTaint(*taint)];
            --unnamed;
        }
    }
    if (unnamed > 0 || reasons.empty()) reasons[std::string(scheduler::unnamedTaints)] = unnamed;
    return message.replace(first, at + scheduler::unnamedTaints.size() - first,
                           base::joined(reasons, ", ", [](const auto& each) {
                               return std::to_string(each.second) + ' ' + each.first;
                           }));
}

// The scheduler does not try again when a node is deleted, so its message may count a drained one.
std::string withoutCordons(std::string message) {
    constexpr std::string_view reason = " node(s) were unschedulable";
    const std::size_t at = message.find(reason);
    if (at == std::string::npos || at == 0) return message;

    const std::size_t first = message.rfind(' ', at - 1) + 1, end = at + reason.size();
    if (message.compare(end, 2, ", ") == 0) return message.erase(first, end + 2 - first);
    const bool followsAnother = first >= 2 && message[first - 2] == ',';
    const std::size_t from = followsAnother ? first - 2 : first;
    return message.erase(from, end - from);
}

TimedTrouble troubleWithoutNode(const store::Root& root, const api::Pod& pod,
                                const PodPicture& known, const base::Sentence& missing,
                                bool anyNodeIsCordoned) {
    if (!scheduler::profileOf(pod))
        return {{"Pending",
                 {MAQUETA_TEXT("Trouble", "its scheduler {name} is missing"),
                  {{"name", pod.spec->schedulerName.str()}}},
                 {Cause::Scheduler}}};
    if (known.reason == "SchedulingGated")
        return {{known.reason,
                 {MAQUETA_TEXT("Trouble", "a scheduling gate holds it back")},
                 {Cause::Gate}}};
    if (!pod.status.nominatedNodeName.empty())
        return {{"Pending", {MAQUETA_TEXT("Trouble", "other pods are making room for it")}}};
    const sim::Time late = known.created + volumePatience;
    if (known.message.empty()) {
        if (known.obstacle.empty()) return {};
        const base::Sentence plain{MAQUETA_TEXT("Trouble", "its claim has no volume")};
        return {{"Pending", missing.empty() ? plain : missing, {Cause::NoVolume}}, late};
    }
    const bool usual = base::contains(known.message, "unbound immediate") ||
                       base::contains(known.message, "ephemeral volume controller");
    const std::string message = anyNodeIsCordoned ? known.message : withoutCordons(known.message);
    return {withMistakeNamed(plainRefusal(withTaintsNamed(message, root, pod), known), root, pod,
                             missing),
            usual ? late : sim::Time{}};
}

bool hasDiskOnOtherNode(const api::ClusterView& view, const api::Pod& pod) {
    return std::ranges::any_of(view.all(api::Kind::VolumeAttachment), [&](const api::Object* each) {
        const api::VolumeAttachment attachment = api::readAttachment(*each);
        const auto isItsClaim = [&](const api::Text& name) {
            const api::Object* claim =
                view.get(api::Kind::PersistentVolumeClaim, pod.meta.ns, name);
            return claim && api::readClaim(*claim).volumeName == attachment.persistentVolumeName;
        };
        return attachment.nodeName != pod.nodeName &&
               std::ranges::any_of(api::claimsOf(pod), isItsClaim);
    });
}

TimedTrouble troubleOfVolumes(const api::ClusterView& view, const api::Pod& pod,
                              const base::Sentence& missing) {
    const std::string word = api::printing::rowOf(pod).reason;
    if (!missing.empty()) return {{word, missing, {Cause::Data}}};

    const char* why = hasDiskOnOtherNode(view, pod)
                          ? MAQUETA_TEXT("Trouble", "its disk is still attached to another node")
                          : MAQUETA_TEXT("Trouble", "its volume is not attached");
    return {{word, {why}},
            (pod.status.startTime ? *pod.status.startTime : pod.meta.creationTime) +
                volumePatience};
}

// A container that runs is in trouble when a probe has failed as often as it may. One that has
// crashed repeatedly stays in trouble until it has outlived its last run, so no card flickers.
TimedTrouble troubleOfRunning(const PodEvidence& evidence, const api::Pod& pod,
                              const api::Container& container, const api::ContainerStatus& status) {
    if (!status.state.startedAt) return {};
    const sim::Time started = *status.state.startedAt;
    const api::ContainerState& last = status.lastState;
    const bool starting = !status.started && container.startupProbe;
    if (starting && status.restartCount > 0 && fatalProbeOf(evidence, pod, status) == "Startup")
        return {startupFails()};

    const base::JsonRef& asked = starting ? container.startupProbe : container.readinessProbe;
    if (!status.ready && asked && (starting || status.restartCount < 2)) {
        const api::Probe& probe = api::readProbe(asked);
        const std::int64_t patience =
            probe.initialDelaySeconds + std::int64_t{probe.periodSeconds} * probe.failureThreshold;
        return {starting ? startupFails()
                         : troubleFor(Cause::ReadinessProbe,
                                      MAQUETA_TEXT("Trouble", "its readiness probe fails")),
                started + sim::seconds(patience)};
    }
    if (!status.ready && asked) return {plainFailure(evidence, pod, container, status)};
    if (status.restartCount < 2 || !last.startedAt || !last.finishedAt) return {};
    const sim::Duration lived = *last.finishedAt - *last.startedAt;
    if (lived > sim::seconds(60)) return {};
    return {plainFailure(evidence, pod, container, status), {}, started + lived + sim::seconds(5)};
}

// Whether the container is stuck, has failed, or has ended although it should keep running.
bool isContainerDown(const api::Pod& pod, const api::Container& container,
                     const api::ContainerStatus& status, bool init) {
    const bool shouldRun = init ? container.restartPolicy == "Always" && !pod.finished()
                                : pod.spec->restartPolicy == "Always";
    const bool ended =
        status.state.type == StateType::Terminated && (status.state.exitCode != 0 || shouldRun);
    return ended || waitsInVain(status);
}

// Adds the status that kubectl prints, and the container's name if the pod has several.
void labelContainerTrouble(Trouble& trouble, const api::Pod& pod,
                           const api::ContainerStatus& status) {
    const api::printing::PodRow row = api::printing::rowOf(pod);
    trouble.container = status.name.str();
    trouble.word = row.reason;
    if (row.reason == "Running" && row.ready < row.containers)
        trouble.word += " " + std::to_string(row.ready) + "/" + std::to_string(row.containers);

    if (pod.spec->initContainers.size() + pod.spec->containers.size() > 1)
        trouble.plain = {MAQUETA_TEXT("Trouble", "{what} (container {container})"),
                         {{"container", status.name.str()}},
                         {{"what", trouble.plain}}};
}

// Returns the problem of the first container that is down, or else of the first that runs badly.
TimedTrouble troubleOfContainers(const PodEvidence& evidence, const api::Pod& pod) {
    TimedTrouble mild;
    for (const bool init : {true, false}) {
        const auto& containers = init ? pod.spec->initContainers : pod.spec->containers;
        for (const api::ContainerStatus& status :
             init ? *pod.status.initContainerStatuses : *pod.status.containerStatuses) {
            const api::Container* c = base::findBy(containers, &api::Container::name, status.name);
            if (!c) continue;

            const bool down = isContainerDown(pod, *c, status, init);
            TimedTrouble found;
            if (down)
                found.trouble = plainFailure(evidence, pod, *c, status);
            else if (init && c->restartPolicy != "Always" &&
                     status.state.type == StateType::Running)
                found = {troubleFor(Cause::InitRuns,
                                    MAQUETA_TEXT("Trouble", "its init container does not end")),
                         status.state.startedAt.value_or(pod.meta.creationTime) + initPatience};
            else if (status.state.type == StateType::Running && mild.trouble.empty())
                found = troubleOfRunning(evidence, pod, *c, status);
            if (found.trouble.plain.empty()) continue;

            labelContainerTrouble(found.trouble, pod, status);
            if (down) return found;
            mild = std::move(found);
        }
    }
    return mild;
}

} // namespace

base::Sentence missingObject(std::string_view kind, std::string_view name) {
    return {MAQUETA_TEXT("Trouble", "its {kind} {name} is missing"),
            {{"kind", std::string(kind)}, {"name", std::string(name)}}};
}

bool waitsInVain(const api::ContainerStatus& status) {
    const api::Text& reason = status.state.reason;
    return status.state.type == StateType::Waiting && !reason.empty() &&
           reason != "ContainerCreating" && reason != "PodInitializing";
}

bool probeFailedSince(const store::Root& root, const api::Pod& pod,
                      const api::ContainerStatus& status, std::string_view probe, sim::Time since) {
    return std::ranges::any_of(api::ClusterView(root).eventsOf(pod), [&](const api::Event* event) {
        return event->reason == "Unhealthy" && event->lastTimestamp >= since &&
               base::contains(event->involvedObject.fieldPath, "{" + status.name + "}") &&
               event->message.view().starts_with(probe);
    });
}

std::string_view fatalProbeOf(const PodEvidence& evidence, const api::Pod& pod,
                              const api::ContainerStatus& status) {
    const api::ContainerState& end =
        status.state.type == StateType::Terminated ? status.state : status.lastState;
    if (!end.startedAt || !end.finishedAt || end.reason == "OOMKilled") return {};

    if (const auto* own = evidence.record ? evidence.record->find(status.name) : nullptr) {
        const node::Run& run = status.state.type == StateType::Running ? own->last : own->current;
        if (run.fatalProbe == node::FatalProbe::Liveness) return "Liveness";
        if (run.fatalProbe == node::FatalProbe::Startup) return "Startup";
    }

    // A liveness probe is asked only after the startup probe has passed.
    for (const std::string_view probe : {"Liveness", "Startup"})
        if (probeFailedSince(evidence.root, pod, status, probe, *end.startedAt)) return probe;
    return {};
}

Trouble plainFailure(const PodEvidence& evidence, const api::Pod& pod,
                     const api::Container& container, const api::ContainerStatus& status) {
    const api::ContainerState& state = status.state;
    const bool ended = state.type == StateType::Terminated;
    if (state.type != StateType::Waiting || state.reason == "CrashLoopBackOff" ||
        (state.reason == "RunContainerError" && status.lastState.finishedAt)) {
        if (const std::string_view probe = fatalProbeOf(evidence, pod, status); !probe.empty())
            return probe == "Startup"
                       ? startupFails()
                       : troubleFor(Cause::LivenessProbe,
                                    MAQUETA_TEXT("Trouble", "its liveness probe fails"));
        return plainEnd(container, ended ? state : status.lastState,
                        !ended || status.restartCount > 0);
    }
    if (state.reason == "CreateContainerConfigError")
        return plainLack(evidence.root, pod, state.message);
    if (state.reason == "InvalidImageName")
        return troubleFor(Cause::Image, MAQUETA_TEXT("Trouble", "its image's name is not valid"));
    if (state.reason == "ErrImageNeverPull")
        return troubleFor(Cause::ImagePolicy,
                          MAQUETA_TEXT("Trouble", "its image is not on its node"),
                          {{"unpublished", container.image.str()}});
    if (base::contains(state.message, "no command specified"))
        return troubleFor(Cause::Command, MAQUETA_TEXT("Trouble", "it has no command"));
    if (state.reason == "PostStartHookError")
        return troubleFor(Cause::Other, MAQUETA_TEXT("Trouble", "its postStart hook fails"));
    if (state.reason != "ErrImagePull" && state.reason != "ImagePullBackOff") return cannotStart();
    if (base::contains(state.message, node::alwaysIgnoresImageOnNode))
        return troubleFor(
            Cause::ImagePolicy,
            MAQUETA_TEXT("Trouble", "imagePullPolicy Always ignores the image on its node"),
            {{"unpublished", container.image.str()}});
    if (node::saysItIsMissing(container.image) || !base::contains(state.message, base::remarkMark))
        return troubleFor(Cause::Image, MAQUETA_TEXT("Trouble", "its image cannot be downloaded"));
    return troubleFor(Cause::Image, MAQUETA_TEXT("Trouble", "its image does not seem to exist"),
                      {{"unpublished", container.image.str()}});
}

std::string unpublishedImageOf(const Trouble& trouble) {
    const base::Sentence& plain = trouble.plain;
    for (const auto& [name, value] : (plain.parts.empty() ? plain : plain.parts[0].value).fields)
        if (name == "unpublished") return value;
    return {};
}

// The words are the reasons of the kubelet's events.
Trouble troubleOfResize(const api::Pod& pod) {
    if (pod.meta.generation <= 1) return {};
    for (const api::Condition& condition : *pod.status.conditions) {
        if (!condition.type.view().starts_with("PodResize")) continue;
        if (condition.reason == "Infeasible")
            return {"ResizeInfeasible",
                    {MAQUETA_TEXT("Trouble", "its node is too small for its new size")}};
        if (condition.reason == "Deferred")
            return {"ResizeDeferred", {MAQUETA_TEXT("Trouble", "its new size waits for room")}};
        if (condition.reason == "Error")
            return {"ResizeError",
                    {MAQUETA_TEXT("Trouble", "its kubelet cannot set its new limits")}};
    }
    return {};
}

TimedTrouble ownTroubleOf(const PodEvidence& evidence, const api::Pod& pod, const PodPicture& known,
                          const base::Sentence& missing, bool anyNodeIsCordoned) {
    if (known.look == PodLook::Succeeded || pod.meta.terminating()) return {};
    if (known.look == PodLook::Waiting)
        return troubleWithoutNode(evidence.root, pod, known, missing, anyNodeIsCordoned);
    const bool failed = known.look == PodLook::Failed;
    if (failed && !pod.status.reason.empty())
        return {{pod.status.reason.str(), plainVerdict(pod.status.reason, pod.status.message)}};
    // The exit code of a container that was told to stop is no cause.
    const api::Condition* disruption =
        api::findCondition(pod.status.conditions, "DisruptionTarget");
    if (failed && disruption && disruption->status == api::ConditionStatus::True)
        return {{api::printing::rowOf(pod).reason,
                 plainVerdict(disruption->reason, disruption->message)}};
    if (known.look == PodLook::Starting && !known.obstacle.empty())
        return troubleOfVolumes(evidence.root, pod, missing);
    TimedTrouble found = troubleOfContainers(evidence, pod);
    if (failed && found.trouble.empty()) return {{"Failed", plainVerdict({}, {})}};
    if (found.trouble.empty()) return {troubleOfResize(pod)};
    return found;
}

} // namespace maqueta::cluster
