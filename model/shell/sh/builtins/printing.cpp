// echo and printf.
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

#include <array>
#include <charconv>

namespace maqueta::shell::sh {
namespace {

class Formatter {
public:
    Formatter(Invocation& call, std::span<const std::string> values)
        : call_(call), values_(values) {}

    // The format is used again while there are values.
    void run(std::string_view format) {
        for (std::size_t before = std::string::npos; before != values_.size();) {
            before = values_.size();
            meter_.spend(format.size());
            if (!once(format) || values_.empty()) break;
        }
        call_.system.charge(static_cast<std::int64_t>(meter_.spent / 256));
    }

    std::string output;
    int status = 0;

private:
    struct Spec {
        std::string flags;
        std::int64_t width = 0;
        std::optional<std::int64_t> precision = {};
        char conversion = 0;

        bool has(char flag) const { return isOneOf(flag, flags); }
    };

    bool once(std::string_view format) {
        for (std::size_t at = 0; at < format.size();) {
            keepWithin(output.size(), bounds::heldBytes);
            const char c = format[at++];
            if (c == '\\') {
                if (!appendEscape(output, format, at, Escapes::Format, call_.dialect)) return false;
            } else if (c != '%' || format.substr(at).starts_with('%')) {
                output += c;
                at += c == '%' ? 1 : 0;
            } else if (!convert(format, at)) {
                return false;
            }
        }
        return true;
    }

    Spec takeSpec(std::string_view format, std::size_t& at) {
        const auto sees = [&](std::string_view these) {
            return at < format.size() && isOneOf(format[at], these);
        };
        const auto skip = [&](std::string_view these) {
            const bool found = sees(these);
            if (found) ++at;
            return found;
        };
        const auto count = [&] {
            constexpr auto most = static_cast<std::int64_t>(bounds::wordBytes);
            std::int64_t value = 0;
            if (skip("*")) return std::clamp(integer(), -most, most);
            while (sees("0123456789")) value = std::min(value * 10 + (format[at++] - '0'), most);
            return value;
        };
        Spec spec;
        while (sees("-+ #0'")) spec.flags += format[at++];
        spec.width = count();
        if (spec.width < 0) spec.flags += '-';
        if (skip(".")) spec.precision = count();
        if (spec.precision < 0) spec.precision.reset();
        while (sees("hlLz")) ++at;
        spec.conversion = at < format.size() ? format[at++] : '\0';
        return spec;
    }

    std::optional<std::string_view> next() {
        if (values_.empty()) return std::nullopt;
        return std::exchange(values_, values_.subspan(1))[0];
    }

    // `parse` is given the digits without blanks and sign, and returns where it stopped.
    template <class Number, class Parse>
    Number number(Parse parse) {
        const std::optional<std::string_view> given = next();
        if (!given || (given->empty() && call_.dialect != Dialect::Ash)) return 0;
        if (given->starts_with('\'') || given->starts_with('"'))
            return given->size() > 1 ? static_cast<unsigned char>((*given)[1]) : 0;
        std::string_view digits =
            given->substr(std::min(given->find_first_not_of(" \t\n"), given->size()));
        const bool negative = digits.starts_with('-');
        if (negative || digits.starts_with('+')) digits.remove_prefix(1);
        Number value = 0;
        const std::from_chars_result read = parse(digits, value);
        if (read.ec != std::errc() || read.ptr != digits.data() + digits.size()) {
            const std::string word(*given);
            status = call_.warnAsProgram(pick(call_.dialect, "invalid number '" + word + '\'',
                                              word + ": expected numeric value",
                                              word + ": invalid number"));
            if (call_.dialect == Dialect::Ash) return 0;
        }
        return negative ? 0 - value : value;
    }

    std::int64_t integer() {
        return static_cast<std::int64_t>(
            number<std::uint64_t>([](std::string_view digits, std::uint64_t& value) {
                const bool hex = digits.starts_with("0x") || digits.starts_with("0X");
                return std::from_chars(digits.data() + (hex ? 2 : 0), digits.data() + digits.size(),
                                       value,
                                       hex                       ? 16
                                       : digits.starts_with('0') ? 8
                                                                 : 10);
            }));
    }

    // `at` is behind a percent sign. Returns whether the output goes on.
    bool convert(std::string_view format, std::size_t& at) {
        const std::string_view written = format.substr(at - 1);
        spec_ = takeSpec(format, at);
        const char conversion = spec_.conversion;
        if (isOneOf(conversion, call_.bash() ? "sbcq" : "sbc")) return convertText();
        if (call_.bash() && isOneOf(conversion, "(aA"))
            throw Unknown{std::string("printf %") + conversion};
        if (isOneOf(conversion, "diuoxX")) {
            convertInteger();
        } else if (isOneOf(conversion, "fFeEgG")) {
            convertFraction();
        } else {
            status = call_.warnAsProgram(std::string(written) + ": invalid format");
            return false;
        }
        return true;
    }

