// Beats as such, and those that the notes of etcd and of the person become.
#include "api/codec/codec.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/treatment.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "machines/parts.h"

#include <algorithm>
#include <utility>

namespace maqueta::cluster {
namespace {

std::string memberName(const Machines& w, std::uint64_t raftId) {
    const network::MachineId machine = w.machineOfMember(raftId);
    return machine.value < w.machineCount() ? w.machine(machine).spec.name
                                            : *w.reservedIds().find(raftId);
}

// What a change of the membership did, in one word, and to whom.
struct MemberChange {
    const char* what = "";
    store::MemberId member = 0;
};
MemberChange changeBetween(const store::ConfState& before, const store::ConfState& after) {
    for (const store::MemberId id : after.voters)
        if (!base::isAmong(id, before.voters)) return {"voter", id};
    for (const store::MemberId id : after.learners)
        if (!base::isAmong(id, before.learners)) return {"learner", id};
    for (const auto* list : {&before.voters, &before.learners})
        for (const store::MemberId id : *list)
            if (!base::isAmong(id, after.voters) && !base::isAmong(id, after.learners))
                return {"removed", id};
    return {};
}

// A member that comes back follows a leader that was elected before; one that took part in the
// election follows it at once.
constexpr sim::Duration electionNews = sim::seconds(1);

std::size_t entriesToOverwrite(const store::RaftLog& log, const store::RaftLog& ofLeader) {
    std::size_t count = 0;
    for (store::Index i = std::max(log.committed() + 1, ofLeader.firstIndex());
         i <= log.lastIndex(); ++i)
        count += !ofLeader.matchTerm(i, log.at(i)->term);
    return count;
}

// The voting members, as the leader knows them: how many there are, and how many must agree.
Fields quorumFields(const Machines& w) {
    std::size_t members = 0;
    std::uint64_t term = 0;
    for (const network::ProcessId id : w.processesOf(ProcessKind::Etcd)) {
        const Process& p = w.process(id);
        if (!p.running) continue;
        const store::Member& m = w.member(p);
        if (!m.leads() || m.term() < term) continue;
        term = m.term();
        members = m.membership().voters.size();
    }
    if (members == 0) return {};
    return {{field::members, members}, {field::quorum, members / 2 + 1}};
}

} // namespace

namespace {

// Of what the cluster runs for itself nobody is told: its pods start with every cluster, and would
// stand between people and their own. A write is judged where its object is at hand.
bool isOfSystem(const Beat& b, const Machines& w, const BecauseMemory& told) {
    const auto [kind, place] = base::cut(b.object, ' ');
    const auto [ns, name] = base::cut(place, '/');
    const bool asked = b.part == "kubectl" || b.field(field::leg.name);
    if (ns != api::names::systemNamespace || asked || b.field(field::name.name)) return false;
    const api::ClusterView view = w.storeRoot();
    const api::Object* object = view.get(api::info(kind).kind, ns, name);
    return object ? api::isSystemObject(*object) : !told.knows(b.object);
}

// Real controllers renew Leases and write Events as the cluster's own parts do, and nobody is told
// of theirs. kubectl is a person, so only its changes of a Lease go untold: a loop may make them.
bool isBookkeeping(api::Kind kind, std::string_view client, bool changes) {
    return client == "kubectl" ? kind == api::Kind::Lease && changes
                               : kind == api::Kind::Lease || kind == api::Kind::Event;
}
bool isBookkeeping(const Beat& b) {
    const std::string* client = b.kind == BeatKind::Acted ? b.field("client") : nullptr;
    const std::string* object = client ? b.field("object") : nullptr;
    return object && isBookkeeping(api::findKindByWord(object->substr(0, object->find(' '))),
                                   *client, effectOf(b) == ActEffect::ClientUpdates);
}
// A refusal is told. A conflict is not: the client reads the object again, and goes on.
bool isBookkeeping(const KubectlRequestEnd& end) {
    const std::string_view title = end.title.view(); // "lease.coordination.k8s.io/name"
    return end.answer && (end.ok || end.code == 409) &&
           isBookkeeping(api::findKindByWord(title.substr(0, title.find_first_of("./"))),
                         end.client.view(), end.verb == "configured");
}

} // namespace

RecordSeq Step::beat(Beat b) {
    if (w_.resuming() || isOfSystem(b, w_, because()) || isBookkeeping(b)) return cause_;
    b.seq = queue().takeSeq();
    b.at = now();
    b.cause = cause_;
    because().link(b);
    fingerprint().add(b.seq);
    fingerprint().add(static_cast<std::uint64_t>(b.at.ns));
    fingerprint().add(static_cast<std::uint64_t>(b.kind) << 32 | b.process.value);
    fingerprint().add(b.part);
    fingerprint().add(b.object);
    fingerprint().add(b.text);
    observer_.onBeat(b);
    if (b.process.valid()) ComponentLog(*this, b.process).onBeat(b);
    return b.seq;
}

Beat Reporter::partBeat(network::ProcessId self, BeatKind kind, std::string part,
                        std::string object, std::string what, Fields fields) const {
    fields.emplace(fields.begin(), field::machine, w_.hostOf(self).spec.name);
    Beat b =
        plainBeat(kind, std::move(part), std::move(object), std::move(what), std::move(fields));
    b.process = self;
    b.machine = w_.process(self).machine;
    return b;
}

void Reporter::addWay(Beat& b, network::ProcessId process) const {
    const auto serverOf = [&](network::ProcessId client) {
        const network::End server = w_.connectionOf(w_.process(client)).server;
        return server.valid() ? server.process() : network::ProcessId{};
    };
    if (w_.process(process).kind != ProcessKind::ApiServer) {
        process = serverOf(process);
        if (!process.valid()) return;
        b.fields.emplace_back(field::via, w_.hostOf(process).spec.name);
    }
    if (w_.etcdRole() != Role::Etcd) return;
    if (const network::ProcessId member = serverOf(process); member.valid())
        b.fields.emplace_back(field::store, w_.hostOf(member).spec.name);
}

void Reporter::maintenance(network::MachineId machine, base::Sentence what, const Fields& facts) {
    Beat b;
    b.kind = BeatKind::Maintenance;
    b.machine = machine;
    b.part = w_.machine(machine).spec.name;
    what.fields.emplace_back("machine", b.part);
    b.setSentence(what);
    b.fields.insert(b.fields.end(), facts.begin(), facts.end());
    beat(std::move(b));
}

void Reporter::etcdRefuses(network::MachineId machine, base::Sentence what) {
    what.fields.emplace_back(field::ok.name, "no");
    maintenance(machine, std::move(what));
}

void Reporter::started(network::ProcessId id) {
    own_.campaigning.erase(id);
    beat(partBeat(id, BeatKind::ProcessStarted, std::string(text(w_.process(id).kind)), {},
                  "starts"));
}

void Reporter::note(network::ProcessId self, const store::Note& note) {
    ComponentLog(step_, self).onNote(note);
    const auto say = [&](BeatKind kind, std::string what, Fields fields) {
        beat(partBeat(self, kind, "etcd", {}, std::move(what), std::move(fields)));
    };
    if (const auto* pre = std::get_if<store::BecamePreCandidate>(&note)) {
        // It asks every second or two until there is a leader: told once.
        if (!own_.campaigning.insert(self).second) return;
        Fields fields{{field::term, pre->term + 1}};
        if (w_.isApart(self)) fields.emplace_back(field::how, "apart");
        say(BeatKind::ElectionStarted, "asks whether it would be elected (pre-vote)",
            std::move(fields));
    } else if (const auto* leader = std::get_if<store::BecameLeader>(&note)) {
        own_.electedAt = now();
        own_.campaigning.erase(self);
        say(BeatKind::LeaderElected,
            "is the leader of term " + std::to_string(leader->term) + " with " +
                std::to_string(leader->votes) + " votes",
            {{field::term, leader->term}, {field::votes, leader->votes}});
    } else if (const auto* changed = std::get_if<store::LeaderChanged>(&note))
        rejoined(self, changed->leader, changed->term);
    else if (const auto* vote = std::get_if<store::Voted>(&note)) {
        if (!vote->pre && vote->refusal == store::VoteRefusal::None)
            say(BeatKind::VoteGranted, "votes for " + memberName(w_, vote->candidate),
                {{field::candidate, memberName(w_, vote->candidate)}, {field::term, vote->term}});
    } else if (const auto* lost = std::get_if<store::QuorumLost>(&note))
        say(BeatKind::LeaderStoodDown, "hears no majority and gives up leading",
            {{field::term, lost->term}});
    else if (const auto* conf = std::get_if<store::MembershipChanged>(&note)) {
        if (!w_.member(w_.process(self)).leads()) return; // each member applies it; told once
        const MemberChange change = changeBetween(conf->before, conf->conf);
        if (change.member == 0) return;
        const std::string member = memberName(w_, change.member), what = change.what;
        const std::string voters = std::to_string(conf->conf.voters.size());
        const std::string quorum = std::to_string(conf->conf.voters.size() / 2 + 1);
        say(BeatKind::MembershipChanged,
            what == "learner" ? "takes the member of " + member +
                                    " in as a learner: it catches up before it votes"
                              : (what == "voter" ? "promotes the member of " + member
                                                 : "lets the member of " + member + " go") +
                                    ": " + voters + " voting, " + quorum + " must agree",
            {{field::voters, conf->conf.voters.size()},
             {field::learners, conf->conf.learners.size()},
             {field::quorum, conf->conf.voters.size() / 2 + 1},
             {field::change, what},
             {field::member, member}});
    } else if (const auto* snapshot = std::get_if<store::SnapshotInstalled>(&note))
        say(BeatKind::SnapshotInstalled, "catches up from the leader's snapshot",
            {{field::revision, snapshot->revision}});
    else if (const auto* panic = std::get_if<store::Panicked>(&note))
        say(BeatKind::ProcessCrashed, "etcd stops: " + panic->reason,
            {{field::process, "etcd"}, {field::reason, panic->reason}});
    else if (const auto* transfer = std::get_if<store::TransferStarted>(&note))
        say(BeatKind::LeaderStoodDown, "hands leading over to " + memberName(w_, transfer->to),
            {{field::term, transfer->term}, {field::nextLeader, memberName(w_, transfer->to)}});
}

// Why nobody could serve the request: what the person at the keyboard cannot see, and the window
// can. Empty when a server answered and meant it.
std::string Reporter::whyUnserved(network::ProcessId client, const KubectlRequestEnd& end,
                                  const Quorum& quorum) const {
    if (base::contains(end.message, store::errorText(store::ErrorCode::NoSpace))) return "no-space";
    if (end.code != 0 && end.code < 500) return {};
    if (!w_.works(client)) return "cable";
    if (const auto balancer = w_.balancerProcess(); balancer.valid() && !w_.works(balancer))
        return "balancer";
    if (!quorum.holds()) return "no-quorum";
    if (!quorum.led) return "no-leader";
    const auto& servers = w_.processesOf(ProcessKind::ApiServer);
    const bool anyReady = std::any_of(servers.begin(), servers.end(), [&](network::ProcessId id) {
        return w_.works(id) && w_.apiServer(w_.process(id)).ready();
    });
    return anyReady ? std::string() : "no-server";
}

// A member that was away follows again: what it missed, and what it has that was never committed.
void Reporter::rejoined(network::ProcessId self, std::uint64_t leaderId, std::uint64_t term) {
    if (leaderId == 0) return;
    own_.campaigning.erase(self);
    const network::ProcessId at = w_.memberProcess(leaderId);
    if (at == self || !at.valid() || !w_.process(at).running) return;
    if (now() - own_.electedAt < electionNews) return;
    const store::Member& leader = w_.member(w_.process(at));
    const store::Member& member = w_.member(w_.process(self));
    const std::uint64_t behind =
        leader.commitIndex() - std::min(leader.commitIndex(), member.commitIndex());
    beat(partBeat(self, BeatKind::MemberRejoined, "etcd", {},
                  "follows " + memberName(w_, leaderId) + " in term " + std::to_string(term) +
                      ", and copies " + std::to_string(behind) + " entries that it missed",
                  {{field::leader, memberName(w_, leaderId)},
                   {field::term, term},
                   {field::behind, behind},
                   {field::lost, entriesToOverwrite(member.raft().log(), leader.raft().log())},
                   {field::uncommitted, member.lastIndex() - member.commitIndex()}}));
}

void Reporter::note(network::ProcessId self, const KubectlRequestEnd& end) {
    if (end.answer) observer().onAnswer(end.act, end.answer);
    const bool wrote = own_.writing.erase(static_cast<std::int64_t>(end.act)) > 0;
    if (isBookkeeping(end)) return;
    const std::string who = end.client.empty() ? "kubectl" : end.client.str();
    Beat b = partBeat(self, BeatKind::RequestAnswered, who, end.title.str(), {});
    const std::string said = end.message.empty() ? end.reason.str() : end.message.str();
    const Quorum now = w_.quorum(w_.electorate());
    const std::string why = end.ok ? std::string() : whyUnserved(self, end, now);
    const std::string answering = std::to_string(now.answering),
                      voters = std::to_string(now.voters), needed = std::to_string(now.needed());
    const std::string plain = why == "no-space"   ? "etcd's database is full"
                              : why == "cable"    ? "the client's cable is out"
                              : why == "balancer" ? "the load balancer does not answer"
                              : why == "no-quorum"
                                  ? "etcd has no majority, " + answering + " of " + voters +
                                        " members answer and " + needed + " are needed"
                              : why == "no-leader" ? "etcd has no leader at this moment"
                              : why == "no-server" ? "no API server is ready"
                                                   : "";
    // Of what was written, and not deleted: whether anything in the model acts on it.
    const bool written = end.ok && end.object && end.verb != "deleted";
    const api::KindTreatment* treatment =
        written ? &api::treatmentOf(api::apiVersionOf(*end.object.object),
                                    api::kindNameOf(*end.object.object))
                : nullptr;
    const bool stored = treatment && treatment->treatment == api::Treatment::Stored;
    b.text = stored          ? end.verb.str() + "; stored, nothing acts on it in this model"
             : end.ok        ? end.verb.str()
             : plain.empty() ? "refused: " + said
                             : "refused: " + plain + " (" + said + ")";
    b.fields.insert(b.fields.end(), {{field::act, end.act},
                                     {field::ok, end.ok},
                                     {field::verb, end.verb.str()},
                                     {field::code, end.code},
                                     {field::reason, end.reason.str()},
                                     {field::message, end.message.str()},
                                     {field::why, why},
                                     {field::answering, now.answering},
                                     {field::voters, now.voters},
                                     {field::needed, now.needed()}});
    if (end.ok) {
        const Fields quorum = quorumFields(w_);
        b.fields.insert(b.fields.end(), quorum.begin(), quorum.end());
    }
    if (end.object) b.fields.emplace_back(field::target, objectText(*end.object.object));
    if (end.object && wrote) b.fields.emplace_back(field::revision, end.object.resourceVersion);
    if (const api::OwnerReference* owner = end.object ? end.object->meta.controller() : nullptr)
        b.fields.emplace_back(field::owner,
                              objectText(owner->kind, end.object->meta.ns, owner->name));
    // kubectl says "configured" of any patch, but the API server stores none that changes nothing.
    if (written && !wrote && end.verb != "created" && end.verb != "evicted")
        b.fields.emplace_back(field::unchanged, true);
    addWay(b, self);
    std::string warnings;
    for (const base::Text& warning : end.warnings) {
        b.text += "; warning: " + warning;
        warnings += (warnings.empty() ? "" : "\n") + warning;
    }
    if (!warnings.empty()) b.fields.emplace_back(field::warnings, warnings);
    if (stored) b.fields.emplace_back(field::stored, true);
    if (treatment && treatment->lacks) b.fields.emplace_back(field::lacks, treatment->lacks);
    beat(std::move(b));
}

} // namespace maqueta::cluster
