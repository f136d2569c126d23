// Interventions: each checks first, and only then changes the world.
#include "api/codec/parts.h"
#include "api/kinds/pod.h"
#include "api/validation/name_rules.h"
#include "api/view/cluster_view.h"
#include "base/recover.h"
#include "cluster/world.h"
#include "machines/processes/imported_spec.h"
#include "node/imported.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {
namespace {

using base::Error;
using base::refusal;
using base::Status;

// Carries out one act. Every check stands before the first change.
class Actor {
public:
    Actor(TrafficStep& step, std::uint64_t number)
        : w_(step.machines()), step_(step), number_(number) {}

    Status operator()(const AddMachine& act) {
        MachineSpec spec = act.spec;
        const std::size_t all = w_.existingMachines().size() + 1;
        const std::size_t others =
            spec.role == Role::Worker ? 0 : all - w_.topology().count(Role::Worker);
        if (Status fits = checkMachineCount(all, others); !fits) return fits;
        if (spec.name.empty()) spec.name = freeName(spec.role);
        if (auto wrong = api::dns1123SubdomainErrors(spec.name); !wrong.empty())
            return refusal(
                {MAQUETA_TEXT("Refusals", "\"{name}\" cannot name a machine, and so a node: {why}"),
                 {{"name", spec.name}, {"why", wrong.front()}}});
        if (w_.findMachine(spec.name).valid())
            return refusal({MAQUETA_TEXT("Refusals", "there is a machine called {machine} already"),
                            {{"machine", spec.name}}});
        if (spec.hostsMember(Role::Etcd) && w_.etcdRole() != Role::Etcd)
            return refusal({MAQUETA_TEXT(
                "Refusals", "etcd runs on the control-plane machines of this cluster: machines of "
                            "its own are chosen when a cluster is new")});
        if (!spec.like.empty() && !takeAfterImported(spec))
            return refusal({MAQUETA_TEXT("Refusals", "no imported node is called {machine}"),
                            {{"machine", spec.like}}});
        if (spec.cpuMilli <= 0 || spec.memoryBytes <= 0)
            return refusal({MAQUETA_TEXT("Refusals", "a machine needs CPU and memory")});
        step_.supervisor().addMachine(spec);
        return {};
    }
    Status operator()(const RemoveMachine& act) {
        return onMachine(act.machine, [&](network::MachineId id) -> Status {
            const Role role = w_.machine(id).spec.role;
            const bool member = w_.findProcess(id, ProcessKind::Etcd).valid();
            if (member && isLastVoter(id))
                return about(
                    act.machine,
                    MAQUETA_TEXT("Refusals",
                                 "{machine} cannot be removed: it holds the last voter of etcd"));
            if (role == Role::ControlPlane && w_.topology().count(role) == 1)
                return about(act.machine,
                             MAQUETA_TEXT("Refusals", "{machine} cannot be removed: it has the "
                                                      "last API server"));
            if (role == Role::Client || role == Role::LoadBalancer)
                return about(
                    act.machine,
                    MAQUETA_TEXT("Refusals",
                                 "{machine} cannot be removed: the cluster needs its {what}"),
                    text(role));
            if (member && !act.byForce) return step_.etcdOperator().beginLeaving(id);
            step_.supervisor().removeMachine(id);
            return {};
        });
    }
    // A Node whose machine has gone already is drained and deleted all the same.
    Status operator()(const RemoveWorker& act) {
        const network::MachineId id = w_.findMachine(act.machine);
        const bool hasNode = api::ClusterView(w_.storeRoot()).node(act.machine) != nullptr;
        if (!id.valid() && !hasNode) return noSuchMachine(act.machine);
        if (id.valid() && w_.machine(id).spec.role != Role::Worker)
            return about(act.machine, MAQUETA_TEXT("Refusals", "{machine} is not a worker"));
        if (!hasNode)
            return about(act.machine,
                         MAQUETA_TEXT("Refusals", "{machine} has no Node to drain: take the "
                                                  "machine away instead"));
        return ask(act);
    }
    Status operator()(const PowerOff& act) {
        return onMachine(act.machine, [&](network::MachineId id) -> Status {
            if (!w_.machine(id).on)
                return about(act.machine, MAQUETA_TEXT("Refusals", "{machine} is off already"));
            Beat b = step_.reporter().machineBeat(id, BeatKind::PowerLost, "loses power");
            b.fields.emplace_back(field::heldLeases, step_.reporter().leasesHeldOn(id));
            b.fields.emplace_back(field::sinceRenewal, Ages{step_.reporter().sinceRenewalOn(id)});
            b.fields.emplace_back(field::ready, step_.reporter().saidReady(id));
            step_.beat(std::move(b));
            step_.supervisor().powerOff(id);
            return {};
        });
    }
    Status operator()(const PowerOn& act) {
        return onMachine(act.machine, [&](network::MachineId id) -> Status {
            if (w_.machine(id).on)
                return about(act.machine, MAQUETA_TEXT("Refusals", "{machine} is on already"));
            step_.beat(step_.reporter().machineBeat(id, BeatKind::PowerBack, "has power again"));
            step_.supervisor().powerOn(id);
            return {};
        });
    }
    Status operator()(const CrashProcess& act) {
        return onProcess(act.machine, act.process, [&](network::ProcessId id) -> Status {
            if (!w_.process(id).running)
                return about(act.machine,
                             MAQUETA_TEXT("Refusals", "the {what} of {machine} does not run"),
                             text(act.process));
            Beat b = step_.reporter().machineBeat(w_.process(id).machine, BeatKind::ProcessCrashed,
                                                  std::string(text(act.process)) + " crashes");
            b.process = id;
            b.fields.emplace_back(field::process, text(act.process));
            step_.beat(std::move(b));
            step_.supervisor().crash(id, act.staysDown);
            return {};
        });
    }
    Status operator()(const StartProcess& act) {
        return onProcess(act.machine, act.process, [&](network::ProcessId id) -> Status {
            if (!w_.machine(w_.process(id).machine).on)
                return about(act.machine, MAQUETA_TEXT("Refusals", "{machine} has no power"));
            if (w_.process(id).running && !w_.hasWrongPort(id))
                return about(act.machine,
                             MAQUETA_TEXT("Refusals", "the {what} of {machine} runs already"),
                             text(act.process));
            if (!step_.etcdOperator().restoreLets(act.process))
                return about(
                    act.machine,
                    MAQUETA_TEXT("Refusals", "a restore is running: it starts the {what} itself"),
                    text(act.process));
            step_.supervisor().startWanted(id);
            return {};
        });
    }
    Status operator()(const ExecInContainer& act) { return step_.sandboxes().exec(act, number_); }
    Status operator()(const CommandOutput& act) { return step_.sandboxes().giveOutput(act); }
    Status operator()(const WriteToContainer& act) { return step_.sandboxes().write(act); }
    Status operator()(const ConnectToPod& act) { return step_.exchanges().connect(act); }
    Status operator()(const PublishImage& act) { return step_.sandboxes().publish(act); }
    Status operator()(const PullCable& act) { return cable(act.machine, false); }
    Status operator()(const PlugCable& act) { return cable(act.machine, true); }
    Status operator()(const CutNetwork& act) {
        if (act.sideA.empty() || act.sideB.empty())
            return refusal({MAQUETA_TEXT("Refusals", "a cut needs machines on both sides")});
        for (const auto* side : {&act.sideA, &act.sideB})
            for (const std::string& name : *side)
                if (!w_.findMachine(name).valid()) return noSuchMachine(name);
        for (const std::string& name : act.sideA)
            if (base::isAmong(name, act.sideB))
                return about(name, MAQUETA_TEXT("Refusals", "{machine} cannot be on both sides"));
        if (base::isAmong(act, w_.cuts()))
            return refusal({MAQUETA_TEXT("Refusals", "the network is cut there already")});
        step_.faults().cut(act);
        return {};
    }
    Status operator()(const HealNetwork&) {
        if (!step_.faults().networkBroken())
            return refusal({MAQUETA_TEXT("Refusals", "the network is not cut: nothing to repair")});
        step_.faults().healNetwork();
        return {};
    }
    Status operator()(const HealCut& act) { return step_.faults().healCut(act.cut); }
    Status operator()(const InjectFault& act) { return step_.faults().injectFault(act.fault); }
    Status operator()(const HealFault& act) { return step_.faults().healFault(act.fault); }
    Status operator()(const HealEverything&) { return step_.faults().healEverything(); }
    Status operator()(const SetUsage& act) { return step_.sandboxes().setUsage(act); }
    Status operator()(const Misbehave& act) { return step_.sandboxes().misbehave(act); }
    Status operator()(const SetVisitors& act) { return step_.visits().set(act); }
    Status operator()(const SendRequest& act) { return step_.visits().follow(act); }
    Status operator()(const SaveSnapshot& act) {
        return step_.etcdOperator().saveSnapshot(act.machine);
    }
    Status operator()(const LoadSnapshot& act) { return step_.etcdOperator().loadSnapshot(act); }
    Status operator()(const DisarmAlarms&) {
        if (!w_.hasAlarm()) return refusal({MAQUETA_TEXT("Refusals", "etcd has no alarm")});
        step_.etcdOperator().disarm();
        return {};
    }

