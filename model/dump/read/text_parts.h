// A text is cut into its documents, and a list into its items, before anything is parsed. So a list
// that breaks off keeps its whole items, one damaged item costs no other, and reading can be
// cancelled between two of them.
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
    std::string head = {}; // It is the list without its items, and is empty for a bare array.
    // An item of YAML begins with its dash.
    std::vector<std::string_view> items = {};
    bool breaksOff = false;
    std::string_view rest = {}; // The text breaks off in this item.
};

struct TextParts {
    std::vector<TextPart> parts = {};
    std::size_t values = 0; // It counts documents and items.
    bool endsInLog = false;
};

// The logs of `kubectl cluster-info dump` are left out. It gives up when it has more than `most`
// values.
TextParts cutIntoParts(std::string_view text, std::size_t most);

} // namespace maqueta::dump::reading
