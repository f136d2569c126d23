#include "code/get_table.h"

#include "api/printing/print.h"
#include "api/selectors/selector.h"
#include "base/strings.h"
#include "base/utf8.h"

#include <algorithm>

namespace maqueta::code {
namespace {

using Cells = std::vector<std::string>;

struct GetCommand {
    api::Kind kind = api::Kind::Other;
    std::vector<std::string_view> names;
    std::string_view ns = "default"; // Empty means all.
    std::string_view selector;
    bool isWide = false;
    bool showsLabels = false;
};

std::optional<GetCommand> readGet(std::string_view line) {
    const std::vector<std::string_view> words = base::wordsOf(line);
    const bool isGet =
        words.size() > 2 && base::isListed(words[0], "kubectl k") && words[1] == "get";
    if (!isGet || line.find_first_of("|;&<>$'\"/") != line.npos) return std::nullopt;

    GetCommand get;
    get.kind = api::findKindByWord(words[2]);
    for (std::size_t i = 3; i < words.size(); ++i) {
        const std::string_view word = words[i], value = i + 1 < words.size() ? words[i + 1] : "";
        if (base::isListed(word, "-n -l -o")) ++i;

        if (word == "-n")
            get.ns = value;
        else if (word == "-l")
            get.selector = value;
        else if (word == "-owide" || (word == "-o" && value == "wide"))
            get.isWide = true;
        else if (base::isListed(word, "-A --all-namespaces"))
            get.ns = {};
        else if (word == "--show-labels")
            get.showsLabels = true;
        else if (word.starts_with('-'))
            return std::nullopt;
        else
            get.names.push_back(word);
    }
    return get.kind == api::Kind::Other ? std::nullopt : std::optional(get);
}

// Without an object, it returns the headings.
Cells rowOfTable(const GetCommand& get, const api::Object* object, sim::Time now) {
    const auto columns = api::columnsOf(get.kind);
    const auto values = object ? api::cellsOf(*object, now) : std::vector<base::Json>();

    Cells row;
    if (get.ns.empty() && api::info(get.kind).namespaced)
        row.push_back(object ? object->meta.ns.str() : "NAMESPACE");
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].priority > 0 && !get.isWide) continue;
        row.push_back(!object                 ? base::upperCase(columns[i].name)
                      : values[i].is_string() ? values[i].get<std::string>()
                                              : base::jsonText(values[i]));
    }

    if (!get.showsLabels) return row;
    const std::string labels =
        object ? api::LabelSelector{object->meta.labels, {}}.text() : "LABELS";
    row.push_back(labels.empty() ? "<none>" : labels);
    return row;
}

std::vector<std::string> inColumns(const std::vector<Cells>& rows) {
    constexpr int gap = 3;
    std::vector<std::string> lines(rows.size());
    for (std::size_t column = 0; column < rows.front().size(); ++column) {
        int start = 0;
        for (const std::string& line : lines)
            start = std::max(start, base::characters(line) + (column > 0 ? gap : 0));
        for (std::size_t i = 0; i < rows.size(); ++i)
            lines[i]
                .append(std::size_t(start - base::characters(lines[i])), ' ')
                .append(rows[i][column]);
    }
    return lines;
}

} // namespace

std::optional<std::vector<std::string>> tableOf(std::string_view line,
                                                const api::ClusterView& cluster, sim::Time now) {
    const auto get = readGet(line);
    if (!get) return std::nullopt;
    const auto selector = api::parseLabelSelector(get->selector);
    if (!selector) return std::nullopt;

    const std::string_view ns = api::info(get->kind).namespaced ? get->ns : "";
    std::vector<Cells> rows{rowOfTable(*get, nullptr, now)};
    for (const api::Object* object : cluster.all(get->kind, ns)) {
        const bool isNamed =
            get->names.empty() || base::isAmong(object->meta.name.view(), get->names);
        if (isNamed && selector->matches(object->meta.labels))
            rows.push_back(rowOfTable(*get, object, now));
    }

    if (rows.size() > 1) return inColumns(rows);
    if (!get->names.empty()) return std::nullopt;
    return Cells{ns.empty() ? "No resources found"
                            : "No resources found in " + std::string(ns) + " namespace."};
}

} // namespace maqueta::code
