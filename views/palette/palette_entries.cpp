#include "views/palette/palette_entries.h"

#include "lessons/exercise/tools.h"
#include "views/canvas/drag/drag_item.h"
#include "views/canvas/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <span>

namespace maqueta::views {
namespace {

struct PaletteRow {
    const char* item;
    const char* name;
    const char* tip;
};

constexpr PaletteRow waysInRows[] = {
    {"ingress", QT_TRANSLATE_NOOP("Palette", "Ingress"),
     QT_TRANSLATE_NOOP("Palette", "Leads visitors to Services, by host and path")},
    {"gateway", QT_TRANSLATE_NOOP("Palette", "Gateway"),
     QT_TRANSLATE_NOOP("Palette", "Takes visitors in for its routes. Drop it on a Service")},
    {"http-route", QT_TRANSLATE_NOOP("Palette", "HTTPRoute"),
     QT_TRANSLATE_NOOP("Palette", "Leads a Gateway's visitors to Services, by path or weight")},
    {"service", QT_TRANSLATE_NOOP("Palette", "Service"),
     QT_TRANSLATE_NOOP("Palette", "One address for the pods that it selects")},
    {"visitors", QT_TRANSLATE_NOOP("Palette", "Visitors"),
     QT_TRANSLATE_NOOP("Palette", "Drop them on a Service: people outside ask it for something")},
};
constexpr PaletteRow workloadsRows[] = {
    {"deployment", QT_TRANSLATE_NOOP("Palette", "Deployment"),
     QT_TRANSLATE_NOOP("Palette", "Copies of a pod that are kept running")},
    {"stateful-set", QT_TRANSLATE_NOOP("Palette", "StatefulSet"),
     QT_TRANSLATE_NOOP("Palette",
                       "Pods that keep their names and their disks, such as a database")},
    {"daemon-set", QT_TRANSLATE_NOOP("Palette", "DaemonSet"),
     QT_TRANSLATE_NOOP("Palette", "One pod on every node, such as a collector of logs")},
    {"job", QT_TRANSLATE_NOOP("Palette", "Job"),
     QT_TRANSLATE_NOOP("Palette", "Pods that do their work once, and end")},
    {"cron-job", QT_TRANSLATE_NOOP("Palette", "CronJob"),
     QT_TRANSLATE_NOOP("Palette", "A Job again and again, by the clock")},
    {"pod", QT_TRANSLATE_NOOP("Palette", "Pod"),
     QT_TRANSLATE_NOOP("Palette", "One pod, without anybody who replaces it")},
};
constexpr PaletteRow usedRows[] = {
    {"config-map", QT_TRANSLATE_NOOP("Palette", "ConfigMap"),
     QT_TRANSLATE_NOOP("Palette", "Settings that pods read as variables or as files")},
    {"secret", QT_TRANSLATE_NOOP("Palette", "Secret"),
     QT_TRANSLATE_NOOP("Palette", "Passwords and keys that pods read as variables or as files")},
    {"persistent-volume-claim", QT_TRANSLATE_NOOP("Palette", "Volume claim (PVC)"),
     QT_TRANSLATE_NOOP("Palette", "Asks for a disk that outlives its pod")},
    {"persistent-volume", QT_TRANSLATE_NOOP("Palette", "Volume (PV)"),
     QT_TRANSLATE_NOOP("Palette", "A disk that a claim can take")},
};
constexpr PaletteRow rulesRows[] = {
    {"horizontal-pod-autoscaler", QT_TRANSLATE_NOOP("Palette", "Autoscaler (HPA)"),
     QT_TRANSLATE_NOOP("Palette", "Adds and removes the pods of a workload as its load changes")},
    {"pod-disruption-budget", QT_TRANSLATE_NOOP("Palette", "Disruption budget"),
     QT_TRANSLATE_NOOP("Palette", "Says how many pods must stay while a node is drained")},
    {"network-policy", QT_TRANSLATE_NOOP("Palette", "Network policy"),
     QT_TRANSLATE_NOOP("Palette", "Says who may talk to the pods that it selects")},
    {"resource-quota", QT_TRANSLATE_NOOP("Palette", "Resource quota"),
     QT_TRANSLATE_NOOP("Palette", "Limits what all pods of a namespace may ask for")},
    {"namespace", QT_TRANSLATE_NOOP("Palette", "Namespace"),
     QT_TRANSLATE_NOOP("Palette", "A place with names, quotas and rights of its own")},
};
constexpr PaletteRow notesRows[] = {
    {"note", QT_TRANSLATE_NOOP("Palette", "Note"),
     QT_TRANSLATE_NOOP("Palette", "Drop it on a thing or on the background, and write")},
    {"arrow", QT_TRANSLATE_NOOP("Palette", "Arrow"),
     QT_TRANSLATE_NOOP("Palette", "Points at a thing, and changes nothing in the cluster")},
    {"frame", QT_TRANSLATE_NOOP("Palette", "Frame"),
     QT_TRANSLATE_NOOP("Palette", "Goes around things that belong together")},
};
constexpr PaletteRow machinesRows[] = {
    {"worker", QT_TRANSLATE_NOOP("Palette", "Worker"),
     QT_TRANSLATE_NOOP("Palette", "A machine that runs pods")},
    {"control-plane", QT_TRANSLATE_NOOP("Palette", "Control plane"),
     QT_TRANSLATE_NOOP("Palette", "A machine that joins the control plane")},
    {"etcd", QT_TRANSLATE_NOOP("Palette", "etcd machine"),
     QT_TRANSLATE_NOOP("Palette",
                       "A machine for one more member, where etcd has its own machines")},
};
constexpr PaletteRow breakingRows[] = {
    {"power-cut", QT_TRANSLATE_NOOP("Palette", "Power cut"),
     QT_TRANSLATE_NOOP("Palette", "Drop it on a machine: it goes dark at once")},
    {"crash", QT_TRANSLATE_NOOP("Palette", "Crash a process"),
     QT_TRANSLATE_NOOP("Palette", "Drop it on a process: it ends, and is started again")},
    {"cable", QT_TRANSLATE_NOOP("Palette", "Pull the cable"),
     QT_TRANSLATE_NOOP("Palette", "Drop it on a machine: it runs on, and nobody hears it")},
    {"partition", QT_TRANSLATE_NOOP("Palette", "Split the network"),
     QT_TRANSLATE_NOOP("Palette", "Drop it on the network: two sides that do not hear each other")},
    {"silent", QT_TRANSLATE_NOOP("Palette", "Stops answering"),
     QT_TRANSLATE_NOOP("Palette",
                       "Drop it on a pod or a workload: the program runs on, and its probes fail")},
    {"slow", QT_TRANSLATE_NOOP("Palette", "Answers slowly"),
     QT_TRANSLATE_NOOP(
         "Palette", "Drop it on a pod or a workload: each answer takes 5 s, and most probes fail")},
    {"program-crash", QT_TRANSLATE_NOOP("Palette", "Program crashes"),
     QT_TRANSLATE_NOOP("Palette",
                       "Drop it on a pod or a workload: the container ends with an error")},
    {"out-of-memory", QT_TRANSLATE_NOOP("Palette", "Out of memory"),
     QT_TRANSLATE_NOOP("Palette", "Drop it on a pod or a workload: the container is killed")},
};
constexpr PaletteRow examplesRows[] = {
    {"example:shop", QT_TRANSLATE_NOOP("Palette", "Online shop"),
     QT_TRANSLATE_NOOP("Palette", "Five Deployments that are there from the beginning")},
    {"example:blog", QT_TRANSLATE_NOOP("Palette", "Blog"),
     QT_TRANSLATE_NOOP("Palette", "A page, and its database as a StatefulSet with disks")},
    {"example:guestbook", QT_TRANSLATE_NOOP("Palette", "Guestbook"),
     QT_TRANSLATE_NOOP("Palette", "A page in three copies and its two stores")},
    {"example:urgent", QT_TRANSLATE_NOOP("Palette", "Urgent work"),
     QT_TRANSLATE_NOOP("Palette", "Where no node has room, less important pods make room")},
    {"file", QT_TRANSLATE_NOOP("Palette", "Open a file…"),
     QT_TRANSLATE_NOOP("Palette", "Apply manifests in YAML or JSON")},
};

QString paletteText(const char* text) {
    return QCoreApplication::translate("Palette", text);
}

std::vector<PaletteEntry> entriesOfRows(std::span<const PaletteRow> rows) {
    std::vector<PaletteEntry> offered;
    for (const PaletteRow& row : rows) {
        PaletteEntry entry{toQString(row.item), paletteText(row.name), paletteText(row.tip),
                           toQString(row.name)};
        const DragItem item = itemNamed(entry.item);
        if (const auto* object = std::get_if<NewObject>(&item)) {
            const api::KindInfo& kind = api::info(api::findKindByWord(object->kind));
            entry.tip.prepend(toQString(object->kind) + '\n');
            for (const std::string_view word : {object->kind, kind.plural, kind.shortName})
                entry.keywords += ' ' + toQString(word);
        }
        if (entry.item == u"partition")
            entry.keywords +=
                ' ' + paletteText(QT_TRANSLATE_NOOP("Palette", "Partition")) + " partition";
        offered.push_back(std::move(entry));
    }
    return offered;
}

// The table of faults has their texts, so a new fault needs no row here.
std::vector<PaletteEntry> breakingEntries() {
    std::vector<PaletteEntry> offered = entriesOfRows(breakingRows);
    std::vector<cluster::FaultInfo> faults(cluster::allFaults().begin(),
                                           cluster::allFaults().end());
    std::stable_sort(faults.begin(), faults.end(),
                     [](const auto& a, const auto& b) { return a.category < b.category; });
    for (const cluster::FaultInfo& fault : faults)
        offered.push_back({QStringLiteral("fault:") + toQString(fault.name),
                           faultText(fault.texts.palette), faultText(fault.texts.toolTip),
                           toQString(fault.texts.palette)});
    return offered;
}

} // namespace

std::vector<PaletteGroup> paletteGroups() {
    return {
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Networking")), false, entriesOfRows(waysInRows)},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Workloads")), false,
         entriesOfRows(workloadsRows)},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Config and storage")), false,
         entriesOfRows(usedRows)},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Rules")), false, entriesOfRows(rulesRows)},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Notes")), true, entriesOfRows(notesRows)},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Machines")), true, entriesOfRows(machinesRows)},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Break")), true, breakingEntries()},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Examples")), true, entriesOfRows(examplesRows)},
    };
}

