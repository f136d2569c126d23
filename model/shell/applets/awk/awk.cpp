#include "base/sentence.h"
#include "shell/applets/awk/script.h"
#include "shell/applets/conversion.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

#include <cmath>

namespace maqueta::shell::tools {
namespace {

std::int64_t wholePart(double number) {
    return std::isnan(number) ? 0 : static_cast<std::int64_t>(std::clamp(number, -9e18, 9e18));
}

struct AwkValue {
    std::string text;
    double number = 0;
    bool numeric = true; // Compares as a number.

    static AwkValue of(double number) {
        const std::int64_t whole = wholePart(number);
        return {static_cast<double>(whole) == number ? std::to_string(whole)
                                                     : Conversion{'g'}.ofFraction(number),
                number};
    }
    static AwkValue ofText(std::string_view text, bool fromInput = false) {
        std::string_view rest = text;
        const double number = takeNumber(rest);
        return {std::string(text), number,
                fromInput && rest != text && base::trimmed(rest).empty()};
    }
    bool isTrue() const { return numeric ? number != 0 : !text.empty(); }
};

class Awk final : public Cloned<Awk, Filter> {
public:
    Awk() : Cloned("+F: v:") {}

private:
    using Value = AwkValue;
    using Values = std::vector<Value>;

    Early begin(System& system) override {
        Words& operands = options_.operands;
        if (operands.empty()) return missingOperand(system);
        std::optional<AwkScript> read = readAwk(system, operands.front());
        if (!read)
            return system.unknown(MAQUETA_TEXT("Remarks", "the awk script ") + operands.front());
        script_ = std::make_shared<const AwkScript>(std::move(*read));
        operands.erase(operands.begin());
        variables_ = {{"FS", Value::ofText(unescaped(options_.value("F", " ")))},
                      {"OFS", Value::ofText(" ")},
                      {"ORS", Value::ofText("\n")},
                      {"NR", Value::of(0)},
                      {"FNR", Value::of(0)},
                      {"NF", Value::of(0)}};
        for (const std::string& given : options_.values("v"))
            variables_[given.substr(0, given.find('='))] =
                Value::ofText(unescaped(given.substr(given.find('=') + 1)), true);
        run(system, script_->first);
        if (!script_->readsInput || exited_) next_ = nowhere;
        return {};
    }
    void opened(System& /*system*/) override {
        variables_["FILENAME"] = Value::ofText(name_);
        variables_["FNR"] = Value::of(0);
    }
    void take(System& system, std::string_view bytes) override {
        work_ = 0;
        Filter::take(system, bytes);
    }
    void line(System& system, std::string_view text) override {
        for (const char* counter : {"NR", "FNR"})
            variables_[counter] = Value::of(variables_[counter].number + 1);
        setRecord(system, std::string(text));
        leaves_ = false;
        run(system, script_->eachLine);
        if (!exited_) return;
        skipFile();
        next_ = nowhere;
    }
    void failed(System& system, Errno why) override {
        Filter::failed(system, why);
        quit(isGnu(system) ? 2 : 1);
    }

    Next finish(System& system) override {
        leaves_ = false;
        run(system, script_->last);
        return Next::exit(status_);
    }

    Value stop(System& system, std::string_view unknown) {
        if (!std::exchange(stopped_, true)) quit(system.unknown(unknown));
        return {};
    }

    // Charges for work that produces `bytes` bytes. Kept bytes accumulate.
    void spend(System& system, std::size_t bytes, bool kept = false) {
        constexpr std::size_t mostWork = 1'000'000, perStep = 16;
        const std::size_t before = std::exchange(work_, work_ + 1 + bytes / 64);
        system.charge(static_cast<std::int64_t>(work_ / perStep - before / perStep));
        if (work_ > mostWork || (kept_ += kept ? bytes : 0) + out_.size() > limits::textBytes)
            stop(system, "so much work for awk");
        system.holds(kept_);
    }

    Pattern patternOf(System& system, const std::string& expression) {
        if (expression != lastExpression_ || !lastPattern_) {
            spend(system, 8192);
            lastPattern_ =
                Pattern(system, translated(lastExpression_ = expression, Syntax::Extended, true));
        }
        if (!lastPattern_) stop(system, "the expression " + expression);
        return lastPattern_;
    }

