// echo and printf.
#include "base/sentence.h"
#include "shell/applets/conversion.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

#include <cerrno>
#include <cstdlib>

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

    std::string_view next() {
        if (values_.empty()) return {};
        return std::exchange(values_, values_.subspan(1))[0];
    }

    // `parse` takes the number off the front of its text.
    template <class Number, class Parse>
    Number number(Parse parse) {
        const std::string_view given = next();
        if (given.empty() && (call_.dialect != Dialect::Ash || std::is_floating_point_v<Number>))
            return 0;
        if (given.starts_with('\'') || given.starts_with('"'))
            return given.size() > 1 ? static_cast<unsigned char>(given[1]) : 0;
        std::string_view rest = given;
        const Number value = parse(rest);
        if (given.empty() || !rest.empty()) {
            const std::string word(given);
            status = call_.warnAsProgram(pick(call_.dialect, "invalid number '" + word + '\'',
                                              word + ": expected numeric value",
                                              word + ": invalid number"));
            if (call_.dialect == Dialect::Ash) return 0;
        }
        return value;
    }

    std::int64_t integer() {
        return number<std::int64_t>([](std::string_view& rest) {
            const std::string digits(rest);
            char* end = nullptr;
            errno = 0;
            const std::int64_t value = std::strtoll(digits.c_str(), &end, 0);
            if (errno == ERANGE) throw Unknown{MAQUETA_TEXT("Remarks", "printf with ") + digits};
            rest.remove_prefix(static_cast<std::size_t>(end - digits.data()));
            return value;
        });
    }

    // `at` is behind a percent sign. Returns whether the output goes on.
    bool convert(std::string_view format, std::size_t& at) {
        const std::string_view written = format.substr(at - 1);
        const auto how = tools::Conversion::read(format, at, [&] { return integer(); });
        if (isOneOf(how.letter, "(aA") || (how.has('#') && !isOneOf(how.letter, "oxX")) ||
            (call_.dialect == Dialect::Ash &&
             (how.has('\'') || (how.letter == 'b' && written[1] != 'b'))))
            throw Unknown{"printf " + std::string(written)};
        if (isOneOf(how.letter, call_.bash() ? "sbcq" : "sbc")) return convertText(how);
        if (isOneOf(how.letter, "diuoxX")) {
            output += how.ofInteger(integer());
        } else if (isOneOf(how.letter, "fFeEgG")) {
            output += how.ofFraction(number<double>(tools::takeNumber));
        } else {
            status = call_.warnAsProgram(std::string(written) + ": invalid format");
            return false;
        }
        return true;
    }

    bool convertText(const tools::Conversion& how) {
        const std::string_view value = next();
        std::string shown;
        bool goesOn = true;
        if (how.letter == 'b')
            goesOn = appendUnescaped(shown, value, Escapes::Echo, call_.dialect);
        else if (how.letter == 'q')
            for (const char c : value)
                shown.append(isNamePart(c) || isOneOf(c, "%+-./:=@") ? "" : "\\") += c;
        else
            shown = value;
        if (how.letter == 'c') shown.resize(1);
        if (how.letter == 'q' && value.empty()) shown = "''";
        output += how.ofText(shown);
        return goesOn;
    }

    Invocation& call_;
    std::span<const std::string> values_;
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
