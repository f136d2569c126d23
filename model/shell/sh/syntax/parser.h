// The parser reads one command of a script at a time, because what one command does may change how
// the next is read. It throws a Failure at a syntax error.
#pragma once

#include "base/sentence.h"
#include "shell/sh/syntax/tree.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace maqueta::shell::sh {

using Aliases = std::map<std::string, std::string, std::less<>>;

bool isKeyword(std::string_view word, Dialect dialect);
bool isUnaryTest(std::string_view word);
bool isBinaryTest(std::string_view word);

class Parser {
public:
    // Returns the whole text with one more line, or as it was at the end of the input.
    using More = std::function<std::string_view()>;

    Parser(std::string_view script, int line, Dialect dialect, const Aliases& aliases,
           More more = {})
        : script_(script)
        , line_(line)
        , dialect_(dialect)
        , aliases_(aliases)
        , more_(std::move(more)) {}

    // Reads up to the end of a line. Returns nothing for an empty one.
    NodeRef nextCommand();
    // Reads all as the body of a here-document.
    Word document();

    std::size_t consumed() const { return at_; }
    std::size_t bytesRead() const { return at_ + *insertedInAll_; } // including aliases
    int line() const { return line_; }
    bool metEnd() const { return token_ && token_->kind == Token::Kind::End; }

private:
    struct Token {
        enum class Kind : std::uint8_t { Word, Operator, Redirection, Newline, End };
        Kind kind = Kind::End;
        std::string_view symbol = {};
        Word word = {};
        int descriptor = -1;
        int line = 0;
        std::size_t from = 0;
    };
    struct AwaitedDocument {
        base::Ref<HereDocument> document;
        std::string delimiter;
        bool literal = false;
        bool stripsTabs = false;
    };
    struct ActiveAlias {
        std::string_view name;
        std::size_t behind = 0; // bytes of inserted_ that follow its text
    };
    enum class Within : std::uint8_t { Nothing, Quotes, QuotedOperand, Document };
    class Deeper {
    public:
        explicit Deeper(Parser& parser) : depth_(++parser.depth_) {
            if (depth_ > bounds::nesting)
                throw Unknown{MAQUETA_TEXT("Remarks", "a script that is nested so deeply")};
        }
        Deeper(const Deeper&) = delete;
        Deeper& operator=(const Deeper&) = delete;
        ~Deeper() { --depth_; }

    private:
        int& depth_;
    };
    using MutableNode = base::Ref<Node>;

    bool bash() const { return dialect_ == Dialect::Bash; }
    bool dash() const { return dialect_ == Dialect::Dash; }

    // --- tokens.cpp
    int rawChar(std::size_t ahead = 0);
    int peekChar(); // skips escaped line feeds
    char takeChar();
    bool skipChar(char wanted);
    Token& peek();
    Token take();
    Token readToken();
    bool readOperator(Token& token);
    bool sees(std::string_view symbolOrKeyword);
    bool skip(std::string_view symbolOrKeyword);
    void expect(std::string_view symbolOrKeyword);
    void skipNewlines();
    void expandAliases();
    void readDocuments();
    Parser inner(std::string_view script, int line) const;
    [[noreturn]] void unexpected(std::string_view expected = {});
    [[noreturn]] void refuse(std::string_view why) const;
    [[noreturn]] void unterminated(char closer) const;

    // --- words.cpp
    Word readWord();
    Word readRegex();
    void readParts(Word& word, Within within, std::string_view stops);
    char readEscaped(Within within);
    void readSingleQuotes(Word& word, bool withEscapes);
    void readDollar(Word& word, Within within);
    void readBraced(Word& word, bool quoted);
    void readNamePrefix(Part& part);
    bool readName(Word& word, Part& part);
    bool readOperation(Part& part);
    Word readOperands(const Part& part);
    Word readArithmetic(std::string_view stops);
    NodeRef readSubstitution();
    NodeRef readBackquotes(Within within);
    static void addLiteral(Word& word, std::string_view bytes, bool quoted);
    static void addWithOperands(Word& word, Part part, Word operands);
    static void markTildes(Word& word, bool afterColons);
    std::optional<Assignment> assignmentIn(const Word& word) const;

    // --- parser.cpp
    MutableNode make(Node::Kind kind, std::vector<NodeRef> children = {});
    NodeRef list(bool oneLine);
    NodeRef body(std::string_view closer = {});
    NodeRef andOr();
    NodeRef pipeline();
    NodeRef command();
    NodeRef compound();
    NodeRef simple();
    void readPrefixAndName(Node& node);
    MutableNode readArguments(Node& node);
    Word readDeclared(MutableNode& arrays);
    NodeRef function(std::string name);
    NodeRef conditional();
    NodeRef forLoop();
    NodeRef loopBody();
    NodeRef caseOf();
    NodeRef arithmetic(char closer);
    NodeRef brackets(bool alternatives);
    NodeRef condition();
    Word expectWord();
    bool readArray(Assignment& assignment);
    void redirection(Node& node);

    std::string_view script_;
    std::size_t at_ = 0;
    int line_;
    Dialect dialect_;
    const Aliases& aliases_;
    More more_;
    std::optional<Token> token_;
    std::vector<AwaitedDocument> awaited_;
    std::string inserted_; // the unread text of aliases, reversed
    std::vector<ActiveAlias> active_;
    // Shared with the inner parsers of backquotes and here-documents.
    std::shared_ptr<std::size_t> insertedInAll_ = std::make_shared<std::size_t>();
    int depth_ = 0;
    bool readsDelimiter_ = false;
};

} // namespace maqueta::shell::sh
