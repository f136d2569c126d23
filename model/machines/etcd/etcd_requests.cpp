#include "machines/etcd/etcd_requests.h"

#include "base/bytes/base64.h"
#include "base/sentence.h"
#include "machines/etcd/etcd_keys.h"
#include "machines/etcd/member_ids.h"
#include "machines/etcd/peer_urls.h"
#include "machines/etcd/snapshot_bytes.h"
#include "machines/parts.h"
#include "machines/static_pods/kubeadm_files.h"

namespace maqueta::cluster {
namespace {

using base::Json;
using store::ConfChangeType;
using store::MemberId;

constexpr std::int64_t etcdQuota = std::int64_t{2} << 30, etcdPage = 4096;
// A peer counts for a change of members once it was connected this long (HealthInterval).
constexpr sim::Duration etcdHealthInterval = sim::seconds(5);

Json etcdError(const char* code, const std::string& message) {
    return {{"code", code}, {"error", "etcdserver: " + message}};
}
Json etcdError(store::ErrorCode error) {
    return {{"code", "OutOfRange"}, {"error", store::errorText(error)}};
}
Json noAnswerYet() {
    return {{"wait", "context deadline exceeded"}};
}

// One request at one running member.
class MemberRequest final : public StepPart {
public:
    MemberRequest(Step& step, network::ProcessId self, const Json& request)
        : StepPart(step), self_(self), request_(request), call_(request.value("call", "")) {}

    Json answer(bool ofPerson) {
        Json result = request_.contains("pending") ? finish() : begin(ofPerson);
        const store::Member& newest = call_ == "get" && leader() ? *leader() : member();
        result["header"] = {{"cluster_id", member().clusterId()},
                            {"member_id", shown(member().id())},
                            {"revision", call_.starts_with("member") ? 0 : newest.revision()},
                            {"raft_term", member().term()}};
        return result;
    }

private:
    const store::Member& member() const { return w_.member(w_.process(self_)); }
    const store::ConfState& conf() const { return (leader() ? *leader() : member()).membership(); }
    std::uint64_t shown(MemberId id) const { return shownId(id, member().clusterId()); }
    bool hasStarted(MemberId id) const {
        return w_.memberProcess(id).valid() || !w_.reservedIds().contains(id);
    }

    bool reaches(network::ProcessId from, MemberId id, sim::Duration since = {}) const {
        const network::ProcessId to = w_.memberProcess(id);
        if (to == from || !to.valid()) return to.valid();
        const Process &a = w_.process(from), &b = w_.process(to);
        return w_.works(to) && w_.linked(a.machine, b.machine) &&
               w_.member(b).clusterId() == member().clusterId() &&
               now() - std::max(a.startedAt, b.startedAt) >= since;
    }

    // Null unless a majority would confirm it.
    const store::Member* leader() const {
        if (!reaches(self_, member().leader())) return nullptr;
        const network::ProcessId at = w_.memberProcess(member().leader());
        const store::Member& found = w_.member(w_.process(at));
        const auto& voters = found.membership().voters;
        const auto heard =
            std::ranges::count_if(voters, [&](MemberId id) { return reaches(at, id); });
        return found.leads() && heard > std::ssize(voters) / 2 ? &found : nullptr;
    }

    std::ptrdiff_t connectedVoters() const {
        return std::ranges::count_if(
            conf().voters, [&](MemberId id) { return reaches(self_, id, etcdHealthInterval); });
    }

    std::ptrdiff_t startedVoters(MemberId without = 0) const {
        return std::ranges::count_if(conf().voters,
                                     [&](MemberId id) { return id != without && hasStarted(id); });
    }

    Json begin(bool ofPerson) {
        if (call_ == "endpoint status") return status();
        if (call_ == "get" && request_["serializable"] == true) return range(member());
        if (base::isAmong(member().id(), conf().learners))
            return etcdError("Unavailable", "rpc not supported for learner");
        if (call_ == "defrag") return defragment();
        if (call_ == "snapshot save") return save(ofPerson);
        if (call_ == "member add") return add();
        if (call_ == "member remove") return remove();
        if (call_ == "member promote" && !member().knowsLeader())
            return etcdError("Unavailable", "no leader");
        if (!leader()) return noAnswerYet();
        if (call_ == "member list") return {{"members", members(conf())}};
        if (call_ == "member promote") return promote();
        if (call_ == "get") return range(*leader());
        if (call_ == "compaction") return compact();
        if (call_ == "endpoint health") return health();
        const Json raised = alarms();
        if (call_ == "alarm list" || raised.empty()) return {{"alarms", raised}};
        etcdOperator().disarmAt(self_);
        return pending(raised);
    }

