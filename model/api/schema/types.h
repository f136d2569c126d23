// The table behind schema.h. One line a struct:
//
//     {"Name", "field type, field? type, ...", R"(defaults and checks, as rules.h describes them)"}
//
// "?" = omitempty. A type is string, bool, int32, int64, double, bytes, Quantity, Time, MicroTime,
// IntOrString, strings, any, a struct of this table, or "string:Policy" for a string type with a
// name of its own; before it stand "*" (pointer), "[]" (list) or "map:" (map with string keys).
// Behind it "@key" says that the list merges by that key, "@." that it merges as a set, "!" that
// retainKeys holds, "=" that a patch replaces the value whole. "+Other" in place of a field takes
// over all fields of another struct, which stands further up; a later field of the same name
// replaces one of them.
//
// Behind a name "#7" is the field's number in protobuf; without it the number is the one after that
// of the field before, and 0 means that it has none. "#2.7" is field 7 of a message that is field
// 2: where Go embeds a struct, JSON has its fields beside the others. The same may stand behind
// "+Other".
//
// Names are Go's. Most packages are imported as v1; of another one the name has the package before
// it ("v2.MetricSpec"). Where two groups have a struct of one name, the group stands before that of
// the rarer one ("rbac/Subject").
#pragma once

#include <span>
#include <string_view>

namespace maqueta::api::schema {

struct TypeLine {
    std::string_view name;
    std::string_view fields;
    std::string_view rules = {};
};
std::span<const TypeLine> metaTypes();
std::span<const TypeLine> podTypes();
std::span<const TypeLine> volumeTypes();
std::span<const TypeLine> kindTypes();
std::span<const TypeLine> coreTypes();
std::span<const TypeLine> storageTypes();
std::span<const TypeLine> workloadTypes();
std::span<const TypeLine> networkTypes();
std::span<const TypeLine> accessTypes();
std::span<const TypeLine> extensionTypes();
std::span<const TypeLine> questionTypes();

} // namespace maqueta::api::schema
