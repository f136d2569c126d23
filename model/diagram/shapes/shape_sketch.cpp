#include "diagram/shapes/shape_sketch.h"

#include "base/strings.h"
#include "diagram/layout/word_width.h"

#include <algorithm>

namespace maqueta::diagram {

double ShapeSketch::widthOf(std::string_view text, const DrawnText::Style& style) const {
    constexpr double widerDigit = 0.03, rounding = 0.2;
    const auto digits = static_cast<double>(std::ranges::count_if(text, base::isDigit));
    // wordWidth() counts bytes, so it takes "×" for two letters.
    constexpr double surplusOfByte = 0.38;
    const auto continues = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U; };
    const double surplus =
        surplusOfByte * static_cast<double>(std::ranges::count_if(text, continues));

    return words_ * style.size *
           (wordWidth(text, 1, style.bold ? 1.08 : 1.03) + widerDigit * digits + rounding -
            surplus);
}

std::size_t ShapeSketch::add(DrawnShape shape) {
    out_.shapes.push_back(std::move(shape));
    return out_.shapes.size() - 1;
}

std::size_t ShapeSketch::addLabel(DrawnShape shape, std::string text,
                                  const DrawnText::Style& style) {
    shape.texts.push_back({std::move(text), shape.box, style, true});
    return add(std::move(shape));
}

std::vector<std::string> ShapeSketch::wrap(std::string_view text, const DrawnText::Style& style,
                                           double width, std::size_t most) const {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const auto [word, rest] = base::cut(text, ' ');
        const std::string longer = lines.empty() ? "" : lines.back() + ' ' + std::string(word);
        const bool continues =
            !lines.empty() && (lines.size() >= most || widthOf(longer, style) <= width);
        if (continues)
            lines.back() = longer;
        else
            lines.emplace_back(word);
        text = rest;
    }
    return lines;
}

void ShapeSketch::addParagraph(DrawnShape shape, const std::string& text,
                               const DrawnText::Style& style) {
    const double pitch = 1.2 * words_ * style.size;
    const Box room = inset(shape.box, 0.15 * words_, 0);
    const std::vector<std::string> lines = wrap(text, style, room.w, std::size_t(room.h / pitch));

    double y = room.centre().y - pitch * static_cast<double>(lines.size()) / 2;
    for (const std::string& line : lines) {
        shape.texts.push_back({line, {room.x, y, room.w, pitch}, style, true});
        y += pitch;
    }
    add(std::move(shape));
}

void ShapeSketch::addHexagon(DrawnShape::Form form, Point at, double radius, DrawnShape::Look look,
                             ShapeHue hue) {
    add(DrawnShape{
        .form = form, .box = squareAround(at, radius), .look = look, .hue = std::move(hue)});
}

void ShapeSketch::addEnd(DrawnShape::Form form, Point at) {
    add(DrawnShape{.form = form,
                   .box = squareAround(at, 0.8 * words_),
                   .look = DrawnShape::Look::Failed,
                   .aboveLines = true});
}

Box TextRow::take(double width) {
    const Box taken{free_.x, free_.y, std::clamp(width, 0.0, free_.w), free_.h};
    free_.x += taken.w;
    free_.w -= taken.w;
    return taken;
}

Box TextRow::takeRight(double width) {
    const double taken = std::clamp(width, 0.0, free_.w);
    free_.w -= taken;
    return {free_.right(), free_.y, taken, free_.h};
}

bool TextRow::putRight(const std::string& text, const DrawnText::Style& style, double spared) {
    const double width = sketch_.widthOf(text, style);
    if (text.empty() || width + spared > free_.w) return false;

    sketch_[shape_].texts.push_back({text, takeRight(width), style, true});
    takeRight(0.2 * sketch_.words());
    return true;
}

void TextRow::put(const std::string& text, DrawnText::Style style) {
    constexpr double shortest = 3, apart = 0.45;
    if (text.empty() || (!fits(text, style) && free_.w < shortest * sketch_.words())) return;

    if (!fits(text, style))
        style.size = std::max(1.0, style.size * free_.w / sketch_.widthOf(text, style));
    sketch_[shape_].texts.push_back({text, take(sketch_.widthOf(text, style)), style});
    take(apart * sketch_.words());
}

bool TextRow::putWhole(const std::string& text, const DrawnText::Style& style) {
    if (!fits(text, style)) return false;
    put(text, style);
    return true;
}

Box lineOf(const Box& box, std::size_t nth, std::size_t lines) {
    const double height = box.h / static_cast<double>(lines);
    return {box.x, box.y + height * static_cast<double>(nth), box.w, height};
}

Box inset(const Box& box, double sides, double ends) {
    return {box.x + sides, box.y + ends, std::max(0.0, box.w - 2 * sides), box.h - 2 * ends};
}

} // namespace maqueta::diagram
