// What comes to the snapshot shelf: a picture of the store that a member saves, or a file.
#include "api/codec/codec.h"
#include "api/walk.h"
#include "machines/etcd/snapshot_bytes.h"
#include "machines/parts.h"
#include "node/machine_files.h"

namespace maqueta::cluster {

// Of the machine, or of the newest leader, or of any member; invalid when it can tell nothing.
namespace {

std::vector<api::Kind> kindsWithImages() {
    std::vector<api::Kind> kinds{api::Kind::Pod};
    std::ranges::copy(api::workloadKinds(), std::back_inserter(kinds));
    return kinds;
}

} // namespace

network::ProcessId EtcdOperator::memberToSave(const std::string& machineName) const {
    network::ProcessId from;
    const auto rank = [&](const store::Member& m) { return std::pair(m.leads(), m.term()); };
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd)) {
        const Process& p = w_.process(id);
        if (!p.running || p.paused) continue;
        if (machineName.empty() ? w_.isApart(id) : w_.machine(p.machine).spec.name != machineName)
            continue;
        const store::Member& m = w_.member(p);
        // One that has just been added has no data yet.
        if (m.panicked() || !m.membership().contains(m.id())) continue;
        if (!from.valid() || rank(m) > rank(w_.member(w_.process(from)))) from = id;
    }
    return from;
}

void EtcdOperator::shelve(ShelfSnapshot snapshot) {
    shell::Tree& files = sandboxes().volume(node::snapshotsVolume);
    if (std::cmp_less(snapshot.content.bytes, (files.capacity() - files.bytes()) / 4))
        node::putFile(files, "snapshot-" + std::to_string(snapshot.number) + ".db",
                      packSnapshot(snapshot));
    sandboxes().assumeImages(snapshot.assumedImages);
    own_.shelf.push_back(std::move(snapshot));
}

base::Status EtcdOperator::saveSnapshot(const std::string& machineName) {
    const network::ProcessId from = memberToSave(machineName);
    if (!from.valid())
        return base::refusal(
            {machineName.empty()
                 ? MAQUETA_TEXT("Refusals", "no etcd member answers: nothing can be saved")
                 : MAQUETA_TEXT("Refusals",
                                "no etcd member that has the data answers on {machine}"),
             {{"machine", machineName}}});
    const Process& p = w_.process(from);
    ShelfSnapshot shelf{.number = static_cast<std::uint32_t>(own_.shelf.size() + 1),
                        .machine = w_.machine(p.machine).spec.name,
                        .taken = now(),
                        .content = w_.member(p).saveSnapshot()};
    Beat b = reporter().partBeat(from, BeatKind::SnapshotSaved, "etcd", {},
                                 "saves snapshot " + std::to_string(shelf.number) +
                                     " at revision " + std::to_string(shelf.content.revision));
    b.fields = {{field::number, shelf.number},
                {field::revision, shelf.content.revision},
                {field::keys, shelf.content.keys},
                {field::bytes, shelf.content.bytes},
                {field::machine, shelf.machine}};
    beat(std::move(b));
    shelve(std::move(shelf));
    return {};
}

base::Status Machines::accepts(const ShelfSnapshot& snapshot, const std::string& file) const {
    for (const std::uint64_t id : *etcd_.clusterIds)
        if (id == snapshot.content.clusterId) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "is a snapshot of another etcd cluster: {other}, while this one is {own}. "
                      "etcd would restore it all the same; here it is loaded only on purpose "
                      "(anyCluster)"),
         {{"other", hexText(snapshot.content.clusterId)},
          {"own", hexText(etcd_.clusterIds->back())}}},
        file);
}

base::Status EtcdOperator::loadSnapshot(const LoadSnapshot& act) {
    auto shelf = unpackSnapshot(*act.content, act.file);
    if (!shelf) return shelf.error();
    if (!act.anyCluster)
        if (base::Status own = w_.accepts(*shelf, act.file); !own) return own;
    shelf->number = static_cast<std::uint32_t>(own_.shelf.size() + 1);
    shelf->file = act.file;
    for (const api::Kind kind : kindsWithImages())
        api::forEachObject(shelf->content.root.table, kind, {}, [&](const api::Object& object) {
            sandboxes().buildImagesOf({api::encode(object, 0)});
        });

    beat(plainBeat(BeatKind::SnapshotLoaded, "you", {},
                   "load snapshot " + std::to_string(shelf->number) + " from " + act.file +
                       ": revision " + std::to_string(shelf->content.revision),
                   {{field::number, shelf->number},
                    {field::file, act.file},
                    {field::revision, shelf->content.revision},
                    {field::keys, shelf->content.keys},
                    {field::bytes, shelf->content.bytes}}));
    shelve(*std::move(shelf));
    return {};
}

} // namespace maqueta::cluster
