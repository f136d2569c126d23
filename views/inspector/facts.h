// What is known about one part, as the inspector shows it. Plain data.
#pragma once

#include "picture/pod_picture.h"
#include "trace/causes.h"
#include "views/canvas/part.h"

#include <QMetaType>
#include <QString>
#include <QStringList>
#include <QVector>

#include <utility>
#include <vector>

namespace maqueta::views {

// What one plugin gives a node: points = its score (0 to 100, made from the raw one) x weight.
struct PluginPoints {
    QString plugin; // as Kubernetes names it
    QString name;   // in two words
    qint64 raw = 0;
    qint64 score = 0;
    qint64 weight = 0;
    qint64 points = 0;
    // All of it in one line, for who wants to know more.
    QString words() const;
    friend bool operator==(const PluginPoints&, const PluginPoints&) = default;
};

// A node that passed every filter.
struct RankedNode {
    QString node;
    qint64 total = 0;
    std::vector<PluginPoints> plugins;
    // Of one of Reasons::columns; zero points where the plugin had no say.
    PluginPoints in(const QString& column) const;
    // What every plugin said, a line each.
    QString words() const;
    friend bool operator==(const RankedNode&, const RankedNode&) = default;
};

struct RuledOutNode {
    QString node;
    QString plugin;
    QString message; // the real one
    friend bool operator==(const RuledOutNode&, const RuledOutNode&) = default;
};

// Pods of lower priority that make room on one node.
struct RoomOnNode {
    QString node;
    QVector<Part> victims; // pods, the most important first
    qint64 budgetViolations = 0;
    bool best = false;     // that node would be taken
    bool happened = false; // they were told to go
    friend bool operator==(const RoomOnNode&, const RoomOnNode&) = default;
};

// Why a pod is where it is, or why it waits.
struct Reasons {
    QString heading;      // "Why worker-2"; empty = there is nothing to say
    QString sentence;     // what decided it, and what is equal for all, said once
    QStringList columns;  // names of the plugins whose points differ
    QStringList decisive; // what decides where that part makes the difference
    std::vector<RankedNode> ranked;
    std::vector<RuledOutNode> ruledOut;
    std::vector<RoomOnNode> room; // what preemption does or could do, the best first
    QString next;                 // what comes next, when that is known
    friend bool operator==(const Reasons&, const Reasons&) = default;
};

// A remark on an object (api/treatment.h).
struct Lack {
    QString field; // as YAML has it; empty = the object as a whole
    QString says;
    friend bool operator==(const Lack&, const Lack&) = default;
};

// A chip is one label, or one requirement of a selector.
struct Chip {
    QString text;        // "app=web"
    QVector<Part> parts; // These carry the label, or meet the requirement.
    // Nodes with this label carry it, too. There may be thousands, so only a click looks for them.
    std::optional<std::pair<std::string, std::string>> label = {};
    friend bool operator==(const Chip&, const Chip&) = default;
};
struct ChipRow {
    QString name; // "Labels"
    std::vector<Chip> chips;
    friend bool operator==(const ChipRow&, const ChipRow&) = default;
};

// An entry is a line with a sign: a pod of a workload, a taint of a node, a probe of a container.
struct Entry {
    enum class Mood : quint8 { Plain, Good, Waiting, Bad };

    QString name;
    QString says = {};
    Mood mood = Mood::Plain;
    Part part = {}; // A click on the name goes there.
    friend bool operator==(const Entry&, const Entry&) = default;
};
struct EntryList {
    QString heading;
    std::vector<Entry> entries = {};
    std::size_t more = 0; // So many are left out.
    friend bool operator==(const EntryList&, const EntryList&) = default;
};

struct ContainerFacts {
    static constexpr qsizetype mostLogLines = 1000; // A log has only its last ones.

    cluster::ContainerPicture container;
    QString image = {};
    QString word = {}; // Kubernetes calls its state so.
    QString plain = {};
    Entry command = {}; // It says whether the model runs the command, or what it assumes.
    std::vector<Entry> probes = {};
    std::vector<Entry> uses = {}; // It mounts or reads these. A Secret has its name only.
    QStringList log = {};
    QStringList previousLog = {};
    friend bool operator==(const ContainerFacts&, const ContainerFacts&) = default;
};

// Kubernetes has written this Event of the type Warning.
struct Warning {
    sim::Time at; // It happened last at this time.
    QString reason;
    QString message;
    int count = 1;
    friend bool operator==(const Warning&, const Warning&) = default;
};

struct Facts {
    Part part;
    QString title;
    QString subtitle;
    QString about = {};                            // what it is, of parts whose rows do not say it
    std::vector<std::pair<QString, QString>> rows; // Overview: name, value
    std::vector<ContainerFacts> containers; // A pod has them, in the order in which they start.
    std::vector<EntryList> lists;
    std::vector<Warning> warnings; // The newest comes first.
    std::vector<ChipRow> chips;
    QVector<Part> selects; // Its selector takes these pods. A workload stands for all of its own.
    QStringList problems;  // They say what is wrong. Lines behind the first give details.
    std::vector<Lack> missing; // objects that it needs, and the cluster does not have
    std::vector<Lack> lacks;
    Reasons reasons;
    std::vector<cluster::Cause> because; // from the act that began it to the newest
    std::vector<cluster::Beat> events;   // about it, newest first
    QString yaml;                        // empty = there is no such object
    // It is the object as a person would write it, and so the `before` of an edit. It may be null.
    std::shared_ptr<const base::Json> manifest;
    QString source; // The object stood so in its file. It is empty once it has changed.
    friend bool sameFacts(const Facts& a, const Facts& b) {
        return a.part == b.part && a.title == b.title && a.subtitle == b.subtitle &&
               a.containers == b.containers && a.lists == b.lists && a.warnings == b.warnings &&
               a.about == b.about && a.rows == b.rows && a.chips == b.chips &&
               a.selects == b.selects && a.problems == b.problems && a.missing == b.missing &&
               a.lacks == b.lacks && a.reasons == b.reasons && a.yaml == b.yaml &&
               a.source == b.source &&
               (a.manifest && b.manifest ? *a.manifest == *b.manifest : a.manifest == b.manifest) &&
               a.events.size() == b.events.size() &&
               (a.events.empty() || a.events.front().seq == b.events.front().seq);
    }
};

} // namespace maqueta::views

Q_DECLARE_METATYPE(maqueta::views::Facts)
