#include "shell/applets/words.h"

#include "shell/limits.h"
#include "shell/sh/syntax/escapes.h"

#include <charconv>

namespace maqueta::shell::tools {

std::string concat(std::initializer_list<std::string_view> parts) {
    return base::joined(parts, "");
}

std::string joined(std::span<const std::string> words, std::string_view between) {
    return base::joined(words, between);
}

std::string withReplaced(std::string_view text, std::string_view mark, std::string_view by) {
    std::string made;
    for (std::size_t place = 0; !mark.empty() && made.size() < limits::pipeBytes &&
                                (place = text.find(mark)) != nowhere;) {
        made.append(text.substr(0, place)) += by;
        text.remove_prefix(place + mark.size());
    }
    return made.append(text);
}

Pieces linesOf(std::string_view text) {
    Pieces lines = split(text, '\n');
    if (lines.back().empty()) lines.pop_back();
    return lines;
}

Pieces linesWithFeeds(std::string_view text) {
    Pieces lines = linesOf(text);
    for (std::string_view& line : lines)
        line = text.substr(static_cast<std::size_t>(line.data() - text.data()), line.size() + 1);
    return lines;
}

std::string padLeft(std::string_view text, std::size_t width, char fill) {
    return std::string(width - std::min(width, text.size()), fill).append(text);
}
std::string padLeft(std::int64_t number, std::size_t width, char fill) {
    return padLeft(std::to_string(number), width, fill);
}
std::string padRight(std::string_view text, std::size_t width) {
    return std::string(text).append(width - std::min(width, text.size()), ' ');
}

std::string inRadix(std::uint64_t number, int radix, std::size_t width) {
    char digits[64];
    const char* const end = std::to_chars(digits, std::end(digits), number, radix).ptr;
    return padLeft({digits, static_cast<std::size_t>(end - digits)}, width, '0');
}

std::string withPoint(std::int64_t number, std::size_t places) {
    std::string digits = padLeft(number, places + 1, '0');
    return places == 0 ? digits : digits.insert(digits.size() - places, ".");
}

char takeEscape(std::string_view& text) {
    std::string meant;
    std::size_t length = 0;
    sh::appendEscape(meant, text, length, sh::Escapes::Quote, sh::Dialect::Ash);
    // Unlike a shell, a tool drops a backslash that means nothing.
    if (length == 0 && !text.empty()) meant = text[length++];
    text.remove_prefix(length);
    return meant[0];
}

std::string unescaped(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        const char c = text[0];
        text.remove_prefix(1);
        plain += c == '\\' ? takeEscape(text) : c;
    }
    return plain;
}

double takeNumber(std::string_view& text) {
    std::string_view digits = base::trimmed(text);
    const bool negative = digits.starts_with('-');
    if (negative || digits.starts_with('+')) digits.remove_prefix(1);
    const bool hex = digits.starts_with("0x");
    double value = 0;
    const auto [end, error] =
        std::from_chars(digits.data() + (hex ? 2 : 0), digits.data() + digits.size(), value,
                        hex ? std::chars_format::hex : std::chars_format::general);
    if (error != std::errc() || digits.starts_with('-')) return 0;
    text = {end, text.data() + text.size()};
    return negative ? -value : value;
}

std::optional<std::int64_t> sizeInBytes(std::string_view text) {
    constexpr std::int64_t largest = 1LL << 50;
    const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const std::optional<std::int64_t> number = wholeNumber(text.substr(0, digits));
    if (!number) return std::nullopt;
    std::int64_t size = std::min(*number, largest);
    const std::string_view unit = text.substr(digits);
    if (unit.empty() || unit == "c") return size;
    if (unit == "b") return std::min(size * 512, largest);
    const std::size_t power = std::string_view("KMGT").find(upperCase(unit)[0]);
    const std::string_view rest = unit.substr(1);
    if (power == nowhere || (!rest.empty() && rest != "B" && rest != "iB")) return std::nullopt;
    for (std::size_t i = 0; i <= power; ++i)
        size = std::min(size * (rest == "B" ? 1000 : 1024), largest);
    return size;
}

