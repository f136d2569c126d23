// Reads and assigns parameters, and applies the operations of ${...}.
#include "base/sentence.h"
#include "shell/applets/words.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/wildcard.h"

namespace maqueta::shell::sh {
namespace {

// Returns a start and a length within `size`. A negative offset or length counts from the end.
std::pair<std::size_t, std::size_t> sliceOf(std::size_t size, std::int64_t offset,
                                            std::optional<std::int64_t> length) {
    const auto whole = static_cast<std::int64_t>(size);
    if (offset < 0) offset += whole;
    if (offset < 0 || offset > whole) return {0, 0};
    if (!length) return {offset, whole - offset};

    const std::int64_t end =
        *length < 0 ? whole + *length : offset + std::min(*length, whole - offset);
    return {offset, end < offset ? 0 : end - offset};
}

std::string replaced(std::string_view value, std::string_view shape, std::string_view by, bool all,
                     bool anchors, Meter& meter) {
    const char anchor =
        anchors && !all && !shape.empty() && isOneOf(shape[0], "#%") ? shape[0] : '\0';
    if (shape.empty()) return std::string(value);
    const Wildcard pattern(shape.substr(anchor ? 1 : 0), meter);
    if (anchor || value.empty()) {
        const auto length = pattern.lengthAt(
            anchor == '%' ? Wildcard::End::Back : Wildcard::End::Front, value, true);
        if (!length) return std::string(value);
        return anchor == '%' ? std::string(value.substr(0, value.size() - *length)).append(by)
                             : std::string(by).append(value.substr(*length));
    }
    std::string made;
    while (!value.empty()) {
        const std::size_t length = pattern.lengthAt(Wildcard::End::Front, value, true).value_or(0);
        keepWithin(made.append(length > 0 ? by : value.substr(0, 1)).size(), bounds::wordBytes);
        value.remove_prefix(std::max<std::size_t>(length, 1));
        if (length > 0 && !all) break;
    }
    return made.append(value);
}

void changeCase(std::string& value, const Part& part, const std::string& shape, Meter& meter) {
    const Wildcard pattern(shape.empty() ? "?" : shape, meter);
    for (char& c : value) {
        if ((part.op == Op::Upper ? base::isLower(c) : base::isUpper(c)) &&
            pattern.matches({&c, 1}))
            c ^= ' ';
        if (!part.doubled) break;
    }
}

void removePrefixOrSuffix(std::string& value, const Part& part, const std::string& shape,
                          Meter& meter) {
    const auto side = part.op == Op::Prefix ? Wildcard::End::Front : Wildcard::End::Back;
    const std::size_t length =
        Wildcard(shape, meter).lengthAt(side, value, part.doubled).value_or(0);
    value.erase(part.op == Op::Prefix ? 0 : value.size() - length, length);
}

// Whether ${name-word} and its relatives treat the parameter as unset.
bool countsAsUnset(std::optional<std::string_view> value, const Part& part) {
    return !value || (part.colon && value->empty());
}

bool countsAsUnset(const Words& list, const Part& part, Dialect dialect) {
    if (!part.colon) return list.empty() && dialect == Dialect::Bash;
    return list.empty() || (list.size() == 1 && list.front().empty());
}

// ${#@} is the number of values in bash, and elsewhere the length of the joined values.
std::size_t lengthOfList(const Words& list, Dialect dialect) {
    if (dialect == Dialect::Bash || list.empty()) return list.size();

    std::size_t length = list.size() - 1;
    for (const std::string& value : list) length += value.size();
    return length;
}

// The message of a ${name?} that gives none of its own.
const char* usualUnsetMessage(const Part& part, Dialect dialect) {
    if (!part.colon) return "parameter not set";
    return dialect == Dialect::Bash ? "parameter null or not set" : "parameter not set or null";
}

std::int64_t elementIndex(const Part& part, const Expansion& expansion) {
    return part.index == Part::Index::One ? expansion.subscript : 0;
}

} // namespace

std::optional<std::string_view> Interpreter::lookUp(std::string_view name, std::int64_t index) {
    if (isDigit(name[0])) {
        const auto place = static_cast<std::size_t>(integerIn(name).value_or(INT32_MAX));
        if (place == 0) return context.name;
        if (place > context.positional->size()) return std::nullopt;
        return (*context.positional)[place - 1];
    }

    switch (name[0]) {
    case '?': return computed(context.status);
    case '#': return computed(std::ssize(*context.positional));
    case '$': return computed(context.pid);
    case '!': return context.lastJob == 0 ? std::nullopt : std::optional(computed(context.lastJob));
    case '-': return computed_ = lettersOf(context.settings);
    default: break;
    }

    // No dynamic variable begins with a small letter, which spares most names the comparisons.
    if (name[0] <= '_' && !dash())
        if (const auto value = dynamicVariable(name)) return value;
    if (name[0] < '_' && bash())
        if (const auto value = dynamicBashVariable(name, index)) return value;
    return context.variables.value(name, fromFront(name, index));
}

// The variables that ash and bash compute each time they are read.
std::optional<std::string_view> Interpreter::dynamicVariable(std::string_view name) {
    constexpr std::uint64_t randomRange = 32768;
    if (name == "RANDOM") return computed(static_cast<std::int64_t>(system.random() % randomRange));
    if (name == "LINENO") return computed(context.line);
    if (name == "EPOCHSECONDS") return computed(sim::unixSeconds(system.date()));
    if (name == "FUNCNAME" && !context.function.empty()) return context.function;
    if (name == "_" && !context.lastArgument.empty()) return context.lastArgument;
    return std::nullopt;
}

std::optional<std::string_view> Interpreter::dynamicBashVariable(std::string_view name,
                                                                 std::int64_t index) {
    if (name == "SECONDS") {
        system.date(); // Records that this run depends on the clock, so the next may differ.
        return computed((system.now() - context.startedAt).wholeSeconds());
    }
    if (name == "BASHPID") return computed(system.pid());
    if (name == "BASH_SOURCE" && !context.file.empty()) return context.file;
    if (name == "PIPESTATUS") {
        if (index >= 0 && index < std::ssize(state.pipeStatuses))
            return computed(state.pipeStatuses[static_cast<std::size_t>(index)]);
        if (index == 0) return computed(context.status);
    }
    return std::nullopt;
}

// Returns the number as text, which is valid until the next lookUp().
std::string_view Interpreter::computed(std::int64_t number) {
    computed_ = std::to_string(number);
    return computed_;
}

std::int64_t Interpreter::fromFront(std::string_view name, std::int64_t index) const {
    if (index < 0) index += context.variables.endIndex(name);
    if (index < 0 || index > INT32_MAX)
        throw Failure{std::string(name) + ": bad array subscript", 1};
    return index;
}

void Interpreter::requireWritable(std::string_view name) const {
    if (context.variables.has(name, &Variable::readOnly))
        throw Failure{std::string(name) + (bash() ? ": readonly variable" : ": is read only"),
                      bash() ? 1 : 2};
}

void Interpreter::assign(std::string_view name, std::string_view value, std::int64_t index,
                         bool appends) {
    Variables& variables = context.variables;
    requireWritable(name);
    std::string made;
    if (appends) made = variables.value(name, index).value_or("");
    if (bash() && variables.has(name, &Variable::integer))
        value = made =
            std::to_string(evaluate(made.append("+(").append(value.empty() ? "0" : value) + ')'));
    else if (appends)
        value = made.append(value);
    if (name == "OPTIND") context.optionOffset = 0;
    if (name == "SECONDS")
        context.startedAt = system.now() - sim::seconds(integerIn(value).value_or(0));
    meter.spend(value.size() + bounds::bytesPerItem);
    variables.set(name, value, index);
    if (context.settings.allexport) variables.setMark(name, &Variable::exported);
}

void Interpreter::refuseUnset(const std::string& name, std::optional<std::string> why) const {
    if (!bash()) throw Failure{name + ": " + why.value_or("parameter not set")};
    const bool ofArgument =
        context.settings.fromArgument && !context.settings.errexit && system.pid() == context.pid;
    throw Failure{(isDigit(name[0]) && !why ? "$" : "") + name + ": " +
                      why.value_or("unbound variable"),
                  ofArgument ? 127 : 1, true};
}

std::string Interpreter::nameOf(const Part& part) {
    if (!part.indirect) return part.text;
    std::string name(lookUp(part.text, elementIndex(part, work.expansion)).value_or(""));
    if (name.ends_with(']'))
        throw Unknown{MAQUETA_TEXT("Remarks", "the indirect expansion of an array")};
    if (!isName(name) && !isNumber(name) && (name.size() != 1 || !isOneOf(name[0], "@*#?-$!")))
        throw Failure{part.text + ": invalid indirect expansion", 1};
    return name;
}

// Returns nothing for a parameter that has one value.
std::optional<Words> Interpreter::listOf(const Part& part, const std::string& name) {
    Words values;
    if (name == "@" || name == "*") {
        values = *context.positional;
    } else if (part.index < Part::Index::Each) {
        return std::nullopt;
    } else if (name == "PIPESTATUS") {
        for (const int status : state.pipeStatuses) values.push_back(std::to_string(status));
        if (values.empty()) values.push_back(std::to_string(context.status));
    } else {
        for (const std::int64_t index : context.variables.indices(name))
            values.push_back(part.op == Op::Keys
                                 ? std::to_string(index)
                                 : std::string(*context.variables.value(name, index)));
    }
    for (const std::string& value : values) meter.spend(value.size() + 4);
    return values;
}

void Interpreter::emitList(const Words& values, const Part& part) {
    const bool joined = part.text == "*" || part.index == Part::Index::Joined;
    const std::string glue(joined || !bash() ? separators().substr(0, 1) : " ");
    if (joined && part.quoted) emitValue({}, part);
    for (const std::string& value : values) {
        if (&value != values.data())
            emit(glue.empty() && !(joined && part.quoted) ? std::string(1, Expansion::noGlue)
                                                          : glue,
                 joined && part.quoted ? Expansion::Quoted : Expansion::Break);
        emitValue(value, part);
    }
}

// Returns whether the operands are needed.
bool Interpreter::openParameter(const Part& part) {
    if (part.op >= Op::Slice) return true;

    const std::string name = nameOf(part);
    const std::optional<Words> list = listOf(part, name);
    const auto value = list ? std::nullopt : lookUp(name, elementIndex(part, work.expansion));

    if (part.op >= Op::Default) {
        const bool unset =
            list ? countsAsUnset(*list, part, context.dialect) : countsAsUnset(value, part);
        const bool needsOperand = part.op == Op::Alternative ? !unset : unset;
        const bool mayGiveNoField = list && bash() && !needsOperand;
        if (part.quoted && !mayGiveNoField) emitValue({}, part);
        if (needsOperand) return true;
        if (unset) return false;
    }

    if (!list)
        emitScalar(name, value, part);
    else if (part.op == Op::Length)
        emitValue(std::to_string(lengthOfList(*list, context.dialect)), part);
    else
        emitList(*list, part);
    return false;
}

// Emits ${name} or ${#name} for a parameter that is not a list.
void Interpreter::emitScalar(const std::string& name, std::optional<std::string_view> value,
                             const Part& part) {
    if (!value && context.settings.nounset) refuseUnset(name);

    if (part.op == Op::Length)
        emitValue(std::to_string(value.value_or("").size()), part);
    else
        emitValue(value.value_or(""), part);
}

// Removes the expanded operands of `part` from the end of the expansion.
Interpreter::Operands Interpreter::takeOperands(const Part& part, const Expansion::Open& open) {
    Expansion& expansion = work.expansion;
    const std::size_t end = expansion.bytes.size();
    const std::size_t middle = std::min(open.second, end);
    Operands operands{.first = collect(open.from, middle,
                                       part.op > Op::Slice ? ExpandAs::Pattern : ExpandAs::String),
                      .second = collect(middle, end, ExpandAs::String),
                      .hasSecond = open.second != std::string::npos};

    expansion.bytes.resize(open.from);
    expansion.marks.resize(open.from);
    return operands;
}

void Interpreter::closeParameter(const Part& part, const Expansion::Open& open) {
    // The operand of these two is their result, and has been emitted already.
    if (part.op == Op::Default || part.op == Op::Alternative) return;

    const Operands operands = takeOperands(part, open);
    if (part.kind == Part::Kind::Arithmetic)
        return emitValue(std::to_string(evaluate(operands.first)), part);
    if (part.kind == Part::Kind::Subscript) {
        work.expansion.subscript = evaluate(operands.first);
        return;
    }

    work.expansion.subscript = open.subscript;
    const std::string name = nameOf(part);
    if (part.op == Op::Require)
        refuseUnset(name,
                    part.span > 1 ? operands.first : usualUnsetMessage(part, context.dialect));
    if (part.op == Op::Assign) {
        if (!isName(name)) throw Failure{name + ": bad variable name"};
        assign(name, operands.first, fromFront(name, elementIndex(part, work.expansion)));
        return emitValue(operands.first, part);
    }

    if (std::optional<Words> list = listOf(part, name))
        return emitEditedList(std::move(*list), part, operands);

    const auto value = lookUp(name, elementIndex(part, work.expansion));
    if (!value && context.settings.nounset) refuseUnset(name);
    if (!value) return emitValue({}, part);
    meter.spend(value->size());
    emitValue(edited(std::string(*value), part, operands), part);
}

// Returns the start and the length of ${...:offset:length} among `size` bytes or values.
std::pair<std::size_t, std::size_t> Interpreter::evaluateSlice(std::size_t size,
                                                               const Operands& operands) {
    const std::int64_t offset = evaluate(operands.first);
    if (!operands.hasSecond) return sliceOf(size, offset, std::nullopt);
    return sliceOf(size, offset, evaluate(operands.second));
}

// Applies a slice, or an operation with a pattern, to one value.
std::string Interpreter::edited(std::string value, const Part& part, const Operands& operands) {
    switch (part.op) {
    case Op::Slice: {
        const auto [from, count] = evaluateSlice(value.size(), operands);
        return value.substr(from, count);
    }
    case Op::Replace:
        value = replaced(value, operands.first, operands.second, part.doubled, bash(), meter);
        meter.spend(value.size());
        break;
    case Op::Upper:
    case Op::Lower: changeCase(value, part, operands.first, meter); break;
    default: removePrefixOrSuffix(value, part, operands.first, meter);
    }
    return value;
}

void Interpreter::emitEditedList(Words values, const Part& part, const Operands& operands) {
    if (part.op != Op::Slice) {
        for (std::string& value : values) value = edited(std::move(value), part, operands);
        return emitList(values, part);
    }

    // Ash slices the joined text. Bash selects whole values, and counts arguments from $0.
    if (ash()) return emitValue(edited(tools::joined(values), part, operands), part);
    if (part.index == Part::Index::None) values.insert(values.begin(), context.name.str());

    const auto [from, count] = evaluateSlice(values.size(), operands);
    values.erase(values.begin(), values.begin() + static_cast<std::ptrdiff_t>(from));
    values.resize(count);
    emitList(values, part);
}

} // namespace maqueta::shell::sh
