// Splits a text into documents, and a list into items, before parsing. So a truncated list keeps
// its complete items, a damaged item affects no other, reading can be cancelled between items, and
// Events and managedFields need not stay in memory until the end. A parser's events would end at
// the first damage: of 10,000 pods with one damaged in the middle, they keep 5,089 and this 9,999.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::dump::reading {

struct TextPart {
    std::string_view whole = {};
    bool isYaml = false;
    bool isList = false;
    std::string head = {}; // The list without its items; empty for a bare array.
    // An item of YAML begins with its dash.
    std::vector<std::string_view> items = {};
    bool breaksOff = false;
    std::string_view rest = {}; // The truncated last item.
};

struct TextParts {
    std::vector<TextPart> parts = {};
    std::size_t values = 0; // Number of documents and items.
    bool endsInLog = false;
    std::vector<std::string_view> errors = {}; // Lines of kubectl's standard error.
};

// Skips the logs of `kubectl cluster-info dump`. Stops after more than `most` values.
TextParts cutIntoParts(std::string_view text, std::size_t most);

} // namespace maqueta::dump::reading
