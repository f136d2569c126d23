#include "controllers/batch/cron_job.h"

#include "api/schedule.h"
#include "api/selectors/selector_json.h"
#include "controllers/batch/cron_look.h"
#include "controllers/batch/job_status.h"
#include "controllers/loop/step.h"
#include "controllers/workload/kept_workload.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::member;
using api::Versioned;
using base::Json;

// nextScheduleDelta: a little late, so that the time has surely come.
constexpr sim::Duration afterDue = sim::milliseconds(100);

std::optional<sim::Time> timeIn(const Json& json) {
    sim::Time time;
    if (!json.is_string() || !sim::parseRfc3339(json.get_ref<const std::string&>(), time))
        return std::nullopt;
    return time;
}

std::optional<sim::Time> timeIn(const Json& status, const char* field) {
    const Json* time = member(&status, field);
    return time ? timeIn(*time) : std::nullopt;
}

CronStatus readCronStatus(const api::Object& cronJob) {
    const Json& status = statusOf(cronJob);
    CronStatus read;
    read.lastSchedule = timeIn(status, "lastScheduleTime");
    read.lastSuccess = timeIn(status, "lastSuccessfulTime");
    if (const Json* active = member(&status, "active"); active && active->is_array())
        for (const Json& job : *active)
            read.active.push_back(
                {api::textMember(&job, "name"), api::textMember(&job, "uid"), {}, {}, {}});
    return read;
}

Json cronStatusJson(const CronStatus& status, const Text& ns) {
    Json json = Json::object();
    for (const CronChild& job : status.active)
        json["active"].push_back({{"apiVersion", "batch/v1"},
                                  {"kind", "Job"},
                                  {"namespace", ns.view()},
                                  {"name", job.name.view()},
                                  {"uid", job.uid.view()}});
    if (status.lastSchedule) json["lastScheduleTime"] = sim::rfc3339(*status.lastSchedule);
    if (status.lastSuccess) json["lastSuccessfulTime"] = sim::rfc3339(*status.lastSuccess);
    return json;
}

CronChild childOf(const api::Object& job) {
    const JobStatus status(job);
    CronChild child{
        job.meta.name, job.meta.uid, timeIn(status.startTime), timeIn(status.completionTime), {}};
    child.finished = api::textMember(endOf(job), "type");
    return child;
}

// getJobFromTemplate2. As JSON: the API server fills in what the template leaves out.
Json jobFrom(const api::Object& cronJob, sim::Time scheduled) {
    const Json& spec = specOf(cronJob);
    const Json* podTemplate = member(&spec, "jobTemplate");
    Json meta = Json::object();
    const Json* given = member(podTemplate, "metadata");
    for (const char* field : {"labels", "annotations"})
        if (const Json* values = member(given, field)) meta[field] = *values;
    meta["name"] = cronJobName(cronJob.meta.name, scheduled);
    meta["namespace"] = cronJob.meta.ns.view();
    meta["annotations"]["batch.kubernetes.io/cronjob-scheduled-timestamp"] =
        api::textInZone(scheduled, api::textMember(&spec, "timeZone").str());
    meta["ownerReferences"] = {{{"apiVersion", "batch/v1"},
                                {"kind", "CronJob"},
                                {"name", cronJob.meta.name.view()},
                                {"uid", cronJob.meta.uid.view()},
                                {"controller", true},
                                {"blockOwnerDeletion", true}}};
    const Json* jobSpec = member(podTemplate, "spec");
    return {{"apiVersion", "batch/v1"},
            {"kind", "Job"},
            {"metadata", std::move(meta)},
            {"spec", jobSpec ? *jobSpec : Json::object()}};
}

class CronSync {
public:
    CronSync(Sync& sync, const Versioned& object) : sync_(sync), object_(object) {}

