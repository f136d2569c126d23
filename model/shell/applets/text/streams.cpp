// Filters that pass their input on as it arrives.
#include "base/sentence.h"
#include "base/terminal/paging.h"
#include "shell/applets/tools.h"
#include "shell/sh/wildcard.h"

#include <array>
#include <bitset>

namespace maqueta::shell::tools {
namespace {

class Less final : public Cloned<Less, Filter> {
public:
    Less() : Cloned("E F i I N r R S X") {}

private:
    void take(System& system, std::string_view bytes) override {
        if (!std::exchange(hasBegun_, true) && system.isTerminal(1))
            system.out({&base::pagingMark, 1});
        system.out(bytes);
    }

    bool hasBegun_ = false;
};

class Cat final : public Cloned<Cat, Filter> {
public:
    Cat() : Cloned("n|number b A|show-all e E t T v u", {"can't open '%'", "%"}) {}

private:
    void take(System& system, std::string_view bytes) override {
        if (options_.given.empty()) return system.out(bytes);
        const char numbers = options_.has("b") ? 'b' : options_.lastOf("n");
        const bool ends = options_.lastOf("AeE"), tabs = options_.lastOf("AtT");
        const bool controls = options_.lastOf("Aetv");
        for (char c : bytes) {
            if (std::exchange(atStart_, c == '\n') && numbers && (numbers == 'n' || c != '\n'))
                out_ += padLeft(++number_, 6) + '\t';
            if (c == '\n' && ends) out_ += '$';
            if (c == '\t' ? tabs : c != '\n' && controls) {
                if (c & 0x80) out_ += "M-";
                c &= 0x7f;
                if (c < ' ' || c == 0x7f) out_ += '^', c ^= 0x40;
            }
            out_ += c;
        }
    }

    void closed(System& system) override {
        if (!isGnu(system) && !options_.lastOf("Aetv") && options_.lastOf("nb") &&
            !std::exchange(atStart_, true))
            out_ += '\n';
    }

    bool atStart_ = true;
    std::int64_t number_ = 0;
};

class Tee final : public Cloned<Tee, Filter> {
public:
    Tee() : Cloned("a|append i") {}

private:
    Early begin(System& system) override {
        for (const std::string& name : std::exchange(options_.operands, {})) {
            const Expected<int> file =
                system.open(name, options_.has("a") ? OpenMode::Append : OpenMode::Truncate);
            status_ |= complain(system, {}, name, file.error);
            if (file) copies_.emplace_back(name, *file);
        }
        return {};
    }
    void take(System& system, std::string_view bytes) override {
        system.out(bytes);
        std::erase_if(copies_, [&](const auto& copy) {
            const int failure = complain(system, {}, copy.first, system.write(copy.second, bytes));
            status_ |= failure;
            return failure != 0;
        });
    }

