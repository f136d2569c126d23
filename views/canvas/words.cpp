#include "views/canvas/words.h"

#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "views/canvas/progress.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {

QString partName(const Part& part) {
    switch (part.kind) {
    case Part::Kind::Machine: return part.machine;
    case Part::Kind::Process:
        return CanvasText::tr("%1 on %2").arg(processName(part.process), part.machine);
    case Part::Kind::Pod:
    case Part::Kind::Object: return part.object.name;
    case Part::Kind::Visitors: return part.visitors;
    case Part::Kind::Network: return CanvasText::tr("Virtual network");
    case Part::Kind::Tray: return CanvasText::tr("Waiting for a node");
    case Part::Kind::Shelf: return CanvasText::tr("Snapshots");
    case Part::Kind::Snapshot: return CanvasText::tr("Snapshot %1").arg(part.snapshot);
    case Part::Kind::Fault: return CanvasText::tr("Fault %1").arg(part.fault + 1);
    case Part::Kind::Edge: return part.object.name + " → " + part.to.name;
    case Part::Kind::Problem: return CanvasText::tr("Problem of %1").arg(part.object.name);
    case Part::Kind::Note: return CanvasText::tr("Note");
    case Part::Kind::None: break;
    }
    return {};
}

QString withWideDigits(QString name) {
    for (QChar& c : name)
        if (c.isDigit()) c = QLatin1Char('0');
    return name;
}

QString nameThatFits(const Drawing& d, const QString& machine, const Words& words, double room) {
    constexpr qsizetype fewParts = 3; // of which the first letters still tell something
    const std::string whole = machine.toStdString();
    const QString host = toQString(diagram::hostOf(whole));
    QStringList names{machine, host};
    const QStringList parts = host.split('-', Qt::SkipEmptyParts);
    if (parts.size() > 1 && parts.size() <= fewParts) {
        QString initials;
        for (const QString& part : parts.sliced(0, parts.size() - 1)) initials += part.front();
        names << initials + '-' + parts.last();
    }
    // The end of a long name tells machines apart.
    for (qsizetype from = 1; parts.size() > fewParts && from < parts.size(); ++from)
        names << QStringLiteral("…") + parts.sliced(from).join('-');
    if (parts.size() > 1) names << parts.last();
    for (const QString& name : names)
        if (d.fits(withWideDigits(name), words, room)) return name;
    return {};
}

QString readyText(int ready, int wanted) {
    const QString pattern = ready > wanted ? QStringLiteral("%1 → %2") : CanvasText::tr("%1 of %2");
    return pattern.arg(ready).arg(wanted);
}

QString processName(cluster::ProcessKind kind) {
    using cluster::ProcessKind;
    switch (kind) {
    case ProcessKind::Etcd: return CanvasText::tr("etcd");
    case ProcessKind::ApiServer: return CanvasText::tr("API server");
    case ProcessKind::Scheduler: return CanvasText::tr("Scheduler");
    case ProcessKind::ControllerManager: return CanvasText::tr("Controller Manager");
    case ProcessKind::Kubelet: return CanvasText::tr("kubelet");
    case ProcessKind::LoadBalancer: return CanvasText::tr("Load balancer");
    case ProcessKind::Client: return CanvasText::tr("kubectl");
    }
    return {};
}

QString processShort(cluster::ProcessKind kind) {
    if (kind == cluster::ProcessKind::ApiServer) return CanvasText::tr("API");
    if (kind == cluster::ProcessKind::ControllerManager) return CanvasText::tr("Controllers");
    return processName(kind);
}

QStringList processNames(cluster::ProcessKind kind) {
    QStringList names{processName(kind)};
    if (processShort(kind) != names.first()) names << processShort(kind);
    if (kind == cluster::ProcessKind::ControllerManager) names << CanvasText::tr("Manager");
    return names;
}

QString processJob(cluster::ProcessKind kind) {
    using cluster::ProcessKind;
    switch (kind) {
    case ProcessKind::Etcd: return CanvasText::tr("stores the state");
    case ProcessKind::ApiServer: return CanvasText::tr("takes every request");
    case ProcessKind::Scheduler: return CanvasText::tr("chooses the worker");
    case ProcessKind::ControllerManager: return CanvasText::tr("reconciles");
    case ProcessKind::Kubelet: return CanvasText::tr("starts its node's pods");
    case ProcessKind::LoadBalancer: return CanvasText::tr("one address for all API servers");
    case ProcessKind::Client: return CanvasText::tr("you");
    }
    return {};
}

