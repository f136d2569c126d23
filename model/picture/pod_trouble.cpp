#include "picture/pod_trouble.h"

#include "api/kinds/event.h"
#include "api/kinds/pod_rest.h"
#include "api/printing/pod_row.h"
#include "api/walk.h"
#include "images/catalogue.h"
#include "node/images.h"
#include "node/pod/needs.h"
#include "scheduler/framework/registry.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using StateType = api::ContainerState::Type;

// A volume is made and attached within this time when all goes well.
constexpr sim::Duration volumePatience = sim::seconds(15);

constexpr const char* startupFails = MAQUETA_TEXT("Trouble", "its startup probe fails");
constexpr const char* keyMissing = MAQUETA_TEXT("Trouble", "its {kind} {name} has no key {key}");
constexpr const char* cannotStart = MAQUETA_TEXT("Trouble", "it cannot start");
constexpr const char* commandMissing = MAQUETA_TEXT("Trouble", "its command was not found");
constexpr const char* commandDenied = MAQUETA_TEXT("Trouble", "its command may not be run");

bool mentions(std::string_view text, std::string_view part) {
    return text.find(part) != text.npos;
}

base::Sentence missingObject(std::string_view kind, std::string_view name) {
    return {MAQUETA_TEXT("Trouble", "its {kind} {name} is missing"),
            {{"kind", std::string(kind)}, {"name", std::string(name)}}};
}

// The kubelet says `secret "db" not found` or `couldn't find key url in Secret shop/db`.
base::Sentence plainLack(std::string_view message) {
    if (mentions(message, "runAsNonRoot") || mentions(message, "non-root policy"))
        return {MAQUETA_TEXT("Trouble", "it may not run as root")};
    if (!mentions(message, "not found") && !mentions(message, "couldn't find"))
        return {cannotStart};
    constexpr std::string_view opening = "couldn't find key ";
    if (message.starts_with(opening)) {
        message.remove_prefix(opening.size());
        return {keyMissing,
                {{"kind", mentions(message, " in Secret ") ? "Secret" : "ConfigMap"},
                 {"name", std::string(message.substr(message.rfind('/') + 1))},
                 {"key", std::string(message.substr(0, message.find(' ')))}}};
    }
    const std::string_view quoted = message.substr(message.find('"') + 1);
    return missingObject(message.starts_with("secret") ? "Secret" : "ConfigMap",
                         quoted.substr(0, quoted.find('"')));
}

base::Sentence plainEnd(const api::Container& container, const api::ContainerState& end,
                        bool again) {
    if (end.reason == "OOMKilled") {
        const base::Quantity* limit = container.limits.find("memory");
        if (!limit) return {MAQUETA_TEXT("Trouble", "its node ran out of memory")};
        return {MAQUETA_TEXT("Trouble", "it needs more memory than {limit}"),
                {{"limit", limit->text()}}};
    }
    if (end.reason == "Unknown" || end.reason == "ContainerStatusUnknown")
        return {MAQUETA_TEXT("Trouble", "it was lost when its node stopped")};
    if (end.exitCode == 0) return {MAQUETA_TEXT("Trouble", "its program keeps ending")};
    if (end.reason == "StartError")
        return {mentions(end.message, "permission denied") ? commandDenied
                : mentions(end.message, "not found") || mentions(end.message, "no such file")
                    ? commandMissing
                    : cannotStart};
    // A shell ends with these two codes when it cannot run a program.
    if (end.exitCode == 127) return {commandMissing};
    if (end.exitCode == 126) return {commandDenied};
    if (again) return {MAQUETA_TEXT("Trouble", "it keeps crashing")};
    return {MAQUETA_TEXT("Trouble", "it crashed with exit code {code}"),
            {{"code", std::to_string(end.exitCode)}}};
}

// The kubelet has ended the whole pod, or has not let it in.
base::Sentence plainVerdict(const api::PodStatus& status) {
    const std::string_view reason = status.reason.view();
    if (reason == "Evicted" && mentions(status.message, "EmptyDir"))
        return {MAQUETA_TEXT("Trouble", "its emptyDir grew too large")};
    if (reason == "Evicted") return {MAQUETA_TEXT("Trouble", "its node ran out of memory")};
    if (reason == "DeadlineExceeded") return {MAQUETA_TEXT("Trouble", "its time ran out")};
    if (reason == "OutOfcpu") return {MAQUETA_TEXT("Trouble", "its node has too little CPU free")};
    if (reason == "OutOfmemory")
        return {MAQUETA_TEXT("Trouble", "its node has too little memory free")};
    if (reason.starts_with("OutOf")) return {MAQUETA_TEXT("Trouble", "its node is full")};
    if (reason == "NodeAffinity")
        return {MAQUETA_TEXT("Trouble", "its node lacks a label it asks for")};
    if (reason == "NodePorts") return {MAQUETA_TEXT("Trouble", "its host port is taken")};
    if (reason == "TaintToleration")
        return {MAQUETA_TEXT("Trouble", "it does not tolerate its node's taint")};
    return {MAQUETA_TEXT("Trouble", "it has failed")};
}

