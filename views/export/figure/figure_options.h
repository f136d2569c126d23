// A figure is a print layout: a page with a title, a legend and a footer. These options say what is
// on it.
#pragma once

#include "application/figure/side_file.h"
#include <QStringList>

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::views {

// All pages have this scale, at which the smallest text of 13 units is 8.2 pt.
inline constexpr double unitsAMillimetre = 760.0 / 170;
inline constexpr int printDotsAnInch = 300;
inline constexpr double figureMargin = 14; // Left and right of a page.

enum class Page : quint8 { A4, A4Landscape, Slide };

struct PageInfo {
    Page page;
    const char* name; // The command line and the settings use it.
    const char* says; // Translated in the context ExportText.
    double width;     // Width and height are in units.
    double height;
    bool filled; // The figure always has this height. Otherwise it ends with its content.
};

// The two sheets of A4 leave a margin of 20 mm.
inline constexpr std::array<PageInfo, 3> figurePageTable{{
    {Page::A4, "a4", QT_TRANSLATE_NOOP("ExportText", "A4, 170 mm wide"), 760, 1149, false},
    {Page::A4Landscape, "a4-landscape",
     QT_TRANSLATE_NOOP("ExportText", "A4 landscape, 257 mm wide"), 1149, 760, false},
    {Page::Slide, "slide", QT_TRANSLATE_NOOP("ExportText", "Slide, 16:9"), 1520, 855, true},
}};

constexpr const PageInfo& infoOf(Page page) {
    return figurePageTable[static_cast<std::size_t>(page)];
}

struct FigureOptions {
    Page page = Page::A4;
    QString title = {};       // The figure finds one when this is empty.
    QString source = {};      // The foot names these files.
    QStringList remarks = {}; // Shown below the legend.
    // The options below apply only to the Application view.
    std::vector<std::string> namespaces = {}; // All are drawn when this is empty.
    std::optional<std::string> groupBy = {};  // Overrides LayoutOptions::groupBy of the frame.
    bool state = true;
    application::Detail detail = application::Detail::Normal;
    bool problems = true;
    application::SideFile sideFile = {};
};

} // namespace maqueta::views
