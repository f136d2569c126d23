// The items that the user can drag onto the canvas, or pick in the palette and place with a click.
// Code passes them as DragItem; only drag data and the palette's rows use their names.
#pragma once

#include "acts/fault.h"
#include "acts/intervention.h"
#include "acts/topology.h"
#include "api/kind.h"
#include "diagram/notes/note.h"

#include <QString>

#include <variant>

class QMimeData;

namespace maqueta::views {

struct NewMachine {
    cluster::Role role;
    friend bool operator==(const NewMachine&, const NewMachine&) = default;
};
enum class Tool : quint8 { PowerCut, Cable, Crash, Partition };
struct NewFault {
    cluster::FaultKind kind;
    friend bool operator==(const NewFault&, const NewFault&) = default;
};
// An object that does not exist yet, of any kind that the palette offers.
struct NewObject {
    std::string_view kind; // Spelled as in a manifest. Points into the table of items.
    friend bool operator==(const NewObject&, const NewObject&) = default;
};
// A note, arrow or frame that the user is about to draw.
struct NewNote {
    diagram::Note::Kind kind;
    friend bool operator==(const NewNote&, const NewNote&) = default;
};
// A malfunction to inject into the program of a pod, or of all pods of a workload.
struct Trouble {
    cluster::Misbehave::How how;
    friend bool operator==(const Trouble&, const Trouble&) = default;
};
// Clients outside the cluster that send requests to a Service.
struct NewVisitors {
    friend bool operator==(const NewVisitors&, const NewVisitors&) = default;
};
// A pod that is dragged onto a Service to send it a request, onto a worker, or onto the bin.
struct DraggedPod {
    QString ns;
    QString name;
    friend bool operator==(const DraggedPod&, const DraggedPod&) = default;
};
// The record of a workload, which is dragged onto a worker.
struct DraggedRecord {
    QString kind, ns, name;
    friend bool operator==(const DraggedRecord&, const DraggedRecord&) = default;
};
// etcd's leader wears it.
struct Crown {
    friend bool operator==(const Crown&, const Crown&) = default;
};
// The manifest of a built-in example.
struct Example {
    QString name;
    friend bool operator==(const Example&, const Example&) = default;
};
struct ShelvedSnapshot {
    quint32 number;
    friend bool operator==(const ShelvedSnapshot&, const ShelvedSnapshot&) = default;
};
// If it holds manifests and `path` is empty, the user is asked to choose a file.
struct DroppedFile {
    enum class Holds : quint8 { Manifests, Document, Snapshot } holds;
    QString path;
    friend bool operator==(const DroppedFile&, const DroppedFile&) = default;
};

using DragItem = std::variant<std::monostate, NewMachine, Tool, NewFault, NewObject, NewNote,
                              Trouble, NewVisitors, DraggedPod, DraggedRecord, Crown, Example,
                              ShelvedSnapshot, DroppedFile>;

inline bool isNothing(const DragItem& item) {
    return item.index() == 0;
}
// Says whether the kind is a pod, or one of the five that make pods.
bool isWorkloadKind(std::string_view kind);
// Says whether the item brings pods: a new workload, an example, or manifests.
bool isWorkload(const DragItem& item);
// The role of a machine that is dragged from the palette.
std::optional<cluster::Role> newMachineOf(const DragItem& item);

// "worker", "control-plane", "etcd", "power-cut", "cable", "crash", "partition", "fault:NAME",
// "silent", "program-crash", "out-of-memory", "slow", "visitors", "note", "arrow", "frame",
// "asks:NAMESPACE/POD", "record:KIND/NAMESPACE/NAME", "crown", "file", "example:NAME",
// "snapshot:N". A new object goes by its kind, in lower case with hyphens: "pod", "stateful-set",
// "config-map". Any other name is nothing.
DragItem itemNamed(const QString& name);

// The MIME type of a drag that began in this program. Its data is JSON: {"item": NAME}.
inline constexpr const char* itemMimeType = "application/x-maqueta-item";
QMimeData* dragOf(const QString& name);
// Returns the dragged item or file, or an empty item if the data is not recognized.
DragItem draggedItem(const QMimeData* data);
// Classifies a dropped or opened file as a snapshot, a document, or else manifests.
DragItem itemOfFile(const QString& path);

} // namespace maqueta::views
