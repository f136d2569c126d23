#include "machines/etcd/data_folders.h"

#include "api/codec/parts.h"
#include "base/sentence.h"
#include "machines/etcd/member_ids.h"
#include "machines/etcd/peer_urls.h"
#include "machines/etcd/snapshot_bytes.h"
#include "machines/parts.h"
#include "machines/static_pods/kubeadm_files.h"
#include "machines/static_pods/manifests.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"

namespace maqueta::cluster {
namespace {

using images::etcd::databaseFile;
using images::etcd::logFile;

constexpr const char* removedForGood = "the member has been permanently removed from the cluster";

base::Json planIn(const std::string& log) {
    const auto json = base::parseJson(log, {});
    return json ? *json : base::Json();
}

std::string alreadyBootstrapped(const Machines& w, network::ProcessId member) {
    return "member " + images::etcd::idText(shownId(w.hostOf(member).raftId, w.etcdClusterId())) +
           " has already been bootstrapped";
}

// The one at `usualPath` comes first. Without it, the first is where that folder was moved.
std::vector<std::string> foldersWith(const std::string& id, const shell::Tree& files,
                                     const std::string& usualPath = {}) {
    std::vector<std::string> folders;
    for (const auto& [path, file] : files.files())
        if (!id.empty() && path.view().ends_with(logFile) &&
            api::codec::textAt(planIn(file.content.read()), "id") == id)
            folders.push_back(base::replaced(path, logFile, ""));

    const auto usual = std::ranges::find(folders, shell::absolutePath("/", usualPath));
    if (usual != folders.end()) std::iter_swap(folders.begin(), usual);
    return folders;
}

bool isClosed(const DataFolder& folder) {
    return base::findBy(folder.copies, &DataFolder::Copy::id, folder.id) != nullptr;
}

} // namespace

void leaveOutPresentData(const DataFolder& folder, shell::Tree& files) {
    if (!isClosed(folder)) return;

    const std::vector<std::string> folders = foldersWith(folder.id, files, folder.path);
    if (!folders.empty()) node::putFile(files, folders.front() + databaseFile, databaseInUse);
}

// Empty when the folder lies inside the container, and so is new at each start.
std::string DataFolders::pathOf(network::ProcessId member) const {
    const Manifest* manifest = staticPods().manifestOf(member);
    return manifest ? dataFolderOf(*manifest->pod) : "/var/lib/etcd";
}

std::string DataFolders::peerUrl(store::MemberId id) const {
    if (const std::string* url = w_.reservedIds().find(id)) return *url;
    return peerUrlOf(w_.machine(w_.machineOfMember(id)));
}

std::string DataFolders::newId(network::ProcessId member) {
    const DataFolder& folder = of(member);
    const std::string latest = folder.id + (folder.copies.empty() ? "" : folder.copies.back().id);
    return hexText(base::mix(base::mix(w_.nextSeq(), member.value), base::hashBytes(latest)));
}

void DataFolders::markInUse(network::ProcessId member) {
    const std::string path = pathOf(member), id = newId(member);
    of(member).id = id;
    of(member).path = path;
    of(member).fileBytes = 0;
    if (path.empty()) return;
    shell::Tree& files = sandboxes().files(w_.process(member).machine);
    node::putFile(files, path + databaseFile, databaseInUse);
    node::putFile(files, path + logFile, base::jsonText({{"id", id}}));
}

void DataFolders::warnOfSplit(network::ProcessId member) {
    const std::uint64_t own = w_.clusterOf(member);
    for (const network::ProcessId other : w_.processesOf(ProcessKind::Etcd)) {
        if (own == 0 || !w_.process(other).running ||
            base::isAmong(w_.clusterOf(other), std::array{own, std::uint64_t{0}}))
            continue;
        const base::Sentence warning{
            MAQUETA_TEXT("Interventions", "etcd is split: {machine} and {other} have different "
                                          "data, and form separate clusters"),
            {{"machine", w_.hostOf(member).spec.name}, {"other", w_.hostOf(other).spec.name}}};
        reporter().maintenance(w_.process(member).machine, warning);
        return sandboxes().warnInTerminals(warning);
    }
}

void DataFolders::tellOfOtherData(network::ProcessId member) {
    const std::optional<store::Root> before = std::exchange(of(member).replaced, std::nullopt);
    if (before && w_.process(member).running) etcdOperator().noticeRestoreByHand(member, *before);
}

bool DataFolders::wasReplacedSince(const shell::Volumes& before, network::ProcessId member) {
    if (!member.valid() || !w_.process(member).running) return false;
    const auto idIn = [&](const shell::Volumes& volumes) {
        const shell::Tree* tree =
            volumes.find(node::machineVolumeName(w_.hostOf(member).spec.name));
        const shell::File* log = tree ? tree->find(pathOf(member) + logFile) : nullptr;
        return log ? api::codec::textAt(planIn(log->content.read()), "id").str() : "";
    };
    const std::string id = idIn(w_.volumes());
    return !id.empty() && id != idIn(before) && id != of(member).id;
}

void DataFolders::erase(network::ProcessId member) {
    shell::Tree& files = sandboxes().files(w_.process(member).machine);
    const shell::Tree before = files;
    const std::string folder = pathOf(member) + "/member";
    for (const auto& [path, file] : before.files())
        if (shell::isWithin(path, folder)) files.erase(path);
    of(member).id = newId(member);
}

bool DataFolders::isRemoved(network::ProcessId member) const {
    const Machine& host = w_.hostOf(member);
    return w_.isManagedByHand(host.raftId) && !w_.isApart(member) &&
           !w_.electorate().conf.contains(host.raftId);
}

std::string DataFolders::open(network::ProcessId member) {
    const network::MachineId machine = w_.process(member).machine;
    const std::string path = pathOf(member);
    const auto read = [&](const char* file) {
        return readMachineFile(w_, machine, shell::absolutePath("/", path + file)).value_or("");
    };
    const base::Json plan = planIn(path.empty() ? "" : read(logFile));
    const std::string id = api::codec::textAt(plan, "id").str();
    if (id.empty()) return openEmpty(member);

    const std::string database = read(databaseFile);
    const bool isPresentData =
        of(member).id.empty() ? database == databaseInUse : id == of(member).id;
    if (!isPresentData) return openOther(member, plan, database);
    if (w_.machine(machine).diskLost) return alreadyBootstrapped(w_, member);
    if (isRemoved(member)) return removedForGood;

    const std::int64_t size = fileBytes(member);
    markInUse(member);
    fileBytes(member) = size;
    return {};
}

std::string DataFolders::openOther(network::ProcessId member, const base::Json& plan,
                                   const std::string& database) {
    const std::string id = api::codec::textAt(plan, "id").str();
    if (const auto* copy = base::findBy(of(member).copies, &DataFolder::Copy::id, id)) {
        if (copy->disk.memberId != w_.hostOf(member).raftId) return removedForGood;
        use(member, copy->disk);
        return isRemoved(member) ? removedForGood : "";
    }

    if (database == databaseInUse)
        return "[model] " MAQUETA_TEXT("Remarks",
                                       "this copy of the data folder has no data. Stop etcd before "
                                       "you pack its folder, or use etcdctl snapshot save");

    auto snapshot = unpackSnapshot(database, {});
    return snapshot ? found(member, plan, std::move(snapshot->content))
                    : "failed to open database: invalid database";
}

// Only a member without data reads the flags --initial-*.
std::string DataFolders::openEmpty(network::ProcessId member) {
    const Machine& host = w_.hostOf(member);
    const std::string url = peerUrlOf(host);
    const Manifest* manifest = staticPods().manifestOf(member);
    const auto flag = [&](const char* name) {
        return manifest ? flagOf(*manifest->pod, name) : "";
    };
    const std::string peers = flag("--initial-cluster");
    const std::size_t count = base::split(peers, ',').size();
    const std::vector<store::MemberId> members = membersOf(w_.electorate().conf);
    const bool known = base::isAmong(host.raftId, members);
    // An action that replaces the member gives it new data only after the old one has left.
    if (host.diskLost && (known || !w_.isManagedByHand(host.raftId)))
        return alreadyBootstrapped(w_, member);
    if (manifest && flag("--initial-cluster-state") != "existing") {
        if (count > 1 && w_.etcdLeader().valid()) return alreadyBootstrapped(w_, member);
        return found(
            member, {{"cluster", peers}, {"peer", url}, {"token", flag("--initial-cluster-token")}},
            store::snapshotOf(store::Mvcc()));
    }
    if (known) return alreadyBootstrapped(w_, member);
    const auto added = std::ranges::find_if(
        members, [&](store::MemberId id) { return resolvedUrl(w_, peerUrl(id)) == url; });
    if (added == members.end() || (manifest && count != members.size()))
        return "error validating peerURLs: member count is unequal";
    close(member);
    supervisor().setMemberId(member, *added);
    supervisor().setDisk(member, {});
    markInUse(member);
    return {};
}

// Begins a new cluster. Members that were given the same plan find each other.
std::string DataFolders::found(network::ProcessId member, const base::Json& plan,
                               store::Snapshot content) {
    const base::Text cluster = api::codec::textAt(plan, "cluster");
    std::set<std::string> urls;
    for (const std::string_view peer : base::split(cluster, ','))
        urls.emplace(resolvedUrl(w_, base::cut(peer, '=').second));
    const std::string own = peerUrlOf(w_.hostOf(member));
    if (urls.size() == 1)
        urls = {own}; // Nobody dials the only member.
    else if (resolvedUrl(w_, api::codec::textAt(plan, "peer")) != own || !urls.contains(own))
        return "[model] " +
               base::fill(
                   MAQUETA_TEXT(
                       "Remarks",
                       "this data is that of another member. The peer URL of this one is {url}"),
                   {{"url", own}});
    if (urls.size() > mostMembers)
        return "[model] " MAQUETA_TEXT("Remarks", "a cluster has at most 16 members");
    std::vector<store::MemberId> voters;
    for (const std::string& url : urls) {
        const network::ProcessId there = etcdOperator().memberAt(url);
        voters.push_back(there.valid() ? w_.hostOf(there).raftId : etcdOperator().reserveId(url));
    }
    content.revision += std::clamp<std::int64_t>(api::codec::numberAt(plan, "bump"), 0,
                                                 store::latestRevision - content.revision);
    content.root.revision = content.revision;
    const std::uint64_t clusterId =
        base::hashBytes(base::joined(urls, ",") + api::codec::textAt(plan, "token"));
    of(member).founded = clusterId;
    of(member).foundedAt = content.revision;
    use(member, store::freshFromSnapshot(content, w_.hostOf(member).raftId, clusterId, voters));
    return {};
}

// Returns the id of the copy. A save point holds only files, so the folders get the records, too.
std::string DataFolders::write(network::ProcessId member, const store::Disk& disk,
                               std::span<const std::string> folders) {
    std::string id = newId(member);
    const std::string cluster = base::joined(
        disk.conf.voters, ",", [&](store::MemberId voter) { return '=' + peerUrl(voter); });
    const std::string log =
        base::jsonText({{"id", id}, {"cluster", cluster}, {"peer", peerUrl(disk.memberId)}});

    shell::Tree& files = sandboxes().files(w_.process(member).machine);
    for (const std::string& folder : folders) {
        node::putFile(files, folder + logFile, log);
        if (std::cmp_less(disk.store.bytes(), (files.capacity() - files.bytes()) / 4))
            node::putFile(files, folder + databaseFile,
                          packSnapshot({.machine = std::string(fromDataFolder),
                                        .taken = now(),
                                        .content = store::snapshotOf(disk)}));
    }

    forgetOldCopy(member);
    of(member).copies.push_back({id, disk});
    return id;
}

// A crash loop makes copies without end. The latest stay, because an archive may hold their
// folders.
void DataFolders::forgetOldCopy(network::ProcessId member) {
    constexpr std::ptrdiff_t alwaysKept = 8;
    std::vector<DataFolder::Copy>& copies = of(member).copies;
    if (std::ssize(copies) <= alwaysKept) return;

    const shell::Tree& files = sandboxes().files(w_.process(member).machine);
    const auto latest = copies.end() - alwaysKept;
    const auto unused = std::find_if(copies.begin(), latest, [&](const DataFolder::Copy& copy) {
        return foldersWith(copy.id, files).empty();
    });
    if (unused != latest) copies.erase(unused);
}

void DataFolders::close(network::ProcessId member) {
    const store::Disk& disk = w_.restingDisk(w_.process(member));
    if (disk.memberId == 0 || isClosed(of(member))) return;

    const auto folders = foldersWith(of(member).id, sandboxes().files(w_.process(member).machine));
    of(member).id = write(member, disk, folders);
}

void DataFolders::fillCopies(network::ProcessId member) {
    if (!member.valid() || !w_.process(member).running) return;

    const Process& process = w_.process(member);
    const auto folders =
        foldersWith(of(member).id, sandboxes().files(process.machine), of(member).path);
    if (folders.size() > 1)
        write(member, w_.member(process).disk().afterCrash(), std::span(folders).subspan(1));
}

void DataFolders::use(network::ProcessId member, store::Disk disk) {
    const network::MachineId machine = w_.process(member).machine;
    base::SentenceFields facts{{"revision", std::to_string(disk.store.revision())}};
    if (disk.root().table.empty()) {
        facts.emplace_back(field::keys.name, "0");
        facts.emplace_back(field::why.name, pathOf(member).empty() ? "no-volume" : "no-data");
        sandboxes().warnInTerminals(
            {MAQUETA_TEXT("Interventions",
                          "the etcd of {machine} has no data, and begins an empty cluster"),
             {{"machine", w_.hostOf(member).spec.name}}});
    }
    reporter().maintenance(
        machine,
        {disk.root().table.empty()
             ? MAQUETA_TEXT("Interventions",
                            "the etcd of {machine} has no data, and begins an empty cluster")
             : MAQUETA_TEXT("Interventions",
                            "the etcd of {machine} starts from other data, at revision {revision}"),
         std::move(facts)});

    of(member).replaced = w_.storeRoot();
    close(member);
    supervisor().setDisk(member, std::move(disk));
    markInUse(member);
    etcdOperator().chooseCluster();
    for (const ProcessKind kind : {ProcessKind::ApiServer, ProcessKind::Scheduler,
                                   ProcessKind::ControllerManager, ProcessKind::Kubelet})
        for (const network::ProcessId id : w_.processesOf(kind))
            if (w_.process(id).running &&
                (kind == ProcessKind::Kubelet || w_.process(id).machine == machine ||
                 w_.etcdRole() == Role::Etcd))
                supervisor().restart(id);
}

} // namespace maqueta::cluster
