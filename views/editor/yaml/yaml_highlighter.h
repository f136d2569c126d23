// The highlighter gives YAML its colours, in both themes.
#pragma once

#include "views/style/theme.h"

#include <QSyntaxHighlighter>

namespace maqueta::views {

// Every ink has a contrast of 4.5 or more on every ground.
struct YamlColours {
    explicit YamlColours(Theme theme);

    QColor key, text, literal, comment, wrong;
    QColor ground, addedGround, wrongGround, hintGround;
};

class YamlHighlighter : public QSyntaxHighlighter {
public:
    // Lines beyond this one stay plain, because Qt colours a whole text at once.
    static constexpr int lastColouredLine = 3000;

    using QSyntaxHighlighter::QSyntaxHighlighter;
    void setColours(const YamlColours& colours);

protected:
    void highlightBlock(const QString& line) override;

private:
    YamlColours colours_{Theme::Light};
};

} // namespace maqueta::views
