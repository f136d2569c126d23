// A chart as a file: a print layout with its title and the list of its steps, or its values.
#pragma once

#include "views/charts/chart_data.h"

#include <QStringList>

namespace maqueta::views {

QStringList chartEndings();
// In small letters. Empty when a chart cannot have the ending of this file.
QString chartEndingOf(const QString& path);
QByteArray chartFile(const ChartData& chart, const QString& ending, Theme theme = Theme::Light);

} // namespace maqueta::views
