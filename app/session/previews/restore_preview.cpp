#include "app/session/previews/restore_preview.h"

#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/view/cluster_view.h"
#include "app/session/previews/restore_changes.h"
#include "cluster/world.h"
#include "picture/quorum_picture.h"
#include "views/style/texts.h"

#include <QCoreApplication>

#include <map>

namespace maqueta::app {
namespace {

using views::toQString;

QString listOf(const std::vector<std::string>& machines) {
    QStringList names;
    for (const std::string& name : machines) names << toQString(name);
    return shortList(names);
}

class RestoreQuestion {
    Q_DECLARE_TR_FUNCTIONS(RestoreQuestion)

public:
    RestoreQuestion(const cluster::World& world, const cluster::ShelfSnapshot& snapshot)
        : snapshot_(snapshot)
        , now_(cluster::pictureOf(world))
        , survivors_(cluster::survivorsOf(now_))
        , changes_(changesBetween(snapshot.content.root, world.recordsBeforeRestore())) {
        out_.cost = world.restoreCost(snapshot.number);
    }

    RestorePreview worded() && {
        survivors_ ? askForSurvivors() : askForAll();
        addKept();
        const bool anyReturns = addReturning();
        addLost(anyReturns);
        if (survivors_) addRemoved();

        if (!changes_.upkeep.isEmpty())
            out_.upkeep =
                tr("Kubernetes' own records also go back: %1.").arg(shortList(changes_.upkeep));
        return std::move(out_);
    }

private:
    void askForAll() {
        out_.title = tr("Restore snapshot %1?").arg(snapshot_.number);
        out_.button = tr("Restore");

        const bool anyIsThere = std::ranges::any_of(now_.machines, [&](const auto& machine) {
            return machine.on && machine.plugged && machine.spec.hostsMember(now_.etcdRole);
        });
        if (!anyIsThere)
            out_.warning = tr("No machine of etcd is within reach. The restore waits until you "
                              "bring a majority back. To go on without them, add a machine first.");
    }

    void askForSurvivors() {
        const std::size_t left = survivors_->left.size();
        const QString names = listOf(survivors_->left);
        out_.title = tr("Restore snapshot %1 on %2 alone?").arg(snapshot_.number).arg(names);
        out_.button = left == 1 ? tr("Restore on %1").arg(names)
                                : tr("Restore on these %1 machines").arg(left);
        out_.warning = tr("Do this only if the other members are gone for good. If a majority "
                          "can come back, repair that instead: then nothing is lost.");
        out_.remove = survivors_->lost;

        QStringList lines{left == 1 ? tr("etcd, with a single member. Changes work again.")
                                    : tr("etcd, with %1 members. Changes work again.").arg(left)};
        if (left < 3) lines << adviceToGrow(left == 1);
        out_.rows.push_back({tr("Restored"), lines});
        for (const std::string& name : survivors_->left)
            out_.marked << views::Part{views::Part::Kind::Machine, toQString(name)};
    }

    QString adviceToGrow(bool needsTwo) const {
        if (now_.etcdRole == cluster::Role::Etcd)
            return needsTwo ? tr("Add two machines for etcd to survive the next failure.")
                            : tr("Add a machine for etcd to survive the next failure.");
        return needsTwo ? tr("Add two control planes to survive the next failure.")
                        : tr("Add a control plane to survive the next failure.");
    }

    // A kubelet stops a container unless the snapshot gives that very pod to its node.
    bool keepsRunning(const cluster::PodPicture& pod) const {
        const std::string& node = now_.machineAt(pod.machine)->spec.name;
        const auto* then = api::ClusterView(snapshot_.content.root).get<api::Pod>(pod.ns, pod.name);
        return then && then->meta.uid == pod.uid && then->nodeName == node &&
               !then->meta.deletionTime && !base::isAmong(node, out_.remove);
    }

    void addKept() {
        int running = 0, kept = 0;
        for (std::size_t i = 0; i < now_.pods.size(); ++i) {
            const cluster::PodPicture& pod = now_.pods[i];
            if (!pod.running || pod.machine < 0) continue;
            ++running;
            if (keepsRunning(pod)) {
                ++kept;
                continue;
            }
            ++stopping_[pod.workloadKey()];
            out_.marked << views::objectPart("Pod", pod.ns, pod.name);
        }

        if (running == 0) return;
        const QString line = kept == running ? tr("Every pod keeps running.")
                             : kept == 0     ? tr("None of the running pods is in the snapshot.")
                             : kept == 1
                                 ? tr("1 of the %1 pods keeps running.").arg(running)
                                 : tr("%1 of the %2 pods keep running.").arg(kept).arg(running);
        out_.rows.push_back({tr("Kept"), {line}});
    }

