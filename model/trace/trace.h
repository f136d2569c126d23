// The trace: the one stream that animation, timeline, event list, lessons and tests read.
//
// Two sorts of record. A Transit is a message's way across the network: every arrow on screen is
// one. A Beat is a change of state that a person would name. Both carry the record that
// mechanically caused them; a beat also says because of which earlier beats it happened. Plain
// data, so that it can leave the world's thread.
#pragma once

#include "acts/intervention.h"
#include "base/ref.h"
#include "network/address.h"
#include "network/fabric.h"
#include "sim/time.h"
#include "trace/beat_field.h"
#include "trace/request_event.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace maqueta::api {
struct Response;
}

namespace maqueta::cluster {

using RecordSeq = std::uint64_t; // 0 = none

// What a message is, as far as a picture cares.
enum class TransitKind : std::uint8_t {
    Request,     // towards an API server or etcd
    Reply,       // its answer
    Heartbeat,   // a kubelet's Lease renewal; etcd's MsgHeartbeat and its answer
    Replication, // MsgApp, MsgAppResp, MsgSnap
    Vote,        // MsgPreVote, MsgVote and their answers
    Watch,       // a watch event
    HealthCheck, // the load balancer's probe and its answer
    Reset        // "there is nobody here": a broken connection
};

struct Transit {
    RecordSeq seq = 0;
    RecordSeq cause = 0;
    sim::Time sent;
    sim::Time arrives;
    network::Loss loss = network::Loss::None;
    TransitKind kind = TransitKind::Request;
    bool routine = false; // heartbeats, probes, renewals: drawn as a counted flow
    bool preVote = false; // a vote that binds nobody yet
    network::End from;    // the hop's ends
    network::End to;
    network::End origin; // the client on whose behalf it travels, through the load balancer
    std::uint32_t bytes = 0;
    const char* label = ""; // a constant: "vote", "write", "bind", "pod for you"
};

// The kinds of beats, each with the fields that sentences and lesson files can use. The enum and
// the names both come from this list. New kinds go to the end: their numbers are part of a run's
// fingerprint.
//
// Fields are texts. Every beat has `part`, `text` and, when it is about an object, `object`
// ("Pod default/web-1"). A beat of a process also has `machine`. A beat about a written object also
// has `name`, `revision`, `owner`, `writer` (the machine of the component that asked for the
// change), and `act` if a person asked. The beats that stories tell of a client of the API have
// `via`, the machine of its API server. `store` is the machine of that server's etcd member, where
// that is another one.
//
// A real controller's writes to Leases and Events, and kubectl's changes of a Lease, make neither
// Acted nor RequestAnswered, because a leader writes every few seconds. Only a refusal other than a
// conflict is reported.
// clang-format off
#define MAQUETA_BEAT_KINDS(X)                                                                      \
    /* Acts. RequestAnswered ends a request and has the reason of the answer. */                   \
    X(Acted)             /* act (number in the journal), request (yes, no), the fields of the      \
                            action's sentence, effect (an ActEffect), session, lost (visits that   \
                            have failed so far) */                                                 \
    X(RequestAnswered)   /* act, ok, verb, code, reason, message. If unserved: why (no-quorum,     \
                            no-leader, no-server, no-space, balancer, cable), answering, voters,   \
                            needed. If accepted: members, quorum, warnings (one a line), stored    \
                            (nothing acts on the object), lacks (what is not simulated), target    \
                            (the object) */                                                        \
    X(RequestRepeated)   /* request ("get leases kube-system/kube-scheduler"), seconds (until the  \
                            retry), number, most, why (reset, or the code), message */             \
    /* Machines, the network and processes. */                                                     \
    X(MachineAdded)      /* machine, role, member (whether it hosts etcd), writer                  \
                            (cluster-autoscaler; absent for the user) */                           \
    X(MachineLeaving)    /* machine, role */                                                       \
    X(MachineRemoved)    /* machine, role, writer, dns, act (if drained first) */                  \
    X(PowerLost)         /* machine, role, leases (that it holds), sinceRenewal (ms since its      \
                            kubelet renewed its Lease), ready (its Node's status), dns (it ran a   \
                            pod of CoreDNS) */                                                     \
    X(PowerBack)         /* machine, role */                                                       \
    X(CablePulled)       /* machine, role, sinceRenewal, dns */                                    \
    X(CablePlugged)      /* machine, role */                                                       \
    X(NetworkCut)        /* sideA, sideB, oneWay, silent (nodes whose heartbeats cannot arrive),   \
                            sinceRenewal (of each), leases (that they hold) */                     \
    X(NetworkHealed)     /* cuts (remaining, when one cut was repaired), silent (still) */         \
    X(FaultInjected)     /* fault (its name in scripts), the fields of its sentence */             \
    X(FaultHealed)       /* fault (its name in scripts), the fields of its sentence */             \
    X(ProcessCrashed)    /* process, again (in a crash loop), reason (etcd found its log           \
                            damaged) */                                                            \
    X(ProcessStarted)                                                                              \
    X(ProcessExited)     /* why ("data" when etcd's data is gone, "start" for other errors) */     \
    X(BackendDown)       /* machine, again (it was taken out before), reason */                    \
    X(BackendUp)         /* machine, again (it was taken out before), reason */                    \
    /* etcd and the API servers. */                                                                \
    X(ElectionStarted)   /* term */                                                                \
    X(VoteGranted)       /* candidate, term */                                                     \
    X(LeaderElected)     /* term, votes */                                                         \
    X(LeaderStoodDown)   /* term, to (the next leader, in a handover) */                           \
    X(MemberRejoined)    /* leader, term, behind (entries missed), uncommitted (own unconfirmed    \
                            entries), lost (those that the leader will overwrite) */               \
    X(SnapshotInstalled) /* revision */                                                            \
    X(MembershipChanged) /* change (learner, voter, removed), member (its machine), voters,        \
                            quorum, learners */                                                    \
    X(ServerReady)       /* reason */                                                              \
    X(ServerNotReady)    /* reason */                                                              \
    X(SnapshotSaved)     /* number, revision, keys, bytes */                                       \
    X(SnapshotLoaded)    /* number, revision, keys, bytes, file */                                 \
    X(RestoreStarted)    /* number, revision, keys, and the expected cost: returning and lost      \
                            (objects), orphaned (pods without a record), leases (out of date),     \
                            watches (that restart), removed (lost machines). If typed: how         \
                            (by-hand), machine, silent (members with other data); number is 0 for  \
                            data not on the shelf */                                               \
    X(RestoreStep)       /* number, stage: stop-servers, stop-store, rebuild (with bump,           \
                            revision), start-store, start-servers (with revision, keys, equal;     \
                            compared before any write). rebuild, and the only step by hand, name   \
                            a workload that returns and one that vanishes */                       \
    X(RestoreDone)       /* number, stage (restart-others), restarted, the measured cost */        \
    /* Leadership by Lease. */                                                                     \
    X(LeaseTaken)        /* lease, before (the last holder's machine); for kube-controller-manager \
                            also silent, patience */                                               \
    X(LeaseLost)         /* lease, reason */                                                       \
    /* Nodes. */                                                                                   \
    X(NodeRegistered)    /* existed */                                                             \
    X(NodeReady)         /* reason, message */                                                     \
    X(NodeNotReady)      /* reason, message, silence (seconds since the last renewal), patience    \
                            (the grace period in seconds) */                                       \
    X(NodeTainted)       /* taints, added, removed */                                              \
    X(NodeChanged)       /* cordoned */                                                            \
    /* Objects and rollouts. */                                                                    \
    X(ObjectCreated)     /* Deployment: image, replicas, least, most (pods during a rollout) */    \
    X(ObjectChanged)     /* Deployment: the same, before (the old image), changed, generation */   \
    X(ObjectDeleted)                                                                               \
    X(ReplicasChanged)   /* from, to. Deployment: as ObjectCreated. ReplicaSet: owner, created,    \
                            image. scaling_fields.h has the reasons of the controllers */          \
    X(RolloutProgress)   /* as ObjectCreated, and available, updated, old */                       \
    X(RolloutComplete)   /* replicaSet, image */                                                   \
    X(RolloutFailed)     /* replicaSet, image, reason, seconds */                                  \
    /* Pods. */                                                                                    \
    X(PodCreated)        /* workload, node, image. Of a ReplicaSet: count (of its other pods),     \
                            replicas. With a claim: claim, bound */                                \
    X(NodesFiltered)     /* nodes, count, reason, plugin; one beat for each reason */              \
    X(NodesScored)       /* scores (best first), node, points, others, feasible */                 \
    X(PodDecided)        /* node, points, feasible, nodes */                                       \
    X(PodScheduled)      /* node, image */                                                         \
    X(PodUnschedulable)  /* message, nominated, bound ("no" when the binding failed) */            \
    X(PodHeard)          /* node */                                                                \
    X(PodRejected)       /* node, reason, message */                                               \
    X(SandboxStarted)    /* node, ip */                                                            \
    X(ImagePulling)      /* node, image, size */                                                   \
    X(ImagePulled)       /* node, image, seconds */                                                \
    X(ImagePullFailed)   /* node, image, reason, message, deadline */                              \
    X(ContainerStarted)  /* node, container, restarts */                                           \
    X(ContainerEnded)    /* node, container, code, reason, init, assumed (the model decided that   \
                            it ends), how (the last two as words) */                               \
    X(BackOff)           /* node, container, image, reason, until, seconds */                      \
    X(ProbeFailed)       /* node, container, probe (Readiness, Liveness, Startup) */               \
    X(PodResized)        /* node, reason (of node::PodResized), message */                         \
    X(PodReady)          /* node, image, ip */                                                     \
    X(PodNotReady)       /* node, image */                                                         \
    X(PodStopping)       /* node, seconds (of grace), existed (it has a record) */                 \
    X(EvictionPlanned)   /* node, seconds, cancelled */                                            \
    X(PodEvicted)        /* node, message (when the kubelet evicts it) */                          \
    X(PodPreempted)      /* node, preemptor, preemptorNamespace */                                 \
    X(PodDeleted)        /* node, image, grace */                                                  \
    X(PodEnded)          /* node */                                                                \
    X(OrphanEnded)       /* node */                                                                \
    /* Drains. */                                                                                  \
    X(EvictionBlocked)   /* act (the drain), node, budget, message, cause */                       \
    /* Whether the cluster takes changes. */                                                       \
    X(WritesStopped)     /* answering (etcd members that hear each other), voters, needed, pods    \
                            (running) */                                                           \
    X(WritesResumed)     /* answering (etcd members that hear each other), voters, needed, pods    \
                            (running) */                                                           \
    /* Jobs and visitors. */                                                                       \
    X(JobEnded)          /* ok, reason, message */                                                 \
    X(VisitsFail)        /* name, reason (late, refused), node (that did not answer) */            \
    X(VisitsAnswered)    /* name, reason, count (of failed visits) */                              \
    X(RequestStep)       /* question (1 where is it, 2 which pod gets it, 3 is that allowed, 4     \
                            what comes back), ok, and as they apply: name (asked for), from,       \
                            service, address, node (whose rules decide), workload (the receiver),  \
                            count (candidate pods), policy, seconds, why (unknown, no-dns,         \
                            dns-forbidden, dns-lost, dropped, lost, no-host, late, refused,        \
                            inner), leg (0 for the first request, more for those that it makes) */ \
    X(Maintenance)       /* machine: what a manifest, systemctl or etcdctl has brought about */   \
    X(RequestHop)        /* The packet is on its way. As RequestStep, without question. Both also  \
                            have event (a RequestEvent), and the facts of request_facts.cpp */     \
    X(EndpointsDropped)  /* service, node (that is lost), count (of its pods), available (pods     \
                            that are left). Only where visits have failed */                       \
    X(LoadMeasured)      /* An autoscaler's first look after a change: replicas, why (maximum) */
// clang-format on

enum class BeatKind : std::uint8_t {
#define MAQUETA_ENUMERATOR(name) name,
    MAQUETA_BEAT_KINDS(MAQUETA_ENUMERATOR)
#undef MAQUETA_ENUMERATOR
};
std::string_view text(BeatKind kind);
std::optional<BeatKind> beatKindNamed(std::string_view name);

struct Beat {
    RecordSeq seq = 0;
    RecordSeq cause = 0;
    std::array<RecordSeq, 2> because{};
    // The beat of the person's action that led to this one, or 0. An action has its own number.
    RecordSeq action = 0;
    sim::Time at;
    BeatKind kind = BeatKind::Acted;
    network::ProcessId process; // the part that did it, if any
    network::MachineId machine; // where
    std::string part;           // "kubelet", "deployment-controller", "you": who, for the list
    std::string object;         // "Pod default/web-1", empty when no object is concerned
    std::string text;           // one English sentence part for lists and stories
    // What a caption's fields are filled with: {node}, {image}, {term}, {reason}, ...
    Fields fields;

