// Paints the elements and lines of a board, on screen and on paper. They decide nothing: every
// place and word comes from the board.
#pragma once

#include "diagram/board/board.h"
#include "views/style/drawing.h"

#include <string>
#include <vector>

namespace maqueta::views {

// Both take a drawing whose words keep their size, and whose unit is that of the board's labels.
// The element's top left corner is the origin, and so is the first point of the line.
void paintElement(Drawing& d, const diagram::Board& board, const diagram::Element& element,
                  bool hovered);
void paintConnector(Drawing& d, const diagram::Board& board, const diagram::Connector& connector,
                    bool marked);

// For a board that no scene shows. It must not be enlarged.
void paintBoard(Drawing& d, const diagram::Board& board);

QPainterPath outlineOf(const diagram::Element& element, const QRectF& box, double larger = 1);

// Returns the signs that a legend has to explain: "Service", "Pod", "UnreadyPod", the lines,
// the marks, and then the kinds whose glyphs are on the board.
std::vector<std::string> signsOn(const diagram::Board& board);
// Paints one of them, at most 26 units wide and 18 high.
void paintSign(Drawing& d, std::string_view sign, QPointF middle);

} // namespace maqueta::views