    // Returns false if nothing returns.
    bool addReturning() {
        QStringList lines, nodes;
        if (!changes_.returning.isEmpty()) lines << shortList(changes_.returning) + '.';

        for (const api::Node* node : api::ClusterView(snapshot_.content.root).all<api::Node>())
            if (!now_.machine(node->meta.name)) nodes << toQString(node->meta.name);
        if (!nodes.isEmpty())
            lines << tr("Nodes without a machine: %1. Their pods do not run until you delete "
                        "those Nodes, or wait for the eviction.")
                         .arg(shortList(nodes));

        if (!lines.isEmpty()) out_.rows.push_back({tr("Returns"), lines});
        return !lines.isEmpty();
    }

    QString scaledBack(const cluster::WorkloadPicture& workload, int before) {
        const int stops = stopping_[workload.key()];
        const QString pattern = stops == 0 ? tr("%1 goes from ×%2 back to ×%3.")
                                : stops == 1
                                    ? tr("%1 goes from ×%2 back to ×%3, and one of its pods stops.")
                                    : tr("%1 goes from ×%2 back to ×%3, and %4 of its pods stop.");
        const QString line = pattern.arg(toQString(workload.name)).arg(workload.wanted).arg(before);
        return stops > 1 ? line.arg(stops) : line;
    }

    // Names the first few, and leaves the others among the edited objects.
    QStringList scaledWorkloads() {
        constexpr qsizetype mostLines = 3;
        const auto& saved = now_.snapshots.at(snapshot_.number - 1).workloads;
        if (!saved) return {};

        QStringList lines;
        for (const cluster::WorkloadPicture& then : *saved) {
            const cluster::WorkloadPicture* workload = now_.workload(then.key());
            const bool hasReplicas = then.lasts() && !cluster::runsOnEachNode(then.kind);
            if (!workload || !hasReplicas || workload->wanted == then.wanted) continue;

            const views::Part record = views::objectPart(then.kindName(), then.ns, then.name);
            out_.marked << record;
            if (lines.size() < mostLines)
                lines << scaledBack(*workload, then.wanted);
            else if (!changes_.edited.contains(record))
                changes_.edited << record;
        }
        return lines;
    }

    void addLost(bool anyReturns) {
        QStringList lines = scaledWorkloads();
        if (!changes_.lost.isEmpty()) lines << tr("Gone: %1.").arg(shortList(changes_.lost));

        QStringList edited;
        for (const views::Part& part : std::as_const(changes_.edited))
            edited << part.object.kind + ' ' + part.object.name;
        if (!edited.isEmpty()) lines << tr("Later edits are undone in: %1.").arg(shortList(edited));
        for (const views::Part& part : std::as_const(changes_.edited))
            out_.marked << (part.object.is(api::Kind::Node)
                                ? views::Part{views::Part::Kind::Machine, part.object.name}
                                : part);

        if (lines.isEmpty() && !anyReturns)
            lines << tr("None of your objects was made, edited or deleted since then.");
        lines.prepend(snapshot_.file.empty()
                          ? tr("Every change to the records since %1.")
                                .arg(views::clockLabel(snapshot_.taken))
                          : tr("Every change to the records since the snapshot."));
        out_.rows.push_back({tr("Lost"), lines, true});
    }

    void addRemoved() {
        const bool isOne = survivors_->lost.size() == 1;
        const QString names = listOf(survivors_->lost);
        QStringList lines{isOne ? tr("%1, with its old data.").arg(names)
                                : tr("%1, with their old data.").arg(names)};

        const auto runs = [&](const std::string& name) { return now_.machine(name)->on; };
        if (std::ranges::any_of(survivors_->lost, runs))
            lines << tr("A member that runs is removed, too, if the network cuts it off.");

        const api::ClusterView then(snapshot_.content.root);
        const auto isNode = [&](const std::string& name) { return then.node(name) != nullptr; };
        if (std::ranges::any_of(survivors_->lost, isNode))
            lines << (isOne ? tr("Its Node remains, NotReady, until you delete it.")
                            : tr("Their Nodes remain, NotReady, until you delete them."));
        out_.rows.push_back({tr("Removed"), lines, true});
    }

    const cluster::ShelfSnapshot& snapshot_;
    const cluster::Picture now_;
    const std::optional<cluster::Survivors> survivors_;
    RestoreChanges changes_;
    std::map<cluster::WorkloadKey, int> stopping_; // Running pods that the snapshot lacks.
    RestorePreview out_;
};

} // namespace

RestorePreview previewRestore(const cluster::World& world, std::uint32_t snapshot) {
    if (snapshot == 0 || snapshot > world.shelf().size()) return {};
    return RestoreQuestion(world, world.shelf()[snapshot - 1]).worded();
}

} // namespace maqueta::app
