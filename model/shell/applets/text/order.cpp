// Tools that reorder lines.
#include "base/sentence.h"
#include "shell/applets/tools.h"

#include <cmath>

namespace maqueta::shell::tools {
namespace {

Pieces allLines(System& system, const Sources& sources) {
    Pieces all;
    for (const Source& source : sources)
        for (const std::string_view line : linesOf(source.bytes)) all.push_back(line);
    system.charge(std::ssize(all) / 8);
    return all;
}

std::string withFeeds(const Pieces& lines) {
    std::string all;
    for (const std::string_view line : lines) all.append(line) += '\n';
    return all;
}

struct SortKey {
    std::int64_t first = 1, last = INT64_MAX; // Fields count from 1.
    std::string flags = {};

    std::string_view of(std::string_view line, std::string_view separator) const {
        const auto endOfField = [&](std::int64_t count) {
            std::size_t end = 0;
            for (std::int64_t i = 0; i < count && end < line.size(); ++i)
                end = separator.empty()
                          ? line.find_first_of(" \t", line.find_first_not_of(" \t", end))
                          : line.find(separator[0], end + (i > 0));
            return std::min(end, line.size());
        };
        std::size_t start = endOfField(first - 1) + (first > 1 && !separator.empty());
        if (isAmong('b', flags)) start = line.find_first_not_of(" \t", start);
        const std::size_t end = last == INT64_MAX ? line.size() : endOfField(last);
        return start < end ? line.substr(start, end - start) : "";
    }

    double numberIn(std::string_view text, bool gnu) const {
        // GNU reads no exponent and no plus sign.
        std::string_view digits = text.substr(
            0, gnu || isAmong('h', flags) ? text.find_first_not_of(" \t-.0123456789") : nowhere);
        text.remove_prefix(digits.size());
        double number = takeNumber(digits);
        if (std::isnan(number)) return 0;
        if (!text.empty() && isAmong('h', flags))
            for (auto power = std::string_view("KMGT").find(upperCase(text)[0]) + 1; power > 0;
                 --power)
                number *= 1024;
        return number;
    }

    int compareAscending(std::string_view a, std::string_view b, bool gnu) const {
        const auto sign = [](const auto& x, const auto& y) {
            if (x < y) return -1;
            return y < x ? 1 : 0;
        };
        if (flags.find_first_of("nh") != nowhere) return sign(numberIn(a, gnu), numberIn(b, gnu));
        if (isAmong('f', flags)) return sign(upperCase(a), upperCase(b));
        return sign(a, b);
    }

