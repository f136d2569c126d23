#include "app/session/previews/drop_preview.h"

#include "picture/query/verdict.h"

namespace maqueta::app {
namespace {

struct CreatedPods final : cluster::Observer {
    application::ObjectId workload;
    std::vector<std::string> names;

    void onBeat(const cluster::Beat& beat) override {
        if (beat.kind != cluster::BeatKind::PodCreated) return;
        const std::string start = "Pod " + workload.ns + '/';
        if (beat.object.starts_with(start) && beat.get(cluster::field::workload) == workload.name)
            names.push_back(beat.object.substr(start.size()));
    }
};

} // namespace

views::NewPods previewDrop(cluster::World world, const views::Frame& frame, views::NewObject item) {
    if (!frame.application) return {};
    application::Wire wire = views::wireOfDrop(item.kind, {}, *frame.picture, *frame.application);
    if (item.kind == "CronJob") {
        base::Json& object = wire.act.edits.front().after;
        object["kind"] = "Job";
        object["spec"] = object["spec"]["jobTemplate"]["spec"];
    }
    CreatedPods pods;
    pods.workload = wire.made;
    // No act of the journal has that number.
    if (!world.apply(wire.act, UINT32_MAX, pods)) return {};
    // The controllers of a sound cluster need a fraction of this.
    const sim::Time end = world.now() + sim::seconds(2);
    while (pods.names.empty())
        if (!world.step(end, pods)) return {};

    views::NewPods preview;
    // Each pod of a DaemonSet is made for one node, so no nodes are compared.
    if (const auto verdict = cluster::explainPod(world, wire.made.ns, pods.names.front());
        verdict && !cluster::runsOnEachNode(wire.made.kind))
        preview.choice = cluster::choiceOf(*verdict, *frame.picture, wire.made.name, {});
    world.runUntil(end, pods);
    preview.count = int(pods.names.size());
    return preview;
}

} // namespace maqueta::app
