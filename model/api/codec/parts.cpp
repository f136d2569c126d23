#include "api/codec/parts.h"

#include "api/codec/typed.h"

#include <algorithm>

namespace maqueta::api::codec {

const Json& valueOf(const base::JsonRef& shared) {
    static const Json nothing;
    return shared ? shared->value : nothing;
}

const Json& at(const Json& tree, std::string_view field) {
    static const Json nothing;
    if (!tree.is_object()) return nothing;
    const auto found = tree.find(field);
    return found == tree.end() ? nothing : *found;
}

Text textAt(const Json& tree, std::string_view field) {
    const Json& value = at(tree, field);
    return value.is_string() ? Text(value.get_ref<const std::string&>()) : Text();
}

std::int64_t numberAt(const Json& tree, std::string_view field, std::int64_t absent) {
    const Json& value = at(tree, field);
    return value.is_number_integer() ? value.get<std::int64_t>() : absent;
}

std::int32_t int32At(const Json& tree, std::string_view field, std::int32_t absent) {
    return static_cast<std::int32_t>(numberAt(tree, field, absent));
}

bool flagAt(const Json& tree, std::string_view field) {
    const Json& value = at(tree, field);
    return value.is_boolean() && value.get<bool>();
}

std::optional<sim::Time> timeAt(const Json& tree, std::string_view field) {
    std::optional<sim::Time> time;
    readInto(at(tree, field), time);
    return time;
}

std::vector<Text> textsAt(const Json& tree, std::string_view field) {
    std::vector<Text> texts;
    readInto(at(tree, field), texts);
    return texts;
}

StringMap stringMapAt(const Json& tree, std::string_view field) {
    StringMap map;
    readInto(at(tree, field), map);
    return map;
}

LabelSelector selectorAt(const Json& tree, std::string_view field) {
    LabelSelector selector;
    readStruct(at(tree, field), selector);
    return selector;
}

bool hasKnownOperators(const Json& requirements) {
    return std::all_of(requirements.begin(), requirements.end(), [](const Json& requirement) {
        SelectorOperator op = SelectorOperator::In;
        read(at(requirement, "operator"), op);
        return toJson(op) == at(requirement, "operator");
    });
}

Json toJson(const LabelSelector& selector) {
    return structToJson(selector);
}

base::JsonRef restOf(const Json& whole, const Json& known) {
    Json left = schema::leftover(whole, known);
    return left.is_null() ? base::JsonRef() : base::shareJson(std::move(left));
}

void addRest(Json& tree, const base::JsonRef& rest) {
    if (rest) schema::fillIn(tree, rest->value);
}

} // namespace maqueta::api::codec
