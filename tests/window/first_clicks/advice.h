// Reads the advice in a caption as a person would, and finds the clicks that follow it.
#pragma once

#include "window/first_clicks/shown.h"

namespace maqueta::first_clicks {

struct Advice {
    std::string words;
    std::vector<cluster::Intervention> clicks; // None if nothing in the picture offers it.
};

using Clicks = std::vector<cluster::Intervention>;

inline Clicks repairs(const cluster::Picture& now) {
    Clicks clicks;
    for (const cluster::FaultPicture& fault : now.faults) clicks.push_back(fault.heal);
    return clicks;
}

inline Clicks newWorker(const cluster::Picture& now) {
    return {cluster::AddMachine{now.another(cluster::Role::Worker)}};
}

inline Clicks uncordons(const cluster::Picture& now) {
    Clicks clicks;
    for (const cluster::MachinePicture& node : now.machines)
        if (node.unschedulable) clicks.push_back(cluster::Cordon{node.spec.name, false});
    return clicks;
}

inline Clicks nodeDeletions(const cluster::Picture& now) {
    Clicks clicks;
    for (const cluster::MachinePicture& node : now.machines)
        if (node.registered && !node.ready)
            clicks.push_back(cluster::DeleteObject{"Node", {}, node.spec.name, {}});
    return clicks;
}

inline Clicks restarts(const cluster::Picture& now) {
    for (const cluster::MachinePicture& node : now.machines)
        if (node.spec.isNode() && node.on && !node.registered)
            return {cluster::PowerOff{node.spec.name}, cluster::PowerOn{node.spec.name}};
    return {};
}

inline Clicks undos(const cluster::Picture& now) {
    Clicks clicks;
    for (const cluster::WorkloadPicture& each : now.workloads)
        if (each.isDeployment() &&
            !cluster::troubleOfWorkload(now, "Deployment", each.ns, each.name).empty())
            clicks.push_back(cluster::UndoRollout{each.ns, each.name});
    return clicks;
}

inline Clicks fewerPods(const cluster::Picture& now) {
    Clicks clicks;
    for (const ShownRecord& record : recordsOf(now))
        if (!record.failure.empty())
            clicks.push_back(
                cluster::ScaleObject{record.id.kind, record.id.ns, record.id.name, record.ready});
    return clicks;
}

inline std::vector<Advice> adviceIn(const Caption& caption, const cluster::Picture& now) {
    static const std::pair<QRegularExpression, Clicks (*)(const cluster::Picture&)> kinds[] = {
        {QRegularExpression("[Rr]epair th|Bring [\\w ]+ back|Switch a worker on"), repairs},
        {QRegularExpression("[Aa]dd (a worker|one)"), newWorker},
        {QRegularExpression("Uncordon|, uncordon"), uncordons},
        {QRegularExpression("[Dd]elete (its|the) Node"), nodeDeletions},
        {QRegularExpression("Restart that machine"), restarts},
        {QRegularExpression("undo the rollout"), undos},
        {QRegularExpression("ask for fewer pods"), fewerPods}};

    std::vector<Advice> all;
    for (const auto& [words, clicksIn] : kinds)
        if (const auto match = words.match(QString::fromStdString(caption.text()));
            match.hasMatch())
            all.push_back({match.captured().toStdString(), clicksIn(now)});
    return all;
}

} // namespace maqueta::first_clicks
