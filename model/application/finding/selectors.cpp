// Finds what Services, budgets and policies select, and what autoscalers scale.
#include "api/codec/parts.h"
#include "application/finding/remedies.h"
#include "base/strings.h"
#include "manifest/known_ports.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

using base::Json;

// The higher the number, the more likely it is that the selector meant this workload.
int likeness(const Entry& owner, const api::LabelSelector& selector, const Entry& workload) {
    const std::vector<std::string> name{workload.node.id.name};
    int score = nearestName(owner.node.id.name, name).empty() ? 0 : 3;
    if (owner.node.id.name == workload.node.id.name) score += 2;
    for (const auto& [key, value] : selector.matchLabels) {
        const api::Text* its = workload.pod->meta.labels.find(key);
        if (its && *its == value)
            score += 4;
        else if (its && !nearestName(value.str(), {its->str()}).empty())
            score += 3;
        else if (value == workload.node.id.name)
            score += 2;
    }
    return score;
}

const Entry* likeliestOf(const Findings& findings, const Entry& owner,
                         const api::LabelSelector& selector) {
    if (!findings.advises()) return nullptr;
    const std::vector<const Entry*>& workloads = findings.workloadsIn(owner.node.id.ns);
    const Entry* best = nullptr;
    int most = workloads.size() == 1 ? -1 : 0;
    for (const Entry* workload : workloads) {
        if (workload->node.as<Workload>()->podLabels.empty()) continue;
        if (const int score = likeness(owner, selector, *workload); score > most) {
            most = score;
            best = workload;
        }
    }
    return best;
}

// Returns the workload's labels that the selector asks about, or else all of them.
std::string labelsAskedFor(const api::LabelSelector& selector, const Entry& workload) {
    api::LabelSelector its;
    for (const auto& [key, value] : workload.pod->meta.labels)
        if (selector.matchLabels.contains(key)) its.matchLabels.set(key, value);
    if (its.empty()) its.matchLabels = workload.pod->meta.labels;
    return its.text();
}

// Some programs label their own pods, so a selector that only asks for more labels may be right.
bool certainlyMeans(const Entry& owner, const api::LabelSelector& selector, const Entry& workload) {
    std::size_t equal = 0, absent = 0, misspelt = 0;
    for (const auto& [key, value] : selector.matchLabels) {
        const api::Text* its = workload.pod->meta.labels.find(key);
        if (!its)
            ++absent;
        else if (*its == value)
            ++equal;
        else if (isMisspelling(value, nearestName(value.str(), {its->str()})))
            ++misspelt;
    }
    const std::size_t all = selector.matchLabels.size();
    if (equal > 0 && equal + absent == all) return false;
    const std::string& name = workload.node.id.name;
    return (misspelt > 0 && equal + misspelt == all) ||
           base::isAmong(owner.node.id.name, {name, name + "-svc", name + "-service"});
}

Json containerPortFor(const ServicePort& port) {
    const std::int32_t number = portNumberOf(port.target);
    Json made{{"containerPort", number ? number : port.port}, {"protocol", port.protocol}};
    if (number == 0) made["name"] = port.target;
    return made;
}

void addEmptySelection(Findings& findings, const Entry& owner, const api::LabelSelector& selector) {
    const ObjectId& id = owner.node.id;
    const base::SentenceFields fields{
        {"kind", id.kind}, {"name", id.name}, {"selector", selector.text()}};
    Problem problem{Problem::Kind::Selector, id};
    problem.title = {MAQUETA_TEXT("Application", "Selects no pod")};
    problem.details = {{MAQUETA_TEXT("Application", "It looks for {selector}."), fields}};
    problem.message = {
        MAQUETA_TEXT("Application", "{kind} {name} selects no pod: it looks for {selector}."),
        fields};
    Findings::RemedyMaker remedy;
    const Entry* meant = likeliestOf(findings, owner, selector);
    problem.certain = meant && certainlyMeans(owner, selector, *meant);
    if (meant) {
        const std::string& name = meant->node.id.name;
        problem.details.push_back({MAQUETA_TEXT("Application", "{name} has {labels}."),
                                   {{"name", name}, {"labels", labelsAskedFor(selector, *meant)}}});
        remedy = wiringUp(pointItAt(name), id, meant->node.id);
    } else if (const auto* service = owner.node.as<Service>()) {
        remedy = creating({"Deployment", id.ns, id.name}, [service](Json& made) {
            made["spec"]["selector"]["matchLabels"] = service->selector;
            made["spec"]["template"]["metadata"]["labels"] = service->selector;
            Json& ports = made["spec"]["template"]["spec"]["containers"][0]["ports"];
            if (!service->ports.empty()) ports.clear();
            for (const ServicePort& port : service->ports) ports.push_back(containerPortFor(port));
        });
    }
    findings.add(std::move(problem), std::move(remedy));
}

