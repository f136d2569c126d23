#include "api/http/url.h"

#include "api/kind.h"
#include "base/strings.h"
#include "base/utf8.h"

namespace maqueta::api::http {

std::string percentDecoded(std::string_view text, bool plusIsSpace) {
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool escape = text[i] == '%' && i + 2 < text.size();
        if (const auto byte =
                base::wholeNumber<unsigned>(escape ? text.substr(i + 1, 2) : "", 16)) {
            plain += static_cast<char>(*byte);
            i += 2;
        } else {
            plain += plusIsSpace && text[i] == '+' ? ' ' : text[i];
        }
    }
    return base::validUtf8(plain);
}

const std::string* Url::find(std::string_view name) const {
    for (const auto& [key, value] : query)
        if (key == name) return &value;
    return nullptr;
}

std::string Url::value(std::string_view name) const {
    const std::string* found = find(name);
    return found ? *found : std::string();
}

bool Url::flag(std::string_view name) const {
    const std::string* found = find(name);
    return found && base::lowerCase(*found) != "false" && *found != "0";
}

Url parseUrl(std::string_view target) {
    Url url;
    const auto [path, query] = base::cut(target, '?');
    for (const std::string_view part : base::wordsOf(path, "/"))
        url.path.push_back(percentDecoded(part, false));
    for (const std::string_view part : base::wordsOf(query, "&")) {
        const auto [name, value] = base::cut(part, '=');
        url.query.emplace_back(percentDecoded(name, true), percentDecoded(value, true));
    }
    return url;
}

} // namespace maqueta::api::http
