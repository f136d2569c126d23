// Splitting, joining and reading text. Letters, digits and spaces are ASCII's, whatever the locale.
#pragma once

#include <charconv>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::base {

inline constexpr std::string_view whitespace = " \t\n\r\v\f";

constexpr bool isDigit(int c) {
    return c >= '0' && c <= '9';
}
constexpr bool isLower(int c) {
    return c >= 'a' && c <= 'z';
}
constexpr bool isUpper(int c) {
    return c >= 'A' && c <= 'Z';
}
constexpr bool isLetter(int c) {
    return isLower(c) || isUpper(c);
}
constexpr bool isSpace(int c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
}

std::string lowerCase(std::string_view text);
std::string upperCase(std::string_view text);
std::string_view trimmed(std::string_view text, std::string_view characters = whitespace);
// `from` must not be empty.
std::string replaced(std::string_view text, std::string_view from, std::string_view to);

// Keeps empty pieces, so "" has one piece and "a," has two.
std::vector<std::string_view> split(std::string_view text, char separator);
// Drops empty pieces.
std::vector<std::string_view> wordsOf(std::string_view text,
                                      std::string_view separators = whitespace);
// The text before and after the first separator. Without a separator, the second is empty.
std::pair<std::string_view, std::string_view> cut(std::string_view text, char separator);

template <class Range, class ToText = std::identity>
std::string joined(const Range& items, std::string_view separator, ToText toText = {}) {
    std::string all;
    std::string_view before;
    for (const auto& item : items) {
        all.append(before).append(std::invoke(toText, item));
        before = separator;
    }
    return all;
}

// The whole text as an integer: no plus sign, no spaces, and within the range of T.
template <class T = std::int64_t>
std::optional<T> wholeNumber(std::string_view text, int radix = 10) {
    T number = 0;
    const char* const end = text.data() + text.size();
    const auto [reached, error] = std::from_chars(text.data(), end, number, radix);
    return error == std::errc() && reached == end ? std::optional(number) : std::nullopt;
}

// std::string_view::contains() of C++23.
template <class Part>
constexpr bool contains(std::string_view text, const Part& part) {
    return text.find(part) != std::string_view::npos;
}

// The first item whose key equals the value, or nullptr: findBy(ports, &Port::name, "http").
template <class Range, class Key, class Value>
constexpr auto findBy(Range& items, Key key, const Value& value) -> decltype(&*std::begin(items)) {
    for (auto& item : items)
        if (std::invoke(key, item) == value) return &item;
    return nullptr;
}

template <class Value, class Range = std::initializer_list<std::string_view>>
constexpr bool isAmong(const Value& value, const Range& items) {
    return findBy(items, std::identity(), value) != nullptr;
}
// The list has a space between its words: isListed("b", "a b c").
bool isListed(std::string_view word, std::string_view list);

// Counts the letters that are added, removed, replaced or swapped with their neighbour.
std::size_t editDistance(std::string_view a, std::string_view b);
// Returns the name that `wanted` probably misspells, or an empty one.
std::string nearestName(const std::string& wanted, const std::vector<std::string>& names);

} // namespace maqueta::base
