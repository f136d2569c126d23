#include "conformance/replay.h"

#include "api/codec/codec.h"
#include "conformance/canonical.h"
#include "conformance/http_request.h"
#include "conformance/real_scheduler.h"
#include "conformance/scripted_kubectl.h"
#include "conformance/scripted_kubelet.h"
#include "conformance/sequences/sequence_replay.h"

#include <algorithm>
#include <regex>

namespace maqueta::tests {
namespace {

using api::Kind;

std::string describe(const Json& step) {
    std::string text = "step " + std::to_string(step.value("step", 0)) + " (";
    text += step.value("op", "");
    for (const char* field : {"method", "verb", "path", "pod", "node"})
        if (step.contains(field)) text += " " + step[field].get<std::string>();
    return text + ")";
}

SmallClusterOptions optionsFor(const Json& scenario) {
    SmallClusterOptions options = recordedOptions();
    if (scenario.value("id", "").starts_with("19-node-"))
        options.controllers.nodeLifecycle.monitorGracePeriod = sim::seconds(10);
    return options;
}

class Replay {
public:
    explicit Replay(const Json& scenario)
        : scenario_(scenario)
        , ns_(scenario["namespace"])
        , verdict_(scenario["reproducible"])
        , nodesMatter_(scenario.value("nodes_matter", false))
        , quiet_{static_cast<std::int64_t>(scenario.value("quiet_s", 0.35) * 1e9)}
        , cluster_(optionsFor(scenario))
        , scheduler_(cluster_, 1)
        , kubelet_(cluster_, ns_) {}

    // Empty, or the first difference.
    std::string run() {
        prepare();
        Json recorded;
        const Json& steps = scenario_["steps"];
        for (std::size_t i = 0; i < steps.size(); ++i) {
            const Json& step = steps[i];
            const Json* next = i + 1 < steps.size() ? &steps[i + 1] : nullptr;
            if (const std::string d = doStep(step, next); !d.empty())
                return describe(step) + ": " + d;
            if (!step.contains("state")) continue;
            // Recorded before anything could follow from it.
            if (step["op"] == "node" && isAtOnce(step, next)) continue;
            if (step["state"] != "same") recorded = step["state"];
            if (const std::string d = compareState(recorded); !d.empty())
                return describe(step) + ": " + d;
        }
        return compareEnd();
    }

private:
    bool finalOnly() const {
        return verdict_["verdict"] == "final only" || verdict_["verdict"] == "differs";
    }
    bool maskNodes() const { return verdict_["verdict"] == "settled but for nodes"; }
    bool holds(const char* what) const { return verdict_.value(what, false); }

    void prepare() {
        kubelet_.addNode("w1", "z1");
        kubelet_.addNode("w2", "z1");
        kubelet_.addNode("w3", "z2");
        kubelet_.addNode("w4", "z2");
        const std::string steps = scenario_["steps"].dump();
        if (steps.find("nodes/w5") != std::string::npos &&
            steps.find(R"("verb":"add")") == std::string::npos)
            kubelet_.addNode("w5", "z1");
        cluster_.makeNamespace(ns_);
        cluster_.runFor(sim::seconds(8));
        if (const auto minute = recordedMinute()) {
            const sim::Duration past = cluster_.now() + *minute - sim::Time();
            cluster_.runFor(sim::minutes(1) - sim::Duration{past.ns % sim::minutes(1).ns});
        }
        start_ = cluster_.now();
    }

    // When a minute began in a recording with CronJobs: a tenth of a second before their first Job.
    std::optional<sim::Duration> recordedMinute() const {
        for (const Json& event : scenario_["events"]) {
            if (event.value("kind", "") == "Job" &&
                event.value("name", "").find("<minute") != std::string::npos)
                return seconds(event["t"].get<double>() - 0.1);
        }
        return std::nullopt;
    }

    void takeNames() {
        const std::vector<Written>& written = cluster_.written();
        for (; namesTaken_ < written.size(); ++namesTaken_) {
            const Written& w = written[namesTaken_];
            if (!w.before && !w.deleted && w.now->meta.ns == ns_) names_.onCreated(*w.now.object);
        }
    }

    void settle() {
        const sim::Time from = cluster_.now();
        cluster_.runUntil(
            [&] {
                const sim::Time last =
                    std::max({cluster_.lastWrite(ns_), cluster_.lastWrite(""), from});
                return cluster_.now() - last >= quiet_;
            },
            sim::seconds(120));
        takeNames();
    }

    static bool isAtOnce(const Json& step, const Json* next) {
        return next && next->value("t", 0.0) - step.value("t", 0.0) < 0.02;
    }

