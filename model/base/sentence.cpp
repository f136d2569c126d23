#include "base/sentence.h"

namespace maqueta::base {

std::string fillSentence(std::string_view pattern,
                         const std::function<std::string(std::string_view)>& valueOf) {
    std::string out;
    std::size_t i = 0;
    while (i < pattern.size()) {
        const std::size_t close = pattern[i] == '{' ? pattern.find('}', i) : std::string_view::npos;
        if (close == std::string_view::npos) {
            out += pattern[i++];
            continue;
        }
        const std::string_view field = pattern.substr(i + 1, close - i - 1);
        const std::size_t one = field.find('|'), many = field.rfind('|');
        const std::string value = valueOf(field.substr(0, one));
        if (one == many)
            out += value;
        else
            out += value == "1" ? field.substr(one + 1, many - one - 1) : field.substr(many + 1);
        i = close + 1;
    }
    return out;
}

std::string Sentence::text() const {
    return text([](const char* same) { return std::string(same); });
}

std::string Sentence::text(const std::function<std::string(const char*)>& localOf) const {
    return fillSentence(localOf(pattern), [&](std::string_view name) {
        for (const auto& [key, value] : fields)
            if (key == name) return value;
        for (const auto& [key, part] : parts)
            if (key == name) return part.text(localOf);
        return std::string();
    });
}

Sentence verbatim(std::string text) {
    return {"{text}", {{"text", std::move(text)}}};
}

} // namespace maqueta::base
