#include "diagram/text/short_names.h"

#include "base/strings.h"
#include "diagram/text/label_width.h"

#include <algorithm>
#include <map>

namespace maqueta::diagram {
namespace {

// Of the pieces that most names have, returns the one that saves the most letters.
template <class PiecesOf>
std::string sharedPiece(std::span<const std::string> names, const PiecesOf& piecesOf) {
    constexpr std::size_t leastNames = 3;
    std::map<std::string, std::size_t> counts;
    for (const std::string& name : names)
        for (const std::string& piece : piecesOf(name)) ++counts[piece];
    std::string best;
    std::size_t saved = 0;
    for (const auto& [piece, n] : counts) {
        const bool isShared = n >= leastNames && 2 * n > names.size();
        if (!isShared || n * piece.size() <= saved) continue;
        best = piece;
        saved = n * piece.size();
    }
    return best;
}

// Returns the prefixes that end in a hyphen, except before a digit: "db-0" must not become "0".
std::vector<std::string> prefixesOf(const std::string& name) {
    std::vector<std::string> prefixes;
    for (std::size_t at = name.find('-', 2); at != std::string::npos; at = name.find('-', at + 1))
        if (!base::isDigit(name[at + 1])) prefixes.push_back(name.substr(0, at + 1));
    return prefixes;
}

// Returns the ending that may be dropped. "-v1" stays, or "reviews" would stand beside
// "reviews-v2".
std::vector<std::string> endingsOf(const std::string& name) {
    const std::size_t at = name.rfind('-');
    if (at != std::string::npos && name.size() - at > 3) return {name.substr(at)};
    return name.ends_with("service") ? std::vector<std::string>{"service"}
                                     : std::vector<std::string>();
}

// Returns `kept` letters from the two ends, or nothing if no such choice tells the name apart.
std::string distinctEndsOf(const std::string& name, std::span<const std::string> all,
                           std::size_t kept) {
    const auto endsWith = [&](std::size_t headLength) -> std::string {
        const std::string head = name.substr(0, headLength),
                          tail = name.substr(name.size() - (kept - headLength));
        const auto readsAlike = [&](const std::string& other) {
            return other != name && other.starts_with(head) && other.ends_with(tail);
        };
        return std::ranges::any_of(all, readsAlike) ? "" : head + "…" + tail;
    };

    for (std::size_t off = 0; off <= kept / 2; ++off)
        for (const std::size_t head : {kept / 2 - off, kept - (kept / 2 - off)})
            if (std::string ends = endsWith(head); !ends.empty()) return ends;
    return {};
}

// Returns `kept` letters from where the name begins to differ from the one that is most like it.
std::string distinctMiddleOf(const std::string& name, std::span<const std::string> all,
                             std::size_t kept) {
    std::size_t shared = 0;
    for (const std::string& other : all)
        if (other != name)
            shared = std::max(shared,
                              std::size_t(std::ranges::mismatch(name, other).in1 - name.begin()));

    const std::size_t hyphen = name.rfind('-', shared);
    const bool hasWordStart = hyphen != std::string::npos && shared - hyphen < kept;
    return "…" +
           name.substr(hasWordStart ? hyphen + 1 : std::min(shared, name.size() - kept), kept) +
           "…";
}

std::string withoutMiddle(const std::string& name, std::span<const std::string> all,
                          const std::function<bool(const std::string&)>& fits) {
    constexpr std::size_t leastKept = 3, longestWhole = 5;
    if (name.size() <= longestWhole) return name;

    std::string part;
    for (std::size_t kept = name.size() - 2; kept >= leastKept; --kept) {
        part = distinctEndsOf(name, all, kept);
        if (part.empty()) part = distinctMiddleOf(name, all, kept);
        if (fits(part)) break;
    }
    return part;
}

// A word of a text. `name` is empty if it is none. Of "app=web", only the value is one.
struct NamedWord {
    std::string word, key, name, punctuation;
};

NamedWord namedWordOf(const std::string& word, std::span<const std::string> all) {
    constexpr std::string_view ellipsis = "…",
                               letters = "abcdefghijklmnopqrstuvwxyz0123456789-./:_";
    constexpr std::size_t longestWord = 20;
    std::string name = word.substr(0, word.find_last_not_of(":,;.") + 1);
    if (name.ends_with(ellipsis)) name.resize(name.size() - ellipsis.size());
    const std::string punctuation = word.substr(name.size());

    const std::string key = name.substr(0, name.rfind('=') + 1);
    name.erase(0, key.size());

    // A machine loses its domain first.
    if (const std::string host = name.substr(0, name.find('.'));
        host.find('-') != std::string::npos && base::isAmong(host, all))
        name = host;

    // It has lost its prefix already.
    if (name.starts_with(ellipsis)) {
        name.erase(0, ellipsis.size());
        const auto isWhole = [&](const std::string& each) { return each.ends_with('-' + name); };
        if (const auto whole = std::ranges::find_if(all, isWhole); whole != all.end())
            name = *whole;
    }

    const bool isName = name.find_first_not_of(letters) == std::string::npos &&
                        (name.size() > longestWord ||
                         name.find_first_of("-/") != std::string::npos || base::isAmong(name, all));
    return {word, key, isName ? name : "", punctuation};
}

// `widest` is in font sizes.
std::string textWithNamesUpTo(double widest, std::span<const NamedWord> words,
                              std::span<const std::string> all) {
    const auto fits = [&](const std::string& part) { return labelWidth(part, 1) <= widest; };
    std::vector<std::string> shown;
    for (const NamedWord& each : words)
        shown.push_back(each.name.empty() || fits(each.word)
                            ? each.word
                            : each.key + distinctPartOf(each.name, all, fits) + each.punctuation);
    return base::joined(shown, " ");
}

} // namespace

std::string sharedPrefixOf(std::span<const std::string> names) {
    return sharedPiece(names, prefixesOf);
}

// Machines and workloads may be among `all`, so only names with the same first word count.
std::string droppablePrefixOf(const std::string& name, std::span<const std::string> all) {
    const std::string firstWord = name.substr(0, name.find('-')) + '-';
    std::vector<std::string> relatives;
    std::ranges::copy_if(all, std::back_inserter(relatives),
                         [&](const std::string& other) { return other.starts_with(firstWord); });

    const std::string prefix = sharedPiece(relatives, prefixesOf);
    return name.starts_with(prefix) ? prefix : "";
}

std::string sharedEndingOf(std::span<const std::string> names) {
    return sharedPiece(names, endingsOf);
}

std::string distinctPartOf(const std::string& name, std::span<const std::string> all,
                           const std::function<bool(const std::string&)>& fits) {
    if (fits(name)) return name;

    const std::string prefix = droppablePrefixOf(name, all);
    if (prefix.empty()) return withoutMiddle(name, all, fits);

    const std::string rest = name.substr(prefix.size());
    if (fits("…" + rest)) return "…" + rest;

    std::vector<std::string> rests;
    for (const std::string& other : all)
        rests.push_back(other.starts_with(prefix) ? other.substr(prefix.size()) : other);
    return withoutMiddle(rest, rests, fits);
}

std::string withShorterName(const std::string& text, const std::string& name,
                            std::span<const std::string> all,
                            const std::function<bool(const std::string&)>& fits) {
    if (name.empty() || !base::contains(text, name)) return text;

    const auto textWith = [&](const std::string& part) { return base::replaced(text, name, part); };
    return textWith(
        distinctPartOf(name, all, [&](const std::string& part) { return fits(textWith(part)); }));
}

std::string withShorterNames(const std::string& text, std::span<const std::string> all,
                             const std::function<bool(const std::string&)>& fits) {
    constexpr double precision = 0.3;
    if (fits(text)) return text;

    std::vector<NamedWord> words;
    for (std::size_t begin = 0, end = 0; end != std::string::npos; begin = end + 1) {
        end = text.find(' ', begin);
        words.push_back(namedWordOf(text.substr(begin, end - begin), all));
    }

    std::string best = textWithNamesUpTo(0, words, all);
    if (!fits(best)) return {};

    for (double low = 0, high = labelWidth(text, 1); high - low > precision;) {
        const double middle = (low + high) / 2;
        std::string tried = textWithNamesUpTo(middle, words, all);
        const bool isShortEnough = fits(tried);
        if (isShortEnough) best = std::move(tried);
        (isShortEnough ? low : high) = middle;
    }
    return best;
}

} // namespace maqueta::diagram
