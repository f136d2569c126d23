#include "api/validation/field.h"

#include "api/codec/parts.h"

#include <algorithm>

namespace maqueta::api::validation {

Field Field::operator[](const char* name) const {
    return {*checks_, codec::at(*json_, name),
            path_.text().empty() ? Path(name) : path_.child(name)};
}

Field Field::key(const std::string& name) const {
    return {*checks_, codec::at(*json_, name.c_str()), path_.key(name)};
}

std::vector<Field> Field::items() const {
    std::vector<Field> all;
    if (json_->is_array())
        for (const Json& item : *json_) all.emplace_back(*checks_, item, path_.index(all.size()));
    return all;
}

std::vector<std::string> Field::keys() const {
    std::vector<std::string> all;
    if (json_->is_object())
        for (const auto& entry : json_->items()) all.push_back(entry.key());
    return all;
}

const std::string& Field::text() const {
    static const std::string nothing;
    return json_->is_string() ? json_->get_ref<const std::string&>() : nothing;
}

std::int64_t Field::number() const {
    return json_->is_number_integer() ? json_->get<std::int64_t>() : 0;
}

std::optional<base::Quantity> Field::amount() const {
    if (!json_->is_string()) return std::nullopt;
    const auto read = base::Quantity::parse(text());
    return read ? std::optional(*read) : std::nullopt;
}

bool Field::isOneOf(Names names) const {
    return std::find(names.begin(), names.end(), text()) != names.end();
}

bool Field::has(std::string_view item) const {
    return json_->is_array() && std::find(json_->begin(), json_->end(), Json(item)) != json_->end();
}

std::string Field::shown() const {
    if (json_->is_array()) return shownList();
    return json_->is_string() || json_->is_null() ? goQuoted(text()) : json_->dump();
}

std::string Field::shownList(std::string_view type) const {
    Complaints parts;
    for (const Field& item : items()) parts.push_back(item.shown());
    return std::string("[]").append(type) +
           (parts.empty() ? "(nil)" : "{" + joined(parts, ", ") + "}");
}

void Field::invalid(const Complaints& complaints) const {
    for (const std::string& complaint : complaints) invalid(complaint);
}

void Field::invalidNumber(std::string_view detail) const {
    checks_->invalidNumber(path_, number(), detail);
}

void Field::invalidAs(std::string value, std::string_view detail) const {
    checks_->invalid(path_, std::move(value), detail);
}

bool Field::need(std::string_view detail) const {
    if (empty()) required(detail);
    return !empty();
}

void Field::oneOf(Names supported) const {
    if (!isOneOf(supported)) unsupported(supported);
}

void Field::keeps(const Field& old, std::string_view type) const {
    if (*json_ != old.json())
        checks_->immutable(path_, type.empty() ? shown() : std::string(type) + "{}");
}

void checkDomainName(const Field& name, int labels) {
    std::string_view text = name.text();
    if (labels == 2 && text.ends_with('.')) text.remove_suffix(1);
    const auto refuse = [&](std::string_view part, const Complaints& why) {
        if (!why.empty()) name.checks().invalidText(name.path(), part, joined(why, ","));
        return !why.empty();
    };
    if (refuse(text, dns1123SubdomainErrors(text))) return;
    const auto parts = splitAt(text, '.');
    if (std::ssize(parts) < labels)
        refuse(text, {std::string("should be a domain with at least ") +
                      (labels == 2 ? "two" : "three") + " segments separated by dots"});
    else if (labels == 2)
        for (const std::string_view part : parts)
            if (refuse(part, dns1123LabelErrors(part))) return;
}

void checkDomainPrefixedPath(const Field& name) {
    if (!name.need()) return;
    const std::string& text = name.text();
    const std::size_t slash = text.find('/');
    if (slash == std::string::npos || slash == 0 || slash + 1 == text.size())
        return name.invalid("must be a domain-prefixed path (such as \"acme.io/foo\")");
    const std::string host = text.substr(0, slash), path = text.substr(slash + 1);
    name.checks().invalidText(name.path(), host, dns1123SubdomainErrors(host));
    if (lowerCase(path).find_first_not_of(
            "abcdefghijklmnopqrstuvwxyz0123456789/-._~%!$&'()*+,;=:") != std::string::npos)
        name.checks().invalidText(name.path(), path,
                                  "Invalid path (regex used for validation is "
                                  "'[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')");
}

} // namespace maqueta::api::validation