// GNU rounds up and shows tenths below 10. BusyBox rounds to the nearest tenth.
std::string humanSize(const System& system, std::int64_t bytes) {
    if (bytes < 1024) return std::to_string(bytes);
    std::int64_t unit = 1024;
    const char* suffix = "KMGTP";
    for (; bytes / unit >= 1024 && suffix[1] != '\0'; ++suffix) unit *= 1024;
    const std::int64_t tenths = (bytes * 10 + (isGnu(system) ? unit - 1 : unit / 2)) / unit;
    if (isGnu(system) && tenths >= 100) return std::to_string((tenths + 9) / 10) + *suffix;
    return withPoint(tenths, 1) + *suffix;
}

std::string reportOfTime(sim::Duration took, bool gnu) {
    const std::string minutes = std::to_string(took.wholeSeconds() / 60);
    const std::int64_t millis = took.ns / 1'000'000 % 60'000;
    return gnu ? "\nreal\t" + minutes + 'm' + withPoint(millis, 3) +
                     "s\nuser\t0m0.000s\nsys\t0m0.000s\n"
               : "real\t" + minutes + "m " + withPoint(millis / 10, 2) +
                     "s\nuser\t0m 0.00s\nsys\t0m 0.00s\n";
}

std::int64_t calculated(std::int64_t a, char sign, std::int64_t b) {
    std::int64_t result = 0;
    if (sign == '+')
        __builtin_add_overflow(a, b, &result);
    else if (sign == '-')
        __builtin_sub_overflow(a, b, &result);
    else if (sign == '*' || (sign == '/' && b == -1))
        __builtin_mul_overflow(a, b, &result);
    else if (b != -1)
        result = sign == '/' ? a / b : a % b;
    return result;
}

bool satisfies(std::partial_ordering order, std::string_view relation) {
    if (relation == "!=") return std::is_neq(order);
    return std::is_eq(order) ? relation.ends_with('=')
                             : relation[0] == (std::is_lt(order) ? '<' : '>');
}

std::string Wording::about(const System& system, std::string_view subject) const {
    return base::replaced(isGnu(system) ? gnu : busybox, "%", subject);
}

int complain(System& system, Wording wording, std::string_view subject, Errno why) {
    if (why == Errno::None) return 0;
    return system.fail(withReason(wording.about(system, subject), why));
}

int complain(System& system, Wording wording, std::string_view subject) {
    return system.fail(wording.about(system, subject));
}

int cannot(System& system, std::string_view verb, std::string_view path, Errno why) {
    return complain(system, {"can't %", "cannot %"}, concat({verb, " '", path, "'"}), why);
}

int missingOperand(System& system) {
    const std::string_view name = system.name();
    if (isGnu(system))
        return system.fail(
            concat({"missing operand\nTry '", name, " --help' for more information."}));
    system.err(concat({busyboxBanner, "\nUsage: ", name, " [OPTIONS] ARGS...\n"}));
    return 1;
}

int invalidNumber(System& system, std::string_view number) {
    return complain(system, {"invalid number '%'", "invalid number: '%'"}, number);
}

Accounts::Accounts(System& system, std::string_view file) {
    constexpr std::size_t mostRead = 16 << 10;
    const std::string content = system.files().read(file, 0, mostRead).value;
    system.chargeFor(content);
    for (const std::string_view line : linesOf(content)) {
        const Pieces fields = split(line, ':');
        const auto numberAt = [&](std::size_t i) {
            return base::wholeNumber<std::uint32_t>(fields[i]).value_or(0);
        };
        if (fields.size() > 3)
            entries_.push_back({std::string(fields[0]), numberAt(2), numberAt(3),
                                std::string(fields.size() > 5 ? fields[5] : "")});
    }
}

const Accounts::Entry* Accounts::find(std::uint32_t id) const {
    return base::findBy(entries_, &Entry::id, id);
}

const Accounts::Entry* Accounts::find(std::string_view name) const {
    return base::findBy(entries_, &Entry::name, name);
}

std::string Accounts::nameOf(std::uint32_t id) const {
    const Entry* entry = find(id);
    return entry ? entry->name : std::to_string(id);
}

std::optional<std::uint32_t> Accounts::idOf(std::string_view nameOrNumber) const {
    if (const Entry* entry = find(nameOrNumber)) return entry->id;
    return base::wholeNumber<std::uint32_t>(nameOrNumber);
}

} // namespace maqueta::shell::tools
