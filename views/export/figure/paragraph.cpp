#include "views/export/figure/paragraph.h"

#include "views/style/text_wrap.h"
#include "views/style/texts.h"

#include <cmath>

namespace maqueta::views {

Paragraph::Paragraph(const Look& look, const QString& text, const Words& words, double width)
    : words_(words) {
    const QString plain = plainText(text);
    const QString dot = QStringLiteral(" · ");
    for (const QString& phrase : plain.split(dot, Qt::SkipEmptyParts)) {
        const QString more =
            (!lines_.isEmpty() && lines_.last().endsWith('.') ? " " : dot) + phrase;
        if (!lines_.isEmpty() && textWidth(look, lines_.last() + more, words) <= width)
            lines_.last() += more;
        else
            lines_ << wrapText(phrase, textFont(look.px(words.px), words.weight), width);
    }
}

double Paragraph::lineHeight() const {
    return std::round(1.35 * words_.px);
}

void Paragraph::draw(Drawing& d, QPointF topLeft) const {
    for (qsizetype i = 0; i < lines_.size(); ++i)
        d.text(topLeft + QPointF(0, words_.px + lineHeight() * double(i)), lines_[i], words_);
}

} // namespace maqueta::views
