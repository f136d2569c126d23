#include "views/export/figure/paging.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/figure/sketch.h"
#include "diagram/figure/storyboard_figure.h"
#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/words.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/figure/figure_page.h"
#include "views/export/figure/view_page.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <span>

namespace maqueta::views {
namespace {

// A page that ends with its content may grow to so many times its height before a group is parted.
constexpr double mostPageGrowth = 2;

// A figure's own legend and its smallest text go in the place of a scene's.
FigureDrawing withSignsOf(const diagram::Board& board, FigureDrawing drawing) {
    for (const auto& [key, says] : board.signs)
        drawing.signs.push_back(
            {{},
             {},
             [sign = key](Drawing& d, QPointF at, double) { paintSign(d, sign, at); },
             {},
             toQString(says),
             base::isListed(key, "Call Guess Trunk Queue")   ? 1.45
             : base::isListed(key, "Entry Lead Off Missing") ? 1.22
             : key == "Remark"                               ? 0.01
                                                             : 1});
    const auto isSmall = [&](const diagram::Label& label) {
        return label.style.px <= drawing.smallestText;
    };
    if (std::ranges::none_of(
            board.elements,
            [&](const auto& element) { return std::ranges::any_of(element.labels, isSmall); }) &&
        std::ranges::none_of(board.connectors,
                             [](const auto& line) { return line.label.has_value(); }))
        drawing.smallestText = diagram::figureName.px;
    return drawing;
}

// The part has these objects, and the Services that they ask as signs without anything behind them.
std::shared_ptr<const application::Graph>
graphOfPage(application::Graph graph, const std::set<application::ObjectId>& own,
            const std::set<application::ObjectId>& asked) {
    const auto isShown = [&](const auto& id) { return own.contains(id) || asked.contains(id); };
    std::erase_if(graph.nodes, [&](const auto& node) { return !isShown(node.id); });
    std::erase_if(graph.edges,
                  [&](const auto& e) { return !own.contains(e.from) || !isShown(e.to); });
    std::erase_if(graph.problems, [&](const auto& one) { return !own.contains(one.object); });
    return std::make_shared<const application::Graph>(std::move(graph));
}

// Callers come right before those that they ask, so that few calls lead to another page.
std::vector<std::size_t> unitsInCallOrder(const diagram::Board& board) {
    std::vector<std::vector<std::size_t>> asked(board.units.size());
    std::vector<bool> isAsked(board.units.size()), seen(board.units.size());
    for (const diagram::Connector& connector : board.connectors) {
        const auto from = board.elements[connector.from].unit;
        const auto to = board.elements[connector.to].unit;
        if (!from || !to || from == to) continue;
        asked[*from].push_back(*to);
        isAsked[*to] = true;
    }
    std::vector<std::size_t> order, open;
    for (const bool roots : {false, true})
        for (std::size_t unit = board.units.size(); unit-- > 0;)
            if (isAsked[unit] != roots) open.push_back(unit);
    while (!open.empty()) {
        const std::size_t unit = open.back();
        open.pop_back();
        if (seen[unit]) continue;
        seen[unit] = true;
        order.push_back(unit);
        open.insert(open.end(), asked[unit].rbegin(), asked[unit].rend());
    }
    return order;
}

class Paging {
public:
    Paging(const Frame& frame, const PictureOptions& options, const Progress& progress)
        : frame_(frame)
        , options_(options)
        , progress_(progress)
        , page_(infoOf(options.figure->page))
        , look_{.theme = options.theme, .words = options.words, .paper = true, .controls = false} {}

    std::vector<std::unique_ptr<Sheet>> run() {
        if (options_.isOwnFigure()) {
            addOwnFigures();
        } else if (options_.isViewOnPage()) {
            pages_.push_back(viewPage(frame_, options_));
        } else {
            const auto scene = sceneOf(frame_);
            board_ = scene->board();
            standIns_ = diagram::thingsOf(*frame_.picture, scene->layout(), frame_.options().notes)
                            .standIns;
            words_ = figureWords(frame_, board_, *options_.figure);
            auto whole = pageOf(scene, words_);
            if (!options_.figure->splits() || excessOf(*whole, page_.height) <= 1 ||
                !part(*board_, *whole))
                pages_.push_back(std::move(whole));
        }
        std::vector<std::unique_ptr<Sheet>> sheets;
        for (auto& page : pages_) {
            if (!cancelled_) page->setNumber(sheets.size() + 1, pages_.size());
            sheets.push_back(std::move(page));
        }
        return sheets;
    }

private:
    using Ids = std::set<application::ObjectId>;

