#include "api/kinds/workloads/batch.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {

bool read(const base::Json& tree, UncountedTerminatedPods& out) {
    for (const Text& uid : codec::textsAt(tree, "succeeded")) out.succeeded.insert(uid);
    for (const Text& uid : codec::textsAt(tree, "failed")) out.failed.insert(uid);
    return true;
}

base::Json toJson(const UncountedTerminatedPods& pods) {
    base::Json tree = base::Json::object();
    for (const Text& uid : pods.succeeded) tree["succeeded"].push_back(uid.view());
    for (const Text& uid : pods.failed) tree["failed"].push_back(uid.view());
    return tree;
}

const JobCondition* JobStatus::condition(std::string_view type) const {
    for (const JobCondition& each : conditions)
        if (each.type == type && each.status == ConditionStatus::True) return &each;
    return nullptr;
}

const JobCondition* JobStatus::finished() const {
    const JobCondition* complete = condition("Complete");
    return complete ? complete : condition("Failed");
}

bool JobStatus::setCondition(std::string_view type, bool holds, std::string_view reason,
                             std::string_view message, sim::Time now) {
    const ConditionStatus status = conditionStatus(holds);
    for (JobCondition& each : conditions) {
        if (each.type != type) continue;
        if (each.status == status && each.reason == reason && each.message == message) return false;
        each = {type, status, reason, message, now, now};
        return true;
    }
    if (holds) conditions.push_back({type, status, reason, message, now, now});
    return holds;
}

bool CronJobStatus::inActiveList(const Text& uid) const {
    return base::findBy(active, &ObjectReference::uid, uid);
}

void CronJobStatus::deleteFromActiveList(const Text& uid) {
    std::erase_if(active, [&](const ObjectReference& job) { return job.uid == uid; });
}

Job readJob(const Object& object) {
    return readKept<Job>(object);
}

CronJob readCronJob(const Object& object) {
    return readKept<CronJob>(object);
}

} // namespace maqueta::api
