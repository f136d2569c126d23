#include "api/validation/checks.h"

#include "api/codec/parts.h"

namespace maqueta::api::validation {

// Later versions print as JSON what goMap() and its like print as Go does.
static std::string valueAsJson(std::string value) {
    if (value == shownNull || value.ends_with("(nil)")) return "null";
    if (value.starts_with("intstr.IntOrString{Type:0"))
        return std::string(base::cut(value.substr(value.find("IntVal:") + 7), ',').first);
    if (value.starts_with("intstr.IntOrString"))
        return value.substr(value.find('"'), value.size() - value.find('"') - 1);
    if (value.starts_with("[]string{"))
        value = '[' + value.substr(9, value.size() - 10) + ']';
    else if (!value.starts_with("map[string]string{") && !value.starts_with("v1.LabelSelector{"))
        return value;
    for (const auto& [go, json] : {std::pair("MatchLabels:map[string]string(nil), ", ""),
                                   {", MatchExpressions:[]v1.LabelSelectorRequirement(nil)", ""},
                                   {"v1.LabelSelector{MatchLabels:", R"({"matchLabels":)"},
                                   {"map[string]string", ""},
                                   {R"(", ")", R"(",")"}})
        value = base::replaced(value, go, json);
    return value;
}

FieldErrors Checks::take() {
    if (has(Feature::ErrorValuesInJson))
        for (FieldError& error : errors_) error.value = valueAsJson(std::move(error.value));
    return std::move(errors_);
}

void Checks::required(const Path& path, std::string_view detail) {
    errors_.push_back({FieldError::Type::Required, path.text(), {}, std::string(detail)});
}

void Checks::invalid(const Path& path, std::string value, std::string_view detail) {
    errors_.push_back(
        {FieldError::Type::Invalid, path.text(), std::move(value), std::string(detail)});
}

void Checks::invalidText(const Path& path, std::string_view value, const Complaints& complaints) {
    for (const std::string& complaint : complaints) invalidText(path, value, complaint);
}

void Checks::notSupported(const Path& path, std::string value,
                          const std::vector<std::string_view>& supported) {
    errors_.push_back({FieldError::Type::NotSupported, path.text(), std::move(value),
                       "supported values: " + joined(supported, ", ", goQuoted)});
}

void Checks::forbidden(const Path& path, std::string_view detail) {
    errors_.push_back({FieldError::Type::Forbidden, path.text(), {}, std::string(detail)});
}

void Checks::duplicate(const Path& path, std::string value, std::string_view detail) {
    errors_.push_back(
        {FieldError::Type::Duplicate, path.text(), std::move(value), std::string(detail)});
}

void Checks::tooLong(const Path& path, std::size_t limit) {
    errors_.push_back({FieldError::Type::TooLong,
                       path.text(),
                       {},
                       "may not be more than " + std::to_string(limit) + " bytes"});
}

void Checks::tooMany(const Path& path, std::size_t count, std::size_t limit) {
    errors_.push_back({FieldError::Type::TooMany, path.text(), std::to_string(count),
                       "must have at most " + std::to_string(limit) + " items"});
}

void Checks::add(FieldErrors more) {
    for (FieldError& error : more) errors_.push_back(std::move(error));
}

void Checks::notNegative(const Path& path, std::int64_t value) {
    if (value < 0) invalidNumber(path, value, notNegativeDetail);
}

std::string goMap(const StringMap& map) {
    if (map.empty()) return "map[string]string(nil)";
    std::string text;
    for (const auto& [name, value] : map)
        text += (text.empty() ? "" : ", ") + goQuoted(name) + ":" + goQuoted(value);
    return "map[string]string{" + text + "}";
}

std::string goMap(const Json& map) {
    StringMap typed;
    for (const auto& [name, value] : map.items())
        typed.set(name, value.get_ref<const std::string&>());
    return goMap(typed);
}

std::string goSelector(const Json& selector) {
    std::string expressions;
    for (const Json& one : codec::at(selector, "matchExpressions")) {
        const std::string values = joined(codec::textsAt(one, "values"), ", ", goQuoted);
        if (!expressions.empty()) expressions += ", ";
        expressions += "v1.LabelSelectorRequirement{Key:" + goQuoted(codec::textAt(one, "key")) +
                       ", Operator:" + goQuoted(codec::textAt(one, "operator")) +
                       ", Values:[]string" + (values.empty() ? "(nil)" : "{" + values + "}") + "}";
    }
    return "v1.LabelSelector{MatchLabels:" + goMap(codec::at(selector, "matchLabels")) +
           ", MatchExpressions:[]v1.LabelSelectorRequirement" +
           (expressions.empty() ? "(nil)" : "{" + expressions + "}") + "}";
}

std::string goTime(std::string text) {
    text.pop_back();
    if (base::contains(text, '.')) text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) text.pop_back();
    return text.replace(10, 1, " ") + " +0000 UTC";
}

std::string goShare(const Json& share) {
    const bool text = share.is_string();
    return std::string("intstr.IntOrString{Type:") + (text ? "1" : "0") +
           ", IntVal:" + (text ? "0" : share.dump()) +
           ", StrVal:" + goQuoted(text ? share.get_ref<const std::string&>() : "") + "}";
}

} // namespace maqueta::api::validation
