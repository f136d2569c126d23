#include "machines/containers/machine_reports.h"

#include "api/kinds/event.h"
#include "api/kinds/pod_rest.h"
#include "api/printing/print.h"
#include "api/view/cluster_view.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "machines/parts.h"
#include "machines/static_pods/manifests.h"
#include "node/machine_files.h"
#include "node/pod/status.h"

#include <re2/re2.h>

namespace maqueta::cluster {
namespace {

struct ListedRun {
    const node::PodRecord* pod = nullptr;
    const node::ContainerRecord* container = nullptr;
    const node::Run* run = nullptr;

    bool isCurrent() const { return run == &container->current; }
    std::string id() const {
        constexpr std::size_t digits = 13;
        const std::string whole = node::containerId(pod->uid, *run).str();
        return whole.substr(whole.rfind('/') + 1, digits);
    }
};

// The newest comes first.
std::vector<ListedRun> runsOn(Step& step, network::MachineId machine) {
    const Machines& w = step.machines();
    std::vector<const node::PodRecord*> pods;
    for (const auto& pod : w.runtime(machine).pods()) pods.push_back(&*pod);
    for (const network::ProcessId id : w.machine(machine).processes)
        if (const Manifest* manifest = step.staticPods().manifestOf(id))
            if (const node::PodRecord* pod = w.runtime(machine).find(manifest->pod->meta.uid))
                pods.push_back(pod);
    std::vector<ListedRun> runs;
    for (const node::PodRecord* pod : pods)
        for (const node::ContainerRecord& container : pod->containers)
            for (const node::Run* run : {&container.current, &container.last})
                if (run->happened()) runs.push_back({pod, &container, run});
    std::ranges::stable_sort(runs, std::greater(),
                             [](const ListedRun& one) { return one.run->startedAt; });
    return runs;
}

std::string inColumns(const std::vector<shell::Words>& rows) {
    constexpr std::size_t gap = 3;
    std::vector<std::size_t> widths(rows.front().size());
    for (const shell::Words& row : rows)
        for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
    std::string text;
    for (const shell::Words& row : rows) {
        for (std::size_t i = 0; i + 1 < row.size(); ++i)
            text.append(row[i]).append(widths[i] + gap - row[i].size(), ' ');
        text += row.back() + '\n';
    }
    return text;
}

std::string containerList(Step& step, network::MachineId machine, const base::Json& request) {
    const sim::Time now = step.machines().localTime(machine);
    std::vector<shell::Words> rows{
        {"CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD", "NAMESPACE"}};
    const RE2 name(request.value("name", ""), RE2::Quiet);
    std::string ids;
    for (const ListedRun& one : runsOn(step, machine)) {
        const bool runs = one.run->running(now);
        if ((!runs && request["all"] == false) ||
            !RE2::PartialMatch(one.container->name.str(), name))
            continue;
        ids += one.id() + '\n';
        rows.push_back({one.id(), std::string(shell::baseName(one.container->image)),
                        api::humanDuration(now - one.run->startedAt) + " ago",
                        runs ? "Running" : "Exited", one.container->name.str(),
                        std::to_string(one.container->attempt - (one.isCurrent() ? 0 : 1)),
                        one.pod->name.str(), one.pod->ns.str()});
    }
    return request["quiet"] == true ? ids : inColumns(rows);
}

std::string containerLog(const node::Runtime& runtime, const ListedRun& one) {
    const shell::Sandbox* sandbox = runtime.sandboxOf(*one.pod);
    const shell::ContainerState* state =
        sandbox ? sandbox->container(one.container->name) : nullptr;
    if (!state || !one.run->read)
        return base::remark(MAQUETA_TEXT(
            "Remarks", "The model does not run this container's program, so it has no log."));
    return (one.isCurrent() ? sandbox->session(one.container->name)->output : state->previous)
        .text();
}

// Its kubelet starts it again. Write-ups restart etcd and the API server so.
void stopContainer(Step& step, network::MachineId machine, const ListedRun& one) {
    if (one.pod->ofMachine) return step.staticPods().onExit(machine, base::Text(one.pod->uid));
    (void)step.sandboxes().misbehave({.ns = one.pod->ns.str(),
                                      .pod = one.pod->name.str(),
                                      .workload = {},
                                      .container = one.container->name.str(),
                                      .how = Misbehave::How::Crash});
}

// Courses read the components' flags from this list.
std::string processList(Step& step, network::MachineId machine) {
    const Machines& w = step.machines();
    std::vector<shell::Words> rows{{"USER", "PID", "COMMAND"}, {"root", "1", "/sbin/init"}};
    if (w.machine(machine).spec.isNode() && !w.runtime(machine).isStopped())
        rows.push_back({"root", "900", "/usr/bin/containerd"});
    for (const network::ProcessId id : w.machine(machine).processes) {
        const Process& process = w.process(id);
        if (!process.running || process.kind == ProcessKind::Client) continue;
        std::string command(text(process.kind));
        if (process.kind == ProcessKind::Kubelet && w.kubeletServiceOf(machine))
            command = w.kubeletServiceOf(machine)->command;
        if (const Manifest* manifest = step.staticPods().manifestOf(id))
            command = base::joined(api::readRest(manifest->pod->spec->containers.front()).command,
                                   " ", &base::Text::view);
        constexpr std::uint32_t firstPid = 1000;
        rows.push_back({"root", std::to_string(firstPid + id.value), command});
    }
    return inColumns(rows);
}

std::string kubeletJournal(Step& step, network::MachineId machine) {
    const Machines& w = step.machines();
    const network::ProcessId id = w.findProcess(machine, ProcessKind::Kubelet);
    if (!id.valid()) return "-- No entries --\n";
    const std::string& name = w.machine(machine).spec.name;
    const Process& kubelet = w.process(id);
    std::multimap<sim::Time, std::string> lines{
        {kubelet.startedAt, "systemd[1]: Started kubelet.service."}};
    const api::ClusterView view = w.storeRoot();
    for (const api::Event* event : view.all<api::Event>())
        if (event->component == "kubelet" && event->host == name)
            lines.emplace(event->lastTimestamp, "kubelet: " + event->type + ' ' + event->reason +
                                                    ' ' + event->involvedObject.name + ": " +
                                                    event->message);
    std::string text = base::remark(MAQUETA_TEXT(
        "Remarks", "This journal has the kubelet's start, its events and its present problems."));
    for (const auto& [at, line] : lines)
        text += sim::rfc3339(at).append(" ").append(name).append(" ").append(line) + '\n';
    const std::string now = sim::rfc3339(w.localTime(machine)) + ' ' + name;
    const std::string trouble = troubleOfKubelet(w, id);
    for (const std::string_view line : base::wordsOf(trouble, "\n"))
        text.append(now).append(" ").append(line) += '\n';
    if (!kubelet.running)
        return text + now + " systemd[1]: kubelet.service " +
               (kubelet.wanted ? "has failed, and is started again.\n" : "is stopped.\n");
    for (const auto& [path, warning] : readManifests(w, machine).warnings)
        text += now + " kubelet: " + warning.text() + '\n';
    return text;
}

std::string lastLines(const std::string& text, std::int64_t count) {
    std::vector<std::string_view> lines = base::split(text, '\n'); // The last one is empty.
    if (count < 0 || count + 1 >= std::ssize(lines)) return text;
    lines.erase(lines.begin(), lines.end() - count - 1);
    return base::joined(lines, "\n");
}

} // namespace

std::string troubleOfKubelet(const Machines& w, network::ProcessId id) {
    if (const StartError* error = w.startErrorOf(id); error && w.process(id).wanted) {
        const bool hasRun = error->stage != StartError::Stage::Program;
        return (hasRun
                    ? "kubelet: E run.go:72] \"command failed\" err=" + base::jsonText(error->line)
                    : "systemd[1]: " + error->line) +
               "\nsystemd[1]: kubelet.service: Main process exited, code=exited, status=" +
               (hasRun ? "1/FAILURE\n" : "203/EXEC\n");
    }
    if (!w.process(id).running) return {};

    const network::ProcessId server = w.apiEndpointOf(w.process(id).machine);
    Ports ports = w.portsOf(id);
    if (server.valid() && ports.server.empty())
        ports.server = "https://" + w.hostOf(server).ip.text() + ':' + std::to_string(ports.dials);
    if (server.valid() && (w.isRefusedBy(id, server) || !w.process(server).running))
        return "kubelet: E controller.go:145] \"Failed to ensure lease exists, will retry\" err=" +
               base::jsonText(refusalOf(ports)) + '\n';

    const node::Runtime& runtime = w.runtime(w.process(id).machine);
    if (runtime.isStopped())
        return "kubelet: E kubelet.go:2452] \"Skipping pod synchronization\" err=\"container "
               "runtime is down\"\n";
    if (!runtime.lowDiskBytes()) return {};
    return "kubelet: I eviction_manager.go:376] \"Eviction manager: attempting to reclaim\" "
           "resourceName=\"ephemeral-storage\"\n";
}

shell::DialResult reportOf(Step& step, network::MachineId machine, const base::Json& request) {
    const auto refused = [](std::string why) {
        return shell::DialResult{.fate = shell::DialResult::Fate::Refused, .bytes = std::move(why)};
    };
    if (request["of"] == "processes") return {.bytes = processList(step, machine)};
    if (!step.machines().machine(machine).spec.isNode())
        return refused("this computer is no node\n[model] " MAQUETA_TEXT(
            "Remarks", "Go to one first: ssh NODE"));
    if (request["of"] != "kubelet" && step.machines().runtime(machine).isStopped())
        return refused(runtimeRefusal(node::runtimeEndpoint));
    if (request["of"] == "ps") return {.bytes = containerList(step, machine, request)};
    if (request["of"] == "kubelet")
        return {.bytes = lastLines(kubeletJournal(step, machine), request["last"])};
    const std::string id = request.value("id", "");
    for (const ListedRun& one : runsOn(step, machine)) {
        if (id.empty() || (!one.id().starts_with(id) && !id.starts_with(one.id()))) continue;
        if (request["of"] == "logs")
            return {.bytes = lastLines(containerLog(step.machines().runtime(machine), one),
                                       request["last"])};
        const bool runs = one.run->running(step.machines().localTime(machine));
        if (runs && request["of"] == "rm" && request["force"] == false)
            return refused("container " + id + " is running, please stop it first");
        if (runs) stopContainer(step, machine, one);
        return {.bytes = id + '\n'};
    }
    return refused("no container has the ID " + id);
}

} // namespace maqueta::cluster
