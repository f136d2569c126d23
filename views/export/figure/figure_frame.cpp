#include "views/export/figure/figure_frame.h"
#include "views/canvas/wiring/moved_places.h"

#include "application/figure/figure_graph.h"
#include "application/figure/guesses.h"
#include "application/graph_maker.h"
#include "diagram/figure/architecture.h"
#include "diagram/figure/storyboard_figure.h"
#include "views/canvas/hues.h"
#include "views/export/figure/view_page.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <set>

namespace maqueta::views {
namespace {

// Returns the label by which workloads are grouped, or an empty string.
std::string figureGroupLabel(const Frame& frame, const FigureOptions& figure,
                             const application::Graph& graph) {
    if (figure.groupBy) return *figure.groupBy;
    if (!figure.sideFile.groups.empty()) return std::string(application::sideGroupLabel);
    if (frame.options().groupBy.empty() && figure.splits())
        return application::guessedGroupLabel(graph);
    return frame.options().groupBy;
}

// Returns the size of the page without its margins, title and legend, in layout units.
diagram::Point roomForDiagram(const PictureOptions& options) {
    constexpr double aroundDiagram = 135; // The title, two lines below it, and two of the legend.
    const PageInfo& page = infoOf(options.figure->page);
    if (!page.filled) return {page.width - 2 * figureMargin, page.height - aroundDiagram};

    const double titleHeight = options.figure->title.isEmpty() ? 0 : 90;
    const diagram::Point room{page.width - 2 * slideMargin,
                              page.height - 2 * slideMargin - slideLegend - titleHeight};
    return room * (1 / leastSlideScale);
}

std::shared_ptr<diagram::LayoutOptions> figureLayoutOptions(const Frame& frame,
                                                            const PictureOptions& options,
                                                            const application::Graph& graph,
                                                            diagram::Point room) {
    const FigureOptions& figure = *options.figure;
    auto layout = std::make_shared<diagram::LayoutOptions>();
    if (figure.kind != Figure::Storyboard) layout->notes = frame.options().notes;
    layout->groupBy = figureGroupLabel(frame, figure, graph);
    application::SideFile side = figure.corrections();
    if (figure.splits()) side.layout = {};
    layout->sideFile = std::make_shared<const application::SideFile>(std::move(side));
    layout->detail = figure.detail;
    layout->troubles = figure.problems;

    const PageInfo& page = infoOf(figure.page);
    layout->fillsPage = page.filled;
    layout->pageWidth = room.x;
    layout->pageHeight = figure.splits() && !page.filled ? 0 : room.y;
    layout->legend = false; // The figure has its own.
    layout->subject = options.subject;
    layout->boards = figure.boards;
    layout->onPaper = true;
    if (figure.kind == Figure::Storyboard) layout->liveFigure = options.liveBoard;
    layout->local = modelText;
    return layout;
}

// Whether the user has arranged the window, and has given the figure no other layout or frames.
bool wantsArrangement(const Frame& window, const Frame& still, const PictureOptions& options) {
    const application::SideFile side = options.figure->corrections();
    const bool hasOwnLayout =
        !side.layout.empty() && options.figure->detail != application::Detail::Full;
    return options.isPaperBoard() && side.usesArrangement && !hasOwnLayout &&
           still.options().groupBy == window.options().groupBy && hasMovedUnits(window);
}

} // namespace

Frame figureFrame(const Frame& frame, const PictureOptions& options) {
    if (options.isViewOnPage()) return frameOnPage(frame, options);

    const FigureOptions& figure = *options.figure;
    auto picture = std::make_shared<cluster::Picture>();
    if (frame.picture && figure.state) *picture = *frame.picture;

    auto graph = frame.figureApplication();
    const auto share = [](application::Graph made) {
        return std::make_shared<const application::Graph>(std::move(made));
    };
    if (!graph) graph = share({});
    if (!figure.state && graph->running)
        graph =
            frame.writtenApplication ? frame.writtenApplication : application::asWritten(*graph);
    Frame coloured;
    coloured.picture = frame.picture;
    coloured.cast = frame.cast ? frame.cast : castOf(*graph);
    if (options.isPaperBoard())
        graph = share(
            application::figureGraph(*graph, figure.detail, figure.problems, figure.sideFile));
    if (!figure.namespaces.empty())
        graph = share(application::restricted(*graph, figure.namespaces));

    const diagram::Point room = roomForDiagram(options);
    auto layout = figureLayoutOptions(frame, options, *graph, room);
    if ((graph->running && !graph->isDesign) || !options.isPaperBoard()) {
        layout->hueOf = std::bind_front(hueIn, coloured);
        layout->order = runOrderOf(coloured);
    }

    Frame still;
    still.picture = std::move(picture);
    still.application = std::move(graph);
    still.layout = layout;
    still.cast = coloured.cast;
    still.settled = true;
    still.choice = nullptr;

    if (!wantsArrangement(frame, still, options)) return still;

    // Only the full detail has the cards of the window.
    if (figure.detail == application::Detail::Full)
        layout->positions = placesOnPage(frame, still, room.y);
    else if (!figure.splits())
        layout->arrangement = arrangementOf(frame);
    return still;
}

diagram::Board ownFigure(const Frame& frame, const FigureOptions& options) {
    if (options.kind == Figure::Architecture)
        return diagram::architectureOf(*frame.picture, frame.options());
    return options.storyboard ? diagram::storyboardFigure(*options.storyboard, frame.options())
                              : diagram::Board();
}

diagram::Layout frameLayout(const Frame& frame) {
    return diagram::layoutOf(*frame.picture, frame.options(), frame.application);
}

std::vector<std::string> namespacesIn(const application::Graph& graph) {
    std::set<std::string> names;
    for (const application::Node& node : graph.nodes)
        if (!node.id.ns.empty()) names.insert(node.id.ns);
    return {names.begin(), names.end()};
}

QString lostArrangementText(const Frame& frame, const PictureOptions& options) {
    if (!options.isPaperBoard() || !hasMovedUnits(frame)) return {};
    const Frame still = figureFrame(frame, options);
    if (!wantsArrangement(frame, still, options)) return {};

    const bool hasCards = options.figure->detail == application::Detail::Full;
    if (!hasCards && options.figure->splits())
        return ExportText::tr("A layout for several pages does not keep your arrangement.");

    const diagram::LayoutOptions& layout = still.options();
    const bool isLost =
        hasCards
            ? layout.positions.empty()
            : diagram::boardOf(still.picture.get(), layout, still.application).losesArrangement;
    if (!isLost) return {};
    return ExportText::tr(
        "Your arrangement does not fit this page, so the diagram was arranged anew.");
}

} // namespace maqueta::views
