#include "app/playback/present_caption.h"

#include "picture/pod_table.h"
#include "picture/words/pod_trouble.h"
#include "picture/words/workload_trouble.h"
#include "trace/beat_text.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

namespace maqueta::app {
namespace {

struct PresentText {
    Q_DECLARE_TR_FUNCTIONS(PresentText)
};

views::Caption troubleCaption(const std::string& name, const cluster::Trouble& trouble) {
    return {PresentText::tr("%1 has a problem (%2):")
                .arg(QString::fromStdString(name), QString::fromStdString(trouble.word)),
            views::sentenceText(trouble.plain) + '.'};
}

views::Caption complaintCaption(const cluster::Picture& picture,
                                const cluster::WorkloadPicture& of) {
    const QString name = QString::fromStdString(of.name);
    if (of.complaint.message.find("exceeded quota") != std::string::npos)
        return {PresentText::tr("%1 gets no more pods: the quota of its namespace is used up.")
                    .arg(name),
                PresentText::tr("Raise the ResourceQuota, or ask for less.")};
    const cluster::Trouble trouble = troubleOfWorkload(picture, "Deployment", of.ns, of.name);
    if (trouble.word == "ProgressDeadlineExceeded" && of.replicaSets.size() > 1)
        return {PresentText::tr("The update of %1 is stuck.").arg(name),
                PresentText::tr("Fix the cause, or go back with kubectl rollout undo.")};
    return troubleCaption(of.name, trouble);
}

// The scheduler's message lists every node, and the strip would cut it before the cause.
std::optional<views::Caption> unfitCaption(const cluster::Picture& picture,
                                           const cluster::Beat& beat) {
    const std::string *message = beat.field("message"), *bound = beat.field("bound");
    if (!message || (bound && *bound == "no")) return {};
    for (const cluster::PodPicture& pod : picture.pods) {
        if (!beat.object.ends_with(pod.name) ||
            beat.object != cluster::objectText("Pod", pod.ns, pod.name))
            continue;
        // The pod's record tells more, but the beat comes before the scheduler has written it.
        const cluster::Trouble trouble = picture.troubleOf(pod);
        const base::Sentence plain =
            trouble.word == "Pending" ? trouble.plain : cluster::plainRefusal(*message, pod).plain;
        return views::Caption{
            PresentText::tr("%1 stays Pending:").arg(QString::fromStdString(pod.name)),
            views::sentenceText(plain) + '.'};
    }
    return {};
}

views::Caption calmCaption(const cluster::Picture& picture) {
    if (const cluster::VisitsPicture visits = picture.visits(); visits.perSecond > 0)
        return {PresentText::tr("Visitors keep coming, %1 a second.").arg(visits.perSecond),
                visits.answeredOfThousand == 1000 ? PresentText::tr("All of them get an answer.")
                : visits.answeredOfThousand == 0  ? PresentText::tr("None of them gets an answer.")
                                                  : PresentText::tr("Some of them get no answer.")};
    const std::size_t pods = picture.podCounts().running;
    return {PresentText::tr("The cluster is calm."),
            pods == 0   ? PresentText::tr("None of your pods is running.")
            : pods == 1 ? PresentText::tr("One pod is running.")
                        : PresentText::tr("%1 pods are running.").arg(pods)};
}

} // namespace

views::Caption presentCaption(const cluster::Picture& picture) {
    for (const cluster::WorkloadPicture& deployment : picture.workloads)
        if (!deployment.complaint.reason.empty()) return complaintCaption(picture, deployment);
    if (!picture.faults.empty())
        return {PresentText::tr("This is still broken:"),
                views::sentenceText(picture.faults.front().says) + '.'};
    for (const cluster::WorkloadPicture& workload : picture.workloads)
        if (!workload.complaint.reason.empty())
            return troubleCaption(workload.name, troubleOfWorkload(picture, workload, {}));
    // A pod that has failed for good is only kept to be read.
    const auto table = cluster::podTableOf(picture);
    for (const std::uint32_t index : table->unwell())
        if (const cluster::PodPicture& pod = picture.pods[index];
            pod.look != cluster::PodLook::Ready && pod.phase != "Failed")
            if (const cluster::Trouble trouble = picture.troubleOf(pod); !trouble.empty())
                return troubleCaption(pod.workload, trouble);
    return calmCaption(picture);
}

views::Caption symptomCaption(const cluster::Picture& picture) {
    const cluster::PodCounts pods = picture.podCounts();
    const std::size_t others = pods.starting + pods.waiting + pods.unready;
    const cluster::VisitsPicture visits = picture.visits();
    if (visits.perSecond > 0 && (others == 0 || visits.answeredOfThousand < 1000))
        return calmCaption(picture);
    return {PresentText::tr("The cluster runs."), PresentText::tr("Pods that are ready: %1 of %2.")
                                                      .arg(pods.running)
                                                      .arg(pods.running + others)};
}

bool isOvertaken(const cluster::Picture& picture, const cluster::Beat& beat) {
    const std::string* told = beat.field("available");
    if (beat.kind != cluster::BeatKind::RolloutProgress || !told ||
        picture.now - beat.at < sim::seconds(1))
        return false;
    return std::ranges::any_of(picture.workloads, [&](const auto& d) {
        return beat.object == cluster::objectText("Deployment", d.ns, d.name) &&
               *told != std::to_string(d.available);
    });
}

std::optional<views::Caption> drainCaption(const cluster::Picture& picture) {
    for (const cluster::DrainPicture& drain : picture.drains)
        if (!drain.blocked.empty() && drain.blocked.size() == drain.left)
            return views::Caption{
                PresentText::tr("The drain of %1 waits:").arg(QString::fromStdString(drain.node)),
                PresentText::tr("the budget %1 lets no more pods go.")
                    .arg(QString::fromStdString(drain.blocked.front().budget))};
    return {};
}

std::optional<views::Caption> stuckCaption(const cluster::Picture& picture,
                                           const cluster::Beat& beat) {
    if (beat.kind == cluster::BeatKind::PodUnschedulable) return unfitCaption(picture, beat);
    if (beat.kind != cluster::BeatKind::RolloutFailed) return {};
    for (const cluster::WorkloadPicture& d : picture.workloads)
        if (!d.complaint.reason.empty() &&
            beat.object == cluster::objectText("Deployment", d.ns, d.name))
            return complaintCaption(picture, d);
    return {};
}

} // namespace maqueta::app
