// A grammar makes random scripts. They are harmless, because a real shell runs them, too: every
// command's name is written here, and so is every file's, which lies in the working folder. They
// end, and their output does not depend on which process runs first.
#pragma once

#include "sim/rng.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace maqueta::tests {

class RandomScripts {
public:
    explicit RandomScripts(std::uint64_t seed) : rng_(seed) {}

    std::string next() { return expand("~(start)\n~(line)\n~(line)\n~(line)\n~(line)~(end)", 0); }

private:
    using Choices = std::vector<std::string_view>;

    // A ~(name) stands for one of that rule's choices. Deep down it is one of the first two.
    std::string expand(std::string_view shape, int depth) {
        constexpr int deep = 7;
        std::string made;
        for (std::size_t at = shape.find("~("); at != shape.npos; at = shape.find("~(")) {
            const std::size_t end = shape.find(')', at);
            const Choices& choices = rules_.at(shape.substr(at + 2, end - at - 2));
            const bool leaf = std::ranges::none_of(
                choices, [](std::string_view one) { return one.find("~(") != one.npos; });
            const std::size_t among = depth < deep || leaf ? choices.size() : 2;
            made.append(shape.substr(0, at))
                .append(expand(choices[rng_.next() % among], depth + 1));
            shape.remove_prefix(end + 1);
        }
        return made.append(shape);
    }

