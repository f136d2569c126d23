#include "views/export/figure/figure_frame.h"
#include "views/canvas/wiring/moved_places.h"

#include "application/figure/figure_graph.h"
#include "application/figure/guesses.h"
#include "application/graph_maker.h"
#include "views/canvas/hues.h"
#include "views/style/trace_words.h"

#include <set>

namespace maqueta::views {
namespace {

application::Graph graphAsWritten(const application::Graph& running) {
    std::vector<base::Json> manifests;
    for (const application::Node& node : running.nodes)
        if (!node.generated && node.manifest && !node.as<application::Other>())
            manifests.push_back(*node.manifest);
    application::Graph written = *application::graphOf(manifests);
    written.leftOut = running.leftOut;
    written.others = running.others;
    return written;
}

} // namespace

Frame figureFrame(const Frame& frame, const PictureOptions& options) {
    const FigureOptions& figure = *options.figure;
    auto picture = std::make_shared<cluster::Picture>();
    if (frame.picture && figure.state) *picture = *frame.picture;
    picture->request.clear();

    auto graph = frame.application;
    const auto share = [](application::Graph made) {
        return std::make_shared<const application::Graph>(std::move(made));
    };
    if (!graph) graph = share({});
    if (!figure.state && graph->running) graph = share(graphAsWritten(*graph));
    Frame coloured;
    coloured.picture = frame.picture;
    coloured.cast = frame.cast ? frame.cast : castOf(*graph);
    if (options.isPaperBoard())
        graph = share(
            application::figureGraph(*graph, figure.detail, figure.problems, figure.sideFile));
    if (!figure.namespaces.empty())
        graph = share(application::restricted(*graph, figure.namespaces));

    auto layout = std::make_shared<diagram::LayoutOptions>();
    layout->notes = frame.options().notes;
    layout->groupBy = figure.groupBy.value_or(frame.options().groupBy);
    if (!figure.groupBy && !figure.sideFile.members.empty())
        layout->groupBy = application::sideGroupLabel;
    if (!figure.groupBy && layout->groupBy.empty())
        layout->groupBy = application::guessedGroupLabel(*graph);
    layout->detail = figure.detail;
    layout->troubles = figure.problems;
    layout->hueOf = std::bind_front(hueIn, coloured);
    constexpr double aroundDiagram = 260; // The title, a usual legend and the foot.
    layout->pageHeight = infoOf(figure.page).height - aroundDiagram;
    layout->legend = false; // The figure has its own.
    layout->subject = options.subject;
    layout->onPaper = true;
    layout->pageWidth = infoOf(figure.page).width - 2 * figureMargin;
    layout->local = modelText;

    Frame still;
    still.picture = std::move(picture);
    still.application = std::move(graph);
    still.layout = layout;
    still.cast = coloured.cast;
    still.settled = true;
    still.verdicts = false;
    layout->positions = placesOnPage(frame, still, infoOf(figure.page).height);
    return still;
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

} // namespace maqueta::views