    Outcome run() {
        std::vector<CronChild> jobs;
        sync_.seen().forEachControlledBy(
            object_->meta.uid, Kind::Job, object_->meta.ns,
            [&](const Owned& job) { jobs.push_back(childOf(*job.object.object)); });
        if (const Outcome o = lookCloser(jobs); o != Outcome::Done) return o;
        const api::Object& cronJob = *object_.object;
        CronInput input{cronJob.meta.name, cronJob.meta.creationTime, cronJob.meta.terminating(),
                        specOf(cronJob),   readCronStatus(cronJob),   std::move(jobs),
                        sync_.now()};
        CronLook look = lookAtCronJob(input);
        status_ = std::move(look.status);
        Outcome outcome = Outcome::Done;
        for (const CronStep& step : look.steps) {
            outcome = take(step);
            if (outcome != Outcome::Done) break;
        }
        if (outcome == Outcome::Waiting) return outcome;
        const Written written =
            writeStatus(sync_, object_, cronStatusJson(status_, cronJob.meta.ns));
        if (written.outcome != Outcome::Done) return written.outcome;
        if (outcome == Outcome::Done && look.again && sync_.live())
            sync_.step().addAfter(Loop::CronJob, sync_.key(),
                                  *look.again + afterDue - std::min(sync_.now(), *look.again));
        return outcome;
    }

private:
    // The pictures of the CronJob and of its Jobs may be of two moments: what is only in one of
    // them is asked for.
    Outcome lookCloser(std::vector<CronChild>& jobs) {
        CronStatus status = readCronStatus(*object_.object);
        const bool news = std::any_of(jobs.begin(), jobs.end(), [&](const CronChild& job) {
            return job.finished.empty() && !status.has(job.uid);
        });
        if (news) {
            const Answer* now = sync_.ask(
                [&] { return getRequest(Kind::CronJob, object_->meta.ns, object_->meta.name); });
            if (!now) return Outcome::Waiting;
            if (!now->ok()) return now->notFound() ? Outcome::Done : Outcome::Failed;
            object_ = now->object;
            status = readCronStatus(*object_.object);
        }
        for (const CronChild& job : status.active) {
            const auto same = [&](const CronChild& other) { return other.uid == job.uid; };
            if (std::any_of(jobs.begin(), jobs.end(), same)) continue;
            const Answer* there =
                sync_.ask([&] { return getRequest(Kind::Job, object_->meta.ns, job.name); });
            if (!there) return Outcome::Waiting;
            if (there->ok()) jobs.push_back(childOf(*there->object.object));
        }
        return Outcome::Done;
    }

    void event(std::string_view type, std::string_view reason, std::string_view message) {
        sync_.event(*object_.object, type, reason, message);
    }

    Outcome take(const CronStep& step) {
        switch (step.act) {
        case CronStep::Act::Event: break;
        case CronStep::Act::Delete: return remove(step);
        case CronStep::Act::Create: return create(step);
        }
        event(step.type, step.reason, step.message);
        return Outcome::Done;
    }

    Outcome remove(const CronStep& step) {
        const Answer* answer = sync_.ask([&] {
            api::DeleteOptions options;
            options.propagation = api::Propagation::Background;
            return deleteRequest(Kind::Job, object_->meta.ns, step.job.name, std::move(options));
        });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok()) {
            event("Warning", "FailedDelete", "Deleted job: " + answer->failure.message);
            // An old Job can wait; a new one may not start beside the one that it replaces.
            return step.job.finished.empty() ? Outcome::Failed : Outcome::Done;
        }
        status_.drop(step.job.uid);
        event(step.type, step.reason, step.message);
        return Outcome::Done;
    }

    Outcome create(const CronStep& step) {
        const api::Object& cronJob = *object_.object;
        const Answer* answer = sync_.ask([&] {
            return createRequest(Kind::Job, cronJob.meta.ns, jobFrom(cronJob, step.scheduled));
        });
        if (!answer) return Outcome::Waiting;
        Versioned job = answer->object;
        if (answer->exists()) {
            // Made before, by this controller or by somebody else: the name says for when.
            const Answer* there = sync_.ask([&] {
                return getRequest(Kind::Job, cronJob.meta.ns,
                                  cronJobName(cronJob.meta.name, step.scheduled));
            });
            if (!there) return Outcome::Waiting;
            if (!there->ok()) return Outcome::Failed;
            job = there->object;
            const api::OwnerReference* owner = job->meta.controller();
            if (!owner || owner->uid != cronJob.meta.uid || status_.has(job->meta.uid))
                return Outcome::Done;
        } else if (!answer->ok()) {
            if (!answer->namespaceTerminating())
                event("Warning", "FailedCreate", "Error creating job: " + answer->failure.message);
            return Outcome::Failed;
        } else {
            event(step.type, step.reason, step.message);
        }
        status_.active.push_back({job->meta.name, job->meta.uid, {}, {}, {}});
        status_.lastSchedule = step.scheduled;
        return Outcome::Done;
    }

    Sync& sync_;
    Versioned object_;
    CronStatus status_;
};

} // namespace

void onChangeForCronJobs(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    if (kind == Kind::CronJob) return step.add(Loop::CronJob, {object.meta.ns, object.meta.name});
    if (kind != Kind::Job) return;
    const api::OwnerReference* owner = object.meta.controller();
    if (owner && owner->kind == "CronJob") step.add(Loop::CronJob, {object.meta.ns, owner->name});
}

Outcome reconcileCronJob(Sync& sync) {
    const Versioned cronJob = sync.seen().find(Kind::CronJob, sync.key().ns, sync.key().name);
    return cronJob ? CronSync(sync, cronJob).run() : Outcome::Done;
}

} // namespace maqueta::controllers
