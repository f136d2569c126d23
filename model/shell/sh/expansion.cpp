// Turns a word into fields: it expands the parts, splits the result, and matches paths.
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/wildcard.h"

namespace maqueta::shell::sh {

bool Interpreter::expand(const Word& written, As as, Words& into) {
    if (written.plain && as <= As::String) {
        addField(written.parts[0].text, into);
        return true;
    }
    Expansion& expansion = work.expansion;
    const bool braces = written.braces && as == As::Fields;
    if (braces && !expansion.braced.identity())
        expansion.braced = sim::Cow<Word>(withBracesExpanded(written, meter));
    if (!expandParts(braces ? *expansion.braced : written)) return false;
    if (as == As::Fields)
        split(into);
    else
        addField(collect(0, expansion.bytes.size(), as), into);
    expansion.at = 0;
    expansion.braced = {};
    for (std::string* buffer : {&expansion.bytes, &expansion.marks}) {
        constexpr std::size_t worthKeeping = 1024;
        buffer->clear();
        if (buffer->capacity() > worthKeeping) buffer->shrink_to_fit();
    }
    return true;
}

bool Interpreter::expandParts(const Word& word) {
    using Kind = Part::Kind;
    Expansion& expansion = work.expansion;
    for (; expansion.at < word.parts.size(); ++expansion.at) {
        const Part& part = word.parts[expansion.at];
        const Expansion::Open here{
            .part = expansion.at, .from = expansion.bytes.size(), .subscript = expansion.subscript};
        meter.spend(bounds::bytesPerItem);
        switch (part.kind) {
        case Kind::Literal:
            emit(part.text, part.quoted              ? Expansion::Quoted
                            : expansion.open.empty() ? Expansion::Bare
                                                     : Expansion::Expanded);
            break;
        case Kind::Tilde: emit(homeOf(part.text), Expansion::Quoted); break;
        case Kind::Break: emit(" ", Expansion::Break); break;
        case Kind::Parameter:
            if (openParameter(part))
                expansion.open.push_back(here);
            else
                expansion.at += part.span;
            break;
        case Kind::Arithmetic:
        case Kind::Subscript: expansion.open.push_back(here); break;
        case Kind::Separator: expansion.open.back().second = here.from; break;
        case Kind::Close: {
            const Expansion::Open open = expansion.open.back();
            expansion.open.pop_back();
            closeParameter(word.parts[open.part], open);
            break;
        }
        case Kind::Command:
            if (!substitute(part)) return false;
            break;
        case Kind::ReadFrom:
        case Kind::WriteTo: substituteProcess(part); break;
        case Kind::Bad:
            if (bash()) throw Failure{part.text + ": bad substitution", 1};
            throw Failure{dash() ? "Bad substitution" : "syntax error: bad substitution"};
        case Kind::Unknown: throw Unknown{part.text};
        }
    }
    return true;
}

void Interpreter::emit(std::string_view bytes, Expansion::Mark mark) {
    if (bytes.empty() && mark == Expansion::Quoted) return emit(" ", Expansion::Nothing);
    Expansion& expansion = work.expansion;
    meter.spend(bytes.size());
    keepWithin(expansion.bytes.size() + bytes.size(), bounds::wordBytes);
    expansion.bytes += bytes;
    expansion.marks.append(bytes.size(), mark);
}

std::string Interpreter::collect(std::size_t from, std::size_t to, As as) const {
    const Expansion& expansion = work.expansion;
    const std::string_view special = as == As::Pattern ? "\\*?[]!^-#%"
                                     : as == As::Regex ? "\\*?[]^$.+(){}|"
                                                       : "";
    std::string made;
    made.reserve(to - from);
    for (std::size_t at = from; at < to; ++at) {
        const char mark = expansion.marks[at];
        if (mark == Expansion::Quoted && isOneOf(expansion.bytes[at], special)) made += '\\';
        if (mark != Expansion::Nothing && expansion.bytes[at] != Expansion::noGlue)
            made += expansion.bytes[at];
    }
    return made;
}

void Interpreter::split(Words& into) {
    const Expansion& expansion = work.expansion;
    const std::string_view between = separators();
    std::bitset<256> separates;
    meter.spend(between.size());
    for (const char c : between) separates.set(static_cast<unsigned char>(c));
    std::size_t from = 0;
    bool wild = false, opensSet = false, afterBlank = false;
    const auto finish = [&](std::size_t to) {
        Words paths;
        if (wild && !context.settings.noglob)
            paths = pathsMatching(collect(from, to, As::Pattern), system.files(), !bash(), meter);
        for (std::string& path : paths) addField(std::move(path), into);
        if (paths.empty() && !(wild && context.settings.nullglob))
            addField(collect(from, to, As::String), into);
        wild = opensSet = false;
    };
    for (std::size_t at = 0; at < expansion.bytes.size(); ++at) {
        const char c = expansion.bytes[at], mark = expansion.marks[at];
        const bool breaks = mark == Expansion::Break;
        if (!breaks && (mark != Expansion::Expanded || !separates[static_cast<unsigned char>(c)])) {
            if (mark != Expansion::Quoted) {
                wild = wild || c == '*' || c == '?' || (c == ']' && opensSet);
                opensSet = opensSet || c == '[';
            }
            continue;
        }
        // Blanks around another separator belong to it.
        const bool blank = breaks || isOneOf(c, " \t\n");
        if (at > from || (!blank && !afterBlank)) finish(at);
        afterBlank = blank && !(breaks && bash()) && (at > from || afterBlank);
        from = at + 1;
    }
    if (from < expansion.bytes.size()) finish(expansion.bytes.size());
}

void Interpreter::addField(std::string field, Words& into) {
    meter.spend(field.size() + 1);
    keepWithin(work.bytes += field.size() + bounds::bytesPerItem, bounds::heldBytes);
    into.push_back(std::move(field));
}

std::string Interpreter::homeOf(const std::string& user) {
    if (const auto home = context.variables.value("HOME"); home && user.empty())
        return std::string(*home);
    const std::string found = user.empty() && !bash() ? "" : accountOf(system, user).home;
    return found.empty() ? '~' + user : found;
}

} // namespace maqueta::shell::sh
