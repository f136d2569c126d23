#include "trace/because_memory.h"

#include "base/strings.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// Keys of what concerns no single object. An object's key begins with a capital.
namespace topic {
constexpr std::string_view acted = "acted", election = "election", load = "load",
                           process = "process", removal = "removal", request = "request",
                           repair = "repair", restore = "restore", room = "room", member = "member",
                           waiting = "waiting", writes = "writes", nodeEdit = "nodeEdit";
} // namespace topic

// After this long, what waited for a repair or a new leader has happened, retries included.
constexpr sim::Duration aftermath = sim::minutes(2);

std::string keyOf(std::string_view first, char between, std::string_view second) {
    return std::string(first) + between + std::string(second);
}

bool is(const Beat& beat, std::initializer_list<BeatKind> kinds) {
    return std::ranges::find(kinds, beat.kind) != kinds.end();
}

// Only a refusal of etcd has the field `ok`.
bool isWorkOfPerson(const Beat& beat) {
    return beat.kind == BeatKind::Maintenance && !beat.field(field::ok.name);
}

// A line typed into a shell has no beat, so what it brings about counts as the action.
bool beginsByItself(const Beat& beat) {
    using enum BeatKind;
    if (beat.kind == RequestStep)
        return beat.get(field::question) == 1 && beat.get(field::leg) == 0;
    return is(beat, {Acted, SnapshotSaved, RestoreStarted}) || isWorkOfPerson(beat);
}

// Whether the controller of the object's owner did it.
bool comesFromOwner(const Beat& beat) {
    using enum BeatKind;
    return is(beat, {PodCreated, PodDeleted, ReplicasChanged, ObjectCreated, ObjectDeleted});
}

} // namespace

BecauseMemory::Link BecauseMemory::newest(std::initializer_list<Link> links) {
    return *std::ranges::max_element(links, {}, &Link::seq);
}

BecauseMemory::Link BecauseMemory::last(std::string_view key) const {
    const Link* link = last_.find(key);
    return link ? *link : Link{};
}

BecauseMemory::Link BecauseMemory::doneTo(std::string_view machine,
                                          std::string_view process) const {
    const Link* whole = machines_.find(machine);
    const Link* part = machines_.find(keyOf(machine, '/', process));
    return newest({whole ? *whole : Link{}, part ? *part : Link{}});
}

base::Text BecauseMemory::holder(std::string_view lease) const {
    const base::Text* machine = holders_.find(lease);
    return machine ? *machine : base::Text();
}

BecauseMemory::Link BecauseMemory::controlPlaneCause(const Beat& beat) const {
    using enum BeatKind;
    const auto lately = [&](const Link& link) {
        return beat.at - link.at < aftermath ? link : Link{};
    };
    const std::string_view machine = beat.get(field::machine);
    const Link repair = lately(newest({last(topic::repair), last(topic::restore)}));
    switch (beat.kind) {
    case BackendDown: return doneTo(machine, "kube-apiserver");
    case ElectionStarted: return newest({doneTo(leader_, "etcd"), doneTo(machine, "etcd"), repair});
    case VoteGranted:
    case LeaderElected: return newest({last(topic::election), repair});
    case LeaseTaken:
        return newest({doneTo(holder(beat.part), beat.part),
                       lately(doneTo(holder(beat.part), "kube-apiserver")),
                       last(keyOf("Lease", ' ', beat.part)), repair});
    case LeaderStoodDown:
    case LeaseLost:
    case ProcessExited:
        return newest({doneTo(machine, beat.part), lately(doneTo(machine, "kube-apiserver")),
                       lately(last(topic::writes)), lately(last(topic::member))});
    case ProcessCrashed:
    case ProcessStarted:
    case MemberRejoined:
    case SnapshotInstalled: return newest({doneTo(machine, beat.part), repair});
    case WritesStopped:
    case WritesResumed: return newest({last(topic::process), repair});
    case MembershipChanged: return doneTo(beat.get(field::member), "etcd");
    case MachineRemoved: return beat.get(field::writer).empty() ? doneTo(machine, {}) : Link{};
    case MachineAdded: return last(topic::waiting); // The cluster autoscaler has added it.
    case RestoreStep:
    case RestoreDone: return last(topic::restore);
    case NodeRegistered:
    case NodeReady: return newest({doneTo(objectName(beat), "kubelet"), repair});
    case NodeNotReady: {
        const Link own = doneTo(objectName(beat), "kubelet");
        const bool off = own.kind == PowerLost || own.kind == CablePulled;
        return off ? own : newest({own, doneTo(balancer_, {})});
    }
    case RequestStep:
    case RequestHop: return last(topic::request);
    case VisitsFail:
    case EndpointsDropped:
        return beat.get(field::node).empty() ? Link{} : doneTo(beat.get(field::node), {});
    default: return {};
    }
}

