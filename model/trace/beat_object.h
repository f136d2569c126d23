// Words made from what a beat says.
#pragma once

#include "trace/trace.h"

#include <string>
#include <string_view>

namespace maqueta::cluster {

// "Pod default/web-1": "web-1"; "Node worker-2": "worker-2".
inline std::string_view objectName(const Beat& beat) {
    const std::string_view object = beat.object;
    const std::size_t at = object.find_last_of("/ ");
    return at == std::string_view::npos ? object : object.substr(at + 1);
}

// "Pod default/web-1": "Pod".
inline std::string_view objectKind(const Beat& beat) {
    const std::string_view object = beat.object;
    return object.substr(0, object.find(' '));
}

// What a template's {name} stands for: the beat's own field, and {object} its name, {kind}, {part},
// {text}. Empty without a value.
inline std::string valueOf(std::string_view name, const Beat& beat) {
    if (const std::string* field = beat.field(name); field && !field->empty()) return *field;
    if (name == "object" || name == "name") return std::string(objectName(beat));
    if (name == "kind") return std::string(objectKind(beat));
    if (name == "part") return beat.part;
    if (name == "text") return beat.text;
    return {};
}

} // namespace maqueta::cluster
