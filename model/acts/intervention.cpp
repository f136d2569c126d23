#include "acts/intervention.h"

#include "acts/aims.h"
#include "acts/edit_summary.h"
#include "api/http/route.h"
#include "base/overloaded.h"
#include "base/strings.h"
#include "base/utf8.h"

namespace maqueta::cluster {
namespace {

std::string objectText(const std::string& kind, const std::string& ns, const std::string& name) {
    return kind + " " + (ns.empty() ? "" : ns + "/") + name;
}

// "Pod default/web-1", "default/web" of a workload.
std::string targetText(const auto& act) {
    return act.workload.empty() ? objectText("Pod", act.ns, act.pod) : act.ns + "/" + act.workload;
}

// What a client's request is about, for people.
struct ClientAim {
    std::string object; // "Deployment default/web"
    std::string sub;
};

ClientAim aimOf(const ClientRequest& act) {
    const auto route = api::http::routeOf(api::http::parseUrl(act.path));
    if (!route) return {act.path, {}};
    const api::Kind known = api::findKindByWord(route->plural);
    const std::string kind =
        known == api::Kind::Other ? route->plural : std::string(api::info(known).name);
    std::string name = route->name;
    if (name.empty() && act.body && act.body->is_object()) {
        const base::Json::json_pointer place("/metadata/name");
        if (act.body->contains(place) && act.body->at(place).is_string())
            name = act.body->at(place).get<std::string>();
    }
    return {objectText(kind, route->ns, name), route->sub};
}

const char* patternOf(std::string_view method, std::string_view sub) {
    if (sub == "eviction") return MAQUETA_TEXT("Interventions", "{client}: evict {object}");
    if (sub == "scale") return MAQUETA_TEXT("Interventions", "{client}: scale {object}");
    if (method == "POST") return MAQUETA_TEXT("Interventions", "{client}: create {object}");
    if (method == "DELETE") return MAQUETA_TEXT("Interventions", "{client}: delete {object}");
    return MAQUETA_TEXT("Interventions", "{client}: change {object}");
}

// It names the program alone, because arguments may be long or hold a password.
base::Sentence sentenceOfExec(const ExecInContainer& act) {
    if (continuesSession(act)) return {MAQUETA_TEXT("Interventions", "type in the terminal")};
    // A file dropped on a terminal is written by a script in this session.
    if (act.session == "copy") return {MAQUETA_TEXT("Interventions", "copy a file")};
    if (act.command.empty())
        return {MAQUETA_TEXT("Interventions", "attach to {object}"), {{"object", act.pod}}};
    constexpr std::size_t longestName = 24;
    const std::string path =
        act.command.front().substr(0, act.command.front().find_first_of(" =\n"));
    const std::string program(base::utf8Prefix(path.substr(path.rfind('/') + 1), longestName));
    const bool isShell = program == "sh" || program == "ash" || program == "bash";
    if (isShell && act.opensStdin && act.command.size() == 1)
        return {MAQUETA_TEXT("Interventions", "open a shell in {object}"), {{"object", act.pod}}};
    return {MAQUETA_TEXT("Interventions", "run {program} in {object}"),
            {{"program", program}, {"object", act.pod}}};
}

} // namespace

std::string clientName(const ClientRequest& act) {
    const std::string name = act.client.substr(0, act.client.find_first_of("/ "));
    return name.empty() ? "client" : name;
}

std::string_view text(ProcessKind kind) {
    switch (kind) {
    case ProcessKind::Etcd: return "etcd";
    case ProcessKind::ApiServer: return "kube-apiserver";
    case ProcessKind::Scheduler: return "kube-scheduler";
    case ProcessKind::ControllerManager: return "kube-controller-manager";
    case ProcessKind::Kubelet: return "kubelet";
    case ProcessKind::LoadBalancer: return "load-balancer";
    case ProcessKind::Client: return "kubectl";
    }
    return {};
}

std::string sessionOf(const Intervention& act) {
    return std::visit(
        [](const auto& a) {
            // Each line on a machine is a step of its own.
            if constexpr (requires { a.pod + a.session; })
                return a.pod.starts_with(machinePrefix) ? "" : a.session;
            else if constexpr (requires { a.session; })
                return a.session;
            else
                return std::string();
        },
        act);
}

bool continuesSession(const Intervention& act) {
    const auto* connection = std::get_if<ConnectToPod>(&act);
    if (connection) return connection->further;
    const auto* exec = std::get_if<ExecInContainer>(&act);
    return exec ? exec->inWindow && isTerminalSession(exec->session)
                : std::holds_alternative<WriteToContainer>(act) ||
                      std::holds_alternative<CommandOutput>(act);
}

bool followsTypedLine(const Intervention& act) {
    return std::holds_alternative<CommandOutput>(act) ||
           sessionOf(act).starts_with(std::string(terminalSession) + '/');
}

template <class... Acts>
static bool isAnyOf(const Intervention& act) {
    return (std::holds_alternative<Acts>(act) || ...);
}

bool isRequest(const Intervention& act) {
    return isAnyOf<ApplyObjects, ScaleObject, SetImage, ResizePod, UndoRollout, DeleteObject,
                   Cordon, Drain, RemoveWorker, ClientRequest, EditObjects>(act);
}

ActEffect effectOf(const Intervention& act) {
    if (isAnyOf<AddMachine, RemoveMachine, PowerOff, PowerOn, CrashProcess, PullCable, PlugCable,
                CutNetwork, HealNetwork, HealCut, InjectFault, HealFault, SendRequest, SaveSnapshot,
                LoadSnapshot, RestoreSnapshot>(act))
        return ActEffect::OwnBeat;
    if (isAnyOf<RemoveWorker>(act)) return ActEffect::RemovesWorker;
    if (isAnyOf<ExecInContainer>(act)) return ActEffect::RunsCommand;
    if (isAnyOf<SetUsage>(act)) return ActEffect::LoadChanges;
    if (const auto* visitors = std::get_if<SetVisitors>(&act))
        return visitors->perSecond == 0 ? ActEffect::VisitorsLeave : ActEffect::VisitorsCome;
    const auto* program = std::get_if<Misbehave>(&act);
    if (program)
        return base::isAmong(program->how, std::array{Misbehave::How::Silent, Misbehave::How::Slow,
                                                      Misbehave::How::FailsProbes})
                   ? ActEffect::ProgramHangs
                   : ActEffect::ProgramChanges;
    if (isAnyOf<StartProcess, HealEverything, DisarmAlarms>(act)) return ActEffect::Repairs;
    const auto* request = std::get_if<ClientRequest>(&act);
    if (isAnyOf<ResizePod>(act) || (request && request->method != "GET" &&
                                    base::cut(request->path, '?').first.ends_with("/resize")))
        return ActEffect::Resizes;
    if (request && request->method != "POST" && request->method != "DELETE")
        return ActEffect::ClientUpdates;
    return ActEffect::Other;
}

base::Sentence sentenceOf(const Intervention& act) {
    using base::Sentence;
    const auto onMachine = [](const char* pattern, const std::string& machine) {
        return Sentence{pattern, {{"machine", machine}}};
    };
    const auto onProcess = [](const char* pattern, const auto& a) {
        return Sentence{pattern,
                        {{"machine", a.machine}, {"process", std::string(text(a.process))}}};
    };
    const auto onObject = [](const char* pattern, const auto& a, base::SentenceFields fields) {
        fields.emplace_back("object", objectText(a.kind, a.ns, a.name));
        return Sentence{pattern, std::move(fields)};
    };
    const auto healed = [](Sentence what) {
        return Sentence{
            MAQUETA_TEXT("Interventions", "heal: {sentence}"), {}, {{"sentence", std::move(what)}}};
    };
    return std::visit(
        base::Overloaded{
            [&](const AddMachine& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "add {machine}"),
                                 a.spec.name.empty() ? std::string(text(a.spec.role))
                                                     : a.spec.name);
            },
            [&](const RemoveMachine& a) {
                return onMachine(a.byForce
                                     ? MAQUETA_TEXT("Interventions", "remove {machine} by force")
                                     : MAQUETA_TEXT("Interventions", "remove {machine}"),
                                 a.machine);
            },
            [&](const PowerOff& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "cut the power of {machine}"),
                                 a.machine);
            },
            [&](const PowerOn& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "switch {machine} on"), a.machine);
            },
            [&](const CrashProcess& a) {
                return onProcess(MAQUETA_TEXT("Interventions", "crash the {process} of {machine}"),
                                 a);
            },
            [&](const StartProcess& a) {
                return onProcess(MAQUETA_TEXT("Interventions", "start the {process} of {machine}"),
                                 a);
            },
            [&](const PullCable& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "pull the cable of {machine}"),
                                 a.machine);
            },
            [&](const PlugCable& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "plug the cable of {machine}"),
                                 a.machine);
            },
            [](const CutNetwork& a) {
                return Sentence{
                    a.oneWay ? MAQUETA_TEXT("Interventions", "cut the network from {a} to {b}")
                             : MAQUETA_TEXT("Interventions", "cut the network between {a} and {b}"),
                    {{"a", base::joined(a.sideA, ", ")}, {"b", base::joined(a.sideB, ", ")}}};
            },
            [](const HealNetwork&) {
                return Sentence{MAQUETA_TEXT("Interventions", "heal the network")};
            },
            [&](const HealCut& a) { return healed(sentenceOf(Intervention(a.cut))); },
            [](const InjectFault& a) {
                return Sentence{MAQUETA_TEXT("Interventions", "fault: {sentence}"),
                                {},
                                {{"sentence", sentenceOf(a.fault)}}};
            },
            [&](const HealFault& a) { return healed(sentenceOf(a.fault)); },
            [](const DisarmAlarms&) {
                return Sentence{MAQUETA_TEXT("Interventions", "disarm the alarms of etcd")};
            },
            [](const HealEverything&) {
                return Sentence{MAQUETA_TEXT("Interventions", "heal everything")};
            },
            [](const SetUsage& a) {
                return Sentence{MAQUETA_TEXT("Interventions", "set the load of {object} to {cpu}m"),
                                {{"object", targetText(a)}, {"cpu", std::to_string(a.cpuMilli)}}};
            },
            [](const Misbehave& a) {
                const char* pattern = nullptr;
                switch (a.how) {
                case Misbehave::How::Silent:
                    pattern = MAQUETA_TEXT("Interventions", "make {object} stop answering");
                    break;
                case Misbehave::How::Crash:
                    pattern = MAQUETA_TEXT("Interventions", "crash {object}");
                    break;
                case Misbehave::How::OutOfMemory:
                    pattern = MAQUETA_TEXT("Interventions", "let {object} run out of memory");
                    break;
                case Misbehave::How::Slow:
                    pattern = MAQUETA_TEXT("Interventions", "make {object} answer slowly");
                    break;
                case Misbehave::How::NoImage:
                    pattern = MAQUETA_TEXT("Interventions",
                                           "say that the image of {object} cannot be pulled");
                    break;
                case Misbehave::How::FailsProbes:
                    pattern = MAQUETA_TEXT("Interventions",
                                           "say that the image of {object} fails its probes");
                    break;
                case Misbehave::How::KeepsCrashing:
                    pattern = MAQUETA_TEXT("Interventions",
                                           "say that the image of {object} keeps crashing");
                    break;
                case Misbehave::How::Well:
                    pattern = MAQUETA_TEXT("Interventions", "make {object} answer again");
                    break;
                }
                return Sentence{pattern, {{"object", targetText(a)}}};
            },
            [](const SetVisitors& a) {
                return Sentence{
                    a.perSecond == 0
                        ? MAQUETA_TEXT("Interventions", "send the visitors {name} away")
                        : MAQUETA_TEXT("Interventions", "{count} visits a second to {where}"),
                    {{"name", a.name},
                     {"count", std::to_string(a.perSecond)},
                     {"where", nameOfAim(a.to)}}};
            },
            [](const SendRequest& a) {
                const bool outside = a.pod.empty() && a.workload.empty();
                return Sentence{
                    outside ? MAQUETA_TEXT("Interventions", "follow a visitor's request to {where}")
                            : MAQUETA_TEXT("Interventions",
                                           "follow a request from {object} to {where}"),
                    {{"object", a.pod.empty() ? a.workload : a.pod},
                     {"where", outside ? nameOfAim(a.to) : readCall(a.to).host}}};
            },
            [](const ExecInContainer& a) { return sentenceOfExec(a); },
            [](const CommandOutput&) {
                return Sentence{MAQUETA_TEXT("Interventions", "type in the terminal")};
            },
            [](const WriteToContainer& a) {
                if (isTerminalSession(a.session))
                    return Sentence{MAQUETA_TEXT("Interventions", "type in the terminal")};
                return Sentence{MAQUETA_TEXT("Interventions", "type in {object}"),
                                {{"object", a.pod}}};
            },
            [](const ConnectToPod& a) {
                return Sentence{MAQUETA_TEXT("Interventions", "connect to {object}"),
                                {{"object", a.to.empty() ? a.pod : nameOfAim(a.to)}}};
            },
            [](const PublishImage& a) {
                return Sentence{
                    a.onlyOnNodes
                        ? MAQUETA_TEXT("Interventions", "load the image {image} onto the nodes")
                        : MAQUETA_TEXT("Interventions", "say that the image {image} exists"),
                    {{"image", a.image}}};
            },
            [&](const SaveSnapshot& a) {
                return onMachine(
                    a.machine.empty()
                        ? MAQUETA_TEXT("Interventions", "save a snapshot")
                        : MAQUETA_TEXT("Interventions", "save a snapshot from {machine}"),
                    a.machine);
            },
            [](const LoadSnapshot& a) {
                return Sentence{MAQUETA_TEXT("Interventions", "load the snapshot {file}"),
                                {{"file", a.file}}};
            },
            [&](const MoveLeader& a) {
                return onMachine(
                    MAQUETA_TEXT("Interventions", "hand etcd's leadership over to {machine}"),
                    a.machine);
            },
            [](const RestoreSnapshot& a) {
                const base::SentenceFields fields{{"number", std::to_string(a.snapshot)},
                                                  {"bump", std::to_string(a.bumpRevision)}};
                const char* pattern =
                    a.bumpRevision == 0
                        ? MAQUETA_TEXT("Interventions", "restore snapshot {number}")
                        : MAQUETA_TEXT("Interventions",
                                       "restore snapshot {number}, revisions raised by {bump}");
                Sentence what{pattern, fields};
                if (!a.remove.empty())
                    what = {MAQUETA_TEXT("Interventions", "{sentence}, without {machines}"),
                            {{"machines", base::joined(a.remove, ", ")}},
                            {{"sentence", what}}};
                if (a.restartOthers) return what;
                return Sentence{
                    MAQUETA_TEXT("Interventions", "{sentence}, and start nobody else anew"),
                    {},
                    {{"sentence", what}}};
            },
            [](const ApplyObjects& a) {
                if (!a.title.empty())
                    return Sentence{MAQUETA_TEXT("Interventions", "apply {title}"),
                                    {{"title", a.title}}};
                return Sentence{MAQUETA_TEXT("Interventions", "apply {count} objects"),
                                {{"count", std::to_string(a.objects.size())}}};
            },
            [&](const ScaleObject& a) {
                return onObject(MAQUETA_TEXT("Interventions", "scale {object} to {replicas}"), a,
                                {{"replicas", std::to_string(a.replicas)}});
            },
            [&](const SetImage& a) {
                return onObject(
                    MAQUETA_TEXT("Interventions", "set the image of {object} to {image}"), a,
                    {{"image", a.image}});
            },
            [](const ResizePod& a) {
                return Sentence{MAQUETA_TEXT("Interventions", "resize {object}"),
                                {{"object", objectText("Pod", a.ns, a.name)}}};
            },
            [](const UndoRollout& a) {
                return Sentence{a.toRevision == 0
                                    ? MAQUETA_TEXT("Interventions", "undo the rollout of {object}")
                                    : MAQUETA_TEXT("Interventions",
                                                   "take {object} back to revision {revision}"),
                                {{"object", objectText("Deployment", a.ns, a.name)},
                                 {"revision", std::to_string(a.toRevision)}}};
            },
            [&](const DeleteObject& a) {
                return onObject(MAQUETA_TEXT("Interventions", "delete {object}"), a, {});
            },
            [](const Cordon& a) {
                return Sentence{a.unschedulable ? MAQUETA_TEXT("Interventions", "cordon {node}")
                                                : MAQUETA_TEXT("Interventions", "uncordon {node}"),
                                {{"node", a.node}}};
            },
            [](const Drain& a) {
                return Sentence{MAQUETA_TEXT("Interventions", "drain {node}"), {{"node", a.node}}};
            },
            [&](const RemoveWorker& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "drain and remove {machine}"),
                                 a.machine);
            },
            [](const EditObjects& a) { return editSentence(a); },
            [&](const ChangeMachine& a) {
                return onMachine(MAQUETA_TEXT("Interventions", "change {machine}"), a.machine);
            },
            [](const ClientRequest& a) {
                const ClientAim aim = aimOf(a);
                return Sentence{patternOf(a.method, aim.sub),
                                {{"client", clientName(a)}, {"object", aim.object}}};
            }},
        act);
}

} // namespace maqueta::cluster
