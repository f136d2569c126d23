#include "controllers/batch/cron_job.h"

#include "api/admission/injection.h"
#include "api/schedule.h"
#include "controllers/batch/cron_look.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

// nextScheduleDelta: a little late, so that the time has surely come.
constexpr sim::Duration afterDue = sim::milliseconds(100);

CronChild childOf(const api::Object& job) {
    const api::JobStatus status = api::readJob(job).status;
    const api::JobCondition* end = status.finished();
    return {job.meta.name, job.meta.uid, status.startTime, status.completionTime,
            end ? end->type : Text()};
}

// getJobFromTemplate2. As JSON: the API server fills in what the template leaves out.
Json jobFrom(const api::Object& cronJob, const api::CronJobSpec& spec, sim::Time scheduled) {
    Json meta = Json::object();
    if (spec.jobLabels.json) meta["labels"] = *spec.jobLabels.json;
    if (spec.jobAnnotations.json) meta["annotations"] = *spec.jobAnnotations.json;
    if (const Text* given = cronJob.meta.annotations.find(api::admission::injectedMark))
        meta["annotations"][api::admission::injectedMark] = given->view();
    meta["name"] = cronJobName(cronJob.meta.name, scheduled);
    meta["namespace"] = cronJob.meta.ns.view();
    meta["annotations"]["batch.kubernetes.io/cronjob-scheduled-timestamp"] =
        api::textInZone(scheduled, spec.timeZone.str());
    meta["ownerReferences"].push_back(api::codec::treeOf(controllerReference(cronJob)));
    return {{"apiVersion", "batch/v1"},
            {"kind", "Job"},
            {"metadata", std::move(meta)},
            {"spec", spec.jobSpec.json ? *spec.jobSpec.json : Json::object()}};
}

CronInput inputOf(const api::Object& object, const api::CronJob& cron, std::vector<CronChild> jobs,
                  sim::Time now) {
    const api::ObjectMeta& meta = object.meta;
    return {meta.name, meta.creationTime, meta.terminating(),
            cron.spec, cron.status,       std::move(jobs),
            now};
}

void lookAgain(Step& step, const Key& key, std::optional<sim::Time> due) {
    if (due) step.addAfter(Loop::CronJob, key, *due + afterDue - std::min(step.now(), *due));
}

// A changed schedule waits for its next time, and makes up for none of its past ones
// (updateCronJob).
void onCronJob(Step& step, const Versioned& before, const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    const Key key = keyFor(object);
    if (before && now && before->meta.generation != now->meta.generation) {
        const api::CronJob was = api::readCronJob(*before.object), is = api::readCronJob(object);
        if (was.spec.schedule != is.spec.schedule || was.spec.timeZone != is.spec.timeZone)
            if (const auto due = nextCronLook(inputOf(object, is, {}, step.now())))
                return lookAgain(step, key, due);
    }
    step.add(Loop::CronJob, key);
}

class CronSync {
public:
    CronSync(Sync& sync, const Versioned& object)
        : sync_(sync), object_(object), cron_(api::readCronJob(*object.object)) {}