    // What a field says, as its type (beat_field.h); of one that the beat lacks: nothing, or no.
    template <class T>
    auto get(BeatKey<T> key) const {
        const std::string* value = field(key.name);
        return BeatValue<T>::read(value ? std::string_view(*value) : std::string_view());
    }
    // By a name that stands in a lesson or a sentence; as text.
    const std::string* field(std::string_view name) const;
    // What a person did is said by the act's own sentence; the trace carries it.
    void setSentence(base::Sentence sentence);
};

// A beat of no process and no machine.
Beat plainBeat(BeatKind kind, std::string part, std::string object, std::string what,
               Fields fields = {});

inline ActEffect effectOf(const Beat& acted) {
    return static_cast<ActEffect>(acted.get(field::effect).value_or(0));
}

inline RequestEvent requestEventOf(const Beat& beat) {
    return static_cast<RequestEvent>(beat.get(field::event).value_or(0));
}

// The reason of BackendDown.
enum class BackendFailure : std::uint8_t { Silent, NotReady, Refuses };
constexpr std::string_view text(BackendFailure failure) {
    constexpr std::array texts{"does not answer", "is not ready", "refuses connections"};
    return texts[static_cast<std::size_t>(failure)];
}

struct Envelope;

// Whoever wants to see the trace as it is made. Owned by the caller of World::runUntil; never
// alters the run.
class Observer {
public:
    virtual ~Observer() = default;
    virtual void onBeat(const Beat&) {}
    // Called for every message when wantsTransits() is true.
    virtual bool wantsTransits() const { return false; }
    virtual void onTransit(const Transit&) {}
    // The messages themselves, as they leave and as they reach a process that runs: for checks of
    // what was promised to whom. Called when wantsMessages() is true.
    virtual bool wantsMessages() const { return false; }
    virtual void onSent(const Envelope&) {}
    virtual void onArrived(const Envelope&) {}
    // What a real client's request came to (ClientRequest), by the number of the act.
    virtual void onAnswer(std::uint64_t /*act*/, const base::Ref<const api::Response>& /*answer*/) {
    }
};

// Looks away.
class BlindObserver final : public Observer {};

} // namespace maqueta::cluster
