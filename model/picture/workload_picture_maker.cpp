#include "picture/workload_picture_maker.h"

#include "api/kinds/deployment.h"
#include "api/kinds/pod_disruption_budget.h"
#include "api/kinds/replica_set.h"
#include "api/kinds/resource_quota.h"
#include "api/kinds/workloads/apps.h"
#include "api/kinds/workloads/autoscaling.h"
#include "api/kinds/workloads/batch.h"
#include "api/names.h"
#include "api/schedule.h"
#include "api/system_objects.h"
#include "api/view/workloads.h"
#include "base/strings.h"

#include <algorithm>
#include <map>

namespace maqueta::cluster {
namespace {

using api::Kind;

constexpr const char* revisionNumber = "deployment.kubernetes.io/revision";
constexpr const char* formerNumbers = "deployment.kubernetes.io/revision-history";

// The API keeps these numbers in 32 bits; the readers widen them for the sums of controllers.
std::int32_t toInt32(std::int64_t number) {
    return static_cast<std::int32_t>(number);
}

std::string imageOf(const api::Object& workload) {
    const auto& containers = api::templateOf(workload).spec->containers;
    return containers.empty() ? "" : containers.front().image.str();
}

// The last number, if the annotation holds a list.
std::int64_t numberIn(const api::Object& object, std::string_view note) {
    const api::Text* found = object.meta.annotations.find(note);
    const std::string text = found ? found->str() : std::string();
    return std::atoll(text.substr(text.rfind(',') + 1).c_str());
}

std::string labelIn(const api::Object& object, std::string_view label) {
    const api::Text* value = object.meta.labels.find(label);
    return value ? value->str() : std::string();
}

Complaint complaintIn(const api::Conditions& conditions, std::string_view type,
                      api::ConditionStatus when) {
    const api::Condition* found = api::findCondition(conditions, type);
    if (!found || found->status != when) return {};
    return {found->reason.str(), found->message.str()};
}

// A rollout keeps one of these reasons until all of its pods are new and available.
bool isRolling(const api::Deployment& d) {
    const api::Condition* progress = api::findCondition(d.status.conditions, "Progressing");
    return progress &&
           base::isAmong(progress->reason, {"NewReplicaSetCreated", "FoundNewReplicaSet",
                                            "ReplicaSetUpdated", "ProgressDeadlineExceeded"});
}

// One number of a metric, as people read it, and as one can compare it.
struct Measure {
    std::string text;
    double amount = 0;
};
Measure measureIn(const api::MetricValue& value, bool isMeasuredMemory = false) {
    if (const auto percent = value.averageUtilization)
        return {std::to_string(*percent) + " %", static_cast<double>(*percent)};
    const std::string text = value.averageValue.str();
    const auto amount = base::Quantity::parse(text);
    if (text.empty() || !amount) return {};

    // The status has memory in bytes.
    constexpr std::int64_t milliPerMebibyte = std::int64_t{1000} << 20;
    const std::int64_t mebibytes = amount->milliValue() / milliPerMebibyte;
    return {isMeasuredMemory ? std::to_string(mebibytes) + "Mi" : text,
            static_cast<double>(amount->milliValue())};
}

class WorkloadPainter {
public:
    WorkloadPainter(const store::Root& root, Picture& picture) : view_(root), picture_(picture) {}

    void paint() {
        std::vector<Kind> kinds = api::workloadKinds();
        std::ranges::sort(kinds, {}, [](Kind kind) {
            return std::pair(kind != Kind::Deployment, api::info(kind).name);
        });
        noteOwners(Kind::ControllerRevision);
        for (const Kind kind : kinds) noteOwners(kind);
        for (const Kind kind : kinds)
            for (const api::Object* object : shown(kind)) workload(*object);
        for (const api::Object* object : shown(Kind::HorizontalPodAutoscaler))
            picture_.autoscalers.push_back(autoscalerPictureOf(*object));
        for (const api::Object* object : shown(Kind::ResourceQuota)) quota(*object);
        for (const api::Object* object : shown(Kind::PodDisruptionBudget))
            budget(api::objectAs<api::PodDisruptionBudget>(*object));
    }

private:
    // ClusterView::controlledBy() would read the namespace once for each workload.
    void noteOwners(Kind kind) {
        for (const api::Object* object : view_.all(kind))
            if (const api::OwnerReference* owner = object->meta.controller())
                owned_[owner->uid.view()].push_back(object);
    }

