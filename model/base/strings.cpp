#include "base/strings.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace maqueta::base {

std::string lowerCase(std::string_view text) {
    std::string lower(text);
    for (char& c : lower)
        if (isUpper(c)) c = static_cast<char>(c - 'A' + 'a');
    return lower;
}

std::string upperCase(std::string_view text) {
    std::string upper(text);
    for (char& c : upper)
        if (isLower(c)) c = static_cast<char>(c - 'a' + 'A');
    return upper;
}

std::string_view trimmed(std::string_view text, std::string_view characters) {
    text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
    return text.substr(0, text.find_last_not_of(characters) + 1);
}

std::string replaced(std::string_view text, std::string_view from, std::string_view to) {
    std::string result;
    for (std::size_t at = text.find(from); at != text.npos; at = text.find(from)) {
        result.append(text.substr(0, at)).append(to);
        text.remove_prefix(at + from.size());
    }
    return result.append(text);
}

std::vector<std::string_view> split(std::string_view text, char separator) {
    std::vector<std::string_view> pieces;
    for (std::size_t from = 0; from <= text.size(); from += pieces.back().size() + 1)
        pieces.push_back(text.substr(from, text.find(separator, from) - from));
    return pieces;
}

std::vector<std::string_view> wordsOf(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> words;
    for (std::size_t from = text.find_first_not_of(separators); from != text.npos;) {
        const std::size_t end = text.find_first_of(separators, from);
        words.push_back(text.substr(from, end - from));
        from = text.find_first_not_of(separators, end);
    }
    return words;
}

std::pair<std::string_view, std::string_view> cut(std::string_view text, char separator) {
    const std::size_t at = text.find(separator);
    if (at == text.npos) return {text, {}};
    return {text.substr(0, at), text.substr(at + 1)};
}

bool isListed(std::string_view word, std::string_view list) {
    if (word.empty() || contains(word, ' ')) return false;
    for (std::size_t at = list.find(word); at != list.npos; at = list.find(word, at + 1)) {
        const std::size_t end = at + word.size();
        if ((at == 0 || list[at - 1] == ' ') && (end == list.size() || list[end] == ' '))
            return true;
    }
    return false;
}

std::size_t editDistance(std::string_view a, std::string_view b) {
    std::vector<std::size_t> older, above, row(b.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (std::size_t i = 1; i <= a.size(); ++i) {
        older = std::exchange(above, row);
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            row[j] =
                std::min({above[j] + 1, row[j - 1] + 1, above[j - 1] + (a[i - 1] != b[j - 1])});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                row[j] = std::min(row[j], older[j - 2] + 1);
        }
    }
    return row.back();
}

std::string nearestName(const std::string& wanted, const std::vector<std::string>& names) {
    std::string nearest;
    std::size_t least = std::clamp<std::size_t>(wanted.size() / 4, 1, 2) + 1;
    for (const std::string& name : names) {
        if (std::max(name.size(), wanted.size()) - std::min(name.size(), wanted.size()) >= least)
            continue;
        if (const std::size_t distance = editDistance(wanted, name); distance < least) {
            least = distance;
            nearest = name;
        }
    }
    return nearest;
}

} // namespace maqueta::base
