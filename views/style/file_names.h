// Proposes file names, and shows paths.
#pragma once

#include <QDir>
#include <QString>

namespace maqueta::views {

// Makes a file's name of a person's text and an ending such as ".svg". Every system takes the
// name, because files travel between them.
QString portableFileName(const QString& text, const QString& ending);

// Returns a path with the separators that the person knows.
inline QString shownPath(const QString& path) {
    return QDir::toNativeSeparators(path);
}

} // namespace maqueta::views
