// Lays text out in an element, line by line. Lines break only at spaces, hyphens and, in code or a
// long name, punctuation. What still does not fit is reported as a Shortfall.
#pragma once

#include "diagram/application/board.h"
#include "diagram/text/label_width.h"

#include <string_view>

namespace maqueta::diagram {

double labelWidth(std::string_view text, const Label::Style& style);

// Returns "1.5 GiB", or nothing for 0.
std::string capacityText(std::int64_t bytes);

// How much wider an element has to be.
struct Shortfall {
    double needed = 0; // Without this much, a word sticks out.
    double wanted = 0; // With this much, no name or number goes to a second line.
};

class TextLayout {
public:
    // The lines run from `start`, which lies on the first baseline, to the x `right`.
    TextLayout(Element& element, Shortfall& shortfall, Point start, double right,
               double lineHeight);

    // Appends a text that should stay on one line. If it must wrap, Shortfall::wanted says so.
    TextLayout& put(std::string_view text, const Label::Style& style);
    // Appends a text that may wrap. Words of the form key=value are bold and monospaced.
    TextLayout& sentence(std::string_view text, const Label::Style& style);
    // Right-aligned. Takes at least the width `reserve`, so that a number can change without
    // resizing the element.
    TextLayout& putRight(std::string_view text, const Label::Style& style, double reserve = 0);
    // Writes the text at the right if the line has room for it.
    bool tryRight(std::string_view text, const Label::Style& style);
    // Appends an icon, and indents the following lines to its right.
    TextLayout& icon(std::string sign, double size = 16);
    TextLayout& newLine();

    Point at() const { return at_; }
    double room() const { return right_ - at_.x; }
    // Returns how far the present line lies below the first.
    double grown() const { return at_.y - first_; }

private:
    void flow(std::string_view text, const Label::Style& style);

    Element& element_;
    Shortfall& shortfall_;
    Point at_;
    double left_;
    double right_;
    double first_;
    double lineHeight_;
};

} // namespace maqueta::diagram
