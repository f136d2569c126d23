// A pattern is a regular expression of POSIX. RE2 runs it, so no match takes long.
#pragma once

#include "shell/applets/words.h"

namespace re2 {
class RE2;
}

namespace maqueta::shell::tools {

enum class Syntax : std::uint8_t { Basic, Extended, Fixed, Perl, Glob };

// Returns the expression as RE2 spells it.
std::string translated(std::string_view expression, Syntax syntax);

class Pattern {
public:
    Pattern() = default;
    // It takes what translated() returns. Perl prefers the first alternative to the longest.
    Pattern(System& system, const std::string& spelled, bool ignoresCase = false,
            bool longest = true);

    // It is false when the expression is wrong or beyond RE2, as references back are.
    explicit operator bool() const { return compiled_ != nullptr; }
    bool matches(System& system, std::string_view text) const;
    // Returns the first match that begins at `from` or later, and then its groups, or nothing.
    Pieces find(System& system, std::string_view text, std::size_t from = 0) const;

private:
    void pay(System& system, std::size_t bytes) const;

    std::shared_ptr<const re2::RE2> compiled_; // It never changes, so copies share it.
};

} // namespace maqueta::shell::tools