    std::vector<const api::Object*> shown(Kind kind) const {
        std::vector<const api::Object*> all = view_.all(kind);
        std::erase_if(all, [&](const api::Object* object) {
            return !picture_.scope.shows(object->meta.ns, api::isSystemObject(*object));
        });
        return all;
    }

    // Pods that are ending count, too, although the owner's status leaves them out.
    template <class Holds>
    bool hasPod(const api::Object& owner, const Holds& holds) const {
        constexpr std::size_t keptOfName = 58; // The API cuts a name before it adds five letters.
        const std::string begins = (owner.meta.name.str() + "-").substr(0, keptOfName);
        return std::ranges::any_of(view_.all<api::Pod>(owner.meta.ns, begins),
                                   [&](const api::Pod* pod) {
                                       const api::OwnerReference* its = pod->meta.controller();
                                       return its && its->uid == owner.meta.uid && holds(*pod);
                                   });
    }

    void deployment(const api::Deployment& d, WorkloadPicture& out) {
        const api::Deployment::Slack slack = d.slack();
        out.available = d.status.availableReplicas;
        out.most = d.replicas + slack.above;
        out.least = d.replicas - slack.missing;
        out.paused = d.paused;
        if (d.strategy != api::Deployment::Strategy::Recreate) {
            out.maxSurge = d.maxSurge.text();
            out.maxUnavailable = d.maxUnavailable.text();
        }

        const api::Conditions& conditions = d.status.conditions;
        out.complaint = complaintIn(conditions, "ReplicaFailure", api::ConditionStatus::True);
        if (out.complaint.reason.empty())
            out.complaint = complaintIn(conditions, "Progressing", api::ConditionStatus::False);
        std::vector<const api::ReplicaSet*> sets;
        for (const api::Object* object : owned_[d.meta.uid.view()])
            if (const auto* set = api::objectCast<api::ReplicaSet>(object)) sets.push_back(set);
        std::stable_sort(sets.begin(), sets.end(), [](const auto* a, const auto* b) {
            return numberIn(*a, revisionNumber) > numberIn(*b, revisionNumber);
        });
        for (const api::ReplicaSet* set : sets)
            out.replicaSets.push_back({.name = set->meta.name.str(),
                                       .hash = labelIn(*set, api::names::labelPodTemplateHash),
                                       .revision = numberIn(*set, revisionNumber),
                                       .image = imageOf(*set),
                                       .wanted = set->replicas,
                                       .ready = set->status.readyReplicas,
                                       .formerly = numberIn(*set, formerNumbers)});
        const auto inUse = [&](const api::ReplicaSet* set) {
            return set->status.replicas > 0 || hasPod(*set, [](const api::Pod& pod) {
                       return pod.status.phase != api::PodPhase::Failed;
                   });
        };
        if (sets.size() > 1 && (isRolling(d) || std::any_of(sets.begin() + 1, sets.end(), inUse))) {
            RolloutPicture rollout{out.ns, "Deployment", out.name, out.replicaSets.front().hash};
            for (const ReplicaSetPicture& set : out.replicaSets)
                rollout.numbers[set.hash] = set.revision;
            picture_.rollouts.push_back(std::move(rollout));
        }
    }