    std::string doStep(const Json& step, const Json* next) {
        const std::string op = step["op"];
        const sim::Time due = start_ + seconds(step.value("t", 0.0));
        std::string difference;
        if (op == "begin") return {};
        if (op == "idle") {
            // Its time is when it was over.
            if (due > cluster_.now()) cluster_.runFor(due - cluster_.now());
        } else {
            if (due > cluster_.now()) cluster_.runFor(due - cluster_.now());
            takeNames();
            if (op == "request") difference = request(step);
            if (op == "kubelet") difference = kubelet(step);
            if (op == "node") difference = node(step);
            if (op == "kubectl") difference = kubectl(step);
            if (op == "wait") cluster_.runFor(seconds(step.value("seconds", 0.0)));
        }
        if (!difference.empty()) return difference;
        // What follows at once was not waited for.
        if (!(isAtOnce(step, next) && op == "node")) settle();
        return {};
    }

    static sim::Duration seconds(double s) { return {static_cast<std::int64_t>(s * 1e9)}; }

    std::string request(const Json& step) {
        Json sent{{"method", step["method"]}, {"path", step["path"]}};
        for (const char* part : {"contentType", "body"})
            if (step.contains(part)) sent[part] = step[part];
        std::string text = names_.withNames(sent.dump());
        if (const auto at = text.find("<node>"); at != std::string::npos)
            text.replace(at, 6, anyNode(step));
        sent = Json::parse(text);
        if (sent.contains("body")) fillHidden(sent["body"], step, targetOf(cluster_, sent));
        const int code = askByHttp(cluster_, sent)->code;
        const Json& recorded = step["response"]["code"];
        const Json::json_pointer again("/second_run/steps/" + step["step"].dump() +
                                       "/response/code");
        if (recorded == code || scenario_.value(again, Json()) == code) return {};
        return "recorded code " + recorded.dump() + ", here " + std::to_string(code);
    }

    // The recording hides uids, versions and times. What came of the request tells whether a uid
    // or a version was the right one.
    void fillHidden(Json& value, const Json& step, const api::Versioned& target) const {
        const bool right = target && step["response"]["code"] != 409;
        if (value == "<time>") value = sim::rfc3339(cluster_.now());
        if (value == "<rv>") value = std::to_string(right ? target.resourceVersion : 1);
        if (value == "<uid>") value = right ? target->meta.uid.str() : wrongUid("");
        if (!value.is_structured()) return;
        if (value.contains("kind") && value.contains("name") &&
            value.value("uid", Json()) == "<uid>") {
            const Kind kind = api::findKindByWord(value["kind"].get<std::string>());
            const std::string name = value["name"];
            const api::Versioned meant =
                cluster_.find(kind, api::info(kind).namespaced ? ns_ : "", name);
            const bool there = meant && !provedStale(value, step);
            value["uid"] = there ? meant->meta.uid.str() : wrongUid(name);
        }
        for (Json& part : value) fillHidden(part, step, target);
    }

    static std::string wrongUid(const std::string& name) { return "00000000-no-such-uid-" + name; }

    // The owner was not meant if its dependent was collected in the step that created it.
    bool provedStale(const Json& owner, const Json& step) const {
        const Json name = step["body"].is_object()
                              ? step["body"].value("/metadata/name"_json_pointer, Json())
                              : Json();
        const Json& events = scenario_["events"];
        return owner.contains("apiVersion") &&
               std::any_of(events.begin(), events.end(), [&](const Json& e) {
                   return e["step"] == step["step"] && e["type"] == "DELETED" &&
                          e.value("name", Json()) == name;
               });
    }

    std::string kubectl(const Json& step) {
        const int status = runScriptedKubectl(cluster_, step["cmd"], [this] {
            cluster_.runFor(sim::milliseconds(300));
            while (actByItself()) {
            }
        });
        if (step["rc"] == status) return {};
        return "recorded status " + step["rc"].dump() + ", here " + std::to_string(status);
    }

    // Where the recording hides which node: the first that the patch would change.
    std::string anyNode(const Json& step) const {
        const Json spec = step.value("/body/spec"_json_pointer, Json::object());
        const bool cordon = spec.contains("unschedulable") && spec["unschedulable"] == true;
        for (const api::Versioned& v : cluster_.list(Kind::Node, {}))
            if (v.as<api::Node>().unschedulable != cordon) return v->meta.name.str();
        return "w1";
    }

    std::string kubelet(const Json& step) {
        const std::string verb = step["verb"];
        const std::string recorded = step["pod"];
        std::string pod;
        const auto choose = [&] {
            takeNames();
            const std::vector<std::string> fit = kubelet_.eligible(verb);
            pod.clear();
            const std::string same = names_.name(recorded);
            for (const std::string& name : fit)
                if (name == same) pod = name;
            for (const std::string& name : fit)
                if (pod.empty() && maskPods(names_.placeholder(name)) == maskPods(recorded))
                    pod = name;
            if (pod.empty() && kubelet_.canBeTold(verb, same)) pod = same;
            if (pod.empty() && finalOnly() && !fit.empty()) pod = fit.front();
            return !pod.empty();
        };
        // Some steps waited for a timer of the controllers.
        const bool found =
            choose() || (!finalOnly() && cluster_.runUntil(choose, sim::seconds(90)));
        if (!found) return finalOnly() ? std::string() : "no pod to " + verb;
        return kubelet_.act(verb, pod, step.value("exitCode", 1)) ? std::string()
                                                                  : "the API refused it";
    }

