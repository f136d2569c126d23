#include "shell/applets/awk/script.h"
#include "shell/sh/syntax/tree.h"

namespace maqueta::shell::tools {
namespace {

class AwkReader {
public:
    AwkReader(System& system, std::string_view source) : system_(system), rest_(source) { next(); }

    std::optional<AwkScript> script() {
        AwkScript made;
        while (skipEnds(), !token_.empty()) {
            made.readsInput |= token_ != "BEGIN";
            if (isListed(token_, "BEGIN END")) {
                AwkNode& block = next() == "BEGIN" ? made.first : made.last;
                block.parts.push_back(token_ == "{" ? statement() : refuse());
            } else if (token_ == "{") {
                made.eachLine.parts.push_back(statement());
            } else {
                made.eachLine.parts.push_back(
                    {"if", {expression(), token_ == "{" ? statement() : AwkNode{"print"}}});
            }
        }
        return wrong_ ? std::nullopt : std::optional(std::move(made));
    }

private:
    // Skips to the end of the text, so that every parsing loop ends.
    AwkNode refuse() {
        wrong_ = true;
        token_ = rest_ = {};
        return {"0"};
    }

    std::size_t lengthUpTo(char end, std::size_t from) const {
        while (from < rest_.size() && rest_[from] != end) from += rest_[from] == '\\' ? 2 : 1;
        return from;
    }

    std::string next() {
        // The bound on the tokens also bounds the recursion, here and when the script runs.
        constexpr int mostTokens = 300;
        std::string was(token_);
        rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t"), rest_.size()));
        if (rest_.starts_with('#')) rest_.remove_prefix(std::min(rest_.find('\n'), rest_.size()));
        std::size_t length = 1;
        if (rest_.starts_with('"'))
            length = lengthUpTo('"', 1) + 1;
        else if (isListed(rest_.substr(0, 2), "++ -- += -= *= /= %= == != <= >= && || !~"))
            length = 2;
        else if (!rest_.empty() && (sh::isNamePart(rest_[0]) || rest_[0] == '.'))
            while (length < rest_.size() && (sh::isNamePart(rest_[length]) || rest_[length] == '.'))
                ++length;
        token_ = rest_.substr(0, length);
        if (++tokens_ > mostTokens || (!rest_.empty() && length > rest_.size())) refuse();
        rest_.remove_prefix(token_.size());
        return was;
    }
    bool takes(std::string_view token) { return token_ == token && !next().empty(); }
    void expect(std::string_view token) {
        if (!takes(token)) refuse();
    }
    void skipEnds() {
        while (token_ == ";" || token_ == "\n") next();
    }
    bool atEnd() const { return token_.empty() || isAmong(token_[0], ";\n})"); }

    AwkNode optional(std::string_view end) {
        AwkNode made = token_ == end ? AwkNode{"0", {}, "1"} : expression();
        expect(end);
        return made;
    }

    AwkNode statement() {
        while (takes("\n")) {
        }
        if (!isListed(token_, "{ if while for print printf next exit")) return expression();
        AwkNode made{next()};
        std::vector<AwkNode>& parts = made.parts;
        if (made.kind == "{") {
            while (skipEnds(), !token_.empty() && token_ != "}") parts.push_back(statement());
            expect("}");
        } else if (made.kind == "if" || made.kind == "while") {
            expect("(");
            parts = {optional(")"), statement()};
            skipEnds();
            if (made.kind == "if" && takes("else")) parts.push_back(statement());
        } else if (made.kind == "for") {
            expect("(");
            AwkNode start = token_ == ";" ? AwkNode{"0"} : expression();
            if (start.kind == "in" && takes(")")) return {"for", {std::move(start), statement()}};
            expect(";");
            AwkNode condition = optional(";"), onward = optional(")");
            AwkNode body{"{", {statement(), std::move(onward)}};
            AwkNode loop{"while", {std::move(condition), std::move(body)}};
            return {"{", {std::move(start), std::move(loop)}};
        } else if (!atEnd()) {
            printing_ = true;
            parts = list();
            printing_ = false;
            if (parts[0].kind == "(" && parts.size() == 1) parts = std::vector(parts[0].parts);
            if (!atEnd()) refuse();
        }
        return made;
    }

