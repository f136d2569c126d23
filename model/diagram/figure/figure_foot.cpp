// Lays out the foot of a figure, which lies below its layers: one frame for shared parts, such as
// monitoring, and one for parts without a known call.
#include "diagram/application/text_layout.h"
#include "diagram/figure/part_blocks.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

constexpr double withinFootFrame = 11, betweenFootBoxes = 13;
constexpr double belowLayers = 18, belowFrame = 9, forTitle = 29;

// Returns what the layers cover, measured from `origin`.
std::vector<Box> takenBy(const ArrangedParts& layers, Point origin) {
    std::vector<Box> taken = layers.boxes;
    for (const layered::Frame& frame : layers.frames) taken.push_back(frame.box);
    for (const layered::Route& route : layers.routes)
        for (std::size_t i = 1; i < route.road.points.size(); ++i)
            taken.push_back(grown(boxBetween(route.road.points[i - 1], route.road.points[i]), 1));
    for (Box& box : taken) box = box.movedBy(origin * -1);
    return taken;
}

class FootMaker : PartBlocks {
public:
    explicit FootMaker(const PartBlocks& blocks) : PartBlocks(blocks), width_(page_.x) {
        out_.routes.resize(figure_.calls.size());
        out_.boxes.resize(figure_.parts.size());
    }

    ArrangedParts run(const ArrangedParts& layers) {
        const Point corner{layers.bounds.centre().x - width_ / 2, layers.bounds.bottom()};
        Parts lone, shared;
        for (const std::size_t p : cluster::indicesBy(
                 figure_.parts.size(), [&](std::size_t i) { return figure_.parts[i].name; }))
            if (const FigurePart& part = figure_.parts[p]; part.atFoot)
                (part.group == noCallGroup ? lone : shared).push_back(p);
        if (!lone.empty() && tuck(lone, takenBy(layers, corner))) lone.clear();
        addFrame(figure_.sharedTitle, shared);
        addFrame(noCallGroup, lone);
        if (!figure_.omitted.empty()) {
            // No word of a slide may be smaller.
            constexpr Label::Style style{figureName.px, 400, true};
            out_.words.push_back(
                {{0, y_ + 17}, shortened(omissionsText(figure_, survey_), style, width_), style});
            y_ += 26;
        }
        out_.bounds = {0, 0, width_, std::max(y_, out_.frames.empty() ? 0.0 : 1.0)};
        moveBy(out_, corner);
        return std::move(out_);
    }

private:
    using Parts = std::vector<std::size_t>;

    Point sizeOf(std::size_t part) const { return PartBlocks::sizeOf(part) + Point{10, 0}; }

    void addFrame(const std::string& key, const Parts& parts) {
        if (parts.empty()) return;
        const double top = y_ + (y_ > 0 ? belowFrame : belowLayers);
        y_ = top + forTitle;
        callsFrom(parts).empty() ? putRows(parts) : putLayers(parts);
        y_ += withinFootFrame;
        out_.frames.push_back({key, {0, top, width_, y_ - top}});
    }

    // Returns false where no corner is free enough. A band across the page is the calmer form, so
    // a corner must save much of its height.
    bool tuck(const Parts& parts, const std::vector<Box>& taken) {
        constexpr double apart = 28;
        const auto framed = [&](double width) {
            FootMaker maker = *this;
            maker.width_ = width;
            maker.addFrame(noCallGroup, parts);
            maker.out_.bounds = {0, 0, width, maker.y_};
            return std::move(maker.out_);
        };
        double narrowest = labelWidth(figure_.frames.at(noCallGroup), figureSoft);
        for (const std::size_t p : parts) narrowest = std::max(narrowest, sizeOf(p).x);
        std::optional<ArrangedParts> best;
        std::pair least{0.6 * framed(width_).bounds.h, 0.0};
        for (const Box& beside : taken)
            for (const auto& [left, right] :
                 {std::pair{beside.right() + apart, width_}, std::pair{0.0, beside.x - apart}}) {
                if (right - left < narrowest + 2 * withinFootFrame) continue;
                ArrangedParts one = framed(right - left);
                double top = -one.bounds.h;
                for (const Box& box : taken)
                    if (box.right() > left - apart + 1 && box.x < right + apart - 1)
                        top = std::max(top, box.bottom() + 6);
                const std::pair cost{top + one.bounds.h, left - right};
                if (cost >= least) continue;
                least = cost;
                moveBy(one, {left, top});
                best = std::move(one);
            }
        if (!best) return false;
        out_ = *std::move(best);
        y_ = least.first;
        return true;
    }

    void putLayers(const Parts& parts) {
        layered::Input input = inputOf(parts);
        for (layered::Block& block : input.blocks) block.width += 10;
        input.pageWidth -= 2 * withinFootFrame;
        input.stems = input.alignsTops = true;
        ArrangedParts one = placed(input);
        input.stretch.x = std::clamp(0.8 * input.pageWidth / one.bounds.w, 1.0, 1.7);
        if (ArrangedParts wider = placed(input); wider.bounds.w <= input.pageWidth)
            one = std::move(wider);
        y_ = put(one, parts, {(width_ - one.bounds.w) / 2, y_}, out_).bottom();
    }

    void putRows(const Parts& parts) {
        std::vector<double> widths;
        for (const std::size_t p : parts) widths.push_back(sizeOf(p).x);
        const double room = width_ - 2 * withinFootFrame;
        double usual = usualWidthOf(widths);
        const auto fitInOneRow = [&](double least) {
            double all = -betweenFootBoxes;
            for (const double own : widths) all += std::max(own, least) + betweenFootBoxes;
            return all <= room;
        };
        while (fitInOneRow(0) && !fitInOneRow(usual)) usual -= 1;
        // The rows are of about one length.
        const double inRow =
            std::max(1.0, std::floor((room + betweenFootBoxes) / (usual + betweenFootBoxes)));
        const double most =
            fitInOneRow(usual)
                ? double(parts.size())
                : std::ceil(double(parts.size()) / std::ceil(double(parts.size()) / inRow));
        for (auto first = parts.begin(); first != parts.end();) {
            auto end = first;
            Point row{-betweenFootBoxes, 0};
            for (; end != parts.end() && double(end - first) < most; ++end) {
                const Point size{std::max(usual, sizeOf(*end).x), sizeOf(*end).y};
                if (end != first && row.x + betweenFootBoxes + size.x > room) break;
                out_.boxes[*end] = {row.x + betweenFootBoxes, 0, size.x, 0};
                row = {out_.boxes[*end].right(), std::max(row.y, size.y)};
            }
            if (first != parts.begin()) y_ += betweenFootBoxes;
            for (; first != end; ++first) {
                Box& box = out_.boxes[*first];
                box = {box.x + withinFootFrame + (room - row.x) / 2, y_, box.w, row.y};
            }
            y_ += row.y;
        }
    }

    double width_;
    double y_ = 0; // All that has its place ends here.
    ArrangedParts out_;
};

} // namespace

ArrangedParts footOf(const PartBlocks& blocks, const ArrangedParts& layers) {
    return FootMaker(blocks).run(layers);
}

} // namespace maqueta::diagram