    std::vector<std::pair<std::string, int>> copies_;
};

class Cut final : public Cloned<Cut, Filter> {
public:
    Cut() : Cloned("b|bytes: c|characters: f|fields: d|delimiter: s|only-delimited n") {}

private:
    Early begin(System& system) override {
        constexpr std::size_t mostRanges = 100;
        const char unit = options_.lastOf("bcf");
        if (!unit)
            return complain(system, {"expected a list of bytes, characters, or fields",
                                     "you must specify a list of bytes, characters, or fields"});
        const std::string list = options_.value({&unit, 1});
        for (const std::string_view range : split(list, ',')) {
            const std::size_t dash = range.find('-');
            const std::string_view from = range.substr(0, dash), to = range.substr(dash + 1);
            const std::int64_t first = dash == 0 ? 1 : wholeNumber(from).value_or(0);
            const std::int64_t last = to.empty() ? INT64_MAX : wholeNumber(to).value_or(0);
            const auto overlaps = [&](const auto& one) {
                return one.first <= last && first <= one.second;
            };
            if (first < 1 || last < first || ranges_.size() == mostRanges ||
                (unit == 'f' && std::ranges::any_of(ranges_, overlaps)))
                return system.unknown(MAQUETA_TEXT("Remarks", "cut with the list ") + list);
            ranges_.emplace_back(first, last);
        }
        byFields_ = unit == 'f';
        delimiter_ = options_.value("d", "\t")[0];
        return {};
    }
    void line(System& system, std::string_view text) override {
        std::int64_t place = 0;
        const auto nextIsChosen = [&] {
            ++place;
            return std::ranges::any_of(ranges_, [&](const auto& one) {
                return one.first <= place && place <= one.second;
            });
        };
        if (!byFields_) {
            for (const char c : text)
                if (nextIsChosen()) out_ += c;
        } else if (isAmong(delimiter_, text)) {
            bool any = false;
            for (const std::string_view field : split(text, delimiter_))
                if (nextIsChosen()) out_.append(std::exchange(any, true), delimiter_) += field;
            // BusyBox ends with a delimiter when a later range finds no field.
            if (any && !isGnu(system) && std::ranges::max(ranges_).first > place)
                out_ += delimiter_;
        } else if (options_.has("s") && (isGnu(system) || !text.empty())) {
            return;
        } else {
            out_ += text;
        }
        out_ += '\n';
    }

    std::vector<std::pair<std::int64_t, std::int64_t>> ranges_;
    bool byFields_ = false;
    char delimiter_ = '\t';
};

// Returns the characters that a set of tr names, in their order.
std::string membersOf(std::string_view set) {
    constexpr std::size_t longestSet = 4096;
    set = set.substr(0, longestSet);
    const auto takeOne = [&] {
        const char c = set[0];
        set.remove_prefix(1);
        return static_cast<unsigned char>(c == '\\' ? takeEscape(set) : c);
    };
    std::string members;
    while (!set.empty() && members.size() < longestSet) {
        if (const std::size_t end = set.substr(0, 10).find(":]");
            set.starts_with("[:") && end != nowhere) {
            const std::string named = concat({"[", set.substr(0, end), ":]]"});
            for (int c = 0; c < 128; ++c)
                if (const std::string one{static_cast<char>(c)}; sh::matchesWildcard(named, one))
                    members += one;
            set.remove_prefix(end + 2);
            continue;
        }
        int first = takeOne(), last = first;
        if (set.size() > 1 && set[0] == '-') takeOne(), last = takeOne();
        for (; first <= last; ++first) members += static_cast<char>(first);
    }
    return members;
}

class Tr final : public Cloned<Tr, Filter> {
public:
    Tr() : Cloned("+c|C|complement d|delete s|squeeze-repeats") {}

private:
    Early begin(System& system) override {
        const Words sets = std::exchange(options_.operands, {});
        const bool deletes = options_.has("d"), squeezes = options_.has("s");
        if (sets.size() < (deletes == squeezes && isGnu(system) ? 2U : 1U))
            return missingOperand(system);
        std::string from = membersOf(sets[0]);
        if (options_.has("c")) {
            const std::string named = std::exchange(from, {});
            for (int c = 0; c < 256; ++c)
                if (!isAmong(static_cast<char>(c), named)) from += static_cast<char>(c);
        }
        const std::string to = sets.size() > 1 ? membersOf(sets[1]) : from;
        if (to.empty() && !from.empty() && !deletes) return system.fail("STRING2 cannot be empty");
        for (std::size_t c = 0; c < becomes_.size(); ++c) becomes_[c] = static_cast<int>(c);
        for (std::size_t i = 0; i < from.size(); ++i)
            becomes_[from[i] & 0xff] = deletes ? -1 : to[std::min(i, to.size() - 1)] & 0xff;
        for (const char c : to) squeezed_[c & 0xff] = squeezes;
        return {};
    }
    void take(System& /*system*/, std::string_view bytes) override {
        for (const char c : bytes)
            if (const int made = becomes_[c & 0xff];
                made >= 0 &&
                (std::exchange(last_, made) != made || !squeezed_[static_cast<std::size_t>(made)]))
                out_ += static_cast<char>(made);
    }

