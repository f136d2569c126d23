// Interventions to and from JSON, by one table: a row has the name of an act, what it does, an
// example and its fields. An act without a row does not compile.
#include "document/act_fields.h"
#include "document/document.h"
#include "document/migrations.h"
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

// `io` reads, writes or lists (act_fields.h).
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
    io.text({"name", "the name; by default, the next free name for its role"}, spec.name);
    io.choice({"role", "the role of the machine"}, spec.role, Role::Worker);
    io.text({"zone", "the label topology.kubernetes.io/zone of its node"}, spec.zone);
    io.number({"cpuMilli", "the CPU capacity", false, "thousandths of a core"}, spec.cpuMilli,
              usual.cpuMilli, 1, mostMilliCpu);
    io.number({"memoryBytes", "the memory size", false, "bytes"}, spec.memoryBytes,
              usual.memoryBytes, 1, INT64_MAX);
    io.number({"diskBytes", "the disk size", false, "bytes"}, spec.diskBytes, usual.diskBytes, 1,
              INT64_MAX);
    io.text({"like", "an imported node to copy labels, taints, zone and size from", true},
            spec.like);
    io.flag({"managed", "a control-plane machine that is not a node", true}, spec.managed, false);
    io.flag({"untainted", "a control-plane machine that takes any pod", true}, spec.untainted,
            false);
    io.flag({"etcd", "a control-plane machine with a member of an external etcd", true}, spec.etcd,
            false);
}

void bareMachineFields(FieldIo& io, MachineSpec& spec) {
    ActIo fields(io);
    machineFields(fields, spec);
}

void targetFields(auto& io, auto& act) {
    io.text({"pod", "the name of the pod"}, act.pod);
    io.text({"workload", "instead of pod: all pods of this workload"}, act.workload);
    io.text({"container", "the name of the container; by default, the first"}, act.container);
}

void cutFields(auto& io, auto& cut) {
    io.texts({"sideA", "machines on one side"}, cut.sideA);
    io.texts({"sideB", "machines on the other side"}, cut.sideB);
    io.flag({"oneWay", "drop only the messages that side A sends"}, cut.oneWay, false);
}

void faultFields(auto& io, auto& fault) {
    io.choice({"fault", "the type of fault"}, fault.kind);
    io.need({"machine", "the machine with the fault"}, fault.machine);
    const FaultInfo& of = info(fault.kind);
    if (io.asks(!of.unit.empty()))
        io.amount({"amount", "the size of the fault; see FAULTS below"}, fault.amount, of);
    if (io.asks(of.place == FaultPlace::Process))
        io.choice({"process", "for pause and crash-loop only"}, fault.process);
    if (io.asks(of.place == FaultPlace::Link)) {
        io.text(
            {"other", "for network faults: the machine at the other end; by default, all", true},
            fault.other);
        io.flag({"oneWay", "for network faults: affect only outgoing messages"}, fault.oneWay,
                false);
    }
}

constexpr auto onlyMachine = [](auto& io, auto& a) {
    io.need({"machine", "the name of the machine"}, a.machine);
};

constexpr const char* ofObject = "the namespace";

