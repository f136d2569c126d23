// Places labels beside the lines of a board, clear of boxes, lines and other labels. A label that
// finds no free place is left out.
#pragma once

#include "diagram/application/board.h"

namespace maqueta::diagram {

class LineWords {
public:
    // No label widens the board beyond `pageWidth`.
    LineWords(Board& board, double pageWidth);

    // Makes the first text that fits beside the arrowhead the connector's label. Here and below,
    // `line` is an index into Board::connectors, and false means that nothing fits.
    bool atHead(std::size_t line, const std::vector<std::string>& texts);
    // Writes the first text that fits, as near to the line's start as possible. With `alone`, only
    // where no other line shares the segment.
    bool atTail(std::size_t line, const std::vector<std::string>& texts, bool alone);
    // Makes the word the connector's label, above its root or else before its arrowhead.
    bool atEitherEnd(Connector& line, const std::string& word) const;
    // Writes the text beside any segment that no other line shares.
    bool along(std::size_t line, const std::string& text);
    // Writes both texts, in one row or two, beside the vertical segment of this `length` that leads
    // to the line's last horizontal segment.
    bool atStem(std::size_t line, double length, const std::string& start, const std::string& end);

private:
    // Returns the top left corner of the first free place beside a segment, from `first` to `last`
    // away from its start. No line may run within `apart` of the label's far side. If `alone` names
    // a connector, no other connector may share the segment there.
    std::optional<Point> placeBeside(Point from, Point to, Point size, double first, double last,
                                     double apart, std::optional<std::size_t> alone = {}) const;
    bool isCrossed(const Box& place) const;
    bool isFree(const Box& place) const;
    void addRemark(const Box& place, const std::string& text, const Label::Style& style);

    Board& board_;
    double pageWidth_;
    std::vector<Box> taken_;
};

} // namespace maqueta::diagram
