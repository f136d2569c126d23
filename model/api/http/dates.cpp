#include "api/http/dates.h"

#include "api/schema/times.h"

#include <algorithm>
#include <cstdlib>
#include <functional>

namespace maqueta::api::http {
namespace {

using base::Json;
using schema::Field;
using schema::Leaf;
using DateShift = std::function<sim::Time(sim::Time)>;

void shiftField(Json& value, const Field& field, const DateShift& shift) {
    if (value.is_array() || (value.is_object() && field.shape == schema::Shape::Map)) {
        Field element = field;
        element.shape = schema::Shape::Plain;
        for (Json& each : value) shiftField(each, element, shift);
    } else if (field.leaf == Leaf::Time || field.leaf == Leaf::MicroTime) {
        sim::Time time;
        if (!value.is_string() || !sim::parseRfc3339(value.get_ref<const std::string&>(), time))
            return;
        if (const sim::Time moved = shift(time); moved != time)
            value = field.leaf == Leaf::Time ? sim::rfc3339(moved) : schema::rfc3339Micro(moved);
    } else if (field.leaf == Leaf::Struct && value.is_object()) {
        for (auto& [name, member] : value.items())
            if (const Field* inner = field.record->find(name)) shiftField(member, *inner, shift);
    }
}

void shiftDates(Json& object, Kind kind, const DateShift& date, const DateShift& age) {
    if (!object.is_object()) return;
    const schema::Struct* known = schema::structOf(kind);
    const schema::Struct& type = known ? *known : schema::structNamed("Object");
    for (auto& [name, value] : object.items())
        if (const Field* field = type.find(name))
            shiftField(value, *field, kind == Kind::Event && name != "metadata" ? age : date);
}

} // namespace

void ClientsClock::follow(sim::Time now, std::int64_t clientsNow) {
    if (seen_ && *seen_ == now) return; // While the cluster's clock stands, no Event gets older.
    const sim::Duration distance = sim::seconds(clientsNow - sim::unixSeconds(now));
    if (!seen_ || now < *seen_) spans_ = {Span{.after = {}, .earliest = {}, .ahead = distance}};
    // The clocks tick at different moments, so their distance goes up and down by a second.
    else if (std::abs((distance - ahead()).wholeSeconds()) > 1)
        spans_.push_back({.after = *seen_, .earliest = toClients(*seen_), .ahead = distance});
    seen_ = now;
}

sim::Time ClientsClock::toClients(sim::Time time) const {
    const auto next = std::partition_point(spans_.begin() + 1, spans_.end(),
                                           [&](const Span& span) { return span.after < time; });
    const Span& span = *std::prev(next);
    return next == spans_.begin() + 1 ? time + span.ahead
                                      : std::max(time + span.ahead, span.earliest);
}

sim::Time ClientsClock::toCluster(sim::Time time) const {
    const auto next = std::partition_point(spans_.begin() + 1, spans_.end(),
                                           [&](const Span& span) { return span.earliest < time; });
    const Span& span = *std::prev(next);
    const sim::Time moved = time - span.ahead;
    return next == spans_.begin() + 1 ? moved : std::max(moved, span.after);
}

void datesToClients(Json& object, Kind kind, const ClientsClock& clock, ShownDates* noted) {
    const auto show = [&](sim::Time time, bool isAge) {
        const sim::Time shown = clock.shown(time, isAge);
        if (noted) noted->push_back({time, shown, isAge});
        return shown;
    };
    shiftDates(
        object, kind, [&](sim::Time time) { return show(time, false); },
        [&](sim::Time time) { return show(time, true); });
}

void datesToCluster(Json& object, Kind kind, const ClientsClock& clock) {
    shiftDates(
        object, kind, [&](sim::Time time) { return clock.toCluster(time); },
        [&](sim::Time time) { return time - clock.ahead(); });
}

} // namespace maqueta::api::http
