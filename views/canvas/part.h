// What a person can point at on the canvas: an id by name, as scripts and documents say it.
#pragma once

#include "cluster/acts/intervention.h"

#include <QMetaType>
#include <QString>

namespace maqueta::views {

struct Part {
    enum class Kind : quint8 {
        None,
        Machine,
        Process,
        Pod,
        Workload,
        Network,
        Tray,
        Shelf,
        Snapshot,
        Fault
    };

    Kind kind = Kind::None;
    QString machine = {};                                         // Machine, Process
    cluster::ProcessKind process = cluster::ProcessKind::Kubelet; // Process
    QString ns = {};                                              // Pod, Workload
    QString name = {};                                            // Pod, Workload
    QString workload = {};                                        // its kind: "StatefulSet"
    quint32 snapshot = 0;                                         // its number on the shelf
    quint32 fault = 0;                                            // its index in Picture::faults

    friend bool operator==(const Part&, const Part&) = default;
    explicit operator bool() const { return kind != Kind::None; }
};

inline Part workloadPart(const std::string& kind, const std::string& ns, const std::string& name) {
    return {.kind = Part::Kind::Workload,
            .ns = QString::fromStdString(ns),
            .name = QString::fromStdString(name),
            .workload = QString::fromStdString(kind)};
}

} // namespace maqueta::views

Q_DECLARE_METATYPE(maqueta::views::Part)
