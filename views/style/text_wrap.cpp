#include "views/style/text_wrap.h"

#include <QTextLayout>

#include <algorithm>

namespace maqueta::views {

QList<TextPiece> wrapRuns(const QList<TextRun>& runs, double width, int maxLines) {
    QString text;
    QList<QTextLayout::FormatRange> ranges;
    for (const TextRun& run : runs) {
        const QString words = run.text.isEmpty() ? QString() : run.text + ' ';
        ranges.append({int(text.size()), int(words.size()), {}});
        ranges.last().format.setFont(run.font);
        text += words;
    }
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setUseDesignMetrics(true);
    QTextLayout layout(text, runs.value(0).font);
    layout.setTextOption(option);
    layout.setFormats(ranges);
    QList<TextPiece> pieces;
    if (text.isEmpty()) return pieces;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        const bool last = line.lineNumber() + 1 == maxLines;
        last ? line.setNumColumns(int(text.size())) : line.setLineWidth(width);
        for (qsizetype i = 0; i < runs.size(); ++i) {
            const int from = std::max(line.textStart(), ranges[i].start);
            int to =
                std::min(line.textStart() + line.textLength(), ranges[i].start + ranges[i].length);
            while (to > from && text[to - 1].isSpace()) --to;
            if (to <= from) continue;
            const double x = line.cursorToX(from);
            pieces.append({{text.sliced(from, to - from), runs[i].font},
                           line.lineNumber(),
                           x,
                           line.cursorToX(to) - x});
        }
    }
    layout.endLayout();
    return pieces;
}

QStringList wrapText(const QString& text, const QFont& font, double width, int maxLines) {
    QStringList lines;
    for (const TextPiece& piece : wrapRuns({{text, font}}, width, maxLines)) lines << piece.text;
    return lines;
}

} // namespace maqueta::views
