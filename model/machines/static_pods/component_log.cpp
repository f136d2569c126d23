#include "machines/static_pods/component_log.h"

#include "base/overloaded.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "machines/etcd/member_ids.h"
#include "machines/parts.h"
#include "machines/static_pods/manifests.h"

namespace maqueta::cluster {

std::string refusalOf(const Ports& client) {
    return "Get " + base::jsonText(client.server) + ": dial tcp " +
           base::replaced(client.server, "https://", "") + ": connect: connection refused";
}

void ComponentLog::klog(char level, std::string_view source, const std::string& message) {
    const std::string at = images::etcd::logTime(localNow(self_));
    staticPods().print(self_, level + at.substr(5, 2) + at.substr(8, 2) + ' ' + at.substr(11, 15) +
                                  "       1 " + std::string(source) + "] " + message + '\n');
}

void ComponentLog::etcdLog(std::string_view level, const std::string& message,
                           const images::etcd::LogFields& fields) {
    staticPods().print(self_, images::etcd::logLine(localNow(self_), level, message, fields));
}

std::string ComponentLog::idOf(store::MemberId member) const {
    return images::etcd::idText(shownId(member, w_.member(w_.process(self_)).clusterId()));
}

void ComponentLog::lastWords(const std::string& error) {
    if (w_.process(self_).kind == ProcessKind::Etcd)
        return etcdLog("fatal", "etcd cannot go on", {{"error", error}});
    klog('E', "run.go:72", "\"command failed\" err=" + base::jsonText(error));
}

void ComponentLog::started() {
    const Process& p = w_.process(self_);
    const api::Release& release = w_.configuration().version().release();
    if (p.kind == ProcessKind::Etcd)
        return etcdLog("info", "starting etcd server",
                       {{"etcd-version", release.etcd},
                        {"name", w_.hostOf(self_).spec.name},
                        {"data-dir", flagOf(*staticPods().manifestOf(self_)->pod, "--data-dir")},
                        {"local-member-id", idOf(w_.hostOf(self_).raftId)},
                        {"cluster-id", images::etcd::idText(w_.member(p).clusterId())},
                        {"current-rev", w_.member(p).revision()}});
    if (p.kind == ProcessKind::ApiServer) {
        klog('I', "server.go:143", "Version: " + std::string(release.kubernetes));
        return klog('I', "secure_serving.go:213",
                    "Serving securely on [::]:" + std::to_string(w_.portsOf(self_).listens));
    }
    const bool schedules = p.kind == ProcessKind::Scheduler;
    klog('I', schedules ? "server.go:166" : "controllermanager.go:185",
         base::jsonText(schedules ? "Starting Kubernetes Scheduler" : "Starting") +
             " version=" + base::jsonText(release.kubernetes));
    klog('I', "secure_serving.go:213",
         std::string("Serving securely on 127.0.0.1:") + (schedules ? "10259" : "10257"));
    klog('I', "leaderelection.go:257",
         "attempting to acquire leader lease kube-system/" + std::string(text(p.kind)) + "...");
}

void ComponentLog::onBeat(const Beat& beat) {
    if (!staticPods().manifestOf(self_)) return;
    const auto reason = [&] { return std::string(beat.get(field::reason)); };
    switch (beat.kind) {
    case BeatKind::ProcessStarted:
        started();
        if (!w_.portsOf(self_).server.empty() && w_.hasWrongPort(self_))
            klog('E', "leaderelection.go:436",
                 "error retrieving resource lock: " + refusalOf(w_.portsOf(self_)));
        return;
    case BeatKind::LeaseTaken:
        return klog('I', "leaderelection.go:271",
                    "successfully acquired lease kube-system/" + beat.part);
    case BeatKind::LeaseLost:
        klog('I', "leaderelection.go:297",
             "failed to renew lease kube-system/" + beat.part + ": " + reason());
        return w_.process(self_).kind == ProcessKind::Scheduler
                   ? klog('E', "server.go:337", "\"Leaderelection lost\"")
                   : klog('E', "controllermanager.go:347", "\"leaderelection lost\"");
    case BeatKind::ServerReady: return klog('I', "cache.go:39", "Caches are synced");
    case BeatKind::ServerNotReady:
        return klog('W', "healthz.go:280",
                    "readyz check failed: [-]" +
                        std::string(reason().starts_with("etcd") ? "" : "etcd failed: ") +
                        reason());
    case BeatKind::ProcessCrashed:
        if (reason().empty())
            return staticPods().print(
                self_,
                beat.get(field::again)
                    ? base::remark(MAQUETA_TEXT(
                          "Remarks",
                          "panic: the fault crash-loop ends this process after each start."))
                    : base::remark(MAQUETA_TEXT("Remarks", "This process was made to crash.")));
        return lastWords(reason());
    default: break;
    }
}

void ComponentLog::onClusterMismatch(network::ProcessId peer) {
    // Heartbeats come ten times a second, and would push all else out of the log.
    if (now().ns % sim::seconds(5).ns >= w_.configuration().etcd.heartbeat.ns) return;
    const auto clusterOf = [&](network::ProcessId id) {
        return images::etcd::idText(w_.member(w_.process(id)).clusterId());
    };
    for (const network::ProcessId end : {self_, peer})
        ComponentLog(step_, end)
            .etcdLog("warn",
                     end == self_
                         ? "request cluster ID mismatch"
                         : "request sent was ignored by remote peer due to cluster ID mismatch",
                     {{"local-member-cluster-id", clusterOf(end)},
                      {"remote-peer-cluster-id", clusterOf(end == self_ ? peer : self_)}});
}

std::string ComponentLog::leaderChangeText(const store::LeaderChanged& change) const {
    if (change.leader == 0) return "lost leader " + idOf(change.before);
    if (change.before == 0) return "elected leader " + idOf(change.leader);
    return "changed leader from " + idOf(change.before) + " to " + idOf(change.leader);
}

void ComponentLog::logMembership(const store::MembershipChanged& change) {
    for (const store::MemberId id : membersOf(change.conf))
        if (!change.before.contains(id))
            etcdLog("info", "added member", {{"added-peer-id", idOf(id)}});
    for (const store::MemberId id : membersOf(change.before))
        if (!change.conf.contains(id))
            etcdLog("info", "removed member", {{"removed-remote-peer-id", idOf(id)}});
}

void ComponentLog::onNote(const store::Note& note) {
    const auto raft = [&](const std::string& what, store::Term term, const char* opening = "") {
        etcdLog("info", opening + idOf(w_.hostOf(self_).raftId) + ' ' + what + " at term " +
                            std::to_string(term));
    };

    std::visit(
        base::Overloaded{
            [&](const store::BecameFollower& n) { raft("became follower", n.term); },
            [&](const store::BecamePreCandidate& n) {
                raft("is starting a new election", n.term);
                raft("became pre-candidate", n.term);
            },
            [&](const store::BecameCandidate& n) { raft("became candidate", n.term); },
            [&](const store::BecameLeader& n) { raft("became leader", n.term); },
            [&](const store::LeaderChanged& n) {
                raft(leaderChangeText(n), n.term, "raft.node: ");
            },
            [&](const store::Voted& n) {
                if (n.refusal == store::VoteRefusal::None)
                    raft((n.pre ? "cast MsgPreVote for " : "cast MsgVote for ") + idOf(n.candidate),
                         n.term);
            },
            [&](const store::QuorumLost&) {
                etcdLog("warn", idOf(w_.hostOf(self_).raftId) +
                                    " stepped down to follower since quorum is not active");
            },

            [&](const store::SnapshotInstalled& n) {
                etcdLog("info", "applied snapshot", {{"incoming-leader-snapshot-index", n.index}});
            },
            [&](const store::HistoryCompacted& n) {
                etcdLog("info", "finished scheduled compaction",
                        {{"compact-revision", n.revision}});
            },
            [&](const store::AlarmChanged& n) {
                etcdLog("warn", n.raised ? "alarm raised" : "alarm disarmed",
                        {{"alarm", "NOSPACE"}, {"from", idOf(n.member)}});
            },
            [&](const store::MembershipChanged& n) { logMembership(n); }, [](const auto&) {}},
        note);
}

} // namespace maqueta::cluster