std::vector<api::ContainerPort> declaredPorts(const api::Pod& pod) {
    std::vector<api::ContainerPort> ports;
    for (const api::Container& container : pod.spec->containers)
        ports.insert(ports.end(), container.ports.begin(), container.ports.end());
    for (const api::Container& sidecar : pod.spec->initContainers)
        if (sidecar.restartPolicy == "Always")
            ports.insert(ports.end(), sidecar.ports.begin(), sidecar.ports.end());
    return ports;
}

bool holdsNumber(std::string text, std::int32_t number) {
    std::ranges::replace_if(text, std::not_fn(base::isDigit), ' ');
    return base::isListed(std::to_string(number), text);
}

bool probesPort(const api::Located& container, std::int32_t number) {
    for (const char* probe : {"livenessProbe", "readinessProbe", "startupProbe"})
        for (const char* way : {"httpGet", "tcpSocket", "grpc"})
            if (api::codec::at(container.value, probe, way, "port") == number) return true;
    return false;
}

// Searches the command, the arguments, and variables such as HTTP_PORT.
bool isGivenPort(const api::Located& container, std::int32_t number) {
    for (const char* told : {"command", "args"})
        for (const api::Located& word : container.all(told))
            if (holdsNumber(word.text(), number)) return true;

    for (const api::Located& variable : container.all("env"))
        if (const std::string name = variable.text("name");
            (base::contains(name, "PORT") || base::contains(name, "LISTEN")) &&
            holdsNumber(variable.text("value"), number))
            return true;
    return false;
}

// Empty unless the images decide them. Such programs speak only TCP.
std::vector<api::ContainerPort> portsOfImages(const Entry& workload, const ServicePort& asked) {
    std::vector<api::ContainerPort> ports;
    if (asked.protocol != "TCP") return ports;

    const Json& spec = api::codec::at(api::templateOf(workload.manifest()).value, "spec");
    for (const manifest::KnownPort& known : manifest::knownPortsOf(spec))
        ports.emplace_back().containerPort = known.port;
    return ports;
}

// A container need not declare its ports. So unless its image decides, this returns false only if
// the pod declares other ports, and no probe, argument or variable mentions this one.
bool mayListen(const Entry& workload, const ServicePort& asked, std::int32_t number) {
    if (const auto known = portsOfImages(workload, asked); !known.empty())
        return std::ranges::count(known, number, &api::ContainerPort::containerPort) > 0;

    const std::vector<api::ContainerPort> ports = declaredPorts(*workload.pod);
    if (ports.empty() || std::ranges::count(ports, number, &api::ContainerPort::containerPort) > 0)
        return true;
    for (const api::Located& container : api::containersOf(workload.manifest())) {
        if (probesPort(container, number) || isGivenPort(container, number)) return true;
    }
    return false;
}

void addMissingTargetPort(Findings& findings, const Entry& owner, std::size_t index,
                          const Entry& workload) {
    const Service& service = *owner.node.as<Service>();
    const ServicePort& port = service.ports[index];
    const std::vector<api::ContainerPort> known = portsOfImages(workload, port);
    std::string declared;
    std::int32_t free = 0; // No other port of the Service leads there.
    for (const api::ContainerPort& its : known.empty() ? declaredPorts(*workload.pod) : known) {
        declared.append(declared.empty() ? "" : ", ").append(std::to_string(its.containerPort));
        const bool taken = std::ranges::any_of(service.ports, [&](const ServicePort& other) {
            return targetPortOf(other, *workload.pod) == its.containerPort;
        });
        const bool fits = (its.protocol.empty() ? "TCP" : its.protocol.str()) == port.protocol;
        if (free == 0 && !taken && fits) free = its.containerPort;
    }
    const base::SentenceFields fields{{"service", owner.node.id.name},
                                      {"name", workload.node.id.name},
                                      {"port", port.target},
                                      {"ports", declared}};
    Problem problem{Problem::Kind::Port, owner.node.id, workload.node.id,
                    portNumberOf(port.target)};
    // Only a named port has to be declared.
    problem.certain = problem.port == 0 || !known.empty();
    problem.title = {MAQUETA_TEXT("Application", "No container has port {port}"), fields};
    if (!declared.empty())
        problem.details = {{MAQUETA_TEXT("Application", "{name} listens on {ports}."), fields}};
    problem.message = {MAQUETA_TEXT("Application", "Service {service} leads to port {port}, which "
                                                   "no container of {name} has."),
                       fields};

    // The manifest may declare a port that the image's program does not open.
    if (std::ranges::count(declaredPorts(*workload.pod), problem.port,
                           &api::ContainerPort::containerPort) > 0) {
        problem.title = {MAQUETA_TEXT("Application", "Nothing listens on {port}"), fields};
        problem.message = {MAQUETA_TEXT("Application",
                                        "Service {service} leads to port {port}, but "
                                        "the image of {name} listens on {ports}."),
                           fields};
    }

    Findings::RemedyMaker remedy;
    if (free != 0) {
        remedy = writing(usePort(std::to_string(free)), owner,
                         "/spec/ports/" + std::to_string(index) + "/targetPort", free);
    } else if (known.empty() && !workload.pod->spec->containers.empty()) {
        const Json added = containerPortFor(port);
        const std::string list =
            api::templateOf(workload.manifest()).pointer + "/spec/containers/0/ports/";
        remedy =
            editing({MAQUETA_TEXT("Application", "Add port {port} to {name}"), fields}, workload,
                    [list, added](Json& tree) { tree[Json::json_pointer(list + '-')] = added; });
    }
    findings.add(std::move(problem), std::move(remedy));
}

