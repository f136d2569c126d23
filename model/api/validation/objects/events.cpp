// Validation of Events (pkg/apis/core/validation/events.go). An error names a field as the core
// group does, whichever group the client used.
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation {
namespace objects {
namespace {

void checkEventText(const Field& text, std::size_t most) {
    if (text.text().size() > most)
        text.invalidAs("\"\"", "can have at most " + std::to_string(most) + " characters");
}

void checkEventSeries(const Field& series) {
    if (!series) return;
    if (series["count"].number() < 2) series["count"].invalidAs("\"\"", "should be at least 2");
    series["lastObservedTime"].need();
}

void checkEventStays(const Field& now, const Field& old) {
    Checks& checks = now.checks();
    const auto keepsTime = [&](const char* field) {
        if (now[field] != old[field])
            checks.immutable(field,
                             goTime(now[field] ? now[field].text() : "0001-01-01T00:00:00Z"));
    };
    if (now["series"] != old["series"]) checkEventSeries(now["series"]);
    now["involvedObject"].keeps(old["involvedObject"], "core.ObjectReference");
    now["reason"].keeps(old["reason"]);
    now["message"].keeps(old["message"]);
    now["source"].keeps(old["source"], "core.EventSource");
    keepsTime("firstTimestamp");
    keepsTime("lastTimestamp");
    if (now["count"].number() != old["count"].number())
        checks.immutable("count", std::to_string(now["count"].number()));
    now["reason"].keeps(old["reason"]);
    now["type"].keeps(old["type"]);
    keepsTime("eventTime");
    now["action"].keeps(old["action"]);
    now["related"].keepsPointer(old["related"], "core.ObjectReference");
    now["reportingComponent"].keeps(old["reportingComponent"]);
    now["reportingInstance"].keeps(old["reportingInstance"]);
}

} // namespace

void event(const Field& object) {
    const Field own = object["metadata"]["namespace"];
    const Field about = object["involvedObject"]["namespace"];
    const bool timed = !object["eventTime"].empty();
    const bool fits = about.empty() ? own.is("default") || (timed && own.is("kube-system"))
                                    : timed || own.is(about.text());
    if (!fits) about.invalid("does not match event.namespace");
    if (!timed) return;
    object.check("Event", "timed");
    for (const char* field : {"reportingInstance", "action", "reason"})
        if (object[field].need()) checkEventText(object[field], 128);
    checkEventText(object["message"], 1024);
}

void newStrictEvent(const Field& object) {
    checkEventSeries(object["series"]);
    object["eventTime"].need();
    if (!object["type"].isOneOf({"Normal", "Warning"}))
        object["type"].invalidAs("\"\"", "has invalid value: " + object["type"].text());
    for (const char* field : {"firstTimestamp", "lastTimestamp", "count", "source"})
        if (object[field]) object[field].invalidAs("\"\"", "needs to be unset");
}

} // namespace objects

void checkStrictEventUpdate(Checks& checks, const ObjectUpdate& update) {
    checkOwnMetaUpdate(checks, Kind::ConfigMap, update.before.meta, update.now.meta);
    objects::checkEventStays({checks, update.tree}, {checks, update.treeBefore});
}

} // namespace maqueta::api::validation
