#include "views/editor/yaml/yaml_tokens.h"

#include <algorithm>

namespace maqueta::views {
namespace {

class YamlLineScanner {
public:
    YamlLineScanner(QStringView line, YamlScanState& state) : line_(line), state_(state) {}

    QVector<YamlToken> run() {
        if ((line_.startsWith(u"---") || line_.startsWith(u"...")) && blankAt(3)) {
            state_ = {};
            add(Kind::Separator, 3);
        }
        while (at_ < size()) next();
        return tokens_;
    }

private:
    using Kind = YamlToken::Kind;

    int size() const { return int(line_.size()); }
    bool blankAt(int i) const { return i >= size() || line_[i] == ' ' || line_[i] == '\t'; }
    bool endsFlowItem(int i) const {
        return state_.flow > 0 && i < size() && QStringView(u",]}").contains(line_[i]);
    }
    void add(Kind kind, int end) {
        tokens_.append({kind, at_, end - at_});
        at_ = end;
    }

    void next() {
        const QChar c = line_[at_];
        if (blankAt(at_)) {
            ++at_;
        } else if (c == '#') {
            add(Kind::Comment, size());
        } else if (c == '-' && blankAt(at_ + 1) && state_.flow == 0) {
            owner_ = at_;
            add(Kind::Dash, at_ + 1);
        } else if (c == '{' || c == '[') {
            ++state_.flow;
            add(Kind::Open, at_ + 1);
        } else if (endsFlowItem(at_)) {
            if (c != ',') --state_.flow;
            add(c == ',' ? Kind::Comma : Kind::Close, at_ + 1);
        } else if (QStringView(u"&!|>").contains(c)) {
            int end = at_;
            while (!blankAt(end)) ++end;
            if (c == '|' || c == '>') state_.textBeyond = owner_;
            add(Kind::Mark, end);
        } else {
            scalar(c == '"' || c == '\'');
        }
    }

    void scalar(bool quoted) {
        const int end = quoted ? endOfQuoted() : endOfPlain();
        if (end < size() && line_[end] == ':') {
            owner_ = at_;
            add(Kind::Key, end);
            ++at_;
            return;
        }
        if (state_.flow == 0) state_.textBeyond = owner_;
        add(Kind::Value, end);
    }

    int endOfQuoted() const {
        const QChar quote = line_[at_];
        for (int i = at_ + 1; i < size(); ++i) {
            const bool escapes =
                quote == '"' ? line_[i] == '\\' : line_.sliced(i).startsWith(u"''");
            if (escapes)
                ++i;
            else if (line_[i] == quote)
                return i + 1;
        }
        return size();
    }

    int endOfPlain() const {
        int end = at_;
        for (int i = at_; i < size() && !endsFlowItem(i); ++i) {
            if (line_[i] == ':' && (blankAt(i + 1) || endsFlowItem(i + 1))) return i;
            if (line_[i] == '#' && blankAt(i - 1)) break;
            if (!blankAt(i)) end = i + 1;
        }
        return end;
    }

    QStringView line_;
    YamlScanState& state_;
    QVector<YamlToken> tokens_;
    int at_ = 0;
    int owner_ = -1; // The key or the dash that a value belongs to stands at this column.
};

} // namespace

QVector<YamlToken> scanYamlLine(QStringView line, YamlScanState& state) {
    const int indent = indentOf(line);
    if (indent == line.size()) return {};
    if (state.textBeyond >= 0 && indent > state.textBeyond)
        return {{YamlToken::Kind::Text, indent, int(line.size()) - indent}};
    state.textBeyond = -1;
    return YamlLineScanner(line, state).run();
}

int indentOf(QStringView line) {
    return int(std::ranges::find_if(line, [](QChar c) { return c != ' '; }) - line.begin());
}

int indentAfter(QStringView line) {
    using Kind = YamlToken::Kind;
    YamlScanState state;
    QVector<YamlToken> tokens = scanYamlLine(line, state);
    tokens.removeIf([](const YamlToken& token) { return token.kind == Kind::Comment; });
    if (tokens.isEmpty()) return indentOf(line);
    const auto first =
        std::ranges::find_if(tokens, [](const YamlToken& t) { return t.kind != Kind::Dash; });
    const bool keyed = first != tokens.end() && first->kind == Kind::Key;
    const Kind last = tokens.constLast().kind;
    const bool opens = last == Kind::Key || last == Kind::Mark || state.flow > 0;
    return (keyed ? first->from : indentOf(line)) + (opens ? 2 : 0);
}

} // namespace maqueta::views
