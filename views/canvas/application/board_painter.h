// Paints the elements and lines of a board, on screen and on paper. All positions and texts come
// from the board.
#pragma once

#include "diagram/application/board.h"
#include "views/style/drawing.h"

#include <string>
#include <vector>

namespace maqueta::views {

// Both expect a drawing as drawEnlarged() prepares it: scaled by Board::larger, with the origin at
// the element's top left corner or at the connector's first point.
void paintElement(Drawing& d, const diagram::Board& board, const diagram::Element& element,
                  bool hovered);
void paintConnector(Drawing& d, const diagram::Board& board, const diagram::Connector& connector,
                    bool marked);

// Paints a whole board without a scene. Board::larger must be 1.
void paintBoard(Drawing& d, const diagram::Board& board);
// Where lines share a stretch, the one in the higher layer is seen: a call that fails.
int layerOf(const diagram::Connector& line);

QPainterPath outlineOf(const diagram::Element& element, const QRectF& box, double larger = 1);

// Returns the signs that a legend has to explain: "Service", "Pod", "UnreadyPod", the lines,
// the marks, and then the kinds whose glyphs are on the board.
std::vector<std::string> signsOn(const diagram::Board& board);
// Paints a symbol that signsOn() names, at most 26 units wide and 18 high.
void paintSign(Drawing& d, std::string_view sign, QPointF middle);

} // namespace maqueta::views
