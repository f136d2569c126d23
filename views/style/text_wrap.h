// Breaks plain text into lines. A word that is longer than a line breaks anywhere.
#pragma once

#include <QFont>
#include <QStringList>

namespace maqueta::views {

struct TextRun {
    QString text;
    QFont font;
};

// The part of one run that stands in one line.
struct TextPiece : TextRun {
    int line = 0;
    double x = 0;
    double width = 0;
};

// A space stands between two runs. Line number `maxLines` takes all that is left, so the caller may
// have to elide it. 0 allows any number of lines.
QList<TextPiece> wrapRuns(const QList<TextRun>& runs, double width, int maxLines = 0);
QStringList wrapText(const QString& text, const QFont& font, double width, int maxLines = 0);

} // namespace maqueta::views