    sim::Rng rng_;
    const std::map<std::string_view, Choices> rules_{
        {"start",
         {"a=~(value) b=~(value) n=2; set -- ~(value) ~(value); ~(files); f() { ~(list); }",
          "a=~(value) c=~(value) n=1 m=7; ~(files); f() { local a=~(word); ~(list); return; }",
          "b=~(value) m=-3; set -- -a ~(value) -b x ''; ~(files); f() { ~(command); return 3; }"}},
        {"files", {"echo 'one two' >f1; printf 'x:y\\n z\\\\ w \\nend' >f2; : >g.txt"}},
        {"end", {"", "\n", "\necho \"$a|$b|$c|$n|$m|$#|$*\"", "\necho $?; cat f1 f2"}},
        // Only a line writes files or calls the function, so nothing races or recurses.
        {"line",
         {"~(list)",
          "~(list); echo $?",
          "~(command); echo $?",
          "f ~(word) ~(word); echo $? $a",
          "a=~(word) f; echo \"$a\"",
          "f || echo failed",
          "{ ~(list); } >f3; cat f3",
          "echo ~(word) >>f1",
          "set ~(setting)",
          "IFS=~(separators)",
          "cat <<E\n~(inDocument) '~(inDocument)' \"\n\t~(inDocument)\nE",
          "cat <<'E'\n$a \\$b `c`\nE",
          "read -r a b <<-E\n\t~(inDocument) ~(inDocument)\n\tE",
          "trap 'echo left $?' EXIT",
          "exec 3>f3; echo ~(word) >&3; exec 3>&-; cat f3",
          "{ ~(list); } & wait $!; echo $?",
          "echo 'echo $1 $#; c=5; return 4' >f3; . ./f3; echo $? $c",
          "while getopts ab:c o; do echo \"$o $OPTARG $OPTIND\"; done",
          "alias say='echo said '\nsay ~(word)",
          "readonly c"}},
        {"list",
         {"~(simple)", "~(simple)", "~(command)", "~(command); ~(command)",
          "~(command)\n~(command)", "~(command) && ~(command)", "~(command) || ~(command)",
          "! ~(simple)", "~(test) && ~(command) || ~(command)"}},
        {"command",
         {"~(simple)",
          "~(simple)",
          "~(simple)",
          "~(simple)",
          "~(simple)",
          "~(test)",
          "{ ~(list); }",
          "( ~(list) )",
          "if ~(test); then ~(list); fi",
          "if ~(list); then ~(list); elif ~(test); then ~(simple); else ~(list); fi",
          "for ~(name) in ~(word) ~(word); do ~(list); done",
          "for c do ~(simple); done",
          "for i in 1 2; do for j in x y; do ~(test) && ~(jump); echo $i$j; done; done",
          "(k=; while [ ${#k} -lt 2 ]; do k=x$k; ~(list); done)",
          "(k=; until [ \"$k\" = xx ]; do k=x$k; ~(simple); ~(jump); done)",
          "case ~(word) in ~(pattern)) ~(list);; (~(pattern)|~(pattern)) echo two;; *) ;; esac",
          "~(command) | ~(filter)",
          "{ ~(list); } >/dev/null",
          "{ echo e >&2; } 2>&1",
          "while read ~(raw) a b; do echo \"<$a><$b>\"; done <f2"}},
        {"filter",
         {"cat", "wc -l", "tr a-c A-C", "sort", "(cat; exit 2)",
          "while read ~(raw) a b; do echo \"[$a][$b]\"; done",
          "{ IFS=~(separators) read ~(raw) a b c; echo \"$?[$a][$b][$c]\"; cat; }"}},
        {"raw", {"", "-r"}},
        {"jump", {"break", "continue", "break 2", "continue 2", ":"}},
        {"simple",
         {"echo ~(word)",
          "printf '<%s>' ~(word) ~(word)",
          "printf '<%s>' ~(word)",
          "echo ~(word) ~(word)",
          "~(name)=~(word)",
          "~(name)=~(word) ~(name)=~(word)",
          "echo $((~(sum)))",
          "n=$((~(sum)))",
          "echo $((n ~(assign) ~(sum)))",
          "printf '~(format)\\n' ~(value) ~(number)",
          "printf '~(numeric)|' ~(number)",
          "echo ~(flag) ~(escaped) ~(word)",
          "true",
          "false",
          "unset ~(name)",
          "set -- ~(word) ~(word)",
          "shift",
          "export ~(name)=~(word)",
          "eval 'echo $a;' ~(name)=1",
          "(exit ~(digit))",
          "cat <missing",
          "no-such-program",
          "~(name)=~(word) :",
          "~(name)=~(word) true",
          "command echo ~(word)",
          "~(rare)"}},
        {"rare",
         {"exit ~(digit)", "echo ${c?}", "shift 2", "unset IFS", "type echo", "eval false"}},
        {"setting", {"-e", "-u", "-f", "+e", "-o pipefail", "-a", "-C"}},
        {"separators", {":", "' :'", "''", "b", "' '", "/:"}},
        {"test",
         {"[ ~(quoted) = ~(quoted) ]", "[ ~(number) ~(compare) ~(number) ]", "[ ~(word) ]",
          "test ~(unary) ~(quoted)", "[ ! ~(unary) ~(file) ]", "[ ~(word) != ~(word) ]",
          "[ -n ~(quoted) -a ~(number) ~(compare) 2 -o ~(unary) ~(file) ]", "[ \\( ~(quoted) \\) ]",
          "[[ ~(quoted) == ~(value) && -n ~(quoted) ]]", "true", "false"}},
        {"compare", {"-eq", "-ne", "-lt", "-le", "-gt", "-ge"}},
        {"unary", {"-n", "-z", "-f", "-d", "-e", "-s"}},
        {"file", {"f1", "g.txt", "missing", "."}},
        {"name", {"a", "b", "c"}},
        {"parameter", {"a", "b", "c", "n", "1", "2"}},
        {"word", {"~(value)", "$~(name)", "~(piece)", "~(piece)", "~(piece)~(piece)", "~(quoted)"}},
        {"piece",
         {"~(value)", "${~(parameter)}", "~(quoted)", "~(expansion)", "~(expansion)", "\"$@\"",
          "$@", "$*", "\"$*\"", "f?", "*.txt", "[fg]*[12t]", "\\*", "\\ ", "$'a\\tb'"}},
        {"quoted", {"\"$~(name)\"", "\"~(inQuotes)\"", "\"~(inQuotes)~(inQuotes)\""}},
        {"inQuotes",
         {"x y", "${~(parameter)}", "~(expansion)", "~(expansion)", "\\$a", "\\\\", "\\n", "$*",
          "*", ""}},
        // BusyBox hangs at an error in a $(...) of a here-document, so these hold none.
        {"inDocument",
         {"x y", "${~(parameter)}", "${~(name)~(default)~(value)}", "${~(name)~(trim)~(pattern)}",
          "$(echo ~(value))", "$((~(sum)))", "\\$a", "\\\\", "$*", ""}},
        {"expansion",
         {"${#~(name)}", "${~(parameter)}", "$#", "$?", "${~(parameter)~(default)~(word)}",
          "${~(name):=~(value)}", "${~(parameter)~(trim)~(pattern)}", "${~(name):~(digit)}",
          "${~(name):~(digit):~(number)}", "${~(name): -2}", "${~(name)/~(plainPattern)/Q}",
          "${~(name)//~(plainPattern)}", "$( ~(list) )", "$(echo ~(word))", "`echo ~(value)`",
          "$((~(sum)))"}},
        {"default", {"-", ":-", "+", ":+"}},
        {"trim", {"#", "##", "%", "%%"}},
        {"plainPattern", {"a", "b*", "?", "[a-c]", "[!a]", "' '", ":"}},
        {"pattern",
         {"~(plainPattern)", "*", "*~(plainPattern)", "~(plainPattern)*", "\"$a\"", "$b", "\\*",
          "*[[:digit:]]", "''", "*.*"}},
        {"value",
         {"abc", "a", "12", "''", "'a b'", "' a  b '", "a:b::c", "x.tar.gz", "'f*'", "b/a/b",
          "'a\\b'", "\"it's\"", "0"}},
        {"flag", {"-n", "-e", "-ne", "-x", "--"}},
        {"escaped", {"'a\\tb'", "'\\0101\\n'", "'a\\cb'", "'\\\\'", "'\\x41\\q'"}},
        {"format", {"%s", "%5s|%-4s|", "%.2s %d", "%b", "%c%%", "\\101%s\\t"}},
        {"numeric", {"%d", "%05d", "%-4d", "%+d", "%x", "%#o", "%.3d", "%6.2f", "%e", "%g", "%u"}},
        {"digit", {"0", "1", "2", "3"}},
        {"number", {"0", "1", "2", "10", "-1", "255", "$#", "${n:-0}"}},
        {"sum",
         {"~(operand)", "~(operand) ~(operator) ~(operand)", "~(sum) ~(operator) ~(sum)",
          "(~(sum))", "~(operand) ? ~(operand) : (~(sum))", "~(operand) ~(divide) 3",
          "(~(sum)) << ~(digit)"}},
        {"operand", {"1", "2", "7", "0", "m", "${m:-4}", "-5", "0x1f", "010", "!m", "~3"}},
        {"operator", {"+", "-", "*", "<", "<=", ">", "==", "!=", "&", "|", "^"}},
        {"divide", {"/", "%", "&&", "||", ">>"}},
        {"assign", {"=", "+=", "-=", "*=", "|="}},
    };
};

} // namespace maqueta::tests
