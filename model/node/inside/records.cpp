// The runtime keeps its records and the sandboxes of its pods in step.
#include "base/utf8.h"
#include "node/inside/volume_names.h"
#include "node/pod/words.h"
#include "node/runtime.h"

#include <algorithm>

namespace maqueta::node {
namespace {

constexpr std::int32_t startErrorExitCode = 128;

std::string lastBytes(const std::string& text, std::size_t most) {
    return text.substr(text.size() - std::min(text.size(), most));
}

// The limits are those of pkg/kubelet/container/runtime.go.
std::string terminationMessage(const shell::Sandbox& sandbox, const Text& container, bool orLog) {
    constexpr std::size_t mostOfFile = 4096, mostOfLog = 2048;
    const shell::Tree* files = sandbox.volumes().find(kubeletVolume);
    const shell::File* file = files ? files->find(messagePathOf(container)) : nullptr;
    if (file && file->content.size() > 0) return lastBytes(file->content.read(), mostOfFile);
    const shell::Session* own = sandbox.session(container);
    return orLog && own ? lastBytes(own->output.text(), mostOfLog) : std::string();
}

} // namespace

std::int32_t Runtime::addInside(std::string_view uid, shell::Sandbox sandbox) {
    std::vector<Inside>& all = insides_.write();
    auto place = std::ranges::find(all, Text(), &Inside::uid);
    if (place == all.end()) place = all.emplace(all.end());
    PodRecord& pod = *edit(uid);
    place->uid = pod.uid;
    place->sandbox = std::move(sandbox);
    pod.inside = static_cast<std::int32_t>(place - all.begin());
    return pod.inside;
}

void Runtime::failStart(std::string_view uid, std::string_view container, std::string_view why,
                        sim::Time now) {
    if (crash(uid, container, startErrorExitCode, ExitReason::StartError, now))
        editNotes(uid, container).message = why;
}

void Runtime::planKill(std::string_view uid, std::string_view container, const shell::Host& host) {
    const PodRecord& pod = *find(uid);
    const sim::Time end = pod.find(container)->current.endsAt;
    if (pod.inside >= 0 && end < sim::Time::never())
        editInside(pod.inside).sandbox.killAt(container, host.now + (end - host.date));
}

bool Runtime::take(std::string_view uid, const shell::Effect& effect, const shell::Host& host) {
    using namespace shell::effect;
    if (const auto* exited = std::get_if<Exited>(&effect)) return takeExit(uid, *exited, host.date);
    if (const auto* assumed = std::get_if<Assumed>(&effect))
        return takeAssumed(uid, *assumed, host);
    if (const auto* used = std::get_if<Used>(&effect)) return takeUse(uid, *used, host.date);
    return true;
}

bool Runtime::takeExit(std::string_view uid, const shell::effect::Exited& exited, sim::Time now) {
    const ExitReason reason = exited.outOfMemory   ? ExitReason::OomKilled
                              : exited.status == 0 ? ExitReason::Completed
                                                   : ExitReason::Error;
    if (!crash(uid, exited.container, exited.status, reason, now)) return false;
    PodRecord& pod = *edit(uid);
    ContainerRecord& record = *pod.find(exited.container);
    const std::string message = terminationMessage(
        *sandboxOf(pod), exited.container, exited.status != 0 && record.notes->messageFromLog);
    if (!message.empty()) record.notes.write().message = base::validUtf8(message);
    return true;
}

bool Runtime::takeAssumed(std::string_view uid, const shell::effect::Assumed& assumed,
                          const shell::Host& host) {
    ContainerRecord* record = editRunning(uid, assumed.container, host.date);
    if (!record) return false;
    Run& run = record->current;
    run.read = false;
    record->notes.write().unknown = base::validUtf8(assumed.what);
    if (const auto length = record->notes->assumedRun; length && host.date + *length < run.endsAt) {
        run = {.id = run.id,
               .startedAt = run.startedAt,
               .endsAt = host.date + *length,
               .assumed = true};
        planKill(uid, assumed.container, host);
    }
    return true;
}

} // namespace maqueta::node
