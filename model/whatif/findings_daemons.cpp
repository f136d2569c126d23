// Nobody misses an agent whose nodes are gone. But the callers of a Service miss its DaemonSet.
#include "api/kinds/network/service.h"
#include "whatif/findings.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

bool hasService(const api::ClusterView& view, const api::Pod& pod) {
    return std::ranges::any_of(view.all(api::Kind::Service, pod.meta.ns),
                               [&](const api::Object* service) {
                                   return api::readService(*service).selects(pod.meta.labels);
                               });
}

} // namespace

void findDownDaemonSets(const Aftermath& run, const base::Sentence& until, Answer& answer) {
    const api::ClusterView& view = run.tracker.view();
    std::map<Workload, std::vector<PodRef>> lost;
    for (const PodRef& pod : run.tracker.leftWithNodes())
        if (run.plan.lost.contains(pod->nodeName.str())) lost[view.workloadOf(*pod)].push_back(pod);
    for (const auto& [workload, pods] : lost) {
        const auto track = run.tracker.tracks().find(workload);
        if (api::info(workload.kind).workload.pods != api::Pods::OnePerNode ||
            track == run.tracker.tracks().end() || !track->second.served ||
            track->second.serving > 0 || !hasService(view, *pods.front()))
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
