#include "api/custom/keywords.h"

#include "api/validation/name_rules.h"

#include <algorithm>
#include <charconv>

namespace maqueta::api::custom {
namespace {

// Go writes the fewest digits, with an exponent below 0.0001 and from a million on.
std::string shownFraction(double number) {
    char buffer[32];
    const double size = number < 0 ? -number : number;
    const bool plain = size == 0 || (size >= 1e-4 && size < 1e6);
    const auto written =
        std::to_chars(std::begin(buffer), std::end(buffer), number,
                      plain ? std::chars_format::fixed : std::chars_format::scientific);
    return {std::begin(buffer), written.ptr};
}

std::string shownInside(const Json& value) {
    if (value.is_null()) return "interface {}(nil)";
    if (value.is_string()) return goQuoted(value.get_ref<const std::string&>());
    if (value.is_number_float()) return shownFraction(value.get<double>());
    if (!value.is_structured()) return value.dump();
    Complaints parts;
    for (const auto& [name, inner] : entriesOf(value))
        parts.push_back(goQuoted(name) + ":" + shownInside(inner));
    for (const Json& inner : elementsOf(value)) parts.push_back(shownInside(inner));
    return (value.is_array() ? "[]interface {}{" : "map[string]interface {}{") +
           joined(parts, ", ") + "}";
}

} // namespace

const Json::object_t& entriesOf(const Json& map) {
    static const Json::object_t none;
    return map.is_object() ? map.get_ref<const Json::object_t&>() : none;
}

const Json::array_t& elementsOf(const Json& list) {
    static const Json::array_t none;
    return list.is_array() ? list.get_ref<const Json::array_t&>() : none;
}

const Json& schemaIn(const Json& version) {
    return at(version, "schema", "openAPIV3Schema");
}

const Json& propertyOf(const Json& schema, const std::string& name) {
    return at(schema, "properties", name);
}

const Json& memberOf(const Json& schema, const std::string& name) {
    const Json &named = propertyOf(schema, name), &others = at(schema, "additionalProperties");
    return named.is_null() && others.is_object() ? others : named;
}

bool isMetaField(std::string_view name) {
    return name == "apiVersion" || name == "kind" || name == "metadata";
}

bool usesKeyword(const Json& schema, const char* keyword) {
    if (schema.is_array())
        return std::any_of(schema.begin(), schema.end(),
                           [&](const Json& one) { return usesKeyword(one, keyword); });
    if (!schema.is_object()) return false;
    if (schema.contains(keyword)) return true;
    for (const char* inner : {"items", "additionalProperties", "not", "allOf", "anyOf", "oneOf"})
        if (usesKeyword(at(schema, inner), keyword)) return true;
    const Json::object_t& properties = entriesOf(at(schema, "properties"));
    return std::any_of(properties.begin(), properties.end(),
                       [&](const auto& one) { return usesKeyword(one.second, keyword); });
}

std::string pathBelow(const std::string& path, const std::string& name) {
    return path.empty() ? name : path + "." + name;
}

std::string pathAt(const std::string& path, std::size_t index) {
    return path + "[" + std::to_string(index) + "]";
}

std::string pathOfMember(const std::string& path, const Json& schema, const std::string& name) {
    return propertyOf(schema, name).is_null() ? path + "[" + name + "]" : pathBelow(path, name);
}

void append(FieldErrors& errors, FieldErrors more) {
    for (FieldError& error : more) errors.push_back(std::move(error));
}

std::string shownValue(const Json& value) {
    return value.is_null() ? "\"null\"" : shownInside(value);
}

} // namespace maqueta::api::custom
