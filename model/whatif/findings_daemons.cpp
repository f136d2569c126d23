// Nobody misses an agent whose nodes are gone. But the callers of a Service miss its DaemonSet.
#include "api/kinds/network/service.h"
#include "api/walk.h"
#include "whatif/findings.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

bool hasService(const store::Table& table, const api::Pod& pod) {
    bool any = false;
    api::forEachObject(table, api::Kind::Service, pod.meta.ns, [&](const api::Object& service) {
        any = any || api::readService(service).selects(pod.meta.labels);
    });
    return any;
}

} // namespace

void findDownDaemonSets(const Aftermath& run, const base::Sentence& until, Answer& answer) {
    const store::Table& table = run.tracker.table();
    std::map<Workload, std::vector<PodRef>> lost;
    for (const PodRef& pod : run.tracker.leftWithNodes())
        if (run.plan.lost.contains(pod->nodeName.str()))
            lost[workloadOf(table, *pod)].push_back(pod);
    for (const auto& [workload, pods] : lost) {
        const auto track = run.tracker.tracks().find(workload);
        if (workload.kind != "DaemonSet" || track == run.tracker.tracks().end() ||
            !track->second.served || track->second.serving > 0 || !hasService(table, *pods.front()))
            continue;
        Outage outage{workload, answer.struck};
        outage.cause = Outage::Cause::NotEvicted;
        outage.reason = {MAQUETA_TEXT("WhatIf", "Its Service has no pod left, because a "
                                                "DaemonSet's pods stay with their nodes.")};
        outage.until = until;
        outage.why = {"Pod " + nameOf(*pods.front()), answer.ended};
        for (const PodRef& pod : pods) outage.nodes.push_back(pod->nodeName.str());
        std::sort(outage.nodes.begin(), outage.nodes.end());
        answer.down.push_back(std::move(outage));
    }
}

} // namespace maqueta::whatif
