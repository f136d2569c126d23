// The pods of a picture made the plain way: everything anew, each thing looked up where it stands.
// The oracle of cluster::PodPictures, which paints only what changed.
#pragma once

#include "api/kinds/pod.h"
#include "api/kinds/pod_resize.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/walk.h"
#include "cluster/world.h"
#include "picture/picture.h"
#include "traffic/policies.h"

#include <map>
#include <string>
#include <vector>

namespace maqueta::tests {

struct PlainPods {
    std::vector<cluster::PodPicture> pods;
    // By machine of the picture: CPU and memory requested, CPU and memory used.
    std::vector<std::array<std::int64_t, 4>> loads;
};

inline cluster::PodLook plainLook(const api::Pod& pod, const cluster::MachinePicture* node) {
    using cluster::PodLook;
    const api::PodPhase phase = pod.status.phase;
    if (pod.meta.terminating()) return PodLook::Terminating;
    if (pod.finished())
        return phase == api::PodPhase::Succeeded ? PodLook::Succeeded : PodLook::Failed;
    if (pod.nodeName.empty()) return PodLook::Waiting;
    if (!node || !node->ready) return PodLook::Unknown;
    if (phase != api::PodPhase::Pending) return pod.ready() ? PodLook::Ready : PodLook::Running;
    return pod.status.startTime ? PodLook::Starting : PodLook::Assigned;
}

// What the API says of its containers; the scheduler's word comes before all others.
inline void plainReason(const api::Pod& pod, cluster::PodPicture& out) {
    std::vector<std::pair<std::string, std::string>> said{
        {pod.status.reason.str(), pod.status.message.str()}};
    const auto waits = [](const api::ContainerStatus& c) {
        return c.state.type == api::ContainerState::Type::Waiting && !c.state.reason.empty();
    };
    for (const api::ContainerStatus& c : *pod.status.initContainerStatuses)
        if (waits(c) && c.state.reason != "PodInitializing")
            said.emplace_back("Init:" + c.state.reason.str(), c.state.message.str());
    for (const api::ContainerStatus& c : *pod.status.containerStatuses) {
        out.restarts += c.restartCount;
        if (waits(c)) said.emplace_back(c.state.reason.str(), c.state.message.str());
    }
    for (const auto& [reason, message] : said)
        if (out.reason.empty()) out.reason = reason, out.message = message;
    const api::Condition* scheduled = api::findCondition(pod.status.conditions, "PodScheduled");
    if (scheduled && scheduled->status == api::ConditionStatus::False)
        out.reason = scheduled->reason.str(), out.message = scheduled->message.str();
}

// `machines` as the picture has them. Obstacles are left out: tests name them one by one.
inline PlainPods plainPods(const cluster::World& world,
                           const std::vector<cluster::MachinePicture>& machines) {
    PlainPods out;
    out.loads.resize(machines.size());
    const store::Root root = world.storeRoot();
    std::map<std::string, bool> known;
    api::forEach(root.table, api::Kind::Pod, {}, [&](const api::Versioned& v) {
        const auto& pod = v.as<api::Pod>();
        cluster::PodPicture p;
        for (std::size_t i = 0; i < machines.size(); ++i)
            if (machines[i].spec.name == pod.nodeName.view()) p.machine = std::int32_t(i);
        const cluster::MachinePicture* node =
            p.machine < 0 ? nullptr : &machines[std::size_t(p.machine)];
        p.ns = pod.meta.ns.str();
        p.name = pod.meta.name.str();
        p.uid = pod.meta.uid.str();
        p.workload = api::workloadName(pod).str();
        p.system = api::isSystemObject(pod);
        for (const api::OwnerReference* owner = pod.meta.controller(); owner;) {
            p.workloadKind = owner->kind.str();
            p.workload = owner->name.str();
            const api::Kind kind = api::findKindByWord(p.workloadKind);
            const store::KeyValue* above =
                root.table.find(api::keyOf(kind, pod.meta.ns, owner->name.view()));
            if ((kind != api::Kind::ReplicaSet && kind != api::Kind::Job) || !above) break;
            owner = static_cast<const api::Object&>(*above->value).meta.controller();
        }
        for (const char* label : {"controller-revision-hash", "pod-template-hash"})
            if (const api::Text* hash = pod.meta.labels.find(label)) p.revision = hash->str();
        p.image = pod.spec->containers.at(0).image.str();
        p.ip = pod.status.podIp.str();
        p.look = plainLook(pod, node);
        p.phase = api::text(pod.status.phase);
        plainReason(pod, p);
        const api::ResourceList requests = api::podRequests(*pod.spec);
        p.resizing = api::isResizing(pod);
        p.cpuMilli = requests.milliCpu();
        p.memory = requests.value(api::names::memory);
        p.devices = requests.value("nvidia.com/gpu");
        p.labels = cluster::LabelsPicture::of(pod.meta.labels);
        p.created = pod.meta.creationTime;
        if (const api::Text* calls = pod.meta.annotations.find("maqueta.dev/calls"))
            p.calls = calls->str();
        for (const api::Text& policy :
             traffic::Policies(root.table).judging(pod, traffic::Policies::Way::In))
            p.policies.push_back(policy.str());
        if (node && node->on)
            if (const node::PodRecord* record = world.runtime(node->id).find(p.uid))
                p.running = record->anyRunning(world.localTime(node->id));
        if (node && !pod.finished()) {
            out.loads[std::size_t(p.machine)][0] += p.cpuMilli;
            out.loads[std::size_t(p.machine)][1] += p.memory;
        }
        known[p.uid] = true;
        if (!p.system) out.pods.push_back(p);
    });
    for (std::size_t i = 0; i < machines.size(); ++i) {
        if (!machines[i].on) continue;
        const sim::Time now = world.localTime(machines[i].id);
        const node::Runtime& runtime = world.runtime(machines[i].id);
        out.loads[i][2] = runtime.usedCpuMilli(now);
        out.loads[i][3] = runtime.usedMemoryBytes(now);
        for (const auto& record : runtime.pods()) {
            if (known.contains(record->uid.str()) || !record->anyRunning(now)) continue;
            if (api::isAddOn("DaemonSet", record->ns, record->workload) ||
                api::isAddOn("Deployment", record->ns, record->workload))
                continue;
            cluster::PodPicture p;
            p.ns = record->ns.str();
            p.name = record->name.str();
            p.uid = record->uid.str();
            p.workload = record->workload.str();
            p.ip = record->ip.text();
            p.machine = std::int32_t(i);
            p.look = cluster::PodLook::Unknown;
            p.running = p.onlyRunning = true;
            out.pods.push_back(p);
        }
    }
    return out;
}

// A field that is added has to be named here, or this does not compile. Obstacles, containers,
// claims and their node, tolerations, troubles and assumptions have tests of their own.
inline std::string told(const cluster::PodPicture& pod) {
    const auto& [ns, name, uid, workload, workloadKind, revision, image, ip, machine, look, phase,
                 running, onlyRunning, system, resizing, reason, message, obstacle, restarts,
                 cpuMilli, memory, devices, created, calls, policies, containers, claims,
                 volumeNode, labels, tolerations, trouble, assumption] = pod;
    std::string out = ns + "/" + name + " asks " + calls;
    for (const std::string& policy : policies) out += " | " + policy;
    for (const auto& [key, value] : labels) out.append(" | ").append(key).append("=").append(value);
    for (const std::string* text :
         {&uid, &workload, &workloadKind, &revision, &image, &ip, &phase, &reason, &message})
        out += " | " + *text;
    for (const std::int64_t number :
         {std::int64_t(machine), std::int64_t(look), std::int64_t(running),
          std::int64_t(onlyRunning), std::int64_t(system), std::int64_t(resizing),
          std::int64_t(restarts), cpuMilli, memory, devices, created.ns})
        out += " | " + std::to_string(number);
    return out;
}

} // namespace maqueta::tests
