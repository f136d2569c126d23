// The outline of a board has a shape for each element, in its unit and its frame.
#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "diagram/export/outline_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

class BoardOutliner {
public:
    BoardOutliner(OutlineDraft& draft, const Board& board, const OutlineOptions& options)
        : draft_(draft)
        , board_(board)
        , graph_(*board.graph)
        , options_(options)
        , shapes_(board.elements.size())
        , units_(board.units.size()) {}

    void run() {
        draft_.outline.directed = true;
        for (std::size_t i = 0; i < board_.elements.size(); ++i) element(i);
        for (const Connector& each : board_.connectors) connector(each);
        for (const application::Edge& edge : graph_.edges) undrawn(edge);
        for (std::size_t i = 0; i < board_.elements.size(); ++i) looseProblem(i);
        for (const auto& [unit, row] : aboveCards_)
            if (cards_.contains(unit)) shapeAt(cards_[unit]).rows.push_back(row);
    }

private:
    using Form = Element::Form;
    Shape& shapeAt(std::size_t index) { return draft_.outline.shapes[index]; }

    static std::optional<ShapeKind> kindOf(const Element& element) {
        switch (element.form) {
        case Form::Frame: return ShapeKind::Frame;
        case Form::Visitors: return ShapeKind::Pill;
        case Form::Ingress:
            return element.mark == Element::Mark::Dark ? ShapeKind::Entry : ShapeKind::Ingress;
        case Form::Store: return ShapeKind::Store;
        case Form::Queue: return ShapeKind::Queue;
        case Form::Sign: return ShapeKind::Sign;
        case Form::Card: return ShapeKind::Card;
        case Form::Line: return ShapeKind::Words;
        case Form::Sheet: return ShapeKind::Sheet;
        case Form::Claim: return ShapeKind::Claim;
        case Form::Volume: return ShapeKind::Volume;
        case Form::Fence: return ShapeKind::Fence;
        case Form::Dangling: return element.hollow ? ShapeKind::Card : ShapeKind::Problem;
        case Form::Pod: return ShapeKind::Pod;
        case Form::Remark: return ShapeKind::Note;
        case Form::Gate:
        case Form::Button: break;
        }
        return std::nullopt;
    }

    static std::string idOf(const Element& element) {
        if (element.form == Form::Dangling) return "problem/" + element.id.text();
        if (element.form == Form::Fence) return "fence/" + element.id.text();
        return element.id.empty() ? "part/" + element.name : element.id.text();
    }

    // Returns the last of these shapes in which the middle of the box lies.
    std::optional<std::size_t> around(const std::vector<std::size_t>& shapes, const Box& box) {
        for (auto it = shapes.rbegin(); it != shapes.rend(); ++it)
            if (shapeAt(*it).box.contains(box.centre())) return *it;
        return std::nullopt;
    }

    std::optional<std::size_t> parentOf(const Element& element) {
        if (element.form == Form::Frame) return std::nullopt;
        if (!element.unit || board_.units[*element.unit].key == board_.units[*element.unit].group)
            return around(frames_, element.box);
        std::optional<std::size_t>& unit = units_[*element.unit];
        if (!unit) {
            const Unit& whole = board_.units[*element.unit];
            unit = draft_.add(Shape{.id = "unit/" + whole.key,
                                    .kind = ShapeKind::Unit,
                                    .name = {},
                                    .box = whole.box,
                                    .parent = around(frames_, whole.box)});
            hosts_.clear();
        }
        const bool inside = element.form == Form::Line || element.form == Form::Pod;
        const std::optional<std::size_t> host = inside ? around(hosts_, element.box) : std::nullopt;
        return host ? host : unit;
    }

    static std::optional<ShapeState> specialStateOf(const Element& element) {
        using Mark = Element::Mark;
        if (element.mark == Mark::Off) return ShapeState::Off;
        if (element.mark == Mark::Failed) return ShapeState::Trouble;
        if (element.mark == Mark::Lead && element.form != Form::Remark) return ShapeState::Leads;

        if (element.broken) return ShapeState::Trouble;
        if (element.hollow && element.form != Form::Sign) return ShapeState::Off;
        if (element.form == Form::Dangling) return ShapeState::Trouble;
        return std::nullopt;
    }

    bool isSaidByArrow(const Element& remark) const {
        return std::ranges::any_of(board_.connectors, [&](const Connector& arrow) {
            return base::contains(arrow.says, remark.name);
        });
    }

    Shape shapeOf(const Element& element, ShapeKind kind) {
        Shape shape{.id = idOf(element),
                    .kind = kind,
                    .name = element.name,
                    .detail = element.detail,
                    .box = element.box,
                    .parent = parentOf(element)};
        if (const auto state = specialStateOf(element)) shape.state = *state;
        shape.dark = element.mark == Element::Mark::Dark;
        shape.pale = element.mark == Element::Mark::Pale && element.form == Form::Pod;

        if (element.form == Form::Remark && (board_.isFigure || isSaidByArrow(element))) {
            shape.kind = ShapeKind::Words;
            shape.shown = Shown::WherePlaced;
        }
        if (element.form == Form::Pod) shape.hue = element.hue;
        if (element.form == Form::Pod || element.form == Form::Fence || element.form == Form::Line)
            shape.shown = Shown::WherePlaced;

        if (element.form == Form::Card && !board_.isFigure) addCount(element, shape);
        if (board_.isFigure) describeWithoutPlaces(element, shape);
        if (shape.kind == ShapeKind::Ingress || element.form == Form::Sheet)
            shape.detail = element.id.kind + (element.detail.empty() ? "" : " · " + element.detail);
        return shape;
    }

