// What was chosen last in the export dialog, as the settings keep it.
#pragma once

#include "picture/subject.h"
#include "views/export/figure/figure_options.h"

#include <QSettings>

namespace maqueta::app {

// The settings keep its number.
enum class ExportForm {
    Everything,
    Selected,
    View,
    Figure,
    Lesson,
    Architecture,
    Storyboard,
    Slides
};

QString exportKey(const char* name);
views::Page lastExportPage(const QSettings& kept);
// Returns nothing when the last choice was a picture of the screen.
std::optional<views::FigureOptions> lastExportedFigure(const QSettings& kept,
                                                       cluster::Subject subject);

} // namespace maqueta::app
