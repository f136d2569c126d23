#include "views/canvas/items/workloads/plate_words.h"

#include "picture/words/workload_trouble.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

// The tag, or its end, tells the versions of one program apart.
QStringList imageWays(const std::string& image) {
    const QString whole = toQString(diagram::shortImage(image));
    const QString tag = whole.section(':', -1);
    return {whole, tag.size() <= 10 ? tag : QStringLiteral("…") + tag.right(9)};
}

void tellOfAutoscaler(const cluster::AutoscalerPicture& scaler, PlateWords& says) {
    const QString use = toQString(scaler.use), aim = toQString(scaler.aim);
    says.kinds.prepend(says.kinds.first() + " · HPA");
    if (use.isEmpty())
        says.details = {CanvasText::tr("target %1").arg(aim), aim};
    else
        says.details = {CanvasText::tr("%1, target %2").arg(use, aim),
                        QString(use).remove(QStringLiteral(" %")) + " / " + aim};
    if (scaler.wanted != scaler.replicas && scaler.wanted > 0 && says.word.isEmpty())
        says.count = scaler.replicas == 1
                         ? CanvasText::tr("1 pod → %1").arg(scaler.wanted)
                         : CanvasText::tr("%1 pods → %2").arg(scaler.replicas).arg(scaler.wanted);
}

void tellOfJob(const cluster::WorkloadPicture& job, PlateWords& says) {
    says.count = CanvasText::tr("%1 of %2 done").arg(job.succeeded).arg(job.wanted);
    says.details = {job.suspended     ? CanvasText::tr("suspended")
                    : job.ended       ? CanvasText::tr("finished")
                    : job.running > 0 ? CanvasText::tr("%1 running").arg(job.running)
                                      : CanvasText::tr("about to start")};
}

void tellOfCronJob(const cluster::WorkloadPicture& cronJob, sim::Time now, PlateWords& says) {
    says.count = cronJob.suspended     ? CanvasText::tr("suspended")
                 : cronJob.running > 0 ? CanvasText::tr("runs now")
                 : cronJob.next ? CanvasText::tr("again in %1").arg(timeLeft(*cronJob.next - now))
                                : CanvasText::tr("never again");
    says.details = {scheduleText(cronJob.schedule)};
}

} // namespace

PlateWords wordsOf(const cluster::Picture& now, const diagram::WorkloadPlate& plate) {
    PlateWords says;
    says.count = readyText(plate.ready, plate.wanted);
    const bool copies = plate.kind == "Pod" && now.pods[plate.pods.front()].workload != plate.name;
    says.kinds = {copies ? CanvasText::tr("static pod") : toQString(plate.kind)};
    if (const cluster::Trouble trouble = plate.trouble(now); !trouble.empty()) {
        says.word = sentenceText(cluster::headlineOf(trouble));
        says.plain = sentenceText(trouble.plain);
        says.mild = trouble.word == "Pending" || !cluster::isFailure(trouble);
    }
    const cluster::WorkloadPicture* w = plate.workload(now);
    if (cluster::runsOnce(plate.kind) && w)
        tellOfJob(*w, says);
    else if (cluster::runsOnSchedule(plate.kind) && w)
        tellOfCronJob(*w, now.now, says);
    else if (cluster::runsOnEachNode(plate.kind))
        says.details = {plate.wanted > 0 ? CanvasText::tr("one per node")
                                         : CanvasText::tr("no node suits it")};
    else if (plate.wanted == 0 && w)
        says.details = {CanvasText::tr("scaled to 0")};
    else
        says.details = imageWays(w ? w->image : now.pods[plate.pods.front()].image);
    // "0 of 0" would contradict the pods that are still there.
    if (plate.wanted == 0 && !plate.pods.empty() && !cluster::runsOnce(plate.kind) &&
        !cluster::runsOnSchedule(plate.kind))
        says.count = CanvasText::tr("%1 → 0").arg(plate.pods.size());
    if (const auto* scaler = now.autoscalerOf(plate.kind, plate.ns, plate.name))
        tellOfAutoscaler(*scaler, says);
    return says;
}

QString versionText(std::int64_t revision) {
    return QStringLiteral("v%1").arg(revision);
}

QString countText(const cluster::ReplicaSetPicture& set) {
    if (set.wanted > 0) return readyText(set.ready, set.wanted);
    return set.ready > 0 ? CanvasText::tr("%1 → 0").arg(set.ready) : CanvasText::tr("0 pods");
}

QString spokenSet(const cluster::ReplicaSetPicture& set) {
    return QStringLiteral("ReplicaSet %1, %2, %3")
        .arg(versionText(set.revision), toQString(diagram::shortImage(set.image)), countText(set));
}

} // namespace maqueta::views
