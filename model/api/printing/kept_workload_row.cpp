#include "api/printing/kept_source.h"
#include "base/strings.h"

namespace maqueta::api::printing {

bool hasCondition(const Json& status, std::string_view type) {
    for (const Json& condition : at(status, "conditions"))
        if (textAt(condition, "type") == type && textAt(condition, "status") == "True") return true;
    return false;
}

namespace {

constexpr Column controllerColumns[] = {
    {"Name"}, {"Desired", numbers},        {"Current", numbers},    {"Ready", numbers},
    {"Age"},  {"Containers", texts, wide}, {"Images", texts, wide}, {"Selector", texts, wide}};
Cells controllerCells(const Source& s) {
    Cells row{s.name(), count(s.spec, "replicas"), count(s.status, "replicas"),
              count(s.status, "readyReplicas"), s.age()};
    addContainers(row, podSpecIn(s.spec));
    row.emplace_back(labelsText(at(s.spec, "selector")));
    return row;
}

constexpr Column statefulSetColumns[] = {
    {"Name"}, {"Ready"}, {"Age"}, {"Containers", texts, wide}, {"Images", texts, wide}};
Cells statefulSetCells(const Source& s) {
    Cells row{s.name(),
              std::to_string(count(s.status, "readyReplicas")) + "/" +
                  std::to_string(count(s.spec, "replicas")),
              s.age()};
    addContainers(row, podSpecIn(s.spec));
    return row;
}

constexpr Column daemonSetColumns[] = {{"Name"},
                                       {"Desired", numbers},
                                       {"Current", numbers},
                                       {"Ready", numbers},
                                       {"Up-to-date", numbers},
                                       {"Available", numbers},
                                       {"Node Selector"},
                                       {"Age"},
                                       {"Containers", texts, wide},
                                       {"Images", texts, wide},
                                       {"Selector", texts, wide}};
Cells daemonSetCells(const Source& s) {
    Cells row{s.name(),
              count(s.status, "desiredNumberScheduled"),
              count(s.status, "currentNumberScheduled"),
              count(s.status, "numberReady"),
              count(s.status, "updatedNumberScheduled"),
              count(s.status, "numberAvailable"),
              labelsText(at(podSpecIn(s.spec), "nodeSelector")),
              s.age()};
    addContainers(row, podSpecIn(s.spec));
    row.emplace_back(selectorText(at(s.spec, "selector")));
    return row;
}

constexpr Column revisionColumns[] = {{"Name"}, {"Controller"}, {"Revision"}, {"Age"}};
Cells revisionCells(const Source& s) {
    std::string owner(noneText);
    if (const OwnerReference* controller = s.object.meta.controller()) {
        const std::string version = controller->apiVersion.str();
        const std::size_t slash = version.find('/');
        owner = base::lowerCase(controller->kind) +
                (slash == std::string::npos ? "" : "." + version.substr(0, slash)) + "/" +
                controller->name;
    }
    return {s.name(), owner, count(s.tree, "revision"), s.age()};
}

constexpr Column jobColumns[] = {{"Name"},
                                 {"Status"},
                                 {"Completions"},
                                 {"Duration"},
                                 {"Age"},
                                 {"Containers", texts, wide},
                                 {"Images", texts, wide},
                                 {"Selector", texts, wide}};
std::string jobStatus(const Source& s) {
    if (hasCondition(s.status, "Complete")) return "Complete";
    if (hasCondition(s.status, "Failed")) return "Failed";
    if (s.object.meta.terminating()) return "Terminating";
    if (hasCondition(s.status, "Suspended")) return "Suspended";
    if (hasCondition(s.status, "FailureTarget")) return "FailureTarget";
    return hasCondition(s.status, "SuccessCriteriaMet") ? "SuccessCriteriaMet" : "Running";
}
std::string jobCompletions(const Source& s) {
    const std::string done = std::to_string(count(s.status, "succeeded"));
    const Json& wanted = at(s.spec, "completions");
    if (!wanted.is_null()) return done + "/" + textOf(wanted);
    const std::int64_t parallel = count(s.spec, "parallelism");
    return parallel > 1 ? done + "/1 of " + std::to_string(parallel) : done + "/1";
}
std::string jobDuration(const Source& s) {
    const auto begin = codec::timeAt(s.status, "startTime");
    const auto end = codec::timeAt(s.status, "completionTime");
    return begin ? humanDuration(end.value_or(s.now) - *begin) : "";
}
Cells jobCells(const Source& s) {
    Cells row{s.name(), jobStatus(s), jobCompletions(s), jobDuration(s), s.age()};
    addContainers(row, podSpecIn(s.spec));
    row.emplace_back(selectorText(at(s.spec, "selector")));
    return row;
}

constexpr Column cronJobColumns[] = {{"Name"},
                                     {"Schedule"},
                                     {"Timezone"},
                                     {"Suspend", "boolean"},
                                     {"Active", numbers},
                                     {"Last Schedule"},
                                     {"Age"},
                                     {"Containers", texts, wide},
                                     {"Images", texts, wide},
                                     {"Selector", texts, wide}};
Cells cronJobCells(const Source& s) {
    const auto last = codec::timeAt(s.status, "lastScheduleTime");
    const Json& job = at(s.spec, "jobTemplate", "spec");
    Cells row{s.name(),
              textAt(s.spec, "schedule").view(),
              textOf(at(s.spec, "timeZone")),
              codec::flagAt(s.spec, "suspend") ? "True" : "False",
              at(s.status, "active").size(),
              last ? humanDuration(s.now - *last) : std::string(noneText),
              s.age()};
    addContainers(row, podSpecIn(job));
    row.emplace_back(selectorText(at(job, "selector")));
    return row;
}

constexpr Column autoscalerColumns[] = {{"Name"},    {"Reference"}, {"Targets"}, {"MinPods"},
                                        {"MaxPods"}, {"Replicas"},  {"Age"}};
Cells autoscalerCells(const Source& s) {
    const Json& target = at(s.spec, "scaleTargetRef");
    return {s.name(),
            textAt(target, "kind") + "/" + textAt(target, "name"),
            metricsText(s.tree),
            textOf(at(s.spec, "minReplicas"), "<unset>"),
            count(s.spec, "maxReplicas"),
            count(s.status, "currentReplicas"),
            s.age()};
}

constexpr Column budgetColumns[] = {
    {"Name"}, {"Min Available"}, {"Max Unavailable"}, {"Allowed Disruptions", numbers}, {"Age"}};
Cells budgetCells(const Source& s) {
    return {s.name(), textOf(at(s.spec, "minAvailable"), "N/A"),
            textOf(at(s.spec, "maxUnavailable"), "N/A"), count(s.status, "disruptionsAllowed"),
            s.age()};
}

constexpr Column priorityColumns[] = {
    {"Name"}, {"Value", numbers}, {"Global-Default", "boolean"}, {"Age"}, {"PreemptionPolicy"}};
Cells priorityCells(const Source& s) {
    return {s.name(), count(s.tree, "value"), codec::flagAt(s.tree, "globalDefault"), s.age(),
            textOf(at(s.tree, "preemptionPolicy"), "")};
}

constexpr Row workloads[] = {
    {Kind::ReplicationController, controllerColumns, controllerCells},
    {Kind::StatefulSet, statefulSetColumns, statefulSetCells},
    {Kind::DaemonSet, daemonSetColumns, daemonSetCells},
    {Kind::ControllerRevision, revisionColumns, revisionCells},
    {Kind::Job, jobColumns, jobCells},
    {Kind::CronJob, cronJobColumns, cronJobCells},
    {Kind::HorizontalPodAutoscaler, autoscalerColumns, autoscalerCells},
    {Kind::PodDisruptionBudget, budgetColumns, budgetCells},
    {Kind::PriorityClass, priorityColumns, priorityCells},
};

} // namespace

std::span<const Row> workloadRows() {
    return workloads;
}

} // namespace maqueta::api::printing