    static Json pending(Json what) {
        Json wait = noAnswerYet();
        wait["pending"] = std::move(what);
        return wait;
    }

    Json finish() const {
        const Json& what = request_["pending"];
        // A full member raises its alarm again at once, so the alarms tell nothing here.
        if (call_ == "alarm disarm") return leader() ? Json{{"alarms", what}} : noAnswerYet();
        if (call_ == "compaction")
            return member().store().compactRevision() >= what.get<std::int64_t>() ? Json()
                                                                                  : noAnswerYet();
        const MemberId id = what;
        const bool done = call_ == "member promote"
                              ? base::isAmong(id, conf().voters)
                              : conf().contains(id) == (call_ == "member add");
        if (!done) return noAnswerYet();
        return {{"member", call_ == "member add" ? describe(id) : Json()},
                {"members", members(conf())}};
    }

    Json describe(MemberId id) const {
        Json one{{"ID", shown(id)},
                 {"name", ""},
                 {"peerURLs", Json::array({dataFolders().peerUrl(id)})},
                 {"clientURLs", Json::array()},
                 {"isLearner", base::isAmong(id, conf().learners)}};
        if (!hasStarted(id)) return one;
        const Machine& host = w_.machine(w_.machineOfMember(id));
        one["name"] = host.spec.name;
        one["clientURLs"].push_back(clientUrlOf(host));
        return one;
    }

    Json members(const store::ConfState& of) const {
        std::vector<MemberId> ids = membersOf(of);
        std::ranges::sort(ids, {}, [&](MemberId id) { return shown(id); });
        Json all;
        for (const MemberId id : ids) all.push_back(describe(id));
        return all;
    }

    // 0 when there is none.
    MemberId askedMember() const {
        for (const MemberId id : membersOf(conf()))
            if (shown(id) == request_["id"].get<std::uint64_t>()) return id;
        return 0;
    }

    Json change(ConfChangeType type, MemberId id) {
        etcdOperator().changeByHand(self_, type, id);
        return pending(id);
    }

    static Json tooFewStarted() {
        return etcdError("FailedPrecondition",
                         "re-configuration failed due to not enough started members");
    }

    // The checks and their order are those of etcdserver's mayAddMember and mayRemoveMember.
    Json add() {
        const std::string url = request_["peer"];
        const bool learner = request_["learner"];
        const auto voters = std::ssize(conf().voters);
        if (!learner && voters > 1 && startedVoters() <= (voters + 1) / 2) return tooFewStarted();
        if (connectedVoters() < voters) return etcdError("Unavailable", "unhealthy cluster");
        if (!leader()) return noAnswerYet();
        for (const MemberId id : membersOf(conf()))
            if (dataFolders().peerUrl(id) == url)
                return etcdError("FailedPrecondition", "Peer URLs already exists");
        if (learner && !conf().learners.empty())
            return etcdError("FailedPrecondition", "too many learner members in cluster");
        return change(learner ? ConfChangeType::AddLearnerNode : ConfChangeType::AddNode,
                      etcdOperator().reserveId(url));
    }

    Json remove() {
        const MemberId id = askedMember();
        if (!base::isAmong(id, conf().learners)) {
            const auto left = std::ssize(conf().voters) - (id == 0 ? 0 : 1);
            if (startedVoters(id) <= left / 2) return tooFewStarted();
            if (reaches(self_, id) && connectedVoters() - 1 <= left / 2)
                return etcdError("Unavailable", "unhealthy cluster");
        }
        if (!leader()) return noAnswerYet();
        return id == 0 ? etcdError("NotFound", "member not found")
                       : change(ConfChangeType::RemoveNode, id);
    }

    Json promote() {
        const MemberId id = askedMember();
        if (id == 0) return etcdError("NotFound", "member not found");
        if (!base::isAmong(id, conf().learners))
            return etcdError("FailedPrecondition", "can only promote a learner member");
        if (!leader()->isInSync(id))
            return etcdError("FailedPrecondition",
                             "can only promote a learner member which is in sync with leader");
        return change(ConfChangeType::AddNode, id);
    }

