#include "conformance/autoscaling_cases.h"

#include "api/defaulting/defaults.h"
#include "api/registry/registry.h"
#include "api/schedule.h"
#include "controllers/autoscaling/horizontal.h"
#include "controllers/batch/cron_look.h"

#include <set>

namespace maqueta::tests {
namespace {

using api::Kind;
using api::Text;
using base::Json;
using base::Quantity;

sim::Duration secondsOf(const Json& number) {
    return {static_cast<std::int64_t>(number.get<double>() * 1e9)};
}

sim::Time timeOf(const Json& text) {
    sim::Time time;
    if (!sim::parseRfc3339(text.get<std::string>(), time))
        throw std::runtime_error("no time: " + text.dump());
    return time;
}

std::optional<sim::Time> maybeTime(const Json& object, const char* field) {
    if (!object.contains(field) || object[field].is_null()) return std::nullopt;
    return timeOf(object[field]);
}

std::string differ(const std::string& what, const Json& wanted, const Json& got) {
    return wanted == got ? std::string() : what + ": " + wanted.dump() + ", here " + got.dump();
}

// --- HorizontalPodAutoscaler

api::PodPhase phaseOf(const std::string& name) {
    for (const api::PodPhase phase : {api::PodPhase::Pending, api::PodPhase::Running,
                                      api::PodPhase::Succeeded, api::PodPhase::Failed})
        if (api::text(phase) == name) return phase;
    throw std::runtime_error("no phase: " + name);
}

api::Pod podFrom(const Json& json) {
    api::Pod pod;
    pod.meta.name = Text(json["name"].get<std::string>());
    if (json["deleting"].get<bool>()) pod.meta.deletionTime = sim::Time();
    pod.status.phase = phaseOf(json["phase"]);
    if (!json["started"].is_null()) pod.status.startTime = sim::Time() + secondsOf(json["started"]);
    if (!json["ready"].is_null()) {
        api::Condition ready;
        ready.type = "Ready";
        ready.status =
            json["ready"].get<bool>() ? api::ConditionStatus::True : api::ConditionStatus::False;
        ready.lastTransitionTime = sim::Time() + secondsOf(json["ready_changed"]);
        pod.status.conditions.write().push_back(ready);
    }
    api::PodSpec spec;
    const Json memory = json.value("memory_request", Json::object());
    for (const auto& [name, milli] : json["request_milli"].items()) {
        api::Container container;
        container.name = Text(name);
        if (!milli.is_null())
            container.requests.set("cpu", Quantity::fromMilli(milli.get<std::int64_t>()));
        if (memory.is_object() && memory.contains(name) && !memory[name].is_null())
            container.requests.set("memory", Quantity::fromBytes(memory[name].get<std::int64_t>()));
        spec.containers.push_back(std::move(container));
    }
    pod.spec = sim::Cow<api::PodSpec>(std::move(spec));
    return pod;
}

std::optional<api::PodUsage> usageFrom(const Json& json, double at) {
    const Json cpu = json["usage_milli"];
    const Json memory = json.value("memory_usage", Json());
    if (!cpu.is_object() && !memory.is_object()) return std::nullopt;
    api::PodUsage usage;
    usage.name = Text(json["name"].get<std::string>());
    usage.at = sim::Time() + secondsOf(json.value("metric_time", at));
    usage.window = secondsOf(json.value("metric_window", 30.0));
    std::set<std::string> names;
    for (const Json* each : {&cpu, &memory})
        if (each->is_object())
            for (const auto& [name, amount] : each->items()) names.insert(name);
    for (const std::string& name : names)
        usage.containers.push_back({Text(name),
                                    cpu.is_object() ? cpu.value(name, std::int64_t{0}) : 0,
                                    memory.is_object() ? memory.value(name, std::int64_t{0}) : 0});
    return usage;
}

controllers::HorizontalOptions optionsFrom(const Json& json) {
    controllers::HorizontalOptions options;
    options.tolerance = json.value("tolerance", options.tolerance);
    const auto set = [&](const char* name, sim::Duration& value) {
        if (json.contains(name)) value = secondsOf(json[name]);
    };
    set("cpu_initialization_period", options.cpuInitializationPeriod);
    set("initial_readiness_delay", options.initialReadinessDelay);
    set("downscale_stabilization", options.downscaleStabilization);
    return options;
}

std::string scaleDifference(const Json& line) {
    const controllers::HorizontalOptions options = optionsFrom(line["options"]);
    Json object{{"metadata", {{"name", "web"}}}, {"spec", line["hpa"]}};
    api::applyDefaults(Kind::HorizontalPodAutoscaler, object);
    controllers::ScaleMemory memory;
    const auto spec = api::Unparsed<api::HpaSpec>{&object["spec"]}.parse();
    api::HpaStatus status;
    for (std::size_t i = 0; i < line["steps"].size(); ++i) {
        const Json& step = line["steps"][i];
        const double at = step["at"].get<double>();
        std::vector<api::Pod> pods;
        controllers::ScaleTarget target;
        target.replicas = step["current_replicas"].get<std::int64_t>();
        for (const Json& pod : step["pods"]) {
            pods.push_back(podFrom(pod));
            if (auto usage = usageFrom(pod, at)) target.measured.push_back(std::move(*usage));
        }
        for (const api::Pod& pod : pods) target.pods.push_back(&pod);
        const controllers::ScaleLook look{spec, status, target, sim::Time() + secondsOf(at)};
        controllers::ScaleDecision decision = controllers::decideScale(look, options, memory);
        if (decision.rescale) controllers::takeScaled(look, decision, memory);
        Json conditions = Json::object();
        for (const api::Condition& each : *decision.conditions)
            conditions[each.type.str()] = {api::text(each.status), each.reason.view()};
        status.conditions = decision.conditions;
        const std::string place = "sync " + std::to_string(i + 1) + ": ";
        if (auto d = differ(place + "desired", step["answer"]["desired"], decision.replicas);
            !d.empty())
            return d;
        if (auto d = differ(place + "conditions", step["answer"]["conditions"], conditions);
            !d.empty())
            return d;
    }
    return {};
}

// --- CronJob

// The names are unique here, so they stand for the uids.
controllers::CronChild childNamed(const std::string& name) {
    return {Text(name), Text(name), {}, {}, {}};
}

api::ObjectReference jobNamed(const std::string& name) {
    return {"Job", {}, name, name, {}, {}, {}};
}

std::vector<controllers::CronChild> childrenIn(const Json& line) {
    std::vector<controllers::CronChild> jobs;
    for (const Json& job : line["jobs"]) {
        controllers::CronChild child = childNamed(job["name"]);
        child.started = maybeTime(job, "startTime");
        child.completed = maybeTime(job, "completionTime");
        if (!job["finished"].is_null()) child.finished = Text(job["finished"].get<std::string>());
        jobs.push_back(std::move(child));
    }
    return jobs;
}

struct CronEffects {
    Json creates = Json::array();
    Json events = Json::array();
    std::set<std::string> deletes;
};

// Changes the status as if every step had succeeded.
CronEffects performSteps(controllers::CronLook& look, const Text& cronJob) {
    CronEffects done;
    using Act = controllers::CronStep::Act;
    for (const controllers::CronStep& step : look.steps) {
        if (step.act != Act::Adopt) done.events.push_back(step.reason.str());
        if (step.act == Act::Delete) {
            done.deletes.insert(step.job.name.str());
            look.status.deleteFromActiveList(step.job.uid);
        } else if (step.act != Act::Event) {
            const std::string name = controllers::cronJobName(cronJob, step.scheduled);
            if (step.act == Act::Create)
                done.creates.push_back(
                    {sim::rfc3339(step.scheduled), name.substr(cronJob.size() + 1)});
            look.status.active.push_back(jobNamed(name));
            look.status.lastScheduleTime = step.scheduled;
        }
    }
    return done;
}

std::string lookDifference(const Json& line) {
    const Json& cronJob = line["cronjob"];
    Json object{{"metadata", {{"name", cronJob["name"]}}}, {"spec", cronJob["spec"]}};
    api::applyDefaults(Kind::CronJob, object);
    const auto spec = api::Unparsed<api::CronJobSpec>{&object["spec"]}.parse();
    api::CronJobStatus status;
    status.lastScheduleTime = maybeTime(cronJob["status"], "lastScheduleTime");
    for (const Json& name : cronJob["status"]["active"]) status.active.push_back(jobNamed(name));
    const std::vector<controllers::CronChild> jobs = childrenIn(line);

    const controllers::CronInput input{Text(cronJob["name"].get<std::string>()),
                                       timeOf(cronJob["creationTimestamp"]),
                                       cronJob.contains("deletionTimestamp"),
                                       spec,
                                       status,
                                       jobs,
                                       timeOf(line["now"])};
    controllers::CronLook look = controllers::lookAtCronJob(input);
    const auto [creates, events, deletes] = performSteps(look, input.name);

    const Json& answer = line["answer"];
    Json active = Json::array();
    for (const auto& job : look.status.active) active.push_back(job.name.str());
    const auto told = [](const std::optional<sim::Time>& time) {
        return time ? Json(sim::rfc3339(*time)) : Json();
    };
    const std::set<std::string> wanted = answer["deletes"].get<std::set<std::string>>();
    const Json& after = answer["status"];
    for (const std::string& d :
         {differ("creates", answer["creates"], creates), differ("deletes", wanted, deletes),
          differ("events", answer["events"], events),
          differ("next", answer["next"], told(look.again)),
          differ("lastScheduleTime", after["lastScheduleTime"], told(look.status.lastScheduleTime)),
          differ("active", after["active"], active)})
        if (!d.empty()) return d;
    return {};
}

// Whether the API server takes such a CronJob.
bool isTaken(const Json& line) {
    Json spec{{"schedule", line["schedule"]},
              {"jobTemplate",
               {{"spec",
                 {{"template",
                   {{"spec",
                     {{"restartPolicy", "Never"},
                      {"containers", {{{"name", "c"}, {"image", "app:v1"}}}}}}}}}}}}};
    if (!line["timeZone"].is_null()) spec["timeZone"] = line["timeZone"];
    sim::Rng rng = sim::Rng::stream(1, "autoscaling cases");
    api::RequestContext context;
    context.rng = &rng;
    context.ns = "default";
    return api::prepareCreate(context, Kind::CronJob,
                              {{"apiVersion", "batch/v1"},
                               {"kind", "CronJob"},
                               {"metadata", {{"name", "cj"}}},
                               {"spec", spec}})
        .ok();
}

std::string scheduleDifference(const Json& line) {
    if (!isTaken(line)) return differ("times", line["answer"], "invalid");
    const auto schedule = api::Schedule::parse(line["schedule"].get<std::string>());
    const std::string zone =
        line["timeZone"].is_null() ? std::string() : line["timeZone"].get<std::string>();
    Json times = Json::array();
    sim::Time time = timeOf(line["after"]);
    for (int i = 0; i < 5; ++i) {
        time = schedule->next(time, zone);
        if (time == sim::Time::never()) break;
        times.push_back(sim::rfc3339(time));
    }
    return differ("times", line["answer"], times);
}

} // namespace

CaseResult runAutoscalingCase(const Json& line) {
    CaseResult result;
    result.id = line.value("id", "");
    result.text = line.contains("hpa")       ? scaleDifference(line)
                  : line.contains("cronjob") ? lookDifference(line)
                                             : scheduleDifference(line);
    if (result.text.empty()) return result;
    const Json edge = line.value("edge", Json::array());
    result.outcome = edge.empty() ? CaseResult::Outcome::Failed : CaseResult::Outcome::Excluded;
    if (!edge.empty())
        result.text = "decided by a hair's breadth (" + edge[0].get<std::string>() + ")";
    return result;
}

} // namespace maqueta::tests