    // Mermaid and DOT have no hexagons, no badges on an edge, and no band behind the arrows.
    void describeWithoutPlaces(const Element& element, Shape& shape) {
        if (element.thing == "Network") shape.shown = Shown::WherePlaced;
        if (element.isBadge) {
            shape.shown = Shown::WherePlaced;
            shapeAt(frames_.back()).rows.push_back(element.name);
        }
        for (const std::string& count : element.pods) shape.rows.push_back(plainText(count));
    }

    void element(std::size_t index) {
        const Element& element = board_.elements[index];
        const std::optional<ShapeKind> kind = kindOf(element);
        if (board_.isFigure && element.folded)
            objects_.try_emplace(element.id, cards_.at(*element.unit));
        if (!kind || element.folded) return;

        Shape shape = shapeOf(element, *kind);
        // A label that is the name is the shape's own; the others are shapes on it.
        const auto own = std::ranges::find(element.labels, element.name, &Label::text);
        shape.words = own == element.labels.end() ? Label() : enlarged(*own);
        const std::size_t made = draft_.add(std::move(shape));
        shapes_[index] = made;

        for (auto label = element.labels.begin(); label != element.labels.end(); ++label)
            if (label != own) words(made, enlarged(*label));
        for (const Icon& each : element.icons) icon(made, each);
        for (const double y : element.rules) rule(made, y * board_.larger);
        registerShape(element, made);
    }

    // Notes the shape where later elements and lines look for their parents and ends.
    void registerShape(const Element& element, std::size_t made) {
        if (element.form == Form::Frame) frames_.push_back(made);
        const bool body = board_.isFigure ? element.form != Form::Pod : element.form == Form::Card;
        if (body || element.form == Form::Ingress) hosts_.push_back(made);
        if (element.form == Form::Line) addRow(element, made);
        if (shapeAt(made).shown == Shown::Always && element.form != Form::Dangling)
            objects_.try_emplace(element.id, made);
        if (body && element.unit) cards_.try_emplace(*element.unit, made);
    }

    Label enlarged(Label label) const {
        label.at = label.at * board_.larger;
        label.style.px *= board_.larger;
        return label;
    }

    // The count of a workload's pods is the bold label that is not its name.
    static void addCount(const Element& card, Shape& shape) {
        for (const Label& label : card.labels)
            if (label.style.weight >= 600 && !base::contains(card.name, label.text))
                shape.rows.push_back(label.text);
    }

    static std::string shortKind(const std::string& kind) {
        if (kind == "HorizontalPodAutoscaler") return "HPA";
        if (kind == "PodDisruptionBudget") return "PDB";
        if (kind == "PersistentVolumeClaim") return "PVC";
        return kind == "Hint" ? "?" : kind;
    }

    // Mermaid and DOT have no glyphs, so a row says its kind in a word.
    void addRow(const Element& line, std::size_t made) {
        const std::optional<std::size_t> parent = shapeAt(made).parent;
        if (!parent) return;
        std::string text = line.detail;
        if (!text.starts_with(line.name)) text = line.name + (text.empty() ? "" : ": " + text);
        const std::string kind = line.icons.empty() ? line.id.kind : line.icons.front().sign;
        text = plainText(cluster::runsOnSchedule(kind) ? text : shortKind(kind) + (' ' + text));
        if (shapeAt(*parent).kind == ShapeKind::Unit)
            aboveCards_.emplace_back(*line.unit, std::move(text));
        else
            shapeAt(*parent).rows.push_back(std::move(text));
    }

    void ornament(std::size_t on, ShapeKind kind, const Box& box, Shape shape = {}) {
        const Shape& host = shapeAt(on);
        shape.id = host.id + "/part";
        shape.kind = kind;
        shape.box = box.movedBy(host.box.corner());
        shape.parent = on;
        shape.shown = Shown::WherePlaced;
        draft_.add(std::move(shape));
    }
    void words(std::size_t on, Label label) {
        const double width = labelWidth(label.text, label.style), px = label.style.px;
        const double before = label.align == Label::Align::Left     ? 0
                              : label.align == Label::Align::Middle ? width / 2
                                                                    : width;
        const Box box{label.at.x - before, label.at.y - px, width, px * 1.3};
        label.at = {before, px};
        Shape shape;
        shape.words = std::move(label);
        ornament(on, ShapeKind::Words, box, std::move(shape));
    }
    void icon(std::size_t on, const Icon& icon) {
        const Box box = squareAround(icon.at * board_.larger, icon.size * board_.larger / 2);
        Shape shape;
        if (icon.sign == "Problem" || icon.sign == "Refused")
            shape.state = ShapeState::Trouble;
        else if (options_.glyph)
            shape.glyph = options_.glyph(icon.sign);
        if (shape.state == ShapeState::Trouble || !shape.glyph.empty())
            ornament(on, ShapeKind::Glyph, box, std::move(shape));
    }
    void rule(std::size_t on, double y) {
        ornament(on, ShapeKind::Rule, {0, y - 1, shapeAt(on).box.w, 2});
    }

