// Options reads a program's arguments as getopt_long() does.
#pragma once

#include "shell/process/system.h"

namespace maqueta::shell {

class Options {
public:
    Options() = default;
    // `known` lists the options with blanks between them: "q|quiet O|output-document: color?".
    // Bars join the names of one option, and its first name is the one to ask for. A colon means
    // that it takes a value, and a question mark that one may be attached. After a leading "+" the
    // first operand ends the options. An option that is not listed is System::unknown().
    Options(System& system, std::string_view known) : Options(system, known, system.args()) {}
    Options(System& system, std::string_view known, const Words& args);

    // False after an error was printed. The program must then exit with `status`.
    explicit operator bool() const { return status == 0; }
    bool has(std::string_view name) const;
    // Returns the last value that the option got.
    std::string value(std::string_view name, std::string_view otherwise = {}) const;
    Words values(std::string_view name) const;
    // Returns the one of these letters that came last, or 0.
    char lastOf(std::string_view letters) const;

    std::vector<std::pair<std::string, std::string>> given; // each option's first name and value
    Words operands;
    int status = 0;
};

// The whole text must be the number, which may have a sign.
std::optional<std::int64_t> wholeNumber(std::string_view text, int radix = 10);
// Parses "5", "0.25", "2m", "1h", "1d" and "infinity", as sleep and timeout do.
std::optional<sim::Duration> lengthOfTime(std::string_view text);

} // namespace maqueta::shell
