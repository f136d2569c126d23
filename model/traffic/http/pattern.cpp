#include "traffic/http/pattern.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>

namespace maqueta::traffic {

Pattern::Pattern(const std::string& text)
    : compiled_(std::make_shared<const re2::RE2>(text, re2::RE2::Quiet)) {}

bool Pattern::valid() const {
    return compiled_ && compiled_->ok();
}

bool Pattern::isIn(std::string_view text) const {
    return valid() && re2::RE2::PartialMatch({text.data(), text.size()}, *compiled_);
}

std::string Pattern::rewrite(std::string_view text, std::string_view target) const {
    std::array<re2::StringPiece, 10> groups;
    if (!valid() || !compiled_->Match({text.data(), text.size()}, 0, text.size(),
                                      re2::RE2::UNANCHORED, groups.data(), groups.size()))
        return std::string(text);
    std::string out;
    for (std::size_t i = 0; i < target.size(); ++i) {
        const char next = i + 1 < target.size() ? target[i + 1] : ' ';
        if (target[i] != '$' || next < '1' || next > '9') {
            out += target[i];
            continue;
        }
        const re2::StringPiece& group = groups[static_cast<std::size_t>(next - '0')];
        out.append(group.begin(), group.end());
        ++i;
    }
    return out;
}

std::string quotedPattern(std::string_view text) {
    return re2::RE2::QuoteMeta({text.data(), text.size()});
}

} // namespace maqueta::traffic