    bool convertText() {
        const char conversion = spec_.conversion;
        const std::string_view value = next().value_or("");
        std::string shown;
        bool goesOn = true;
        if (conversion == 'b')
            goesOn = appendUnescaped(shown, value, Escapes::Echo, call_.dialect);
        else if (conversion == 'c')
            shown.assign(1, value.empty() ? '\0' : value[0]);
        else if (conversion == 'q')
            for (const char c : value)
                shown.append(isNamePart(c) || isOneOf(c, "%+-./:=@") ? "" : "\\") += c;
        else
            shown = value;
        if (conversion == 'q' && value.empty()) shown = "''";
        if (spec_.precision && conversion != 'c')
            shown.resize(
                std::min<std::size_t>(shown.size(), static_cast<std::size_t>(*spec_.precision)));
        pad({}, shown, false);
        return goesOn;
    }

    std::string signOf(bool negative) const {
        return negative ? "-" : spec_.has('+') ? "+" : spec_.has(' ') ? " " : "";
    }

    void convertInteger() {
        const std::int64_t value = integer();
        const char conversion = spec_.conversion;
        const bool hasSign = isOneOf(conversion, "di"), hex = isOneOf(conversion, "xX");
        const auto bits = static_cast<std::uint64_t>(value);
        std::array<char, 24> buffer{};
        std::string digits(buffer.data(),
                           std::to_chars(buffer.data(), buffer.data() + buffer.size(),
                                         hasSign && value < 0 ? 0 - bits : bits,
                                         hex                 ? 16
                                         : conversion == 'o' ? 8
                                                             : 10)
                               .ptr);
        if (spec_.precision == 0 && value == 0) digits.clear();
        if (spec_.precision > std::ssize(digits))
            digits.insert(0, static_cast<std::size_t>(*spec_.precision) - digits.size(), '0');
        if (spec_.has('#') && conversion == 'o' && !digits.starts_with('0')) digits.insert(0, "0");
        pad(hasSign                               ? signOf(value < 0)
            : hex && spec_.has('#') && value != 0 ? std::string{'0', conversion}
                                                  : "",
            digits, !spec_.precision);
    }

    void convertFraction() {
        constexpr std::int64_t mostDecimals = 100;
        const auto value = number<double>([](std::string_view digits, double& read) {
            const auto result = std::from_chars(digits.data(), digits.data() + digits.size(), read);
            if (result.ec != std::errc()) read = 0; // libc++ leaves an infinity for one too large.
            return result;
        });
        const char conversion = static_cast<char>(spec_.conversion | ' ');
        const auto style = conversion == 'f'   ? std::chars_format::fixed
                           : conversion == 'e' ? std::chars_format::scientific
                                               : std::chars_format::general;
        std::array<char, 512> buffer{};
        const char* end =
            std::to_chars(buffer.data(), buffer.data() + buffer.size(), value < 0 ? -value : value,
                          style,
                          static_cast<int>(std::min(spec_.precision.value_or(6), mostDecimals)))
                .ptr;
        pad(signOf(value < 0), std::string(buffer.cbegin(), end), true);
    }

    void pad(std::string_view prefix, std::string body, bool takesZeros) {
        if (isOneOf(spec_.conversion, "XEFG"))
            for (char& c : body) c = c >= 'a' ? static_cast<char>(c ^ ' ') : c;
        const auto missing = static_cast<std::size_t>(std::max<std::int64_t>(
            std::abs(spec_.width) - std::ssize(prefix) - std::ssize(body), 0));
        if (spec_.has('-'))
            output.append(prefix).append(body).append(missing, ' ');
        else if (takesZeros && spec_.has('0'))
            output.append(prefix).append(missing, '0').append(body);
        else
            output.append(missing, ' ').append(prefix).append(body);
    }

    Invocation& call_;
    std::span<const std::string> values_;
    Spec spec_;
    Meter meter_;
};

} // namespace

int runEcho(Invocation& call) {
    const bool dash = call.dialect == Dialect::Dash;
    bool escapes = dash, endsLine = true;
    std::size_t at = 1;
    for (; at < call.args.size(); ++at) {
        const std::string& word = call.args[at];
        if (dash ? at > 1 || word != "-n"
                 : word.size() < 2 || word[0] != '-' ||
                       word.find_first_not_of("neE", 1) != std::string::npos)
            break;
        for (const char letter : word) {
            endsLine = endsLine && letter != 'n';
            escapes = letter == 'e' || (escapes && (letter != 'E' || !call.bash()));
        }
    }
    std::string line;
    for (const std::size_t first = at; at < call.args.size(); ++at) {
        if (at > first) line += ' ';
        if (!escapes)
            line += call.args[at];
        else if (!appendUnescaped(line, call.args[at], Escapes::Echo, call.dialect))
            return call.print(line);
    }
    if (endsLine) line += '\n';
    return call.print(line);
}

int runPrintf(Invocation& call) {
    std::span<const std::string> words = std::span(call.args).subspan(1);
    const bool assigns = call.bash() && call.shell && words.size() > 1 && words[0] == "-v";
    if (assigns && !isName(words[1])) throw Unknown{"printf -v " + words[1]};
    if (assigns) words = words.subspan(2);
    if (!words.empty() && words[0] == "--") words = words.subspan(1);
    if (words.empty()) return call.warnAsProgram("usage: printf FORMAT [ARGUMENT...]") + 1;
    Formatter formatter(call, words.subspan(1));
    formatter.run(words[0]);
    if (assigns) call.shell->assign(call.args[2], formatter.output);
    return std::max(assigns ? 0 : call.print(formatter.output), formatter.status);
}

} // namespace maqueta::shell::sh
