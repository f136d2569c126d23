// A scribe writes words into an element, line by line. It never cuts a word: a name breaks only at
// a hyphen, and what still has no room makes it ask for a wider element.
#pragma once

#include "diagram/board/board.h"

#include <string_view>

namespace maqueta::diagram {

// Returns the width of a text in Inter or JetBrains Mono, from a table of their letters.
double labelWidth(std::string_view text, const Label::Style& style);

// This says how much wider an element has to be.
struct Shortfall {
    double needed = 0; // Without this much, a word sticks out.
    double wanted = 0; // With this much, no name or figure goes to a second line.
};

class Scribe {
public:
    // The lines run from `start`, which lies on the first baseline, to the x `right`.
    Scribe(Element& element, Shortfall& shortfall, Point start, double right, double lineHeight);

    Scribe& put(std::string_view text, const Label::Style& style);
    // A sentence may wrap. Its words of the form key=value stand out.
    Scribe& sentence(std::string_view text, const Label::Style& style);
    // The text ends at the right. It takes the room of `reserve` at least, so that a figure can
    // change without changing the element.
    Scribe& putRight(std::string_view text, const Label::Style& style, double reserve = 0);
    // Writes the text at the right if the line has room for it.
    bool tryRight(std::string_view text, const Label::Style& style);
    // Further lines begin behind the icon.
    Scribe& icon(std::string sign, double size = 16);
    Scribe& newLine();

    Point at() const { return at_; }
    double room() const { return right_ - at_.x; }
    // Returns how far the present line lies below the first.
    double grown() const { return at_.y - first_; }

private:
    void flow(std::string_view text, const Label::Style& style);
    void write(std::string_view text, const Label::Style& style);

    Element& element_;
    Shortfall& shortfall_;
    Point at_;
    double left_, right_, first_, lineHeight_;
};

} // namespace maqueta::diagram
