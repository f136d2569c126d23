#include "api/schema/times.h"
#include "api/codec/parts.h"
#include "dump/objects/steps.h"

namespace maqueta::dump {
namespace {

struct DumpedTime {
    std::string* text;
    sim::Time time;
};

void collectTimes(base::Json& json, std::vector<DumpedTime>& times) {
    if (json.is_structured())
        for (base::Json& part : json) collectTimes(part, times);
    if (!json.is_string()) return;
    auto& text = json.get_ref<std::string&>();
    if (sim::Time time; text.size() >= 20 && text[10] == 'T' && sim::parseRfc3339(text, time))
        times.push_back({&text, time});
}

void collectTimes(base::Json& json, const char* field, std::vector<DumpedTime>& times) {
    if (const auto found = json.find(field); found != json.end()) collectTimes(*found, times);
}

} // namespace

// A dump does not say when it was made. The latest thing that its nodes, pods and Leases report
// comes closest: they change all the time, and nobody pastes them in from elsewhere.
void moveTimes(std::vector<base::Json>& dumped) {
    using api::Kind;
    std::vector<DumpedTime> telling, past, open;
    for (base::Json& object : dumped) {
        const Kind kind = api::findKind(api::codec::textAt(object, "apiVersion"),
                                        api::codec::textAt(object, "kind"));
        const bool beats = kind == Kind::Lease || kind == Kind::Node;
        std::vector<DumpedTime>& own = beats || kind == Kind::Pod ? telling : past;
        collectTimes(object["metadata"], "creationTimestamp", own);
        // A deletion may lie ahead, and so may whatever an operator writes into a status.
        collectTimes(object["metadata"], "deletionTimestamp", open);
        collectTimes(object, "status", kind == Kind::Other ? open : own);
        if (beats) collectTimes(object, "spec", own);
    }
    const std::vector<DumpedTime>& known = !telling.empty() ? telling : !past.empty() ? past : open;
    if (known.empty()) return;
    const std::int64_t moment =
        sim::unixSeconds(std::ranges::max(known, {}, &DumpedTime::time).time);
    const std::int64_t shift = sim::unixSeconds({}) - moment;
    for (const auto* times : {&telling, &past, &open})
        for (const DumpedTime& each : *times) {
            sim::Time moved = sim::fromUnixSeconds(sim::unixSeconds(each.time) + shift);
            if (times == &past) moved = std::min(moved, sim::Time());
            *each.text =
                (*each.text)[19] == '.' ? api::schema::rfc3339Micro(moved) : sim::rfc3339(moved);
        }
}

} // namespace maqueta::dump