    Outcome run() {
        std::vector<CronChild> jobs;
        sync_.seen().forEachControlledBy(
            object_->meta.uid, Kind::Job, object_->meta.ns,
            [&](const Owned& job) { jobs.push_back(childOf(*job.object.object)); });
        if (const Outcome o = lookCloser(jobs); o != Outcome::Done) return o;
        CronLook look =
            lookAtCronJob(inputOf(*object_.object, cron_, std::move(jobs), sync_.now()));
        again_ = look.again;
        status_ = std::move(look.status);
        Outcome outcome = Outcome::Done;
        for (const CronStep& step : look.steps) {
            outcome = take(step);
            if (outcome != Outcome::Done) break;
        }
        if (outcome == Outcome::Waiting) return outcome;
        const Written written = writeStatus(sync_, object_, api::codec::structToJson(status_));
        if (written.outcome != Outcome::Done) return written.outcome;
        if (outcome == Outcome::Done && sync_.live()) lookAgain(sync_.step(), sync_.key(), again_);
        return outcome;
    }

private:
    // The pictures of the CronJob and of its Jobs may be of two moments: what is only in one of
    // them is asked for.
    Outcome lookCloser(std::vector<CronChild>& jobs) {
        const bool news = std::any_of(jobs.begin(), jobs.end(), [&](const CronChild& job) {
            return job.finished.empty() && !cron_.status.inActiveList(job.uid);
        });
        if (news) {
            const Answer* now = sync_.get(Kind::CronJob, object_->meta.ns, object_->meta.name);
            if (!now || !now->ok()) return doneIfOkOrGone(now);
            object_ = now->object;
            cron_ = api::readCronJob(*object_.object);
        }
        for (const api::ObjectReference& job : cron_.status.active) {
            const auto same = [&](const CronChild& other) { return other.uid == job.uid; };
            if (std::any_of(jobs.begin(), jobs.end(), same)) continue;
            const Answer* there = sync_.get(Kind::Job, object_->meta.ns, job.name);
            if (!there) return Outcome::Waiting;
            if (!there->ok() && !there->notFound()) return Outcome::Failed;
            // A Job of that name keeps the entry active, whoever owns it and whatever it does.
            if (there->ok()) jobs.push_back({job.name, job.uid, {}, {}, {}});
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
        case CronStep::Act::Create:
        case CronStep::Act::Adopt: return create(step);
        }
        event(step.type, step.reason, step.message);
        return Outcome::Done;
    }

    Outcome remove(const CronStep& step) {
        const Answer* answer = sync_.remove(Kind::Job, object_->meta.ns, step.job.name,
                                            {.propagation = api::Propagation::Background});
        if (!answer) return Outcome::Waiting;
        if (!answer->ok()) {
            event("Warning", "FailedDelete", "Deleted job: " + answer->failure.message);
            // An old Job can wait; a new one may not start beside the one that it replaces.
            return step.job.finished.empty() ? Outcome::Failed : Outcome::Done;
        }
        status_.deleteFromActiveList(step.job.uid);
        event(step.type, step.reason, step.message);
        return Outcome::Done;
    }

    // The picture may be old, so the API server decides whether the Job exists.
    Outcome create(const CronStep& step) {
        const api::Object& cronJob = *object_.object;
        const Answer* answer = sync_.ask([&] {
            return createRequest(Kind::Job, cronJob.meta.ns,
                                 jobFrom(cronJob, cron_.spec, step.scheduled));
        });
        if (!answer) return Outcome::Waiting;
        Versioned job = answer->object;
        if (answer->exists()) {
            const Answer* there = sync_.get(Kind::Job, cronJob.meta.ns,
                                            cronJobName(cronJob.meta.name, step.scheduled));
            if (!there) return Outcome::Waiting;
            if (!there->ok()) return Outcome::Failed;
            job = there->object;
            if (!job->meta.isControlledBy(cronJob.meta) || status_.inActiveList(job->meta.uid)) {
                // Whoever made the Job is expected to write the status, which brings the next look.
                again_.reset();
                return Outcome::Done;
            }
        } else if (!answer->ok()) {
            if (!answer->namespaceTerminating())
                event("Warning", "FailedCreate", "Error creating job: " + answer->failure.message);
            return Outcome::Failed;
        } else if (step.act == CronStep::Act::Create) {
            event(step.type, step.reason, step.message);
        }
        status_.active.push_back({"Job",
                                  cronJob.meta.ns,
                                  job->meta.name,
                                  job->meta.uid,
                                  "batch/v1",
                                  std::to_string(job.resourceVersion),
                                  {}});
        status_.lastScheduleTime = step.scheduled;
        return Outcome::Done;
    }

    Sync& sync_;
    Versioned object_;
    api::CronJob cron_; // Points into object_.
    api::CronJobStatus status_;
    std::optional<sim::Time> again_;
};

} // namespace

void onChangeForCronJobs(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::CronJob) return onCronJob(step, before, now);
    if (kind != Kind::Job) return;
    const api::Object& object = now ? *now.object : *before.object;
    const api::OwnerReference* owner = object.meta.controller();
    if (owner && owner->kind == "CronJob") step.add(Loop::CronJob, {object.meta.ns, owner->name});
}

Outcome reconcileCronJob(Sync& sync) {
    const Versioned cronJob = sync.find(Kind::CronJob);
    return cronJob ? CronSync(sync, cronJob).run() : Outcome::Done;
}

} // namespace maqueta::controllers
