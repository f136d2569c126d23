#include "api/http/dates.h"

#include "api/schema/times.h"

namespace maqueta::api::http {
namespace {

using base::Json;
using schema::Field;
using schema::Leaf;

void shiftTime(Json& value, bool micro, sim::Duration by) {
    sim::Time time;
    if (!value.is_string() || !sim::parseRfc3339(value.get_ref<const std::string&>(), time)) return;
    value = micro ? schema::rfc3339Micro(time + by) : sim::rfc3339(time + by);
}

void shiftField(Json& value, const Field& field, sim::Duration by) {
    if (value.is_array() || (value.is_object() && field.shape == schema::Shape::Map)) {
        Field element = field;
        element.shape = schema::Shape::Plain;
        for (Json& each : value) shiftField(each, element, by);
    } else if (field.leaf == Leaf::Time || field.leaf == Leaf::MicroTime) {
        shiftTime(value, field.leaf == Leaf::MicroTime, by);
    } else if (field.leaf == Leaf::Struct) {
        shiftDates(value, *field.record, by);
    }
}

} // namespace

void shiftDates(Json& tree, const schema::Struct& type, sim::Duration by) {
    if (!tree.is_object() || by == sim::Duration{}) return;
    for (auto& [name, value] : tree.items())
        if (const Field* field = type.find(name)) shiftField(value, *field, by);
}

void shiftDates(Json& object, Kind kind, sim::Duration by) {
    const schema::Struct* type = schema::structOf(kind);
    shiftDates(object, type ? *type : schema::structNamed("Object"), by);
}

} // namespace maqueta::api::http