QString processState(const cluster::ProcessPicture& process) {
    using cluster::ProcessKind;
    if (process.awaitsRestore) return CanvasText::tr("waits for the snapshot");
    if (!process.running) return CanvasText::tr("not running");
    if (process.kind == ProcessKind::Etcd) {
        if (process.state == "StateCandidate")
            return CanvasText::tr("candidate, term %1").arg(process.term);
        if (process.state == "StatePreCandidate") return CanvasText::tr("asks: would I win?");
        if (process.membership == cluster::Membership::Learner)
            return CanvasText::tr("learner: no vote yet");
        if (!process.healthy) return CanvasText::tr("knows no leader");
        if (process.mistaken()) return CanvasText::tr("believes: term %1").arg(process.term);
    } else if (process.repeats > 0) {
        //: %1 how often it has asked again, %2 how often it may
        return CanvasText::tr("asks again, %1 of %2").arg(process.repeats).arg(process.mostRepeats);
    } else if (process.mistaken()) {
        return CanvasText::tr("believes it leads");
    } else if (process.kind == ProcessKind::ApiServer && !process.healthy) {
        return CanvasText::tr("not ready");
    }
    return {};
}

QString processRole(const cluster::ProcessPicture& process) {
    if (process.kind == cluster::ProcessKind::ApiServer) return processJob(process.kind);
    if (process.kind == cluster::ProcessKind::Etcd)
        return process.leads ? CanvasText::tr("leader") : CanvasText::tr("keeps a copy");
    return process.leads && process.believes ? CanvasText::tr("active") : CanvasText::tr("standby");
}

namespace {

// "worker-1: it has no power", at most so many lines.
template <class List, class NameOf, class IsWell>
QString namesAndWhy(const cluster::Picture& picture, const List& list, const NameOf& nameOf,
                    const IsWell& isWell) {
    constexpr qsizetype most = 8;
    QStringList lines;
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (isWell(i)) continue;
        const auto& one = list[i];
        const base::Sentence why = picture.why(one);
        if (why.empty()) continue;
        if (lines.size() == most) {
            lines << QStringLiteral("…");
            break;
        }
        lines << toQString(nameOf(one)) + ": " + sentenceText(why);
    }
    return lines.join('\n');
}

} // namespace

QString nodesAndWhy(const cluster::Picture& picture) {
    return namesAndWhy(
        picture, picture.machines, [](const cluster::MachinePicture& m) { return m.spec.name; },
        [&](std::size_t i) { return picture.machines[i].ready; });
}

QString podsAndWhy(const cluster::Picture& picture) {
    std::vector<char> reached;
    for (const cluster::MachinePicture& m : picture.machines)
        reached.push_back(m.ready && !isOutOfReach(m) ? 1 : 0);
    const auto table = cluster::podTableOf(picture);
    const auto isWell = [&](std::size_t i) {
        const cluster::PodRow& row = table->rows()[i];
        return row.well && row.machine >= 0 && reached[std::size_t(row.machine)] != 0;
    };
    return namesAndWhy(
        picture, picture.pods,
        [](const cluster::PodPicture& pod) { return pod.ns + "/" + pod.name; }, isWell);
}

QString podState(const cluster::Picture& picture, const cluster::PodPicture& pod) {
    using cluster::PodLook;
    if (pod.onlyRunning) return CanvasText::tr("runs, but has no record in the API");
    QString text;
    switch (pod.look) {
    case PodLook::Waiting: text = CanvasText::tr("waits for a node"); break;
    case PodLook::Assigned: text = CanvasText::tr("has a node"); break;
    case PodLook::Starting: text = CanvasText::tr("starts"); break;
    case PodLook::Running: text = CanvasText::tr("runs, not ready yet"); break;
    case PodLook::Ready: text = CanvasText::tr("Ready"); break;
    case PodLook::Unknown: text = CanvasText::tr("no news of it"); break;
    case PodLook::Terminating: text = CanvasText::tr("Terminating"); break;
    case PodLook::Succeeded: text = CanvasText::tr("Succeeded"); break;
    case PodLook::Failed: text = CanvasText::tr("Failed"); break;
    }
    const base::Sentence why = picture.why(pod);
    return why.empty() ? text : text + ": " + sentenceText(why);
}

QString containerRole(cluster::ContainerPicture::Role role) {
    using Role = cluster::ContainerPicture::Role;
    switch (role) {
    case Role::Init: return CanvasText::tr("init container");
    case Role::Sidecar: return CanvasText::tr("sidecar");
    case Role::Main: return CanvasText::tr("container");
    }
    return {};
}

QString containerState(cluster::ContainerPicture::State state) {
    using State = cluster::ContainerPicture::State;
    switch (state) {
    case State::Waiting: return CanvasText::tr("waits for its turn");
    case State::Running: return CanvasText::tr("runs, not ready yet");
    case State::Ready: return CanvasText::tr("runs and is ready");
    case State::Done: return CanvasText::tr("has done its work");
    case State::Failed: return CanvasText::tr("does not run");
    }
    return {};
}

QString restartsText(int restarts) {
    if (restarts == 1) return CanvasText::tr("restarted once");
    return CanvasText::tr("restarted %1 times").arg(restarts);
}

QString troubleText(const cluster::Trouble& trouble) {
    if (trouble.empty()) return {};
    return toQString(trouble.word) + ": " + sentenceText(trouble.plain);
}

