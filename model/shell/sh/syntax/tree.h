// The syntax tree. It is immutable, so all copies of a shell share it.
#pragma once

#include "base/ref.h"
#include "base/strings.h"
#include "shell/sh/bounds.h"

#include <string_view>
#include <vector>

namespace maqueta::shell::sh {

enum class Dialect : std::uint8_t { Ash, Dash, Bash };

template <class T>
T pick(Dialect dialect, T ash, T dash, T bash) {
    return dialect == Dialect::Ash ? ash : dialect == Dialect::Dash ? dash : bash;
}

struct Node;
using NodeRef = base::Ref<const Node>;

// A word is a flat row of parts, so that its expansion can stop at any of them and go on later.
// Expanding the word again would repeat `$((i += 1))`.
// What has operands is followed by their parts, and then by a Close.
struct Part {
    enum class Kind : std::uint8_t {
        Literal,
        Tilde,
        Parameter,
        Arithmetic,
        Subscript, // the index for the parameter that follows its Close
        Separator, // between two operands
        Close,
        Command,
        ReadFrom, // <(...)
        WriteTo,  // >(...)
        Break,    // between the words of a brace expansion
        Bad,
        Unknown
    };
    enum class Op : std::uint8_t {
        Value,
        Length,
        Keys,
        Default, // From here on they have operands.
        Assign,
        Require,
        Alternative,
        Slice,
        Prefix,
        Suffix,
        Replace,
        Upper,
        Lower
    };
    enum class Index : std::uint8_t { None, One, Each, Joined }; // a, a[1], a[@], a[*]

    Kind kind = Kind::Literal;
    bool quoted = false;
    std::string text = {};
    Op op = Op::Value;
    Index index = Index::None;
    bool colon = false;   // ${a:-b}
    bool doubled = false; // ${a##b}, ${a//b}
    bool indirect = false;
    std::size_t span = 0; // number of following parts that belong to this one
    NodeRef body = {};

    bool isBare() const { return kind == Kind::Literal && !quoted; }
};

using Op = Part::Op;

struct Word {
    std::vector<Part> parts = {};
    bool plain = false;   // The text of its only part is all that it expands to.
    bool braces = false;  // may hold {a,b} or {1..5}
    bool assigns = false; // NAME=value after `export` or the like; never split

    // Returns its text if it has neither quotes nor expansions.
    std::string_view bare() const {
        return parts.size() == 1 && parts[0].isBare() ? parts[0].text : std::string_view();
    }
};

struct Assignment {
    enum class Form : std::uint8_t { Scalar, Element, Array } form = Form::Scalar;
    std::string name = {};
    bool appends = false;
    std::vector<Word> words = {}; // An element has its index and then its value.
};

// Filled in when the parser reaches the end of the line.
struct HereDocument : base::RefCounted {
    Word body;
};

struct Redirection {
    enum class Kind : std::uint8_t { Read, Write, Clobber, Append, Both, Duplicate, Text };
    Kind kind = Kind::Read;
    int descriptor = 0;
    bool withErrors = false; // &>
    Word target = {};
    base::Ref<HereDocument> document = {};
};

struct Node : base::RefCounted {
    enum class Kind : std::uint8_t {
        Simple,
        Pipeline,
        Not,
        Timed,
        AndOr, // `text` has a '&' or a '|' for each child but the first.
        List,
        Background, // `text` is what `jobs` shows.
        Subshell,
        Redirected,
        If,    // Conditions and bodies alternate, and an `else` comes last.
        While, // A condition and a body. `for ((;;))` adds its start and its step.
        Until,
        For,
        Case,
        Item,     // One branch of a case. `text` is the operator that ends it.
        Function, // `text` is its name.
        Arithmetic,
        Brackets, // [[ ]] holds a tree of AndOr, Not and Condition.
        Condition // `text` is its operator.
    };

    Kind kind = Kind::Simple;
    int line = 0;
    std::size_t bytes = 0; // length of a function's source
    std::string text;
    std::vector<Word> words;
    std::vector<Assignment> assignments;
    std::vector<Redirection> redirections;
    std::vector<NodeRef> children;
};

using base::isDigit, base::isListed;

constexpr bool isNameStart(int c) {
    return c == '_' || base::isLetter(c);
}
constexpr bool isNamePart(int c) {
    return isNameStart(c) || isDigit(c);
}
constexpr bool isOneOf(int c, std::string_view these) {
    return c >= 0 && base::contains(these, static_cast<char>(c));
}
// Returns the length of the name with which the text begins.
constexpr std::size_t nameLength(std::string_view from) {
    std::size_t length = 0;
    if (!from.empty() && isNameStart(from[0]))
        while (length < from.size() && isNamePart(from[length])) ++length;
    return length;
}
constexpr bool isName(std::string_view whole) {
    return !whole.empty() && nameLength(whole) == whole.size();
}
constexpr bool isNumber(std::string_view whole) {
    return !whole.empty() && whole.find_first_not_of("0123456789") == std::string_view::npos;
}

// Returns the word with a Break between the words that its braces stand for.
Word withBracesExpanded(const Word& word, Meter& meter);

} // namespace maqueta::shell::sh
