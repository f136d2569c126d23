// The words of one lane. Lines and areas are labelled where they are, so there is no legend.
#include "views/canvas/placer.h"
#include "views/charts/chart_painter.h"

#include <algorithm>

namespace maqueta::views {
namespace {

// The scale has room for four digits.
QString scaleNumber(double value) {
    if (value >= 1e6) return chartNumber(value / 1e6) + 'M';
    if (value >= 1e4) return chartNumber(value / 1e3) + 'k';
    return chartNumber(value);
}

class LaneLabels {
public:
    LaneLabels(Drawing& d, const ChartLane& lane, const LaneScale& scale)
        : d_(d), lane_(lane), scale_(scale) {}

    void writeTitle(const ChartLayout& layout) {
        Words title = chartWords(d_(Tone::Ink), semiBold);
        Words subtitle = chartWords(d_(Tone::InkSoft), regular);
        if (layout.narrow) {
            const double y = scale_.box.top() - chartRowHeight - 1;
            title.widest = layout.size.width() - 2 * chartMargin;
            const double used = d_.label({chartMargin, y}, lane_.title, title) + gap;
            if (d_.fits(lane_.subtitle, subtitle, title.widest - used))
                d_.label({chartMargin + used, y}, lane_.subtitle, subtitle);
            return;
        }

        constexpr double forScale = 46;
        title.px = 17;
        title.widest = scale_.box.left() - chartMargin - forScale;
        subtitle.widest = title.widest + forScale / 2;
        d_.label({chartMargin, scale_.box.center().y() - 10}, lane_.title, title);
        d_.label({chartMargin, scale_.box.center().y() + 10}, lane_.subtitle, subtitle);
    }

    void writeScale() {
        const Words words = chartWords(d_(Tone::InkFaint), regular, Qt::AlignRight);
        d_.label(scale_.box.topLeft() + QPointF(-gap, 2), scaleNumber(scale_.highest), words);
        d_.label(scale_.box.bottomLeft() + QPointF(-gap, -4), chartNumber(0), words);
    }

    // Each with its last value, at the height where its line ends.
    void writeNames(double right) {
        std::vector<const ChartLine*> lines;
        for (const ChartLine& line : lane_.lines)
            if (line.drawn && !line.curve.empty()) lines.push_back(&line);
        const auto endOf = [&](const ChartLine* line) {
            return scale_.y(line->curve.back().value);
        };
        std::ranges::stable_sort(lines, {}, endOf);

        std::vector<double> heights(lines.size());
        std::ranges::transform(lines, heights.begin(), endOf);
        spreadApart(heights, chartRowHeight, scale_.box.bottom());

        const double x = scale_.box.right() + gap;
        for (std::size_t i = 0; i < lines.size(); ++i) {
            Words words = chartWords(inkOf(*lines[i]), semiBold);
            words.widest = right - x;
            d_.label({x, heights[i]}, number(lines[i]->curve.back().value) + ' ' + lines[i]->name,
                     words);
        }

        if (lines.empty())
            writeIfFree(scale_.box.center(), ChartText::tr("nothing measured"), d_(Tone::InkFaint));
    }

    // Inside the area if it fits, and else beside it.
    void writeFigure(const ChartArea& area) {
        const QRectF box = meanBoxOf(area);
        const QColor inside = d_(area.tone == Tone::Failed ? Tone::Panel : Tone::Ink);
        const bool fits = widthOf(area.figure) <= box.width() && box.height() >= chartTextSize;
        if (fits && writeIfFree(box.center(), area.figure, inside)) return;

        const QString after = QStringLiteral("← ") + area.figure;
        const QString before = area.figure + QStringLiteral(" →");
        const double half = widthOf(after) / 2 + 2;
        const QColor ink = inkOf(area.tone);
        for (const double y : {box.center().y(), box.bottom() - offLine, box.bottom() + offLine,
                               box.top() - offLine}) {
            if (writeIfFree({box.right() + half, y}, after, ink)) return;
            if (writeIfFree({box.left() - half, y}, before, ink)) return;
        }
        writeIfFree({box.center().x(), scale_.box.bottom() - offLine}, area.figure, ink);
    }

    void writeStep(const ChartMark& mark, std::size_t step) {
        const QString text = QStringLiteral("← %1. ").arg(step) + mark.title;
        const double x = scale_.x(mark.at) + 2 * gap + widthOf(text) / 2;
        for (const double y : {scale_.box.center().y(), scale_.box.bottom() - offLine})
            if (writeIfFree({x, y}, text, d_(Tone::Ink))) return;
    }

