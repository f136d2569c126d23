// One conversion of C's printf(), such as "%-8.2f", for printf, awk and stat. The C library's own
// depends on the host's locale.
#pragma once

#include "shell/applets/words.h"

#include <functional>

namespace maqueta::shell::tools {

struct Conversion {
    // `at` is behind the percent sign, and moves beyond the letter. `star` gives the value of a
    // "*".
    static Conversion read(std::string_view format, std::size_t& at,
                           const std::function<std::int64_t()>& star = {});

    std::string ofText(std::string_view text) const;
    std::string ofInteger(std::int64_t value) const;
    std::string ofFraction(double value) const;
    std::string padded(std::string_view prefix, std::string_view body, bool takesZeros) const;
    bool has(char flag) const { return isAmong(flag, flags); }

    char letter = 0;
    std::string flags = {};
    std::size_t width = 0;
    std::optional<std::size_t> precision = {};
};

} // namespace maqueta::shell::tools
