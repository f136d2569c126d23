#include "conformance/sequences/sequence_replay.h"

#include "conformance/http_request.h"
#include "conformance/real_scheduler.h"
#include "conformance/sequences/sequence_state.h"

namespace maqueta::tests {
namespace {

using base::Json;

// An empty list of fields stands for all objects of that name.
Json withoutVarying(const Json& state, const Json& varies) {
    Json rest = Json::object();
    for (const auto& [key, fields] : state.items()) {
        const auto varying = varies.find(key.substr(0, key.find('#')));
        if (varying != varies.end() && varying->empty()) continue;
        rest[key] = fields;
        if (varying != varies.end())
            for (const Json& field : *varying) rest[key].erase(field.get<std::string>());
    }
    return rest;
}

std::string differencesOf(const Json& recorded, const Json& ours) {
    std::string text;
    Json both = recorded;
    both.update(ours, true);
    for (const auto& [key, fields] : both.items()) {
        if (!recorded.contains(key) || !ours.contains(key)) {
            text += "\n  " + key + (ours.contains(key) ? " is not recorded" : " is missing");
            continue;
        }
        for (const auto& [field, value] : fields.items()) {
            const Json there = recorded[key].value(field, Json());
            const Json here = ours[key].value(field, Json());
            if (there != here)
                text.append("\n  ").append(key).append(" ").append(field).append(
                    ": recorded " + there.dump() + ", here " + here.dump());
        }
    }
    return text;
}

std::string answerDifference(SmallCluster& cluster, const SequenceState& state, const Json& step) {
    for (const Json& request : step["requests"]) {
        const api::ResponseRef response =
            askByHttp(cluster, Json::parse(state.fill(request.dump())));
        const Json ours{{"code", response->code},
                        {"message", state.hide(response->failure.message.str())}};
        for (const auto& [part, value] : request["response"].items())
            if (ours[part] != value)
                return "\n  recorded " + request["response"].dump() + ", here " + ours.dump();
    }
    return {};
}

} // namespace

std::string replaySequence(const Json& sequence) {
    SmallClusterOptions options = recordedOptions();
    options.controllers.version =
        api::versionIn(sequence.value("kubernetesVersion", "")).value_or(api::oldestVersion);
    // No node sends heartbeats.
    options.controllers.nodeLifecycle.monitorGracePeriod = sim::minutes(24 * 60);
    options.controllers.nodeLifecycle.monitorPeriod = sim::minutes(60);
    SmallCluster cluster(options);
    const RealScheduler scheduler(cluster, 1);
    const auto duration = [](const Json& seconds) {
        return sim::Duration{static_cast<std::int64_t>(seconds.get<double>() * 1e9)};
    };
    cluster.runFor(sim::seconds(1));
    if (sequence.contains("clock")) {
        // The schedules of its CronJobs repeat within this time.
        constexpr sim::Duration cycle = sim::minutes(6);
        const sim::Time due = sim::Time() + duration(sequence["clock"]);
        cluster.loop().runUntil(due < cluster.now() ? due + cycle : due);
    }
    const sim::Time start = cluster.now();
    SequenceState state(cluster, sequence["compared"]);
    Json recorded = Json::object();
    int number = 0;
    for (const Json& step : sequence["steps"]) {
        std::string found = answerDifference(cluster, state, step);
        if (found.empty()) {
            cluster.loop().runUntil(start + duration(step["until"]));
            recorded.merge_patch(step["changes"]);
            const Json varies = step.value("varies", Json::object());
            const Json ours = state.look();
            if (ours != recorded)
                found =
                    differencesOf(withoutVarying(recorded, varies), withoutVarying(ours, varies));
        }
        if (!found.empty())
            return "step " + std::to_string(number) + " (" + step.value("what", "") + ")" + found;
        ++number;
    }
    return number == 0 ? "it has no steps" : "";
}

} // namespace maqueta::tests