    // A line that ends at a fence belongs to the card inside.
    std::optional<std::size_t> endOf(std::size_t index) const {
        const Element& element = board_.elements[index];
        if (element.form != Form::Fence || !element.unit) return shapes_[index];
        const auto card = cards_.find(*element.unit);
        return card == cards_.end() ? std::nullopt : std::optional(card->second);
    }

    Line arrow(std::size_t from, std::size_t to) {
        return {.id = "arrow/" + shapeAt(from).id + '/' + shapeAt(to).id,
                .from = from,
                .to = to,
                .road = {},
                .kind = LineKind::Arrow};
    }

    void connector(const Connector& drawn) {
        const std::optional<std::size_t> from = endOf(drawn.from), to = endOf(drawn.to);
        if (!from || !to) return;
        Line line = arrow(*from, *to);
        line.road = drawn.road;
        line.broken = drawn.problem.has_value();
        line.leads = drawn.tint == Tint::Lead;
        line.dashed = drawn.dashed;
        line.says = drawn.says;
        line.quiet = !drawn.label;
        if ((line.words = drawn.label))
            line.words->at = line.words->at * board_.larger + drawn.road.points.front() -
                             drawn.road.points.back();
        joined_.emplace(*from, *to);
        if (drawn.edge) {
            const application::Edge& edge = graph_.edges[*drawn.edge];
            drawnEdges_.emplace(edge.from, edge.to, edge.type);
            if (line.says.empty() && edge.port != 0) line.says = ':' + std::to_string(edge.port);
        }
        if (board_.elements[drawn.to].form == Form::Dangling) reached_.insert(*to);
        draft_.add(std::move(line));
    }

    // A sign that lies on its card needs no arrow in the picture, and a large board hides calls.
    void undrawn(const application::Edge& edge) {
        const auto from = objects_.find(edge.from), to = objects_.find(edge.to);
        if (from == objects_.end() || to == objects_.end() ||
            !drawnEdges_.emplace(edge.from, edge.to, edge.type).second)
            return;
        if (board_.isFigure &&
            (from->second == to->second || !joined_.emplace(from->second, to->second).second))
            return;
        Line line = arrow(from->second, to->second);
        line.broken = !edge.refusedBy.empty();
        line.quiet = true;
        line.dashed = edge.guessed;
        if (board_.onPaper && edge.type != application::EdgeType::Selects)
            line.shown = Shown::WhereUnplaced;
        const Box &upper = shapeAt(line.from).box, &lower = shapeAt(line.to).box;
        if (edge.type != application::EdgeType::Selects) {
            if (edge.port != 0) line.says = ':' + std::to_string(edge.port);
        } else if (std::abs(upper.bottom() - lower.y) < 1) {
            line.road.points.assign(2, {lower.centre().x, lower.y});
        }
        draft_.add(std::move(line));
    }

    // The reason of a refusal stands below its caller without a line.
    void looseProblem(std::size_t index) {
        const Element& element = board_.elements[index];
        if (element.form != Form::Dangling || !shapes_[index] || reached_.contains(*shapes_[index]))
            return;
        const auto owner = objects_.find(element.id);
        if (owner == objects_.end()) return;
        Line line = arrow(owner->second, *shapes_[index]);
        line.broken = !element.hollow;
        line.dashed = element.hollow;
        line.shown = Shown::WhereUnplaced;
        draft_.add(std::move(line));
    }

    OutlineDraft& draft_;
    const Board& board_;
    const application::Graph& graph_;
    const OutlineOptions& options_;
    std::vector<std::optional<std::size_t>> shapes_; // Each element has become this shape.
    std::vector<std::optional<std::size_t>> units_;
    std::vector<std::size_t> frames_;
    std::vector<std::size_t> hosts_; // Lines and pods of the present unit may lie in these.
    std::map<std::size_t, std::size_t> cards_; // The shape of each unit's card.
    // Texts drawn above a card, with their unit. The export adds them to the card's rows.
    std::vector<std::pair<std::size_t, std::string>> aboveCards_;
    std::map<application::ObjectId, std::size_t> objects_;
    std::set<std::tuple<application::ObjectId, application::ObjectId, application::EdgeType>>
        drawnEdges_;
    std::set<std::pair<std::size_t, std::size_t>> joined_; // Shapes.
    std::set<std::size_t> reached_;                        // A connector leads to these problems.
};

} // namespace

void outlineBoard(OutlineDraft& draft, const Board& board, const OutlineOptions& options) {
    BoardOutliner(draft, board, options).run();
}

} // namespace maqueta::diagram
