#include "diagram/shapes/shape_sketch.h"

#include "diagram/text/wrap.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr double paragraphPitch = 1.2, paragraphMargin = 0.15; // In font sizes.

Typeface faceOf(const DrawnText::Style& style) {
    return style.bold ? Typeface::Bold : Typeface::Regular;
}

// Fonts come in whole units, so a text may be drawn a little larger than it is measured.
double marginOf(const DrawnText::Style& style, double words) {
    return 0.2 * words * style.size;
}

} // namespace

double ShapeSketch::widthOf(std::string_view text, const DrawnText::Style& style) const {
    return labelWidth(text, words_ * style.size, faceOf(style)) + marginOf(style, words_);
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
    return wrapText(text, {.width = width - marginOf(style, words_),
                           .px = words_ * style.size,
                           .face = faceOf(style),
                           .mostLines = most});
}

void ShapeSketch::addParagraph(DrawnShape shape, const std::string& text,
                               const DrawnText::Style& style) {
    const double pitch = paragraphPitch * words_ * style.size;
    const Box room = inset(shape.box, paragraphMargin * words_, 0);
    const std::vector<std::string> lines = wrap(text, style, room.w, std::size_t(room.h / pitch));

    double y = room.centre().y - pitch * static_cast<double>(lines.size()) / 2;
    for (const std::string& line : lines) {
        shape.texts.push_back({line, {room.x, y, room.w, pitch}, style, true});
        y += pitch;
    }
    add(std::move(shape));
}

bool ShapeSketch::holdsParagraph(const Box& box, const std::string& text,
                                 const DrawnText::Style& style) const {
    const Box room = inset(box, paragraphMargin * words_, 0);
    const auto most = std::size_t(room.h / (paragraphPitch * words_ * style.size));
    return std::ranges::all_of(wrap(text, style, room.w, most), [&](const std::string& line) {
        return widthOf(line, style) <= room.w + marginOf(style, words_);
    });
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
    if (text.empty()) return;
    if (!fits(text, style) && free_.w < shortest * sketch_.words())
        return sketch_.drop(shape_, text);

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
