#include "document/saved_runtime.h"

#include "api/codec/codec.h"
#include "document/saved_values.h"
#include "node/imported.h"

#include <algorithm>
#include <array>
#include <set>

namespace maqueta::document {
namespace {

using base::Json;

constexpr std::array exitReasons{node::ExitReason::Completed, node::ExitReason::Error,
                                 node::ExitReason::OomKilled, node::ExitReason::Unknown,
                                 node::ExitReason::StartError};

// The containers of a dump have run before the model's first moment.
sim::Time pastTimeIn(const Json& json) {
    return sim::Time{numberIn<std::int64_t>(json, -sim::longestRun.ns)};
}

Json runToJson(const node::Run& run) {
    if (!run.happened()) return nullptr;
    return Json::array({run.id, run.startedAt.ns, run.endsAt.ns, run.exitCode, text(run.reason),
                        run.assumed, run.read});
}

node::Run runIn(const Json& json) {
    node::Run run;
    if (json.is_null()) return run;
    run.id = numberIn<std::uint64_t>(json.at(0), 1, INT64_MAX);
    run.startedAt = pastTimeIn(json.at(1));
    run.endsAt = pastTimeIn(json.at(2));
    run.exitCode = numberIn<std::int32_t>(json.at(3));
    for (const node::ExitReason reason : exitReasons)
        if (text(reason) == json.at(4).get<std::string>()) run.reason = reason;
    run.assumed = json.at(5).get<bool>();
    run.read = json.size() > 6 && json.at(6).get<bool>();
    return run;
}

Json notesToJson(const node::ContainerNotes& notes) {
    return {{"unknown", notes.unknown.str()},
            {"messages", Json::array({notes.message.str(), notes.lastMessage.str()})},
            {"messageFromLog", notes.messageFromLog},
            {"assumedRunNs", notes.assumedRun ? Json(notes.assumedRun->ns) : Json()},
            {"idle", Json::array({notes.idle.cpuMilli, notes.idle.memoryBytes})}};
}

node::ContainerNotes notesIn(const Json& json) {
    node::ContainerNotes notes;
    notes.unknown = json.at("unknown").get<std::string>();
    notes.message = json.at("messages").at(0).get<std::string>();
    notes.lastMessage = json.at("messages").at(1).get<std::string>();
    notes.messageFromLog = json.at("messageFromLog").get<bool>();
    if (const Json& run = json.at("assumedRunNs"); !run.is_null())
        notes.assumedRun = sim::Duration{numberIn<std::int64_t>(run, 0, sim::longestRun.ns)};
    notes.idle = {numberIn<std::int32_t>(json.at("idle").at(0), 0),
                  numberIn<std::int64_t>(json.at("idle").at(1), 0)};
    notes.programs = notes.idle;
    return notes;
}

Json containerToJson(const node::ContainerRecord& c) {
    // Visitors and programs claim their part again when the run goes on.
    const node::ContainerNotes& notes = *c.notes;
    const std::int64_t cpu =
        std::int64_t{c.cpuMilli} - c.visitsCpuMilli - notes.programs.cpuMilli + notes.idle.cpuMilli;
    const std::int64_t memory = c.memoryBytes - notes.programs.memoryBytes + notes.idle.memoryBytes;
    Json json{{"name", c.name.str()},
              {"image", c.image.str()},
              {"attempt", c.attempt},
              {"sandbox", c.sandboxAttempt},
              {"current", runToJson(c.current)},
              {"last", runToJson(c.last)},
              {"cpuMilli", std::clamp<std::int64_t>(cpu, 0, INT32_MAX)},
              {"memoryBytes", std::max<std::int64_t>(memory, 0)},
              {"memoryLimitBytes", c.memoryLimitBytes}};
    if (c.silence != node::Silence())
        json["silence"] = Json::array({c.silence.from.ns, c.silence.to.ns, c.silence.late.ns});
    if (c.notes.identity()) json["notes"] = notesToJson(notes);
    return json;
}

node::ContainerRecord containerIn(const Json& json) {
    node::ContainerRecord c;
    c.name = json.at("name").get<std::string>();
    c.image = json.at("image").get<std::string>();
    c.attempt = numberIn<std::int32_t>(json.at("attempt"), 0);
    c.sandboxAttempt = numberIn<std::int32_t>(json.at("sandbox"));
    c.current = runIn(json.at("current"));
    c.last = runIn(json.at("last"));
    c.cpuMilli = numberIn<std::int32_t>(json.at("cpuMilli"), 0);
    c.memoryBytes = numberIn<std::int64_t>(json.at("memoryBytes"), 0);
    c.memoryLimitBytes = numberIn<std::int64_t>(json.at("memoryLimitBytes"), 0);
    if (json.contains("silence")) {
        const Json& silence = json.at("silence");
        c.silence = {timeIn(silence.at(0)), timeIn(silence.at(1)), {}};
        // Before programs could be slow, silence had two numbers.
        if (silence.size() > 2)
            c.silence.late = sim::nanoseconds(numberIn<std::int64_t>(silence.at(2), 0));
    }
    if (json.contains("notes")) c.notes.write() = notesIn(json.at("notes"));
    return c;
}

Json podToJson(const node::PodRecord& pod) {
    Json containers = Json::array();
    for (const node::ContainerRecord& c : pod.containers) containers.push_back(containerToJson(c));
    return {{"uid", pod.uid.str()},
            {"namespace", pod.ns.str()},
            {"name", pod.name.str()},
            {"workload", pod.workload.str()},
            {"ip", pod.ip.value},
            {"hostNetwork", pod.hostNetwork},
            {"sandbox", Json::array({pod.sandboxReady, pod.sandboxAttempt, pod.sandboxSince.ns})},
            {"changedNs", pod.changedAt.ns},
            {"containers", std::move(containers)}};
}

node::PodRecord podIn(const Json& json) {
    node::PodRecord pod;
    pod.uid = json.at("uid").get<std::string>();
    pod.ns = json.at("namespace").get<std::string>();
    pod.name = json.at("name").get<std::string>();
    pod.workload = json.at("workload").get<std::string>();
    pod.ip.value = numberIn<std::uint32_t>(json.at("ip"));
    pod.hostNetwork = json.at("hostNetwork").get<bool>();
    const Json& sandbox = json.at("sandbox");
    pod.sandboxReady = sandbox.at(0).get<bool>();
    pod.sandboxAttempt = numberIn<std::int32_t>(sandbox.at(1), -1);
    pod.sandboxSince = timeIn(sandbox.at(2));
    pod.changedAt = timeIn(json.at("changedNs"));
    for (const Json& c : json.at("containers")) pod.containers.push_back(containerIn(c));
    return pod;
}

// The names stand in the order of ImportedState::Kind.
constexpr std::array<std::string_view, 5> importedStateNames{"runs", "not-started", "not-ready",
                                                             "crashes", "waits"};

node::ImportedState importedStateIn(const Json& json) {
    const auto* kind = std::ranges::find(importedStateNames, json.at(1).get<std::string>());
    expect(kind != importedStateNames.end());
    return {.kind = static_cast<node::ImportedState::Kind>(kind - importedStateNames.begin()),
            .reason = json.at(2).get<std::string>(),
            .message = json.at(3).get<std::string>(),
            .exitCode = numberIn<std::int32_t>(json.at(4)),
            .runsFor = sim::nanoseconds(numberIn<std::int64_t>(json.at(5), 0, sim::longestRun.ns))};
}

} // namespace

Json runtimeToJson(const node::Runtime& runtime, std::string& contents) {
    const node::Runtime::Records records = runtime.records();
    Json pods = Json::array();
    for (const node::PodRecord& pod : records.pods) {
        pods.push_back(podToJson(pod));
        if (const shell::Sandbox* sandbox = runtime.sandboxOf(pod))
            pods.back()["inside"] = sandboxToJson(*sandbox, contents);
    }
    Json images = Json::array();
    for (const node::StoredImage& image : records.images)
        images.push_back(Json::array({image.name.str(), image.bytes, image.pulledAt.ns}));
    return {{"podCidr", records.podCidr.str()}, {"nextIp", records.nextIp},
            {"boots", records.boots},           {"nextId", records.nextId},
            {"images", std::move(images)},      {"pods", std::move(pods)}};
}

node::Runtime runtimeIn(const Json& json, std::string_view& contents) {
    node::Runtime::Records records;
    records.podCidr = json.at("podCidr").get<std::string>();
    records.nextIp = numberIn<std::uint32_t>(json.at("nextIp"));
    records.boots = numberIn<std::uint32_t>(json.at("boots"));
    records.nextId = numberIn<std::uint64_t>(json.at("nextId"), 1, INT64_MAX);
    for (const Json& image : json.at("images"))
        records.images.push_back({image.at(0).get<std::string>(),
                                  numberIn<std::int64_t>(image.at(1), 0), timeIn(image.at(2))});
    std::set<base::Text> uids;
    for (const Json& pod : json.at("pods")) {
        records.pods.push_back(podIn(pod));
        expect(uids.insert(records.pods.back().uid).second);
    }
    node::Runtime runtime(std::move(records));
    for (const Json& pod : json.at("pods"))
        if (pod.contains("inside"))
            runtime.addInside(pod.at("uid").get<std::string>(),
                              sandboxIn(pod.at("inside"), contents));
    return runtime;
}

Json importedToJson(const node::Imported& imported) {
    Json nodes = Json::array();
    for (const auto& [name, node] : imported.nodes) nodes.push_back(api::encode(*node, 0));
    Json images = Json::array();
    for (const base::Text& image : imported.images) images.push_back(image.str());
    Json importedStates = Json::array();
    for (const auto& [key, importedState] : imported.importedStates)
        importedStates.push_back(
            Json::array({key, importedStateNames.at(static_cast<std::size_t>(importedState.kind)),
                         importedState.reason.str(), importedState.message.str(),
                         importedState.exitCode, importedState.runsFor.ns}));
    return {{"atNs", imported.at.ns},
            {"nodes", std::move(nodes)},
            {"images", std::move(images)},
            {"habits", std::move(importedStates)},
            {"spare", imported.spare.value}};
}

std::shared_ptr<const node::Imported> importedIn(const Json& json) {
    auto imported = std::make_shared<node::Imported>();
    imported->at = timeIn(json.at("atNs"));
    for (const Json& each : json.at("nodes")) {
        const auto object = api::decode(each, {.expected = api::Kind::Node});
        const api::Node* like = object ? api::objectCast<api::Node>(*object) : nullptr;
        expect(like != nullptr);
        imported->nodes.emplace(like->meta.name, base::Ref<const api::Node>(like));
    }
    for (const Json& each : json.at("images")) imported->images.insert(each.get<std::string>());
    for (const Json& each : json.at("habits"))
        imported->importedStates.emplace(each.at(0).get<std::string>(), importedStateIn(each));
    imported->spare.value = numberIn<std::uint32_t>(json.at("spare"));
    return imported;
}

} // namespace maqueta::document