// The scheduler's message names neither the class nor the label that somebody may have misspelt.
base::Sentence withMistakeNamed(base::Sentence plain, const api::Pod& pod,
                                const PodPicture& known) {
    const std::string_view said = plain.pattern;
    if (said == "its claim has no volume")
        for (const auto& [field, value] : known.obstacle.fields)
            if (field == "class") return missingObject("StorageClass", value);
    if (said != "no node has the labels it asks for" || pod.spec->nodeSelector.empty() ||
        pod.spec->nodeAffinity->required)
        return plain;
    std::string labels;
    for (const auto& [key, value] : pod.spec->nodeSelector)
        labels += (labels.empty() ? "" : ",") + key.str() + '=' + value.str();
    return {MAQUETA_TEXT("Trouble", "no node has {labels}"), {{"labels", labels}}};
}

TimedTrouble troubleWithoutNode(const api::Pod& pod, const PodPicture& known) {
    if (!scheduler::profileOf(pod))
        return {{"Pending",
                 {MAQUETA_TEXT("Trouble", "its scheduler {name} is missing"),
                  {{"name", pod.spec->schedulerName.str()}}}}};
    if (known.reason == "SchedulingGated")
        return {{known.reason, {MAQUETA_TEXT("Trouble", "a scheduling gate holds it back")}}};
    if (!pod.status.nominatedNodeName.empty())
        return {{"Pending", {MAQUETA_TEXT("Trouble", "other pods are making room for it")}}};
    const sim::Time late = known.created + volumePatience;
    if (known.message.empty()) {
        if (known.obstacle.empty()) return {};
        const base::Sentence plain{MAQUETA_TEXT("Trouble", "its claim has no volume")};
        return {{"Pending", withMistakeNamed(plain, pod, known)}, late};
    }
    const bool usual = mentions(known.message, "unbound immediate") ||
                       mentions(known.message, "ephemeral volume controller");
    return {{"Pending", withMistakeNamed(plainRefusal(known.message, known), pod, known)},
            usual ? late : sim::Time{}};
}

TimedTrouble troubleOfVolumes(const store::Root& root, const api::Pod& pod,
                              const PodPicture& known) {
    const std::string word = api::printing::rowOf(pod).reason;
    for (const node::Need& need : node::needsOf(*pod.spec))
        if (!need.volume.empty() && !root.table.find(api::keyOf(need.kind, pod.meta.ns, need.name)))
            return {{word, missingObject(api::info(need.kind).name, need.name)}};
    for (const auto& field : known.obstacle.fields)
        if (field.first == "key") return {{word, {keyMissing, known.obstacle.fields}}};
    return {{word, {MAQUETA_TEXT("Trouble", "its volume is not attached")}},
            (pod.status.startTime ? *pod.status.startTime : known.created) + volumePatience};
}

// A container that runs is in trouble when a probe has failed as often as it may. One that has
// crashed repeatedly stays in trouble until it has outlived its last run, so no card flickers.
TimedTrouble troubleOfRunning(const store::Root& root, const api::Pod& pod,
                              const api::Container& container, const api::ContainerStatus& status) {
    if (!status.state.startedAt) return {};
    const sim::Time started = *status.state.startedAt;
    const api::ContainerState& last = status.lastState;
    const bool starting = !status.started && container.startupProbe;
    const base::JsonRef& asked = starting ? container.startupProbe : container.readinessProbe;
    if (!status.ready && asked && (starting || status.restartCount < 2)) {
        const api::Probe& probe = api::readProbe(asked);
        const std::int64_t patience =
            probe.initialDelaySeconds + std::int64_t{probe.periodSeconds} * probe.failureThreshold;
        return {
            {{}, {starting ? startupFails : MAQUETA_TEXT("Trouble", "its readiness probe fails")}},
            started + sim::seconds(patience)};
    }
    if (!status.ready && asked) return {{{}, plainFailure(root, pod, container, status)}};
    if (status.restartCount < 2 || !last.startedAt || !last.finishedAt) return {};
    const sim::Duration lived = *last.finishedAt - *last.startedAt;
    if (lived > sim::seconds(60)) return {};
    return {
        {{}, plainFailure(root, pod, container, status)}, {}, started + lived + sim::seconds(5)};
}

TimedTrouble troubleOfContainers(const store::Root& root, const api::Pod& pod) {
    TimedTrouble mild;
    for (const bool init : {true, false}) {
        const auto& containers = init ? pod.spec->initContainers : pod.spec->containers;
        for (const api::ContainerStatus& status :
             init ? *pod.status.initContainerStatuses : *pod.status.containerStatuses) {
            const auto c = std::find_if(containers.begin(), containers.end(),
                                        [&](const auto& one) { return one.name == status.name; });
            if (c == containers.end()) continue;
            const bool stays = init ? c->restartPolicy == "Always" && !pod.finished()
                                    : pod.spec->restartPolicy == "Always";
            const bool ended =
                status.state.type == StateType::Terminated && (status.state.exitCode != 0 || stays);
            const bool down = ended || waitsInVain(status);
            TimedTrouble found;
            if (down)
                found.trouble.plain = plainFailure(root, pod, *c, status);
            else if (status.state.type == StateType::Running && mild.trouble.empty())
                found = troubleOfRunning(root, pod, *c, status);
            if (found.trouble.plain.empty()) continue;
            const api::printing::PodRow row = api::printing::rowOf(pod);
            found.trouble.word = row.reason;
            if (row.reason == "Running" && row.ready < row.containers)
                found.trouble.word +=
                    " " + std::to_string(row.ready) + "/" + std::to_string(row.containers);
            if (pod.spec->initContainers.size() + pod.spec->containers.size() > 1)
                found.trouble.plain = {MAQUETA_TEXT("Trouble", "{what} (container {container})"),
                                       {{"container", status.name.str()}},
                                       {{"what", found.trouble.plain}}};
            if (down) return found;
            mild = std::move(found);
        }
    }
    return mild;
}

} // namespace