std::vector<PaletteGroup> shortPaletteGroups(bool withControlPlane) {
    const std::vector<PaletteGroup> all = paletteGroups();
    const auto entry = [&](QStringView item, const char* subtitle = "") {
        PaletteEntry found;
        for (const PaletteGroup& group : all)
            for (const PaletteEntry& each : group.entries)
                if (each.item == item) found = each;
        found.subtitle = paletteText(subtitle);
        return found;
    };
    std::vector<PaletteGroup> groups{
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Add")),
         false,
         {entry(u"deployment", QT_TRANSLATE_NOOP("Palette", "runs your containers")),
          entry(u"service", QT_TRANSLATE_NOOP("Palette", "one address for them"))}},
        {paletteText(QT_TRANSLATE_NOOP("Palette", "Break")),
         false,
         {entry(u"power-cut"), entry(u"fault:latency"), entry(u"partition"), entry(u"crash")}}};

    std::vector<PaletteEntry>& added = groups.front().entries;
    if (withControlPlane) added.insert(added.begin(), {entry(u"control-plane"), entry(u"worker")});
    return groups;
}

bool isAllowed(const PaletteEntry& entry, const lessons::Tools& tools) {
    const DragItem item = itemNamed(entry.item);
    if (std::holds_alternative<NewNote>(item)) return true;
    if (std::holds_alternative<Example>(item)) return false; // An exercise has its own application.
    cluster::Intervention act = cluster::InjectFault{};
    if (std::holds_alternative<NewMachine>(item))
        act = cluster::AddMachine{};
    else if (item == DragItem(Tool::PowerCut))
        act = cluster::PowerOff{};
    else if (std::holds_alternative<NewVisitors>(item))
        act = cluster::SetVisitors{};
    else if (std::holds_alternative<NewObject>(item) || isWorkload(item))
        act = cluster::ApplyObjects{};
    return lessons::allowed(act, tools).ok();
}

} // namespace maqueta::views