    Status operator()(const MoveLeader& act) {
        return onProcess(act.machine, ProcessKind::Etcd, [&](network::ProcessId id) {
            return step_.etcdOperator().moveLeader(id);
        });
    }
    Status operator()(const RestoreSnapshot& act) {
        if (w_.restoring() && !step_.etcdOperator().restoreWaits())
            return refusal({MAQUETA_TEXT("Refusals", "a restore is running already")});
        if (act.snapshot == 0 || act.snapshot > w_.shelf().size())
            return refusal({MAQUETA_TEXT("Refusals", "there is no snapshot {number}"),
                            {{"number", std::to_string(act.snapshot)}}});
        const std::int64_t revision = w_.shelf()[act.snapshot - 1].content.revision;
        const std::int64_t room = std::max<std::int64_t>(0, store::latestRevision - revision);
        if (act.bumpRevision < 0 || act.bumpRevision > room)
            return refusal(
                {MAQUETA_TEXT("Refusals", "revision {revision} cannot be raised by {bump}, only by "
                                          "0 to {most}"),
                 {{"revision", std::to_string(revision)},
                  {"bump", std::to_string(act.bumpRevision)},
                  {"most", std::to_string(room)}}});
        if (Status removable = checkRemovalBeforeRestore(act.remove); !removable) return removable;
        step_.etcdOperator().beginRestore(act);
        return {};
    }
    Status operator()(const ChangeMachine& act) {
        return onMachine(act.machine, [&](network::MachineId id) -> Status {
            step_.supervisor().changeMachine(id, act);
            if (!w_.machine(id).on) return {};
            if (Status off = (*this)(PowerOff{act.machine}); !off) return off;
            return (*this)(PowerOn{act.machine});
        });
    }
    Status operator()(const ClientRequest& request) {
        auto requests =
            requestsOf(request, number_, w_.storeRoot().table, w_.configuration().version());
        if (!requests) return requests.error();
        return step_.supervisor().ask(*std::move(requests));
    }
    Status operator()(const ApplyObjects& act) {
        step_.sandboxes().buildImagesOf(act.objects);
        return ask(act);
    }
    Status operator()(const auto& request) { return ask(request); }

private:
    Status ask(const Intervention& request) {
        auto requests = requestsOf(request, number_);
        if (!requests) return requests.error();
        return step_.supervisor().ask(*std::move(requests));
    }
    // About a machine, and a part of it that is called `what`.
    static Error about(const std::string& machine, const char* pattern,
                       std::string_view what = {}) {
        return refusal({pattern, {{"machine", machine}, {"what", std::string(what)}}});
    }
    static Error noSuchMachine(const std::string& name) {
        return about(name, MAQUETA_TEXT("Refusals", "there is no machine called {machine}"));
    }
    Status onMachine(const std::string& name, auto&& then) {
        const network::MachineId id = w_.findMachine(name);
        if (!id.valid()) return noSuchMachine(name);
        return then(id);
    }
    Status onProcess(const std::string& name, ProcessKind kind, auto&& then) {
        return onMachine(name, [&](network::MachineId machine) -> Status {
            const network::ProcessId id = w_.findProcess(machine, kind);
            if (!id.valid())
                return about(name, MAQUETA_TEXT("Refusals", "{machine} has no {what}"), text(kind));
            return then(id);
        });
    }
    Status cable(const std::string& name, bool plugged) {
        return onMachine(name, [&](network::MachineId id) -> Status {
            if (w_.plugged(id) == plugged)
                return about(
                    name,
                    plugged ? MAQUETA_TEXT("Refusals", "the cable of {machine} is plugged already")
                            : MAQUETA_TEXT("Refusals", "the cable of {machine} is out already"));
            step_.faults().plug(id, plugged);
            Beat b = step_.reporter().machineBeat(
                id, plugged ? BeatKind::CablePlugged : BeatKind::CablePulled,
                plugged ? "is plugged in again" : "has its cable pulled");
            if (!plugged)
                b.fields.emplace_back(field::sinceRenewal,
                                      Ages{step_.reporter().sinceRenewalOn(id)});
            step_.beat(std::move(b));
            return {};
        });
    }
    // No other machine that is still there holds a vote: with it, the data would go.
    bool isLastVoter(network::MachineId id) const {
        const World::Electorate electorate = w_.electorate();
        return std::ranges::none_of(w_.existingMachines(), [&](network::MachineId other) {
            return other != id &&
                   w_.viewOf(electorate, w_.raftIdOf(other)).membership == Membership::Voter;
        });
    }
    Status checkRemovalBeforeRestore(const std::vector<std::string>& names) const {
        for (const std::string& name : names) {
            const network::MachineId id = w_.findMachine(name);
            if (!id.valid()) return noSuchMachine(name);
            if (!w_.findProcess(id, ProcessKind::Etcd).valid())
                return about(name, MAQUETA_TEXT("Refusals", "{machine} has no {what}"), "etcd");
        }

        const auto stays = [&](network::ProcessId id) {
            return w_.hostOf(id).exists && !base::isAmong(w_.hostOf(id).spec.name, names);
        };
        for (const ProcessKind kind : {ProcessKind::Etcd, ProcessKind::ApiServer})
            if (std::ranges::none_of(w_.processesOf(kind), stays))
                return about({}, MAQUETA_TEXT("Refusals", "the restore would leave no {what}"),
                             text(kind));
        return {};
    }
    // What is not given of a copy is as in the original. Returns false when there is no original.
    bool takeAfterImported(MachineSpec& spec) const {
        const node::Imported* imported = w_.kubeletOptions().imported.get();
        if (!imported || !imported->nodes.contains(spec.like)) return false;
        const MachineSpec usual;
        const MachineSpec its = specOf(*imported->nodes.find(spec.like)->second);
        if (spec.zone.empty()) spec.zone = its.zone;
        if (spec.cpuMilli == usual.cpuMilli) spec.cpuMilli = its.cpuMilli;
        if (spec.memoryBytes == usual.memoryBytes) spec.memoryBytes = its.memoryBytes;
        if (spec.diskBytes == usual.diskBytes) spec.diskBytes = its.diskBytes;
        return true;
    }
    std::string freeName(Role role) const {
        for (int i = 1;; ++i) {
            std::string name = std::string(text(role)) + "-" + std::to_string(i);
            if (!w_.findMachine(name).valid()) return name;
        }
    }