    double tallest() const { return page_.height * (page_.filled ? 1 : mostPageGrowth); }

    // Above 1, the page is higher than that, or a slide has had to shrink its text.
    double excessOf(const FigurePage& page, double height) const {
        constexpr double slideText = 13 * leastSlideScale - 0.1;
        return std::max(page_.filled ? slideText / page.smallestText() : 0,
                        page.size().height() / height);
    }

    // Panels with the application's figure are high, so they may need several pages.
    void addOwnFigures() {
        diagram::Board whole = ownFigure(frame_, *options_.figure);
        const double room = frame_.options().pageHeight;
        if (!frame_.options().liveFigure || whole.bounds.h <= room)
            return addOwnFigure(std::move(whole));

        const story::Storyboard& storyboard = *options_.figure->storyboard;
        const std::size_t panels = storyboard.panels.size();
        const auto each = std::size_t(std::max(1.0, room * double(panels) / whole.bounds.h));
        for (std::size_t first = 0; first < panels; first += each)
            addOwnFigure(diagram::storyboardFigure(storyboard, frame_.options(), first, each));
    }

    void addOwnFigure(diagram::Board figure) {
        const cluster::Picture& picture = *frame_.picture;
        const diagram::Layout layout =
            diagram::layoutAround(std::move(figure), picture, frame_.options());
        const auto board = layout.as<diagram::ApplicationLayout>()->board;
        const auto notes = diagram::placeNotes(picture, layout, frame_.options());

        const auto draw = [board, notes, look = look_](QPainter& painter, const Progress&) {
            Drawing d(painter, look);
            paintBoard(d, *board);
            for (const diagram::PlacedNote& note : notes) drawNote(d, note);
            return true;
        };
        pages_.push_back(std::make_unique<FigurePage>(
            look_, withSignsOf(*board, {toQt(layout.bounds), {}, draw}),
            figureWords(frame_, board.get(), *options_.figure), options_));
    }

    std::shared_ptr<CanvasScene> sceneOf(const Frame& frame) const {
        auto scene = std::make_shared<CanvasScene>();
        scene->setLook(look_);
        scene->setFrame(frame);
        return scene;
    }

    std::unique_ptr<FigurePage> pageOf(const std::shared_ptr<CanvasScene>& scene,
                                       const FigureWords& words) const {
        const diagram::Board* board = scene->board();
        FigureDrawing drawing;
        drawing.bounds = toQt(scene->layout().bounds);
        drawing.bounds.setBottom(scene->extent().bottom()); // with the notes as they are drawn
        if (board->isFigure)
            drawing = withSignsOf(*board, std::move(drawing));
        else
            drawing.signs = signsSeen(*scene, look_);
        drawing.draw = [scene, all = drawing.bounds](QPainter& painter, const Progress& progress) {
            return scene->paintInto(painter, all, false, progress);
        };
        return std::make_unique<FigurePage>(look_, std::move(drawing), words, options_);
    }

    void addOverview() {
        diagram::LayoutOptions layout = frame_.options();
        layout.larger = 2; // On paper this folds each group into one card.
        layout.notes.clear();
        Frame frame = frame_;
        frame.layout = std::make_shared<const diagram::LayoutOptions>(std::move(layout));
        FigureWords words = words_;
        words.troubles.clear();
        words.counts.clear();
        if (!page_.filled)
            words.remarks << ExportText::tr("Each box is a group, which has a page of its own.");
        pages_.push_back(pageOf(sceneOf(frame), words));
    }

    // An object with a note goes to the page of its stand-in.
    void addNotedObjects(Ids& unit) const {
        if (standIns_.empty()) return;
        for (const application::Node& node : board_->graph->nodes) {
            const auto standIn = standIns_.find(node.id.text());
            if (standIn != standIns_.end() &&
                std::ranges::count(unit, standIn->second, &application::ObjectId::text) > 0)
                unit.insert(node.id);
        }
    }

    // Returns false when the application is better left on one page.
    bool part(const diagram::Board& board, const FigurePage& whole) {
        std::vector<Ids> ofUnit(board.units.size());
        for (const diagram::Element& element : board.elements)
            if (element.unit && board.graph->find(element.id))
                ofUnit[*element.unit].insert(element.id);
        for (Ids& unit : ofUnit) addNotedObjects(unit);

        std::vector<std::pair<std::string, std::vector<Ids>>> groups;
        for (const std::size_t unit : unitsInCallOrder(board)) {
            if (ofUnit[unit].empty()) continue;
            const std::string& key = board.units[unit].group;
            auto group = std::ranges::find(groups, key, [](const auto& one) { return one.first; });
            if (group == groups.end()) group = groups.insert(groups.end(), {key, {}});
            group->second.push_back(ofUnit[unit]);
        }
        if (groups.empty() || (groups.size() == 1 && excessOf(whole, tallest()) <= 1)) return false;
        for (const Ids& unit : ofUnit)
            for (const application::ObjectId& id : unit) things_.insert(id.text());
        if (groups.size() > 1) addOverview();
        // The key of a group has its name behind a slash.
        for (const auto& [key, units] : groups)
            deal(groups.size() > 1 ? key.substr(key.find('/') + 1) : "", units);
        return true;
    }

