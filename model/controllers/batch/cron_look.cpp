#include "controllers/batch/cron_look.h"

#include "api/schedule.h"
#include "api/validation/name_rules.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Schedule;

constexpr std::int64_t manyMissed = 100;

bool startedBefore(const CronChild& a, const CronChild& b) {
    if (!b.started || !a.started) return a.started.has_value() || (!b.started && a.name < b.name);
    return *a.started != *b.started ? *a.started < *b.started : a.name < b.name;
}

// The latest time that has come and was not served; see mostRecentScheduleTime.
struct Missed {
    std::optional<sim::Time> latest;
    bool any = false;
    bool many = false;
    bool never = false; // the schedule has no times
};

class Look {
public:
    explicit Look(const CronInput& input) : in_(input), spec_(input.spec), after_(input.status) {
        look_.status = input.status;
        zone_ = spec_.timeZone.str();
    }

    CronLook run() {
        removeOld("Complete", spec_.successfulJobsHistoryLimit);
        removeOld("Failed", spec_.failedJobsHistoryLimit);
        bringUpToDate();
        if (!in_.terminating) judge();
        return std::move(look_);
    }

    std::optional<sim::Time> nextLook(const Schedule& schedule) const {
        const Missed missed = missedTimes(schedule, -1);
        sim::Time from = missed.any ? in_.now : after_.lastScheduleTime.value_or(in_.created);
        if (missed.latest) from = *missed.latest;
        const sim::Time next = schedule.next(from, zone_);
        return next == sim::Time::never() ? std::nullopt : std::optional(next);
    }

private:
    void event(const char* type, const char* reason, std::string message) {
        look_.steps.push_back({CronStep::Act::Event, type, reason, std::move(message), {}, {}});
    }

    void remove(const CronChild& job) {
        look_.steps.push_back({CronStep::Act::Delete,
                               "Normal",
                               "SuccessfulDelete",
                               "Deleted job " + job.name,
                               job,
                               {}});
        after_.deleteFromActiveList(job.uid);
    }

    void removeOld(const char* finished, std::optional<std::int64_t> limit) {
        if (!limit) return;
        std::vector<CronChild> jobs;
        for (const CronChild& job : in_.jobs)
            if (job.finished == finished) jobs.push_back(job);
        const auto all = static_cast<std::int64_t>(jobs.size());
        std::sort(jobs.begin(), jobs.end(), startedBefore);
        for (std::int64_t i = 0; i < all - *limit; ++i) remove(jobs[static_cast<std::size_t>(i)]);
    }

    void bringUpToDate() {
        for (const CronChild& job : in_.jobs) {
            const bool active = after_.inActiveList(job.uid);
            if (job.finished.empty()) {
                if (!active)
                    event("Warning", "UnexpectedJob",
                          "Saw a job that the controller did not create or forgot: " + job.name);
                continue;
            }
            if (active) {
                event("Normal", "SawCompletedJob",
                      "Saw completed job: " + job.name + ", condition: " + job.finished);
                forget(job.uid);
            }
            const auto last = look_.status.lastSuccessfulTime;
            if (job.finished == "Complete" && job.completed && (!last || *job.completed > *last))
                look_.status.lastSuccessfulTime = job.completed;
        }
        const std::vector<api::ObjectReference> active = after_.active;
        for (const api::ObjectReference& job : active) {
            const bool there = base::findBy(in_.jobs, &CronChild::uid, job.uid);
            if (there) continue;
            event("Normal", "MissingJob", "Active job went missing: " + job.name);
            forget(job.uid);
        }
    }

    void forget(const Text& uid) {
        after_.deleteFromActiveList(uid);
        look_.status.deleteFromActiveList(uid);
    }

