// A part is what a person can point at on the canvas. It goes by name, as scripts and documents do.
#pragma once

#include "cluster/acts/intervention.h"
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
        Workload = Object // OLD
    };

    Kind kind = Kind::None;
    QString machine = {};                                         // Machine, Process
    cluster::ProcessKind process = cluster::ProcessKind::Kubelet; // Process
    ObjectReference object = {};                                  // Pod, Object
    QString visitors = {};                                        // the name of their group
    QString ns = {}, name = {}, workload = {};                    // OLD
    quint32 snapshot = 0;                                         // its number on the shelf
    quint32 fault = 0;                                            // its index in Picture::faults

    friend bool operator==(const Part&, const Part&) = default;
    explicit operator bool() const { return kind != Kind::None; }
};

inline Part objectPart(const ObjectReference& object) {
    return {.kind = object.is(api::Kind::Pod) ? Part::Kind::Pod : Part::Kind::Object,
            .object = object, .ns = object.ns, .name = object.name, .workload = object.kind};
}
inline Part objectPart(const std::string& kind, const std::string& ns, const std::string& name) {
    return objectPart({.kind = QString::fromStdString(kind),
                       .ns = QString::fromStdString(ns),
                       .name = QString::fromStdString(name)});
}
inline Part visitorsPart(const std::string& name) {
    return {.kind = Part::Kind::Visitors, .visitors = QString::fromStdString(name)};
}
inline Part workloadPart(const std::string& k, const std::string& n, const std::string& m) { return objectPart(k, n, m); } // OLD

} // namespace maqueta::views

Q_DECLARE_METATYPE(maqueta::views::Part)