QString podInWords(const cluster::Picture& picture, const cluster::PodPicture& pod) {
    const cluster::Trouble trouble = picture.troubleOf(pod);
    QStringList said{trouble.empty() ? podState(picture, pod) : troubleText(trouble)};
    if (const std::int64_t version = picture.versionOf(pod); version > 0)
        said << (picture.isOld(pod) ? CanvasText::tr("rev %1, an old revision")
                                    : CanvasText::tr("rev %1, the newest revision"))
                    .arg(version);
    for (const cluster::ContainerPicture& c : pod.containers) {
        QStringList facts;
        if (pod.containers.size() > 1)
            facts << containerRole(c.role) + ' ' + toQString(c.name) + ' ' +
                         containerState(c.state);
        if (c.restarts > 0) facts << restartsText(c.restarts);
        if (!facts.isEmpty()) said << facts.join(", ");
    }
    for (const std::string& claim : pod.claims)
        said << CanvasText::tr("keeps its data in the claim %1").arg(toQString(claim));
    for (const std::string& policy : pod.policies)
        said << CanvasText::tr("protected by the NetworkPolicy %1").arg(toQString(policy));
    return said.join("; ");
}

Tone sideTone(bool a) {
    return a ? Tone::Partitioned : Tone::Leader;
}

QString faultText(const char* text) {
    return QCoreApplication::translate("Faults", text);
}

QString faultName(const cluster::FaultPicture& fault) {
    if (!fault.badge.empty()) return sentenceText(fault.badge);
    if (!fault.kind) {
        if (fault.isCut()) return CanvasText::tr("cut");
        if (std::holds_alternative<cluster::PowerOn>(fault.heal))
            return sentenceText(wordsFor(cluster::MachineState::Off));
        if (std::holds_alternative<cluster::PlugCable>(fault.heal))
            return CanvasText::tr("cable out");
        return CanvasText::tr("stopped");
    }
    return faultText(cluster::info(*fault.kind).texts.badge);
}

// What comes of it, in the words of the legend.
QString faultMeaning(const cluster::FaultPicture& fault) {
    if (!fault.advice.empty()) return sentenceText(fault.advice);
    if (!fault.kind) {
        if (fault.isCut()) return CanvasText::tr("no message passes");
        if (std::holds_alternative<cluster::PowerOn>(fault.heal))
            return CanvasText::tr("the machine is off");
        if (std::holds_alternative<cluster::PlugCable>(fault.heal))
            return CanvasText::tr("runs, but is unreachable");
        return CanvasText::tr("ended for good");
    }
    return faultText(cluster::info(*fault.kind).texts.legend);
}

QString ringTime(const diagram::Ring& ring) {
    const std::int64_t s = (ring.remaining.ns + 999'999'999) / 1'000'000'000;
    return QStringLiteral("%1:%2").arg(s / 60).arg(s % 60, 2, 10, QLatin1Char('0'));
}

QString ringText(const diagram::Ring& ring) {
    const QString time = ringTime(ring);
    switch (ring.kind) {
    // The node controller looks every 5 s, so it notices the end of the grace period a little
    // later.
    case diagram::Wait::Kind::NodeGrace: return CanvasText::tr("NotReady after %1").arg(time);
    case diagram::Wait::Kind::Toleration: return CanvasText::tr("evicted in %1").arg(time);
    case diagram::Wait::Kind::LeaderLease: return CanvasText::tr("Lease free in %1").arg(time);
    case diagram::Wait::Kind::Progress: return CanvasText::tr("deadline in %1").arg(time);
    }
    return {};
}

QString groupedText(std::int64_t number) {
    QString digits = QString::number(number);
    for (qsizetype i = digits.size() - 3; i > 0; i -= 3) digits.insert(i, QChar(0x2009));
    return digits;
}

QString revisionText(std::int64_t revision) {
    return CanvasText::tr("rev %1").arg(groupedText(revision));
}

QString missedText(int heartbeats) {
    if (heartbeats == 1) return CanvasText::tr("a heartbeat is missing");
    // A restore brings back an old Lease, from which a number would be too high.
    return CanvasText::tr("heartbeats are missing");
}

QString labelText(const char* label) {
    return QCoreApplication::translate("Messages", label);
}

Caption captionText(const story::Step& step) {
    Caption caption = captionText(story::Conclusion{.says = step.says, .why = step.why});
    caption.outcome.reset();
    return caption;
}

Caption captionText(const story::Conclusion& conclusion) {
    const story::Said said = story::saidOf(conclusion.says, modelText);
    return {.bold = toQString(said.text()),
            .rest = sentenceText(conclusion.why),
            .actorAt = said.actor.empty() ? 0 : toQString(said.before).size(),
            .actorLength = toQString(said.actor).size(),
            .outcome = conclusion.outcome,
            .diagnosed = conclusion.diagnosed};
}

} // namespace maqueta::views
