#include "picture/workload_picture_maker.h"

#include "api/kinds/deployment.h"
#include "api/kinds/event.h"
#include "api/kinds/replica_set.h"
#include "api/kinds/resource_quota.h"
#include "api/kinds/workloads/apps.h"
#include "api/kinds/workloads/autoscaling.h"
#include "api/kinds/workloads/batch.h"
#include "api/names.h"
#include "api/schedule.h"
#include "api/walk.h"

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
    if (!progress) return false;
    const api::Text& reason = progress->reason;
    return reason == "NewReplicaSetCreated" || reason == "FoundNewReplicaSet" ||
           reason == "ReplicaSetUpdated" || reason == "ProgressDeadlineExceeded";
}

// One number of a metric, as people read it, and as one can compare it.
struct Measure {
    std::string text;
    double amount = 0;
};
Measure measureIn(const api::MetricValue& value) {
    if (const auto percent = value.averageUtilization)
        return {std::to_string(*percent) + " %", static_cast<double>(*percent)};
    const std::string text = value.averageValue.str();
    const auto amount = base::Quantity::parse(text);
    if (text.empty() || !amount) return {};
    return {text, static_cast<double>(amount->milliValue())};
}

class WorkloadPainter {
public:
    WorkloadPainter(const store::Root& root, Picture& picture) : root_(root), picture_(picture) {}

    void paint() {
        for (const Kind kind : {Kind::ReplicaSet, Kind::ControllerRevision, Kind::Job})
            api::forEachObject(root_.table, kind, {}, [&](const api::Object& object) {
                if (const api::OwnerReference* owner = object.meta.controller())
                    owned_[owner->uid.view()].push_back(&object);
            });
        each(Kind::Deployment, [&](const api::Object& object) {
            if (const auto* found = api::objectCast<api::Deployment>(&object)) deployment(*found);
        });
        for (const Kind kind : {Kind::CronJob, Kind::DaemonSet, Kind::Job, Kind::ReplicaSet,
                                Kind::ReplicationController, Kind::StatefulSet})
            each(kind, [&](const api::Object& object) { workload(kind, object); });
        each(Kind::HorizontalPodAutoscaler, [&](const api::Object& object) {
            picture_.autoscalers.push_back(autoscalerPictureOf(object));
        });
        each(Kind::ResourceQuota, [&](const api::Object& object) { quota(object); });
    }

private:
    template <class F>
    void each(Kind kind, F&& f) {
        api::forEach(root_.table, kind, {}, [&](const api::Versioned& v) {
            if (picture_.scope.shows(v->meta.ns, v->meta.name)) f(*v.object);
        });
    }

    // Pods that are ending count, too, although the owner's status leaves them out.
    template <class Holds>
    bool hasPod(const api::Object& owner, const Holds& holds) const {
        constexpr std::size_t keptOfName = 58; // The API cuts a name before it adds five letters.
        const std::string begins = (owner.meta.name.str() + "-").substr(0, keptOfName);
        bool found = false;
        api::forEachKey(root_.table, api::keyOf(Kind::Pod, owner.meta.ns, begins),
                        [&](const api::Text&, const store::KeyValue& stored) {
                            const auto& pod = api::objectAs<api::Pod>(*stored.value);
                            const api::OwnerReference* its = pod.meta.controller();
                            found = found || (its && its->uid == owner.meta.uid && holds(pod));
                        });
        return found;
    }

    void deployment(const api::Deployment& d) {
        const api::Deployment::Slack slack = d.slack();
        DeploymentPicture out{.ns = d.meta.ns.str(),
                              .name = d.meta.name.str(),
                              .image = firstImage(*d.podTemplate->spec),
                              .replicas = d.replicas,
                              .updated = d.status.updatedReplicas,
                              .ready = d.status.readyReplicas,
                              .available = d.status.availableReplicas,
                              .most = d.replicas + slack.above,
                              .least = d.replicas - slack.missing,
                              .paused = d.paused};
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
                                       .image = firstImage(*set->podTemplate->spec),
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
        picture_.deployments.push_back(std::move(out));
    }

