#include "views/editor/yaml/yaml_highlighter.h"

#include "views/editor/yaml/yaml_tokens.h"
#include "views/style/colours.h"

#include <QRegularExpression>

#include <algorithm>

namespace maqueta::views {

YamlColours::YamlColours(Theme theme)
    : key(workloadHue(0, theme).lighter(theme == Theme::Light ? 100 : 110))
    , text(colour(Tone::Ink, theme))
    , literal(colour(Tone::Running, theme))
    , comment(colour(Tone::InkSoft, theme))
    , wrong(colour(Tone::Failed, theme))
    , ground(colour(Tone::Canvas, theme)) {
    const auto tinted = [&](Tone tone) {
        const QColor tint = colour(tone, theme);
        const auto mix = [](int a, int b) { return (7 * a + b) / 8; };
        return QColor(mix(ground.red(), tint.red()), mix(ground.green(), tint.green()),
                      mix(ground.blue(), tint.blue()));
    };
    addedGround = tinted(Tone::Leader);
    wrongGround = tinted(Tone::Failed);
    hintGround = tinted(Tone::Pending);
}

void YamlHighlighter::setColours(const YamlColours& colours) {
    colours_ = colours;
    rehighlight();
}

void YamlHighlighter::highlightBlock(const QString& line) {
    using Kind = YamlToken::Kind;
    // YAML 1.1 reads these words as something other than text, and that surprises people.
    static const QRegularExpression literal(
        QStringLiteral(R"(^([-+]?\.?\d[\d_]*(\.\d*)?|true|false|yes|no|y|n|on|off|null|~)$)"),
        QRegularExpression::CaseInsensitiveOption);
    constexpr int flows = 256; // Qt keeps one number for a line, which holds both of the state's.
    if (currentBlock().blockNumber() > lastColouredLine) return;
    const int before = std::max(0, previousBlockState());
    YamlScanState state{.textBeyond = before / flows - 1, .flow = before % flows};
    for (const YamlToken& token : scanYamlLine(line, state)) {
        if (token.kind == Kind::Text) continue;
        if (token.kind == Kind::Value &&
            !literal.match(line.mid(token.from, token.length)).hasMatch())
            continue;
        QTextCharFormat format;
        format.setForeground(token.kind == Kind::Key     ? colours_.key
                             : token.kind == Kind::Value ? colours_.literal
                                                         : colours_.comment);
        setFormat(token.from, token.length, format);
    }
    setCurrentBlockState(std::min(state.textBeyond + 1, 1 << 20) * flows +
                         std::min(state.flow, flows - 1));
}

} // namespace maqueta::views
