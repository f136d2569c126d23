// Readers for the values of a save point. They throw Damaged at an invalid one.
#pragma once

#include "base/json.h"
#include "sim/time.h"

#include <limits>

namespace maqueta::document {

// Has no details, because nobody could repair a save point by hand.
struct Damaged {};
inline void expect(bool holds) {
    if (!holds) throw Damaged();
}

template <class T>
T numberIn(const base::Json& json, std::int64_t least = std::numeric_limits<T>::min(),
           std::int64_t most = std::numeric_limits<T>::max()) {
    expect(json.is_number_integer());
    const auto n = json.get<std::int64_t>();
    expect(n >= least && n <= most);
    return static_cast<T>(n);
}
inline sim::Time timeIn(const base::Json& json) {
    return sim::Time{numberIn<std::int64_t>(json, 0)};
}

// A save point keeps the contents of files and logs behind its JSON, which only has their sizes.
// So they are read in the order in which they were written.
inline std::size_t addContent(std::string& contents, std::string_view content) {
    contents += content;
    return content.size();
}
inline std::string_view takeContent(std::string_view& contents, const base::Json& size) {
    const std::string_view content =
        contents.substr(0, numberIn<std::size_t>(size, 0, std::ssize(contents)));
    contents.remove_prefix(content.size());
    return content;
}

} // namespace maqueta::document
