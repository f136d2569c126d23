// Where each value of a YAML document stands in its text, for editedYaml().
#pragma once

#include "base/json.h"

namespace maqueta::manifest {

// Offsets are in bytes.
struct YamlSpan {
    std::size_t entry = 0;  // its key or dash
    std::size_t keyEnd = 0; // behind its key or dash
    std::size_t begin = 0;  // behind its anchor and tag
    std::size_t end = 0;
    bool isMap = false;
    bool isFlow = false; // has brackets
    bool inFlow = false;
    std::string anchor = {};
    std::vector<std::string> keys = {}; // or a list's indexes, in the order of the text
};
using YamlSpans = std::map<std::string, YamlSpan>; // by JSON pointer

// The text is one that parseYaml() accepts. Values inside an alias have no span.
YamlSpans yamlSpans(const std::string& text);

} // namespace maqueta::manifest
