// Restoring an etcd snapshot, as the Kubernetes documentation has it (Operating etcd clusters,
// "Restoring an etcd cluster"): stop every API server, rebuild every member's data from the same
// file, start etcd, then the API servers, then everybody who remembers something (scheduler,
// controller manager, kubelets).
#include "api/authentication/namespace_objects.h"
#include "machines/parts.h"

#include "api/kinds/pod.h"
#include "api/system_objects.h"

namespace maqueta::cluster {
namespace {

constexpr sim::Duration betweenStages = sim::seconds(1);
constexpr sim::Duration lookAgain = sim::milliseconds(100);

const api::Object& objectOf(const store::KeyValue& kv) {
    return static_cast<const api::Object&>(*kv.value);
}

// Leases and Events change all the time and are no loss, nor is what every namespace gets anew.
bool matters(const api::Object& object) {
    return object.kind != api::Kind::Lease && object.kind != api::Kind::Event &&
           !api::authentication::isUntouched(object);
}

// The same object, not another one of its name.
bool holds(const store::Root& root, const base::Text& key, const api::Object& object) {
    const store::KeyValue* kv = root.table.find(key);
    return kv && objectOf(*kv).meta.uid == object.meta.uid;
}

// From `present` to `snapshot`; watches are nothing of the store.
RestoreCost costBetween(const store::Root& snapshot, const store::Root& present) {
    RestoreCost preview;
    for (auto at = snapshot.table.begin(); !at.atEnd(); ++at) {
        const api::Object& object = objectOf(at.value());
        if (matters(object) && !holds(present, at.key(), object)) ++preview.returning;
        if (object.kind != api::Kind::Lease) continue;
        const store::KeyValue* kv = present.table.find(at.key());
        if (!kv || kv->modRevision != at.value().modRevision) ++preview.leases;
    }
    for (auto at = present.table.begin(); !at.atEnd(); ++at) {
        const api::Object& object = objectOf(at.value());
        if (!matters(object) || holds(snapshot, at.key(), object)) continue;
        ++preview.lost;
        const auto* pod = api::objectCast<api::Pod>(&object);
        if (pod && !pod->nodeName.empty() && !pod->finished()) ++preview.orphaned;
    }
    return preview;
}

Fields costFields(const RestoreCost& cost) {
    return {{field::returning, cost.returning},
            {field::lost, cost.lost},
            {field::orphaned, cost.orphaned},
            {field::endedLeases, cost.leases},
            {field::watches, cost.watches}};
}

bool anyMemberHasPower(const Machines& w) {
    return std::ranges::any_of(w.processesOf(ProcessKind::Etcd), [&](network::ProcessId id) {
        return w.hostOf(id).exists && w.hostOf(id).on;
    });
}

// The name of a workload that only `one` has, or an empty text.
std::string workloadOnlyIn(const store::Root& one, const store::Root& other) {
    for (auto at = one.table.begin(); !at.atEnd(); ++at) {
        const api::Object& object = objectOf(at.value());
        const bool isWorkload = api::info(object.kind).hasPods() && !object.meta.controller();
        if (isWorkload && !api::isSystemObject(object) && !other.table.contains(at.key()))
            return object.meta.name.str();
    }
    return {};
}

Fields workloadFields(const RestoredRecords& records) {
    return {{field::returns, workloadOnlyIn(records.after, records.before)},
            {field::vanishes, workloadOnlyIn(records.before, records.after)}};
}

// Keys that stand in the store exactly as they do in the snapshot.
std::size_t equalKeys(const store::Root& snapshot, const store::Root& present) {
    std::size_t equal = 0;
    for (auto at = snapshot.table.begin(); !at.atEnd(); ++at) {
        const store::KeyValue* kv = present.table.find(at.key());
        if (kv && kv->modRevision == at.value().modRevision &&
            kv->value->digest() == at.value().value->digest())
            ++equal;
    }
    return equal;
}

} // namespace

store::Root Machines::recordsBeforeRestore() const {
    return restoring() && etcd_.lastRestore ? etcd_.lastRestore->before : storeRoot();
}

RestoreCost Machines::restoreCost(std::uint32_t snapshot) const {
    if (snapshot == 0 || snapshot > etcd_.shelf.size()) return {};
    RestoreCost cost = costBetween(etcd_.shelf[snapshot - 1].content.root, recordsBeforeRestore());
    for (const network::ProcessId id : processesOf(ProcessKind::ApiServer)) {
        const Process& p = process(id);
        if (p.running) cost.watches += apiServer(p).watches();
    }
    return cost;
}

void EtcdOperator::beginRestore(const RestoreSnapshot& act) {
    const std::uint32_t snapshot = act.snapshot;
    const bool replacesAnother = w_.restoring();
    const RestoreCost cost = w_.restoreCost(snapshot);
    own_.lastRestore =
        RestoredRecords{w_.recordsBeforeRestore(), own_.shelf[snapshot - 1].content.root, snapshot};
    own_.restore.stage = Restore::Stage::StopServers;
    own_.restore.snapshot = snapshot;
    own_.restore.bumpRevision = act.bumpRevision;
    own_.restore.restartOthers = act.restartOthers;
    own_.restore.watches = cost.watches;

    Beat b;
    b.kind = BeatKind::RestoreStarted;
    b.part = "you";
    const store::Snapshot& content = own_.shelf[snapshot - 1].content;
    b.text = "restore snapshot " + std::to_string(snapshot) + ": " +
             std::to_string(cost.returning) + " objects return, " + std::to_string(cost.lost) +
             " are lost, " + std::to_string(cost.orphaned) + " pods lose their record";
    b.fields = costFields(cost);
    b.fields.insert(b.fields.begin(), {{field::number, snapshot},
                                       {field::revision, content.revision},
                                       {field::keys, content.keys}});
    if (!act.remove.empty()) b.fields.emplace_back(field::removed, act.remove);
    beat(std::move(b));

    for (const std::string& name : act.remove)
        if (const network::MachineId id = w_.findMachine(name); id.valid())
            supervisor().removeMachine(id);
    if (!replacesAnother) continueRestore(); // Otherwise its next step is queued already.
}

bool EtcdOperator::restoreWaits() const {
    if (own_.restore.stage == Restore::Stage::Rebuild) return !anyMemberHasPower(w_);
    if (own_.restore.stage != Restore::Stage::StartServers) return false;

    // An election takes a few seconds at most, unless the members lack a majority.
    constexpr sim::Duration election = sim::seconds(5);
    return own_.lastRestore && now() - own_.lastRestore->replacedAt.value_or(now()) > election;
}

// Whoever comes back while a restore is under way waits for its turn.
bool EtcdOperator::restoreLets(ProcessKind kind) const {
    using Stage = Restore::Stage;
    const Stage next = own_.restore.stage;
    if (next == Stage::None || next == Stage::RestartOthers) return true;
    if (kind == ProcessKind::Etcd) return next == Stage::StartServers;
    return kind != ProcessKind::ApiServer;
}

bool EtcdOperator::storeLeads() const {
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd)) {
        const Process& p = w_.process(id);
        if (p.running && w_.member(p).leads()) return true;
    }
    return false;
}

