// Adds the shapes, texts and arrows of a figure to a board, and grows the board's bounds. All
// positions are in board coordinates, and elements are indices into Board::elements.
#pragma once

#include "diagram/application/board.h"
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

// Replaces the middle of a text with "…" if the text is wider than `width`.
std::string shortened(std::string text, const Label::Style& style, double width);

class Sketch {
public:
    Sketch(Board& board, const LayoutOptions& options);

    Element& operator[](std::size_t element) { return board_.elements[element]; }
    const LocalPattern& local() const { return options_.local; }
    std::string say(const base::Sentence& sentence) const {
        return localText(sentence, options_.local);
    }

    std::size_t box(Element::Form form, const Box& box, std::string name,
                    Element::Mark mark = Element::Mark::None);
    // Adds a label to the element, centred vertically on `at`.
    void write(std::size_t element, Point at, std::string text, const Label::Style& style,
               Label::Align align = Label::Align::Left);
    // Writes the element's name in its middle.
    void name(std::size_t element, const Label::Style& style);
    void icon(std::size_t element, Point at, std::string sign, Tint tint = Tint::None);
    // Adds a text without a box around it.
    std::size_t remark(Point at, std::string text, const Label::Style& style,
                       Label::Align align = Label::Align::Left);
    std::size_t pod(Point at, double radius, const std::string& ns, const std::string& workload,
                    bool hollow);
    // Adds an arrow through `points`, leaving out those at which it does not turn.
    Connector& arrow(std::size_t from, std::size_t to, const std::vector<Point>& points,
                     Tint tint = Tint::None);
    // Adds all that another figure draws.
    void add(const Board& figure, Point shift);
    // Adds an entry to the legend, unless it has one with this key.
    void explain(std::string key, const char* pattern, base::SentenceFields fields = {});

private:
    Board& board_;
    const LayoutOptions& options_;
};

} // namespace maqueta::diagram
