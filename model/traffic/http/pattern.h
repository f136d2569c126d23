// A regular expression in a rule has RE2's syntax, which Envoy has too. One that RE2 cannot read
// matches nothing.
#pragma once

#include <memory>
#include <string>
#include <string_view>

namespace re2 {
class RE2;
}

namespace maqueta::traffic {

class Pattern {
public:
    Pattern() = default;
    explicit Pattern(const std::string& text);

    bool valid() const;
    // The pattern may match any part of the text.
    bool isIn(std::string_view text) const;
    // Returns `target` with "$1" to "$9" filled in, or the text itself when it does not match.
    std::string rewrite(std::string_view text, std::string_view target) const;

private:
    std::shared_ptr<const re2::RE2> compiled_;
};

// Returns a pattern that matches this very text.
std::string quotedPattern(std::string_view text);

} // namespace maqueta::traffic
