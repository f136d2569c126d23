// What one sync of the CronJob controller decides, without doing it
// (pkg/controller/cronjob/cronjob_controllerv2.go, syncCronJob). Every request is taken to succeed;
// the caller carries the steps out in order and keeps the status in step with those that did.
//
// MissSchedule is never reported: Kubernetes looks for due times only within the deadline, so its
// branch for a late start is unreachable.
#pragma once

#include "api/kinds/workloads/batch.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::controllers {

using api::Text;

// A Job that the CronJob owns.
struct CronChild {
    Text name;
    Text uid;
    std::optional<sim::Time> started;
    std::optional<sim::Time> completed;
    Text finished; // "Complete", "Failed" or "" while it runs
};

struct CronStep {
    // Adopt puts a Job that exists already into the status, and has no event.
    enum class Act { Event, Delete, Create, Adopt };
    Act act = Act::Event;
    Text type, reason; // of the event; of the others the one that follows when it has succeeded
    std::string message;
    CronChild job;       // Delete
    sim::Time scheduled; // Create and Adopt
};

struct CronLook {
    std::vector<CronStep> steps;
    api::CronJobStatus status;      // brought up to date, without the deletions and the creation
    std::optional<sim::Time> again; // absent = only when something changes
};

struct CronInput {
    Text name;
    sim::Time created;
    bool terminating = false;
    const api::CronJobSpec& spec;
    api::CronJobStatus status;
    std::vector<CronChild> jobs;
    sim::Time now;
};

CronLook lookAtCronJob(const CronInput& input);
// Returns the next time of the schedule; times that were missed do not count.
std::optional<sim::Time> nextCronLook(const CronInput& input);
// "backup-29127360": the minutes since 1970 make it the same at every try.
std::string cronJobName(const Text& cronJob, sim::Time scheduled);

} // namespace maqueta::controllers
