// Titles, names, paths and whatever else people wrote, where Qt would read more than text into it.
#pragma once

#include <QString>
#include <QTextDocument>

namespace maqueta::views {

// For a tooltip of whole sentences: Qt breaks the lines only of what is HTML.
inline QString paragraphAsIs(const QString& text) {
    if (text.isEmpty()) return text;
    return QStringLiteral("<span style=\"white-space:pre-wrap\">%1</span>")
        .arg(text.toHtmlEscaped());
}

// For tooltips, labels and boxes: they take what looks like HTML for HTML.
inline QString shownAsIs(const QString& text) {
    return Qt::mightBeRichText(text) ? paragraphAsIs(text) : text;
}

// For actions, menus, buttons and tabs: & marks the key of the letter behind it.
inline QString menuAsIs(QString text) {
    return text.replace('&', QLatin1String("&&"));
}

} // namespace maqueta::views