bool waitsInVain(const api::ContainerStatus& status) {
    const api::Text& reason = status.state.reason;
    return status.state.type == StateType::Waiting && !reason.empty() &&
           reason != "ContainerCreating" && reason != "PodInitializing";
}

bool probeFailedSince(const store::Root& root, const api::Pod& pod,
                      const api::ContainerStatus& status, std::string_view probe, sim::Time since) {
    bool failed = false;
    api::forEachKey(root.table, api::keyOf(api::Kind::Event, pod.meta.ns, pod.meta.name + "."),
                    [&](const base::Text&, const store::KeyValue& entry) {
                        const auto& event = api::objectAs<api::Event>(*entry.value);
                        if (event.involvedObject.uid == pod.meta.uid &&
                            event.reason == "Unhealthy" && event.lastTimestamp >= since &&
                            mentions(event.involvedObject.fieldPath, "{" + status.name + "}") &&
                            event.message.view().starts_with(probe))
                            failed = true;
                    });
    return failed;
}

std::string_view fatalProbeOf(const store::Root& root, const api::Pod& pod,
                              const api::ContainerStatus& status) {
    const api::ContainerState& end =
        status.state.type == StateType::Terminated ? status.state : status.lastState;
    if (!end.startedAt || !end.finishedAt) return {};
    // A liveness probe is asked only after the startup probe has passed.
    for (const std::string_view probe : {"Liveness", "Startup"})
        if (probeFailedSince(root, pod, status, probe, *end.startedAt)) return probe;
    return {};
}

base::Sentence plainFailure(const store::Root& root, const api::Pod& pod,
                            const api::Container& container, const api::ContainerStatus& status) {
    const api::ContainerState& state = status.state;
    const bool ended = state.type == StateType::Terminated;
    if (state.type != StateType::Waiting || state.reason == "CrashLoopBackOff" ||
        (state.reason == "RunContainerError" && status.lastState.finishedAt)) {
        if (const std::string_view probe = fatalProbeOf(root, pod, status); !probe.empty())
            return {probe == "Startup" ? startupFails
                                       : MAQUETA_TEXT("Trouble", "its liveness probe fails")};
        return plainEnd(container, ended ? state : status.lastState,
                        !ended || status.restartCount > 0);
    }
    if (state.reason == "CreateContainerConfigError") return plainLack(state.message);
    if (state.reason == "InvalidImageName")
        return {MAQUETA_TEXT("Trouble", "its image's name is not valid")};
    if (state.reason == "ErrImageNeverPull")
        return {MAQUETA_TEXT("Trouble", "its image is not on its node")};
    if (mentions(state.message, "no command specified"))
        return {MAQUETA_TEXT("Trouble", "it has no command")};
    if (state.reason == "PostStartHookError")
        return {MAQUETA_TEXT("Trouble", "its postStart hook fails")};
    if (state.reason != "ErrImagePull" && state.reason != "ImagePullBackOff") return {cannotStart};
    if (node::saysItIsMissing(container.image) || images::whyNotPublished(container.image).empty())
        return {MAQUETA_TEXT("Trouble", "its image cannot be downloaded")};
    return {MAQUETA_TEXT("Trouble", "its image does not seem to exist"),
            {{"unpublished", container.image.str()}}};
}

std::string unpublishedImageOf(const Trouble& trouble) {
    const base::Sentence& plain = trouble.plain;
    for (const auto& [name, value] : (plain.parts.empty() ? plain : plain.parts[0].value).fields)
        if (name == "unpublished") return value;
    return {};
}

TimedTrouble ownTroubleOf(const store::Root& root, const api::Pod& pod, const PodPicture& known) {
    if (known.look == PodLook::Succeeded || pod.meta.terminating()) return {};
    if (known.look == PodLook::Waiting) return troubleWithoutNode(pod, known);
    const bool failed = known.look == PodLook::Failed;
    if (failed && !pod.status.reason.empty())
        return {{pod.status.reason.str(), plainVerdict(pod.status)}};
    if (known.look == PodLook::Starting && !known.obstacle.empty())
        return troubleOfVolumes(root, pod, known);
    TimedTrouble found = troubleOfContainers(root, pod);
    if (failed && found.trouble.empty()) return {{"Failed", plainVerdict(pod.status)}};
    return found;
}

} // namespace maqueta::cluster
