// A part is what a person can point at on the canvas. It goes by name, as scripts and documents do.
//
// Its kind of object is a string, because custom kinds have no api::Kind. A kind of part for each
// kind of object would make every switch over parts grow with the API.
#pragma once

#include "acts/intervention.h"
#include "application/object_id.h"
#include "views/canvas/object_reference.h"

#include <QMetaType>
#include <QString>

namespace maqueta::views {

struct Part {
    enum class Kind : quint8 {
        None,
        Machine,
        Process,
        Pod,
        Object, // This is any object of the API but a pod: a workload, a Service, a ConfigMap.
        Visitors,
        Network,
        Tray,
        Shelf,
        Snapshot,
        Fault,
        Edge,    // This arrow of the application runs from `object` to `to`.
        Problem, // `object` points to `to`, and that leads nowhere.
        Note
    };

    Kind kind = Kind::None;
    QString machine = {};                                         // Machine, Process
    cluster::ProcessKind process = cluster::ProcessKind::Kubelet; // Process
    ObjectReference object = {};                                  // Pod, Object
    QString visitors = {};                                        // the name of their group
    quint32 snapshot = 0;                                         // its number on the shelf
    ObjectReference to = {};                                      // Edge, Problem
    quint32 note = 0;                                             // its id
    quint32 fault = 0;                                            // its index in Picture::faults

    friend bool operator==(const Part&, const Part&) = default;
    explicit operator bool() const { return kind != Kind::None; }

    // A process without a machine stands for all of its kind.
    Part everywhere() const {
        return kind == Kind::Process ? Part{.kind = kind, .process = process} : *this;
    }
};

inline Part objectPart(const ObjectReference& object) {
    return {.kind = object.is(api::Kind::Pod) ? Part::Kind::Pod : Part::Kind::Object,
            .object = object};
}
inline Part objectPart(const std::string& kind, const std::string& ns, const std::string& name) {
    return objectPart({.kind = QString::fromStdString(kind),
                       .ns = QString::fromStdString(ns),
                       .name = QString::fromStdString(name),
                       .group = QString::fromStdString(application::drawnId(kind, {}, {}).group)});
}
inline Part machinePart(const QString& name) {
    return {.kind = Part::Kind::Machine, .machine = name};
}

inline Part machinePart(const std::string& name) {
    return machinePart(QString::fromStdString(name));
}

// Without a machine, it stands for all processes of that kind.
inline Part processPart(cluster::ProcessKind kind, const QString& machine = {}) {
    return {.kind = Part::Kind::Process, .machine = machine, .process = kind};
}

inline Part visitorsPart(const std::string& name) {
    return {.kind = Part::Kind::Visitors, .visitors = QString::fromStdString(name)};
}

} // namespace maqueta::views

Q_DECLARE_METATYPE(maqueta::views::Part)
