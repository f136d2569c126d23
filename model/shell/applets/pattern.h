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
    // A search that would take too long is System::unknown(), and finds nothing more.
    bool matches(System& system, std::string_view text) const;
    // Returns the matches from left to right. Each has the whole match, and then its groups.
    std::vector<Pieces> find(System& system, std::string_view text, std::size_t most = 1) const;

private:
    bool affords(System& system, std::size_t bytes, std::int64_t& spent) const;

    std::int64_t weight_ = 0;                  // The work for each byte grows with it.
    std::shared_ptr<const re2::RE2> compiled_; // It never changes, so copies share it.
};

} // namespace maqueta::shell::tools