    Words fieldsOf(System& system, std::string_view text, const std::string& separator) {
        spend(system, 16 * text.size());
        if (text.empty() || stopped_) return {};
        Pieces pieces;
        if (separator.empty()) stop(system, "an empty field separator");
        if (separator.size() == 1) {
            pieces = separator == " " ? wordsOf(text) : split(text, separator[0]);
        } else if (const Pattern pattern = patternOf(system, separator)) {
            for (const Pieces& match : pattern.find(system, text, nowhere)) {
                if (match[0].empty()) continue;
                pieces.push_back(
                    text.substr(0, static_cast<std::size_t>(match[0].data() - text.data())));
                text.remove_prefix(pieces.back().size() + match[0].size());
            }
            pieces.push_back(text);
        }
        return {pieces.begin(), pieces.end()};
    }

    void setRecord(System& system, std::string text) {
        record_ = std::move(text);
        fields_ = fieldsOf(system, record_, variables_["FS"].text);
        variables_["NF"] = Value::of(static_cast<double>(fields_.size()));
    }

    // An element lies among the variables, under a name such as "count[nginx".
    std::string keyOf(System& system, const AwkNode& place) {
        if (place.kind == "$")
            return std::to_string(wholePart(valueOf(system, place.parts[0]).number));
        return place.parts.empty() ? place.text
                                   : place.text + '[' + valueOf(system, place.parts[0]).text;
    }
    Words keysIn(System& system, const std::string& array) {
        const std::string start = array + '[';
        Words keys;
        for (auto one = variables_.lower_bound(start);
             one != variables_.end() && one->first.starts_with(start); ++one)
            spend(system, keys.emplace_back(one->first.substr(start.size())).size());
        return keys;
    }

    std::string_view fieldText(std::int64_t number) const {
        if (number == 0) return record_;
        if (number < 0 || number > std::ssize(fields_)) return "";
        return fields_[static_cast<std::size_t>(number - 1)];
    }

    Value load(const std::string& key) const {
        // Before any input, a field is like a variable that was never set.
        if (const std::optional<std::int64_t> field = wholeNumber(key);
            field && (field == 0 || next_ > 0 || !fields_.empty()))
            return Value::ofText(fieldText(*field), true);
        const auto found = variables_.find(key);
        return found == variables_.end() ? Value() : found->second;
    }

    void store(System& system, const std::string& key, const Value& value) {
        constexpr std::int64_t mostFields = 1000;
        const std::optional<std::int64_t> field = wholeNumber(key);
        if (!field && key != "NF") {
            const auto [place, added] = variables_.try_emplace(key);
            kept_ -= std::min(kept_, place->second.text.size());
            spend(system, value.text.size() + (added ? 64 + key.size() : 0), true);
            place->second = value;
        } else if (field == 0) {
            setRecord(system, value.text);
        } else if (!field || *field < 0 || *field > mostFields ||
                   variables_["OFS"].text.size() > 16) {
            stop(system, "this change of fields");
        } else {
            fields_.resize(std::max<std::size_t>(fields_.size(), static_cast<std::size_t>(*field)));
            fields_[static_cast<std::size_t>(*field - 1)] = value.text;
            record_ = joined(fields_, variables_["OFS"].text);
            spend(system, record_.size() + 16 * fields_.size());
            variables_["NF"] = Value::of(static_cast<double>(fields_.size()));
        }
    }

    void run(System& system, const AwkNode& node) {
        const std::string& kind = node.kind;
        const std::vector<AwkNode>& parts = node.parts;
        if (leaves_ || stopped_) return;

        if (kind == "{") {
            for (const AwkNode& part : parts) run(system, part);
        } else if (kind == "if") {
            const std::size_t branch = valueOf(system, parts[0]).isTrue() ? 1 : 2;
            if (branch < parts.size()) run(system, parts[branch]);
        } else if (kind == "while") {
            runWhile(system, parts[0], parts[1]);
        } else if (kind == "for") {
            runForIn(system, parts[0], parts[1]);
        } else if (kind == "next" || kind == "exit") {
            if (!parts.empty())
                status_ = static_cast<int>(wholePart(valueOf(system, parts[0]).number) & 0xff);
            leaves_ = true;
            exited_ |= kind == "exit";
        } else if (kind == "print") {
            runPrint(system, parts);
        } else if (const Value value = valueOf(system, node); kind == "printf" && !stopped_) {
            out_ += value.text;
        }
    }

