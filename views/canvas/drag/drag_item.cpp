#include "views/canvas/drag/drag_item.h"

#include "document/document.h"
#include "machines/etcd/snapshot_bytes.h"
#include "views/style/texts.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMimeData>
#include <QUrl>

namespace maqueta::views {
namespace {

struct Named {
    const char* name;
    DragItem item;
};

const Named itemNames[] = {
    {"worker", NewMachine{cluster::Role::Worker}},
    {"control-plane", NewMachine{cluster::Role::ControlPlane}},
    {"etcd", NewMachine{cluster::Role::Etcd}},
    {"power-cut", Tool::PowerCut},
    {"cable", Tool::Cable},
    {"crash", Tool::Crash},
    {"partition", Tool::Partition},
    {"deployment", NewObject{"Deployment"}},
    {"pod", NewObject{"Pod"}},
    {"stateful-set", NewObject{"StatefulSet"}},
    {"daemon-set", NewObject{"DaemonSet"}},
    {"job", NewObject{"Job"}},
    {"cron-job", NewObject{"CronJob"}},
    {"ingress", NewObject{"Ingress"}},
    {"gateway", NewObject{"Gateway"}},
    {"http-route", NewObject{"HTTPRoute"}},
    {"service", NewObject{"Service"}},
    {"config-map", NewObject{"ConfigMap"}},
    {"secret", NewObject{"Secret"}},
    {"persistent-volume-claim", NewObject{"PersistentVolumeClaim"}},
    {"persistent-volume", NewObject{"PersistentVolume"}},
    {"horizontal-pod-autoscaler", NewObject{"HorizontalPodAutoscaler"}},
    {"pod-disruption-budget", NewObject{"PodDisruptionBudget"}},
    {"network-policy", NewObject{"NetworkPolicy"}},
    {"resource-quota", NewObject{"ResourceQuota"}},
    {"namespace", NewObject{"Namespace"}},
    {"note", NewNote{diagram::Note::Kind::Text}},
    {"arrow", NewNote{diagram::Note::Kind::Arrow}},
    {"frame", NewNote{diagram::Note::Kind::Frame}},
    {"silent", Trouble{cluster::Misbehave::How::Silent}},
    {"slow", Trouble{cluster::Misbehave::How::Slow}},
    {"program-crash", Trouble{cluster::Misbehave::How::Crash}},
    {"out-of-memory", Trouble{cluster::Misbehave::How::OutOfMemory}},
    {"visitors", NewVisitors{}},
    {"crown", Crown{}},
    {"file", DroppedFile{DroppedFile::Holds::Manifests, {}}},
};

// By its name or by how it begins, for people who call theirs otherwise.
bool isSnapshotFile(const QString& path) {
    if (path.endsWith(QLatin1String(".snapshot"), Qt::CaseInsensitive)) return true;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) return false;
    return cluster::looksLikeSnapshot(file.read(64).toStdString());
}

bool isDocumentFile(const QString& path) {
    const auto ends = [&](const char* ending) {
        return path.endsWith(QLatin1String(ending), Qt::CaseInsensitive);
    };
    if (ends(".maqueta") || ends(".svg") || ends(".png")) return true;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) return false;
    // The window must not wait until a large dump is read.
    const QByteArray beginning = file.peek(200).replace('\0', "");
    constexpr qint64 large = 8 << 20;
    if (file.size() > large && (!beginning.contains('{') || beginning.contains("\"items\"")))
        return false;
    return document::looksLikeDocument(file.readAll().toStdString());
}

} // namespace

DragItem itemNamed(const QString& name) {
    for (const Named& one : itemNames)
        if (name == QLatin1String(one.name)) return one.item;
    const QString what = name.section(':', 0, 0), which = name.section(':', 1);
    if (what == "example") return Example{which};
    if (what == "asks") return DraggedPod{which.section('/', 0, 0), which.section('/', 1)};
    if (what == "record")
        return DraggedRecord{which.section('/', 0, 0), which.section('/', 1, 1),
                             which.section('/', 2)};
    if (what == "snapshot") return ShelvedSnapshot{which.toUInt()};
    if (what != "fault") return {};
    for (const cluster::FaultInfo& info : cluster::allFaults())
        if (which == toQString(info.name)) return NewFault{info.kind};
    return {};
}

bool isWorkloadKind(std::string_view kind) {
    return api::info(api::findKindByWord(kind)).hasPods();
}

bool isWorkload(const DragItem& item) {
    if (const auto* object = std::get_if<NewObject>(&item)) return isWorkloadKind(object->kind);
    const auto* file = std::get_if<DroppedFile>(&item);
    return std::holds_alternative<Example>(item) ||
           (file && file->holds == DroppedFile::Holds::Manifests);
}

std::optional<cluster::Role> newMachineOf(const DragItem& item) {
    const auto* machine = std::get_if<NewMachine>(&item);
    return machine ? std::optional(machine->role) : std::nullopt;
}

QMimeData* dragOf(const QString& name) {
    auto* mime = new QMimeData;
    const QJsonObject item{{QStringLiteral("item"), name}};
    mime->setData(QLatin1String(itemMimeType), QJsonDocument(item).toJson(QJsonDocument::Compact));
    return mime;
}

DragItem draggedItem(const QMimeData* data) {
    if (data->hasFormat(QLatin1String(itemMimeType))) {
        const auto json = QJsonDocument::fromJson(data->data(QLatin1String(itemMimeType)));
        return itemNamed(json.object().value(QLatin1String("item")).toString());
    }
    for (const QUrl& url : data->urls())
        if (url.isLocalFile()) return itemOfFile(url.toLocalFile());
    return {};
}

DragItem itemOfFile(const QString& path) {
    using Holds = DroppedFile::Holds;
    return DroppedFile{isSnapshotFile(path)   ? Holds::Snapshot
                       : isDocumentFile(path) ? Holds::Document
                                              : Holds::Manifests,
                       path};
}

} // namespace maqueta::views
