#include "dump/import.h"

#include "api/version.h"
#include "cluster/world.h"
#include "dump/machines/machines.h"
#include "dump/objects/steps.h"
#include "history/save_point.h"
#include "machines/saved_state.h"

#include <algorithm>

namespace maqueta::dump {
namespace {

// Decoding takes about this share of an import's time.
constexpr double decodingShare = 0.8;

store::Snapshot storeOf(const Objects& objects) {
    store::Root root{.table = {}, .revision = 1};
    for (const auto& [key, object] : objects.byKey()) {
        ++root.revision;
        root.table.set(key, {object, root.revision, root.revision, 1, 0});
    }
    return store::snapshotOf(store::Mvcc(std::move(root), {}));
}

void makeMachines(Objects& objects, const std::vector<std::string>& etcdMembers,
                  cluster::SavedState& state, document::Origin& origin) {
    std::vector<api::ObjectRef> all;
    for (const auto& [key, object] : objects.byKey()) all.emplace_back(object);
    const std::vector<api::ObjectRef> before = all;
    const std::vector<base::Sentence> assumed = addMachines(all, etcdMembers, state);
    origin.assumed.insert(origin.assumed.begin(), assumed.begin(), assumed.end());
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (i < before.size() && all[i] == before[i]) continue;
        api::Object& changed = objects.put(*all[i]);
        if (changed.meta.uid.empty()) changed.meta.uid = uidFor(changed.key());
    }
}

std::int64_t countWorkloads(const Objects& objects) {
    std::int64_t count = 0;
    for (const api::Kind kind : api::workloadKinds())
        for (const api::Object* workload : objects.all(kind))
            count += !api::isMadeByWorkload(*workload);
    return count;
}

} // namespace

base::Result<document::Document> importDump(Dump dump, const ImportOptions& options) {
    const auto goesOn = [&](double done) { return !options.progress || options.progress(done); };
    const base::Error cancelled =
        base::refusal({MAQUETA_TEXT("Import", "the import was cancelled")});
    document::Origin origin{.source = options.source,
                            .date = options.date,
                            .version = std::move(dump.version),
                            .skipped = std::move(dump.remarks),
                            .gap = std::move(dump.gap)};
    moveTimes(dump.objects);
    renameInvalidNodes(dump.objects, origin);
    const auto all = static_cast<double>(dump.objects.size());
    auto decoded = decodeObjects(std::move(dump.objects), origin, [&](std::size_t done) {
        return goesOn(decodingShare * static_cast<double>(done) / all);
    });
    if (!decoded) return cancelled;
    for (const api::ObjectRef& object : *decoded) {
        origin.nodes += object->kind == api::Kind::Node;
        origin.pods += object->kind == api::Kind::Pod;
    }
    if (origin.nodes == 0)
        return base::refusal({MAQUETA_TEXT("Import", "no node was found in it, and a cluster needs "
                                                     "one: add nodes to what kubectl gets")},
                             options.source);

    Objects objects;
    for (const api::ObjectRef& object : *decoded) objects.put(*object);
    decoded.reset();

    document::Document document;
    history::SavePoint begin;
    begin.reason = history::BeginReason::Imported;
    document.settings.values = placeServices(objects, origin);
    if (options.version) {
        document.settings.version = *options.version;
        origin.assumed.push_back(
            {MAQUETA_TEXT("Import",
                          "The cluster is simulated as Kubernetes {version}, as you chose."),
             {{"version", options.version->text()}}});
    } else if (const auto dumped = api::versionIn(origin.version)) {
        document.settings.version = api::nearestVersion(*dumped);
        if (document.settings.version != *dumped)
            origin.assumed.push_back(
                {MAQUETA_TEXT("Import", "The cluster has Kubernetes {own}. It is simulated as "
                                        "{version}, the nearest that Maqueta has."),
                 {{"own", dumped->text()}, {"version", document.settings.version.text()}}});
    }
    addStandIns(objects, origin);
    makeMachines(objects, dump.etcdMembers, begin.state, origin);
    if (!goesOn(decodingShare)) return cancelled;
    rebuildWorkloads(objects, origin);
    linkOwners(objects, origin);
    settleWorkloads(objects, origin);
    if (document.settings.version.has(api::Feature::PodGeneration)) makeResizable(objects);
    completeStorage(objects, origin);
    addSlices(objects);
    addUsualObjects(objects);
    noteInjections(objects, origin);
    listNotModelled(objects, origin);
    origin.workloads = countWorkloads(objects);
    begin.state.store = storeOf(objects);
    begin.state.etcdClusterIds = {begin.state.store.hash};
    if (!goesOn(1)) return cancelled;

    document.settings.values["cluster.addOns"] = 0;
    for (const cluster::SavedMachine& machine : begin.state.machines)
        document.topology.machines.push_back(machine.spec);
    std::vector<history::Branch> branches = document.journal.branches();
    branches.front().begin = std::make_shared<const history::SavePoint>(std::move(begin));
    document.journal = history::Journal::restored(std::move(branches), 0, 1);
    document.origin = std::make_shared<const document::Origin>(std::move(origin));
    return document;
}

} // namespace maqueta::dump
