#include "diagram/application/board.h"

#include "diagram/application/arrangement.h"
#include "diagram/application/board_cache.h"
#include "diagram/application/survey.h"
#include "diagram/application/text_layout.h"
#include "diagram/figure/application_figure.h"
#include "diagram/figure/line_words.h"
#include "diagram/figure/live_figure.h"
#include "diagram/notes/placed_note.h"

namespace maqueta::diagram {
namespace {

void addRemark(Board& board, Point corner, double px, const std::string& text) {
    const Label words{
        {0, px + 2}, text, {.px = px, .weight = px > 14 ? 600 : 400, .soft = px <= 14}};
    const Box box{corner.x, corner.y, labelWidth(words.text, words.style), px + 8};
    board.elements.push_back(
        {.form = Element::Form::Remark, .box = box, .name = words.text, .labels = {words}});
    board.bounds = united(board.bounds, box);
}

// Puts the arranged pieces and lines on a board.
class BoardFiller {
public:
    BoardFiller(const Survey& survey, Arranged arranged, Board& board)
        : survey_(survey)
        , arranged_(std::move(arranged))
        , shown_(arranged_.arrangement->shown)
        , board_(board) {}

    void run() {
        board_.arrangement = arranged_.arrangement;
        board_.bounds = shown_.placement.bounds;
        rememberPlaces();
        frames();
        for (std::size_t i = 0; i < arranged_.pieces.size(); ++i) unit(i);
        for (std::size_t i = 0; i < arranged_.ties.size(); ++i) line(i);
        for (Connector& each : board_.connectors) {
            const bool hint = each.problem && survey_.isHint(*each.problem);
            if (hint) each.problem.reset();
            each.dashed = hint || (each.edge && board_.graph->edges[*each.edge].guessed);
        }
        if (board_.onPaper)
            sayPaths();
        else if (arranged_.arrangement->fold == UnitFold::Nothing)
            sayAsks();
        if (board_.elements.empty()) {
            remark({0, 0}, 18, MAQUETA_TEXT("Board", "There is no application yet."));
            if (!board_.onPaper)
                remark({0, 30}, 14,
                       MAQUETA_TEXT("Board", "Drag a Deployment from the palette to here, or open "
                                             "manifests with Ctrl+O."));
            board_.whole = board_.bounds;
        } else if (arranged_.hiddenCalls > 0) {
            remark({board_.bounds.x, board_.bounds.y - 26}, 13,
                   MAQUETA_TEXT(
                       "Board",
                       "There are too many calls to draw. Select a workload to see its calls."));
        }
        enlarge();
    }

private:
    void rememberPlaces() {
        const Arrangement::Solved& whole = arranged_.arrangement->whole;
        board_.whole = whole.placement.bounds;
        std::map<std::string, Point> emptyFrames;
        for (const layered::Frame& frame : whole.placement.frames)
            emptyFrames[frame.group] = frame.box.corner();
        for (std::size_t i = 0; i < whole.input.blocks.size(); ++i) {
            board_.places[whole.input.blocks[i].key] = whole.placement.boxes[i].corner();
            emptyFrames.erase(whole.input.blocks[i].group);
        }
        board_.places.merge(emptyFrames);
    }

    void frames() {
        for (layered::Frame frame : shown_.placement.frames) {
            frame.box = frameAroundLines(frame, shown_.input, arranged_.arrangement->routes);
            board_.bounds = united(board_.bounds, frame.box);
            Piece& head = arranged_.frames.at(frame.group);
            head.elements.front().box = {0, 0, frame.box.w, frame.box.h};
            for (Label& label : head.elements.front().labels) label.at.x += frame.titleX;
            for (Icon& icon : head.elements.front().icons) icon.at.x += frame.titleX;
            for (std::size_t i = 1; i < head.elements.size(); ++i)
                head.elements[i].box.x += frame.titleX;
            // An empty frame is moved as a unit is.
            put(head, {frame.group, frame.group, frame.box}, board_.places.contains(frame.group));
        }
    }

    void unit(std::size_t i) {
        const layered::Block& block = shown_.input.blocks[i];
        firstOf_.push_back(put(arranged_.pieces[i],
                               {block.key, block.group, shown_.placement.boxes[i]},
                               !arranged_.overview || board_.onPaper));
    }

    // Returns the index that the first element of the piece has on the board.
    std::size_t put(Piece& piece, const Unit& place, bool isUnit) {
        const Point corner = place.box.corner();
        std::optional<std::size_t> unitIndex;
        if (isUnit) {
            unitIndex = board_.units.size();
            board_.units.push_back(place);
        }

        for (const auto& [id, host] : piece.folded)
            board_.elements.push_back({.form = Element::Form::Line,
                                       .id = id,
                                       .box = piece.elements[host].box.movedBy(corner),
                                       .name = id.name,
                                       .unit = unitIndex,
                                       .folded = true});
        const std::size_t first = board_.elements.size();
        for (Element& element : piece.elements) {
            element.box = element.box.movedBy(corner);
            element.unit = unitIndex;
            board_.elements.push_back(std::move(element));
        }
        for (Connector& inner : piece.connectors) {
            inner.from += first;
            inner.to += first;
            for (Point& point : inner.road.points) point = point + corner;
            board_.connectors.push_back(std::move(inner));
        }
        return first;
    }

