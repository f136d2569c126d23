// Splits a script into tokens, and formats the parser's errors.
#include "base/sentence.h"
#include "shell/sh/syntax/parser.h"

#include <algorithm>
#include <array>

namespace maqueta::shell::sh {
namespace {

struct OperatorToken {
    std::string_view symbol;
    Dialect since = Dialect::Dash; // Ash has all that dash has, and bash all that ash has.
};

// The first match wins, so each symbol stands before its own prefixes.
constexpr std::array<OperatorToken, 23> operatorTokens{{
    {"<<<", Dialect::Bash},
    {"<<-"},
    {"<<"},
    {"<&"},
    {"<>"},
    {"<"},
    {">>"},
    {">&"},
    {">|"},
    {">"},
    {"&>>", Dialect::Bash},
    {"&>", Dialect::Ash},
    {"&&"},
    {"&"},
    {"||"},
    {"|&", Dialect::Bash},
    {"|"},
    {";;&", Dialect::Bash},
    {";;"},
    {";&", Dialect::Bash},
    {";"},
    {"("},
    {")"},
}};

} // namespace

bool isKeyword(std::string_view word, Dialect dialect) {
    return isListed(word, " ! { } case do done elif else esac fi for if in then until while ") ||
           (dialect != Dialect::Dash && word == "function") ||
           (dialect == Dialect::Bash && isListed(word, " [[ ]] select coproc time "));
}

int Parser::rawChar(std::size_t ahead) {
    if (ahead < inserted_.size())
        return static_cast<unsigned char>(inserted_[inserted_.size() - 1 - ahead]);
    const std::size_t place = at_ + ahead - inserted_.size();
    if (place >= script_.size() && more_) script_ = more_();
    if (place > bounds::scriptBytes) throw Unknown{MAQUETA_TEXT("Remarks", "so long a command")};
    return place < script_.size() ? static_cast<unsigned char>(script_[place]) : -1;
}

int Parser::peekChar() {
    while (rawChar() == '\\' && rawChar(1) == '\n') {
        takeChar();
        takeChar();
    }
    return rawChar();
}

char Parser::takeChar() {
    const auto c = static_cast<char>(rawChar());
    if (!inserted_.empty()) {
        inserted_.pop_back();
    } else if (at_ < script_.size()) {
        ++at_;
        active_.clear();
        if (c == '\n') ++line_;
    }
    return c;
}

bool Parser::skipChar(char wanted) {
    if (peekChar() != wanted) return false;
    takeChar();
    return true;
}

Parser::Token& Parser::peek() {
    if (!token_) token_ = readToken();
    return *token_;
}

Parser::Token Parser::take() {
    Token taken = std::move(peek());
    token_.reset();
    return taken;
}

Parser::Token Parser::readToken() {
    while (isOneOf(peekChar(), " \t")) takeChar();
    if (peekChar() == '#')
        while (rawChar() >= 0 && rawChar() != '\n') takeChar();
    Token token{.line = line_, .from = at_};
    if (peekChar() < 0 || peekChar() == '\n') {
        if (skipChar('\n')) token.kind = Token::Kind::Newline;
        readDocuments();
        return token;
    }
    if (readOperator(token)) return token;
    token.kind = Token::Kind::Word;
    token.word = readWord();
    const std::string_view digits = token.word.bare();
    if (!isOneOf(peekChar(), "<>")) return token;
    if (bash() && digits.starts_with('{') && digits.ends_with('}')) throw Unknown{"{name}>"};
    if (isNumber(digits) && (digits.size() == 1 || !dash())) {
        constexpr int beyondOurs = 10;
        token.descriptor = digits.size() == 1 ? digits[0] - '0' : beyondOurs;
        readOperator(token);
    }
    return token;
}

bool Parser::readOperator(Token& token) {
    if (!isOneOf(rawChar(), "<>&|;()")) return false;
    const bool substitutesProcess =
        !dash() && token.descriptor < 0 && isOneOf(rawChar(), "<>") && rawChar(1) == '(';
    if (substitutesProcess) return false;

    for (const OperatorToken& row : operatorTokens) {
        const bool inDialect = bash() || row.since == Dialect::Dash || row.since == dialect_;
        if (!inDialect) continue;
        std::size_t same = 0;
        while (same < row.symbol.size() && rawChar(same) == row.symbol[same]) ++same;
        if (same < row.symbol.size()) continue;

        while (same-- > 0) takeChar();
        token.symbol = row.symbol;
        token.kind = row.symbol.find_first_of("<>") == std::string_view::npos
                         ? Token::Kind::Operator
                         : Token::Kind::Redirection;
        break;
    }
    return true;
}

bool Parser::sees(std::string_view symbolOrKeyword) {
    const Token& next = peek();
    return (next.kind == Token::Kind::Word ? next.word.bare() : next.symbol) == symbolOrKeyword;
}

bool Parser::skip(std::string_view symbolOrKeyword) {
    if (!sees(symbolOrKeyword)) return false;
    token_.reset();
    return true;
}

void Parser::expect(std::string_view symbolOrKeyword) {
    if (!skip(symbolOrKeyword)) unexpected(symbolOrKeyword);
}

void Parser::skipNewlines() {
    while (peek().kind == Token::Kind::Newline) token_.reset();
}

void Parser::expandAliases() {
    while (!aliases_.empty() && peek().kind == Token::Kind::Word) {
        const auto found = aliases_.find(peek().word.bare());
        std::erase_if(active_,
                      [&](const ActiveAlias& one) { return one.behind > inserted_.size(); });
        if (found == aliases_.end() || isKeyword(found->first, dialect_) ||
            std::ranges::count(active_, found->first, &ActiveAlias::name) > 0)
            return;
        *insertedInAll_ += found->second.size() + active_.size() + 1;
        keepWithin(*insertedInAll_, bounds::scriptBytes);
        active_.push_back({found->first, inserted_.size()});
        inserted_.append(found->second.rbegin(), found->second.rend());
        token_.reset();
    }
}

void Parser::readDocuments() {
    for (const AwaitedDocument& awaited : std::exchange(awaited_, {})) {
        const int firstLine = line_;
        std::string content;
        for (bool continued = false; rawChar() >= 0;) {
            while (awaited.stripsTabs && !continued && rawChar() == '\t') takeChar();
            std::string row;
            while (rawChar() >= 0 && rawChar() != '\n') row += takeChar();
            const bool whole = rawChar() == '\n';
            takeChar();
            if (!continued && row == awaited.delimiter) break;
            const std::size_t backslashes = row.size() - (row.find_last_not_of('\\') + 1);
            continued = !awaited.literal && backslashes % 2 == 1;
            content.append(row).append(whole || bash() ? "\n" : "");
        }
        if (awaited.literal)
            addLiteral(awaited.document->body, content, true);
        else
            awaited.document->body = inner(content, firstLine).document();
    }
}

Parser Parser::inner(std::string_view script, int line) const {
    Parser made(script, line, dialect_, aliases_);
    made.depth_ = depth_;
    made.insertedInAll_ = insertedInAll_;
    return made;
}

void Parser::unexpected(std::string_view expected) {
    const Token& token = peek();
    line_ = token.line;
    const std::string spelled(token.kind == Token::Kind::Word ? token.word.bare() : token.symbol);
    if (bash()) {
        if (token.kind == Token::Kind::End) refuse("unexpected end of file");
        throw Failure{"syntax error near unexpected token `" +
                      (token.kind == Token::Kind::Newline ? "newline" : spelled) + "'"};
    }

    std::string what = '"' + spelled + '"';
    if (token.kind == Token::Kind::End) what = "end of file";
    if (token.kind == Token::Kind::Newline) what = "newline";
    if (token.kind == Token::Kind::Redirection) what = "redirection";
    if (token.kind == Token::Kind::Word && !isKeyword(spelled, dialect_)) what = "word";

    const std::string hint =
        expected.empty() ? "" : " (expecting \"" + std::string(expected) + "\")";
    throw Failure{dash() ? "Syntax error: " + what + " unexpected" + hint
                         : "syntax error: unexpected " + what + hint};
}

void Parser::refuse(std::string_view why) const {
    std::string reason(why);
    if (dash()) reason[0] = base::upperCase(why)[0]; // Dash begins with a capital.
    throw Failure{(dash() ? "Syntax error: " : "syntax error: ") + reason};
}

void Parser::unterminated(char closer) const {
    if (bash())
        throw Failure{std::string("unexpected EOF while looking for matching `") + closer + '\''};
    if (closer == '}') refuse("missing '}'");
    if (closer == ')') refuse("missing '))'");
    refuse("unterminated quoted string");
}

} // namespace maqueta::shell::sh