// What every member starts from. A store begins with its older revisions compacted away, so a bump
// leaves no revision readable that was not the snapshot's newest.
store::Snapshot EtcdOperator::restoredContent() const {
    store::Snapshot content = own_.shelf[own_.restore.snapshot - 1].content;
    content.revision += own_.restore.bumpRevision;
    content.root.revision = content.revision;
    return content;
}

void EtcdOperator::chooseCluster() {
    const auto& members = w_.processesOf(ProcessKind::Etcd);
    const auto competes = [&](network::ProcessId id) {
        return w_.isApart(id) && !w_.awaitsRestore(id);
    };
    if (std::ranges::none_of(members, competes)) return;

    const auto rank = [&](network::ProcessId id) {
        const Process& p = w_.process(id);
        const auto running = std::ranges::count_if(members, [&](network::ProcessId other) {
            return w_.process(other).running && w_.clusterOf(other) == w_.clusterOf(id);
        });
        return std::tuple(w_.clusterOf(id) != 0,
                          p.running && running > std::ssize(w_.member(p).membership().voters) / 2,
                          running, !w_.isApart(id));
    };
    const std::uint64_t best = w_.clusterOf(std::ranges::max(members, {}, rank));
    std::erase(own_.clusterIds.write(), best);
    own_.clusterIds.write().push_back(best);
}