    // The levels of the first line. A restless line has too many, and the last is beside its name.
    void writeLevels() {
        constexpr std::size_t mostLevels = 6;
        const ChartLine& line = lane_.lines.front();
        if (line.curve.size() > mostLevels) return;

        for (std::size_t i = 0; i + 1 < line.curve.size(); ++i) {
            const ChartSegment& level = line.curve[i];
            const QString text = number(level.value);
            const bool fits = widthOf(text) <= scale_.x(level.to) - scale_.x(level.from);
            const bool repeats = i > 0 && text == number(line.curve[i - 1].value);
            const bool isFigure = std::ranges::count(lane_.areas, text, &ChartArea::figure) > 0;
            if (!fits || repeats || isFigure) continue;

            const double x = scale_.x((level.from + level.to) / 2);
            if (!writeIfFree({x, scale_.y(level.value) + offLine}, text, inkOf(line)))
                writeIfFree({x, scale_.y(level.value) - offLine}, text, inkOf(line));
        }
    }

private:
    static constexpr double gap = 8;
    static constexpr double offLine = 11; // From a line to the middle of its label.

    QString number(double value) const { return chartNumber(value) + lane_.unit; }
    double widthOf(const QString& text) const {
        return d_.width(text, chartWords({}, semiBold)) + gap;
    }

    // Amber and light blue are too pale for words on white.
    QColor inkOf(Tone tone) const {
        const bool isPale = tone == Tone::Pending || tone == Tone::Leader;
        return isPale && d_.look().theme == Theme::Light ? d_(tone).darker(145) : d_(tone);
    }
    QColor inkOf(const ChartLine& line) const {
        return line.hue ? colourOfLine(line, d_.look().theme) : inkOf(line.tone);
    }

    QRectF meanBoxOf(const ChartArea& area) const {
        const double from = area.upper.front().from;
        const double to = area.upper.back().to;
        const auto meanY = [&](const ChartCurve& curve) {
            double sum = 0;
            for (const ChartSegment& each : curve) sum += each.value * (each.to - each.from);
            return scale_.y(sum / (to - from));
        };
        return {QPointF(scale_.x(from), meanY(area.upper)),
                QPointF(scale_.x(to), meanY(area.lower))};
    }

    bool isCrossed(const QRectF& box) const {
        const auto crosses = [&](const ChartSegment& segment) {
            const QPointF start(scale_.x(segment.from), scale_.y(segment.value));
            return box.intersects({start, QPointF(scale_.x(segment.to), start.y() + 0.1)});
        };
        return std::ranges::any_of(lane_.lines, [&](const ChartLine& line) {
            return line.drawn && std::ranges::any_of(line.curve, crosses);
        });
    }

    bool writeIfFree(QPointF middle, const QString& text, const QColor& ink) {
        QRectF box(0, 0, widthOf(text), chartTextSize - 1);
        box.moveCenter(middle);
        if (!labels_.isFree(box) || !scale_.box.contains(box) || isCrossed(box)) return false;

        d_.label(middle, text, chartWords(ink, semiBold, Qt::AlignHCenter));
        labels_.take(box.adjusted(0, -2, 0, 2));
        return true;
    }

    Drawing& d_;
    const ChartLane& lane_;
    const LaneScale& scale_;
    Placer labels_;
};

} // namespace

Words chartWords(const QColor& ink, int weight, Qt::AlignmentFlag align) {
    return {.px = chartTextSize, .weight = weight, .ink = ink, .align = align};
}

void labelLane(Drawing& d, const ChartData& chart, const ChartLayout& layout, std::size_t index) {
    const ChartLane& lane = chart.lanes[index];
    LaneLabels labels(d, lane, layout.lanes[index]);
    labels.writeTitle(layout);
    labels.writeScale();
    labels.writeNames(layout.size.width() - 2);

    for (const ChartArea& area : lane.areas)
        if (!area.figure.isEmpty()) labels.writeFigure(area);
    for (std::size_t i = 0; index == 0 && i < chart.marks.size(); ++i)
        if (chart.marks[i].decisive) labels.writeStep(chart.marks[i], i + 1);
    labels.writeLevels();
}

} // namespace maqueta::views
