// Reads and assigns parameters, and applies the operations of ${...}.
#include "shell/applets/words.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/wildcard.h"

namespace maqueta::shell::sh {
namespace {

// Returns the first place and the length of ${...:offset:length} in something of that size.
std::pair<std::size_t, std::size_t> sliceOf(std::size_t size, std::int64_t offset,
                                            std::optional<std::int64_t> length) {
    const auto whole = static_cast<std::int64_t>(size);
    if (offset < 0) offset += whole;
    if (offset < 0 || offset > whole) return {0, 0};
    const std::int64_t end = !length       ? whole
                             : *length < 0 ? whole + *length
                                           : offset + std::min(*length, whole - offset);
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

} // namespace

std::optional<std::string_view> Interpreter::lookUp(std::string_view name, std::int64_t index) {
    const auto number = [&](std::int64_t value) {
        return std::string_view(computed_ = std::to_string(value));
    };
    if (isDigit(name[0])) {
        const auto place = static_cast<std::size_t>(integerIn(name).value_or(INT32_MAX));
        if (place == 0) return context.name;
        if (place > context.positional->size()) return std::nullopt;
        return (*context.positional)[place - 1];
    }
    switch (name[0]) {
    case '?': return number(context.status);
    case '#': return number(std::ssize(*context.positional));
    case '$': return number(context.pid);
    case '!': return context.lastJob == 0 ? std::nullopt : std::optional(number(context.lastJob));
    case '-': return computed_ = lettersOf(context.settings);
    default: break;
    }
    if (name[0] <= '_' && !dash()) {
        constexpr std::uint64_t randomRange = 32768;
        if (name == "RANDOM")
            return number(static_cast<std::int64_t>(system.random() % randomRange));
        if (name == "LINENO") return number(context.line);
        if (name == "EPOCHSECONDS") return number(sim::unixSeconds(system.date()));
        if (name == "FUNCNAME" && !context.function.empty()) return context.function;
        if (name == "_" && !context.lastArgument.empty()) return context.lastArgument;
    }
    if (name[0] < '_' && bash()) {
        if (name == "SECONDS") {
            system.date(); // What depends on the clock may end otherwise next time.
            return number((system.now() - context.startedAt).wholeSeconds());
        }
        if (name == "BASHPID") return number(system.pid());
        if (name == "BASH_SOURCE" && !context.file.empty()) return context.file;
        if (name == "PIPESTATUS" && index >= 0 && index < std::ssize(state.pipeStatuses))
            return number(state.pipeStatuses[static_cast<std::size_t>(index)]);
        if (name == "PIPESTATUS" && index == 0) return number(context.status);
    }
    return context.variables.value(name, fromFront(name, index));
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
    std::string name(
        lookUp(part.text, part.index == Part::Index::One ? work.expansion.subscript : 0)
            .value_or(""));
    if (name.ends_with(']')) throw Unknown{"${!name} of an array"};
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
    const auto value =
        list ? std::nullopt
             : lookUp(name, part.index == Part::Index::One ? work.expansion.subscript : 0);
    if (part.op >= Op::Default) {
        const bool empty = list ? list->empty() || (list->size() == 1 && list->front().empty())
                                : !value || value->empty();
        const bool missing = part.colon ? empty : list ? empty && list->empty() && bash() : !value;
        if (part.quoted && !(list && bash() && missing == (part.op == Op::Alternative)))
            emitValue({}, part);
        if (missing != (part.op == Op::Alternative)) return true;
        if (missing) return false;
    }
    if (!list && !value && context.settings.nounset) refuseUnset(name);
    if (part.op == Op::Length) {
        std::size_t length = list ? list->size() : value.value_or("").size();
        if (list && !bash() && length-- > 0)
            for (const std::string& one : *list) length += one.size();
        emitValue(std::to_string(list && list->empty() ? 0 : length), part);
    } else if (list) {
        emitList(*list, part);
    } else {
        emitValue(value.value_or(""), part);
    }
    return false;
}

void Interpreter::closeParameter(const Part& part, const Expansion::Open& open) {
    if (part.op == Op::Default || part.op == Op::Alternative) return;
    Expansion& expansion = work.expansion;
    const std::size_t end = expansion.bytes.size(), middle = std::min(open.second, end);
    const std::string first =
        collect(open.from, middle, part.op > Op::Slice ? As::Pattern : As::String);
    const std::string second = collect(middle, end, As::String);
    expansion.bytes.resize(open.from);
    expansion.marks.resize(open.from);
    if (part.kind == Part::Kind::Arithmetic)
        return emitValue(std::to_string(evaluate(first)), part);
    expansion.subscript = part.kind == Part::Kind::Subscript ? evaluate(first) : open.subscript;
    if (part.kind == Part::Kind::Subscript) return;

    const std::string name = nameOf(part);
    const std::int64_t index = part.index == Part::Index::One ? open.subscript : 0;
    if (part.op == Op::Require) {
        const char* usual = !part.colon ? "parameter not set"
                            : bash()    ? "parameter null or not set"
                                        : "parameter not set or null";
        refuseUnset(name, part.span > 1 ? first : usual);
    }
    if (part.op == Op::Assign) {
        if (!isName(name)) throw Failure{name + ": bad variable name"};
        assign(name, first, fromFront(name, index));
        return emitValue(first, part);
    }
    std::optional<Words> values = listOf(part, name);
    // Ash cuts the text of its arguments, where bash picks among them.
    if (values && ash() && part.op == Op::Slice) values = Words{tools::joined(*values)};
    const bool many = values && !(ash() && part.op == Op::Slice);
    if (!values) {
        const auto value = lookUp(name, index);
        if (!value && context.settings.nounset) refuseUnset(name);
        if (!value) return emitValue({}, part);
        meter.spend(value->size());
        values = Words{std::string(*value)};
    }
    if (part.op == Op::Slice) {
        const std::int64_t offset = evaluate(first);
        const auto length =
            open.second == std::string::npos ? std::nullopt : std::optional(evaluate(second));
        if (many && part.index == Part::Index::None)
            values->insert(values->begin(), context.name.str());
        const auto [from, count] =
            sliceOf(many ? values->size() : values->front().size(), offset, length);
        if (!many) return emitValue(std::string_view(values->front()).substr(from, count), part);
        values->erase(values->begin(), values->begin() + static_cast<std::ptrdiff_t>(from));
        values->resize(count);
        return emitList(*values, part);
    }
    for (std::string& value : *values) {
        if (part.op == Op::Replace) {
            value = replaced(value, first, second, part.doubled, bash(), meter);
            meter.spend(value.size());
        } else if (part.op >= Op::Upper) {
            changeCase(value, part, first, meter);
        } else {
            const auto side = part.op == Op::Prefix ? Wildcard::End::Front : Wildcard::End::Back;
            const std::size_t length =
                Wildcard(first, meter).lengthAt(side, value, part.doubled).value_or(0);
            value.erase(part.op == Op::Prefix ? 0 : value.size() - length, length);
        }
    }
    many ? emitList(*values, part) : emitValue(values->front(), part);
}

} // namespace maqueta::shell::sh
