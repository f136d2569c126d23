#include "document/save_point_text.h"

#include "base/base64.h"
#include "cluster/etcd/snapshot_bytes.h"
#include "document/document.h"
#include "document/packed.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

namespace maqueta::document {
namespace {

using base::Json;
using cluster::SavedMachine;
using cluster::SavedState;

// Only the newest beats are saved, so that a document stays small.
constexpr std::size_t mostTold = 2500;
constexpr int fastestClock = 10'000; // percent

// Thrown for damaged save points. It says no more, because nobody could mend one by hand.
struct Damaged {};
void expect(bool holds) {
    if (!holds) throw Damaged();
}

template <class T>
T numberIn(const Json& json, std::int64_t least = std::numeric_limits<T>::min(),
           std::int64_t most = std::numeric_limits<T>::max()) {
    expect(json.is_number_integer());
    const auto n = json.get<std::int64_t>();
    expect(n >= least && n <= most);
    return static_cast<T>(n);
}
sim::Time timeIn(const Json& json) {
    return sim::Time{numberIn<std::int64_t>(json, 0)};
}

// --- containers

constexpr std::array exitReasons{node::ExitReason::Completed, node::ExitReason::Error,
                                 node::ExitReason::OomKilled, node::ExitReason::Unknown};

Json runToJson(const node::Run& run) {
    if (!run.happened()) return nullptr;
    return Json::array(
        {run.id, run.startedAt.ns, run.endsAt.ns, run.exitCode, text(run.reason), run.assumed});
}

node::Run runIn(const Json& json) {
    node::Run run;
    if (json.is_null()) return run;
    run.id = numberIn<std::uint64_t>(json.at(0), 1, INT64_MAX);
    run.startedAt = timeIn(json.at(1));
    run.endsAt = timeIn(json.at(2));
    run.exitCode = numberIn<std::int32_t>(json.at(3));
    for (const node::ExitReason reason : exitReasons)
        if (text(reason) == json.at(4).get<std::string>()) run.reason = reason;
    run.assumed = json.at(5).get<bool>();
    return run;
}

Json containerToJson(const node::ContainerRecord& c) {
    Json json{{"name", c.name.str()},
              {"image", c.image.str()},
              {"attempt", c.attempt},
              {"sandbox", c.sandboxAttempt},
              {"current", runToJson(c.current)},
              {"last", runToJson(c.last)},
              {"cpuMilli", c.cpuMilli},
              {"memoryBytes", c.memoryBytes},
              {"memoryLimitBytes", c.memoryLimitBytes}};
    if (c.silence != node::Silence())
        json["silence"] = Json::array({c.silence.from.ns, c.silence.to.ns, c.silence.late.ns});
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

Json runtimeToJson(const node::Runtime& runtime) {
    const node::Runtime::Records records = runtime.records();
    Json pods = Json::array();
    for (const node::PodRecord& pod : records.pods) pods.push_back(podToJson(pod));
    Json images = Json::array();
    for (const node::StoredImage& image : records.images)
        images.push_back(Json::array({image.name.str(), image.bytes, image.pulledAt.ns}));
    return {{"podCidr", records.podCidr.str()}, {"nextIp", records.nextIp},
            {"boots", records.boots},           {"nextId", records.nextId},
            {"images", std::move(images)},      {"pods", std::move(pods)}};
}

node::Runtime runtimeIn(const Json& json) {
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
    return node::Runtime(std::move(records));
}

// --- machines

Json savedToJson(const SavedMachine& m) {
    const cluster::Clock::Course& clock = m.clock.course();
    Json stopped = Json::array();
    for (const cluster::ProcessKind kind : m.stopped) stopped.push_back(text(kind));
    return {{"spec", machineToJson(m.spec)},
            {"ip", m.ip.value},
            {"exists", m.exists},
            {"on", m.on},
            {"plugged", m.plugged},
            {"leaving", m.leaving},
            {"clock", Json::array({clock.since.ns, clock.ahead.ns, clock.percent, clock.slewing})},
            {"stopped", std::move(stopped)},
            {"runtime", runtimeToJson(m.runtime)}};
}

cluster::ProcessKind processNamed(const std::string& name) {
    using cluster::ProcessKind;
    for (const ProcessKind kind :
         {ProcessKind::Etcd, ProcessKind::ApiServer, ProcessKind::Scheduler,
          ProcessKind::ControllerManager, ProcessKind::Kubelet, ProcessKind::LoadBalancer})
        if (text(kind) == name) return kind;
    return ProcessKind::Client;
}

SavedMachine machineIn(const Json& json) {
    SavedMachine m;
    auto spec = machineFromJson(json.at("spec"), {});
    expect(spec.ok());
    m.spec = *std::move(spec);
    m.ip.value = numberIn<std::uint32_t>(json.at("ip"));
    m.exists = json.at("exists").get<bool>();
    m.on = json.at("on").get<bool>();
    m.plugged = json.at("plugged").get<bool>();
    m.leaving = json.at("leaving").get<bool>();
    const Json& clock = json.at("clock");
    m.clock = cluster::Clock({.since = timeIn(clock.at(0)),
                              .ahead = sim::Duration{numberIn<std::int64_t>(
                                  clock.at(1), -sim::longestRun.ns, sim::longestRun.ns)},
                              .percent = numberIn<int>(clock.at(2), 1, fastestClock),
                              .slewing = clock.at(3).get<bool>()});
    for (const Json& name : json.at("stopped"))
        m.stopped.push_back(processNamed(name.get<std::string>()));
    m.runtime = runtimeIn(json.at("runtime"));
    return m;
}

// --- beats: numbers are written as differences to the beat before, which makes them small

Json beatsToJson(const std::vector<cluster::Beat>& beats) {
    Json out = Json::array();
    cluster::Beat before;
    const std::size_t first = beats.size() > mostTold ? beats.size() - mostTold : 0;
    for (std::size_t i = first; i < beats.size(); ++i) {
        const cluster::Beat& b = beats[i];
        Json fields = Json::array();
        for (const cluster::BeatField& f : b.fields) {
            fields.push_back(f.name);
            fields.push_back(f.text);
        }
        const auto back = [&](cluster::RecordSeq seq) { return seq == 0 ? 0 : b.seq - seq; };
        out.push_back(
            Json::array({b.seq - before.seq, b.at.ns - before.at.ns, text(b.kind),
                         b.machine.valid() ? std::int64_t{b.machine.value} : -1, b.part, b.object,
                         b.text, std::move(fields), back(b.because[0]), back(b.because[1])}));
        before.seq = b.seq;
        before.at = b.at;
    }
    return out;
}

std::vector<cluster::Beat> beatsIn(const Json& json, const SavedState& state) {
    std::vector<cluster::Beat> out;
    cluster::RecordSeq seq = 0;
    sim::Time at;
    for (const Json& one : json) {
        cluster::Beat b;
        seq += numberIn<std::uint64_t>(one.at(0), 1, INT64_MAX);
        at.ns += numberIn<std::int64_t>(one.at(1), 0, sim::longestRun.ns);
        expect(seq < state.nextSeq && at <= state.at);
        // A beat of a kind that this version does not have is left out.
        const auto kind = cluster::beatKindNamed(one.at(2).get<std::string>());
        if (!kind) continue;
        b.seq = seq;
        b.at = at;
        b.kind = *kind;
        const auto machine = numberIn<std::int64_t>(
            one.at(3), -1, static_cast<std::int64_t>(state.machines.size()) - 1);
        if (machine >= 0) b.machine = network::MachineId{static_cast<std::uint32_t>(machine)};
        b.part = one.at(4).get<std::string>();
        b.object = one.at(5).get<std::string>();
        b.text = one.at(6).get<std::string>();
        const Json& fields = one.at(7);
        expect(fields.size() % 2 == 0);
        for (std::size_t i = 0; i < fields.size(); i += 2)
            b.fields.push_back(cluster::BeatField::ofText(
                {fields.at(i).get<std::string>(), fields.at(i + 1).get<std::string>()}));
        for (std::size_t i = 0; i < b.because.size(); ++i) {
            const auto back = numberIn<std::uint64_t>(one.at(8 + i), 0, INT64_MAX);
            if (back != 0 && back < seq) b.because[i] = seq - back;
        }
        out.push_back(std::move(b));
    }
    return out;
}

// --- the whole

// What World's constructor relies on.
void checkMachines(const SavedState& state) {
    std::set<std::string> names;
    cluster::Topology there;
    for (const SavedMachine& m : state.machines) {
        if (!m.exists) continue;
        expect(names.insert(m.spec.name).second);
        there.machines.push_back(m.spec);
    }
    expect(there.count(cluster::Role::ControlPlane) > 0 && there.count(cluster::Role::Client) > 0);
    const auto known = [&](const std::string& name) { return names.contains(name); };
    for (const cluster::Fault& f : state.faults)
        expect(known(f.machine) && (f.other.empty() || known(f.other)));
    for (const cluster::CutNetwork& cut : state.cuts)
        expect(std::all_of(cut.sideA.begin(), cut.sideA.end(), known) &&
               std::all_of(cut.sideB.begin(), cut.sideB.end(), known));
}

template <class A>
A actIn(const Json& json) {
    auto act = interventionFromJson(json);
    expect(act.ok() && std::holds_alternative<A>(*act));
    return std::get<A>(*std::move(act));
}

SavedState stateIn(const Json& json, std::string_view stores) {
    SavedState state;
    state.at = sim::Time{numberIn<std::int64_t>(json.at("atNs"), 0, sim::longestRun.ns)};
    state.nextSeq = numberIn<std::uint64_t>(json.at("nextSeq"), 1, INT64_MAX);
    for (const Json& m : json.at("machines")) state.machines.push_back(machineIn(m));
    for (const Json& f : json.at("faults"))
        state.faults.push_back(actIn<cluster::InjectFault>(f).fault);
    for (const Json& cut : json.at("cuts")) state.cuts.push_back(actIn<cluster::CutNetwork>(cut));
    if (json.contains("visitors"))
        for (const Json& visitors : json.at("visitors"))
            state.visitors.push_back(actIn<cluster::SetVisitors>(visitors));
    if (json.contains("loads"))
        for (const Json& load : json.at("loads"))
            state.loads.push_back(actIn<cluster::SetUsage>(load));
    state.fingerprint = json.value("fingerprint", "");
    checkMachines(state);
    for (const Json& id : json.at("etcdClusterIds")) {
        expect(id.is_number_unsigned() || id.is_number_integer());
        state.etcdClusterIds.push_back(id.get<std::uint64_t>());
    }
    expect(!state.etcdClusterIds.empty());
    for (const Json& one : json.at("stores")) {
        const auto size = numberIn<std::size_t>(one.at("bytes"), 0, INT64_MAX);
        expect(size <= stores.size());
        auto snapshot = cluster::unpackSnapshot(stores.substr(0, size), {});
        expect(snapshot.ok());
        stores.remove_prefix(size);
        snapshot->number = static_cast<std::uint32_t>(state.shelf.size());
        snapshot->file = one.at("file").get<std::string>();
        state.shelf.push_back(*std::move(snapshot));
    }
    expect(!state.shelf.empty());
    state.store = std::move(state.shelf.front().content);
    state.shelf.erase(state.shelf.begin());
    return state;
}

// In the order of BeginReason.
constexpr std::array<std::string_view, 4> reasonNames{"model", "fingerprint", "secrets", "setting"};

history::BeginReason reasonNamed(const std::string& name) {
    const auto* found = std::find(reasonNames.begin(), reasonNames.end(), name);
    return found == reasonNames.end()
               ? history::BeginReason::OtherModel
               : static_cast<history::BeginReason>(found - reasonNames.begin());
}

// A save point is one line of JSON, and then the stores. Those are not held to their packed size:
// a ConfigMap may repeat one letter a million times.
template <class Read>
auto readSavePoint(const std::string& text, Read read)
    -> std::optional<decltype(read(Json(), std::string_view()))> {
    try {
        const auto bytes = base::decodeBase64(text);
        const auto whole = bytes ? unpacked(*bytes, mostUnpacked) : std::nullopt;
        const std::size_t line = whole ? whole->find('\n') : std::string::npos;
        if (line == std::string::npos || line > mostJsonIn(bytes->size())) return std::nullopt;
        const auto json = base::parseJson(std::string_view(*whole).substr(0, line), {});
        if (!json) return std::nullopt;
        return read(*json, std::string_view(*whole).substr(line + 1));
    } catch (const Json::exception&) { // something is missing, or of another type
        return std::nullopt;
    } catch (const Damaged&) {
        return std::nullopt;
    } catch (const std::bad_alloc&) {
        return std::nullopt;
    }
}

} // namespace

std::string textOf(const history::SavePoint& savePoint) {
    const SavedState& state = savePoint.state;
    Json machines = Json::array();
    for (const SavedMachine& m : state.machines) machines.push_back(savedToJson(m));
    Json faults = Json::array();
    for (const cluster::Fault& f : state.faults)
        faults.push_back(toJson(cluster::Intervention(cluster::InjectFault{f})));
    Json cuts = Json::array();
    for (const cluster::CutNetwork& cut : state.cuts)
        cuts.push_back(toJson(cluster::Intervention(cut)));
    // etcd's data comes first, then the shelf.
    Json stores = Json::array();
    std::string bytes;
    const auto add = [&](const cluster::ShelfSnapshot& snapshot) {
        const std::string one = cluster::packSnapshot(snapshot);
        stores.push_back({{"bytes", one.size()}, {"file", snapshot.file}});
        bytes += one;
    };
    add({.machine = {}, .taken = state.at, .content = state.store});
    for (const cluster::ShelfSnapshot& snapshot : state.shelf) add(snapshot);
    Json visitors = Json::array();
    for (const cluster::SetVisitors& each : state.visitors)
        visitors.push_back(toJson(cluster::Intervention(each)));
    Json loads = Json::array();
    for (const cluster::SetUsage& load : state.loads)
        loads.push_back(toJson(cluster::Intervention(load)));
    Json json = {{"atNs", state.at.ns},
                 {"nextSeq", state.nextSeq},
                 {"acts", savePoint.acts},
                 {"machines", std::move(machines)},
                 {"faults", std::move(faults)},
                 {"cuts", std::move(cuts)},
                 {"loads", std::move(loads)},
                 {"visitors", std::move(visitors)},
                 {"etcdClusterIds", state.etcdClusterIds},
                 {"stores", std::move(stores)},
                 {"told", beatsToJson(savePoint.told)}};
    if (!state.fingerprint.empty()) json["fingerprint"] = state.fingerprint;
    if (savePoint.reason != history::BeginReason::OtherModel)
        json["reason"] = reasonNames.at(static_cast<std::size_t>(savePoint.reason));
    const std::string line = json.dump(-1, ' ', true, Json::error_handler_t::replace);
    return base::encodeBase64(packed(line + "\n" + bytes));
}

std::optional<history::SavePoint> savePointIn(const std::string& text) {
    return readSavePoint(text, [](const Json& json, std::string_view stores) {
        history::SavePoint out;
        out.acts = numberIn<std::size_t>(json.at("acts"), 0, INT32_MAX);
        out.state = stateIn(json, stores);
        out.told = beatsIn(json.at("told"), out.state);
        out.reason = reasonNamed(json.value("reason", ""));
        return out;
    });
}

std::optional<SavePointStamp> stampIn(const std::string& text) {
    return readSavePoint(text, [](const Json& json, std::string_view) {
        return SavePointStamp{
            sim::Time{numberIn<std::int64_t>(json.at("atNs"), 0, sim::longestRun.ns)},
            json.at("fingerprint").get<std::string>()};
    });
}

} // namespace maqueta::document