    const Machines& w_;
    TrafficStep& step_;
    std::uint64_t number_;
};

// Whether it is a request that nothing stands against: it makes sense, and somebody is there to
// ask.
bool canBeAsked(const World& w, const Intervention& act) {
    if (std::holds_alternative<RemoveWorker>(act)) return false; // Its machine is checked, too.
    const auto* ofClient = std::get_if<ClientRequest>(&act);
    if (ofClient ? !requestsOf(*ofClient, 0, w.storeRoot().table, w.configuration().version())
                 : !isRequest(act) || !requestsOf(act, 0))
        return false;
    return std::ranges::any_of(w.processesOf(ProcessKind::Client),
                               [&](network::ProcessId id) { return w.process(id).running; });
}

// The workload whose program the act is aimed at, if it is aimed at one.
api::ObjectId workloadOf(const World& w, const Intervention& act) {
    const auto of = [&](const auto& aimed) {
        const api::ClusterView view = w.storeRoot();
        const auto* pod = view.get<api::Pod>(aimed.ns, aimed.pod);
        return pod ? view.workloadOf(*pod) : api::ObjectId{.name = aimed.workload};
    };
    if (const auto* usage = std::get_if<SetUsage>(&act)) return of(*usage);
    const auto* program = std::get_if<Misbehave>(&act);
    return program ? of(*program) : api::ObjectId();
}

// The one label that a patch sets ("disk=ssd") or removes ("disk"). Such a write makes no beat.
void addLabel(Beat& acted, const Intervention& act) {
    const auto* request = std::get_if<ClientRequest>(&act);
    if (!request || request->method != "PATCH" || !request->body) return;
    const base::Json& labels = api::codec::at(api::codec::at(*request->body, "metadata"), "labels");
    if (!labels.is_object() || labels.size() != 1) return;
    const auto label = labels.begin();
    if (label->is_string())
        acted.fields.emplace_back(field::added,
                                  Names{label.key() + '=' + label->get<std::string>()});
    else
        acted.fields.emplace_back(field::removed, Names{label.key()});
}

// `kubectl drain` of a node that is cordoned already begins with an eviction.
void addDrainedNode(Beat& acted, const Intervention& act, const api::ClusterView& view) {
    const auto* request = std::get_if<ClientRequest>(&act);
    if (!request) return;

    // "api", "v1", "namespaces", the namespace, "pods", the name, "eviction"
    const auto parts = base::wordsOf(base::cut(request->path, '?').first, "/");
    if (parts.size() != 7 || parts[6] != "eviction") return;
    const auto* pod = view.get<api::Pod>(parts[3], parts[5]);
    const api::Node* node = pod ? view.node(pod->nodeName) : nullptr;
    if (node && node->unschedulable) acted.fields.emplace_back(field::node, pod->nodeName.str());
}

} // namespace

