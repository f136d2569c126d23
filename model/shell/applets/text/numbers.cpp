// Tools that count, repeat and calculate.
#include "base/sentence.h"
#include "shell/applets/pattern.h"
#include "shell/applets/rare_uses.h"
#include "shell/applets/tools.h"

namespace maqueta::shell::tools {
namespace {

constexpr std::size_t bytesAtOnce = 4096;

class Yes final : public Copyable<Yes> {
public:
    Next step(System& system) override {
        const std::span words = std::span(system.args()).subspan(1);
        std::string lines = (words.empty() ? "y" : joined(words)) + '\n';
        while (lines.size() < bytesAtOnce) lines += lines;
        system.out(lines);
        return Next::go();
    }
};

// Counts in units of the last decimal place, to avoid rounding errors.
class Seq final : public Cloned<Seq, Tool> {
public:
    Seq() : Cloned("+w|equal-width s|separator:") {}

private:
    // For GNU a negative number is no option.
    Words arguments(const System& system) const override {
        Words args = system.args();
        const auto first = std::find_if(args.begin() + 1, args.end(), [](const std::string& word) {
            return !word.empty() && isDigit(word[word[0] == '-' ? 1 : 0]);
        });
        if (isGnu(system) && first != args.end() && first[-1] != "--" && first[-1] != "-s")
            args.insert(first, "--");
        return args;
    }

    Early begin(System& system) override {
        constexpr std::size_t mostDigits = 18;
        Words& given = options_.operands;
        if (given.empty() || given.size() > 3) return missingOperand(system);
        while (given.size() < 3) given.insert(given.end() - 1, "1");
        const auto decimalsOf = [](const std::string& word) {
            return word.size() - std::min(word.find('.'), word.size() - 1) - 1;
        };
        decimals_ = std::max(decimalsOf(given[0]), decimalsOf(given[1]));
        std::vector<std::int64_t> numbers;
        for (const std::string& word : given) {
            std::string digits = word + std::string(decimals_, '0');
            digits.resize(digits.size() - decimalsOf(word));
            std::erase(digits, '.');
            if (digits.size() > mostDigits)
                return system.unknown(MAQUETA_TEXT("Remarks", "seq with ") + word);
            const std::optional<std::int64_t> number = wholeNumber(digits);
            if (!number || word.empty()) return invalidNumber(system, word);
            numbers.push_back(*number);
            if (options_.has("w")) width_ = std::max(width_, digits.size() + (decimals_ > 0));
        }
        at_ = numbers[0], stride_ = numbers[1], last_ = numbers[2];
        return isPast() ? Early(0) : Early();
    }

    bool isPast() const { return stride_ < 0 ? at_ < last_ : at_ > last_; }

    std::string shown(std::int64_t number) const {
        const std::string digits = withPoint(std::abs(number), decimals_);
        return number < 0 ? '-' + padLeft(digits, std::max<std::size_t>(width_, 1) - 1, '0')
                          : padLeft(digits, width_, '0');
    }

    Next work(System& /*system*/) override {
        const std::string separator = options_.value("s", "\n");
        while (out_.size() < bytesAtOnce && !isPast()) {
            out_ += shown(at_);
            at_ += stride_;
            out_ += isPast() ? "\n" : separator;
        }
        return isPast() ? Next::exit(0) : Next::go();
    }

    std::int64_t at_ = 0, stride_ = 0, last_ = 0;
    std::size_t decimals_ = 0, width_ = 0;
};

class ExprEvaluator {
public:
    explicit ExprEvaluator(System& system) : system_(system), words_(system.args()) {}

    int run() {
        // The bound on the words also bounds the recursion.
        constexpr std::size_t mostWords = 200;
        if (words_.size() > mostWords || isRareUse(system_, {}, words_))
            return system_.unknown(joined(words_));
        const std::string value = level(0);
        if (at_ < words_.size()) stop("syntax error");
        if (status_ != 0) return status_;
        system_.out(value + '\n');
        return isTrue(value) ? 0 : 1;
    }

private:
    static bool isTrue(const std::string& value) {
        return !value.empty() && wholeNumber(value) != 0;
    }

    std::string stop(std::string_view why) {
        if (status_ == 0) status_ = system_.fail(why, 2);
        return {};
    }

    std::string level(std::size_t tightness) {
        constexpr std::string_view operators[] = {
            "|", "&", "= == != < <= > >=", "+ -", "* / %", ":"};
        if (tightness == std::size(operators)) return operand();
        std::string left = level(tightness + 1);
        while (at_ < words_.size() && isListed(words_[at_], operators[tightness])) {
            const std::string& sign = words_[at_++];
            left = apply(left, sign, level(tightness + 1));
        }
        return left;
    }

    std::string operand() {
        if (at_ == words_.size()) return stop("syntax error");
        const std::string& word = words_[at_++];
        if (word == "(") {
            std::string inner = level(0);
            return at_ < words_.size() && words_[at_++] == ")" ? inner : stop("syntax error");
        }
        if (word == "length") return std::to_string(operand().size());
        if (word != "match" && word != "index" && word != "substr") return word;
        const std::string text = operand(), second = operand();
        if (word == "match") return apply(text, ":", second);
        if (word == "index") return std::to_string(text.find_first_of(second) + 1);
        const auto from = wholeNumber(second).value_or(0),
                   length = wholeNumber(operand()).value_or(0);
        return from < 1 || from > std::ssize(text) || length < 1
                   ? ""
                   : text.substr(static_cast<std::size_t>(from - 1),
                                 static_cast<std::size_t>(length));
    }

    std::string match(const std::string& text, const std::string& expression) {
        const Pattern pattern(system_, "^(?:" + translated(expression, Syntax::Basic) + ")");
        if (!pattern) {
            status_ = system_.unknown(MAQUETA_TEXT("Remarks", "the expression ") + expression);
            return {};
        }
        const std::vector<Pieces> found = pattern.find(system_, text);
        if (found.empty()) return expression.find("\\(") == nowhere ? "0" : "";
        return found[0].size() > 1 ? std::string(found[0][1]) : std::to_string(found[0][0].size());
    }

    std::string apply(const std::string& left, const std::string& sign, const std::string& right) {
        if (sign == "|")
            return isTrue(left) ? left : isTrue(right) || !isGnu(system_) ? right : "0";
        if (sign == "&") return isTrue(left) && isTrue(right) ? left : "0";
        if (sign == ":") return match(left, right);
        const std::optional<std::int64_t> a = wholeNumber(left), b = wholeNumber(right);
        if (isAmong(sign[0], "=!<>"))
            return satisfies(a && b ? *a <=> *b : left <=> right, sign) ? "1" : "0";
        if (!a || !b)
            return stop(Wording{"non-numeric argument", "non-integer argument"}.about(system_));
        if (isAmong(sign[0], "/%") && *b == 0) return stop("division by zero");
        return std::to_string(calculated(*a, sign[0], *b));
    }

    System& system_;
    const Words& words_;
    std::size_t at_ = 1;
    int status_ = 0;
};

} // namespace

Started yes() {
    return started<Yes>();
}
Started seq() {
    return started<Seq>();
}
int expr(System& system) {
    return ExprEvaluator(system).run();
}

} // namespace maqueta::shell::tools
