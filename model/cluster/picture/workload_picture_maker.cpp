#include "cluster/picture/workload_picture_maker.h"

#include "api/kinds/deployment.h"
#include "api/kinds/replica_set.h"
#include "api/names.h"
#include "api/schedule.h"
#include "api/selectors/selector_json.h"
#include "api/walk.h"
#include "controllers/batch/job_status.h"

#include <algorithm>
#include <map>

namespace maqueta::cluster {
namespace {

using api::Kind;
using api::member;
using api::numberMember;
using api::textMember;
using base::Json;

constexpr const char* revisionNumber = "deployment.kubernetes.io/revision";

struct Content {
    const Json* spec = nullptr;
    const Json* status = nullptr;

    explicit Content(const api::Object& object)
        : spec(object.rest ? member(&object.rest->value, "spec") : nullptr)
        , status(object.rest ? member(&object.rest->value, "status") : nullptr) {}
    std::int32_t wants(const char* name, std::int64_t otherwise) const {
        return static_cast<std::int32_t>(numberMember(spec, name, otherwise));
    }
    std::int32_t has(const char* name) const {
        return static_cast<std::int32_t>(numberMember(status, name, 0));
    }
};

std::int64_t numberIn(const api::Object& object, std::string_view note) {
    const api::Text* text = object.meta.annotations.find(note);
    return text ? std::atoll(text->str().c_str()) : 0;
}

std::string imageOfTemplate(const Json* podTemplate) {
    const Json* containers = member(member(podTemplate, "spec"), "containers");
    return containers && containers->is_array() && !containers->empty()
               ? textMember(&containers->front(), "image").str()
               : std::string();
}

std::optional<sim::Time> timeMember(const Json* json, const char* name) {
    sim::Time time;
    const std::string text = textMember(json, name).str();
    return !text.empty() && sim::parseRfc3339(text, time) ? std::optional(time) : std::nullopt;
}

// One number of a metric, as people read it, and as one can compare it.
struct Measure {
    std::string text;
    double amount = 0;
};
Measure measureIn(const Json* value) {
    if (const Json* percent = member(value, "averageUtilization"))
        if (percent->is_number())
            return {std::to_string(percent->get<std::int64_t>()) + " %", percent->get<double>()};
    const std::string text = textMember(value, "averageValue").str();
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
        const Content content(object);
        out.image = imageOfTemplate(member(content.spec, "template"));
        if (const auto* set = api::objectCast<api::ReplicaSet>(&object)) {
            out.image = firstImage(*set->podTemplate->spec);
            out.wanted = set->replicas;
            out.ready = set->status.readyReplicas;
        } else if (kind == Kind::DaemonSet) {
            out.wanted = content.has("desiredNumberScheduled");
            out.ready = content.has("numberReady");
            if (content.has("updatedNumberScheduled") < content.has("currentNumberScheduled"))
                rollout(out, newestHash(object));
        } else if (kind == Kind::Job) {
            job(object, content, out);
        } else if (kind == Kind::CronJob) {
            cronJob(content, out);
        } else {
            out.wanted = content.wants("replicas", 1);
            out.ready = content.has("readyReplicas");
            const std::string newest = textMember(content.status, "updateRevision").str();
            if (newest != textMember(content.status, "currentRevision")) rollout(out, newest);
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
                if (!owner || owner->uid != set.meta.uid || !v->rest) return;
                const std::int64_t number = numberMember(&v->rest->value, "revision", 0);
                const api::Text* label = v->meta.labels.find(api::names::labelRevisionHash);
                if (number <= most || !label) return;
                most = number;
                hash = label->str();
            });
        return hash;
    }

    static void job(const api::Object& object, const Content& content, WorkloadPicture& out) {
        out.wanted = content.wants("completions", content.wants("parallelism", 1));
        out.running = content.has("active");
        out.succeeded = content.has("succeeded");
        out.failed = content.has("failed");
        out.ready = content.has("ready");
        const Json* suspend = member(content.spec, "suspend");
        out.suspended = suspend && suspend->is_boolean() && suspend->get<bool>();
        out.ended = controllers::endOf(object) != nullptr;
    }

    void cronJob(const Content& content, WorkloadPicture& out) {
        out.image = imageOfTemplate(
            member(member(member(content.spec, "jobTemplate"), "spec"), "template"));
        out.schedule = textMember(content.spec, "schedule").str();
        const Json* active = member(content.status, "active");
        out.running = active && active->is_array() ? static_cast<std::int32_t>(active->size()) : 0;
        out.last = timeMember(content.status, "lastScheduleTime");
        const Json* suspend = member(content.spec, "suspend");
        out.suspended = suspend && suspend->is_boolean() && suspend->get<bool>();
        const auto schedule = api::Schedule::parse(out.schedule);
        if (out.suspended || !schedule) return;
        const sim::Time next =
            schedule->next(picture_.now, textMember(content.spec, "timeZone").str());
        if (next != sim::Time::never()) out.next = next;
    }

    void autoscaler(const api::Object& object) {
        const Content content(object);
        const Json* target = member(content.spec, "scaleTargetRef");
        AutoscalerPicture out;
        out.ns = object.meta.ns.str();
        out.name = object.meta.name.str();
        out.kind = textMember(target, "kind").str();
        out.target = textMember(target, "name").str();
        out.replicas = content.has("currentReplicas");
        out.wanted = content.has("desiredReplicas");
        out.least = content.wants("minReplicas", 1);
        out.most = content.wants("maxReplicas", 1);
        out.scaled = timeMember(content.status, "lastScaleTime");
        const Json* asked = member(content.spec, "metrics");
        const Json* measured = member(content.status, "currentMetrics");
        const std::size_t count = asked && asked->is_array() ? asked->size() : 0;
        for (std::size_t i = 0; i < count; ++i) {
            const Json* now = measured && measured->is_array() && i < measured->size()
                                  ? &(*measured)[i]
                                  : nullptr;
            for (const char* type : {"resource", "containerResource"}) {
                const Measure aim = measureIn(member(member(&(*asked)[i], type), "target"));
                if (aim.text.empty()) continue;
                const Measure use = measureIn(member(member(now, type), "current"));
                const double share = aim.amount > 0 ? use.amount / aim.amount : 0;
                if (!out.aim.empty() && share <= out.share) continue;
                out.aim = aim.text;
                out.use = use.text;
                out.share = share;
            }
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
