#include "diagram/application/text_layout.h"

#include "diagram/text/wrap.h"

#include <array>

namespace maqueta::diagram {
namespace {

constexpr double betweenLabels = 5;

Typeface faceOf(const Label::Style& style) {
    if (style.mono) return Typeface::Mono;
    return style.weight > 400 ? Typeface::Bold : Typeface::Regular;
}

} // namespace

double labelWidth(std::string_view text, const Label::Style& style) {
    return labelWidth(text, style.px, faceOf(style));
}

std::string capacityText(std::int64_t bytes) {
    constexpr std::array units{" B", " KiB", " MiB", " GiB", " TiB", " PiB", " EiB"};
    if (bytes <= 0) return {};
    // "512M" was written in powers of ten.
    if (constexpr std::int64_t mega = 1'000'000, giga = 1000 * mega;
        bytes % mega == 0 && bytes % (1 << 20) != 0)
        return bytes % giga == 0 ? std::to_string(bytes / giga) + " GB"
                                 : std::to_string(bytes / mega) + " MB";
    std::size_t unit = 0;
    std::int64_t size = 1;
    for (; bytes / size >= 1024; ++unit) size *= 1024;
    const std::int64_t tenths = bytes % size / std::max<std::int64_t>(1, size / 10) % 10;
    return std::to_string(bytes / size) + (tenths > 0 ? '.' + std::to_string(tenths) : "") +
           units[unit];
}

TextLayout::TextLayout(Element& element, Shortfall& shortfall, Point start, double right,
                       double lineHeight)
    : element_(element)
    , shortfall_(shortfall)
    , at_(start)
    , left_(start.x)
    , right_(right)
    , first_(start.y)
    , lineHeight_(lineHeight) {}

void TextLayout::flow(std::string_view text, const Label::Style& style) {
    while (!text.empty()) {
        std::string_view rest = text;
        const std::string_view line =
            takeLine(rest, {.width = room(),
                            .px = style.px,
                            .face = faceOf(style),
                            .breaks = style.mono ? Breaks::InCode : Breaks::AtHyphens});
        const double width = labelWidth(line, style);
        if (width <= room() || at_.x <= left_) {
            shortfall_.needed = std::max(shortfall_.needed, width - room());
            element_.labels.push_back({at_, std::string(line), style});
            at_.x += width + betweenLabels;
            text = rest;
        }
        if (!text.empty()) newLine();
    }
}

TextLayout& TextLayout::put(std::string_view text, const Label::Style& style) {
    if (text.empty()) return *this;
    const double width = labelWidth(text, style);
    shortfall_.wanted = std::max(shortfall_.wanted, width - room());
    if (width > room() && at_.x > left_) newLine();
    flow(text, style);
    return *this;
}

TextLayout& TextLayout::sentence(std::string_view text, const Label::Style& style) {
    for (std::size_t equals = text.find('='); equals != std::string_view::npos;
         equals = text.find('=')) {
        const std::size_t space = text.rfind(' ', equals);
        const std::size_t begin = space == std::string_view::npos ? 0 : space + 1;
        const std::size_t end = std::min(text.find(' ', equals), text.size());
        flow(text.substr(0, begin), style);
        const std::string_view pair = text.substr(begin, end - begin);
        const Label::Style code{.px = style.px, .weight = 600, .mono = true};
        if (labelWidth(pair, code) > room() && at_.x > left_) newLine();
        flow(pair, code);
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    flow(text, style);
    return *this;
}

TextLayout& TextLayout::putRight(std::string_view text, const Label::Style& style, double reserve) {
    const double width = std::max(reserve, labelWidth(text, style));
    if (width == 0) return *this;
    if (reserve == 0 && width > right_ - left_) return put(text, style);
    shortfall_.wanted = std::max(shortfall_.wanted, width + betweenLabels - room());
    if (width > room() && at_.x > left_) newLine();
    shortfall_.needed = std::max(shortfall_.needed, width - room());
    if (!text.empty())
        element_.labels.push_back({{right_, at_.y}, std::string(text), style, Label::Align::Right});
    at_.x = right_;
    return *this;
}

bool TextLayout::tryRight(std::string_view text, const Label::Style& style) {
    if (labelWidth(text, style) + betweenLabels > room()) return false;
    putRight(text, style);
    return true;
}

TextLayout& TextLayout::icon(std::string sign, double size) {
    constexpr double aboveBaseline = 4.5;
    element_.icons.push_back({std::move(sign), {at_.x + size / 2, at_.y - aboveBaseline}, size});
    at_.x += size + betweenLabels;
    left_ = at_.x;
    return *this;
}

TextLayout& TextLayout::newLine() {
    at_ = {left_, at_.y + lineHeight_};
    return *this;
}

} // namespace maqueta::diagram