    void workload(const api::Object& object) {
        const auto* d = api::objectCast<api::Deployment>(&object);
        if (!d && object.meta.controller()) return; // its owner tells of it
        const api::PodCounts counts = api::countsOf(object);
        WorkloadPicture out{.kind = object.kind,
                            .ns = object.meta.ns.str(),
                            .name = object.meta.name.str(),
                            .image = imageOf(object),
                            .system = api::isSystemObject(object),
                            .wanted = toInt32(counts.wanted),
                            .ready = toInt32(counts.ready),
                            .available = toInt32(counts.ready),
                            .updated = toInt32(counts.updated),
                            .observed = counts.observedGeneration >= object.meta.generation};
        if (d) {
            deployment(*d, out);
        } else {
            out.complaint = complaintOf(object, counts);
            if (runsOnce(out.kind)) job(object, out);
            if (runsOnSchedule(out.kind)) cronJob(object, out);
            if (api::info(object.kind).workload.rollsOut) rollout(object, out, counts);
        }
        picture_.workloads.push_back(std::move(out));
        inNamespace_[object.meta.ns.view()].push_back(&object);
    }

    // StatefulSets and DaemonSets keep their templates as ControllerRevisions.
    void rollout(const api::Object& set, const WorkloadPicture& of, const api::PodCounts& counts) {
        const std::vector<const api::Object*>& revisions = owned_[set.meta.uid.view()];
        if (revisions.size() < 2) return;
        RolloutPicture out{of.ns, of.kindName(), of.name, {}};
        const bool byName = set.kind == Kind::StatefulSet; // Its pods carry the revision's name.
        std::int64_t newest = -1;
        for (const api::Object* revision : revisions) {
            const std::string label = byName ? revision->meta.name.str()
                                             : labelIn(*revision, api::names::labelRevisionHash);
            const std::int64_t number = api::readControllerRevision(*revision).revision;
            out.numbers[label] = number;
            if (number > newest) out.revision = label;
            newest = std::max(newest, number);
        }
        const auto isOlder = [&](const api::Pod& pod) {
            const api::Text* label = pod.meta.labels.find(api::names::labelRevisionHash);
            return label && label->view() != out.revision;
        };
        bool underWay = counts.updated < counts.current;
        if (byName) {
            const auto status = api::readStatefulSet(set).status;
            underWay = status.updateRevision != status.currentRevision;
        }
        if (underWay || hasPod(set, isOlder)) picture_.rollouts.push_back(std::move(out));
    }

    Complaint complaintOf(const api::Object& object, const api::PodCounts& counts) const {
        if (const auto* set = api::objectCast<api::ReplicaSet>(&object))
            return complaintIn(set->status.conditions, "ReplicaFailure",
                               api::ConditionStatus::True);
        if (object.kind == Kind::Job) {
            const auto status = api::readJob(object).status;
            if (const api::JobCondition* failed = status.condition("Failed"))
                return {failed->reason.str(), failed->message.str()};
        }
        // The other kinds have no condition for a refusal.
        const api::Event* refused =
            counts.current < counts.wanted ? view_.failedCreateOf(object) : nullptr;
        return refused ? Complaint{refused->reason.str(), refused->message.str()} : Complaint{};
    }

    static void job(const api::Object& object, WorkloadPicture& out) {
        const auto [spec, status] = api::readJob(object);
        out.wanted = toInt32(spec.completions.value_or(spec.parallelism));
        out.running = toInt32(status.active);
        out.succeeded = toInt32(status.succeeded);
        out.failed = toInt32(status.failed);
        out.suspended = spec.suspend;
        out.ended = status.finished() != nullptr;
    }

    void cronJob(const api::Object& object, WorkloadPicture& out) {
        const auto [spec, status] = api::readCronJob(object);
        const api::Object* last = nullptr;
        for (const api::Object* job : owned_[object.meta.uid.view()])
            if (!last || last->meta.creationTime <= job->meta.creationTime) last = job;
        if (last) out.complaint = complaintOf(*last, api::countsOf(*last));
        out.schedule = spec.schedule.str();
        out.running = toInt32(std::ssize(status.active));
        out.last = status.lastScheduleTime;
        out.suspended = spec.suspend;
        const auto schedule = api::Schedule::parse(out.schedule);
        if (out.suspended || !schedule) return;
        const sim::Time next = schedule->next(picture_.now, spec.timeZone.str());
        if (next != sim::Time::never()) out.next = next;
    }

