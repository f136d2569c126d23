// Machines get and lose power; processes start, end and are started again.
#include "api/kinds/node.h"
#include "machines/parts.h"
#include "machines/saved_state.h"
#include "machines/static_pods/kubeadm_files.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

sim::Duration bootTime(const MachineOptions& options, ProcessKind kind) {
    switch (kind) {
    case ProcessKind::Etcd: return options.bootEtcd;
    case ProcessKind::ApiServer: return options.bootApiServer;
    case ProcessKind::LoadBalancer:
    case ProcessKind::Client: return {};
    case ProcessKind::Scheduler:
    case ProcessKind::ControllerManager:
    case ProcessKind::Kubelet: break;
    }
    return options.bootOthers;
}

// A process that ran this long before it ended is not in a crash loop (twice the longest back-off).
constexpr sim::Duration calmTime = sim::minutes(10);
// systemd restarts a kubelet, without a back-off: RestartSec=10 in kubeadm's kubelet.service.
constexpr sim::Duration kubeletRestart = sim::seconds(10);

} // namespace

void Supervisor::powerOn(network::MachineId id) {
    Machine& machine = own_.machines.write(id.value);
    machine.on = true;
    ++machine.life;
    machine.diskBusyUntil = now();
    sandboxes().runtime(id).powerOn();
    staticPods().boot(id);
    etcdOperator().handOverSnapshot(w_.findProcess(id, ProcessKind::Etcd));
    const MachineOptions& options = w_.configuration().machines;
    const std::vector<network::ProcessId> processes = w_.machine(id).processes;
    for (const network::ProcessId p : processes) {
        if (w_.isFurtherTerminal(p)) continue;
        own_.processes.write(p.value).wanted = true;
        const sim::Duration base = bootTime(options, w_.process(p).kind);
        const sim::Duration jitter =
            base.ns == 0 ? base : sim::nanoseconds(step_.rng().between(0, options.bootJitter.ns));
        startAfter(p, base + jitter);
    }
}

void Supervisor::powerOff(network::MachineId id) {
    own_.machines.write(id.value).on = false;
    const std::vector<network::ProcessId> processes = w_.machine(id).processes;
    for (const network::ProcessId p : processes) stopProcess(p, Ending::PowerCut);
    sandboxes().runtime(id).cutPower(w_.localTime(id));
    sandboxes().disconnect(id);
    carrier().watchBrokenConnections();
}

void Supervisor::startAfter(network::ProcessId id, sim::Duration delay) {
    Process& p = own_.processes.write(id.value);
    ++p.epoch;
    scheduleFor(id, EventKind::StartProcess, now() + delay);
}

void Supervisor::startProcess(network::ProcessId id) {
    Process& p = own_.processes.write(id.value);
    if (p.running || !p.wanted || !w_.machine(p.machine).on) return;
    if (!etcdOperator().restoreLets(p.kind)) return; // it starts what it needs, when it is time
    p.backOff = {};
    if (!canStart(id)) return;
    p.running = true;
    carrier().forgetServer(id);
    p.startedAt = now();
    buildPart(id);
    reporter().started(id);
    switch (w_.process(id).kind) {
    case ProcessKind::Etcd: {
        MemberOutbox out(step_, id);
        member(id).start(out);
        afterMember(id);
        dataFolders().warnOfSplit(id);
        break;
    }
    case ProcessKind::ApiServer: {
        ApiServerOutbox out(step_, id);
        apiServer(id).start(out);
        break;
    }
    case ProcessKind::LoadBalancer:
        carrier().probeRound(id);
        carrier().watchBrokenConnections(); // those of its earlier life
        break;
    case ProcessKind::Kubelet:
        withKubelet(p.machine, [&](node::Kubelet& kubelet, auto&... rest) {
            if (const SavedState* saved = w_.resuming())
                kubelet.resume(saved->machines[p.machine.value].podWatchBackoff, rest...);
            else
                kubelet.start(rest...);
        });
        break;
    case ProcessKind::Scheduler:
    case ProcessKind::ControllerManager:
    case ProcessKind::Client:
        clientPart(id, [](auto& part, auto&... rest) { part.start(rest...); });
        break;
    }
    faults().applyFaultsAtStart(id);
    if (p.kind == ProcessKind::Etcd) {
        etcdOperator().chooseCluster();
        dataFolders().tellOfOtherData(id);
        if (w_.isApart(id))
            reporter().etcdRefuses(
                p.machine,
                {MAQUETA_TEXT(
                    "Interventions",
                    "cluster ID mismatch: the etcd of {machine} is in a separate cluster")});
    }
    if (p.kind == ProcessKind::Kubelet)
        staticPods().look(p.machine);
    else
        staticPods().tellKubelet(p.machine);
    if (isOfWrites(id)) reporter().watchWrites();
}

bool Supervisor::isOfWrites(network::ProcessId id) const {
    const ProcessKind kind = w_.process(id).kind;
    return kind == ProcessKind::Etcd || kind == ProcessKind::ApiServer;
}

