// Interventions to and from JSON, by one table: a row has the name of an act, what it does, an
// example and its fields. An act without a row does not compile.
#include "document/act_fields.h"
#include "document/document.h"
#include "store/disk.h"

#include <tuple>
#include <type_traits>
#include <variant>

namespace maqueta::document {
namespace {

using base::Fields;
using base::Json;
using namespace cluster;

constexpr std::int64_t mostMilliCpu = 1'000'000'000;

// `io` reads, writes or lists (act_fields.h); `a` is const where it writes.
template <class A, class F>
struct Row {
    using Act = A;
    std::string_view name;
    std::string_view says;
    std::string_view example; // as in a script, without its time
    F fields;
};
template <class A, class F>
constexpr Row<A, F> row(std::string_view name, std::string_view says, std::string_view example,
                        F fields) {
    return {name, says, example, fields};
}

void machineFields(auto& io, auto& spec) {
    const MachineSpec usual;
    io.text({"name", "the next free one of its role unless given"}, spec.name);
    io.choice({"role", "what it is for"}, spec.role, Role::Worker);
    io.text({"zone", "the label topology.kubernetes.io/zone of its node"}, spec.zone);
    io.number({"cpuMilli", "its processors", false, "thousandths of a core"}, spec.cpuMilli,
              usual.cpuMilli, 1, mostMilliCpu);
    io.number({"memoryBytes", "its memory", false, "bytes"}, spec.memoryBytes, usual.memoryBytes, 1,
              INT64_MAX);
    io.number({"diskBytes", "its disk", false, "bytes"}, spec.diskBytes, usual.diskBytes, 1,
              INT64_MAX);
    io.text({"like", "an imported node, whose labels, taints, zone and size it gets", true},
            spec.like);
    io.flag({"managed", "of a control plane: it is no node", true}, spec.managed, false);
}

void targetFields(auto& io, auto& act) {
    io.text({"pod", "its name"}, act.pod);
    io.text({"workload", "in the place of a pod: all that belong to it"}, act.workload);
    io.text({"container", "the first unless given"}, act.container);
}

void cutFields(auto& io, auto& cut) {
    io.texts({"sideA", "machines on one side"}, cut.sideA);
    io.texts({"sideB", "machines on the other side"}, cut.sideB);
    io.flag({"oneWay", "only what side A sends is lost"}, cut.oneWay, false);
}

void faultFields(auto& io, auto& fault) {
    io.choice({"fault", "what is broken"}, fault.kind);
    io.need({"machine", "where"}, fault.machine);
    const FaultInfo& of = info(fault.kind);
    if (io.asks(!of.unit.empty()))
        io.amount({"amount", "how much; see below for units, limits and the usual amounts"},
                  fault.amount, of);
    if (io.asks(of.place == FaultPlace::Process))
        io.choice({"process", "of pause and crash-loop: which one"}, fault.process);
    if (io.asks(of.place == FaultPlace::Link)) {
        io.text({"other", "of the network: the machine at the other end; all of them unless given",
                 true},
                fault.other);
        io.flag({"oneWay", "of the network: only what the machine sends"}, fault.oneWay, false);
    }
}

constexpr const char* ofObject = "its namespace";

constexpr auto tableOfActs = std::tuple(
    row<AddMachine>("add-machine", "adds a machine and switches it on",
                    R"({"act": "add-machine", "machine": {"role": "worker", "zone": "zone-a"}})",
                    [](auto& io, auto& a) {
                        io.group({"machine", "what it is like"},
                                 [&](auto& inner) { machineFields(inner, a.spec); });
                    }),
    row<RemoveMachine>(
        "remove-machine", "takes a machine away with its disk; a member leaves etcd before",
        R"({"act": "remove-machine", "machine": "worker-4"})",
        [](auto& io, auto& a) {
            io.need({"machine", "which one"}, a.machine);
            io.flag({"byForce", "pulled out, without asking etcd", true}, a.byForce, false);
        }),
    row<PowerOff>("power-off", "cuts the power of a machine",
                  R"({"act": "power-off", "machine": "worker-2"})",
                  [](auto& io, auto& a) {
                      io.need({"machine", "which one"}, a.machine);
                  }),
    row<PowerOn>("power-on", "gives a machine its power back",
                 R"({"act": "power-on", "machine": "worker-2"})",
                 [](auto& io, auto& a) {
                     io.need({"machine", "which one"}, a.machine);
                 }),
    row<CrashProcess>(
        "crash", "ends a process at once",
        R"({"act": "crash", "machine": "control-plane-1", "process": "kube-scheduler"})",
        [](auto& io, auto& a) {
            io.need({"machine", "where it runs"}, a.machine);
            io.choice({"process", "which one"}, a.process);
            io.flag({"staysDown", "its supervisor does not start it again"}, a.staysDown, false);
        }),
    row<StartProcess>(
        "start", "starts a process that stayed down",
        R"({"act": "start", "machine": "control-plane-1", "process": "kube-scheduler"})",
        [](auto& io, auto& a) {
            io.need({"machine", "where it runs"}, a.machine);
            io.choice({"process", "which one"}, a.process);
        }),
    row<PullCable>("pull-cable", "pulls the network cable of a machine",
                   R"({"act": "pull-cable", "machine": "worker-1"})",
                   [](auto& io, auto& a) {
                       io.need({"machine", "which one"}, a.machine);
                   }),
    row<PlugCable>("plug-cable", "plugs it in again",
                   R"({"act": "plug-cable", "machine": "worker-1"})",
                   [](auto& io, auto& a) {
                       io.need({"machine", "which one"}, a.machine);
                   }),
    row<CutNetwork>(
        "cut-network", "loses every message between two groups of machines",
        R"({"act": "cut-network", "sideA": ["worker-1"], "sideB": ["control-plane-1"]})",
        [](auto& io, auto& a) { cutFields(io, a); }),
    row<HealNetwork>("heal-network",
                     "plugs every cable in, closes every cut and ends all trouble on the way",
                     R"({"act": "heal-network"})", [](auto&, auto&) {}),
    row<HealCut>("heal-cut", "closes the one cut that was made with these sides",
                 R"({"act": "heal-cut", "sideA": ["worker-1"], "sideB": ["control-plane-1"]})",
                 [](auto& io, auto& a) { cutFields(io, a.cut); }),
    row<InjectFault>(
        "inject-fault", "breaks something until it is healed",
        R"({"act": "inject-fault", "fault": "slow-disk", "machine": "control-plane-1", )"
        R"("amount": 200})",
        [](auto& io, auto& a) { faultFields(io, a.fault); }),
    row<HealFault>("heal-fault", "heals that fault, whatever its amount",
                   R"({"act": "heal-fault", "fault": "slow-disk", "machine": "control-plane-1"})",
                   [](auto& io, auto& a) { faultFields(io, a.fault); }),
    row<HealEverything>("heal-everything",
                        "heals power, processes, cables, cuts and every fault that can be healed",
                        R"({"act": "heal-everything"})", [](auto&, auto&) {}),
    row<SetUsage>(
        "set-usage", "sets the measured load of a container, or of a workload, from now on",
        R"({"act": "set-usage", "pod": "web", "cpuMilli": 900, "memoryBytes": 268435456})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            targetFields(io, a);
            io.number({"cpuMilli", "processor time, of a workload that of all its pods together",
                       false, "thousandths of a core"},
                      a.cpuMilli, 0, 0, mostMilliCpu);
            io.number({"memoryBytes", "memory of each pod", false, "bytes"}, a.memoryBytes, 0, 0,
                      INT64_MAX);
        }),
    row<Misbehave>(
        "misbehave", "makes the program in a container do something wrong, or well again",
        R"({"act": "misbehave", "workload": "web", "how": "silent"})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            targetFields(io, a);
            io.choice({"how", "silent: it runs and does not answer; slow: it answers after 5 s"},
                      a.how);
        }),
    row<SetVisitors>(
        "visitors", "lets people outside ask for something, again and again",
        R"({"act": "visitors", "name": "v1", "to": "service/default/web", "perSecond": 40})",
        [](auto& io, auto& a) {
            io.text({"name", "tells several apart; the same one again is changed"}, a.name,
                    "visitors");
            io.text({"to", "service/NAMESPACE/NAME, ingress/HOST/PATH or name/NAME"}, a.to);
            io.number({"perSecond", "how many; 0 takes them away"}, a.perSecond, 10, 0, 100'000);
            io.choice({"curve", "steady, or with the hours of a day"}, a.curve,
                      cluster::SetVisitors::Curve::Steady);
        }),
    row<SendRequest>(
        "request", "sends one request, and follows it step by step",
        R"({"act": "request", "workload": "web", "to": "http://db:5432"})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.text({"pod", "who asks"}, a.pod);
            io.text({"workload", "in the place of the pod: the first that runs; "
                                 "somebody outside unless one of the two is given"},
                    a.workload);
            io.need({"to", "as a program has it; of somebody outside as for visitors"}, a.to);
        }),
    row<ExecInContainer>(
        "exec", "runs a command in a container, as kubectl exec does",
        R"({"act": "exec", "pod": "web-0", "command": ["ls", "/"]})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"pod", "its name"}, a.pod);
            io.text({"container", "the first unless given"}, a.container);
            io.texts({"command", "the program and its arguments; without any it attaches"},
                     a.command);
            io.flag({"stdin", "the command waits for what is typed", true}, a.opensStdin, false);
            io.flag({"tty", "it has a terminal", true}, a.tty, false);
            io.text({"session", "the act \"type\" names the command by it", true}, a.session);
        }),
    row<WriteToContainer>(
        "type", "gives input to a command in a container",
        R"({"act": "type", "pod": "web-0", "session": "mine", "text": "ls\n"})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"pod", "its name"}, a.pod);
            io.text({"session", "that of the act \"exec\""}, a.session);
            io.text({"attachedTo", "the input goes to this container's own command", true},
                    a.attachedTo);
            io.textOrBytes({"text", "what is typed", true}, a.bytes);
            io.choice({"then", "what follows the text"}, a.then, WriteToContainer::Then::Nothing);
        }),
    row<ConnectToPod>(
        "connect", "makes one connection from the person's computer",
        R"({"act": "connect", "pod": "web-0", "port": 80, "text": "GET / HTTP/1.0\r\n\r\n"})",
        [](auto& io, auto& a) {
            io.choice({"way", "how it comes in"}, a.way, ConnectToPod::Way::PortForward);
            io.text({"namespace", ofObject}, a.ns, "default");
            io.text({"pod", "its name"}, a.pod);
            io.text({"to", "from outside it is written as for visitors", true}, a.to);
            io.number({"port", "0 means a Service's first one"}, a.port, 0, 0, UINT16_MAX);
            io.textOrBytes({"text", "what is sent", true}, a.bytes);
            io.text({"ticket", "the answer is kept under it", true}, a.ticket);
            io.text({"session", "connections with the same one are undone together", true},
                    a.session);
            io.flag({"further", "it makes no mark of its own", true}, a.further, false);
        }),
    row<PublishImage>("publish-image", "says that the registry has an image",
                      R"({"act": "publish-image", "image": "nginx:1.91"})",
                      [](auto& io, auto& a) {
                          io.need({"image", "it is spelled as in the pod"}, a.image);
                      }),
    row<SaveSnapshot>(
        "save-snapshot", "puts a snapshot of etcd on the shelf", R"({"act": "save-snapshot"})",
        [](auto& io, auto& a) {
            io.text({"machine", "whose member is asked; that of the leader unless given"},
                    a.machine);
        }),
    row<LoadSnapshot>(
        "load-snapshot", "puts the snapshot of a file on the shelf",
        R"({"act": "load-snapshot", "file": "before.snapshot"})",
        [](auto& io, auto& a) {
            io.need({"file", "its name; of a script, from the folder of the script"}, a.file);
            io.bytes({"content", "what is in it; a script leaves it out, and the file is read"},
                     a.content);
            io.flag({"anyCluster", "one of another etcd cluster, too"}, a.anyCluster, false);
        }),
    row<MoveLeader>("move-leader", "hands the lead of etcd over",
                    R"({"act": "move-leader", "machine": "control-plane-2"})",
                    [](auto& io, auto& a) {
                        io.need({"machine", "whose member leads then"}, a.machine);
                    }),
    row<RestoreSnapshot>(
        "restore-snapshot", "restores a snapshot of the shelf into every member of etcd",
        R"({"act": "restore-snapshot", "snapshot": 1})",
        [](auto& io, auto& a) {
            io.number({"snapshot", "its number on the shelf"}, a.snapshot, 1, 1, UINT32_MAX);
            io.number({"bumpRevision", "revisions go on so far above the snapshot's", true},
                      a.bumpRevision, 0, 0, store::latestRevision);
            io.flag(
                {"restartOthers", "scheduler, controller manager and kubelets start anew", true},
                a.restartOthers, true);
        }),
    row<ApplyObjects>("apply", "applies manifests, as kubectl apply does",
                      R"({"act": "apply", "objects": [{"apiVersion": "v1", "kind": "Namespace", )"
                      R"("metadata": {"name": "shop"}}]})",
                      [](auto& io, auto& a) {
                          io.text({"title", "how the timeline calls it"}, a.title);
                          io.objects({"objects", "the manifests, as JSON"}, a.objects);
                          io.texts({"texts", "the text that each had in its file", true}, a.texts);
                          io.choice({"validation", "whether unknown fields are refused, or taken "
                                                   "as documents of older versions took them"},
                                    a.validation, ApplyObjects::Validation::Strict);
                      }),
    row<ScaleObject>(
        "scale", "sets the number of replicas, as kubectl scale does",
        R"({"act": "scale", "name": "web", "replicas": 5})",
        [](auto& io, auto& a) {
            io.text({"kind", "of what"}, a.kind, "Deployment");
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"name", "its name"}, a.name);
            io.number({"replicas", "how many pods it is to have"}, a.replicas, 1, 0, INT32_MAX);
        }),
    row<SetImage>("set-image", "changes the image of a container, as kubectl set image does",
                  R"({"act": "set-image", "name": "web", "image": "nginx:1.28"})",
                  [](auto& io, auto& a) {
                      io.text({"kind", "of what"}, a.kind, "Deployment");
                      io.text({"namespace", ofObject}, a.ns, "default");
                      io.need({"name", "its name"}, a.name);
                      io.text({"container", "the first unless given"}, a.container);
                      io.need({"image", "the new one"}, a.image);
                  }),
    row<UndoRollout>("undo-rollout", "takes a Deployment back, as kubectl rollout undo does",
                     R"({"act": "undo-rollout", "name": "web"})",
                     [](auto& io, auto& a) {
                         io.text({"namespace", ofObject}, a.ns, "default");
                         io.need({"name", "of the Deployment"}, a.name);
                         io.number({"toRevision", "which one; 0 is the one before", true},
                                   a.toRevision, 0, 0, INT64_MAX);
                     }),
    row<DeleteObject>("delete", "deletes an object, as kubectl delete does",
                      R"({"act": "delete", "kind": "Deployment", "name": "web"})",
                      [](auto& io, auto& a) {
                          io.need({"kind", "of what"}, a.kind);
                          io.text({"namespace", ofObject}, a.ns, "default");
                          io.need({"name", "its name"}, a.name);
                          io.number({"graceSeconds",
                                     "how long its pods have to end; their own time unless given",
                                     true, "seconds"},
                                    a.graceSeconds, 0, INT32_MAX);
                      }),
    row<Cordon>("cordon", "lets no more pods on a node", R"({"act": "cordon", "node": "worker-1"})",
                [](auto& io, auto& a) {
                    io.fixed(a.unschedulable, true);
                    io.need({"node", "which one"}, a.node);
                }),
    row<Cordon>("uncordon", "lets pods on it again", R"({"act": "uncordon", "node": "worker-1"})",
                [](auto& io, auto& a) {
                    io.fixed(a.unschedulable, false);
                    io.need({"node", "which one"}, a.node);
                }),
    row<Drain>(
        "drain", "cordons a node and evicts its pods, as kubectl drain does",
        R"({"act": "drain", "node": "worker-1"})",
        [](auto& io, auto& a) {
            io.need({"node", "which one"}, a.node);
            io.number(
                {"timeoutSeconds", "when it is given up; never unless given", true, "seconds"},
                a.timeoutSeconds, 0, INT32_MAX);
            io.flag({"force", "pods that nothing would replace go, too", true}, a.force, false);
        }),
    row<EditObjects>(
        "edit", "creates, changes and deletes objects, up to the first refusal",
        R"({"act": "edit", "edits": [{"after": {"apiVersion": "v1", "kind": "Namespace", )"
        R"("metadata": {"name": "shop"}}}]})",
        [](auto& io, auto& a) {
            io.groups(
                {"edits", "one for each object; only what differs is sent"}, a.edits,
                [](auto& inner, auto& edit) {
                    inner.json({"before", "its manifest; left out, the object is created"},
                               edit.before);
                    inner.json({"after", "its new manifest; left out, it is deleted"}, edit.after);
                });
        }),
    row<ChangeMachine>(
        "change-machine", "gives a machine another zone or size, and starts it again",
        R"({"act": "change-machine", "machine": "worker-2", "cpuMilli": 8000})",
        [](auto& io, auto& a) {
            io.need({"machine", "which one"}, a.machine);
            io.text({"zone", "its new zone"}, a.zone);
            io.number({"cpuMilli", "its processors; 0 keeps them", false, "thousandths of a core"},
                      a.cpuMilli, 0, 0, mostMilliCpu);
            io.number({"memoryBytes", "its memory; 0 keeps it", false, "bytes"}, a.memoryBytes, 0,
                      0, INT64_MAX);
        }),
    row<ClientRequest>(
        "client-request", "a write of a real client, as it came over HTTP",
        R"({"act": "client-request", "method": "DELETE", "path": "/api/v1/nodes/worker-1"})",
        [](auto& io, auto& a) {
            io.need({"method", "POST, PUT, PATCH or DELETE"}, a.method);
            io.need({"path", "what it is about, with its query"}, a.path);
            io.text({"contentType", "of a PATCH: which kind of patch it is", true}, a.contentType);
            io.text({"user", "who asked", true}, a.user);
            io.texts(
                {"groups", "the user's groups; without any, nothing counts as an escalation", true},
                a.groups);
            io.text({"client", "its User-Agent", true}, a.client);
            io.text({"session", "requests with the same one are undone together", true}, a.session);
            io.json({"body", "what was sent", true}, a.body);
        }));

