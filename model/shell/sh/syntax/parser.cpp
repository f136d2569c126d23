// The grammar of commands.
#include "shell/sh/syntax/parser.h"

#include "base/sentence.h"

#include <algorithm>

namespace maqueta::shell::sh {
namespace {

Redirection::Kind kindOfRedirection(std::string_view symbol) {
    using Kind = Redirection::Kind;
    if (symbol.starts_with("<<")) return Kind::Text;
    if (symbol.ends_with(">>")) return Kind::Append;
    if (symbol.ends_with('&')) return Kind::Duplicate;
    if (symbol == "<") return Kind::Read;
    if (symbol == "<>") return Kind::Both;
    if (symbol == ">|") return Kind::Clobber;
    return Kind::Write;
}

// Returns NAME=value as one argument, which is never split into fields.
Word argumentFor(Assignment assignment) {
    Word word{.parts = std::move(assignment.words[0].parts), .assigns = true};
    word.parts.insert(word.parts.begin(), {Part::Kind::Literal, true,
                                           assignment.name + (assignment.appends ? "+=" : "=")});
    return word;
}

} // namespace

bool isUnaryTest(std::string_view word) {
    return word.size() == 2 && word[0] == '-' && isOneOf(word[1], "bcdefghknprstuwxzGLOS");
}

bool isBinaryTest(std::string_view word) {
    return isListed(word, " = == != < > -eq -ne -lt -le -gt -ge -nt -ot -ef ");
}

Parser::MutableNode Parser::make(Node::Kind kind, std::vector<NodeRef> children) {
    MutableNode node = base::makeRef<Node>();
    node->kind = kind;
    node->line = token_ ? token_->line : line_;
    node->children = std::move(children);
    return node;
}

NodeRef Parser::nextCommand() {
    NodeRef found = list(true);
    if (peek().kind != Token::Kind::Newline && !metEnd()) unexpected();
    return found;
}

NodeRef Parser::list(bool oneLine) {
    const Deeper deeper(*this);
    std::vector<NodeRef> all;
    for (;;) {
        for (expandAliases(); peek().kind == Token::Kind::Newline; expandAliases()) {
            if (oneLine && inserted_.empty()) break;
            token_.reset();
        }
        if (peek().kind == Token::Kind::Newline || metEnd() ||
            isListed(peek().symbol, " ) ;; ;& ;;& ") ||
            isListed(peek().word.bare(), " } then else elif fi do done esac "))
            break;
        const std::size_t from = peek().from;
        all.push_back(andOr());
        if (sees("&")) {
            const MutableNode job = make(Node::Kind::Background, {all.back()});
            constexpr std::size_t shown = 200;
            job->text = script_.substr(from, std::min(peek().from - from, shown));
            job->text.erase(job->text.find_last_not_of(' ') + 1);
            all.back() = job;
        }
        if (!skip("&") && !skip(";") && peek().kind != Token::Kind::Newline) break;
    }
    if (all.size() > 1) return make(Node::Kind::List, std::move(all));
    return all.empty() ? nullptr : all[0];
}

NodeRef Parser::body(std::string_view closer) {
    NodeRef found = list(false);
    if (!found) unexpected(metEnd() ? closer : "");
    return found;
}

NodeRef Parser::andOr() {
    NodeRef first = pipeline();
    if (!sees("&&") && !sees("||")) return first;
    const MutableNode node = make(Node::Kind::AndOr, {first});
    while (sees("&&") || sees("||")) {
        node->text += take().symbol[0];
        skipNewlines();
        node->children.push_back(pipeline());
    }
    return node;
}

NodeRef Parser::pipeline() {
    expandAliases();
    if (bash() && skip("time")) {
        const Deeper deeper(*this);
        skip("-p");
        return make(Node::Kind::Timed, {pipeline()});
    }
    bool negated = skip("!");
    while (bash() && skip("!")) negated = !negated;
    NodeRef found = command();
    if (sees("|") || sees("|&")) {
        const MutableNode node = make(Node::Kind::Pipeline, {found});
        while (sees("|") || sees("|&")) {
            if (take().symbol == "|&") {
                const MutableNode both = make(Node::Kind::Redirected, {node->children.back()});
                both->redirections.push_back({Redirection::Kind::Duplicate, 2});
                addLiteral(both->redirections[0].target, "1", true);
                node->children.back() = both;
            }
            skipNewlines();
            node->children.push_back(command());
        }
        found = node;
    }
    return negated ? NodeRef(make(Node::Kind::Not, {found})) : found;
}

NodeRef Parser::command() {
    const Deeper deeper(*this);
    expandAliases();
    if (!dash() && skip("function")) {
        std::string name(expectWord().bare());
        if (skip("(")) expect(")");
        return function(std::move(name));
    }
    NodeRef found = compound();
    if (!found) return simple();
    if (peek().kind != Token::Kind::Redirection) return found;
    const MutableNode node = make(Node::Kind::Redirected, {found});
    while (peek().kind == Token::Kind::Redirection) redirection(*node);
    return node;
}

NodeRef Parser::compound() {
    const auto closed = [&](NodeRef inside, std::string_view closer) {
        expect(closer);
        return inside;
    };
    if (skip("(")) {
        if (bash() && skipChar('(')) return arithmetic(')');
        return closed(make(Node::Kind::Subshell, {body()}), ")");
    }
    const std::string keyword(peek().word.bare());
    if (!isKeyword(keyword, dialect_) || keyword == "time") return nullptr;
    if (skip("{")) return closed(body(), "}");
    if (skip("if")) return conditional();
    if (skip("for")) return forLoop();
    if (skip("case")) return caseOf();
    if (skip("[[")) return closed(make(Node::Kind::Brackets, {brackets(true)}), "]]");
    if (skip("while") || skip("until"))
        return make(keyword == "while" ? Node::Kind::While : Node::Kind::Until,
                    {body(), loopBody()});
    if (keyword == "select" || keyword == "coproc") throw Unknown{keyword};
    unexpected();
}

NodeRef Parser::conditional() {
    const MutableNode node = make(Node::Kind::If);
    do {
        node->children.push_back(body("then"));
        expect("then");
        node->children.push_back(body());
    } while (skip("elif"));
    if (skip("else")) node->children.push_back(body());
    expect("fi");
    return node;
}

NodeRef Parser::loopBody() {
    const bool braced = bash() && skip("{");
    if (!braced) expect("do");
    NodeRef found = body();
    expect(braced ? "}" : "done");
    return found;
}

NodeRef Parser::forLoop() {
    if (bash() && skip("(")) {
        if (!skipChar('(')) unexpected();
        const NodeRef start = arithmetic(';'), goesOn = arithmetic(';'), step = arithmetic(')');
        skip(";");
        skipNewlines();
        return make(Node::Kind::While, {goesOn, loopBody(), start, step});
    }
    const MutableNode node = make(Node::Kind::For);
    node->text = take().word.bare();
    if (!isName(node->text)) refuse("bad for loop variable");
    skipNewlines();
    if (skip("in")) {
        while (peek().kind == Token::Kind::Word) node->words.push_back(take().word);
        if (!sees(";") && peek().kind != Token::Kind::Newline) unexpected();
    } else {
        node->words.push_back({{{Part::Kind::Parameter, true, "@"}}});
    }
    skip(";");
    skipNewlines();
    node->children.push_back(loopBody());
    return node;
}

NodeRef Parser::caseOf() {
    const MutableNode node = make(Node::Kind::Case);
    node->words.push_back(expectWord());
    skipNewlines();
    expect("in");
    for (skipNewlines(); !skip("esac"); skipNewlines()) {
        const MutableNode item = make(Node::Kind::Item);
        skip("(");
        do item->words.push_back(expectWord());
        while (skip("|"));
        expect(")");
        if (NodeRef found = list(false)) item->children.push_back(std::move(found));
        if (isListed(peek().symbol, " ;; ;& ;;& "))
            item->text = take().symbol;
        else if (!sees("esac"))
            unexpected(";;");
        node->children.emplace_back(item);
    }
    return node;
}

NodeRef Parser::arithmetic(char closer) {
    const MutableNode node = make(Node::Kind::Arithmetic);
    while (isOneOf(peekChar(), " \t")) takeChar();
    Word& expression = node->words.emplace_back(readArithmetic(closer == ';' ? ";)" : ")"));
    if (closer == ';' && expression.parts.empty()) addLiteral(expression, "1", true);
    if (skipChar(closer) && (closer == ';' || skipChar(')'))) return node;
    if (peekChar() < 0) unterminated(')');
    if (closer == ';') refuse("arithmetic expression required");
    throw Unknown{MAQUETA_TEXT("Remarks", "(( as the start of two subshells")};
}

// && binds more tightly than || here, unlike between commands.
NodeRef Parser::brackets(bool alternatives) {
    const std::string_view joint = alternatives ? "||" : "&&";
    const MutableNode node = make(Node::Kind::AndOr);
    do {
        node->children.push_back(alternatives ? brackets(false) : condition());
        skipNewlines();
    } while (skip(joint));
    node->text.assign(node->children.size() - 1, joint[0]);
    return node->text.empty() ? node->children[0] : NodeRef(node);
}

NodeRef Parser::condition() {
    const Deeper deeper(*this);
    skipNewlines();
    if (skip("!")) return make(Node::Kind::Not, {condition()});
    if (skip("(")) {
        NodeRef inside = brackets(true);
        expect(")");
        return inside;
    }
    const MutableNode node = make(Node::Kind::Condition);
    if (sees("]]")) unexpected();
    Word first = expectWord();
    if (isListed(first.bare(), " -a -o -N -R ")) throw Unknown{"[[ " + std::string(first.bare())};
    if (isUnaryTest(first.bare()) || first.bare() == "-v") {
        node->text = first.bare();
        if (sees("]]")) unexpected();
        node->words.push_back(expectWord());
        return node;
    }
    node->words.push_back(std::move(first));
    node->text = peek().kind == Token::Kind::Word ? peek().word.bare() : peek().symbol;
    if (skip("=~"))
        node->words.push_back(readRegex());
    else if (isBinaryTest(node->text) && skip(node->text))
        node->words.push_back(expectWord());
    else
        node->text = "-n";
    return node;
}

Word Parser::expectWord() {
    if (peek().kind != Token::Kind::Word) unexpected();
    return take().word;
}

NodeRef Parser::function(std::string name) {
    const bool special = isListed(name, " break continue eval exec exit export local readonly "
                                        "return set shift times trap unset ");
    if (name.empty() || (!bash() && (special || !isName(name)))) refuse("bad function name");
    const std::size_t from = at_, insertedBefore = *insertedInAll_ - inserted_.size();
    skipNewlines();
    const MutableNode node = make(Node::Kind::Function, {command()});
    node->bytes = name.size() + at_ - from + *insertedInAll_ - insertedBefore;
    node->text = std::move(name);
    return node;
}

bool Parser::readArray(Assignment& assignment) {
    if (!bash() || assignment.form != Assignment::Form::Scalar ||
        !assignment.words[0].parts.empty() || !skipChar('('))
        return false;
    assignment.form = Assignment::Form::Array;
    assignment.words.clear();
    for (skipNewlines(); !skip(")"); skipNewlines()) {
        Word word = expectWord();
        if (!word.parts.empty() && word.parts[0].isBare() && word.parts[0].text[0] == '[')
            word = {{{Part::Kind::Unknown, false, "arrays with keys"}}};
        assignment.words.push_back(std::move(word));
    }
    return true;
}

// Reads the assignments and redirections in front of a command, and then its name, if it has one.
void Parser::readPrefixAndName(Node& node) {
    while (node.words.empty()) {
        expandAliases();
        if (peek().kind == Token::Kind::Redirection) {
            redirection(node);
            continue;
        }
        if (peek().kind != Token::Kind::Word) return;

        Word word = take().word;
        if (std::optional<Assignment> assignment = assignmentIn(word)) {
            readArray(*assignment);
            node.assignments.push_back(std::move(*assignment));
        } else {
            node.words.push_back(std::move(word));
        }
    }
}

// Reads the words and redirections after a command's name. `local a=(1 2)` becomes
// `local a; a=(1 2)`: the result is that second command, or null if no array is declared.
Parser::MutableNode Parser::readArguments(Node& node) {
    const bool declares =
        isListed(node.words[0].bare(), " export local readonly declare typeset alias ");
    // Ash's [[ is an ordinary command, which takes && and || as arguments.
    bool inAshBrackets = dialect_ == Dialect::Ash && node.words[0].bare() == "[[";

    MutableNode arrays;
    for (;;) {
        if (inAshBrackets && (sees("&&") || sees("||"))) {
            addLiteral(node.words.emplace_back(), take().symbol, true);
        } else if (peek().kind == Token::Kind::Redirection) {
            redirection(node);
        } else if (peek().kind == Token::Kind::Word) {
            node.words.push_back(declares ? readDeclared(arrays) : take().word);
            if (node.words.back().bare() == "]]") inAshBrackets = false;
        } else {
            return arrays;
        }
    }
}

// Reads an argument of `export` or the like. For an array, returns only the name and adds the
// assignment to `arrays`.
Word Parser::readDeclared(MutableNode& arrays) {
    Word word = take().word;
    std::optional<Assignment> assignment = assignmentIn(word);
    if (!assignment || assignment->form != Assignment::Form::Scalar) return word;
    if (!readArray(*assignment)) return argumentFor(std::move(*assignment));

    Word name;
    addLiteral(name, assignment->name, true);
    if (!arrays) arrays = make(Node::Kind::Simple);
    arrays->assignments.push_back(std::move(*assignment));
    return name;
}

NodeRef Parser::simple() {
    const MutableNode node = make(Node::Kind::Simple);
    readPrefixAndName(*node);
    const MutableNode arrays = node->words.empty() ? MutableNode() : readArguments(*node);

    const bool onlyWords = node->assignments.empty() && node->redirections.empty();
    if (onlyWords && node->words.empty()) unexpected();
    const bool negatesPattern =
        bash() && sees("(") && !node->words.empty() && node->words.back().bare() == "!";
    if (negatesPattern) throw Unknown{MAQUETA_TEXT("Remarks", "extended patterns")};

    const bool mayNameFunction = onlyWords && node->words.size() == 1;
    if (mayNameFunction && skip("(")) {
        expect(")");
        return function(std::string(node->words[0].bare()));
    }
    if (!arrays) return node;

    // An array must get its values before it becomes read-only.
    const bool readOnly = std::ranges::any_of(node->words, [](const Word& word) {
        return isListed(word.bare(), " readonly -r -ar -ra ");
    });
    if (readOnly) return make(Node::Kind::List, {arrays, node});
    return make(Node::Kind::List, {node, arrays});
}

void Parser::redirection(Node& node) {
    using Kind = Redirection::Kind;
    const Token token = take();
    const std::string_view symbol = token.symbol;
    const int usualDescriptor = symbol[0] == '<' ? 0 : 1;
    Redirection made{.kind = kindOfRedirection(symbol),
                     .descriptor = token.descriptor >= 0 ? token.descriptor : usualDescriptor,
                     .withErrors = symbol[0] == '&'};

    readsDelimiter_ = made.kind == Kind::Text && symbol != "<<<";
    made.target = expectWord();
    if (std::exchange(readsDelimiter_, false)) {
        made.document = base::makeRef<HereDocument>();
        AwaitedDocument awaited{made.document, {}, false, symbol == "<<-"};
        for (const Part& part : made.target.parts) {
            awaited.delimiter += part.text;
            awaited.literal = awaited.literal || part.quoted;
        }
        awaited_.push_back(std::move(awaited));
    } else if (made.kind == Kind::Text) {
        addLiteral(made.target, "\n", true);
        made.target.plain = false;
    }
    node.redirections.push_back(std::move(made));
}

} // namespace maqueta::shell::sh
