#include "views/glossary/glossary.h"

#include "diagram/machine/machine_facts.h"
#include "views/glossary/terms.h"
#include "views/style/texts.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::views {
namespace {

QString glossaryText(const char* source) {
    return QCoreApplication::translate("Glossary", source);
}

std::string termOf(cluster::ProcessKind kind) {
    return std::string(kind == cluster::ProcessKind::LoadBalancer ? "Load balancer" : text(kind));
}

std::string termOf(cluster::Role role) {
    using cluster::Role;
    switch (role) {
    case Role::ControlPlane: return "Control plane";
    case Role::Worker: return "Worker";
    case Role::LoadBalancer: return "Load balancer";
    case Role::Client: return "kubectl";
    case Role::Etcd: return "External etcd";
    }
    return {};
}

std::string termOf(const Part& part, const cluster::Picture& picture) {
    switch (part.kind) {
    case Part::Kind::Machine: {
        const auto* machine = picture.machine(part.machine.toStdString());
        return machine ? termOf(machine->spec.role) : std::string();
    }
    case Part::Kind::Process: return termOf(part.process);
    case Part::Kind::Pod:
    case Part::Kind::Object: return std::string(api::info(part.object.apiKind()).name);
    case Part::Kind::Visitors: return "Clients";
    case Part::Kind::Network: return "Cluster network";
    case Part::Kind::Tray: return "Scheduling queue";
    case Part::Kind::Shelf:
    case Part::Kind::Snapshot: return "Snapshot";
    case Part::Kind::Fault:
    case Part::Kind::Edge:
    case Part::Kind::Problem:
    case Part::Kind::Note:
    case Part::Kind::None: break;
    }
    return {};
}

bool isCalled(const cluster::MachinePicture& machine, const std::string& word) {
    if (word == "Node") return machine.registered;
    if (word == "Taint") return !machine.taints.empty();
    return termOf(machine.spec.role) == word;
}

bool isCalled(const cluster::ProcessPicture& process, const std::string& word) {
    const bool member = process.kind == cluster::ProcessKind::Etcd;
    return termOf(process.kind) == word || (word == "Quorum" && member) ||
           (process.leads && word == (member ? "Leader" : "Lease"));
}

bool isCalled(const cluster::PodPicture& pod, const std::string& word) {
    const auto has = [&](cluster::ContainerPicture::Role role) {
        return std::ranges::count(pod.containers, role, &cluster::ContainerPicture::role) > 0;
    };
    if (word == "Init container") return has(cluster::ContainerPicture::Role::Init);
    if (word == "Sidecar") return has(cluster::ContainerPicture::Role::Sidecar);
    if (word == "PersistentVolumeClaim") return !pod.claims.empty();
    if (word == "NetworkPolicy") return !pod.policies.empty();
    if (word == "Ready") return pod.look == cluster::PodLook::Ready;
    if (word == "Terminating") return pod.look == cluster::PodLook::Terminating;
    return word == "Pod" || word == pod.phase || word == pod.reason;
}

} // namespace

QVector<Term> glossary() {
    QVector<Term> terms;
    for (const TermSource& term : allTerms())
        terms.append({term.word, glossaryText(term.plain), glossaryText(term.says), term.plain});
    return terms;
}

QVector<Part> partsCalled(const QString& called, const cluster::Picture& picture) {
    const std::string word = called.toStdString();
    const auto nameOf = [](const cluster::MachinePicture& machine) {
        return toQString(machine.spec.name);
    };
    QVector<Part> parts;
    for (const cluster::MachinePicture& m : picture.machines)
        if (isCalled(m, word)) parts.append(machinePart(nameOf(m)));
    for (const cluster::ProcessPicture& p : picture.processes)
        if (isCalled(p, word))
            parts.append(processPart(p.kind, nameOf(picture.machines[p.machine])));
    for (const cluster::PodPicture& pod : picture.pods)
        if (isCalled(pod, word)) parts.append(objectPart("Pod", pod.ns, pod.name));
    if (word == "Service")
        for (const cluster::ServicePicture& service : picture.services)
            parts.append(objectPart("Service", service.ns, service.name));
    for (const cluster::RouterPicture& router : picture.routers)
        if (router.kind == word) parts.append(objectPart(router.kind, router.ns, router.name));
    for (const cluster::WorkloadPicture& w : picture.workloads)
        if (w.kindName() == word) parts.append(objectPart(w.kindName(), w.ns, w.name));
    if (word == "Clients")
        for (const cluster::VisitorsPicture& v : picture.visitors)
            parts.append(visitorsPart(v.name));
    for (const Part::Kind kind : {Part::Kind::Network, Part::Kind::Tray, Part::Kind::Shelf})
        if (termOf(Part{.kind = kind}, picture) == word) parts.append({.kind = kind});
    return parts;
}

QString explained(const Part& part, const cluster::Picture& picture) {
    const std::string word = termOf(part, picture);
    QString says;
    for (const TermSource& term : allTerms())
        if (word == term.word) says = glossaryText(term.says);
    if (word == "Worker")
        says += ' ' +
                QCoreApplication::translate(
                    "Glossary", "A bar shows what its pods request, and its needle what they use.");
    if (part.kind != Part::Kind::Machine || word.empty()) return says;
    // A card has no address, and may lack the room for its zone and its taints.
    const cluster::MachinePicture& machine = *picture.machine(part.machine.toStdString());
    if (!machine.ip.empty()) says += "\nIP: " + toQString(machine.ip);
    if (!machine.spec.zone.empty())
        says += '\n' + CanvasText::tr("zone %1").arg(toQString(machine.spec.zone));
    for (const std::string& taint : diagram::ownTaintsOf(machine))
        says += "\nTaint: " + toQString(taint);
    return says;
}

} // namespace maqueta::views