    void deal(const std::string& group, std::span<const Ids> units) {
        cancelled_ = cancelled_ || (!pages_.empty() && progress_ && !progress_(0));
        if (cancelled_) return;
        Ids own;
        for (const Ids& unit : units) own.insert(unit.begin(), unit.end());
        auto page = pageOfObjects(group, std::move(own));
        const double excess = excessOf(*page, tallest());
        if (excess <= 1 || units.size() == 1) {
            pages_.push_back(std::move(page));
            groundNotesPlaced_ = true;
            return;
        }
        const std::size_t parts = std::min(units.size(), std::size_t(std::ceil(excess)));
        for (std::size_t i = 0; i < parts; ++i) {
            const std::size_t from = units.size() * i / parts, to = units.size() * (i + 1) / parts;
            deal(group, units.subspan(from, to - from));
        }
    }

    // A call to another page ends at the sign of its Service, which stands there without its card.
    std::unique_ptr<FigurePage> pageOfObjects(const std::string& group, Ids own) const {
        const application::Graph& graph = *frame_.application;
        std::set<std::string> names;
        for (const application::ObjectId& id : own) names.insert(id.ns);
        for (const application::Node& node : graph.nodes)
            if ((node.as<application::Quota>() && names.contains(node.id.ns)) ||
                (node.as<application::Namespace>() && names.contains(node.id.name)))
                own.insert(node.id);
        Frame frame = frame_;
        frame.application = graphOfPage(graph, own, {});
        FigureWords words = figureWords(frame, board_, *options_.figure);
        words.title = words_.title;
        if (!group.empty()) words.title += (words.title.isEmpty() ? "" : " · ") + toQString(group);
        words.foot = words_.foot;
        if (!pages_.empty()) words.remarks.clear(); // The first page has made them.

        Ids asked;
        for (const application::Edge& edge : graph.edges)
            if ((edge.to.kind == "Service" || edge.type == application::EdgeType::Refers) &&
                !graph.find(edge.to)->podLabels() && own.contains(edge.from) &&
                !own.contains(edge.to))
                asked.insert(edge.to);
        if (!asked.empty())
            words.remarks << ExportText::tr("A Service without a box is on another page, too.");
        frame.application = graphOfPage(graph, own, asked);
        frame.layout = std::make_shared<const diagram::LayoutOptions>(layoutWithNotesOf(own));
        const auto scene = sceneOf(frame);
        if (scene->board()->isFigure && !page_.filled)
            words.counts = toQString(scene->board()->common);
        return pageOf(scene, words);
    }

    // A note goes to the page of the first object that it holds on to, and else to the first page.
    diagram::LayoutOptions layoutWithNotesOf(const Ids& own) const {
        std::set<std::string> here;
        for (const application::ObjectId& id : own) here.insert(id.text());
        diagram::LayoutOptions layout = frame_.options();
        std::erase_if(layout.notes, [&](const diagram::Note& note) {
            std::vector<std::string> held{note.to.thing, note.from.thing};
            held.insert(held.end(), note.around.begin(), note.around.end());
            for (const std::string& thing : held)
                if (things_.contains(thing)) return !here.contains(thing);
            return groundNotesPlaced_;
        });
        return layout;
    }

    const Frame& frame_;
    const PictureOptions& options_;
    const Progress& progress_;
    const PageInfo& page_;
    const diagram::Board* board_ = nullptr; // Of the whole application, while run() lasts.
    FigureWords words_;
    const Look look_;
    std::set<std::string> things_; // The objects that have a page, as notes name them.
    decltype(diagram::Things::standIns) standIns_;
    std::vector<std::unique_ptr<FigurePage>> pages_;
    bool groundNotesPlaced_ = false;
    bool cancelled_ = false;
};

} // namespace

std::vector<std::unique_ptr<Sheet>> figurePages(const Frame& frame, const PictureOptions& options,
                                                const Progress& progress) {
    return Paging(frame, options, progress).run();
}

} // namespace maqueta::views