    void budget(const api::PodDisruptionBudget& object) {
        const api::BudgetStatus status = object.status.value_or(api::BudgetStatus{});
        BudgetPicture out{.ns = object.meta.ns.str(),
                          .name = object.meta.name.str(),
                          .healthy = status.currentHealthy,
                          .needed = status.desiredHealthy,
                          .allowed = status.disruptionsAllowed};

        for (const api::Object* each : inNamespace_[object.meta.ns.view()]) {
            if (!object.covers(api::templateOf(*each).labels)) continue;
            out.kind = api::info(each->kind).name;
            out.workload = each->meta.name.str();
            break;
        }
        picture_.budgets.push_back(std::move(out));
    }

    void quota(const api::Object& object) {
        const api::ResourceQuota read = api::readResourceQuota(object);
        QuotaPicture out{.ns = object.meta.ns.str(), .name = object.meta.name.str()};
        double tightest = -1;
        for (const auto& [resource, hard] : read.hard) {
            const base::Quantity* found = read.used.find(resource);
            const base::Quantity used = found ? *found : base::Quantity();
            const double share = hard.isZero() ? 1
                                               : static_cast<double>(used.milliValue()) /
                                                     static_cast<double>(hard.milliValue());
            // A limit of 0 forbids a kind of thing for good, and would hide the limits that fill
            // up.
            const double tight = hard.isZero() && resource != "pods" ? -0.5 : share;
            if (tight <= tightest) continue;
            tightest = tight;
            out.resource = resource.str();
            out.used = used.text();
            out.hard = hard.text();
            out.share = share;
        }
        if (!out.resource.empty()) picture_.quotas.push_back(std::move(out));
    }

    const api::ClusterView view_;
    Picture& picture_;
    // An owner has its ReplicaSets, ControllerRevisions or Jobs here under its uid.
    std::map<std::string_view, std::vector<const api::Object*>> owned_;
    std::map<std::string_view, std::vector<const api::Object*>> inNamespace_; // workloads
};

} // namespace

AutoscalerPicture autoscalerPictureOf(const api::Object& object) {
    const auto [spec, status] = api::readHorizontalPodAutoscaler(object);
    AutoscalerPicture out;
    out.ns = object.meta.ns.str();
    out.name = object.meta.name.str();
    out.kind = spec.scaleTargetRef.kind.str();
    out.target = spec.scaleTargetRef.name.str();
    out.replicas = toInt32(status.currentReplicas);
    out.wanted = toInt32(status.desiredReplicas);
    out.least = spec.minReplicas;
    out.most = spec.maxReplicas;
    out.scaled = status.lastScaleTime;
    if (spec.behavior && spec.behavior->scaleDown.stabilizationWindowSeconds)
        out.shrinkWindow = sim::seconds(*spec.behavior->scaleDown.stabilizationWindowSeconds);
    out.complaint = complaintIn(status.conditions, "AbleToScale", api::ConditionStatus::False);
    if (out.complaint.reason.empty())
        out.complaint =
            complaintIn(status.conditions, "ScalingActive", api::ConditionStatus::False);
    if (out.complaint.reason.empty())
        out.complaint =
            complaintIn(status.conditions, "ScalingLimited", api::ConditionStatus::True);
    const auto& measured = status.currentMetrics;
    for (std::size_t i = 0; i < spec.metrics.size(); ++i) {
        const Measure aim = measureIn(spec.metrics[i].target);
        if (aim.text.empty()) continue;
        const bool known =
            measured && i < measured->size() && (*measured)[i].type == spec.metrics[i].type;
        const Measure use =
            known ? measureIn((*measured)[i].current, spec.metrics[i].name == api::names::memory)
                  : Measure();
        const double share = aim.amount > 0 ? use.amount / aim.amount : 0;
        if (!out.aim.empty() && share <= out.share) continue;
        out.metric = spec.metrics[i].name.str();
        out.aim = aim.text;
        out.use = use.text;
        out.share = share;
    }
    return out;
}

void paintWorkloads(const store::Root& root, Picture& picture) {
    WorkloadPainter(root, picture).paint();
}

} // namespace maqueta::cluster