    void line(std::size_t i) {
        const Arranged::Tie& tie = arranged_.ties[i];
        const layered::Route& route = arranged_.arrangement->routes[i];
        Connector made{.from = firstOf_[tie.from] + tie.exit.element,
                       .to = firstOf_[tie.to] + tie.entry.element,
                       .edge = tie.exit.edge,
                       .problem = tie.exit.problem,
                       .road = route.road,
                       .gaps = route.gaps,
                       .says = tie.exit.says};
        const std::vector<Point>& points = made.road.points;
        if (points.size() < 2) return;
        const application::Edge* edge = made.edge ? &board_.graph->edges[*made.edge] : nullptr;
        if (edge && edge->type == application::EdgeType::Selects && edge->port > 0)
            made.says = std::to_string(edge->port);
        for (const Point point : points)
            board_.bounds =
                united(board_.bounds, board_.onPaper ? Box{point.x, point.y - 1, 0.01, 2}
                                                     : squareAround(point, 1));
        board_.connectors.push_back(std::move(made));
    }

    // On a page a line leaves the foot of its card, and not the row of its rule.
    void sayPaths() {
        LineWords words(board_, survey_.options().pageWidth);
        for (std::size_t i = 0; i < board_.connectors.size(); ++i)
            if (const Connector& line = board_.connectors[i];
                board_.elements[line.from].unit != board_.elements[line.to].unit &&
                board_.elements[line.from].form != Element::Form::Sign)
                words.atTail(i, {line.says}, true);
    }

    // The word stands once for each caller: at the root of its trunk, or else before an arrowhead.
    void sayAsks() {
        LineWords words(board_, 0);
        const std::string word = survey_.say({MAQUETA_TEXT("Board", "asks")});
        std::optional<std::size_t> lastAsker;
        for (Connector& call : board_.connectors) {
            const bool isCall =
                call.edge && board_.graph->edges[*call.edge].type == application::EdgeType::Calls;
            if (isCall && !call.problem && call.from != lastAsker && words.atEitherEnd(call, word))
                lastAsker = call.from;
        }
    }

    void remark(Point corner, double px, const char* pattern) {
        addRemark(board_, corner, px, survey_.say({pattern}));
    }

    void enlarge() {
        const LayoutOptions& options = survey_.options();
        double k = arranged_.arrangement->larger;
        Point shift;
        // The cards of groups stand in the middle of the room that the whole board takes.
        if (arranged_.overview && !board_.onPaper) {
            k = std::min({options.larger, board_.whole.w * options.wider / board_.bounds.w,
                          board_.whole.h / board_.bounds.h});
            shift = Point{board_.whole.centre().x * options.wider, board_.whole.centre().y} -
                    board_.bounds.centre() * k;
        }
        board_.larger = k;
        const auto grow = [&](Box& box) {
            box = {box.x * k + shift.x, box.y * k + shift.y, box.w * k, box.h * k};
        };
        grow(board_.bounds);
        for (Unit& each : board_.units) grow(each.box);
        for (Element& element : board_.elements) grow(element.box);
        for (Connector& connector : board_.connectors) {
            for (Point& point : connector.road.points) point = point * k + shift;
            for (Point& point : connector.gaps) point = point * k + shift;
        }
    }

    const Survey& survey_;
    Arranged arranged_;
    const Arrangement::Solved& shown_;
    Board& board_;
    std::vector<std::size_t> firstOf_; // Each piece begins at this element.
};

} // namespace

Board waitingBoard(const LayoutOptions& options) {
    Board board;
    board.graph = std::make_shared<const application::Graph>();
    addRemark(board, {}, 18,
              localText({MAQUETA_TEXT("Board", "Arranging the diagram…")}, options.local));
    board.whole = board.bounds;
    return board;
}

Board boardOf(const cluster::Picture* picture, const LayoutOptions& options,
              std::shared_ptr<const application::Graph> graph, const Board* before) {
    if (options.liveFigure && picture) return liveFigureAt(*picture, options);
    if (options.boards && picture && graph)
        return options.boards->boardOf(*picture, options, graph);

    Board board;
    board.graph = graph ? std::move(graph) : std::make_shared<const application::Graph>();
    board.onPaper = options.pageWidth > 0;
    const Survey survey(*board.graph, picture, options);
    if (board.onPaper && options.detail != application::Detail::Full) drawFigure(survey, board);
    if (!board.isFigure)
        BoardFiller(survey, arrange(survey, before ? before->arrangement.get() : nullptr), board)
            .run();
    return board;
}

Layout layoutAround(Board board, const cluster::Picture& picture, const LayoutOptions& options) {
    Layout layout;
    layout.bounds = board.bounds;
    layout.subject = ApplicationLayout{std::make_shared<const Board>(std::move(board))};
    makeRoomForNotes(picture, options, layout);
    return layout;
}

} // namespace maqueta::diagram