    void workload(Kind kind, const api::Object& object) {
        if (object.meta.controller()) return; // its owner tells of it
        WorkloadPicture out;
        out.ns = object.meta.ns.str();
        out.name = object.meta.name.str();
        out.kind = std::string(api::info(kind).name);
        if (const auto* set = api::objectCast<api::ReplicaSet>(&object)) {
            out.image = firstImage(*set->podTemplate->spec);
            out.wanted = set->replicas;
            out.ready = set->status.readyReplicas;
            out.complaint =
                complaintIn(set->status.conditions, "ReplicaFailure", api::ConditionStatus::True);
        } else if (kind == Kind::DaemonSet) {
            const auto [spec, status] = api::readDaemonSet(object);
            out.image = spec.podTemplate.firstImage().str();
            out.wanted = status.desiredNumberScheduled;
            out.ready = status.numberReady;
            if (status.currentNumberScheduled < out.wanted) out.complaint = refusalOf(object);
            rollout(object, out, status.updatedNumberScheduled < status.currentNumberScheduled);
        } else if (kind == Kind::Job) {
            job(object, out);
        } else if (kind == Kind::CronJob) {
            cronJob(object, out);
        } else {
            // A ReplicationController has these fields, too, and no revisions.
            const auto [spec, status] = api::readStatefulSet(object);
            out.image = spec.podTemplate.firstImage().str();
            out.wanted = toInt32(spec.replicas);
            out.ready = status.readyReplicas;
            if (status.replicas < out.wanted) out.complaint = refusalOf(object);
            rollout(object, out, status.updateRevision != status.currentRevision);
        }
        picture_.workloads.push_back(std::move(out));
    }

    // StatefulSets and DaemonSets keep their templates as ControllerRevisions.
    void rollout(const api::Object& set, const WorkloadPicture& of, bool underWay) {
        const std::vector<const api::Object*>& revisions = owned_[set.meta.uid.view()];
        if (revisions.size() < 2) return;
        RolloutPicture out{of.ns, of.kind, of.name, {}};
        std::int64_t newest = -1;
        for (const api::Object* revision : revisions) {
            const std::string label = set.kind == Kind::DaemonSet
                                          ? labelIn(*revision, api::names::labelRevisionHash)
                                          : revision->meta.name.str();
            const std::int64_t number = api::readControllerRevision(*revision).revision;
            out.numbers[label] = number;
            if (number > newest) out.revision = label;
            newest = std::max(newest, number);
        }
        const auto isOlder = [&](const api::Pod& pod) {
            const api::Text* label = pod.meta.labels.find(api::names::labelRevisionHash);
            return label && label->view() != out.revision;
        };
        if (underWay || hasPod(set, isOlder)) picture_.rollouts.push_back(std::move(out));
    }

    // For kinds with no condition for a refusal. The event counts until a later pod is created.
    Complaint refusalOf(const api::Object& owner) const {
        const api::Event* refused = nullptr;
        sim::Time created;
        api::forEachKey(root_.table, api::keyOf(Kind::Event, owner.meta.ns, owner.meta.name + "."),
                        [&](const api::Text&, const store::KeyValue& stored) {
                            const auto& event = api::objectAs<api::Event>(*stored.value);
                            if (event.involvedObject.uid != owner.meta.uid) return;
                            if (event.reason == "SuccessfulCreate")
                                created = std::max(created, event.lastTimestamp);
                            else if (event.reason == "FailedCreate" &&
                                     (!refused || refused->lastTimestamp <= event.lastTimestamp))
                                refused = &event;
                        });
        if (!refused || refused->lastTimestamp < created) return {};
        return {refused->reason.str(), refused->message.str()};
    }

