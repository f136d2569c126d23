#include "controllers/batch/job_status.h"

#include "api/selectors/selector_json.h"
#include "controllers/workload/kept_workload.h"

namespace maqueta::controllers {
namespace {

using api::member;
using api::numberMember;
using base::Json;

std::set<api::Text> uidsIn(const Json* list) {
    std::set<api::Text> uids;
    if (list && list->is_array())
        for (const Json& uid : *list)
            if (uid.is_string()) uids.insert(api::Text(uid.get_ref<const std::string&>()));
    return uids;
}

Json listOf(const std::set<api::Text>& uids) {
    Json list = Json::array();
    for (const api::Text& uid : uids) list.push_back(uid.view());
    return list;
}

const Json* trueCondition(const Json* conditions, std::string_view type) {
    if (conditions && conditions->is_array())
        for (const Json& each : *conditions)
            if (api::textMember(&each, "type") == type &&
                api::textMember(&each, "status") == "True")
                return &each;
    return nullptr;
}

} // namespace

const Json* endOf(const api::Object& job) {
    const Json* conditions = member(&statusOf(job), "conditions");
    const Json* complete = trueCondition(conditions, "Complete");
    return complete ? complete : trueCondition(conditions, "Failed");
}

JobStatus::JobStatus(const api::Object& job) {
    const Json& status = statusOf(job);
    active = numberMember(&status, "active", 0);
    ready = numberMember(&status, "ready", 0);
    terminating = numberMember(&status, "terminating", 0);
    succeeded = numberMember(&status, "succeeded", 0);
    failed = numberMember(&status, "failed", 0);
    const Json* uncounted = member(&status, "uncountedTerminatedPods");
    uncountedSucceeded = uidsIn(member(uncounted, "succeeded"));
    uncountedFailed = uidsIn(member(uncounted, "failed"));
    completedIndexes = api::textMember(&status, "completedIndexes").str();
    if (const Json* time = member(&status, "startTime")) startTime = *time;
    if (const Json* time = member(&status, "completionTime")) completionTime = *time;
    if (const Json* list = member(&status, "conditions"); list && list->is_array())
        conditions = *list;
}

Json JobStatus::toJson() const {
    Json status{{"ready", ready}, {"terminating", terminating}};
    putNumber(status, "active", active);
    putNumber(status, "succeeded", succeeded);
    putNumber(status, "failed", failed);
    Json uncounted = Json::object();
    if (!uncountedSucceeded.empty()) uncounted["succeeded"] = listOf(uncountedSucceeded);
    if (!uncountedFailed.empty()) uncounted["failed"] = listOf(uncountedFailed);
    status["uncountedTerminatedPods"] = std::move(uncounted);
    if (!completedIndexes.empty()) status["completedIndexes"] = completedIndexes;
    if (!startTime.is_null()) status["startTime"] = startTime;
    if (!completionTime.is_null()) status["completionTime"] = completionTime;
    if (!conditions.empty()) status["conditions"] = conditions;
    return status;
}

const Json* JobStatus::condition(std::string_view type) const {
    return trueCondition(&conditions, type);
}

bool JobStatus::setCondition(std::string_view type, bool status, std::string_view reason,
                             std::string_view message, sim::Time now) {
    const std::string since = sim::rfc3339(now);
    Json fresh{{"type", type},           {"status", status ? "True" : "False"},
               {"reason", reason},       {"message", message},
               {"lastProbeTime", since}, {"lastTransitionTime", since}};
    for (Json& each : conditions) {
        if (api::textMember(&each, "type") != type) continue;
        if (each["status"] == fresh["status"] && api::textMember(&each, "reason") == reason &&
            api::textMember(&each, "message") == message)
            return false;
        each = std::move(fresh);
        return true;
    }
    if (!status) return false; // nothing that ends
    conditions.push_back(std::move(fresh));
    return true;
}

} // namespace maqueta::controllers
