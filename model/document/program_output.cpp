#include "document/program_output.h"

#include "api/kinds/event.h"
#include "document/shared_files.h"
#include "node/inside/volume_names.h"

namespace maqueta::document {
namespace {

bool hasMessage(const api::ContainerStatus& status) {
    return !status.lastState.message.empty() ||
           (status.state.type == api::ContainerState::Type::Terminated &&
            !status.state.message.empty());
}

// The log of `kubectl run -it` repeats each typed line.
void clearLogs(shell::Sandbox& sandbox) {
    for (shell::ContainerState container : std::vector(sandbox.containers())) {
        container.running = !sandbox.session(container.config->name)->status;
        container.previous = {};
        sandbox.restore(std::move(container), {});
    }
}

} // namespace

void leaveOutWhatProgramsWrote(cluster::SavedState& state) {
    state.volumes = machineFilesToShare(state, HostPaths::LeftOut);
    for (cluster::SavedMachine& machine : state.machines) {
        node::Runtime::Records records = machine.runtime.records();
        for (node::PodRecord& pod : records.pods)
            for (node::ContainerRecord& container : pod.containers) {
                if (!container.notes.identity()) continue;
                node::ContainerNotes& notes = container.notes.write();
                notes.message = notes.lastMessage = {};
                if (!notes.unknown.empty()) notes.unknown = "a part of its command";
            }
        machine.runtime = node::Runtime(std::move(records)); // The new runtime has no Inside.
    }
}

void leaveOutWorkInShells(cluster::SavedState& state) {
    const shell::Volumes shared = machineFilesToShare(state, HostPaths::Kept);
    for (const cluster::SavedMachine& machine : state.machines)
        state.volumes.erase(node::machineVolumeName(machine.spec.name));
    for (const auto& [name, tree] : shared) state.volumes.set(name, tree);

    for (cluster::SavedMachine& machine : state.machines) {
        machine.runtime.removeMachinePods();
        for (const node::PodRecord& pod : machine.runtime.records().pods)
            if (pod.inside >= 0) clearLogs(machine.runtime.editInside(pod.inside).sandbox);
    }
}

base::Ref<api::Object> withoutProgramOutput(const api::Object& object) {
    if (object.kind == api::Kind::Event) {
        constexpr std::string_view failed = " probe failed:";
        const std::string_view message = static_cast<const api::Event&>(object).message;
        const std::size_t at = message.find(failed);
        if (at == std::string_view::npos) return nullptr;
        base::Ref<api::Object> copy = object.copy();
        static_cast<api::Event&>(*copy).message = message.substr(0, at + failed.size() - 1);
        return copy;
    }
    if (object.kind != api::Kind::Pod) return nullptr;
    base::Ref<api::Object> copy;
    for (const auto list :
         {&api::PodStatus::containerStatuses, &api::PodStatus::initContainerStatuses}) {
        if (std::ranges::none_of(*(static_cast<const api::Pod&>(object).status.*list), hasMessage))
            continue;
        if (!copy) copy = object.copy();
        for (api::ContainerStatus& status : (static_cast<api::Pod&>(*copy).status.*list).write())
            if (hasMessage(status)) status.state.message = status.lastState.message = {};
    }
    return copy;
}

} // namespace maqueta::document
