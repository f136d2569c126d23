// The tables behind schema.h. fields.txt, which a script writes, and other_fields.txt have a
// paragraph for each struct:
//
//     Name: field type, field? type, ...
//
// "?" = omitempty. A type is string, bool, int32, int64, double, bytes, Quantity, Time, MicroTime,
// IntOrString, strings, any, a struct of these files, or "string:Policy" for a string type with a
// name of its own; before it stand "*" (pointer), "[]" (list) or "map:" (map with string keys).
// Behind it "@key" says that the list merges by that key, "@." that it merges as a set, "!" that
// retainKeys holds, "=" that a patch replaces the value whole. "+Other" in place of a field takes
// over all fields of another struct, which stands further up. Last, "^1.34" marks a field
// that earlier releases do not know.
//
// Behind a name "#7" is the field's number in protobuf; without it the number is the one after that
// of the field before, and 0 means that it has none. "#2.7" is field 7 of a message that is field
// 2: where Go embeds a struct, JSON has its fields beside the others. The same may stand behind
// "+Other".
//
// Names are Go's. Most packages are imported as v1; of another one the name has the package before
// it ("v2.MetricSpec"). Where two groups have a struct of one name, the group stands before that of
// the rarer one ("flowcontrol/Subject").
#pragma once

#include <span>
#include <string_view>

namespace maqueta::api::schema {

// The defaults, feature gates and checks of a struct, as rules.h describes them.
struct RulesOfStruct {
    std::string_view name;
    std::string_view rules;
};
std::span<const RulesOfStruct> metaRules();
std::span<const RulesOfStruct> podRules();
std::span<const RulesOfStruct> volumeRules();
std::span<const RulesOfStruct> kindRules();
std::span<const RulesOfStruct> coreRules();
std::span<const RulesOfStruct> storageRules();
std::span<const RulesOfStruct> workloadRules();
std::span<const RulesOfStruct> networkRules();
std::span<const RulesOfStruct> accessRules();
std::span<const RulesOfStruct> extensionRules();

} // namespace maqueta::api::schema
