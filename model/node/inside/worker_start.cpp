// Starts containers in their sandbox (pkg/kubelet/kuberuntime/kuberuntime_container.go,
// startContainer).
#include "node/inside/volumes.h"
#include "node/inside/worker.h"

#include "base/hash.h"
#include "base/utf8.h"
#include "node/pod/status.h"
#include "node/pod/words.h"

#include <algorithm>

namespace maqueta::node {

Sources Kubelet::InsideWorker::sources() const {
    return {p_.object(),
            *k_.config_,
            k_.node_.as<api::Node>().allocatable,
            record().ip.text(),
            s_.out.objects(),
            *p_.needs,
            s_.now,
            k_.options_->clusterDns};
}

std::string Kubelet::InsideWorker::configError(std::size_t index) const {
    const api::Container& container = containerAt(*p_.object().spec, index);
    if (k_.options_->images.find(container.image).imported) return {};
    // A container that starts again reads its variables again.
    if (!p_.needs->all.empty() && record().find(container.name) &&
        isRead(container, *k_.options_)) {
        const Sources from = sources();
        for (const Need& need : p_.needs->all)
            if (need.volume.empty() && need.container == index)
                if (std::string lack = lackOf(need, from.find(need.kind, need.name)); !lack.empty())
                    return lack;
    }
    return rootRefusal(p_.object(), container);
}

std::optional<std::string> Kubelet::InsideWorker::start(std::size_t index, ContainerRecord made) {
    const api::Container& container = containerAt(*p_.object().spec, index);
    ProgramEnd end = k_.programEnd(p_.object(), index, s_.now);
    const bool read = isRead(container, *k_.options_);
    if (!read && !hasSandbox()) {
        s_.runtime.startContainer(p_.uid, made, end, s_.now);
        return std::nullopt;
    }
    open();
    const Sources from = sources();
    Variables variables(from, container, Sources::Age::Present, sim::Time::never());
    ContainerNotes& notes = made.notes.write();
    notes.secretVariables = variables.secretNames();
    notes.messageFromLog =
        api::readRest(container).terminationMessagePolicy == "FallbackToLogsOnError";
    notes.idle = notes.programs = {made.cpuMilli, made.memoryBytes};
    if (end.assumed) notes.assumedRun = end.at - s_.now;
    if (read) end = {.read = true};
    s_.runtime.startContainer(p_.uid, made, end, s_.now);
    hearChange();
    return launch(container, from, variables, {});
}

// Gives the run that the runtime has recorded its files and processes.
std::optional<std::string> Kubelet::InsideWorker::launch(const api::Container& container,
                                                         const Sources& from, Variables& variables,
                                                         shell::Tree changed) {
    const shell::Host host = s_.out.host();
    const ContainerRecord& its = *record().find(container.name);
    shell::ContainerConfig config = containerConfigOf(from.pod, container, its.image, variables);
    if (!its.current.read) config.command.clear();
    config.mounts = PodVolumes(from, sandbox(), host).mountsOf(container, variables);
    if (sandbox().config().address != from.address) sandbox().setAddress(from.address);
    std::optional<std::string> error = sandbox().start(std::move(config), host, std::move(changed));
    if (!error) {
        s_.runtime.planKill(p_.uid, container.name, host);
        return std::nullopt;
    }
    error = "failed to create containerd task: failed to create shim task: OCI runtime create "
            "failed: runc create failed: unable to start container process: " +
            base::validUtf8(*error) + ": unknown";
    s_.runtime.failStart(p_.uid, container.name, *error, s_.now);
    return error;
}

void Kubelet::InsideWorker::open() {
    const api::Pod& pod = p_.object();
    if (!hasSandbox())
        s_.runtime.addInside(
            p_.uid,
            shell::Sandbox({.hostname = hostnameOf(pod),
                            .address = record().ip.text(),
                            .sharesProcesses = api::readRest(*pod.spec).shareProcessNamespace,
                            .seed = base::hashBytes(p_.uid)}));
    if (std::ranges::any_of(api::readRest(*pod.spec).volumes, isMeasured)) sandbox().watch();
    for (std::size_t i = 0; i < countWithEphemeral(*pod.spec); ++i) {
        const api::Container& container = containerAt(*pod.spec, i);
        if (!isRead(container, *k_.options_) && !api::readRest(container).volumeMounts.empty()) {
            const Sources from = sources();
            PodVolumes(from, sandbox(), s_.out.host()).doubtWhatIsWrittenBy(container);
        }
        const ContainerRecord* its = record().find(container.name);
        const shell::ContainerState* old =
            s_.runtime.sandboxOf(record())->container(container.name);
        if (!its || !its->current.running(s_.now) || (old && old->running)) continue;
        const Sources from = sources();
        Variables variables(from, container,
                            its->attempt == 0 ? Sources::Age::AtStart : Sources::Age::Present,
                            its->current.startedAt);
        s_.runtime.editNotes(p_.uid, container.name).secretVariables = variables.secretNames();
        // A container of a saved world has its files, and its command begins again.
        (void)launch(container, from, variables, old ? old->changed : shell::Tree());
    }
}

void Kubelet::InsideWorker::adopt() {
    const bool anyRead = std::ranges::any_of(record().containers, [&](const ContainerRecord& c) {
        return c.current.read && c.current.running(s_.now);
    });
    if (!anyRead && !hasSandbox()) return;
    open();
    hearChange();
    planRefresh(s_.now);
}

void Kubelet::InsideWorker::beginPostStart(const api::Container& container) {
    if (!record().find(container.name)->current.read) return;
    const api::LifecycleHandler& hook = api::readRest(container).postStart;
    if (hook.empty()) return;
    workOf(container.name)
        .postStart.begin(hook, "postStart", hookAgent(), sim::Time::never(), targetFor(container));
    p_.operation = PodOperation::PostStart;
    p_.operationEndsAt = sim::Time::never();
    p_.inside.write().dueAt = s_.now;
}

void Kubelet::InsideWorker::tendPostStart(RunWork& work, const api::Container& container) {
    const api::LifecycleHandler& hook = api::readRest(container).postStart;
    std::optional<ActionResult> result = work.postStart.finish(hook, targetFor(container));
    if (hook.sleepSeconds > 0 && !record().find(container.name)->current.running(s_.now)) {
        work.postStart = {};
        result = {ActionResult::Kind::Failure, "container terminated before sleep hook finished"};
    }
    if (!result || p_.operation != PodOperation::PostStart) return;
    p_.operation = PodOperation::None;
    if (result->kind == ActionResult::Kind::Success)
        tellSkipped(container, "PostStartHook", result->text);
    if (!result->failsHook()) return;
    // The event does not repeat what the hook printed, which may be secret.
    k_.podEvent(p_, &container, "Warning", "FailedPostStartHook", "PostStartHook failed", s_);
    k_.fail(p_, p_.container, "PostStartHookError",
            "lifecycle hook for Container " + inQuotes(container.name) + " in Pod " +
                inQuotes(podText(p_.object())) + " failed - message: " + goQuoted(result->text));
    killAndWait(container, "FailedPostStartHook");
}

} // namespace maqueta::node
