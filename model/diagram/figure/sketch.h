// Adds the shapes, words and arrows of a figure to a board. All places are those of the board.
#pragma once

#include "diagram/board/board.h"
#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// At the scale of a page, 13 units are 8.2 pt.
inline constexpr Label::Style figureName{15, 600};
inline constexpr Label::Style figureBold{13, 600};
inline constexpr Label::Style figurePlain{13};
inline constexpr Label::Style figureSoft{13, 400, true};
inline constexpr Label::Style figureCode{13, 400, true, true};

constexpr Label::Style tinted(Label::Style style, Tint tint) {
    style.tint = tint;
    return style;
}

// Cuts the middle out of a text that is wider than that.
std::string shortened(std::string text, const Label::Style& style, double width);

class Sketch {
public:
    Sketch(Board& board, const LayoutOptions& options);

    Element& operator[](std::size_t element) { return board_.elements[element]; }
    std::string say(const base::Sentence& sentence) const {
        return localText(sentence, options_.local);
    }

    std::size_t box(Element::Form form, const Box& box, std::string name,
                    Element::Mark mark = Element::Mark::None);
    // The middle of its small letters is at the height of `at`.
    void write(std::size_t element, Point at, std::string text, const Label::Style& style,
               Label::Align align = Label::Align::Left);
    // Writes the element's name in its middle.
    void name(std::size_t element, const Label::Style& style);
    void icon(std::size_t element, Point at, std::string sign, Tint tint = Tint::None);
    // Words without a shape.
    std::size_t remark(Point at, std::string text, const Label::Style& style,
                       Label::Align align = Label::Align::Left);
    std::size_t pod(Point at, double radius, const std::string& ns, const std::string& workload,
                    bool hollow);
    // Corners that are none are left out.
    Connector& arrow(std::size_t from, std::size_t to, const std::vector<Point>& points,
                     Tint tint = Tint::None);
    // Adds a sign to the legend, once.
    void explain(std::string key, const char* pattern, base::SentenceFields fields = {});

private:
    Board& board_;
    const LayoutOptions& options_;
};

} // namespace maqueta::diagram
