#include "document/save_point_text.h"

#include "base/bytes/base64.h"
#include "cluster/etcd/snapshot_bytes.h"
#include "document/document.h"
#include "document/packed.h"
#include "document/saved_runtime.h"
#include "document/saved_values.h"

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

// --- machines

Json savedToJson(const SavedMachine& m, std::string& contents) {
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
            {"runtime", runtimeToJson(m.runtime, contents)}};
}

cluster::ProcessKind processNamed(const std::string& name) {
    using cluster::ProcessKind;
    for (const ProcessKind kind :
         {ProcessKind::Etcd, ProcessKind::ApiServer, ProcessKind::Scheduler,
          ProcessKind::ControllerManager, ProcessKind::Kubelet, ProcessKind::LoadBalancer})
        if (text(kind) == name) return kind;
    return ProcessKind::Client;
}

SavedMachine machineIn(const Json& json, std::string_view& contents) {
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
    m.runtime = runtimeIn(json.at("runtime"), contents);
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
    for (const Json& m : json.at("machines")) state.machines.push_back(machineIn(m, stores));
    checkMachines(state);
    if (json.contains("volumes")) state.volumes = volumesIn(json.at("volumes"), stores);
    state.publishedImages = json.value("publishedImages", std::vector<std::string>());
    if (json.contains("imported")) state.imported = importedIn(json.at("imported"));
    return state;
}

// In the order of BeginReason.
constexpr std::array<std::string_view, 5> reasonNames{"model", "fingerprint", "secrets", "setting",
                                                      "import"};

history::BeginReason reasonNamed(const std::string& name) {
    const auto* found = std::find(reasonNames.begin(), reasonNames.end(), name);
    return found == reasonNames.end()
               ? history::BeginReason::OtherModel
               : static_cast<history::BeginReason>(found - reasonNames.begin());
}

// A save point is one line of JSON, then the stores, and then the contents of files. Those are not
// held to their packed size: a ConfigMap may repeat one letter a million times.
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
    Json machines = Json::array();
    for (const SavedMachine& m : state.machines) machines.push_back(savedToJson(m, bytes));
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
    json["volumes"] = volumesToJson(state.volumes, {}, bytes);
    json["publishedImages"] = state.publishedImages;
    if (state.imported) json["imported"] = importedToJson(*state.imported);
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
