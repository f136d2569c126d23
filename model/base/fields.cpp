#include "base/fields.h"

namespace maqueta::base {

Sentence within(Sentence where, const char* pattern, std::string value) {
    Sentence place{pattern, {{"value", std::move(value)}}};
    return {MAQUETA_TEXT("Refusals", "{where}, {place}"),
            {},
            {{"where", std::move(where)}, {"place", std::move(place)}}};
}

Fields::Fields(const Json& object, Sentence place) : object_(object), place_(std::move(place)) {
    if (!object.is_object()) fail({MAQUETA_TEXT("Refusals", "is not an object")});
}

bool Fields::has(const char* name) {
    asked_.insert(name);
    return object_.is_object() && object_.contains(name);
}

const Json* Fields::find(const char* name) {
    return has(name) ? &object_.at(name) : nullptr;
}

std::string Fields::text(const char* name, std::string fallback) {
    const Json* value = find(name);
    if (!value) return fallback;
    if (!value->is_string())
        return fail(about(MAQUETA_TEXT("Refusals", "{name} is not a text"), name)), fallback;
    return value->get<std::string>();
}

std::string Fields::needText(const char* name) {
    if (!has(name)) fail(about(MAQUETA_TEXT("Refusals", "{name} is missing"), name));
    return text(name);
}

bool Fields::flag(const char* name, bool fallback) {
    const Json* value = find(name);
    if (!value) return fallback;
    if (!value->is_boolean())
        return fail(about(MAQUETA_TEXT("Refusals", "{name} is neither true nor false"), name)),
               fallback;
    return value->get<bool>();
}

std::int64_t Fields::number(const char* name, std::int64_t fallback, std::int64_t low,
                            std::int64_t high) {
    const Json* value = find(name);
    if (!value) return fallback;
    if (!value->is_number_integer())
        return fail(about(MAQUETA_TEXT("Refusals", "{name} is not a whole number"), name)),
               fallback;
    const bool tooLarge = value->is_number_unsigned() && value->get<std::uint64_t>() > INT64_MAX;
    const std::int64_t n = tooLarge ? INT64_MAX : value->get<std::int64_t>();
    if (tooLarge || n < low || n > high) {
        fail({MAQUETA_TEXT("Refusals", "{name} must lie between {least} and {most}"),
              {{"name", name}, {"least", std::to_string(low)}, {"most", std::to_string(high)}}});
        return fallback;
    }
    return n;
}

std::vector<std::string> Fields::texts(const char* name) {
    std::vector<std::string> out;
    const Json* value = find(name);
    if (!value) return out;
    if (!value->is_array())
        return fail(about(MAQUETA_TEXT("Refusals", "{name} is not a list"), name)), out;
    for (const Json& item : *value) {
        if (!item.is_string())
            return fail(about(MAQUETA_TEXT("Refusals", "{name} holds something else than texts"),
                              name)),
                   out;
        out.push_back(item.get<std::string>());
    }
    return out;
}

void Fields::nothingElse() {
    if (error_ || !object_.is_object()) return;
    for (const auto& [name, value] : object_.items())
        if (!asked_.contains(name))
            return fail(
                about(MAQUETA_TEXT("Refusals", "there is no field called \"{name}\""), name));
}

void Fields::fail(Sentence what) {
    if (error_) return;
    error_ = refusal({MAQUETA_TEXT("Refusals", "{where}: {what}"),
                      {},
                      {{"where", place_}, {"what", std::move(what)}}});
}

void Fields::failWith(const Error& error) {
    if (!error_) error_ = error;
}

Sentence Fields::about(const char* pattern, std::string_view name) {
    return {pattern, {{"name", std::string(name)}}};
}

} // namespace maqueta::base