void findServed(Findings& findings, const Entry& owner,
                const std::vector<const Entry*>& workloads) {
    const std::vector<ServicePort>& ports = owner.node.as<Service>()->ports;
    std::set<const Entry*> reached;
    for (std::size_t i = 0; i < ports.size(); ++i) {
        bool leads = false;
        for (const Entry* workload : workloads) {
            const std::int32_t number = targetPortOf(ports[i], *workload->pod);
            // Clients of a headless Service go straight to the pods, whatever its ports say.
            if (number == 0 ||
                !(owner.node.as<Service>()->headless || mayListen(*workload, ports[i], number)))
                continue;
            if (!leads) findings.factsOf<Service>(owner).ports[i].target = std::to_string(number);
            leads = true;
            reached.insert(workload);
            findings.add({EdgeType::Selects, owner.node.id, workload->node.id, number});
        }
        if (!leads) addMissingTargetPort(findings, owner, i, *workloads.front());
    }
    for (const Entry* workload : workloads)
        if (!reached.contains(workload))
            findings.add(Edge{EdgeType::Selects, owner.node.id, workload->node.id});
}

} // namespace

std::int32_t targetPortOf(const ServicePort& port, const api::Pod& pod) {
    if (const std::int32_t number = portNumberOf(port.target)) return number;
    for (const api::ContainerPort& its : declaredPorts(pod))
        if (its.name == port.target) return its.containerPort;
    return 0;
}

void findSelected(Findings& findings, const Entry& owner) {
    const std::vector<const Entry*>& workloads = findings.selectedBy(owner);
    if (workloads.empty()) {
        const auto selector = api::selectorOf(owner.manifest());
        if (selector && !selector->empty()) addEmptySelection(findings, owner, *selector);
    } else if (owner.node.as<Service>()) {
        findServed(findings, owner, workloads);
    } else {
        for (const Entry* workload : workloads)
            findings.add(Edge{EdgeType::Protects, owner.node.id, workload->node.id});
    }
}

void findScaled(Findings& findings, const Entry& autoscaler) {
    const ObjectId& id = autoscaler.node.id;
    if (autoscaler.references.empty()) return;
    const ObjectId& target = autoscaler.references.front().target;
    if (const Entry* found = findings.find(target); found && found->pod)
        return findings.add(Edge{EdgeType::Scales, id, target});
    // A custom object may be scaled, too, and the picture has no sign for it.
    if (target.empty() ||
        base::contains(autoscaler.references.front().source.text("apiVersion"), '.'))
        return;

    std::vector<std::string> names;
    std::map<std::string, ObjectId> scalable;
    if (findings.advises())
        for (const Entry* workload : findings.workloadsIn(id.ns))
            if (const ObjectId& its = workload->node.id;
                api::info(its.kind).workload.scales() && scalable.try_emplace(its.name, its).second)
                names.push_back(its.name);
    std::string meant = names.size() == 1 ? names.front() : nearestName(target.name, names);
    if (meant.empty()) meant = nearestName(id.name, names);
    findings.add(missing(Problem::Kind::Target, id, target),
                 meant.empty() ? creating(target, {})
                               : wiringUp(pointItAt(meant), id, scalable.at(meant)));
}

} // namespace maqueta::application::finding