    std::string node(const Json& step) {
        const std::string verb = step["verb"];
        const std::string name = step["node"];
        if (verb == "stop-heartbeat")
            kubelet_.stopHeartbeat(name);
        else if (verb == "resume-heartbeat")
            kubelet_.resumeHeartbeat(name);
        else if (verb == "add")
            kubelet_.addNode(name, "z1");
        else
            return "unknown verb " + verb;
        return {};
    }

    std::string compareState(const Json& recorded) {
        if (finalOnly()) return {};
        StateOptions options;
        options.nodesMatter = nodesMatter_;
        options.withNodes = recorded.contains("Node");
        options.withNamespace = recorded.contains("Namespace");
        const Json ours = stateOf(cluster_, names_, ns_, options);
        return firstDifference(canonicalState(withoutRace(recorded), maskNodes()),
                               canonicalState(ours, maskNodes()));
    }

    // A real Deployment keeps the reason NewReplicaSetCreated when the ReplicaSet reports its pods
    // before the Deployment has counted none. Real runs of one script differ in this.
    static Json withoutRace(Json state) {
        if (!state.contains("Deployment")) return state;
        for (Json& deployment : state["Deployment"])
            if (deployment.contains("updatedReplicas") && deployment.contains("conditions"))
                for (Json& condition : deployment["conditions"])
                    if (condition == "Progressing=True:NewReplicaSetCreated")
                        condition = "Progressing=True:ReplicaSetUpdated";
        return state;
    }

    // The kubelet does the first thing that there is to do, if there is any.
    bool actByItself() {
        const bool termFirst = scenario_.value("kubelet_order", "") != "start-first";
        for (const char* verb :
             {termFirst ? "terminate" : "start", "finish", termFirst ? "start" : "terminate"})
            if (const std::vector<std::string> fit = kubelet_.eligible(verb); !fit.empty())
                return kubelet_.act(verb, fit.front(), 1);
        return false;
    }

    // Lets the kubelet do what is left, where the steps of the recording are not ours.
    void drain() {
        settle();
        for (int i = 0; i < 1000 && actByItself(); ++i) settle();
    }

    // The recorder took the volumes away at the end, protected or not; no step says so. Its
    // last look shows how far it had come. Chance gives a claim one of several equal volumes, so
    // a bound volume is known by its claim.
    void removeVolumes() {
        const Json left = scenario_["final"].value("PersistentVolume", Json::object());
        for (const api::Versioned& volume : cluster_.list(Kind::PersistentVolume, {})) {
            const std::string name = volume->meta.name.str();
            const Json claim =
                api::encode(volume).value("/spec/claimRef/name"_json_pointer, Json());
            Json seen = left.value(name, Json());
            for (const Json& each : left)
                if (!claim.is_null() && each.value("claimRef", Json()) == claim) seen = each;
            if (!seen.is_null() && !seen.contains("deletionTimestamp")) continue;
            cluster_.remove(Kind::PersistentVolume, {}, name);
            if (!seen.is_null()) continue;
            cluster_.patch(Kind::PersistentVolume, {}, name,
                           {{"metadata", {{"finalizers", nullptr}}}}, api::PatchType::Merge);
        }
        settle();
    }

    std::string compareEnd() {
        if (finalOnly()) drain();
        removeVolumes();
        takeNames();
        if (holds("final")) {
            Json recorded = scenario_["final"];
            for (const char* kind : {"Node", "Namespace"}) recorded.erase(kind);
            const Json ours = finalOf(cluster_, names_, ns_, nodesMatter_);
            const std::string d = firstDifference(canonicalFinal(recorded, maskNodes()),
                                                  canonicalFinal(ours, maskNodes()));
            if (!d.empty()) return "final: " + d;
        }
        if (holds("event_set")) {
            const Json recorded = recordedEvents(scenario_["events"]);
            const Json ours = eventsOf(cluster_, names_, ns_, nodesMatter_);
            const std::string d = firstDifference(canonicalEvents(recorded, maskNodes()),
                                                  canonicalEvents(ours, maskNodes()));
            if (!d.empty()) return "events: " + d;
        }
        return {};
    }

    const Json& scenario_;
    std::string ns_;
    Json verdict_;
    bool nodesMatter_;
    sim::Duration quiet_;
    SmallCluster cluster_;
    RealScheduler scheduler_;
    ScriptedKubelet kubelet_;
    Names names_;
    std::size_t namesTaken_ = 0;
    sim::Time start_;
};

} // namespace

CaseResult replayScenario(const Json& scenario) {
    CaseResult result;
    result.id = scenario.value("id", "");
    for (const Json& step : scenario["steps"])
        if (step.contains("cmd") && !isScriptedKubectl(step["cmd"]))
            return {CaseResult::Outcome::Excluded, result.id, "runs " + step["cmd"].dump()};
    result.text = scenario.contains("compared") ? replaySequence(scenario) : Replay(scenario).run();
    if (!result.text.empty()) result.outcome = CaseResult::Outcome::Failed;
    return result;
}

} // namespace maqueta::tests
