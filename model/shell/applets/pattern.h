// A pattern is a regular expression of POSIX. RE2 runs it, so no match takes long.
#pragma once

#include "shell/applets/words.h"

namespace re2 {
class RE2;
}

namespace maqueta::shell::tools {

enum class Syntax : std::uint8_t { Basic, Extended, Fixed, Perl };

// Returns the expression as RE2 spells it. Only sed and awk read escapes such as "\t" in one.
std::string translated(std::string_view expression, Syntax syntax, bool readsEscapes = false);

class Pattern {
public:
    Pattern() = default;
    // `spelled` comes from translated(). Perl prefers the first alternative to the longest.
    Pattern(System& system, const std::string& spelled, bool ignoresCase = false,
            bool longest = true);

    // False when the expression is invalid or unsupported by RE2, as backreferences are.
    explicit operator bool() const { return compiled_ != nullptr; }
    // A search that would take too long is System::unknown(), and finds nothing more.
    bool matches(System& system, std::string_view text) const;
    // Returns the matches from left to right. Each has the whole match, and then its groups.
    // The search goes on behind the group `counted`.
    std::vector<Pieces> find(System& system, std::string_view text, std::size_t most = 1,
                             int counted = 0) const;

private:
    bool affords(System& system, std::size_t bytes, std::int64_t& spent) const;

    std::int64_t weight_ = 0;                  // scales the cost of each byte
    std::shared_ptr<const re2::RE2> compiled_; // immutable, so copies share it
};

} // namespace maqueta::shell::tools
