// test, [ and the [[ of ash, which is a command like any other.
#include "base/sentence.h"
#include "shell/applets/pattern.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/wildcard.h"

namespace maqueta::shell::sh {
namespace {

class Test {
public:
    Test(Invocation& call, std::span<const std::string> words)
        : call_(call), words_(words), doubled_(call.args[0] == "[[") {}

    // With few words their number decides what they mean, as POSIX says.
    bool whole() {
        const std::size_t count = words_.size();
        if (count < 2) return count == 1 && !words_[0].empty();
        if (count == 3 && isBinary(words_[1])) return binary();
        if (count <= 4 && skip("!")) return !whole();
        if (count > 2 && count <= 4 && words_[0] == "(" && words_.back() == ")") {
            words_ = words_.subspan(1, count - 2);
            return whole();
        }
        if (call_.bash() && count == 2 && !isUnary(words_[0]))
            throw Failure{words_[0] + ": unary operator expected"};
        const bool holds = either(0);
        if (words_.empty()) return holds;
        if (call_.bash())
            throw Failure{count == 3 ? call_.args[2] + ": binary operator expected"
                                     : "too many arguments"};
        throw Failure{call_.dialect == Dialect::Ash ? words_[0] + ": unknown operand"
                                                    : call_.args[1] + ": unexpected operator"};
    }

private:
    bool isUnary(const std::string& word) const {
        return isUnaryTest(word) || (call_.bash() && call_.shell && word == "-v");
    }
    bool isBinary(const std::string& word) const {
        return word == "==" ? call_.dialect != Dialect::Dash
                            : isBinaryTest(word) || (doubled_ && word == "=~");
    }
    bool skip(std::string_view word) {
        if (words_.empty() || words_[0] != word) return false;
        words_ = words_.subspan(1);
        return true;
    }
    const std::string& take() {
        if (words_.empty()) throw Failure{"argument expected"};
        return std::exchange(words_, words_.subspan(1))[0];
    }

    bool either(int depth) {
        bool holds = both(depth);
        while (skip(doubled_ ? "||" : "-o")) holds = both(depth) || holds;
        return holds;
    }
    bool both(int depth) {
        bool holds = primary(depth);
        while (skip(doubled_ ? "&&" : "-a")) holds = primary(depth) && holds;
        return holds;
    }
    bool primary(int depth) {
        if (depth > bounds::nesting)
            throw Unknown{MAQUETA_TEXT("Remarks", "a test that is nested so deeply")};
        if (words_.size() > 2 && isBinary(words_[1])) return binary();
        if (words_.size() > 1 && skip("!")) return !primary(depth + 1);
        if (skip("(")) {
            const bool holds = either(depth + 1);
            if (!skip(")")) throw Failure{"closing paren expected"};
            return holds;
        }
        const std::string& word = take();
        if (isUnary(word) && !words_.empty()) return unary(word[1], take());
        if (words_.size() == 1 && isBinary(words_[0]))
            throw Failure{words_[0] + ": argument expected"};
        return !word.empty();
    }

    std::int64_t integer(const std::string& word) const {
        if (const std::optional<std::int64_t> value = integerIn(word)) return *value;
        throw Failure{pick(call_.dialect, word.empty() ? "bad number" : word + ": bad number",
                           "Illegal number: " + word, word + ": integer expression expected")};
    }

    bool binary() {
        const std::string& left = take();
        const std::string& op = take();
        const std::string& right = take();

        if (op[0] != '-') return compareTexts(left, op, right);
        if (isListed(op, " -nt -ot -ef ")) return compareFiles(left, op, right);
        return compareIntegers(left, op, right);
    }

    bool compareTexts(const std::string& left, std::string_view op,
                      const std::string& right) const {
        if (doubled_ && op == "=~") {
            Words groups;
            return searchRegex(call_.system, left, right, groups);
        }
        if (op == "<") return left < right;
        if (op == ">") return left > right;

        const bool equal =
            doubled_ ? Wildcard(right, call_.shell->meter).matches(left) : left == right;
        return op == "!=" ? !equal : equal;
    }

    bool compareFiles(const std::string& left, std::string_view op,
                      const std::string& right) const {
        const FileSystem files = call_.system.files();
        const Expected<Stat> newer = files.stat(op == "-ot" ? right : left);
        const Expected<Stat> older = files.stat(op == "-ot" ? left : right);
        call_.system.charge(1);

        if (op == "-ef") return newer && older && files.plainPath(left) == files.plainPath(right);
        if (!newer) return false;
        if (!older) return call_.bash(); // In bash, any file is newer than a missing file.
        return newer->modified > older->modified;
    }

    bool compareIntegers(const std::string& left, std::string_view op,
                         const std::string& right) const {
        const std::int64_t a = integer(left);
        const std::int64_t b = integer(right);

        if (op == "-lt") return a < b;
        if (op == "-le") return a <= b;
        if (op == "-gt") return a > b;
        if (op == "-ge") return a >= b;
        return op == "-ne" ? a != b : a == b;
    }

    bool unary(char op, const std::string& operand) const {
        if (op == 'n' || op == 'z') return operand.empty() == (op == 'z');
        if (op == 't') return call_.system.isTerminal(static_cast<int>(integer(operand) & 0xFFFF));
        if (op == 'v') return !operand.empty() && call_.shell->lookUp(operand);
        call_.system.charge(1);
        const FileSystem files = call_.system.files();
        const Expected<Stat> found =
            files.stat(operand, op == 'h' || op == 'L' ? Links::Keep : Links::Follow);
        if (!found || operand.empty()) return false;
        switch (op) {
        case 'e': return true;
        case 'f': return found->type == FileType::Regular;
        case 'd': return found->type == FileType::Directory;
        case 'c': return found->type == FileType::Device;
        case 'h':
        case 'L': return found->type == FileType::Link;
        case 's': return found->size > 0;
        case 'r': return files.access(operand, Access::Read) == Errno::None;
        case 'w': return files.access(operand, Access::Write) == Errno::None;
        case 'x': return files.access(operand, Access::Execute) == Errno::None;
        case 'u': return (found->mode & 04000U) != 0;
        case 'g': return (found->mode & 02000U) != 0;
        case 'k': return (found->mode & 01000U) != 0;
        case 'O': return found->uid == call_.system.user().uid;
        case 'G': return found->gid == call_.system.user().gid;
        default: return false; // The model has no block devices, named pipes or socket files.
        }
    }

    Invocation& call_;
    std::span<const std::string> words_;
    bool doubled_;
};

} // namespace

int runTest(Invocation& call) {
    std::span<const std::string> words = std::span(call.args).subspan(1);
    try {
        if (const std::string_view name = baseName(call.args[0]); name.starts_with('[')) {
            const std::string closer(name.size(), ']');
            if (words.empty() || words.back() != closer)
                throw Failure{call.bash() ? "missing `]'" : "missing " + closer};
            words = words.first(words.size() - 1);
        }
        return Test(call, words).whole() ? 0 : 1;
    } catch (const Failure& failure) {
        call.warnAsProgram(failure.message);
        return 2;
    }
}

bool searchRegex(System& system, const std::string& subject, const std::string& regex,
                 Words& groups) {
    const tools::Pattern pattern(system, tools::translated(regex, tools::Syntax::Extended));
    if (!pattern) throw Unknown{MAQUETA_TEXT("Remarks", "the regular expression ") + regex};
    for (const tools::Pieces& match : pattern.find(system, subject))
        groups.assign(match.begin(), match.end());
    return !groups.empty();
}

} // namespace maqueta::shell::sh
