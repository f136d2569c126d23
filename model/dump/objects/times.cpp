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

// A dump does not say when it was made. The latest thing that has happened in it comes closest.
void moveTimes(std::vector<base::Json>& dumped) {
    std::vector<DumpedTime> past, open;
    for (base::Json& object : dumped) {
        const api::Kind kind = api::findKind(api::codec::textAt(object, "apiVersion"),
                                             api::codec::textAt(object, "kind"));
        collectTimes(object["metadata"], "creationTimestamp", past);
        // A deletion may lie ahead, and so may whatever an operator writes into a status.
        collectTimes(object["metadata"], "deletionTimestamp", open);
        collectTimes(object, "status", kind == api::Kind::Other ? open : past);
        if (kind == api::Kind::Lease || kind == api::Kind::Node) collectTimes(object, "spec", past);
    }
    const std::vector<DumpedTime>& known = past.empty() ? open : past;
    if (known.empty()) return;
    const std::int64_t moment =
        sim::unixSeconds(std::ranges::max(known, {}, &DumpedTime::time).time);
    const std::int64_t shift = sim::unixSeconds({}) - moment;
    for (const auto* times : {&past, &open})
        for (const DumpedTime& each : *times) {
            const sim::Time moved = sim::fromUnixSeconds(sim::unixSeconds(each.time) + shift);
            *each.text =
                (*each.text)[19] == '.' ? api::schema::rfc3339Micro(moved) : sim::rfc3339(moved);
        }
}

} // namespace maqueta::dump