// Calls f with each row until it returns true.
template <class F>
bool anyRow(F&& f) {
    return std::apply([&](const auto&... rows) { return (f(rows) || ...); }, tableOfActs);
}

template <class Wanted, class Rows>
constexpr bool hasRow = false;
template <class Wanted, class... Rows>
constexpr bool
    hasRow<Wanted, const std::tuple<Rows...>> = (std::is_same_v<Wanted, typename Rows::Act> || ...);
template <class Acts>
constexpr bool allHaveRows = false;
template <class... Acts>
constexpr bool allHaveRows<std::variant<Acts...>> = (hasRow<Acts, decltype(tableOfActs)> && ...);
static_assert(allHaveRows<Intervention>, "an act has no row in the table of acts");

} // namespace

Json machineToJson(const MachineSpec& spec) {
    Json json = Json::object();
    FieldWriter writer(json);
    machineFields(writer, spec);
    return json;
}

base::Result<MachineSpec> machineFromJson(const Json& json, const base::Sentence& place) {
    Fields f(json, place);
    FieldReader reader(f);
    MachineSpec spec;
    machineFields(reader, spec);
    f.nothingElse();
    if (f.error()) return *f.error();
    return spec;
}

Json toJson(const Intervention& act) {
    Json json;
    std::visit(
        [&]<class A>(const A& a) {
            anyRow([&]<class R>(const R& row) {
                if constexpr (std::is_same_v<typename R::Act, A>) {
                    json = Json{{"act", row.name}};
                    FieldWriter writer(json);
                    row.fields(writer, a);
                    return writer.fits();
                }
                return false;
            });
        },
        act);
    return json;
}

Intervention readIntervention(Fields& f) {
    const std::string name = f.needText("act");
    Intervention act;
    const bool known = anyRow([&]<class R>(const R& row) {
        if (row.name != name) return false;
        FieldReader reader(f);
        typename R::Act read;
        row.fields(reader, read);
        act = std::move(read);
        return true;
    });
    if (!known)
        f.fail(
            {MAQUETA_TEXT("Refusals", "there is no action called \"{name}\""), {{"name", name}}});
    return act;
}

base::Result<Intervention> interventionFromJson(const Json& json) {
    Fields f(json, {MAQUETA_TEXT("Refusals", "action")});
    Intervention act = readIntervention(f);
    f.nothingElse();
    if (f.error()) return *f.error();
    return act;
}

std::vector<ActInfo> allActs() {
    std::vector<ActInfo> out;
    anyRow([&]<class R>(const R& row) {
        ActInfo info{.name = row.name, .says = row.says, .example = row.example, .fields = {}};
        FieldLister lister(info.fields);
        typename R::Act any;
        row.fields(lister, any);
        out.push_back(std::move(info));
        return false;
    });
    return out;
}

} // namespace maqueta::document