BecauseMemory::Link BecauseMemory::podCause(const Beat& beat) const {
    using enum BeatKind;
    const std::string_view node = beat.get(field::node);
    if (beat.kind == PodPreempted)
        return last("Pod " +
                    keyOf(beat.get(field::preemptorNamespace), '/', beat.get(field::preemptor)));
    if (beat.part == "pod-garbage-collector") return doneTo(node, "kubelet");
    if (beat.part == "taint-eviction-controller" || beat.part == "node-controller") {
        const Link* trouble = troubled_.find(node);
        return trouble ? *trouble : last(keyOf("Node", ' ', node));
    }
    // Other causes count only if they came since the last news of the pod, or of its owner.
    const Link known =
        newest({last(beat.object), comesFromOwner(beat) ? last(beat.get(field::owner)) : Link{}});
    Link news = last(topic::restore);
    if (beat.part == "scheduler") {
        if (known.kind == PodUnschedulable)
            news = newest({news, last(topic::room), last(topic::nodeEdit)});
        news = newest({news, last("Lease kube-scheduler")});
    } else if (beat.part == "kubelet" && !is(beat, {PodReady, PodNotReady})) {
        const std::string_view ns = base::cut(base::cut(beat.object, ' ').second, '/').first;
        news = newest({news, doneTo(node, "kubelet"), last("program " + beat.object),
                       last("program " + keyOf(ns, '/', beat.get(field::workload)))});
    } else if (comesFromOwner(beat)) {
        news = newest({news, last("Lease kube-controller-manager")});
        if (beat.get(field::owner).starts_with("DaemonSet"))
            news = newest({news, last(topic::nodeEdit)});
    }
    return news.seq > known.seq && beat.at - news.at < aftermath ? news : Link{};
}

BecauseMemory::Link BecauseMemory::outsideCause(const Beat& beat) const {
    if (beat.kind == BeatKind::Maintenance)
        if (const Link restore = last(keyOf(topic::restore, ' ', beat.get(field::machine)));
            restore.seq != 0)
            return restore;

    if (const Link acted = last(topic::acted); beat.cause == acted.seq && beat.at == acted.at)
        return acted;
    if (const auto act = beat.get(field::act)) {
        const Link* request = requests_.find(*act);
        return request ? *request : Link{};
    }
    if (beat.part == "generic-garbage-collector" || beat.part == "namespace-controller")
        return last(topic::removal);
    if (beat.part == "horizontal-pod-autoscaler") return last(topic::load);
    return objectKind(beat) == "Pod" ? podCause(beat) : controlPlaneCause(beat);
}

void BecauseMemory::link(Beat& beat) {
    const Link outside = beat.kind == BeatKind::Acted ? Link{} : outsideCause(beat);
    // Through another API server, the Scheduler may hear of a pod before its creation is answered.
    const Link own = beat.kind == BeatKind::PodCreated ? Link{} : last(beat.object);
    const Link owner = last(beat.get(field::owner));
    std::size_t count = 0;
    for (const RecordSeq seq : {outside.seq, own.seq, owner.seq})
        if (seq != 0 && count < beat.because.size() && seq != beat.because[0])
            beat.because.at(count++) = seq;
    if (beginsByItself(beat) && (outside.seq == 0 || beat.kind == BeatKind::RequestStep))
        beat.action = beat.seq;
    else if (outside.seq != 0)
        beat.action = outside.action;
    else
        beat.action = (own.seq == 0 || comesFromOwner(beat) ? newest({own, owner}) : own).action;
    remember(beat);
}

void BecauseMemory::changedBy(std::int64_t act, std::string_view object) {
    const Link* request = requests_.find(act);
    if (!request) return;
    last_.set(object, *request);
    if (object.starts_with("Node ")) last_.set(topic::nodeEdit, *request);
}

void BecauseMemory::lostWith(std::string_view node, std::string_view owner) {
    if (const Link cause = doneTo(node, "kubelet"); cause.seq != 0) last_.set(owner, cause);
}

