// Helpers that add shapes to a ShapeList, and lay out their texts line by line.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

inline constexpr DrawnText::Style usualText{}, softText{.ink = DrawnText::Ink::Soft},
    boldText{.bold = true}, failedText{.bold = true, .ink = DrawnText::Ink::Failed};

inline constexpr DrawnText::Style warningText{.bold = true, .ink = DrawnText::Ink::Warning};

class ShapeSketch {
public:
    ShapeSketch(ShapeList& out, double words, const LocalPattern& local)
        : out_(out), words_(words), local_(local) {}

    ShapeSketch into(ShapeList& other) const { return {other, words_, local_}; }

    // The size of small text, which is the unit of all measures.
    double words() const { return words_; } // The small font size, in scene units.
    std::string say(const base::Sentence& sentence) const { return localText(sentence, local_); }
    double widthOf(std::string_view text, const DrawnText::Style& style) const;

    // Breaks at spaces into at most `most` lines. The last line takes all remaining text.
    std::vector<std::string> wrap(std::string_view text, const DrawnText::Style& style,
                                  double width, std::size_t most) const;

    DrawnShape& operator[](std::size_t shape) { return out_.shapes[shape]; }
    std::size_t add(DrawnShape shape);
    void add(DrawnLine line) { out_.lines.push_back(std::move(line)); }
    // Adds a shape with one centred text, and returns its index.
    std::size_t addLabel(DrawnShape shape, std::string text, const DrawnText::Style& style);
    // Like addLabel(), but wraps the text into as many lines as the shape can hold.
    void addParagraph(DrawnShape shape, const std::string& text, const DrawnText::Style& style);
    bool holdsParagraph(const Box& box, const std::string& text,
                        const DrawnText::Style& style) const;
    void addHexagon(DrawnShape::Form form, Point at, double radius, DrawnShape::Look look,
                    ShapeHue hue);
    void drop(std::size_t shape, const std::string& text) {
        out_.shapes[shape].dropped.push_back(text);
    }
    void leaveOut(std::size_t records) { out_.recordsLeftOut += records; }
    // Adds a symbol of failure, such as a cross, on top of the lines.
    void addEnd(DrawnShape::Form form, Point at);

private:
    ShapeList& out_;
    double words_;
    const LocalPattern& local_;
};

// One line of a shape, which is filled from the left.
class TextRow {
public:
    TextRow(ShapeSketch& sketch, std::size_t shape, const Box& line)
        : sketch_(sketch), shape_(shape), free_(line) {}

    double room() const { return free_.w; }
    bool fits(std::string_view text, const DrawnText::Style& style) const {
        return sketch_.widthOf(text, style) <= free_.w + 0.01;
    }
    Box take(double width);
    Box takeRight(double width);
    // A text that is too long is first shrunk, and then its names are shortened. Without any room
    // it is left out.
    void put(const std::string& text, DrawnText::Style style);
    // Adds the text only if it fits unchanged, and returns whether it did.
    bool putWhole(const std::string& text, const DrawnText::Style& style);
    // Adds the text at the right end, if it fits and leaves `spared` free.
    bool putRight(const std::string& text, const DrawnText::Style& style, double spared = 0);

private:
    ShapeSketch& sketch_;
    std::size_t shape_;
    Box free_;
};

// Divides the box into `lines` lines of equal height, and returns the nth.
Box lineOf(const Box& box, std::size_t nth, std::size_t lines);
Box inset(const Box& box, double sides, double ends);

} // namespace maqueta::diagram
