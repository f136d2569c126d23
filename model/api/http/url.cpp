#include "api/http/url.h"

#include "api/kind.h"
#include "base/utf8.h"

namespace maqueta::api::http {
namespace {

int hexValue(char c) {
    if (c >= '0' && c <= '9') return c - '0';
    if (c >= 'a' && c <= 'f') return c - 'a' + 10;
    if (c >= 'A' && c <= 'F') return c - 'A' + 10;
    return -1;
}

template <class F>
void forEachPart(std::string_view text, char separator, F&& f) {
    while (!text.empty()) {
        const std::size_t end = text.find(separator);
        const std::string_view part = text.substr(0, end);
        if (!part.empty()) f(part);
        if (end == std::string_view::npos) return;
        text.remove_prefix(end + 1);
    }
}

} // namespace

std::string percentDecoded(std::string_view text, bool plusIsSpace) {
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const int high = text[i] == '%' && i + 2 < text.size() ? hexValue(text[i + 1]) : -1;
        const int low = high >= 0 ? hexValue(text[i + 2]) : -1;
        if (low >= 0) {
            plain += static_cast<char>(high * 16 + low);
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
    return found && lowerCase(*found) != "false" && *found != "0";
}

Url parseUrl(std::string_view target) {
    Url url;
    const std::size_t mark = target.find('?');
    forEachPart(target.substr(0, mark), '/',
                [&](std::string_view part) { url.path.push_back(percentDecoded(part, false)); });
    if (mark == std::string_view::npos) return url;
    forEachPart(target.substr(mark + 1), '&', [&](std::string_view part) {
        const std::size_t equals = part.find('=');
        const std::string_view text =
            equals == std::string_view::npos ? std::string_view() : part.substr(equals + 1);
        url.query.emplace_back(percentDecoded(part.substr(0, equals), true),
                               percentDecoded(text, true));
    });
    return url;
}

} // namespace maqueta::api::http
