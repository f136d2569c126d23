// Produces the editor's text of an object, and compares two such texts.
#pragma once

#include "base/json.h"

#include <QString>
#include <QVector>

namespace maqueta::views {

// Qt lays a line out as a whole at each key, so the editor shows no longer line than this.
inline constexpr int longestYamlLine = 2000;

// Writes a manifest as YAML. A value that would make a longer line goes on over several lines.
QString yamlTextOf(const base::Json& manifest);

// Does the same for the plain values of a text that is pasted, which begins at that column.
QString withLongValuesFolded(const QString& pasted, int column);

// Returns the numbers, from 0, of the lines of `after` that `before` did not have.
QVector<int> addedLines(const QString& before, const QString& after);

} // namespace maqueta::views