    void judge() {
        if (!zone_.empty() && !api::isTimeZone(zone_))
            return event("Warning", "UnknownTimeZone",
                         "invalid timeZone: " + api::goQuoted(zone_) + ": unknown time zone " +
                             zone_);
        if (spec_.suspend) return;
        const Text& text = spec_.schedule;
        const auto schedule = Schedule::parse(text);
        if (!schedule)
            return event("Warning", "UnparseableSchedule",
                         "unparseable schedule: " + api::goQuoted(text) + " : " +
                             schedule.error().message);
        const std::int64_t deadline = spec_.startingDeadlineSeconds.value_or(-1);
        const Missed missed = missedTimes(*schedule, deadline);
        if (missed.never)
            return event("Warning", "InvalidSchedule",
                         "invalid schedule: " + text +
                             " : time difference between two schedules is less than 1 second");
        if (missed.latest) start(*missed.latest, missed.many);
        look_.again = nextLook(*schedule);
    }

    void start(sim::Time due, bool many) {
        if (many)
            event("Warning", "TooManyMissedTimes",
                  "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or "
                  "check clock skew");
        const std::string name = cronJobName(in_.name, due);
        const bool known = std::any_of(after_.active.begin(), after_.active.end(),
                                       [&](const auto& job) { return job.name == name; });
        if (known || after_.lastScheduleTime == due) return;
        const Text& policy = spec_.concurrencyPolicy;
        if (policy == "Forbid" && !after_.active.empty())
            return event("Normal", "JobAlreadyActive",
                         "Not starting job because prior execution is running and concurrency "
                         "policy is Forbid");
        if (policy == "Replace") {
            const std::vector<api::ObjectReference> active = after_.active;
            for (const api::ObjectReference& job : active) remove({job.name, job.uid, {}, {}, {}});
        }
        // The controller may have stopped between making the Job and writing the status.
        const bool exists =
            std::ranges::any_of(in_.jobs, [&](const CronChild& job) { return job.name == name; }) &&
            std::ranges::none_of(look_.steps,
                                 [&](const CronStep& step) { return step.job.name == name; });
        if (exists)
            look_.steps.push_back({CronStep::Act::Adopt, {}, {}, {}, {}, due});
        else
            look_.steps.push_back({CronStep::Act::Create,
                                   "Normal",
                                   "SuccessfulCreate",
                                   "Created job " + name,
                                   {},
                                   due});
        after_.lastScheduleTime = due;
    }

    // Counts roughly, by the gap between the first two times. A schedule whose gaps differ can so
    // lose a time that was missed; the real controller loses the same.
    Missed missedTimes(const Schedule& schedule, std::int64_t deadline) const {
        Missed missed;
        sim::Time from = after_.lastScheduleTime.value_or(in_.created);
        if (deadline >= 0) from = std::max(from, in_.now - sim::seconds(deadline));
        const sim::Time first = schedule.next(from, zone_);
        missed.never = first == sim::Time::never();
        if (missed.never || in_.now < first) return missed;
        const sim::Time second = schedule.next(first, zone_);
        missed.any = true;
        if (in_.now < second) {
            missed.latest = first;
            return missed;
        }
        const std::int64_t gap = (second - first).wholeSeconds();
        const std::int64_t count = (in_.now - first).wholeSeconds() / gap + 1;
        missed.many = count > manyMissed;
        sim::Time time = schedule.next(first + sim::seconds((count - 2) * gap), zone_);
        for (; time <= in_.now; time = schedule.next(time, zone_)) missed.latest = time;
        return missed;
    }

    const CronInput& in_;
    const api::CronJobSpec& spec_;
    std::string zone_;
    api::CronJobStatus after_; // with what the steps so far do
    CronLook look_;
};

} // namespace

CronLook lookAtCronJob(const CronInput& input) {
    return Look(input).run();
}

std::optional<sim::Time> nextCronLook(const CronInput& input) {
    const auto schedule = Schedule::parse(input.spec.schedule);
    return schedule ? Look(input).nextLook(*schedule) : std::nullopt;
}

std::string cronJobName(const Text& cronJob, sim::Time scheduled) {
    return cronJob + "-" + std::to_string(sim::unixSeconds(scheduled) / 60);
}

} // namespace maqueta::controllers