// What was lost or damaged before is of no concern any more to a member that gets the snapshot.
void EtcdOperator::rebuildMembers() {
    own_.clusterIds.write().push_back(step_.rng().next());
    const store::Snapshot content = restoredContent();
    const std::vector<store::MemberId> voters = supervisor().foundCluster();

    own_.awaitedDisks = {};
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd)) {
        const Machine& host = w_.hostOf(id);
        if (!host.exists) {
            supervisor().replaceDisk(id);
            continue;
        }

        followMachine(host.raftId);
        own_.awaitedDisks.set(id.value, sim::Cow(store::freshFromSnapshot(
                                            content, host.raftId, w_.etcdClusterId(), voters)));
        if (host.on) handOverSnapshot(id);
    }
}

void EtcdOperator::handOverSnapshot(network::ProcessId member) {
    if (!member.valid() || !w_.awaitsRestore(member)) return;

    store::Disk disk = **own_.awaitedDisks.find(member.value);
    own_.awaitedDisks.erase(member.value);
    if (disk.memberId != w_.hostOf(member).raftId) return; // It has been replaced meanwhile.

    supervisor().replaceDisk(member);
    supervisor().setDisk(member, std::move(disk));
}

Names EtcdOperator::membersWithOtherData() const {
    Names names;
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd))
        if (w_.hostOf(id).exists && w_.isApart(id)) names.push_back(w_.hostOf(id).spec.name);
    return names;
}

std::uint32_t EtcdOperator::numberOnShelf(const store::Mvcc& data) const {
    for (std::size_t i = own_.shelf.size(); i-- > 0;) {
        const store::Snapshot& content = own_.shelf[i].content;
        if (content.keys == data.root().table.size() &&
            equalKeys(content.root, data.root()) == content.keys)
            return own_.shelf[i].number;
    }
    return 0;
}

void EtcdOperator::noticeRestoreByHand(network::ProcessId member, const store::Root& before) {
    const store::Mvcc& data = w_.member(w_.process(member)).store();
    RestoredRecords records{before, w_.storeRoot(), numberOnShelf(data), now()};
    const bool isUnchanged = records.after.table.size() == before.table.size() &&
                             equalKeys(records.after, before) == before.table.size();
    if (w_.restoring() || w_.isApart(member) || data.root().table.empty() || isUnchanged) return;

    const std::string machine = w_.hostOf(member).spec.name;
    const Fields common{{field::how, "by-hand"},
                        {field::machine, machine},
                        {field::number, records.snapshot},
                        {field::revision, records.after.revision},
                        {field::keys, records.after.table.size()}};
    const auto tell = [&](BeatKind kind, const char* part, std::string what, Fields fields) {
        fields.insert(fields.end(), common.begin(), common.end());
        beat(plainBeat(kind, part, {}, std::move(what), std::move(fields)));
    };

    Fields cost = costFields(costBetween(records.after, before));
    cost.emplace_back(field::silent, membersWithOtherData());
    tell(BeatKind::RestoreStarted, "you", "restore etcd by hand on " + machine, std::move(cost));
    tell(BeatKind::RestoreStep, "restore", "the restored data replaces the records",
         workloadFields(records));
    own_.lastRestore = std::move(records);
}

