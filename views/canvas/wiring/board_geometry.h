// Hit tests on a board, and where a unit may stand. All measures are in scene units.
#pragma once

#include "diagram/application/board.h"
#include "views/canvas/part.h"

#include <QRectF>

#include <set>

namespace maqueta::views {

// Returns the id under which arrows end at the element. On a figure, arrows join boxes, and not
// every box is an object.
const application::ObjectId& endIdOf(const diagram::Board& board, const diagram::Element& element);
// Returns whether the element stands for an object of the graph that an arrow can reach.
bool isWireEnd(const diagram::Board& board, const diagram::Element& element);
// Returns the elements under a point for which isWireEnd() holds, topmost first. Each is treated as
// at least `least` high.
std::vector<const diagram::Element*> wireEndsAt(const diagram::Board& board, QPointF at,
                                                double least = 0);
// Returns the first element of an object, or null.
const diagram::Element* wireEndOf(const diagram::Board& board, const application::ObjectId& id);
// Returns the object that a part stands for, or an empty id.
application::ObjectId objectOfPart(const diagram::Board& board, const Part& part);
// Returns the namespace whose frame or object is nearest, or an empty id.
application::ObjectId namespaceNear(const diagram::Board& board, QPointF at);

// Returns the room that each unit needs, in the order of Board::units. It includes the room for
// details that are folded away.
std::vector<QRectF> roomsOfUnits(const diagram::Board& board, double wider);

enum class Obstacle : quint8 { None, Unit, Frame };
// What prevents a unit of one group from standing somewhere.
class Obstacles {
public:
    // The units whose keys are in `leave` do not count as obstacles.
    Obstacles(const diagram::Board& board, double wider, const std::string& group,
              const std::set<std::string>& leave = {});
    Obstacle at(const QRectF& box) const;

private:
    bool framed_;
    QMarginsF frame_;
    QRectF own_; // The other units of the group stand here.
    std::vector<QRectF> units_;
    std::vector<QRectF> otherGroups_; // Other frames, and units without a frame.
};

QPointF onGrid(QPointF point);

// Adjusts `shift` so that a moving box lines up with the centre of another box. Figures use this
// instead of a grid.
QPointF alignedShift(const diagram::Board& board, const std::set<std::string>& moving,
                     QPointF shift);

} // namespace maqueta::views