    Complaint complaintOfJob(const api::Object& object, const api::Job& job) const {
        if (const api::JobCondition* failed = job.status.condition("Failed"))
            return {failed->reason.str(), failed->message.str()};
        const std::int64_t left = job.spec.completions
                                      ? *job.spec.completions - job.status.succeeded
                                      : job.spec.parallelism;
        const bool lacksPods = !job.status.finished() && !job.spec.suspend &&
                               job.status.active < std::min(left, job.spec.parallelism);
        return lacksPods ? refusalOf(object) : Complaint{};
    }

    void job(const api::Object& object, WorkloadPicture& out) const {
        const api::Job found = api::readJob(object);
        const auto& [spec, status] = found;
        out.complaint = complaintOfJob(object, found);
        out.image = spec.podTemplate.firstImage().str();
        out.wanted = toInt32(spec.completions.value_or(spec.parallelism));
        out.running = toInt32(status.active);
        out.succeeded = toInt32(status.succeeded);
        out.failed = toInt32(status.failed);
        out.ready = toInt32(status.ready);
        out.suspended = spec.suspend;
        out.ended = status.finished() != nullptr;
    }

    void cronJob(const api::Object& object, WorkloadPicture& out) {
        const auto [spec, status] = api::readCronJob(object);
        const api::Object* last = nullptr;
        for (const api::Object* job : owned_[object.meta.uid.view()])
            if (!last || last->meta.creationTime <= job->meta.creationTime) last = job;
        if (last) out.complaint = complaintOfJob(*last, api::readJob(*last));
        out.image = spec.jobSpec.parse().podTemplate.firstImage().str();
        out.schedule = spec.schedule.str();
        out.running = toInt32(std::ssize(status.active));
        out.last = status.lastScheduleTime;
        out.suspended = spec.suspend;
        const auto schedule = api::Schedule::parse(out.schedule);
        if (out.suspended || !schedule) return;
        const sim::Time next = schedule->next(picture_.now, spec.timeZone.str());
        if (next != sim::Time::never()) out.next = next;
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

    const store::Root& root_;
    Picture& picture_;
    // An owner has its ReplicaSets, ControllerRevisions or Jobs here under its uid.
    std::map<std::string_view, std::vector<const api::Object*>> owned_;
};

} // namespace

std::string firstImage(const api::PodSpec& spec) {
    return spec.containers.empty() ? std::string() : spec.containers.front().image.str();
}

PodOwner ownerOf(const store::Root& root, const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    // A real mirror pod belongs to its Node.
    if (!owner || owner->kind == "Node") return {"Pod", pod.meta.name.str()};
    const std::string workload = api::workloadName(pod).str();
    if (owner->kind == "ReplicaSet" && owner->name.view() != workload)
        return {"Deployment", workload};
    // The name of a ReplicaSet of an old Kubernetes does not end in its pods' hash.
    const bool isJob = owner->kind == "Job";
    if (isJob || owner->kind == "ReplicaSet")
        if (const auto* kv = root.table.find(
                api::keyOf(isJob ? Kind::Job : Kind::ReplicaSet, pod.meta.ns, owner->name)))
            if (const auto* above = static_cast<const api::Object&>(*kv->value).meta.controller();
                above && (isJob || above->kind == "Deployment"))
                return {above->kind.str(), above->name.str()};
    return {owner->kind.str(), workload};
}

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
    out.complaint = complaintIn(status.conditions, "ScalingActive", api::ConditionStatus::False);
    if (out.complaint.reason.empty())
        out.complaint =
            complaintIn(status.conditions, "ScalingLimited", api::ConditionStatus::True);
    const auto& measured = status.currentMetrics;
    for (std::size_t i = 0; i < spec.metrics.size(); ++i) {
        const Measure aim = measureIn(spec.metrics[i].target);
        if (aim.text.empty()) continue;
        const bool known =
            measured && i < measured->size() && (*measured)[i].type == spec.metrics[i].type;
        const Measure use = known ? measureIn((*measured)[i].current) : Measure();
        const double share = aim.amount > 0 ? use.amount / aim.amount : 0;
        if (!out.aim.empty() && share <= out.share) continue;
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