    void runWhile(System& system, const AwkNode& condition, const AwkNode& body) {
        while (!leaves_ && valueOf(system, condition).isTrue() && !stopped_) run(system, body);
    }

    // `head` is "name in array".
    void runForIn(System& system, const AwkNode& head, const AwkNode& body) {
        for (const std::string& key : keysIn(system, head.parts[1].text)) {
            if (leaves_ || stopped_) break;
            store(system, head.parts[0].text, Value::ofText(key));
            run(system, body);
        }
    }

    void runPrint(System& system, const std::vector<AwkNode>& parts) {
        Words words;
        for (const AwkNode& part : parts) words.push_back(valueOf(system, part).text);
        const std::string text =
            (parts.empty() ? record_ : joined(words, load("OFS").text)) + load("ORS").text;

        spend(system, text.size());
        if (!stopped_) out_ += text;
    }

    Value valueOf(System& system, const AwkNode& node) {
        Value value = stopped_ ? Value() : evaluate(system, node);
        spend(system, value.text.size());
        return value;
    }

    Value evaluate(System& system, const AwkNode& node) {
        const std::string& kind = node.kind;
        const auto part = [&](std::size_t i) { return valueOf(system, node.parts[i]); };
        if (kind == "0") return Value::of(Value::ofText(node.text).number);
        if (kind == "\"") return Value::ofText(node.text);
        if (kind == "name" || kind == "$") return evaluateVariable(system, node);
        if (kind == "=" || kind == "++") return evaluateAssignment(system, node);
        if (kind == "//" || kind == "~" || kind == "!~")
            return Value::of(evaluateMatch(system, node));

        if (kind == "(") return node.parts.size() > 1 ? stop(system, "such a list") : part(0);
        if (kind == "!") return Value::of(!part(0).isTrue());
        if (kind == "?") return part(part(0).isTrue() ? 1 : 2);
        if (kind == "&&") return Value::of(part(0).isTrue() && part(1).isTrue());
        if (kind == "||") return Value::of(part(0).isTrue() || part(1).isTrue());
        if (kind == "in")
            return Value::of(variables_.contains(node.parts[1].text + '[' + part(0).text));

        return evaluateWithAllParts(system, node);
    }

    // A binary operator or a function.
    Value evaluateWithAllParts(System& system, const AwkNode& node) {
        Values values;
        values.reserve(node.parts.size());
        for (const AwkNode& part : node.parts) values.push_back(valueOf(system, part));

        const bool isOperator = node.kind[0] < 'a';
        if (isOperator) return combine(system, node.kind, values[0], values[1]);
        if (values.empty()) values.push_back(load("0"));
        return call(system, node, values);
    }

    Value evaluateVariable(System& system, const AwkNode& node) {
        const std::string key = keyOf(system, node);
        // Reading an element creates it.
        if (node.kind == "name" && !variables_.contains(key)) store(system, key, {});
        return key.starts_with('-') ? stop(system, "a negative field") : load(key);
    }

    Value evaluateAssignment(System& system, const AwkNode& node) {
        const std::string key = keyOf(system, node.parts[0]);
        Value value = valueOf(system, node.parts[1]);
        const Value old = load(key);
        if (!node.text.empty()) value = combine(system, node.text, old, value);

        store(system, key, value);
        return node.kind == "=" ? value : Value::of(old.number);
    }

    bool evaluateMatch(System& system, const AwkNode& node) {
        if (node.kind == "//") {
            spend(system, record_.size());
            return node.pattern.matches(system, record_);
        }

        const AwkNode& right = node.parts[1];
        const Pattern pattern =
            right.pattern ? right.pattern : patternOf(system, valueOf(system, right).text);
        if (!pattern) return false;
        return pattern.matches(system, valueOf(system, node.parts[0]).text) == (node.kind == "~");
    }