constexpr auto tableOfActs = std::tuple(
    row<AddMachine>("add-machine", "adds a machine and powers it on",
                    R"({"act": "add-machine", "machine": {"role": "worker", "zone": "zone-a"}})",
                    [](auto& io, auto& a) {
                        io.group({"machine", "the new machine"},
                                 [&](auto& inner) { machineFields(inner, a.spec); });
                    }),
    row<RemoveMachine>(
        "remove-machine", "removes a machine and its disk; an etcd member leaves etcd first",
        R"({"act": "remove-machine", "machine": "worker-4"})",
        [](auto& io, auto& a) {
            io.need({"machine", "the name of the machine"}, a.machine);
            io.flag({"byForce", "remove it without telling etcd", true}, a.byForce, false);
        }),
    row<PowerOff>("power-off", "cuts the power of a machine",
                  R"({"act": "power-off", "machine": "worker-2"})", onlyMachine),
    row<PowerOn>("power-on", "powers a machine on", R"({"act": "power-on", "machine": "worker-2"})",
                 onlyMachine),
    row<CrashProcess>(
        "crash", "kills a process",
        R"({"act": "crash", "machine": "control-plane-1", "process": "kube-scheduler"})",
        [](auto& io, auto& a) {
            io.need({"machine", "the machine that runs the process"}, a.machine);
            io.choice({"process", "the name of the process"}, a.process);
            io.flag({"staysDown", "do not restart the process automatically"}, a.staysDown, false);
        }),
    row<StartProcess>(
        "start", "starts a process that stayed down",
        R"({"act": "start", "machine": "control-plane-1", "process": "kube-scheduler"})",
        [](auto& io, auto& a) {
            io.need({"machine", "the machine that runs the process"}, a.machine);
            io.choice({"process", "the name of the process"}, a.process);
        }),
    row<PullCable>("pull-cable", "pulls the network cable of a machine",
                   R"({"act": "pull-cable", "machine": "worker-1"})", onlyMachine),
    row<PlugCable>("plug-cable", "plugs the network cable of a machine back in",
                   R"({"act": "plug-cable", "machine": "worker-1"})", onlyMachine),
    row<CutNetwork>(
        "cut-network", "drops every message between two groups of machines",
        R"({"act": "cut-network", "sideA": ["worker-1"], "sideB": ["control-plane-1"]})",
        [](auto& io, auto& a) { cutFields(io, a); }),
    row<HealNetwork>("heal-network",
                     "plugs in every cable, and repairs every cut and network fault",
                     R"({"act": "heal-network"})", [](auto&, auto&) {}),
    row<HealCut>("heal-cut", "repairs the cut that was made with these sides",
                 R"({"act": "heal-cut", "sideA": ["worker-1"], "sideB": ["control-plane-1"]})",
                 [](auto& io, auto& a) { cutFields(io, a.cut); }),
    row<InjectFault>("inject-fault", "injects a fault that lasts until it is repaired",
                     R"({"act": "inject-fault", "fault": "latency", "machine": "worker-1", )"
                     R"("amount": 200})",
                     [](auto& io, auto& a) { faultFields(io, a.fault); }),
    row<HealFault>("heal-fault", "repairs a fault, whatever its amount",
                   R"({"act": "heal-fault", "fault": "latency", "machine": "worker-1"})",
                   [](auto& io, auto& a) { faultFields(io, a.fault); }),
    row<HealEverything>(
        "heal-everything",
        "restores power, processes, cables and the network, and ends every repairable fault",
        R"({"act": "heal-everything"})", [](auto&, auto&) {}),
    row<SetUsage>(
        "set-usage", "sets the measured load of a container, or of a workload, from now on",
        R"({"act": "set-usage", "pod": "web", "cpuMilli": 900, "memoryBytes": 268435456})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            targetFields(io, a);
            io.number({"cpuMilli", "CPU use; for a workload, the total of all its pods", false,
                       "thousandths of a core"},
                      a.cpuMilli, 0, 0, mostMilliCpu);
            io.number({"memoryBytes", "the memory use of each pod", false, "bytes"}, a.memoryBytes,
                      0, 0, INT64_MAX);
        }),
    row<Misbehave>("misbehave", "makes the program in a container fail, or work again",
                   R"({"act": "misbehave", "workload": "web", "how": "silent"})",
                   [](auto& io, auto& a) {
                       io.text({"namespace", ofObject}, a.ns, "default");
                       targetFields(io, a);
                       io.choice({"how", "silent runs but never answers, and slow answers after 5 "
                                         "s. no-image, fails-probes and keeps-crashing hold for "
                                         "every container of its image. well ends all of these"},
                                 a.how);
                   }),
    row<SetVisitors>(
        "visitors", "sends a stream of requests from outside the cluster",
        R"({"act": "visitors", "name": "v1", "to": "service/default/web", "perSecond": 40})",
        [](auto& io, auto& a) {
            io.text({"name", "identifies this stream; use the same name again to change it"},
                    a.name, "visitors");
            io.text({"to", "service/NAMESPACE/NAME, ingress/HOST/PATH or name/NAME"}, a.to);
            io.number({"perSecond", "requests per second; 0 stops them"}, a.perSecond, 10, 0,
                      100'000);
            io.choice({"curve", "a constant rate, or one that follows the time of day"}, a.curve,
                      cluster::SetVisitors::Curve::Steady);
        }),
    row<SendRequest>(
        "request", "sends one request, and follows it step by step",
        R"({"act": "request", "workload": "web", "to": "http://db:5432"})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.text({"pod", "the pod that sends the request"}, a.pod);
            io.text({"workload", "instead of pod: the first running pod of this workload. With "
                                 "neither, the request comes from outside"},
                    a.workload);
            io.need({"to", "the address that a program would use; from outside, as for visitors"},
                    a.to);
        }),
    row<ExecInContainer>(
        "exec", "runs a command in a container, as kubectl exec does",
        R"({"act": "exec", "pod": "web-0", "command": ["ls", "/"]})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"pod", "the name of the pod, or node/NAME for a machine"}, a.pod);
            io.text({"container", "the name of the container; by default, the first"}, a.container);
            io.texts(
                {"command", "the program and its arguments; if empty, attach to the container"},
                a.command);
            io.flag({"stdin", "keep standard input open", true}, a.opensStdin, false);
            io.flag({"tty", "allocate a terminal", true}, a.tty, false);
            io.text({"session", "a name by which the action \"type\" refers to this command", true},
                    a.session);
            io.flag(
                {"inWindow",
                 "on a machine: ssh works, and kubectl and editors wait for the action \"output\"",
                 true},
                a.inWindow, false);
        }),
    row<WriteToContainer>(
        "type", "sends input to a command in a container",
        R"({"act": "type", "pod": "web-0", "session": "mine", "text": "ls\n"})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"pod", "the name of the pod, or node/NAME for a machine"}, a.pod);
            io.text({"session", "the session of the action \"exec\""}, a.session);
            io.text({"attachedTo", "send the input to the main process of this container", true},
                    a.attachedTo);
            io.textOrBytes({"text", "the input", true}, a.bytes);
            io.choice({"then", "what follows the text"}, a.then, WriteToContainer::Then::Nothing);
        }),
    row<CommandOutput>(
        "output", "gives a shell on a machine what its kubectl or editor has done",
        R"({"act": "output", "pod": "node/kubectl", "session": "mine", "status": 0})",
        [](auto& io, auto& a) {
            io.need({"pod", "node/NAME"}, a.pod);
            io.text({"session", "the session of the action \"exec\""}, a.session);
            io.number({"command", "counts the session's runs of kubectl and editors"}, a.command, 1,
                      1, INT32_MAX);
            io.someGroups({"files", "the files that it has written"}, a.files,
                          [](auto& of, auto& file) {
                              of.need({"path", "the whole path"}, file.path);
                              of.textOrBytes({"text", "the content"}, file.content);
                          });
            io.textOrBytes({"text", "its standard output", true}, a.out);
            io.text({"errors", "its standard error", true}, a.err);
            io.texts({"run", "a program that the machine runs for it", true}, a.run);
            io.number({"status", "its exit status, if it has ended"}, a.status, 0, UINT8_MAX);
            io.number({"port", "a port on which it now listens", true}, a.port, 0, 0, UINT16_MAX);
            io.number({"request", "the request to that port which the text answers, from 1", true},
                      a.request, 0, 0, INT32_MAX);
        }),
    row<ConnectToPod>(
        "connect", "opens one connection from your computer",
        R"({"act": "connect", "pod": "web-0", "port": 80, "text": "GET / HTTP/1.0\r\n\r\n"})",
        [](auto& io, auto& a) {
            io.choice({"way", "how the connection enters the cluster"}, a.way,
                      ConnectToPod::Way::PortForward);
            io.text({"namespace", ofObject}, a.ns, "default");
            io.text({"pod", "the name of the pod"}, a.pod);
            io.text({"to", "the target of a connection from outside, as for visitors", true}, a.to);
            io.number({"port", "the port; 0 means a Service's first port"}, a.port, 0, 0,
                      UINT16_MAX);
            io.textOrBytes({"text", "the data to send", true}, a.bytes);
            io.text({"ticket", "the key under which the response is stored", true}, a.ticket);
            io.text({"session", "connections with the same session are undone together", true},
                    a.session);
            io.flag({"further", "add no new mark to the timeline", true}, a.further, false);
        }),
    row<PublishImage>(
        "publish-image", "puts an image on the nodes and into the registry",
        R"({"act": "publish-image", "image": "nginx:1.91"})",
        [](auto& io, auto& a) {
            io.need({"image", "the image, spelled as in the pod"}, a.image);
            io.flag({"onlyOnNodes", "leave the registry as it is", true}, a.onlyOnNodes, false);
        }),
    row<SaveSnapshot>("save-snapshot", "saves an etcd snapshot to the list of snapshots",
                      R"({"act": "save-snapshot"})",
                      [](auto& io, auto& a) {
                          io.text({"machine",
                                   "the machine whose etcd member is read; by default, the leader"},
                                  a.machine);
                      }),
    row<LoadSnapshot>("load-snapshot", "adds a snapshot file to the list of snapshots",
                      R"({"act": "load-snapshot", "file": "before.snapshot"})",
                      [](auto& io, auto& a) {
                          io.need({"file", "the path of the file, relative to the script"}, a.file);
                          io.bytes({"content",
                                    "the snapshot itself; omit it in a script to read the file"},
                                   a.content);
                          io.flag({"anyCluster", "also accept a snapshot of another etcd cluster"},
                                  a.anyCluster, false);
                      }),
    row<MoveLeader>("move-leader", "transfers the leadership of etcd",
                    R"({"act": "move-leader", "machine": "control-plane-2"})",
                    [](auto& io, auto& a) {
                        io.need({"machine", "the machine of the new leader"}, a.machine);
                    }),
    row<DisarmAlarms>("disarm-alarms", "disarms the NOSPACE alarms of etcd",
                      R"({"act": "disarm-alarms"})", [](auto&, auto&) {}),
    row<RestoreSnapshot>(
        "restore-snapshot", "restores a snapshot from the list into every etcd member",
        R"({"act": "restore-snapshot", "snapshot": 1})",
        [](auto& io, auto& a) {
            io.number({"snapshot", "the number of the snapshot in the list"}, a.snapshot, 1, 1,
                      UINT32_MAX);
            io.number({"bumpRevision", "how much to add to the snapshot's revision", true},
                      a.bumpRevision, 0, 0, store::latestRevision);
            io.flag({"restartOthers",
                     "also restart the scheduler, the controller manager and the kubelets", true},
                    a.restartOthers, true);
            io.texts({"remove", "lost machines of etcd, which are removed first", true}, a.remove);
        }),
    row<ApplyObjects>(
        "apply", "applies manifests, as kubectl apply does",
        R"({"act": "apply", "objects": [{"apiVersion": "v1", "kind": "Namespace", )"
        R"("metadata": {"name": "shop"}}]})",
        [](auto& io, auto& a) {
            io.text({"title", "the label on the timeline"}, a.title);
            io.objects({"objects", "the manifests, as JSON"}, a.objects);
            io.texts({"texts", "the original text of each manifest", true}, a.texts);
            io.someObjects({"unapplied", "manifests that only figures show", true}, a.unapplied);
            io.texts({"standIns", "objects that figures leave out, as KIND/NAMESPACE/NAME", true},
                     a.standIns);
            io.flag({"forDrawing", "draw a design, whose pods are all blue", true}, a.forDrawing,
                    false);
            io.someObjects(
                {"foundCalls", "calls that files beside the manifests name, for figures", true},
                a.foundCalls);
            auto validation = api::FieldValidation::Strict;
            io.choice({"validation", "unknown fields are refused"}, validation, validation);
        }),
    row<ScaleObject>(
        "scale", "sets the number of replicas, as kubectl scale does",
        R"({"act": "scale", "name": "web", "replicas": 5})",
        [](auto& io, auto& a) {
            io.text({"kind", "the kind of object"}, a.kind, "Deployment");
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"name", "the name of the object"}, a.name);
            io.number({"replicas", "the desired number of pods"}, a.replicas, 1, 0, INT32_MAX);
        }),
    row<SetImage>(
        "set-image", "changes the image of a container, as kubectl set image does",
        R"({"act": "set-image", "name": "web", "image": "nginx:1.28"})",
        [](auto& io, auto& a) {
            io.text({"kind", "the kind of object"}, a.kind, "Deployment");
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"name", "the name of the object"}, a.name);
            io.text({"container", "the name of the container; by default, the first"}, a.container);
            io.need({"image", "the new image"}, a.image);
        }),
    row<ResizePod>(
        "resize", "gives a container other requests or limits in place, from Kubernetes 1.33 on",
        R"({"act": "resize", "name": "web", "cpu": "500m", "memoryLimit": "256Mi"})",
        [](auto& io, auto& a) {
            io.text({"namespace", ofObject}, a.ns, "default");
            io.need({"name", "the name of the pod"}, a.name);
            io.text({"container", "the name of the container; by default, the first"}, a.container);
            io.text({"cpu", "its request for CPU; by default, as it is"}, a.cpu);
            io.text({"memory", "its request for memory; by default, as it is"}, a.memory);
            io.text({"cpuLimit", "its limit of CPU; by default, as it is"}, a.cpuLimit);
            io.text({"memoryLimit", "its limit of memory; by default, as it is"}, a.memoryLimit);
        }),
    row<UndoRollout>("undo-rollout", "rolls a Deployment back, as kubectl rollout undo does",
                     R"({"act": "undo-rollout", "name": "web"})",
                     [](auto& io, auto& a) {
                         io.text({"namespace", ofObject}, a.ns, "default");
                         io.need({"name", "the name of the Deployment"}, a.name);
                         io.number({"toRevision",
                                    "the revision to return to; 0 means the previous one", true},
                                   a.toRevision, 0, 0, INT64_MAX);
                     }),
    row<DeleteObject>("delete", "deletes an object, as kubectl delete does",
                      R"({"act": "delete", "kind": "Deployment", "name": "web"})",
                      [](auto& io, auto& a) {
                          io.need({"kind", "the kind of object"}, a.kind);
                          io.text({"namespace", ofObject}, a.ns, "default");
                          io.need({"name", "the name of the object"}, a.name);
                          io.number({"graceSeconds",
                                     "the grace period; by default, that of the pod", true,
                                     "seconds"},
                                    a.graceSeconds, 0, INT32_MAX);
                      }),
    row<Cordon>("cordon", "marks a node as unschedulable",
                R"({"act": "cordon", "node": "worker-1"})",
                [](auto& io, auto& a) {
                    io.fixed(a.unschedulable, true);
                    io.need({"node", "the name of the node"}, a.node);
                }),
    row<Cordon>("uncordon", "marks a node as schedulable",
                R"({"act": "uncordon", "node": "worker-1"})",
                [](auto& io, auto& a) {
                    io.fixed(a.unschedulable, false);
                    io.need({"node", "the name of the node"}, a.node);
                }),
    row<Drain>("drain", "cordons a node and evicts its pods, as kubectl drain does",
               R"({"act": "drain", "node": "worker-1"})",
               [](auto& io, auto& a) {
                   io.need({"node", "the name of the node"}, a.node);
                   io.number(
                       {"timeoutSeconds", "when to give up; by default, never", true, "seconds"},
                       a.timeoutSeconds, 0, INT32_MAX);
                   io.flag({"force", "also evict pods that no controller would replace", true},
                           a.force, false);
               }),
    row<RemoveWorker>("remove-worker", "drains a worker, removes its machine and deletes its Node",
                      R"({"act": "remove-worker", "machine": "worker-4"})", onlyMachine),
    row<EditObjects>(
        "edit", "creates, changes and deletes objects, and stops at the first refusal",
        R"({"act": "edit", "edits": [{"after": {"apiVersion": "v1", "kind": "Namespace", )"
        R"("metadata": {"name": "shop"}}}]})",
        [](auto& io, auto& a) {
            io.groups({"edits", "one entry for each object; only the differences are sent"},
                      a.edits, [](auto& inner, auto& edit) {
                          inner.json(
                              {"before", "the current manifest; omit it to create the object"},
                              edit.before);
                          inner.json({"after", "the new manifest; omit it to delete the object"},
                                     edit.after);
                      });
        }),
    row<ChangeMachine>("change-machine", "changes the zone or size of a machine, and restarts it",
                       R"({"act": "change-machine", "machine": "worker-2", "cpuMilli": 8000})",
                       [](auto& io, auto& a) {
                           io.need({"machine", "the name of the machine"}, a.machine);
                           io.text({"zone", "the new zone"}, a.zone);
                           io.number({"cpuMilli", "the new CPU capacity; 0 keeps the current one",
                                      false, "thousandths of a core"},
                                     a.cpuMilli, 0, 0, mostMilliCpu);
                           io.number({"memoryBytes", "the new memory size; 0 keeps the current one",
                                      false, "bytes"},
                                     a.memoryBytes, 0, 0, INT64_MAX);
                       }),
    row<ClientRequest>(
        "client-request", "performs an HTTP write request, as sent by a real client",
        R"({"act": "client-request", "method": "DELETE", "path": "/api/v1/nodes/worker-1"})",
        [](auto& io, auto& a) {
            io.need({"method", "POST, PUT, PATCH or DELETE"}, a.method);
            io.need({"path", "the URL path, including its query"}, a.path);
            io.text({"contentType", "for PATCH: the type of patch", true}, a.contentType);
            io.text({"user", "the user who makes the request", true}, a.user);
            io.texts({"groups", "the user's groups; if empty, privilege escalation is not checked",
                      true},
                     a.groups);
            io.text({"client", "the User-Agent header", true}, a.client);
            io.text({"session", "requests with the same session are undone together", true},
                    a.session);
            io.json({"body", "the request body", true}, a.body);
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
static_assert(allHaveRows<cluster::InterventionVariant>, "an act has no row in the table of acts");

} // namespace

Json machineToJson(const MachineSpec& spec) {
    return writeFields(spec, bareMachineFields);
}

base::Result<MachineSpec> machineFromJson(const Json& json, const base::Sentence& place) {
    return readFields<MachineSpec>(json, place, bareMachineFields);
}

Json toJson(const Intervention& act) {
    Json json;
    std::visit(
        [&]<class A>(const A& a) {
            anyRow([&]<class R>(const R& row) {
                bool fits = false;
                if constexpr (std::is_same_v<typename R::Act, A>) {
                    json = writeFields(a, [&](FieldIo& io, A& copy) {
                        ActIo writer(io);
                        row.fields(writer, copy);
                        fits = writer.fits();
                    });
                    json["act"] = row.name;
                }
                return fits;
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
        FieldIo io(f);
        ActIo reader(io);
        typename R::Act read;
        row.fields(reader, read);
        act = std::move(read);
        return true;
    });
    if (!known)
        f.fail(
            {MAQUETA_TEXT("Refusals", "there is no action called \"{name}\""), {{"name", name}}});

    if (auto* load = std::get_if<LoadSnapshot>(&act)) {
        std::string bytes = *load->content;
        upgradeSnapshot(bytes);
        load->content = std::make_shared<const std::string>(std::move(bytes));
    }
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
        writeFields(typename R::Act(), [&](FieldIo& io, auto& any) {
            ActIo lister(io, &info.fields);
            row.fields(lister, any);
        });
        out.push_back(std::move(info));
        return false;
    });
    return out;
}

} // namespace maqueta::document
