#include "shell/applets/rare_uses.h"

#include "base/strings.h"

#include <re2/re2.h>

#include <algorithm>

namespace maqueta::shell {
namespace {

// Both expressions must be found.
struct RareUse {
    std::string_view tools;
    RE2 options;       // Sorted, with a space between them.
    RE2 operands = ""; // With a line feed between them.
};

} // namespace

bool isRareUse(const System& system, Words options, const Words& operands) {
    static const RareUse everywhere[] = {
        // Assignments without a value, to variables that this awk lacks, or among the files.
        {"awk", R"(-v=(\w*( |$)|(RS|OFMT|CONVFMT|IGNORECASE)=))"},
        {"awk", "", R"(\n\w+=[^}]*$|length +\$)"},
        {"base64 date uniq", "", "^[^+].*\n|\n\\+"}, // A second operand.
        {"cat cp du find grep head ls stat tail tar", "", R"(/proc/\d+/(root|cwd)\b)"},
        {"cut", "-[bc]=.*-[bcdfs]=|-f=.*-f=|-d=\n"},
        {"date", "-I=[^dhmsn ]|-rfc-3339=n"},
        // Conversions, flags and widths that formatDate() lacks.
        {"date", "", "[^%](%%)*%([EGOVgq^#+]|[-_0][^CdeHIjklmMSuUwWy]|[1-9][^N]|:[^z])"},
        {"expr", "", R"(\nquote\n|\n-?\d{20}|\n +\d+$|expr\n[-0]0+$)"},
        {"grep egrep fgrep", "-[Lcl]=.*-[clq]=|-[ABC]=.*-o=|-m=0"},
        {"grep", "-E=", R"(^[^([\\]*\))"}, // A parenthesis that closes nothing.
        {"head tail", "-c=.*-n="},
        {"od", "-[ct]=.*-t="},
        {"sed", "", "^#n"},
        // An exponent, or an end that would be rounded in the wrong direction.
        {"seq", "", R"((?s)\d[ex]|-.*\.\d+$)"},
        {"sort", R"(-t=(\S\S|.*-t=)|-k=\S*,\S*b)"},
        {"touch", "-a=$"},
        {"wc", "c= -c|l= -l|m= -m|w= -w"},
        {"tr", "", R"(\[=.=\]|\[.\*\d*\])"}};
    static const RareUse inBusybox[] = {
        // What only GNU has.
        {"base64 cat cut df du head id ln readlink rm seq sort stat tail tee tr uniq wc", "^--"},
        {"grep egrep fgrep", "^--([^c]|co[^l])|-P="},
        {"date touch", R"(-d=(@-|[^@\d]|\S*T|\d+ )|-rfc-3339)"},
        {"date", "", R"(%\d?N|%:z)"},
        {"dirname", "", "\n"},
        {"head", R"(=\+)"},
        {"mktemp", "", "[^X]X{0,5}$"},
        {"sed", "", R"(\\x|^\S*[aic] .*\\[abfv])"},
        // What BusyBox does in its own way.
        {"grep egrep fgrep", "-[AC]=.*-m=|(-e=.*-e=|-f=).*-o=|-o=.*-v="},
        {"sed tail", "", "(^|\n)-\n|\n.*\n-$"},
        {"seq", "", R"(\.\d*[1-46-9]\n.*$)"}, // Rounding errors decide about the last number.
        {"sort", "-s=.*-u=|r.*-s="},
        {"tr", "", R"(.\\-.|\\[^\w\\\n].*\n|\n\\[^\w\\])"}};

    const std::string_view tool = system.name();
    const auto isMet = [&](const RareUse& use) {
        return base::isListed(tool, use.tools) &&
               RE2::PartialMatch(base::joined(options, " "), use.options) &&
               RE2::PartialMatch(base::joined(operands, "\n"), use.operands);
    };
    std::ranges::sort(options);
    // An image that the catalogue lacks may have either kind of tools.
    return std::ranges::any_of(everywhere, isMet) ||
           (std::ranges::any_of(inBusybox, isMet) && system.files().stat("/bin/busybox"));
}

} // namespace maqueta::shell
