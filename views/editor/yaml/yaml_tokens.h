// The scanner cuts one line of YAML into tokens, for colours, indentation and completion. It takes
// any text, because what is being typed is seldom well-formed. The parser alone judges a text.
#pragma once

#include <QStringView>
#include <QVector>

namespace maqueta::views {

struct YamlToken {
    enum class Kind : quint8 {
        Separator, // "---"
        Dash,
        Key, // Without its colon.
        Value,
        Text, // Continues a value that began above.
        Mark, // An anchor, a tag, or the "|" or ">" that opens a text.
        Open,
        Close,
        Comma,
        Comment
    };
    Kind kind = Kind::Value;
    int from = 0;
    int length = 0;
};

// The state that carries over from one line to the next.
struct YamlScanState {
    int textBeyond = -1; // Lines that are indented further go on with a value. -1 means none does.
    int flow = 0;        // Open braces and brackets.
};

QVector<YamlToken> scanYamlLine(QStringView line, YamlScanState& state);

int indentOf(QStringView line);
// Returns the column at which a new line begins, after a line that ends with this text.
int indentAfter(QStringView line);

} // namespace maqueta::views
