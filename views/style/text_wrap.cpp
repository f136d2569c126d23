#include "views/style/text_wrap.h"

#include "diagram/text/wrap.h"
#include "views/style/texts.h"

#include <QFontMetricsF>

namespace maqueta::views {

QStringList wrapText(const QString& text, const QFont& font, double width, int maxLines) {
    const QFontMetricsF metrics(font);
    const diagram::Wrapping how{.width = width,
                                .mostLines = maxLines > 0 ? std::size_t(maxLines) : SIZE_MAX,
                                .splitsWords = true,
                                .breaks = diagram::Breaks::AtHyphens,
                                .measure = [&](std::string_view line) {
                                    return metrics.horizontalAdvance(toQString(line));
                                }};

    QStringList lines;
    for (const std::string& line : diagram::wrapText(text.toStdString(), how))
        lines << toQString(line);
    return lines;
}

} // namespace maqueta::views
