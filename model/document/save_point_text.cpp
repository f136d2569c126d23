#include "document/save_point_text.h"

#include "base/bytes/base64.h"
#include "document/act_fields.h"
#include "document/document.h"
#include "document/migrations.h"
#include "document/packed.h"
#include "document/save_point/saved_runtime.h"
#include "document/save_point/saved_story_fields.h"
#include "machines/etcd/snapshot_bytes.h"
#include "node/imported.h"

#include <algorithm>
#include <array>
#include <set>

namespace maqueta::document {
namespace {

using base::Json;
using cluster::SavedMachine;
using cluster::SavedState;

// Only the newest beats are saved, so that a document stays small.
constexpr std::size_t mostTold = 2500;
constexpr int fastestClock = 10'000; // percent

// In the order of BeginReason.
constexpr std::array<std::string_view, 6> reasonNames{"model",   "fingerprint", "secrets",
                                                      "setting", "import",      "preview"};

void processKindField(SavedIo io, cluster::ProcessKind& kind) {
    io.named(kind, choicesOf(kind).names, cluster::ProcessKind::Client);
}

void snapshotField(SavedIo io, cluster::ShelfSnapshot& snapshot) {
    std::string bytes = io.reads() ? "" : cluster::packSnapshot(snapshot);
    io.content(bytes);
    if (!io.reads()) return;

    upgradeSnapshot(bytes);
    auto read = cluster::unpackSnapshot(bytes, {});
    io.expect(read.ok());
    snapshot = *std::move(read);
}

// For objects that are no snapshot of a person's.
void objectsField(SavedIo io, store::Snapshot& objects) {
    cluster::ShelfSnapshot snapshot{.machine = {}, .taken = {}, .content = objects};
    snapshotField(io, snapshot);
    objects = std::move(snapshot.content);
}

// Calls fields(SavedIo, T&) if there is a value.
template <class T>
void optionalField(SavedIo io, const char* name, std::optional<T>& value, const auto& fields) {
    if (io.has(name, value.has_value())) fields(io[name], value ? *value : value.emplace());
}

void podWatchBackoffFields(SavedIo io, node::PodWatchBackoff& backoff) {
    io.field("untilNs", backoff.until.ns, -sim::longestRun.ns, 2 * sim::longestRun.ns);
    optionalField(io, "pods", backoff.pods, objectsField);
}

void arrivalsFields(SavedIo io, cluster::SavedArrivals& arrivals) {
    io["nextNs"].list(arrivals.next, [](SavedIo item, sim::Time& at) { item.value(at); });
    io["rng"].value(arrivals.rng, INT64_MIN); // It uses all 64 bits.
}

void savedMachineFields(SavedIo io, SavedMachine& m) {
    io["spec"].converted(m.spec, machineToJson,
                         [](const Json& json) { return machineFromJson(json, {}); });
    io.field("ip", m.ip.value);
    io.field("exists", m.exists);
    io.field("on", m.on);
    io.field("plugged", m.plugged);
    io.field("leaving", m.leaving);
    cluster::Clock::Course course = m.clock.course();
    const SavedIo clock = io["clock"];
    clock.field(0, course.since);
    clock.field(1, course.ahead.ns, -sim::longestRun.ns, sim::longestRun.ns);
    clock.field(2, course.percent, 1, fastestClock);
    clock.field(3, course.slewing);
    m.clock = cluster::Clock(course);
    io["stopped"].list(m.stopped, processKindField);
    if (io.has("standby", !m.standby.empty())) io["standby"].list(m.standby, processKindField);
    if (io.has("hasRules", !m.hasRules)) io.field("hasRules", m.hasRules);
    runtimeFields(io["runtime"], m.runtime);
    optionalField(io, "podWatchBackoff", m.podWatchBackoff, podWatchBackoffFields);
}

// All but its number and time. False for a kind that this version does not have.
bool beatFields(SavedIo row, cluster::Beat& b, const SavedState& state) {
    std::string name(text(b.kind));
    row.field(2, name);
    const auto kind = cluster::beatKindNamed(name);
    if (!kind) return false;
    b.kind = *kind;
    std::int64_t machine = b.machine.valid() ? std::int64_t{b.machine.value} : -1;
    row.field(3, machine, -1, std::ssize(state.machines) - 1);
    if (machine >= 0) b.machine = network::MachineId{static_cast<std::uint32_t>(machine)};
    row.field(4, b.part);
    row.field(5, b.object);
    row.field(6, b.text);
    std::vector<std::string> texts; // Names and values take turns.
    for (const cluster::BeatField& f : std::exchange(b.fields, {}))
        texts.insert(texts.end(), {f.name, f.text});
    row[7].plain(texts);
    row.expect(texts.size() % 2 == 0);
    for (std::size_t i = 0; i < texts.size(); i += 2)
        b.fields.push_back(cluster::BeatField::ofText({texts[i], texts[i + 1]}));
    int column = 8;
    for (cluster::RecordSeq* cause : {&b.because.front(), &b.because.back()}) {
        std::uint64_t back = *cause == 0 ? 0 : b.seq - *cause;
        row.field(column++, back);
        if (back != 0 && back < b.seq) *cause = b.seq - back;
    }
    // Older files do not say which action a beat follows from.
    std::uint64_t back = b.seq - b.action;
    if (row.has(column)) row.field(column, back);
    b.action = b.kind == cluster::BeatKind::Acted ? b.seq : b.seq - std::min(back, b.seq);
    return true;
}

// Numbers are written as differences to the beat before, which makes them small.
void toldFields(SavedIo io, std::vector<cluster::Beat>& told, const SavedState& state) {
    std::vector<cluster::Beat> all = std::exchange(told, {});
    cluster::RecordSeq seq = 0;
    sim::Time at;
    io.list(all, [&](SavedIo row, cluster::Beat& b) {
        std::uint64_t records = b.seq - seq;
        sim::Duration pause = b.at - at;
        row.field(0, records, 1);
        row.field(1, pause);
        b.seq = seq += records;
        b.at = at = at + pause;
        row.expect(seq < state.nextSeq && at <= state.at);
        if (beatFields(row, b, state)) told.push_back(std::move(b));
    });
}

// What World's constructor relies on.
void checkMachines(SavedIo io, const SavedState& state) {
    std::set<std::string> names;
    cluster::Topology there;
    for (const SavedMachine& m : state.machines) {
        if (!m.exists) continue;
        io.expect(names.insert(m.spec.name).second);
        there.machines.push_back(m.spec);
    }
    io.expect(there.count(cluster::Role::ControlPlane) > 0 &&
              there.count(cluster::Role::Client) > 0);
    io.expect(cluster::checkMachineCount(there).ok());
    const auto known = [&](const std::string& name) { return names.contains(name); };
    for (const cluster::Fault& f : state.faults)
        io.expect(known(f.machine) && (f.other.empty() || known(f.other)));
    for (const cluster::CutNetwork& cut : state.cuts)
        io.expect(std::all_of(cut.sideA.begin(), cut.sideA.end(), known) &&
                  std::all_of(cut.sideB.begin(), cut.sideB.end(), known));
}

constexpr auto savedActFields = []<class A>(SavedIo io, A& act) {
    cluster::Intervention any = act;
    io.converted(
        any, [](const auto& one) { return toJson(one); }, interventionFromJson);
    io.expect(std::holds_alternative<A>(any));
    act = std::get<A>(std::move(any));
};

void savedRulesFields(SavedIo io, cluster::SavedRules& rules) {
    io["machines"].list(rules.machines, [](SavedIo item, std::uint32_t& id) { item.value(id); });
    io["unheard"].plain(rules.unheard);
    objectsField(io["older"], rules.older);
}

// etcd's data comes first, then the shelf.
void storesFields(SavedIo io, SavedState& state) {
    std::vector<cluster::ShelfSnapshot>& all = state.shelf;
    if (!io.reads())
        all.insert(all.begin(), {.machine = {}, .taken = state.at, .content = state.store});
    io.list(all, [&](SavedIo item, cluster::ShelfSnapshot& snapshot) {
        snapshotField(item["bytes"], snapshot);
        if (item.reads()) snapshot.number = static_cast<std::uint32_t>(all.size() - 1);
        item.field("file", snapshot.file);
    });
    io.expect(!all.empty());
    state.store = std::move(all.front().content);
    all.erase(all.begin());
}

void savedImagesFields(SavedIo io, SavedState& state) {
    constexpr std::array<std::string_view, 4> flawNames{"none", "missing", "probes", "crashes"};
    if (io.has("publishedImages")) io["publishedImages"].plain(state.publishedImages);
    if (io.has("imagesOnNodes", !state.imagesOnNodes.empty()))
        io["imagesOnNodes"].plain(state.imagesOnNodes);
    if (io.has("ownRepositories", !state.ownRepositories.empty()))
        io["ownRepositories"].plain(state.ownRepositories);
    if (io.has("flawedImages", !state.flawedImages.empty()))
        io["flawedImages"].list(state.flawedImages, [&](SavedIo row, auto& image) {
            row.field(0, image.first);
            row[1].named(image.second, flawNames);
        });
}

void savePointFields(SavedIo io, history::SavePoint& savePoint) {
    SavedState& state = savePoint.state;
    io.field("acts", savePoint.acts, 0, INT32_MAX);
    io.field("atNs", state.at.ns, 0, sim::longestRun.ns);
    io.field("nextSeq", state.nextSeq, 1);
    io["faults"].list(state.faults, [](SavedIo item, cluster::Fault& fault) {
        cluster::InjectFault act{fault};
        savedActFields(item, act);
        fault = act.fault;
    });
    io["cuts"].list(state.cuts, savedActFields);
    if (io.has("visitors")) io["visitors"].list(state.visitors, savedActFields);
    optionalField(io, "arrivals", state.arrivals, arrivalsFields);
    if (io.has("loads")) io["loads"].list(state.loads, savedActFields);
    if (io.has("fingerprint", !state.fingerprint.empty()))
        io.field("fingerprint", state.fingerprint);
    // An id uses all 64 bits.
    io["etcdClusterIds"].list(state.etcdClusterIds,
                              [](SavedIo item, std::uint64_t& id) { item.value(id, INT64_MIN); });
    io.expect(!state.etcdClusterIds.empty());
    storesFields(io["stores"], state);
    if (io.has("alarm", state.alarm)) io.field("alarm", state.alarm);
    io["machines"].list(state.machines, savedMachineFields);
    checkMachines(io, state);
    if (io.has("volumes")) volumesFields(io["volumes"], state.volumes);
    savedImagesFields(io, state);
    if (io.has("imported", state.imported != nullptr))
        importedFields(io["imported"], detached(state.imported));
    if (io.has("rules", !state.rules.empty())) io["rules"].list(state.rules, savedRulesFields);
    toldFields(io["told"], savePoint.told, state);
    if (io.has("etcdLeader", state.etcdLeader.valid()))
        io.field("etcdLeader", state.etcdLeader.value, 0, std::ssize(state.machines) - 1);
    if (io.has("openShells", !savePoint.openShells.empty()))
        io["openShells"].list(savePoint.openShells,
                              [](SavedIo item, std::uint64_t& act) { item.value(act); });
    if (io.has("stories", savePoint.stories.has_value()))
        savedStoriesFields(io["stories"],
                           savePoint.stories ? *savePoint.stories : savePoint.stories.emplace(),
                           state);
    constexpr auto usual = history::BeginReason::OtherModel;
    if (io.has("reason", savePoint.reason != usual))
        io["reason"].named(savePoint.reason, reasonNames, usual);
}

// A save point is one line of JSON, then the stores, and then the contents of files. Those are not
// held to their packed size: a ConfigMap may repeat one letter a million times.
template <class T>
std::optional<T> readSavePoint(const std::string& text, const auto& fields) {
    const auto bytes = base::decodeBase64(text);
    const auto whole = bytes ? unpacked(*bytes, mostUnpacked) : std::nullopt;
    const std::size_t line = whole ? whole->find('\n') : std::string::npos;
    if (line == std::string::npos || line > mostJsonIn(bytes->size())) return std::nullopt;
    const auto json = base::parseJson(std::string_view(*whole).substr(0, line), {});
    if (!json) return std::nullopt;
    return readSaved<T>(*json, std::string_view(*whole).substr(line + 1), fields);
}

} // namespace

std::string textOf(const history::SavePoint& savePoint) {
    const auto newest = std::span(savePoint.told).last(std::min(savePoint.told.size(), mostTold));
    history::SavePoint copy{savePoint.acts,   savePoint.state,      {newest.begin(), newest.end()},
                            savePoint.reason, savePoint.openShells, savePoint.stories};
    Json json;
    std::string bytes;
    savePointFields({json, bytes}, copy);
    const std::string line = json.dump(-1, ' ', true, Json::error_handler_t::replace);
    return base::encodeBase64(packed(bytes.insert(0, line + "\n")));
}

std::optional<history::SavePoint> savePointIn(const std::string& text) {
    auto savePoint = readSavePoint<history::SavePoint>(text, savePointFields);
    if (savePoint) upgradeSavePoint(*savePoint);
    return savePoint;
}

std::optional<SavePointStamp> stampIn(const std::string& text) {
    return readSavePoint<SavePointStamp>(text, [](SavedIo io, SavePointStamp& stamp) {
        io.field("atNs", stamp.at.ns, 0, sim::longestRun.ns);
        io.field("fingerprint", stamp.fingerprint);
    });
}

} // namespace maqueta::document