    int compare(std::string_view a, std::string_view b, bool gnu) const {
        if (isAmong('B', flags)) {
            a = base::trimmed(a);
            b = base::trimmed(b);
        }
        const int order = compareAscending(a, b, gnu);
        return isAmong('r', flags) ? -order : order;
    }
};

// Returns the flags for the keys that have none of their own.
std::string globalSortFlags(const Options& options, bool gnu) {
    std::string flags;
    for (const char flag : std::string_view("nhrfb"))
        if (options.has({&flag, 1})) flags += flag;
    if (options.has("b") && !gnu) flags += 'B'; // BusyBox also ignores trailing blanks.
    return flags;
}

// Parses a value of -k, such as "2,3nr".
std::optional<SortKey> readSortKey(std::string_view given, const std::string& globalFlags) {
    constexpr std::size_t mostFlags = 8;
    SortKey key;
    std::string fields;
    for (const char c : given) (isAmong(c, "nhrfb") ? key.flags : fields) += c;
    if (key.flags.empty()) key.flags = globalFlags;

    const Pieces ends = split(fields, ',');
    key.first = wholeNumber(ends[0]).value_or(0);
    if (ends.size() > 1) key.last = wholeNumber(ends[1]).value_or(0);
    if (key.first < 1 || key.last < 1 || key.flags.size() > mostFlags) return std::nullopt;
    return key;
}

// Each comparison reads both lines, so one long line among many others would cost too much.
bool isTooMuchToSort(const Pieces& lines) {
    std::size_t longest = 0;
    for (const std::string_view line : lines) longest = std::max(longest, line.size());
    return longest * lines.size() > std::size_t{1} << 28;
}

int sortLines(System& system, const Options& options, const Sources& sources) {
    constexpr std::size_t mostKeys = 8;
    if (sources.size() < options.operands.size()) return 2;

    const std::string flags = globalSortFlags(options, isGnu(system));
    std::vector<SortKey> keys;
    for (const std::string& given : options.values("k")) {
        const std::optional<SortKey> key = readSortKey(given, flags);
        if (!key || keys.size() == mostKeys) return system.unknown("sort -k " + given);
        keys.push_back(*key);
    }
    if (keys.empty()) keys.push_back({.flags = flags});
    const bool breaksTies = !options.lastOf(isGnu(system) ? "us" : "s");
    if (breaksTies) keys.push_back({.flags = options.has("r") ? "r" : ""});

    const std::string separator = options.value("t");
    const auto compare = [&](std::string_view a, std::string_view b) {
        for (const SortKey& key : keys)
            if (const int order =
                    key.compare(key.of(a, separator), key.of(b, separator), isGnu(system)))
                return order;
        return 0;
    };

    Pieces lines = allLines(system, sources);
    if (isTooMuchToSort(lines)) return system.unknown(MAQUETA_TEXT("Remarks", "so much to sort"));
    std::stable_sort(lines.begin(), lines.end(), [&](auto a, auto b) { return compare(a, b) < 0; });
    if (breaksTies) keys.pop_back();
    if (options.has("u"))
        lines.erase(
            std::unique(lines.begin(), lines.end(), [&](auto a, auto b) { return !compare(a, b); }),
            lines.end());

    const std::string file = options.value("o");
    if (!file.empty())
        return cannot(system, "open", file, system.files().write(file, withFeeds(lines)));
    system.out(withFeeds(lines));
    return 0;
}

class Shuf final : public Cloned<Shuf, Filter> {
public:
    Shuf() : Cloned("n|head-count: i|input-range: e|echo") {}

private:
    Early begin(System& system) override {
        constexpr std::int64_t mostNumbers = 100'000;
        most_ = options_.has("n") ? wholeNumber(options_.value("n")).value_or(-1) : INT64_MAX;
        if (most_ < 0) return invalidNumber(system, options_.value("n"));
        if (options_.has("e")) {
            lines_ = options_.operands;
            return finish(system).status;
        }
        if (!options_.has("i")) return {};
        const std::string range = options_.value("i");
        const Pieces ends = split(range, '-');
        const auto low = wholeNumber(ends.front()), high = wholeNumber(ends.back());
        if (ends.size() != 2 || !low || !high || *high < *low || *high == INT64_MAX)
            return system.fail("bad range '" + range + "'");
        const std::int64_t count = *high - *low + 1;
        if (std::min(count, most_) > mostNumbers)
            return system.unknown(MAQUETA_TEXT("Remarks", "so many numbers"));
        first_ = *low;
        return shuffle(system, count);
    }

    // Prints lines_, or without any the numbers from first_ on.
    int shuffle(System& system, std::int64_t count) {
        // Only the places that were swapped are kept, so the range may be of any size.
        std::map<std::int64_t, std::int64_t> swapped;
        const auto at = [&](std::int64_t i) -> auto& {
            return swapped.try_emplace(i, i).first->second;
        };
        for (std::int64_t i = 0; i < std::min(count, most_); ++i) {
            std::swap(at(i), at(i + static_cast<std::int64_t>(
                                        system.random() % (static_cast<std::size_t>(count - i)))));
            print(lines_.empty() ? std::to_string(first_ + at(i)) : lines_.begin()[at(i)]);
        }
        system.charge(std::ssize(swapped) / 8);
        system.out(std::exchange(out_, {}));
        return status_;
    }
    void line(System& system, std::string_view text) override {
        holds(system, held_ += roomFor(lines_.emplace_back(text) + '\n'));
    }
    Next finish(System& system) override { return Next::exit(shuffle(system, std::ssize(lines_))); }

    std::int64_t most_ = 0, first_ = 0;
    Words lines_;
    std::size_t held_ = 0;
};

} // namespace

Started sort() {
    return gathering("n|numeric-sort h|human-numeric-sort r|reverse f|ignore-case b u|unique "
                     "s|stable k|key: t|field-separator: o|output:",
                     sortLines, {"%", "cannot read: %"}, 2);
}
Started shuf() {
    return started<Shuf>();
}
Started tac() {
    return gathering("", [](System& system, const Options&, const Sources& sources) {
        for (const Source& source : sources) {
            Pieces lines = linesWithFeeds(source.bytes);
            std::ranges::reverse(lines);
            system.out(base::joined(lines, ""));
        }
        return 0;
    });
}

} // namespace maqueta::shell::tools
