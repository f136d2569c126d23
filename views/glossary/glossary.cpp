#include "views/glossary/glossary.h"

#include "views/canvas/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::views {
namespace {

enum class Word : quint8 {
    ApiServer,
    Etcd,
    Scheduler,
    ControllerManager,
    Kubelet,
    LoadBalancer,
    Client,
    ControlPlaneMachine,
    EtcdMachine,
    Worker,
    Network,
    Pod,
    Deployment,
    ReplicaSet,
    StatefulSet,
    DaemonSet,
    Job,
    CronJob,
    Service,
    Ingress,
    Visitors,
    Node,
    Tray,
    Shelf,
    Lease,
    Leader,
    Majority,
    Taint,
    Request,
};

struct Entry {
    Word word;
    const char* name;
    const char* says;
};

constexpr Entry entries[] = {
    {Word::ApiServer, QT_TRANSLATE_NOOP("Glossary", "API server"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "The only door to the cluster: everybody reads and writes through it, and it alone talks "
         "to etcd. kubectl, the kubelets, the Scheduler and the Controller Manager ask it.")},
    {Word::Etcd, QT_TRANSLATE_NOOP("Glossary", "etcd"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "The cluster's memory: each member has a copy of every object, and a write counts once a "
         "majority has it on disk. It talks to the API servers and to its other members.")},
    {Word::Scheduler, QT_TRANSLATE_NOOP("Glossary", "Scheduler"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "Chooses a node for each new pod, by what the pod asks for and what is still free. It "
         "reads from the API server and writes its choice there; it never talks to a worker.")},
    {Word::ControllerManager, QT_TRANSLATE_NOOP("Glossary", "Controller Manager"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "Compares what is wanted with what is there and makes up the difference: it creates and "
         "deletes pods, and notices silent nodes. It talks to the API server only.")},
    {Word::Kubelet, QT_TRANSLATE_NOOP("Glossary", "kubelet"),
     QT_TRANSLATE_NOOP(
         "Glossary", "Runs the pods of its node and reports how they are. It hears from the API "
                     "server which pods are for its node, and renews its Lease there every 10 s.")},
    {Word::LoadBalancer, QT_TRANSLATE_NOOP("Glossary", "Load balancer"),
     QT_TRANSLATE_NOOP("Glossary",
                       "Gives the API servers one address and sends each connection to one that is "
                       "ready. kubectl and the kubelets of workers go through it.")},
    {Word::Client, QT_TRANSLATE_NOOP("Glossary", "kubectl"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "You, at a terminal. What you ask for goes through the load balancer to an API server.")},
    {Word::ControlPlaneMachine, QT_TRANSLATE_NOOP("Glossary", "Control-plane machine"),
     QT_TRANSLATE_NOOP("Glossary",
                       "A machine that runs an API server, a Scheduler and a Controller Manager, "
                       "and usually a member of etcd. It decides; your pods run on workers.")},
    {Word::EtcdMachine, QT_TRANSLATE_NOOP("Glossary", "etcd machine"),
     QT_TRANSLATE_NOOP("Glossary", "A machine that holds a copy of etcd and nothing else. The API "
                                   "servers ask it over the network.")},
    {Word::Worker, QT_TRANSLATE_NOOP("Glossary", "Worker"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "A machine that runs your pods. Its kubelet hears from the API server what to run.")},
    {Word::Network, QT_TRANSLATE_NOOP("Glossary", "Virtual network"),
     QT_TRANSLATE_NOOP(
         "Glossary", "Every message between two machines takes this road. Machines have addresses "
                     "of their own; pods have others, in a network that lies over it.")},
    {Word::Pod, QT_TRANSLATE_NOOP("Glossary", "Pod"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "One or more containers that share an address and run on one node. It never "
         "moves: when it is lost, only an owner such as a Deployment makes another one.")},
    {Word::Deployment, QT_TRANSLATE_NOOP("Glossary", "Deployment"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "Keeps a number of equal pods running, and replaces them step by step when their template "
         "changes. The Controller Manager does it, through a ReplicaSet.")},
    {Word::ReplicaSet, QT_TRANSLATE_NOOP("Glossary", "ReplicaSet"),
     QT_TRANSLATE_NOOP("Glossary", "Keeps a number of pods of one version running. A Deployment "
                                   "makes one for each version.")},
    {Word::StatefulSet, QT_TRANSLATE_NOOP("Glossary", "StatefulSet"),
     QT_TRANSLATE_NOOP("Glossary", "Keeps pods that are not equal, such as those of a database: "
                                   "each has a number, and keeps its name and its disk when it is "
                                   "replaced. They start one after the other.")},
    {Word::DaemonSet, QT_TRANSLATE_NOOP("Glossary", "DaemonSet"),
     QT_TRANSLATE_NOOP("Glossary", "Keeps one pod on every node, such as a collector of logs. A "
                                   "new node gets its pod at once.")},
    {Word::Job, QT_TRANSLATE_NOOP("Glossary", "Job"),
     QT_TRANSLATE_NOOP("Glossary", "Runs pods until enough of them have succeeded. A pod that "
                                   "fails is replaced, but not for ever.")},
    {Word::CronJob, QT_TRANSLATE_NOOP("Glossary", "CronJob"),
     QT_TRANSLATE_NOOP("Glossary", "Starts a new Job at the times of its schedule.")},
    {Word::Service, QT_TRANSLATE_NOOP("Glossary", "Service"),
     QT_TRANSLATE_NOOP("Glossary",
                       "One address for several pods. Each node sends what is meant for "
                       "it to one of the pods that are ready.")},
    {Word::Ingress, QT_TRANSLATE_NOOP("Glossary", "Ingress"),
     QT_TRANSLATE_NOOP("Glossary", "The way in for web pages. Its rules say by host and path which "
                                   "Service gets a request.")},
    {Word::Visitors, QT_TRANSLATE_NOOP("Glossary", "Visitors"),
     QT_TRANSLATE_NOOP("Glossary", "People outside the cluster who ask a Service for something. "
                                   "Who has no answer after 5 s gives up.")},
    {Word::Node, QT_TRANSLATE_NOOP("Glossary", "Node"),
     QT_TRANSLATE_NOOP("Glossary", "What the API knows of a machine: its size, its taints, and "
                                   "whether it is Ready. Its kubelet keeps it up to date.")},
    {Word::Tray, QT_TRANSLATE_NOOP("Glossary", "Waiting for a node"),
     QT_TRANSLATE_NOOP("Glossary", "Pods stand here until the Scheduler has chosen a node for them "
                                   "and its kubelet has heard of it.")},
    {Word::Shelf, QT_TRANSLATE_NOOP("Glossary", "Snapshot"),
     QT_TRANSLATE_NOOP(
         "Glossary",
         "A photo of etcd's store: every object of the cluster at one moment. Click the camera to "
         "take one; drag a photo onto the control plane to bring the cluster back to it.")},
    {Word::Lease, QT_TRANSLATE_NOOP("Glossary", "Lease"),
     QT_TRANSLATE_NOOP("Glossary",
                       "A small record that its holder renews to show that it still works. Each "
                       "kubelet has one; the Scheduler and the Controller Manager use one each to "
                       "agree who acts. The key marks who holds it.")},
    {Word::Leader, QT_TRANSLATE_NOOP("Glossary", "Leader of etcd"),
     QT_TRANSLATE_NOOP("Glossary", "The member that takes all writes and passes them on to the "
                                   "others. They elect it by a majority; the crown marks it.")},
    {Word::Majority, QT_TRANSLATE_NOOP("Glossary", "Majority"),
     QT_TRANSLATE_NOOP("Glossary", "More than half of the members of etcd. Without it nothing can "
                                   "be changed, because two halves could decide differently.")},
    {Word::Taint, QT_TRANSLATE_NOOP("Glossary", "Taint"),
     QT_TRANSLATE_NOOP("Glossary", "A mark on a node that keeps pods away unless they tolerate it. "
                                   "The Controller Manager sets one on a node that is silent.")},
    {Word::Request, QT_TRANSLATE_NOOP("Glossary", "Request of a pod"),
     QT_TRANSLATE_NOOP("Glossary", "CPU and memory that a pod is promised. The Scheduler counts "
                                   "these promises, not what is used.")},
};

QString text(const char* source) {
    return QCoreApplication::translate("Glossary", source);
}

std::optional<Word> wordOf(cluster::ProcessKind kind) {
    using cluster::ProcessKind;
    switch (kind) {
    case ProcessKind::ApiServer: return Word::ApiServer;
    case ProcessKind::Etcd: return Word::Etcd;
    case ProcessKind::Scheduler: return Word::Scheduler;
    case ProcessKind::ControllerManager: return Word::ControllerManager;
    case ProcessKind::Kubelet: return Word::Kubelet;
    case ProcessKind::LoadBalancer: return Word::LoadBalancer;
    case ProcessKind::Client: return Word::Client;
    }
    return {};
}

std::optional<Word> wordOf(cluster::Role role) {
    using cluster::Role;
    switch (role) {
    case Role::ControlPlane: return Word::ControlPlaneMachine;
    case Role::Worker: return Word::Worker;
    case Role::LoadBalancer: return Word::LoadBalancer;
    case Role::Client: return Word::Client;
    case Role::Etcd: return Word::EtcdMachine;
    }
    return {};
}

// Kinds without an entry, such as ReplicationController, explain nothing.
std::optional<Word> wordOf(api::Kind kind) {
    switch (kind) {
    case api::Kind::Pod: return Word::Pod;
    case api::Kind::Deployment: return Word::Deployment;
    case api::Kind::ReplicaSet: return Word::ReplicaSet;
    case api::Kind::StatefulSet: return Word::StatefulSet;
    case api::Kind::DaemonSet: return Word::DaemonSet;
    case api::Kind::Job: return Word::Job;
    case api::Kind::CronJob: return Word::CronJob;
    case api::Kind::Service: return Word::Service;
    case api::Kind::Ingress: return Word::Ingress;
    default: return {};
    }
}
std::optional<Word> wordOf(const Part& part, const cluster::Picture& picture) {
    switch (part.kind) {
    case Part::Kind::Machine: {
        const auto* machine = picture.machine(part.machine.toStdString());
        return machine ? wordOf(machine->spec.role) : std::nullopt;
    }
    case Part::Kind::Process: return wordOf(part.process);
    case Part::Kind::Pod:
    case Part::Kind::Object: return wordOf(part.object.apiKind());
    case Part::Kind::Visitors: return Word::Visitors;
    case Part::Kind::Network: return Word::Network;
    case Part::Kind::Tray: return Word::Tray;
    case Part::Kind::Shelf:
    case Part::Kind::Snapshot: return Word::Shelf;
    case Part::Kind::Fault:
    case Part::Kind::Edge:
    case Part::Kind::Problem:
    case Part::Kind::Note:
    case Part::Kind::None: break;
    }
    return {};
}

QVector<Part> partsOf(Word word, const cluster::Picture& picture) {
    QVector<Part> parts;
    for (const cluster::MachinePicture& m : picture.machines) {
        const Part machine{.kind = Part::Kind::Machine, .machine = toQString(m.spec.name)};
        const bool meant = word == Word::Node ? m.registered : wordOf(m.spec.role) == word;
        if (meant) parts.append(machine);
    }
    for (const cluster::ProcessPicture& p : picture.processes) {
        const Part process{.kind = Part::Kind::Process,
                           .machine = toQString(picture.machines[p.machine].spec.name),
                           .process = p.kind};
        const bool leads = word == Word::Leader && p.kind == cluster::ProcessKind::Etcd && p.leads;
        const bool holds = word == Word::Lease && p.kind != cluster::ProcessKind::Etcd && p.leads;
        if (wordOf(p.kind) == word || leads || holds ||
            (word == Word::Majority && p.kind == cluster::ProcessKind::Etcd))
            parts.append(process);
    }
    if (word == Word::Pod || word == Word::Request)
        for (const cluster::PodPicture& pod : picture.pods)
            parts.append(objectPart("Pod", pod.ns, pod.name));
    const auto add = [&](api::Kind kind, const auto& all) {
        if (wordOf(kind) == word)
            for (const auto& each : all)
                parts.append(objectPart(std::string(api::info(kind).name), each.ns, each.name));
    };
    add(api::Kind::Deployment, picture.deployments);
    add(api::Kind::Service, picture.services);
    add(api::Kind::Ingress, picture.ingresses);
    for (const cluster::WorkloadPicture& w : picture.workloads)
        if (wordOf(api::findKindByWord(w.kind)) == word)
            parts.append(objectPart(w.kind, w.ns, w.name));
    if (word == Word::Visitors)
        for (const cluster::VisitorsPicture& v : picture.visitors)
            parts.append(visitorsPart(v.name));
    if (word == Word::Network) parts.append({.kind = Part::Kind::Network});
    if (word == Word::Tray) parts.append({.kind = Part::Kind::Tray});
    if (word == Word::Shelf) parts.append({.kind = Part::Kind::Shelf});
    return parts;
}

} // namespace

QVector<Term> glossary(const cluster::Picture& picture) {
    QVector<Term> terms;
    for (const Entry& entry : entries)
        terms.append({text(entry.name), text(entry.says), partsOf(entry.word, picture)});
    std::sort(terms.begin(), terms.end(), [](const Term& a, const Term& b) {
        return QString::localeAwareCompare(a.name.toLower(), b.name.toLower()) < 0;
    });
    return terms;
}

QString explained(const Part& part, const cluster::Picture& picture) {
    const auto word = wordOf(part, picture);
    if (!word) return {};
    const auto entry = std::find_if(std::begin(entries), std::end(entries),
                                    [&](const Entry& e) { return e.word == *word; });
    return text(entry->says);
}

} // namespace maqueta::views
