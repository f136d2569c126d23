#include "node/event_recorder.h"

#include "base/hash.h"

#include <algorithm>

namespace maqueta::node {
namespace {

// client-go/tools/record/events_cache.go
constexpr std::int32_t spamBurst = 25;
constexpr sim::Duration spamRefill = sim::minutes(5);

} // namespace

// Whether the object may have one more event: 25 at once, then one in five minutes.
bool EventRecorder::allowed(std::uint64_t object, sim::Time now) {
    auto& budgets = budgets_.write();
    auto at = std::find_if(budgets.begin(), budgets.end(),
                           [&](const Budget& b) { return b.object == object; });
    if (at == budgets.end()) {
        if (budgets.size() == remembered) budgets.erase(budgets.begin());
        budgets.reserve(budgets.size() + 1); // Each checkpoint keeps its list, with all spare room.
        budgets.push_back({object, spamBurst, now});
        at = budgets.end() - 1;
    }
    const std::int64_t refills = (now - at->refilledAt).ns / spamRefill.ns;
    if (refills > 0) {
        at->left = static_cast<std::int32_t>(std::min<std::int64_t>(at->left + refills, spamBurst));
        at->refilledAt = at->refilledAt + spamRefill * refills;
    }
    if (at->left == 0) return false;
    --at->left;
    return true;
}

void EventRecorder::record(const api::ObjectReference& about, std::string_view type,
                           std::string_view reason, std::string_view message, const Text& host,
                           std::uint64_t cookie, api::Client& client, api::Outbox& out) {
    static const Text agent = Text::constant("kubelet");
    const std::uint64_t object = base::hashBytes(about.uid, base::hashBytes(about.name));
    if (!allowed(object, out.now())) return;

    std::uint64_t hash = base::hashBytes(about.fieldPath, object);
    for (const std::string_view part : {type, reason, message}) hash = base::hashBytes(part, hash);
    auto& seen = seen_.write();
    auto at = std::find_if(seen.begin(), seen.end(), [&](const Seen& s) { return s.hash == hash; });
    if (at == seen.end()) {
        // The pods of a node say the same things, so their events share the text.
        const auto same = std::find_if(seen.begin(), seen.end(),
                                       [&](const Seen& s) { return s.message == message; });
        Text text = same != seen.end() ? same->message : Text(message);
        if (seen.size() == remembered) seen.erase(seen.begin());
        seen.reserve(seen.size() + 1);
        seen.push_back({hash, 0, out.now(), std::move(text), names_.next(about.name, out.now())});
        at = seen.end() - 1;
    }
    ++at->count;

    const base::Ref<api::Event> event(new api::Event);
    event->meta.name = at->name;
    event->meta.ns = about.ns.empty() ? Text("default") : about.ns;
    event->involvedObject = about;
    event->reason = api::eventWord(reason);
    event->message = at->message;
    event->type = api::eventWord(type);
    event->component = agent;
    event->host = host;
    event->count = at->count;
    event->firstTimestamp = at->first;
    event->lastTimestamp = out.now();

    const base::Ref<api::Request> request =
        api::newRequest(at->count == 1 ? api::Verb::Create : api::Verb::Update, api::Kind::Event,
                        event->meta.ns, event->meta.name, agent);
    request->body = event;
    client.call(request, cookie, out);
}

} // namespace maqueta::node
