#include "document/save_point/saved_runtime.h"

#include "api/codec/codec.h"
#include "node/imported.h"

#include <algorithm>
#include <array>
#include <set>

namespace maqueta::document {
namespace {

// In the order of ImportedState::Kind.
constexpr std::array<std::string_view, 5> importedStateNames{"runs", "not-started", "not-ready",
                                                             "crashes", "waits"};

void runFields(SavedIo io, node::Run& run) {
    using Reason = node::ExitReason;
    static const std::array reasons{text(Reason::Completed), text(Reason::Error),
                                    text(Reason::OomKilled), text(Reason::Unknown),
                                    text(Reason::StartError)};
    if (!io.isNotNull(run.happened())) return;
    io.field(0, run.id, 1);
    // The containers of a dump have run before the model's first moment.
    io.field(1, run.startedAt.ns, -sim::longestRun.ns);
    io.field(2, run.endsAt.ns, -sim::longestRun.ns);
    io.field(3, run.exitCode);
    io[4].named(run.reason, reasons, Reason::Completed);
    io.field(5, run.assumed);
    if (io.has(6)) io.field(6, run.read);
}

void containerNotesFields(SavedIo io, node::ContainerNotes& notes) {
    io.field("unknown", notes.unknown);
    io["messages"].field(0, notes.message);
    io["messages"].field(1, notes.lastMessage);
    io.field("messageFromLog", notes.messageFromLog);
    if (const SavedIo run = io["assumedRunNs"]; run.isNotNull(notes.assumedRun.has_value()))
        run.value(notes.assumedRun ? *notes.assumedRun : notes.assumedRun.emplace());
    io["idle"].field(0, notes.idle.cpuMilli, 0);
    io["idle"].field(1, notes.idle.memoryBytes, 0);
    notes.programs = notes.idle;
}

// Visitors and programs claim their part again when the run goes on.
void keepIdleUse(node::ContainerRecord& c) {
    const node::ContainerNotes& notes = *c.notes;
    const std::int64_t cpu =
        std::int64_t{c.cpuMilli} - c.visitsCpuMilli - notes.programs.cpuMilli + notes.idle.cpuMilli;
    c.cpuMilli = static_cast<std::int32_t>(std::clamp<std::int64_t>(cpu, 0, INT32_MAX));
    c.memoryBytes = std::max<std::int64_t>(
        c.memoryBytes - notes.programs.memoryBytes + notes.idle.memoryBytes, 0);
}

void containerRecordFields(SavedIo io, node::ContainerRecord& c) {
    keepIdleUse(c);
    io.field("name", c.name);
    io.field("image", c.image);
    io.field("attempt", c.attempt, 0);
    io.field("sandbox", c.sandboxAttempt);
    runFields(io["current"], c.current);
    runFields(io["last"], c.last);
    io.field("cpuMilli", c.cpuMilli, 0);
    io.field("memoryBytes", c.memoryBytes, 0);
    io.field("memoryLimitBytes", c.memoryLimitBytes, 0);
    if (io.has("silence", c.silence != node::Silence())) {
        const SavedIo silence = io["silence"];
        silence.field(0, c.silence.from);
        silence.field(1, c.silence.to);
        // Before programs could be slow, silence had two numbers.
        if (silence.has(2)) silence.field(2, c.silence.late.ns, 0);
    }
    if (io.has("notes", c.notes.identity())) containerNotesFields(io["notes"], c.notes.write());
}

void podRecordFields(SavedIo io, node::PodRecord& pod) {
    io.field("uid", pod.uid);
    io.field("namespace", pod.ns);
    io.field("name", pod.name);
    io.field("workload", pod.workload);
    io.field("ip", pod.ip.value);
    io.field("hostNetwork", pod.hostNetwork);
    io["sandbox"].field(0, pod.sandboxReady);
    io["sandbox"].field(1, pod.sandboxAttempt, -1);
    io["sandbox"].field(2, pod.sandboxSince);
    io.field("changedNs", pod.changedAt);
    io["containers"].list(pod.containers, containerRecordFields);
}

} // namespace

void runtimeFields(SavedIo io, node::Runtime& runtime) {
    node::Runtime::Records records = runtime.records();
    io.field("podCidr", records.podCidr);
    io.field("nextIp", records.nextIp);
    io.field("boots", records.boots);
    if (io.has("stopped", records.isStopped)) io.field("stopped", records.isStopped);
    io.field("nextId", records.nextId, 1);
    io["images"].list(records.images, [](SavedIo row, node::StoredImage& image) {
        row.field(0, image.name);
        row.field(1, image.bytes, 0);
        row.field(2, image.pulledAt);
    });
    std::set<base::Text> uids;
    std::vector<std::pair<base::Text, shell::Sandbox>> insides;
    io["pods"].list(records.pods, [&](SavedIo item, node::PodRecord& pod) {
        podRecordFields(item, pod);
        item.expect(uids.insert(pod.uid).second);
        const shell::Sandbox* sandbox = runtime.sandboxOf(pod);
        if (!item.has("inside", sandbox)) return;
        insides.emplace_back(pod.uid, sandbox ? *sandbox : shell::Sandbox());
        sandboxFields(item["inside"], insides.back().second);
    });
    if (!io.reads()) return;
    runtime = node::Runtime(std::move(records));
    for (auto& [uid, sandbox] : insides) runtime.addInside(uid, std::move(sandbox));
}

void importedFields(SavedIo io, node::Imported& imported) {
    io.field("atNs", imported.at);
    io["nodes"].entries<base::Text, api::ObjectRef>(
        imported.nodes, [&](SavedIo item, auto&, auto& object) {
            item.converted(
                object, [](const auto& one) { return api::encode(*one, 0); },
                [](const auto& json) { return api::decode(json, {.expected = api::Kind::Node}); });
            const api::Node* like = api::objectCast<api::Node>(object);
            item.expect(like != nullptr);
            imported.nodes.emplace(like->meta.name, like);
        });
    std::vector<base::Text> images(imported.images.begin(), imported.images.end());
    io["images"].list(images, [&](SavedIo item, base::Text& image) {
        item.value(image);
        imported.images.insert(image);
    });
    io["habits"].entries<std::string, node::ImportedState>(
        imported.importedStates, [&](SavedIo row, auto& key, auto& state) {
            row.field(0, key);
            row[1].named(state.kind, importedStateNames);
            row.field(2, state.reason);
            row.field(3, state.message);
            row.field(4, state.exitCode);
            row.field(5, state.runsFor);
            imported.importedStates.emplace(key, state);
        });
    io.field("spare", imported.spare.value);
}

} // namespace maqueta::document