    Value combine(System& system, const std::string& sign, const Value& a, const Value& b) {
        if (sign == " ") return Value::ofText(a.text + b.text);
        // BusyBox reads "010" as octal.
        for (const Value* one : {&a, &b})
            if (one->text.starts_with('0') && one->number > 9 && b.numeric && !isGnu(system))
                return stop(system, "what awk makes of " + one->text);
        if (sign == "+" || sign == "-")
            return Value::of(sign == "+" ? a.number + b.number : a.number - b.number);
        if (sign == "*") return Value::of(a.number * b.number);
        if (sign == "/" || sign == "%")
            return b.number == 0 ? stop(system, "what awk makes of a division by zero")
                                 : Value::of(sign == "/" ? a.number / b.number
                                                         : std::fmod(a.number, b.number));
        return Value::of(
            satisfies(a.numeric && b.numeric ? a.number <=> b.number : a.text <=> b.text, sign));
    }

    Value call(System& system, const AwkNode& node, const Values& values) {
        const std::string& name = node.kind;
        const std::string& text = values[0].text;
        const auto count = [](std::size_t number) {
            return Value::of(static_cast<double>(number));
        };
        if (values.size() > 1 && isListed(name, "int length toupper tolower"))
            return stop(system, "this call of " + name);
        if (name == "int") return Value::of(std::trunc(values[0].number));
        if (name == "length")
            return count(text.empty() && !node.parts.empty()
                             ? keysIn(system, node.parts[0].text).size()
                             : text.size());
        if (name.ends_with("printf")) return Value::ofText(formatted(system, values));
        if (name == "toupper") return Value::ofText(upperCase(text));
        if (name == "tolower") return Value::ofText(base::lowerCase(text));
        if (values.size() < 2 || node.parts.back().pattern)
            return stop(system, "this call of " + name);
        if (name == "index") {
            spend(system, text.size() / 64 * values[1].text.size());
            return count(stopped_ || values[1].text.empty() ? 0 : text.find(values[1].text) + 1);
        }
        if (name == "substr") {
            const auto from =
                std::clamp<std::int64_t>(wholePart(values[1].number), 1, std::ssize(text) + 1);
            return Value::ofText(text.substr(static_cast<std::size_t>(from - 1),
                                             values.size() > 2
                                                 ? static_cast<std::size_t>(std::max<std::int64_t>(
                                                       wholePart(values[2].number), 0))
                                                 : nowhere));
        }
        const std::string& array = node.parts[1].text;
        for (const std::string& key : keysIn(system, array))
            variables_.erase(concat({array, "[", key}));
        const Words fields =
            fieldsOf(system, text, values.size() > 2 ? values[2].text : load("FS").text);
        for (std::size_t i = 0; i < fields.size() && !stopped_; ++i)
            store(system, concat({array, "[", std::to_string(i + 1)}),
                  Value::ofText(fields[i], true));
        return count(fields.size());
    }

    std::string formatted(System& system, const Values& values) {
        const std::string& format = values[0].text;
        std::string made;
        for (std::size_t i = 0, used = 1; i < format.size();) {
            if (const char c = format[i++]; c != '%' || format[i] == '%') {
                made += c;
                i += c == '%';
                continue;
            }
            const Conversion how = Conversion::read(format, i);
            if (used == values.size() || how.width > 999 || how.precision > 60U || how.has('#'))
                return stop(system, "the format " + format).text;
            const Value& value = values[used++];
            const std::int64_t whole = wholePart(value.number);
            if (how.letter == 's')
                made += how.ofText(value.text);
            else if (isAmong(how.letter, "feEgG"))
                made += how.ofFraction(value.number);
            // Beyond 32 bits every awk prints something else.
            else if (std::abs(whole) <= INT32_MAX &&
                     isAmong(how.letter, whole < 0 ? "di" : "diouxX"))
                made += how.ofInteger(whole);
            else
                return stop(system, "the format " + format + " for " + value.text).text;
        }
        return made;
    }

    std::shared_ptr<const AwkScript> script_; // Immutable, so copies share it.
    std::map<std::string, Value> variables_;
    std::string record_, lastExpression_;
    Words fields_;
    Pattern lastPattern_;
    std::size_t work_ = 0, kept_ = 0;
    bool leaves_ = false, exited_ = false, stopped_ = false;
};

} // namespace

Started awk() {
    return started<Awk>();
}

} // namespace maqueta::shell::tools
