// Finds JSON syntax errors as Go's decoder does (encoding/json/scanner.go).
#include "api/validation/checks.h"
#include "base/strings.h"

namespace maqueta::api::validation {
namespace {

// The scanner keeps a stack of its own, so no text is too deep for it.
class JsonScanner {
public:
    explicit JsonScanner(std::string_view text) : rest_(text) {}

    std::string error() {
        while (value() && afterValue()) {
        }
        return error_;
    }

private:
    bool fail(std::string_view where) {
        if (rest_.empty()) {
            error_ = "unexpected end of JSON input";
            return false;
        }
        std::string shown = goQuoted(rest_.substr(0, 1));
        shown = rest_[0] == '\''  ? "\\'"
                : rest_[0] == '"' ? "\""
                                  : shown.substr(1, shown.size() - 2);
        if (static_cast<unsigned char>(rest_[0]) > 127) shown = "?";
        error_ = "invalid character '" + shown + "' " + std::string(where);
        return false;
    }
    bool take(std::string_view any) {
        if (rest_.empty() || !base::contains(any, rest_[0])) return false;
        rest_.remove_prefix(1);
        return true;
    }
    bool takeAll(std::string_view any) {
        const std::size_t before = rest_.size();
        while (take(any)) {
        }
        return rest_.size() < before;
    }
    bool token(std::string_view any) {
        takeAll(" \t\r\n");
        return take(any);
    }

    bool restOfText() {
        while (!take("\"")) {
            if (rest_.empty() || static_cast<unsigned char>(rest_[0]) < ' ')
                return fail("in string literal");
            if (!take("\\"))
                rest_.remove_prefix(1);
            else if (!take("\"\\/bfnrtu"))
                return fail("in string escape code");
        }
        return true;
    }
    bool number() {
        constexpr std::string_view digits = "0123456789";
        const bool negative = take("-");
        if (!take("0") && !takeAll(digits))
            return fail(negative ? "in numeric literal" : "looking for beginning of value");
        if (take(".") && !takeAll(digits)) return fail("after decimal point in numeric literal");
        if (!take("eE")) return true;
        take("+-");
        return takeAll(digits) || fail("in exponent of numeric literal");
    }
    bool literal(std::string_view word) {
        for (std::size_t i = 1; i < word.size(); ++i)
            if (!take(word.substr(i, 1)))
                return fail("in literal " + std::string(word) + " (expecting '" + word[i] + "')");
        return true;
    }
    bool key() {
        if (!token("\"")) return fail("looking for beginning of object key string");
        return restOfText() && (token(":") || fail("after object key"));
    }
    // Opens lists and objects until it has read a value that holds no other.
    bool value() {
        while (true) {
            if (token("{")) {
                if (token("}")) return true;
                open_ += '}';
                if (!key()) return false;
            } else if (token("[")) {
                if (token("]")) return true;
                open_ += ']';
            } else {
                break;
            }
        }
        for (const std::string_view word : {"true", "false", "null"})
            if (take(word.substr(0, 1))) return literal(word);
        return take("\"") ? restOfText() : number();
    }
    // Returns whether another value follows.
    bool afterValue() {
        while (!open_.empty() && token(open_.substr(open_.size() - 1))) open_.pop_back();
        takeAll(" \t\r\n");
        if (open_.empty()) return !rest_.empty() && fail("after top-level value");
        const bool inObject = open_.back() == '}';
        if (!take(","))
            return fail(inObject ? "after object key:value pair" : "after array element");
        return !inObject || key();
    }

    std::string_view rest_;
    std::string open_; // The closing brackets still expected.
    std::string error_;
};

} // namespace

std::string jsonErrorOf(std::string_view text, std::string_view goType) {
    if (std::string error = JsonScanner(text).error(); !error.empty()) return error;
    const char first = text[text.find_first_not_of(" \t\r\n")];
    if (first == 'n' || first == (goType.starts_with("[]") ? '[' : '{')) return {};
    const char* found = first == '['                   ? "array"
                        : first == '{'                 ? "object"
                        : first == '"'                 ? "string"
                        : first == 't' || first == 'f' ? "bool"
                                                       : "number";
    return std::string("json: cannot unmarshal ") + found + " into Go value of type " +
           std::string(goType);
}

} // namespace maqueta::api::validation
