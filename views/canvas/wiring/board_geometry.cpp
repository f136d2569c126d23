#include "views/canvas/wiring/board_geometry.h"

#include "diagram/application/arrangement.h"
#include "views/canvas/arrange.h"
#include "views/canvas/object_ids.h"
#include "views/style/drawing.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace maqueta::views {
namespace {

// The layout pushes apart what is closer. Both grow with the words of a board that is zoomed out.
constexpr QMarginsF aroundUnits{9, 9, 9, 9};
constexpr QMarginsF frameAroundUnits{21, 41, 21, 21}, frameInFigure{12, 29, 12, 12};

double distanceToBox(const diagram::Box& box, QPointF at) {
    return std::hypot(std::max({box.x - at.x(), at.x() - box.right(), 0.0}),
                      std::max({box.y - at.y(), at.y() - box.bottom(), 0.0}));
}

} // namespace

const application::ObjectId& endIdOf(const diagram::Board& board, const diagram::Element& element) {
    return board.isFigure && element.unit ? board.units[*element.unit].id : element.id;
}

bool isWireEnd(const diagram::Board& board, const diagram::Element& element) {
    using enum diagram::Element::Form;
    constexpr std::array others{Frame, Dangling, Button, Pod, Remark};
    if (element.folded || std::ranges::contains(others, element.form)) return false;
    if (board.isFigure) return element.unit && !endIdOf(board, element).empty();
    return board.graph && board.graph->find(element.id);
}

std::vector<const diagram::Element*> wireEndsAt(const diagram::Board& board, QPointF at,
                                                double least) {
    std::vector<const diagram::Element*> under, beside;
    for (auto it = board.elements.rbegin(); it != board.elements.rend(); ++it) {
        const double away = distanceToBox(it->box, at);
        const double reach = (least - std::min(it->box.w, it->box.h)) / 2;
        if (away <= std::max(0.0, reach) && isWireEnd(board, *it))
            (away == 0 ? under : beside).push_back(&*it);
    }
    under.insert(under.end(), beside.begin(), beside.end());
    return under;
}

const diagram::Element* wireEndOf(const diagram::Board& board, const application::ObjectId& id) {
    for (const diagram::Element& element : board.elements)
        if (endIdOf(board, element) == id && isWireEnd(board, element)) return &element;
    return nullptr;
}

application::ObjectId objectOfPart(const diagram::Board& board, const Part& part) {
    const application::ObjectId id = idOf(part.object);
    const bool object = part.kind == Part::Kind::Object || part.kind == Part::Kind::Pod;
    const bool isKnown =
        board.isFigure ? wireEndOf(board, id) != nullptr : board.graph && board.graph->find(id);
    return object && isKnown ? id : application::ObjectId{};
}

application::ObjectId namespaceNear(const diagram::Board& board, QPointF at) {
    application::ObjectId nearest;
    double least = 0;
    for (const diagram::Element& element : board.elements) {
        const std::string& ns = element.id.kind == "Namespace" ? element.id.name : element.id.ns;
        const double away = distanceToBox(element.box, at);
        if (ns.empty() || (!nearest.empty() && away >= least)) continue;
        nearest = {.kind = "Namespace", .name = ns};
        least = away;
    }
    return nearest;
}

std::vector<QRectF> roomsOfUnits(const diagram::Board& board, double wider) {
    std::map<std::string_view, QSizeF> whole;
    if (board.arrangement)
        for (const diagram::layered::Block& block : board.arrangement->whole.input.blocks)
            whole[block.key] = {block.width * wider, block.height};
    std::vector<QRectF> rooms;
    for (const diagram::Unit& unit : board.units) {
        const QRectF shown = toQt(unit.box);
        rooms.emplace_back(shown.topLeft(), shown.size().expandedTo(whole[unit.key]));
    }
    return rooms;
}

Obstacles::Obstacles(const diagram::Board& board, double wider, const std::string& group,
                     const std::set<std::string>& leave)
    : framed_(!group.empty())
    , frame_(board.isFigure ? frameInFigure : frameAroundUnits * board.larger) {
    std::map<std::string, QRectF> frames;
    const std::vector<QRectF> rooms = roomsOfUnits(board, wider);
    for (std::size_t i = 0; i < rooms.size(); ++i) {
        const diagram::Unit& unit = board.units[i];
        // An empty frame is a unit, and takes the first one of its group.
        if (leave.contains(unit.key) || unit.key == group) continue;
        const QRectF& box = rooms[i];
        units_.push_back(box + aroundUnits * board.larger);
        if (unit.group.empty())
            otherGroups_.push_back(box);
        else
            (unit.group == group ? own_ : frames[unit.group]) |= box;
    }
    for (const auto& frame : frames) otherGroups_.push_back(frame.second + frame_);
    // What the frame reaches over already is no reason to refuse a move.
    if (!own_.isNull())
        std::erase_if(otherGroups_, [&](const QRectF& other) {
            const bool overlaps = other.intersects(own_ + frame_);
            if (overlaps) units_.push_back(other);
            return overlaps;
        });
}

Obstacle Obstacles::at(const QRectF& box) const {
    const auto hit = [](const std::vector<QRectF>& others, const QRectF& own) {
        return std::ranges::any_of(others,
                                   [&](const QRectF& other) { return other.intersects(own); });
    };
    if (hit(units_, box)) return Obstacle::Unit;
    // A frame grows with its unit, and must not reach over what belongs to another.
    return hit(otherGroups_, framed_ ? (own_ | box) + frame_ : box) ? Obstacle::Frame
                                                                    : Obstacle::None;
}

QPointF onGrid(QPointF point) {
    return QPointF((point / gridStep).toPoint()) * gridStep;
}

QPointF alignedShift(const diagram::Board& board, const std::set<std::string>& moving,
                     QPointF shift) {
    constexpr double reach = 10;
    const auto held = std::ranges::find(board.units, *moving.begin(), &diagram::Unit::key);
    const QPointF middle = toQt(held->box.centre()) + shift;

    QPointF nearest(reach, reach);
    for (const diagram::Unit& unit : board.units) {
        const QPointF apart = toQt(unit.box.centre()) - middle;
        if (std::abs(apart.x()) < std::abs(nearest.x())) nearest.setX(apart.x());
        if (std::abs(apart.y()) < std::abs(nearest.y())) nearest.setY(apart.y());
    }
    return shift +
           QPointF(nearest.x() == reach ? 0 : nearest.x(), nearest.y() == reach ? 0 : nearest.y());
}

} // namespace maqueta::views
