// Breaks plain text into lines, as diagram::wrapText() does, but by the widths of a real font.
#pragma once

#include <QFont>
#include <QStringList>

namespace maqueta::views {

// A word that is longer than a line breaks anywhere. Line number `maxLines` takes all that is left,
// so the caller may have to elide it. 0 allows any number of lines.
QStringList wrapText(const QString& text, const QFont& font, double width, int maxLines = 0);

} // namespace maqueta::views