    std::array<int, 256> becomes_{}; // A character that is deleted becomes -1.
    std::bitset<256> squeezed_;
    int last_ = -1;
};

class Rev final : public Cloned<Rev, Filter> {
public:
    Rev() : Cloned("") {}

private:
    void line(System& /*system*/, std::string_view text) override {
        for (std::size_t end = text.size(), start = end; end > 0; end = start) {
            for (--start; start > 0 && (text[start] & 0xc0) == 0x80;) --start;
            out_ += text.substr(start, end - start);
        }
        if (!lacksFeed_) out_ += '\n';
    }
};

class Uniq final : public Cloned<Uniq, Filter> {
public:
    Uniq() : Cloned("c|count d|repeated u|unique i|ignore-case") {}

private:
    void line(System& system, std::string_view text) override {
        if (options_.has("i") ? upperCase(text) != upperCase(last_) : text != last_) closed(system);
        if (count_++ == 0) last_ = text;
    }
    void closed(System& /*system*/) override {
        const std::int64_t count = std::exchange(count_, 0);
        if (count == 0 || options_.has(count > 1 ? "u" : "d")) return;
        print((options_.has("c") ? padLeft(count, 7) + ' ' : "") + last_);
    }

    std::string last_;
    std::int64_t count_ = 0;
};

class Wc final : public Cloned<Wc, Filter> {
public:
    Wc() : Cloned("l|lines w|words m|chars c|bytes") {}

private:
    using Counts = std::array<std::int64_t, 4>;
    static constexpr std::string_view letters = "lwmc";

    Early begin(System& system) override {
        if (options_.given.empty()) options_.given = {{"l", ""}, {"w", ""}, {"c", ""}};
        const Words& files = options_.operands;
        if (options_.given.size() == 1 && files.size() <= 1) return {};
        // GNU makes its columns as wide as the sum of the files' sizes.
        std::int64_t sum = 0;
        for (const std::string& file : files) sum += system.files().stat(file)->size;
        width_ = !isGnu(system) ? 9 : files.empty() ? 7 : std::to_string(sum).size();
        return {};
    }
    void take(System& /*system*/, std::string_view bytes) override {
        for (const char c : bytes) {
            counts_[0] += c == '\n';
            counts_[1] += !std::exchange(inWord_, !isSpace(c)) && !isSpace(c);
            counts_[2] += (c & 0xc0) != 0x80;
        }
        counts_[3] += std::ssize(bytes);
    }
    void report(const Counts& counts, const std::string& name) {
        Words cells;
        for (std::size_t i = 0; i < counts.size(); ++i)
            if (options_.has(letters.substr(i, 1))) cells.push_back(padLeft(counts[i], width_));
        if (!options_.operands.empty()) cells.push_back(name);
        print(joined(cells));
    }
    void closed(System& /*system*/) override {
        report(counts_, name_);
        for (std::size_t i = 0; i < total_.size(); ++i) total_[i] += std::exchange(counts_[i], 0);
        inWord_ = false;
    }
    void failed(System& system, Errno why) override {
        Filter::failed(system, why);
        if (why == Errno::IsDirectory) closed(system);
    }

    Next finish(System& /*system*/) override {
        if (options_.operands.size() > 1) report(total_, "total");
        return Next::exit(status_);
    }

    Counts counts_{}, total_{};
    bool inWord_ = false;
    std::size_t width_ = 0;
};

} // namespace

Started cat() {
    return started<Cat>();
}
Started less() {
    return started<Less>();
}
Started tee() {
    return started<Tee>();
}
Started cut() {
    return started<Cut>();
}
Started tr() {
    return started<Tr>();
}
Started rev() {
    return started<Rev>();
}
Started uniq() {
    return started<Uniq>();
}
Started wc() {
    return started<Wc>();
}

} // namespace maqueta::shell::tools