void BecauseMemory::rememberMachines(const Beat& beat, const Link& link) {
    using enum BeatKind;
    const std::string_view machine = beat.get(field::machine);
    // A machine that is off or unplugged stays silent for that reason, whatever else befalls it.
    const auto disturb = [&](std::string_view name) {
        const BeatKind before = doneTo(name, {}).kind;
        if (before != PowerLost && before != CablePulled) machines_.set(name, link);
    };
    const bool starts = beat.kind == Acted && effectOf(beat) == ActEffect::Repairs;
    if (is(beat, {PowerLost, PowerBack, CablePulled, CablePlugged, MachineAdded, MachineLeaving,
                  MachineRemoved})) {
        // Where both power and cable were lost, the one that is still missing keeps it silent.
        const bool ofCable = is(beat, {CablePulled, CablePlugged});
        const Link* other = machines_.find(keyOf(machine, '/', ofCable ? "power" : "cable"));
        const bool staysSilent = is(beat, {PowerBack, CablePlugged}) && other &&
                                 (other->kind == PowerLost || other->kind == CablePulled);
        machines_.set(machine, Link(staysSilent ? *other : link));
        machines_.set(keyOf(machine, '/', ofCable ? "cable" : "power"), link);
        if (beat.get(field::role) == text(Role::LoadBalancer)) balancer_ = machine;
    } else if (beat.kind == ProcessCrashed || (starts && !machine.empty())) {
        machines_.set(keyOf(machine, '/', beat.get(field::process)), link);
    } else if (beat.kind == ObjectDeleted && objectKind(beat) == "Node") {
        machines_.set(keyOf(objectName(beat), '/', "kubelet"), link);
    } else if (is(beat, {FaultInjected, FaultHealed}) || isWorkOfPerson(beat)) {
        disturb(machine);
    } else if (beat.kind == NetworkCut) {
        for (const auto key : {field::sideA, field::sideB})
            for (const std::string_view name : beat.get(key)) disturb(name);
    } else if (beat.kind == NetworkHealed) {
        const auto all = machines_;
        for (const auto& [name, before] : all)
            if (before.kind == NetworkCut || before.kind == CablePulled) machines_.set(name, link);
    }
    if (starts || is(beat, {PowerBack, CablePlugged, NetworkHealed, FaultHealed, WritesResumed}))
        last_.set(topic::repair, link);
}

// A restore by hand goes from member to member. Work on the remaining ones belongs to it, until
// each has started from other data.
void BecauseMemory::rememberRestore(const Beat& beat, const Link& link) {
    if (beat.kind == BeatKind::RestoreStarted)
        for (const std::string_view machine : beat.get(field::silent))
            last_.set(keyOf(topic::restore, ' ', machine), link);

    if (beat.kind == BeatKind::Maintenance && beat.get(field::revision))
        last_.erase(keyOf(topic::restore, ' ', beat.get(field::machine)));
}

void BecauseMemory::remember(const Beat& beat) {
    using enum BeatKind;
    const Link link{beat.seq, beat.action, beat.at, beat.kind};
    const auto note = [&](std::string_view key, bool holds) {
        if (holds) last_.set(key, link);
    };
    if (beat.kind == Acted) {
        using enum ActEffect;
        const ActEffect effect = effectOf(beat);
        note(topic::acted, true);
        note(topic::load,
             effect == LoadChanges || effect == VisitorsCome || effect == VisitorsLeave);
        if (effect == LoadChanges || effect == ProgramHangs || effect == ProgramChanges)
            note("program " + valueOf("object", beat), true);
        if (beat.get(field::isRequest)) requests_.set(beat.get(field::act).value_or(0), link);
    }
    rememberMachines(beat, link);
    rememberRestore(beat, link);
    note(topic::election, is(beat, {ElectionStarted, LeaderStoodDown}));
    note(topic::restore, is(beat, {RestoreStarted, RestoreDone}));
    note(topic::writes, is(beat, {WritesStopped, WritesResumed}));
    note(topic::process, is(beat, {ProcessCrashed, ProcessExited, ProcessStarted}));
    note(topic::request, beat.kind == RequestStep);
    // An API server may wait for a lost member of an external etcd, while a Lease runs out.
    note(topic::member,
         is(beat, {PowerLost, CablePulled}) && beat.get(field::role) == text(Role::Etcd));
    if (is(beat, {LeaseTaken, LeaseLost})) note(keyOf("Lease", ' ', beat.part), true);
    if (beat.kind == LeaderElected) leader_ = beat.get(field::machine);
    if (beat.kind == LeaseTaken) holders_.set(beat.part, base::Text(beat.get(field::machine)));
    // What is inside of a namespace is deleted before the namespace itself has a beat.
    note(topic::removal, beat.kind == ObjectDeleted || beat.get(field::verb) == "deleted");
    if (beat.object.empty() || beat.kind == RequestAnswered) return;

    note(topic::room, is(beat, {NodeRegistered, NodeReady, NodeTainted, NodeChanged, PodEnded}));
    note(topic::nodeEdit, beat.kind == NodeTainted && beat.get(field::act));
    note(topic::waiting, beat.kind == PodUnschedulable);
    note(topic::load, beat.kind == ObjectCreated && objectKind(beat) == "HorizontalPodAutoscaler");
    if (beat.kind == NodeNotReady) troubled_.set(beat.get(field::name), link);
    if (beat.kind == NodeReady) troubled_.erase(beat.get(field::name));
    if (is(beat, {PodEnded, ObjectDeleted}))
        last_.erase(beat.object);
    else
        last_.set(beat.object, link);
    // An owner answers to a pod that is going, and to a ReplicaSet that a person deletes.
    const std::string_view owner = beat.get(field::owner);
    const bool meddles = beat.get(field::act) && beat.kind == ObjectDeleted;
    note(owner, !owner.empty() && (meddles || is(beat, {PodDeleted, PodEnded})));
}

} // namespace maqueta::cluster
