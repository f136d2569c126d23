#include "api/http/custom_columns.h"

#include "api/codec/parts.h"
#include "api/printing/print.h"

#include <charconv>

namespace maqueta::api::http {
namespace {

using base::Json;
using codec::at;
using codec::textAt;

Json definition(std::string_view name, std::string_view type, std::string_view format,
                std::int64_t priority) {
    return {{"name", name},
            {"type", type},
            {"format", format},
            {"description", ""},
            {"priority", priority}};
}

std::string ageText(const Json& time, sim::Time now) {
    sim::Time then;
    if (!time.is_string() || !sim::parseRfc3339(time.get<std::string>(), then)) return "<unknown>";
    return humanDuration(now - then);
}

// `0`, or `?(@.type=="Ready")`: what stands in the brackets of a path.
const Json* elementOf(const Json& list, std::string_view wish) {
    std::size_t index = 0;
    const auto [end, error] = std::from_chars(wish.data(), wish.data() + wish.size(), index);
    if (error == std::errc() && end == wish.data() + wish.size())
        return list.is_array() && index < list.size() ? &list[index] : nullptr;
    const std::size_t name = wish.find("@."), equals = wish.find("==");
    if (name == std::string_view::npos || equals == std::string_view::npos) return nullptr;
    std::string_view field = wish.substr(name + 2, equals - name - 2);
    while (field.ends_with(' ')) field.remove_suffix(1);
    const std::string_view rest = wish.substr(equals + 2);
    const std::size_t first = rest.find_first_of("\"'"), last = rest.find_last_of("\"'");
    if (first == std::string_view::npos || last <= first) return nullptr;
    const std::string value(rest.substr(first + 1, last - first - 1));
    for (const Json& element : list)
        if (textAt(element, std::string(field).c_str()) == value) return &element;
    return nullptr;
}

} // namespace

Json valueAtPath(const Json& tree, std::string_view path) {
    const Json* here = &tree;
    while (here && !path.empty()) {
        if (path.front() == '[') {
            const std::size_t end = path.find(']');
            if (end == std::string_view::npos) return {};
            here = elementOf(*here, path.substr(1, end - 1));
            path.remove_prefix(end + 1);
            continue;
        }
        if (path.front() == '.') path.remove_prefix(1);
        std::string name;
        while (!path.empty() && path.front() != '.' && path.front() != '[') {
            // A point inside a name is written with a backslash.
            if (path.front() == '\\' && path.size() > 1) path.remove_prefix(1);
            name += path.front();
            path.remove_prefix(1);
        }
        if (name.empty()) continue;
        const Json& next = at(*here, name.c_str());
        here = next.is_null() ? nullptr : &next;
    }
    return here ? *here : Json();
}

Json customColumnDefinitions(const Json& columns) {
    Json list = Json::array({definition("Name", "string", "name", 0)});
    for (const Json& column : columns)
        list.push_back(definition(textAt(column, "name").view(), textAt(column, "type").view(),
                                  textAt(column, "format").view(),
                                  codec::numberAt(column, "priority")));
    if (columns.empty()) list.push_back(definition("Age", "date", "", 0));
    return list;
}

std::vector<Json> customCells(const Json& object, const Json& columns, sim::Time now) {
    const Json& meta = at(object, "metadata");
    std::vector<Json> cells{textAt(meta, "name").view()};
    for (const Json& column : columns) {
        Json value = valueAtPath(object, textAt(column, "jsonPath").view());
        if (textAt(column, "type") == "date" && !value.is_null()) value = ageText(value, now);
        if (value.is_structured()) value = value.dump();
        cells.push_back(std::move(value));
    }
    if (columns.empty()) cells.emplace_back(ageText(at(meta, "creationTimestamp"), now));
    return cells;
}

} // namespace maqueta::api::http
