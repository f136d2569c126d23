// All parts of a step, and one way to call any component that is a client of the API.
#pragma once

#include "machines/etcd/data_folders.h"
#include "machines/etcd/etcd_operator.h"
#include "machines/faults.h"
#include "machines/outboxes.h"
#include "machines/static_pods/component_log.h"
#include "machines/static_pods/static_pods.h"

namespace maqueta::cluster {

// Who asks the API through the load balancer, and not the server that stands nearest.
inline bool usesBalancer(ProcessKind kind) {
    return kind == ProcessKind::Kubelet || kind == ProcessKind::Client;
}

inline bool isBalanced(const Machines& w, const Connection& c) {
    return usesBalancer(w.process(c.client.process()).kind);
}

// Calls f(part, outbox) with the client of the API that the process runs. A kubelet works on its
// machine's runtime: f(kubelet, runtime, outbox).
template <class F>
void Supervisor::clientPart(network::ProcessId id, F&& f) {
    const Process& p = w_.process(id);
    switch (p.kind) {
    case ProcessKind::Scheduler: {
        SchedulerOutbox out(step_, id);
        return f(partIn(own_.schedulers, id), out);
    }
    case ProcessKind::ControllerManager: {
        ControllersOutbox out(step_, id);
        return f(partIn(own_.controllerManagers, id), out);
    }
    case ProcessKind::Kubelet: {
        KubeletOutbox out(step_, id);
        return f(kubelet(id), sandboxes().runtime(p.machine), out);
    }
    case ProcessKind::Client: {
        PersonPartOutbox out(step_, id);
        return f(partIn(own_.persons, id), out);
    }
    case ProcessKind::Etcd:
    case ProcessKind::ApiServer:
    case ProcessKind::LoadBalancer: return;
    }
}

template <class F>
void Supervisor::withKubelet(network::MachineId machine, F&& f) {
    const network::ProcessId id = w_.findProcess(machine, ProcessKind::Kubelet);
    if (!id.valid() || !w_.process(id).running) return;
    KubeletOutbox out(step_, id);
    f(kubelet(id), sandboxes().runtime(machine), out);
}

} // namespace maqueta::cluster
