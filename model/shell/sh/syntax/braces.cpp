// Bash makes several words of a{b,c} and {1..5} before it expands anything else.
#include "base/sentence.h"
#include "shell/sh/syntax/tree.h"

#include <algorithm>
#include <optional>

namespace maqueta::shell::sh {
namespace {

// A symbol is an unquoted byte, or firstPartSymbol plus the place of any other part.
using Symbols = std::u32string;
using SymbolView = std::u32string_view;
constexpr char32_t firstPartSymbol = 256;

std::optional<std::int64_t> boundOfRange(std::string_view digits) {
    return base::wholeNumber<std::int32_t>(digits);
}

// {1..9}, {01..10..2} or {a..z}.
struct BraceRange {
    std::int64_t from = 0;
    std::int64_t to = 0;
    std::int64_t stride = 1; // negative if the range descends
    std::size_t width = 0;   // Numbers are padded with zeros to this width.
    bool letters = false;
};

std::size_t paddedWidth(std::string_view first, std::string_view last) {
    const auto padded = [](std::string_view bound) { return bound.size() > 1 && bound[0] == '0'; };
    return padded(first) || padded(last) ? std::max(first.size(), last.size()) : 0;
}

std::optional<BraceRange> readBraceRange(SymbolView inside) {
    std::string range;
    for (const char32_t symbol : inside)
        range += symbol < firstPartSymbol ? static_cast<char>(symbol) : '?';

    const std::size_t dots = range.find("..");
    if (dots == std::string::npos) return std::nullopt;
    const std::size_t secondDots = range.find("..", dots + 2);
    const std::string first = range.substr(0, dots);
    const std::string last = range.substr(dots + 2, secondDots - dots - 2);

    const bool letters = first.size() == 1 && last.size() == 1 && isName(first) && isName(last);
    const auto from = letters ? first[0] : boundOfRange(first);
    const auto to = letters ? last[0] : boundOfRange(last);
    const auto by =
        secondDots == std::string::npos ? 1 : boundOfRange(range.substr(secondDots + 2));
    if (!from || !to || !by) return std::nullopt;

    const std::int64_t stride = std::max<std::int64_t>(std::abs(*by), 1) * (*from <= *to ? 1 : -1);
    return BraceRange{*from, *to, stride, paddedWidth(first, last), letters};
}

std::vector<Symbols> wordsInRange(const BraceRange& range, Meter& meter) {
    const auto [from, to, stride, width, letters] = range;
    std::vector<Symbols> all;
    for (std::int64_t at = from; stride > 0 ? at <= to : at >= to; at += stride) {
        meter.spend(sizeof(Part) + width);
        std::string word = letters ? std::string(1, static_cast<char>(at)) : std::to_string(at);
        if (word.size() < width) word.insert(at < 0 ? 1 : 0, width - word.size(), '0');
        all.emplace_back(word.begin(), word.end());
    }
    return all;
}

struct BraceGroup {
    std::vector<Symbols> choices; // empty if the brace is an ordinary character
    std::size_t close = 0;        // position of the closing brace
};

BraceGroup readBraceGroup(const Symbols& word, std::size_t open, Meter& meter) {
    std::vector<Symbols> choices;
    std::size_t from = open + 1;
    std::size_t at = from;
    for (int level = 0; at < word.size() && (level > 0 || word[at] != '}'); ++at) {
        if (word[at] == '{') ++level;
        if (word[at] == '}') --level;
        if (level > 0 || word[at] != ',') continue;
        choices.push_back(word.substr(from, at - from));
        from = at + 1;
    }
    if (at == word.size()) return {};

    const SymbolView last = SymbolView(word).substr(from, at - from);
    if (!choices.empty())
        choices.emplace_back(last);
    else if (const std::optional<BraceRange> range = readBraceRange(last))
        choices = wordsInRange(*range, meter);
    return {std::move(choices), at};
}

void expandBraces(const Symbols& word, std::vector<Symbols>& into, Meter& meter, int depth) {
    if (depth > bounds::nesting) throw Unknown{MAQUETA_TEXT("Remarks", "so many braces")};
    meter.spend(sizeof(Part) + word.size() * sizeof(char32_t));

    for (std::size_t open = word.find('{'); open != Symbols::npos;
         open = word.find('{', open + 1)) {
        meter.spend(word.size());
        const BraceGroup group = readBraceGroup(word, open, meter);
        if (group.choices.empty()) continue;

        for (const Symbols& choice : group.choices)
            expandBraces(word.substr(0, open).append(choice).append(word, group.close + 1), into,
                         meter, depth + 1);
        return;
    }
    into.push_back(word);
}

} // namespace

Word withBracesExpanded(const Word& word, Meter& meter) {
    Symbols symbols;
    for (std::size_t at = 0; at < word.parts.size(); at += 1 + word.parts[at].span) {
        if (!word.parts[at].isBare())
            symbols += static_cast<char32_t>(firstPartSymbol + at);
        else
            for (const char c : word.parts[at].text) symbols += static_cast<unsigned char>(c);
    }
    std::vector<Symbols> all;
    expandBraces(symbols, all, meter, 0);
    Word made;
    for (const Symbols& one : all) {
        for (const char32_t symbol : one) {
            if (symbol < firstPartSymbol) {
                if (made.parts.empty() || !made.parts.back().isBare()) made.parts.emplace_back();
                made.parts.back().text += static_cast<char>(symbol);
                continue;
            }
            const std::size_t first = symbol - firstPartSymbol;
            for (std::size_t at = first; at <= first + word.parts[first].span; ++at) {
                meter.spend(sizeof(Part) + word.parts[at].text.size());
                made.parts.push_back(word.parts[at]);
            }
        }
        made.parts.push_back({Part::Kind::Break});
    }
    return made;
}

} // namespace maqueta::shell::sh