Fields EtcdOperator::comparedWithSnapshot() const {
    const store::Snapshot& content = own_.shelf[own_.restore.snapshot - 1].content;
    const store::Root present = w_.storeRoot();
    return {{field::revision, present.revision},
            {field::keys, content.keys},
            {field::equal, equalKeys(content.root, present)}};
}

void EtcdOperator::continueRestore() {
    using Stage = Restore::Stage;
    if (!own_.lastRestore) return;

    RestoredRecords& records = *own_.lastRestore;
    sim::Duration pause = betweenStages;
    std::string what;
    std::string stage;
    Fields fields;
    switch (own_.restore.stage) {
    case Stage::None: return;
    case Stage::StopServers:
        supervisor().stopAll(ProcessKind::ApiServer);
        stage = "stop-servers";
        what = "every API server stops";
        own_.restore.stage = Stage::StopStore;
        break;
    case Stage::StopStore:
        supervisor().stopAll(ProcessKind::Etcd);
        stage = "stop-store";
        what = "every etcd member stops";
        own_.restore.stage = Stage::Rebuild;
        break;
    case Stage::Rebuild:
        if (!anyMemberHasPower(w_)) break;
        rebuildMembers();
        stage = "rebuild";
        what = "every member gets the snapshot's data and a new cluster id";
        records.replacedAt = now();
        fields = workloadFields(records);
        fields.emplace_back(field::bump, own_.restore.bumpRevision);
        fields.emplace_back(field::revision, restoredContent().revision);
        if (own_.restore.bumpRevision != 0)
            what += "; revisions go on at " + std::to_string(restoredContent().revision);
        own_.restore.stage = Stage::StartStore;
        break;
    case Stage::StartStore:
        supervisor().startAll(ProcessKind::Etcd);
        stage = "start-store";
        what = "etcd starts";
        own_.restore.stage = Stage::StartServers;
        break;
    case Stage::StartServers:
        if (!storeLeads()) {
            pause = lookAgain;
            break;
        }
        fields = comparedWithSnapshot(); // before anybody can write
        own_.restore.done = costBetween(w_.storeRoot(), records.before);
        own_.restore.done.watches = own_.restore.watches;
        supervisor().startAll(ProcessKind::ApiServer);
        stage = "start-servers";
        what = "etcd has a leader: the API servers start";
        own_.restore.stage = Stage::RestartOthers;
        break;
    case Stage::RestartOthers:
        for (const ProcessKind kind :
             {ProcessKind::Scheduler, ProcessKind::ControllerManager, ProcessKind::Kubelet}) {
            if (!own_.restore.restartOthers) break;
            supervisor().stopAll(kind);
            supervisor().startAll(kind);
        }
        stage = "restart-others";
        what = (own_.restore.restartOthers
                    ? "scheduler, controller manager and kubelets start anew: "
                    : "scheduler, controller manager and kubelets go on as they were: ") +
               std::to_string(own_.restore.done.returning) + " objects are back, " +
               std::to_string(own_.restore.done.lost) + " are gone, " +
               std::to_string(own_.restore.done.orphaned) + " pods lost their record";
        fields = costFields(own_.restore.done);
        fields.emplace_back(field::restarted, own_.restore.restartOthers);
        own_.restore.stage = Stage::None;
        break;
    }
    if (!what.empty()) {
        fields.emplace_back(field::stage, stage);
        fields.emplace_back(field::number, own_.restore.snapshot);
        beat(plainBeat(own_.restore.stage == Stage::None ? BeatKind::RestoreDone
                                                         : BeatKind::RestoreStep,
                       "restore", {}, what, std::move(fields)));
    }
    if (own_.restore.stage != Stage::None) schedule(EventKind::RestoreStep, now() + pause);
}

} // namespace maqueta::cluster