    Json alarms() const {
        Json all = Json::array();
        for (const auto& [id, raised] : member().store().state().alarms)
            all.push_back({{"memberID", shown(id)}, {"alarm", 1}});
        return all;
    }

    // The fault full-store stands for a history that fills the quota, until it is compacted.
    std::int64_t bytesInUse() const {
        const store::Mvcc& data = member().store();
        const Machine& host = w_.hostOf(self_);
        if (host.storeFull && data.compactRevision() < host.storeFullAt) return etcdQuota;
        std::size_t bytes = data.bytes();
        for (std::int64_t r = data.firstChange(); r <= data.revision(); ++r)
            for (const store::Change& each : data.changes(r))
                if (each.previous.value) bytes += each.key.size() + each.previous.value->bytes();
        constexpr std::int64_t pagesWhenEmpty = 5;
        return (static_cast<std::int64_t>(bytes) / etcdPage + pagesWhenEmpty) * etcdPage;
    }

    std::int64_t measureFile() {
        std::int64_t& size = dataFolders().fileBytes(self_);
        if (w_.hostOf(self_).storeFull) return etcdQuota;
        return size = std::max(size, bytesInUse());
    }

    Json status() {
        Json errors = Json::array();
        if (!member().knowsLeader()) errors.push_back(store::errorText(store::ErrorCode::NoLeader));
        for (const Json& alarm : alarms())
            errors.push_back("memberID:" + alarm["memberID"].dump() + " alarm:NOSPACE ");
        const std::string_view version = w_.configuration().version().release().etcd;
        Json status{{"version", version},
                    {"dbSize", measureFile()},
                    {"dbSizeInUse", bytesInUse()},
                    {"leader", shown(member().leader())},
                    {"raftIndex", member().commitIndex()},
                    {"raftTerm", member().term()},
                    {"raftAppliedIndex", member().appliedIndex()},
                    {"errors", errors},
                    {"isLearner", base::isAmong(member().id(), conf().learners)}};
        // etcd's default for --quota-backend-bytes.
        if (!images::etcd::isBefore36(version)) status["dbSizeQuota"] = std::int64_t{2} << 30;
        return status;
    }

    Json health() const {
        const sim::Duration took = std::max(member().commitLatency(), sim::milliseconds(1));
        Json result{{"took", std::to_string(took.seconds() * 1000) + "ms"}};
        if (const Json raised = alarms(); !raised.empty())
            result["error"] = "Active Alarm(s): " +
                              base::joined(raised, "", [](const Json&) { return "NOSPACE "; });
        return result;
    }

    Json range(const store::Member& from) const {
        if (request_.value("key", "").empty() && request_.value("end", "").empty() &&
            request_["prefix"] == false)
            return etcdError("InvalidArgument", "key is not provided");
        const store::ResponseRef all =
            from.store().range({.key = "/", .end = "0", .revision = request_["rev"]});
        return all->error == store::ErrorCode::None ? keysIn(all->root.table, request_)
                                                    : etcdError(all->error);
    }

    Json compact() {
        const std::int64_t revision = request_["rev"];
        if (revision <= leader()->store().compactRevision())
            return etcdError(store::ErrorCode::Compacted);
        if (revision > leader()->revision()) return etcdError(store::ErrorCode::FutureRevision);
        measureFile();
        const auto request = base::makeRef<store::Request>();
        request->body = store::CompactRequest{revision};
        MemberOutbox out(step_, self_);
        supervisor().member(self_).submit(request, out);
        supervisor().afterMember(self_);
        return pending(revision);
    }

    Json defragment() {
        dataFolders().fileBytes(self_) = 0;
        if (w_.hostOf(self_).storeFull && bytesInUse() < etcdQuota) {
            supervisor().freeStore(self_);
            reporter().maintenance(
                w_.process(self_).machine,
                {MAQUETA_TEXT("Interventions",
                              "the etcd of {machine} has room, but alarms stay until disarmed")});
        }
        return {};
    }

    // A program's snapshots stay off the list, which a CronJob would fill.
    Json save(bool ofPerson) {
        constexpr std::size_t mostListed = 100;
        if (std::cmp_greater(member().store().bytes(), shell::limits::treeBytes))
            return {{"unknown", "snapshot files above 16 MiB"}};
        const std::string machine = w_.hostOf(self_).spec.name;
        if (ofPerson && w_.shelf().size() < mostListed) (void)etcdOperator().saveSnapshot(machine);
        return {{"bytes",
                 base::encodeBase64(packSnapshot(
                     {.machine = machine, .taken = now(), .content = member().saveSnapshot()}))}};
    }

