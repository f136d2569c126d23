// Parses the inside of a word: quotes and `$` expansions.
#include "base/sentence.h"
#include "shell/sh/syntax/escapes.h"
#include "shell/sh/syntax/parser.h"

#include <algorithm>
#include <iterator>

namespace maqueta::shell::sh {
namespace {

constexpr std::string_view wordEnds = " \t\n;&|()<>";
constexpr std::string_view specialParameters = "@*#?-$!";

bool bareEndOf(const Word& word, std::string_view oneOf) {
    return !word.parts.empty() && word.parts.back().isBare() &&
           isOneOf(word.parts.back().text.back(), oneOf);
}

// Returns the user, possibly empty, of the "~user" with which `rest` begins. The name must end
// at one of `stops` or at the end of the word; `endsWord` tells whether `rest` reaches that far.
std::optional<std::string_view> userOfTilde(std::string_view rest, std::string_view stops,
                                            bool endsWord) {
    if (!rest.starts_with('~')) return std::nullopt;
    const std::size_t end = rest.find_first_of(stops);
    if (end == std::string_view::npos && !endsWord) return std::nullopt;
    return rest.substr(1, end - 1);
}

Op operationOfSign(int sign) {
    switch (sign) {
    case '-': return Op::Default;
    case '=': return Op::Assign;
    case '?': return Op::Require;
    case '+': return Op::Alternative;
    case '#': return Op::Prefix;
    case '%': return Op::Suffix;
    case '/': return Op::Replace;
    case '^': return Op::Upper;
    default: return Op::Lower;
    }
}

} // namespace

void Parser::addLiteral(Word& word, std::string_view bytes, bool quoted) {
    if (bytes.empty() && !quoted) return;
    if (word.parts.empty() || word.parts.back().kind != Part::Kind::Literal ||
        word.parts.back().quoted != quoted)
        word.parts.push_back({Part::Kind::Literal, quoted});
    word.parts.back().text += bytes;
}

void Parser::addWithOperands(Word& word, Part part, Word operands) {
    part.span = operands.parts.size() + 1;
    word.parts.push_back(std::move(part));
    std::ranges::move(operands.parts, std::back_inserter(word.parts));
    word.parts.push_back({Part::Kind::Close});
}

void Parser::markTildes(Word& word, bool afterColons) {
    const std::string_view stops = afterColons ? "/:" : "/";
    Word made;
    std::size_t nested = 0; // remaining parts that are operands of an earlier part
    for (std::size_t at = 0; at < word.parts.size(); ++at) {
        Part& part = word.parts[at];
        if (nested > 0 || !part.isBare()) {
            nested = nested > 0 ? nested - 1 : part.span;
            made.parts.push_back(std::move(part));
            continue;
        }

        const std::string_view all = part.text;
        const bool endsWord = at + 1 == word.parts.size();
        for (std::size_t i = 0; i < all.size(); ++i) {
            const bool beginsPath = i == 0 ? at == 0 : afterColons && all[i - 1] == ':';
            const auto user =
                beginsPath ? userOfTilde(all.substr(i), stops, endsWord) : std::nullopt;
            if (user) {
                made.parts.push_back({Part::Kind::Tilde, false, std::string(*user)});
                i += user->size();
            } else {
                addLiteral(made, all.substr(i, 1), false);
            }
        }
    }
    word.parts = std::move(made.parts);
}

Word Parser::readWord() {
    Word word;
    for (;;) {
        readParts(word, Within::Nothing, wordEnds);
        if (bash() && rawChar() == '(' && bareEndOf(word, "?*+@!") && word.bare() != "!")
            throw Unknown{MAQUETA_TEXT("Remarks", "extended patterns")};
        if (dash() || !isOneOf(rawChar(), "<>") || rawChar(1) != '(') break;
        const Part::Kind kind = takeChar() == '<' ? Part::Kind::ReadFrom : Part::Kind::WriteTo;
        takeChar();
        word.parts.push_back({.kind = kind, .body = readSubstitution()});
    }
    if (word.parts.empty() || readsDelimiter_) return word;
    if (word.parts[0].isBare() && word.parts[0].text[0] == '~') markTildes(word, false);
    word.braces = bash() && std::ranges::any_of(word.parts, [](const Part& part) {
                      return part.isBare() && isOneOf('{', part.text);
                  });
    const Part& first = word.parts[0];
    word.plain =
        word.parts.size() == 1 && first.kind == Part::Kind::Literal && !word.braces &&
        (first.quoted || first.text.find_first_of("*?]", first.text == "]") == std::string::npos);
    return word;
}

// Behind =~ parentheses and bars belong to the word, and so do blanks between parentheses.
Word Parser::readRegex() {
    while (isOneOf(peekChar(), " \t")) takeChar();
    Word word;
    for (int level = 0;;) {
        readParts(word, Within::Nothing, level > 0 ? "()" : " \t\n;&()");
        if (peekChar() != '(' && (peekChar() != ')' || level == 0)) return word;
        level += peekChar() == '(' ? 1 : -1;
        addLiteral(word, std::string(1, takeChar()), false);
    }
}

Word Parser::document() {
    Word word;
    readParts(word, Within::Document, {});
    return word;
}

void Parser::readParts(Word& word, Within within, std::string_view stops) {
    const Deeper deeper(*this);
    const bool quoted = within != Within::Nothing;
    while (peekChar() >= 0 && !isOneOf(rawChar(), stops)) {
        const char c = takeChar();
        if (c == '\\') {
            addLiteral(word, std::string(1, readEscaped(within)), true);
        } else if (c == '\'' && !quoted) {
            readSingleQuotes(word, false);
        } else if (c == '"' && within != Within::Document) {
            if (peekChar() == '"') addLiteral(word, {}, true);
            readParts(word, Within::Quotes, "\"");
            if (!skipChar('"')) unterminated('"');
        } else if (c == '$' && !readsDelimiter_) {
            readDollar(word, within);
        } else if (c == '`' && !readsDelimiter_) {
            word.parts.push_back(
                {.kind = Part::Kind::Command, .quoted = quoted, .body = readBackquotes(within)});
        } else if (c != '\0') {
            addLiteral(word, {&c, 1}, quoted);
        }
    }
}

// After a backslash, takes the character that it escapes. If there is none, returns the backslash.
char Parser::readEscaped(Within within) {
    const int next = rawChar();
    const bool escapes = within == Within::Nothing || isOneOf(next, "$`\\") ||
                         (next == '"' && within != Within::Document) ||
                         (next == '}' && within == Within::QuotedOperand);
    return escapes && next >= 0 ? takeChar() : '\\';
}

void Parser::readSingleQuotes(Word& word, bool withEscapes) {
    std::string raw, unescaped;
    while (rawChar() != '\'') {
        if (rawChar() < 0) unterminated('\'');
        raw += takeChar();
        if (withEscapes && raw.back() == '\\' && rawChar() >= 0) raw += takeChar();
    }
    takeChar();
    if (withEscapes) appendUnescaped(unescaped, raw, Escapes::Quote, dialect_);
    std::erase(unescaped, '\0');
    addLiteral(word, withEscapes ? unescaped : raw, true);
}

void Parser::readDollar(Word& word, Within within) {
    const bool quoted = within != Within::Nothing;
    const int c = peekChar();
    if (skipChar('{')) return readBraced(word, quoted);
    if (skipChar('(')) {
        if (!skipChar('('))
            return word.parts.push_back(
                {.kind = Part::Kind::Command, .quoted = quoted, .body = readSubstitution()});
        addWithOperands(word, {Part::Kind::Arithmetic, quoted}, readArithmetic(")"));
        if (skipChar(')') && skipChar(')')) return;
        if (bash() && peekChar() >= 0)
            throw Unknown{MAQUETA_TEXT("Remarks", "$(( as the start of a subshell")};
        unterminated(')');
    }
    if (bash() && skipChar('[')) {
        addWithOperands(word, {Part::Kind::Arithmetic, quoted}, readArithmetic("]"));
        if (!skipChar(']')) unterminated(']');
    } else if (!quoted && !dash() && skipChar('\'')) {
        readSingleQuotes(word, true);
    } else if (isNamePart(c) || isOneOf(c, specialParameters)) {
        std::string name(1, takeChar());
        while (isNameStart(c) && isNamePart(peekChar())) name += takeChar();
        word.parts.push_back({Part::Kind::Parameter, quoted, std::move(name)});
    } else if (quoted || !bash() || c != '"') {
        addLiteral(word, "$", quoted);
    }
}

// Stops before one of `stops` that no parenthesis or bracket encloses.
Word Parser::readArithmetic(std::string_view stops) {
    const std::string marks = std::string("()[]?").append(stops);
    Word word;
    for (int level = 0, questions = 0;;) {
        readParts(word, Within::Quotes, marks);
        const int c = peekChar();
        if (c < 0 || (level == 0 && isOneOf(c, stops) && (c != ':' || questions == 0))) return word;

        if (isOneOf(c, "([")) ++level;
        if (isOneOf(c, ")]") && level > 0) --level;
        if (c == '?') ++questions;
        if (c == ':') --questions;
        addLiteral(word, std::string(1, takeChar()), true);
    }
}

bool Parser::readName(Word& word, Part& part) {
    const int c = peekChar();
    if (!isNamePart(c) && !isOneOf(c, specialParameters)) return false;
    part.text = takeChar();
    while (isNameStart(c) ? isNamePart(peekChar()) : isDigit(c) && isDigit(peekChar()))
        part.text += takeChar();
    if (!bash() || !isNameStart(c) || !skipChar('[')) return true;
    if (isOneOf(peekChar(), "@*")) {
        part.index = takeChar() == '@' ? Part::Index::Each : Part::Index::Joined;
    } else {
        part.index = Part::Index::One;
        addWithOperands(word, {Part::Kind::Subscript}, readArithmetic("]"));
    }
    return skipChar(']');
}

bool Parser::readOperation(Part& part) {
    part.colon = skipChar(':');
    const int c = peekChar();
    if (isOneOf(c, "-=?+")) {
        part.op = operationOfSign(c);
        takeChar();
        return true;
    }
    if (part.colon) {
        part.op = Op::Slice;
        return !dash();
    }
    if (!isOneOf(c, pick(dialect_, "#%/", "#%", "#%/^,"))) return false;
    part.op = operationOfSign(c);
    part.doubled = skipChar(takeChar());
    return true;
}

// Reads the # of ${#name} or the ! of ${!name}. In ${#} and ${!} the sign is itself the name.
void Parser::readNamePrefix(Part& part) {
    if (!isOneOf(peekChar(), "#!")) return;
    const bool nameFollows =
        isNamePart(rawChar(1)) || (isOneOf(rawChar(1), specialParameters) && rawChar(2) == '}');
    if (!nameFollows) return;

    if (skipChar('#'))
        part.op = Op::Length;
    else if (bash())
        part.indirect = skipChar('!');
}

// Reads what stands between the operator of a ${...} and its closing brace.
Word Parser::readOperands(const Part& part) {
    Word operands;
    if (part.op < Op::Slice) {
        readParts(operands, part.quoted ? Within::QuotedOperand : Within::Nothing, "}");
        markTildes(operands, false);
        return operands;
    }

    if (part.op == Op::Slice) {
        operands = readArithmetic(":}");
    } else if (part.op == Op::Replace) {
        if (part.doubled && skipChar('/')) addLiteral(operands, "/", true);
        readParts(operands, Within::Nothing, "/}");
    } else {
        readParts(operands, Within::Nothing, "}");
    }

    if (skipChar(part.op == Op::Slice ? ':' : '/')) {
        operands.parts.push_back({Part::Kind::Separator});
        readParts(operands, Within::Nothing, "}");
    }
    return operands;
}

void Parser::readBraced(Word& word, bool quoted) {
    Part part{Part::Kind::Parameter, quoted};
    readNamePrefix(part);
    const bool named = readName(word, part);
    if (part.indirect && part.index >= Part::Index::Each) {
        part.op = Op::Keys;
        part.indirect = false;
    }
    if (named && skipChar('}')) return word.parts.push_back(std::move(part));

    Word operands;
    const bool mayHaveOperation = named && part.op == Op::Value;
    if (mayHaveOperation && readOperation(part)) {
        operands = readOperands(part);
    } else {
        const bool validInBash = bash() && named && isOneOf(peekChar(), "@*~");
        part.kind = validInBash ? Part::Kind::Unknown : Part::Kind::Bad;
        part.text = "${" + part.text + static_cast<char>(peekChar()) + "...}";
        readParts(operands, Within::Nothing, "}");
    }

    if (!skipChar('}')) unterminated('}');
    addWithOperands(word, std::move(part), std::move(operands));
}

NodeRef Parser::readSubstitution() {
    std::vector<AwaitedDocument> outer = std::exchange(awaited_, {});
    NodeRef inside = list(false);
    expect(")");
    awaited_.insert(awaited_.begin(), outer.begin(), outer.end());
    if (!bash() || !inside || inside->kind != Node::Kind::Simple || !inside->words.empty() ||
        inside->redirections.size() != 1 || inside->redirections[0].kind != Redirection::Kind::Read)
        return inside;
    const MutableNode reader = base::makeRef<Node>(*inside); // $(<file) gives the file's content.
    addLiteral(reader->words.emplace_back(), "cat", true);
    return reader;
}

NodeRef Parser::readBackquotes(Within within) {
    const int firstLine = line_;
    std::string script;
    while (!skipChar('`')) {
        if (rawChar() < 0 && bash()) unterminated('`');
        if (rawChar() < 0)
            refuse(dash() ? "EOF in backquote substitution" : "unterminated quoted string");
        const char c = takeChar();
        const bool escapes =
            c == '\\' && isOneOf(rawChar(), within == Within::Nothing ? "$`\\" : "$`\\\"");
        script += escapes ? takeChar() : c;
    }
    Parser parser = inner(script, firstLine);
    NodeRef inside = parser.list(false);
    if (!parser.metEnd()) parser.unexpected();
    return inside;
}

std::optional<Assignment> Parser::assignmentIn(const Word& word) const {
    if (word.parts.empty() || !word.parts[0].isBare()) return std::nullopt;
    const std::string& head = word.parts[0].text;
    std::size_t at = 0, offset = nameLength(head);
    if (offset == 0) return std::nullopt;
    Assignment made{.name = head.substr(0, offset)};
    if (bash() && head[offset] == '[') {
        made.form = Assignment::Form::Element;
        Word& index = made.words.emplace_back();
        for (++offset;; offset = 0) {
            const Part& part = word.parts[at];
            const std::size_t end =
                std::min(part.text.find("]=", offset), part.text.find("]+=", offset));
            if (part.isBare() && end != std::string::npos) {
                addLiteral(index, part.text.substr(offset, end - offset), true);
                offset = end + 1;
                break;
            }
            if (part.isBare())
                addLiteral(index, part.text.substr(offset), true);
            else
                std::copy_n(&part, 1 + part.span, std::back_inserter(index.parts));
            at += 1 + part.span;
            if (at == word.parts.size()) return std::nullopt;
        }
    }
    const std::string_view rest = std::string_view(word.parts[at].text).substr(offset);
    made.appends = bash() && rest.starts_with("+=");
    if (!made.appends && !rest.starts_with('=')) return std::nullopt;
    Word& value = made.words.emplace_back();
    addLiteral(value, rest.substr(made.appends ? 2 : 1), false);
    std::copy(word.parts.begin() + static_cast<std::ptrdiff_t>(at) + 1, word.parts.end(),
              std::back_inserter(value.parts));
    markTildes(value, true);
    return made;
}

} // namespace maqueta::shell::sh