    std::vector<AwkNode> list() {
        std::vector<AwkNode> all{expression()};
        while (takes(",")) all.push_back(expression());
        return all;
    }

    std::vector<AwkNode> listUpTo(std::string_view end) {
        const bool printed = std::exchange(printing_, false);
        std::vector<AwkNode> all = list();
        printing_ = printed;
        expect(end);
        return all;
    }

    AwkNode place(AwkNode node) {
        return node.kind == "name" || node.kind == "$" ? std::move(node) : refuse();
    }

    AwkNode expression() {
        AwkNode left = binary(0);
        if (takes("?")) return {"?", {std::move(left), optional(":"), expression()}};
        if (!isListed(token_, "= += -= *= /= %=")) return left;
        const std::string sign = next();
        return {"=", {place(std::move(left)), expression()}, sign.substr(0, sign.size() - 1)};
    }

    AwkNode binary(std::size_t level) {
        constexpr std::string_view levels[] = {"||", "&&",  "in",   "~ !~", "< <= == != >= >",
                                               "",   "+ -", "* / %"};
        if (level == std::size(levels)) return unary();
        AwkNode left = binary(level + 1);
        const auto goesOn = [&] {
            if (!levels[level].empty())
                return isListed(token_, levels[level]) && !(printing_ && token_ == ">");
            return !token_.empty() && !isListed(token_, "in else") &&
                   (sh::isNamePart(token_[0]) || isAmong(token_[0], "\"$(.") || token_ == "!");
        };
        while (goesOn())
            left =
                AwkNode{levels[level].empty() ? " " : next(), {std::move(left), binary(level + 1)}};
        return left;
    }

    AwkNode unary() {
        if (takes("!")) return {"!", {unary()}};
        if (isListed(token_, "+ -")) return {next(), {{"0"}, unary()}};
        const AwkNode one{"0", {}, "1"};
        if (isListed(token_, "++ --")) {
            const std::string sign = next().substr(1);
            return {"=", {place(primary()), one}, sign};
        }
        AwkNode made = primary();
        if (!isListed(token_, "++ --")) return made;
        return {"++", {place(std::move(made)), one}, next().substr(1)};
    }

    AwkNode primary() {
        if (takes("$")) return {"$", {primary()}};
        if (takes("(")) return {"(", listUpTo(")")};
        if (token_ == "/") {
            const std::size_t length = lengthUpTo('/', 0);
            if (length >= rest_.size()) return refuse();
            const Pattern pattern(system_,
                                  translated(rest_.substr(0, length), Syntax::Extended, true));
            rest_.remove_prefix(length + 1);
            next();
            return pattern ? AwkNode{"//", {}, {}, pattern} : refuse();
        }
        if (token_.empty()) return refuse();
        const std::string word = next();
        if (word[0] == '"') return {"\"", {}, unescaped(word.substr(1, word.size() - 2))};
        if (std::string_view rest = word;
            !base::isLetter(word[0]) && (takeNumber(rest), rest.empty()))
            return {"0", {}, word};
        if (isListed(word, "length substr index split int toupper tolower sprintf"))
            return {word, takes("(") && !takes(")") ? listUpTo(")") : std::vector<AwkNode>()};
        if (!sh::isName(word) || (token_ == "(" && token_.data()[-1] != ' ') ||
            isListed(word,
                     "function getline delete do break continue return nextfile else print printf "
                     "system RS ARGV ARGC ENVIRON OFMT CONVFMT SUBSEP IGNORECASE BEGIN END if "
                     "while for in next exit "
                     "sub gsub match sqrt exp log sin cos atan2 rand srand close fflush"))
            return refuse();
        AwkNode name{"name", takes("[") ? listUpTo("]") : std::vector<AwkNode>(), word};
        return name.parts.size() > 1 ? refuse() : name;
    }

    System& system_;
    std::string_view rest_, token_;
    int tokens_ = 0;
    bool printing_ = false; // A ">" would redirect here.
    bool wrong_ = false;
};

} // namespace

std::optional<AwkScript> readAwk(System& system, std::string_view source) {
    return AwkReader(system, source).script();
}

} // namespace maqueta::shell::tools