Status World::carryOut(const Intervention& act, std::uint64_t number, Observer& observer) {
    Beat b;
    b.kind = BeatKind::Acted;
    b.part = "you";
    b.setSentence(sentenceOf(act));
    b.fields.emplace_back(field::act, number);
    b.fields.emplace_back(field::isRequest, isRequest(act));
    b.fields.emplace_back(field::effect, static_cast<int>(effectOf(act)));
    if (const std::string session = sessionOf(act); !session.empty())
        b.fields.emplace_back(field::session, session);
    if (const api::ObjectId workload = workloadOf(*this, act); !workload.name.empty()) {
        b.fields.emplace_back(field::workload, workload.name);
        b.fields.emplace_back(field::workloadKind, workload.kind);
    }
    if (act.isBuiltIn && effectOf(act) == ActEffect::VisitorsCome)
        b.fields.emplace_back(field::how, "built-in");
    addLabel(b, act);
    addDrainedNode(b, act, storeRoot());
    // A refused act must leave no mark, not even a beat: it is tried on a copy first, which costs a
    // few counts. A request that is in order needs no trial, and there the copy would hold all
    // requests that wait.
    if (!canBeAsked(*this, act)) {
        World trial(*this);
        BlindObserver blind;
        TrafficStep trialStep = trial.beginStep(blind);
        if (Status status = std::visit(Actor(trialStep, number), act); !status) return status;
    }
    TrafficStep real = beginStep(observer);
    // A request through kubectl has a story of its own, unless it only repeats one.
    const auto* connection = std::get_if<ConnectToPod>(&act);
    const bool isThroughKubectl = connection && connection->way != ConnectToPod::Way::Outside;
    if (!continuesSession(act) && !isThroughKubectl) real.setCause(real.beat(std::move(b)));
    real.visits().noteAction();
    const Status status = std::visit(Actor(real, number), act);
    if (!isRequest(act)) real.reporter().watchWrites();
    return status;
}

base::Status World::apply(const Intervention& act, std::uint64_t number, Observer& observer) {
    Status status;
    const auto thrown = base::recoverInCluster([&] { status = carryOut(act, number, observer); });
    return thrown ? base::internalError(*thrown) : status;
}

} // namespace maqueta::cluster