    network::ProcessId self_;
    const Json& request_;
    std::string call_;
};

// Empty when a restore names the member's own URL in both of its flags.
std::string mismatchOfPeers(const Machines& w, const Json& restore) {
    const std::string own = restore["log"]["peer"], advertised = restore["advertised"];
    const std::string listed = resolvedUrl(w, own), wanted = resolvedUrl(w, advertised);
    if (listed == wanted) return {};

    return "--initial-cluster has " + restore.value("name", "") + '=' + own +
           " but missing from --initial-advertise-peer-urls=" + advertised + " (resolved urls: \"" +
           wanted + "\" != \"" + listed + "\")";
}

Json inspectSnapshot(Step& step, network::MachineId machine, const Json& request) {
    const std::string bytes = base::decodeBase64(request.value("bytes", "")).value_or("");
    if (bytes == databaseInUse) return {{"unknown", "copies of a database in use"}};
    const bool restores = request.contains("folder");
    const std::string mismatch = restores ? mismatchOfPeers(step.machines(), request) : "";
    if (!mismatch.empty()) return {{"error", mismatch}};

    const auto snapshot = unpackSnapshot(bytes, {});
    if (!snapshot || (snapshot->machine == fromDataFolder && request.value("checksHash", false)))
        return {{"error", restores ? "snapshot missing hash but --skip-hash-check=false"
                                   : "invalid database"}};
    const store::Snapshot& content = snapshot->content;
    if (restores)
        step.reporter().maintenance(
            machine,
            {MAQUETA_TEXT("Interventions", "a snapshot is unpacked into {folder} on {machine}"),
             {{"folder", base::excerpt(request.value("folder", ""))}}});
    Json status{{"hash", static_cast<std::uint32_t>(content.hash)},
                {"revision", content.revision},
                {"totalKey", content.keys},
                {"totalSize", bytes.size()}};
    if (restores && base::split(request["log"].value("cluster", ""), ',').size() <
                        step.machines().electorate().conf.voters.size())
        status["warning"] = mayFormSeparateClusters().text();
    return status;
}

network::MachineId machineCalled(const Machines& w, std::string_view host,
                                 const EtcdCaller& caller) {
    if (host == "127.0.0.1" || host == "localhost")
        return caller.hostNetwork ? caller.machine : network::MachineId();
    for (std::uint32_t i = 0; i < w.machineCount(); ++i)
        if (w.machine({i}).ip.text() == host) return {i};
    return w.findMachine(host);
}

} // namespace

Json answerEtcdRequest(Step& step, const EtcdCaller& caller, const Json& request) {
    if (request.contains("bytes")) return inspectSnapshot(step, caller.machine, request);
    const Machines& w = step.machines();
    Json silence = noAnswerYet();
    for (std::string address : request["endpoints"].get<std::vector<std::string>>()) {
        if (const std::size_t at = address.find("://"); at != address.npos)
            address.erase(0, at + 3);
        const auto [host, port] = base::cut(address, ':');
        const network::MachineId machine = machineCalled(w, base::trimmed(host, "[]"), caller);
        if (!machine.valid()) return {{"unknown", "an etcd at " + address}};
        if (machine != caller.machine && !w.linked(caller.machine, machine)) continue;
        const network::ProcessId id = w.findProcess(machine, ProcessKind::Etcd);
        if (w.machine(machine).spec.role == Role::Client)
            return {
                {"error",
                 "no etcd runs on this computer\n[model] " +
                     base::fill(MAQUETA_TEXT("Remarks", "Go to its machine first: ssh {machine}"),
                                {{"machine",
                                  w.hostOf(w.processesOf(ProcessKind::Etcd).front()).spec.name}})}};
        if (!id.valid() || !w.process(id).running ||
            base::trimmed(port, "/") != std::to_string(w.portsOf(id).listens))
            silence["wait"] = "transport: Error while dialing: dial tcp " + address +
                              ": connect: connection refused";
        else if (!w.process(id).paused)
            return MemberRequest(step, id, request).answer(caller.isPerson);
    }
    return silence;
}

} // namespace maqueta::cluster
