// Helpers with which tools parse and format text, numbers, dates and error messages.
#pragma once

#include "base/strings.h"
#include "shell/applets/options.h"

namespace maqueta::shell::tools {

inline constexpr std::size_t nowhere = std::string_view::npos;
inline constexpr std::string_view busyboxBanner =
    "BusyBox v1.36.1 (2023-05-18 22:34:17 UTC) multi-call binary.\n";

using Pieces = std::vector<std::string_view>;

using base::isDigit, base::isListed, base::isSpace, base::split, base::upperCase, base::wordsOf;

constexpr bool isAmong(char c, std::string_view these) {
    return these.find(c) != nowhere;
}

std::string concat(std::initializer_list<std::string_view> parts);
std::string joined(std::span<const std::string> words, std::string_view between = " ");
// Stops replacing when the result has grown large.
std::string withReplaced(std::string_view text, std::string_view mark, std::string_view by);
Pieces linesOf(std::string_view text); // without line feeds
Pieces linesWithFeeds(std::string_view text);
std::string padLeft(std::string_view text, std::size_t width, char fill = ' ');
std::string padLeft(std::int64_t number, std::size_t width, char fill = ' ');
std::string padRight(std::string_view text, std::size_t width);
std::string inRadix(std::uint64_t number, int radix, std::size_t width = 0);
// Returns "1.050" for 1050 with three places. The number is not negative.
std::string withPoint(std::int64_t number, std::size_t places);
// Takes the escape that follows a backslash, such as "n" or "101", from the front of the text.
char takeEscape(std::string_view& text);
std::string unescaped(std::string_view text);

// Takes the number off the front, as strtod() does. Without one, returns 0 and leaves the text.
double takeNumber(std::string_view& text);
// Parses "512", "4k", "10M" and "1GB". A size is never negative.
std::optional<std::int64_t> sizeInBytes(std::string_view text);
std::string humanSize(const System& system, std::int64_t bytes);
// What `time` prints. Bash words it as GNU does.
std::string reportOfTime(sim::Duration took, bool gnu);

// One of + - * / %, wrapping around instead of overflowing. A divisor must not be 0.
std::int64_t calculated(std::int64_t a, char sign, std::int64_t b);
// The relation is "<", "<=", "=", "==", "!=", ">=" or ">".
bool satisfies(std::partial_ordering order, std::string_view relation);

// The format is that of strftime(), and the zone is UTC.
std::string formatDate(std::int64_t unixSeconds, std::string_view format, std::int64_t nanos = 0);
// Parses what `date -d` takes, and returns seconds since 1970.
std::optional<std::int64_t> readDate(std::string_view text, std::int64_t now);

inline bool isGnu(const System& system) {
    return system.userland() == Userland::Gnu;
}

// One message as BusyBox and GNU word it. A "%" stands for the subject.
struct Wording {
    std::string_view busybox = "%";
    std::string_view gnu = "%";

    std::string about(const System& system, std::string_view subject = {}) const;
};
// Prints an error and returns 1.
int complain(System& system, Wording wording, std::string_view subject = {});
// Each prints an error and returns 1, or with Errno::None prints nothing and returns 0.
int complain(System& system, Wording wording, std::string_view subject, Errno why);
// Prints "can't remove 'x': ..." or "cannot remove 'x': ...".
int cannot(System& system, std::string_view verb, std::string_view path, Errno why);
int missingOperand(System& system);
int invalidNumber(System& system, std::string_view number);

// The entries of /etc/passwd or /etc/group.
class Accounts {
public:
    struct Entry {
        std::string name;
        std::uint32_t id = 0;
        std::uint32_t group = 0; // users only
        std::string home;
    };
    static Accounts users(System& system) { return {system, "/etc/passwd"}; }
    static Accounts groups(System& system) { return {system, "/etc/group"}; }

    const Entry* find(std::uint32_t id) const;
    const Entry* find(std::string_view name) const;
    std::string nameOf(std::uint32_t id) const; // An id without a name is shown as its number.
    std::optional<std::uint32_t> idOf(std::string_view nameOrNumber) const;

private:
    Accounts(System& system, std::string_view file);

    std::vector<Entry> entries_;
};

} // namespace maqueta::shell::tools
