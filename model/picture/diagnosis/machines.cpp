// What a person has broken in the files or services of a machine, and how to undo it.
#include "base/strings.h"
#include "cluster/world.h"
#include "node/inside/volume_names.h"
#include "picture/diagnosis/diagnosis_maker.h"

namespace maqueta::cluster {
namespace {

base::Sentence whereItsLogIs(ProcessKind kind, const StartError& error) {
    if (error.stage == StartError::Stage::Image || error.stage == StartError::Stage::Program)
        return {MAQUETA_TEXT("Trouble", "It has no log yet. Correct its manifest.")};
    return {kind == ProcessKind::Kubelet
                ? MAQUETA_TEXT("Trouble", "See journalctl -u kubelet.")
                : MAQUETA_TEXT("Trouble", "See crictl ps -a and crictl logs.")};
}

std::optional<FaultPicture> mistakeOf(const World& world, const ProcessPicture& process,
                                      const std::string& machine) {
    FaultPicture out;
    base::SentenceFields fields{{"process", std::string(text(process.kind))}, {"machine", machine}};
    const StartError* error =
        world.process(process.id).wanted ? world.startErrorOf(process.id) : nullptr;

    if (error && error->cause.empty()) {
        out.says = {
            MAQUETA_TEXT("Interventions",
                         "the {process} of {machine} is mended, and waits for its next start"),
            fields};
        out.badge = {MAQUETA_TEXT("Trouble", "waits")};
        out.advice = {MAQUETA_TEXT("Trouble", "Each failed start has made that wait longer.")};
    } else if (error) {
        out.says = {MAQUETA_TEXT("Interventions", "the {process} of {machine} cannot start: {why}"),
                    fields,
                    {{"why", error->cause}}};
        out.badge = {MAQUETA_TEXT("Trouble", "cannot start")};
        out.advice = whereItsLogIs(process.kind, *error);
    } else if (process.hasWrongPort) {
        const Ports ports = world.portsOf(process.id);
        fields.insert(fields.end(),
                      {{"port", std::to_string(ports.listens)}, {"server", ports.server}});
        out.says = {
            ports.server.empty()
                ? MAQUETA_TEXT("Interventions", "the {process} of {machine} listens on port "
                                                "{port}, where its clients do not call")
                : MAQUETA_TEXT(
                      "Interventions",
                      "the {process} of {machine} calls {server}, where no API server listens"),
            fields};
        out.badge = {MAQUETA_TEXT("Trouble", "wrong port")};
        out.advice = {ports.server.empty()
                          ? MAQUETA_TEXT("Trouble", "Correct its manifest.")
                          : MAQUETA_TEXT("Trouble", "Correct its kubeconfig, and restart it.")};
    } else {
        return std::nullopt;
    }

    out.machines = {process.machine};
    out.process = process.id;
    out.heal = StartProcess{machine, process.kind};
    return out;
}

void addMistakesOfMachine(const World& world, std::uint32_t index, Picture& picture) {
    const MachinePicture& machine = picture.machines[index];
    const base::SentenceFields named{{"machine", machine.spec.name}};
    const auto add = [&](base::Sentence says, base::Sentence badge,
                         std::vector<std::string> command) {
        FaultPicture& out = picture.faults.emplace_back();
        out.says = std::move(says);
        out.badge = std::move(badge);
        out.advice = {MAQUETA_TEXT("Trouble", "Type there: {command}"),
                      {{"command", base::joined(command, " ")}}};
        out.machines = {index};
        out.heal = ExecInContainer{.pod = std::string(machinePrefix) + machine.spec.name,
                                   .command = std::move(command)};
    };

    if (world.runtime(machine.id).isStopped())
        add({MAQUETA_TEXT("Interventions", "containerd is stopped on {machine}"), named},
            {MAQUETA_TEXT("Trouble", "no containerd")}, {"systemctl", "start", "containerd"});
    if (world.runtime(machine.id).lowDiskBytes())
        add({MAQUETA_TEXT("Interventions", "the disk of {machine} is nearly full"), named},
            base::verbatim("DiskPressure"),
            {"rm", world.volumes()
                       .find(node::machineVolumeName(machine.spec.name))
                       ->largestAllocation()});
}

} // namespace

void paintMistakes(const World& world, Picture& picture) {
    for (const ProcessPicture& process : picture.processes) {
        const MachinePicture& host = picture.machines[process.machine];
        if (!host.on || (process.running && !process.hasWrongPort)) continue;
        if (auto mistake = mistakeOf(world, process, host.spec.name))
            picture.faults.push_back(*std::move(mistake));
    }

    for (std::uint32_t i = 0; i < picture.machines.size(); ++i)
        if (picture.machines[i].on) addMistakesOfMachine(world, i, picture);
}

} // namespace maqueta::cluster
