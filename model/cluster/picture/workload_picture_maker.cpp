#include "cluster/picture/workload_picture_maker.h"

#include "api/kinds/deployment.h"
#include "api/kinds/replica_set.h"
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

// The API keeps these numbers in 32 bits; the readers widen them for the sums of controllers.
std::int32_t toInt32(std::int64_t number) {
    return static_cast<std::int32_t>(number);
}

std::int64_t numberIn(const api::Object& object, std::string_view note) {
    const api::Text* text = object.meta.annotations.find(note);
    return text ? std::atoll(text->str().c_str()) : 0;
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
        replicaSets();
        deployments();
        for (const Kind kind : {Kind::CronJob, Kind::DaemonSet, Kind::Job, Kind::ReplicaSet,
                                Kind::ReplicationController, Kind::StatefulSet})
            each(kind, [&](const api::Object& object) { workload(kind, object); });
        each(Kind::HorizontalPodAutoscaler, [&](const api::Object& object) { autoscaler(object); });
    }

private:
    template <class F>
    void each(Kind kind, F&& f) {
        api::forEach(root_.table, kind, {}, [&](const api::Versioned& v) {
            if (picture_.scope.shows(v->meta.ns, v->meta.name)) f(*v.object);
        });
    }

    struct Sets {
        std::vector<const api::ReplicaSet*> kept; // to have no pods: the ways back
        const api::ReplicaSet* newest = nullptr;
        std::int64_t number = -1; // of the newest
        int withPods = 0;
    };

    void replicaSets() {
        each(Kind::ReplicaSet, [&](const api::Object& object) {
            const auto* set = api::objectCast<api::ReplicaSet>(&object);
            const api::OwnerReference* owner = object.meta.controller();
            if (!set || !owner || owner->kind != "Deployment") return;
            Sets& sets = sets_[object.meta.ns.str() + "/" + owner->name.str()];
            if (set->replicas == 0 && !set->podTemplate->spec->containers.empty())
                sets.kept.push_back(set);
            sets.withPods += set->status.replicas > 0;
            const std::int64_t number = numberIn(object, revisionNumber);
            if (number <= sets.number) return;
            sets.number = number;
            sets.newest = set;
        });
    }

    void deployments() {
        each(Kind::Deployment, [&](const api::Object& object) {
            const auto* found = api::objectCast<api::Deployment>(&object);
            if (!found) return;
            const api::Deployment& d = *found;
            DeploymentPicture out{.ns = d.meta.ns.str(),
                                  .name = d.meta.name.str(),
                                  .image = firstImage(*d.podTemplate->spec),
                                  .replicas = d.replicas,
                                  .updated = d.status.updatedReplicas,
                                  .ready = d.status.readyReplicas,
                                  .available = d.status.availableReplicas};
            const api::Deployment::Slack slack = d.slack();
            out.most = d.replicas + slack.above;
            out.least = d.replicas - slack.missing;
            if (const auto at = sets_.find(out.ns + "/" + out.name); at != sets_.end()) {
                Sets& sets = at->second;
                std::stable_sort(sets.kept.begin(), sets.kept.end(), [](auto* a, auto* b) {
                    return a->meta.creationTime > b->meta.creationTime;
                });
                if (d.replicas > 0)
                    for (const api::ReplicaSet* set : sets.kept)
                        out.keptImages.push_back(firstImage(*set->podTemplate->spec));
                const api::Text* hash =
                    sets.newest ? sets.newest->meta.labels.find(api::names::labelPodTemplateHash)
                                : nullptr;
                const bool older =
                    sets.newest && sets.withPods > (sets.newest->status.replicas > 0);
                if (hash && older)
                    picture_.rollouts.push_back({out.ns, "Deployment", out.name, hash->str()});
            }
            picture_.deployments.push_back(std::move(out));
        });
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
        } else if (kind == Kind::DaemonSet) {
            const auto [spec, status] = api::readDaemonSet(object);
            out.image = spec.podTemplate.firstImage().str();
            out.wanted = status.desiredNumberScheduled;
            out.ready = status.numberReady;
            if (status.updatedNumberScheduled < status.currentNumberScheduled)
                rollout(out, newestHash(object));
        } else if (kind == Kind::Job) {
            job(api::readJob(object), out);
        } else if (kind == Kind::CronJob) {
            cronJob(api::readCronJob(object), out);
        } else {
            // A ReplicationController has these fields, too, and no revisions.
            const auto [spec, status] = api::readStatefulSet(object);
            out.image = spec.podTemplate.firstImage().str();
            out.wanted = toInt32(spec.replicas);
            out.ready = status.readyReplicas;
            if (status.updateRevision != status.currentRevision)
                rollout(out, status.updateRevision.str());
        }
        picture_.workloads.push_back(std::move(out));
    }

    void rollout(const WorkloadPicture& of, const std::string& revision) {
        if (!revision.empty()) picture_.rollouts.push_back({of.ns, of.kind, of.name, revision});
    }

    // Of the revisions that a DaemonSet keeps.
    std::string newestHash(const api::Object& set) {
        std::int64_t most = -1;
        std::string hash;
        api::forEach(
            root_.table, Kind::ControllerRevision, set.meta.ns, [&](const api::Versioned& v) {
                const api::OwnerReference* owner = v->meta.controller();
                if (!owner || owner->uid != set.meta.uid) return;
                const std::int64_t number = api::readControllerRevision(*v.object).revision;
                const api::Text* label = v->meta.labels.find(api::names::labelRevisionHash);
                if (number <= most || !label) return;
                most = number;
                hash = label->str();
            });
        return hash;
    }

    static void job(const api::Job& found, WorkloadPicture& out) {
        const auto& [spec, status] = found;
        out.image = spec.podTemplate.firstImage().str();
        out.wanted = toInt32(spec.completions.value_or(spec.parallelism));
        out.running = toInt32(status.active);
        out.succeeded = toInt32(status.succeeded);
        out.failed = toInt32(status.failed);
        out.ready = toInt32(status.ready);
        out.suspended = spec.suspend;
        out.ended = status.finished() != nullptr;
    }

    void cronJob(const api::CronJob& found, WorkloadPicture& out) {
        const auto& [spec, status] = found;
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

    void autoscaler(const api::Object& object) {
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
        picture_.autoscalers.push_back(std::move(out));
    }

    const store::Root& root_;
    Picture& picture_;
    std::map<std::string, Sets> sets_; // by namespace and name of the Deployment
};

} // namespace

std::string firstImage(const api::PodSpec& spec) {
    return spec.containers.empty() ? std::string() : spec.containers.front().image.str();
}

PodOwner ownerOf(const store::Root& root, const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    if (!owner) return {"Pod", pod.meta.name.str()};
    const std::string workload = api::workloadName(pod).str();
    if (owner->kind == "ReplicaSet" && owner->name.view() != workload)
        return {"Deployment", workload};
    if (owner->kind == "Job")
        if (const auto* job = root.table.find(api::keyOf(Kind::Job, pod.meta.ns, owner->name)))
            if (const auto* above = static_cast<const api::Object&>(*job->value).meta.controller())
                return {above->kind.str(), above->name.str()};
    return {owner->kind.str(), workload};
}

void paintWorkloads(const store::Root& root, Picture& picture) {
    WorkloadPainter(root, picture).paint();
}

} // namespace maqueta::cluster
