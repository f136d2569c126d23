// A figure is a print layout: a page with a title, a legend and a footer. These options say what is
// on it.
#pragma once

#include "application/figure/side_file.h"
#include <QStringList>

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::story {
struct Storyboard;
}

namespace maqueta::diagram {
class BoardCache;
}

namespace maqueta::views {

// All pages have this scale, at which the smallest text of 13 units is 8.2 pt.
inline constexpr double unitsAMillimetre = 760.0 / 170;
inline constexpr int printDotsAnInch = 300;
inline constexpr double figureMargin = 6; // Left and right of a page.
// A slide enlarges its drawing, and the smallest text to 18 pt at least.
inline constexpr double leastSlideScale = 2.2, slideMargin = 24, slideLegend = 48;

enum class Page : quint8 { A4, A4Landscape, Slide };

struct PageInfo {
    Page page;
    const char* name; // The command line and the settings use it.
    const char* says; // Translated in the context ExportText.
    double width;     // Width and height are in units.
    double height;
    bool filled; // The figure always has this height. Otherwise it ends with its content.
};

// The two sheets of A4 leave a margin of 20 mm, and the upright one has room for a caption.
inline constexpr std::array<PageInfo, 3> figurePageTable{{
    {Page::A4, "a4", QT_TRANSLATE_NOOP("ExportText", "A4, 170 mm wide"), 760, 1095, false},
    {Page::A4Landscape, "a4-landscape",
     QT_TRANSLATE_NOOP("ExportText", "A4 landscape, 257 mm wide"), 1149, 760, false},
    {Page::Slide, "slide", QT_TRANSLATE_NOOP("ExportText", "Slide, 16:9"), 1520, 855, true},
}};

constexpr const PageInfo& infoOf(Page page) {
    return figurePageTable[static_cast<std::size_t>(page)];
}

// Beside the print layouts of the four views, there are figures of the cluster.
enum class Figure : quint8 { View, Architecture, Storyboard };

struct FigureOptions {
    Figure kind = Figure::View;
    Page page = Page::A4;
    QString title = {};       // The figure finds one when this is empty.
    QString source = {};      // The foot names these files.
    QStringList remarks = {}; // Shown below the legend.
    bool titled = true;       // A slide has a title only when one is given, and never a foot.
    bool foot = true;
    std::shared_ptr<const story::Storyboard> storyboard = {};
    // The options below apply only to the Application view.
    std::vector<std::string> namespaces = {}; // All are drawn when this is empty.
    std::optional<std::string> groupBy = {};  // Overrides LayoutOptions::groupBy of the frame.
    bool state = true;
    application::Detail detail = application::Detail::Normal;
    bool problems = true;
    application::SideFile sideFile = {};
    std::set<application::ObjectId> stateless = {};   // As Board::stateless.
    bool split = false;                               // What is higher than the page gets several.
    std::shared_ptr<diagram::BoardCache> boards = {}; // Without it, each use lays the figure out.

    // Takes a side file with its title and its settings.
    void correctBy(application::SideFile side);
    // The side file with which correctBy() gives these options. A layout in which nobody has moved
    // a box is dropped on another page, and with another detail.
    application::SideFile corrections() const;

    bool splits() const { return split || detail == application::Detail::Full; }
};

} // namespace maqueta::views