bool Supervisor::canStart(network::ProcessId id) {
    if (isStaticPod(w_, id) && !staticPods().manifestOf(id)) {
        own_.processes.write(id.value).wanted = false;
        return false;
    }
    const bool etcd = w_.process(id).kind == ProcessKind::Etcd;
    std::string error;
    if (w_.process(id).kind == ProcessKind::Kubelet ? staticPods().startKubelet(id)
                                                    : staticPods().startContainer(id)) {
        error = etcd ? dataFolders().open(id) : "";
        if (error.empty()) return true;
        ComponentLog(step_, id).lastWords(error);
    } else {
        error = w_.startErrorOf(id)->cause.text();
    }
    // A member whose data is gone does not begin anew: that would forget what it had promised.
    const bool lost = etcd && w_.hostOf(id).diskLost;
    beat(reporter().partBeat(
        id, BeatKind::ProcessExited, std::string(text(w_.process(id).kind)), {},
        lost ? "ends itself: its data is gone, and the member has already been bootstrapped"
             : "cannot start: " + error,
        {{field::why, lost ? "data" : "start"}, {field::reason, error}}));
    staticPods().endContainer(id);
    own_.processes.write(id.value).startedAt = now();
    restartLater(id);
    return false;
}

void Supervisor::stopProcess(network::ProcessId id, Ending ending) {
    Process& p = own_.processes.write(id.value);
    ++p.epoch; // a start that was planned is off, too
    if (!p.running) return;
    p.running = false;
    carrier().close(id);
    if (p.paused) dropHeld(id);
    if (p.kind == ProcessKind::Etcd) {
        const store::Disk disk = own_.members[p.index]->disk();
        own_.memberDisks.write(p.index) =
            ending == Ending::Crash ? disk.afterCrash() : disk.afterPowerCut();
        etcdOperator().chooseCluster();
    }
    if (ending == Ending::PowerCut) return; // nobody is told
    if (p.kind == ProcessKind::Etcd) dataFolders().close(id);
    staticPods().endContainer(id);
    staticPods().tellKubelet(p.machine);
    if (p.kind == ProcessKind::ApiServer || p.kind == ProcessKind::Etcd)
        carrier().resetClientsOf(id);
    if (p.kind == ProcessKind::LoadBalancer) {
        carrier().resetBothSides(id);
        carrier().watchBrokenConnections();
    }
    // As a client it hangs up: the machine closes the connection for it.
    const Connection& own = w_.connectionOf(p);
    if (own.server.valid() && own.isAccepted() && p.kind != ProcessKind::LoadBalancer)
        carrier().hangUp(own);
}

void Supervisor::restartLater(network::ProcessId id) {
    Process& p = own_.processes.write(id.value);
    if (p.kind == ProcessKind::Kubelet) return startAfter(id, kubeletRestart);

    const MachineOptions& options = w_.configuration().machines;
    if (now() - p.startedAt > calmTime) p.crashes = 0;
    sim::Duration pause = options.restartFirst;
    for (int i = 0; i < p.crashes && pause < options.restartMax; ++i)
        pause = i == 0 ? sim::seconds(10) : pause * 2;
    ++p.crashes;
    pause = std::min(pause, options.restartMax);
    startAfter(id, pause);
    if (p.crashes > 1) p.backOff = pause;
    staticPods().tellKubelet(p.machine);
}

void Supervisor::afterMember(network::ProcessId id) {
    const Process& p = w_.process(id);
    if (!p.running || !w_.member(p).panicked()) return;
    stopProcess(id, Ending::Crash);
    reporter().watchWrites();
    restartLater(id);
}

void Supervisor::afterPart(network::ProcessId id) {
    const Process& p = w_.process(id);
    if (!p.running) return;
    if (p.kind == ProcessKind::Client) return goOnBehindDrain(id);
    if (p.kind == ProcessKind::ControllerManager && own_.controllerManagers[p.index]->asksCloud())
        for (const controllers::CloudRequest& request :
             own_.controllerManagers.write(p.index).write().takeCloudRequests())
            serve(request);
    const bool exits =
        (p.kind == ProcessKind::Scheduler && own_.schedulers[p.index]->wantsExit()) ||
        (p.kind == ProcessKind::ControllerManager && own_.controllerManagers[p.index]->wantsExit());
    if (!exits) return;
    beat(reporter().partBeat(id, BeatKind::ProcessExited, std::string(text(p.kind)), {},
                             "ends itself: it lost its Lease"));
    stopProcess(id, Ending::Crash);
    restartLater(id);
}

void Supervisor::crash(network::ProcessId id, bool staysDown) {
    own_.processes.write(id.value).wanted = !staysDown;
    stopProcess(id, Ending::Crash);
    if (isOfWrites(id)) reporter().watchWrites();
    if (!staysDown) restartLater(id);
}

void Supervisor::restart(network::ProcessId id) {
    stopProcess(id, Ending::Crash);
    Process& p = own_.processes.write(id.value);
    p.crashes = 0;
    p.wanted = true;
    startAfter(id, {});
}

void Supervisor::startWanted(network::ProcessId id) {
    staticPods().repair(id);
    own_.processes.write(id.value).wanted = true;
    startAfter(id, {});
}

void Supervisor::stopAll(ProcessKind kind) {
    for (const network::ProcessId id : w_.processesOf(kind)) {
        own_.processes.write(id.value).wanted = false;
        stopProcess(id, Ending::Crash);
    }
}

void Supervisor::startAll(ProcessKind kind) {
    for (const network::ProcessId id : w_.processesOf(kind))
        if (w_.hostOf(id).exists) startWanted(id);
}

} // namespace maqueta::cluster
