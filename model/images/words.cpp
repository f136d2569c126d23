#include "images/words.h"

#include <algorithm>

namespace maqueta::images {
namespace {

bool differByOneSlip(std::string_view a, std::string_view b) {
    while (!a.empty() && !b.empty() && a.front() == b.front()) {
        a.remove_prefix(1);
        b.remove_prefix(1);
    }
    while (!a.empty() && !b.empty() && a.back() == b.back()) {
        a.remove_suffix(1);
        b.remove_suffix(1);
    }
    if (a.size() == 2 && b.size() == 2) return a[0] == b[1] && a[1] == b[0];
    return std::max(a.size(), b.size()) == 1;
}

} // namespace

std::vector<std::string_view> wordsOf(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> words;
    for (std::size_t from = text.find_first_not_of(separators); from != text.npos;) {
        const std::size_t end = text.find_first_of(separators, from);
        words.push_back(text.substr(from, end - from));
        from = text.find_first_not_of(separators, end);
    }
    return words;
}

bool isAmong(std::string_view word, std::string_view list) {
    if (word.empty() || word.find(' ') != word.npos) return false;
    for (std::size_t at = list.find(word); at != list.npos; at = list.find(word, at + 1)) {
        const std::size_t end = at + word.size();
        if ((at == 0 || list[at - 1] == ' ') && (end == list.size() || list[end] == ' '))
            return true;
    }
    return false;
}

std::optional<std::int64_t> numberIn(std::string_view text) {
    constexpr std::size_t mostDigits = 15;
    if (text.empty() || text.size() > mostDigits) return std::nullopt;
    std::int64_t number = 0;
    for (const char digit : text) {
        if (digit < '0' || digit > '9') return std::nullopt;
        number = number * 10 + (digit - '0');
    }
    return number;
}

std::string_view mistypedFrom(std::string_view word, std::string_view list) {
    constexpr std::size_t shortest = 5;
    for (const std::string_view known : wordsOf(list))
        if (known.size() >= shortest && differByOneSlip(word, known))
            return isAmong(word, list) ? std::string_view() : known;
    return {};
}

} // namespace maqueta::images
