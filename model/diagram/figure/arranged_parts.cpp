#include "diagram/figure/arranged_parts.h"

#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "diagram/figure/part_blocks.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

// A slide may enlarge its smallest text from 18 pt to twice that.
constexpr double mostEnlarged = 2;
// More take long to lay out, and hardly fit a page with wider boxes or from left to right.
constexpr std::size_t manyBlocks = 20;
constexpr std::size_t mostInBoxes = 30;    // More parts need low boxes.
constexpr std::size_t hopelessBlocks = 80; // They fit no page, so one layout has to do.
constexpr double besideWidenedBox = 19;    // Least distance to other boxes and to passing lines.

// Whether two callers have two targets in common.
bool hasSharedTargets(const layered::Input& input) {
    std::map<std::pair<std::size_t, std::size_t>, int> shared;
    for (const layered::Link& one : input.links)
        for (const layered::Link& other : input.links)
            if (one.to == other.to && one.from < other.from && ++shared[{one.from, other.from}] > 1)
                return true;
    return false;
}

double roomyWidth(double least) {
    return std::max(least + 14, 104.0);
}

bool isInWholeRows(const ArrangedParts& all) {
    return !all.rightwards && !all.wrapped;
}

bool hasSameLayers(const ArrangedParts& one, const ArrangedParts& other) {
    constexpr double nearly = 36;
    return one.rightwards
               ? one.bounds.h <= other.bounds.h + nearly
               : std::ranges::equal(one.boxes, other.boxes, [](const Box& a, const Box& b) {
                     return std::abs(a.y - b.y) < nearly;
                 });
}

bool hasWideFan(const FigureParts& figure) {
    return std::ranges::any_of(figure.calls, [&](const FigureCall& call) {
        return std::ranges::count(figure.calls, call.from, &FigureCall::from) > 5;
    });
}

std::size_t bendsOf(const ArrangedParts& all) {
    std::set<std::pair<double, double>> bends;
    for (const layered::Route& route : all.routes)
        for (std::size_t i = 1; i + 1 < route.road.points.size(); ++i)
            bends.emplace(route.road.points[i].x, route.road.points[i].y);
    return bends.size();
}

// Trying more would spend the effort on drawings that are thrown away.
bool hasRoomOnlyForNames(const FigureParts& figure, const Survey& survey) {
    const LayoutOptions& options = survey.options();
    const bool crowdsSlide =
        options.fillsPage && figure.knowsCalls && figure.parts.size() > manyBlocks;
    const bool overflows = figure.knowsCalls && !mayFit(figure, survey);
    return crowdsSlide || overflows || options.detail == application::Detail::Overview ||
           survey.effort().isStopped();
}

// Boxes in one column get either the same width, or clearly different ones.
double wantedBoxWidth(const Box& box, const std::vector<Box>& boxes, bool wideAlready) {
    double wanted = wideAlready ? box.w : roomyWidth(box.w);
    for (const Box& other : boxes) {
        const double width = wideAlready ? other.w : roomyWidth(other.w);
        const bool inColumn = std::abs(other.centre().x - box.centre().x) < 1;
        if (inColumn && width < wanted + 12) wanted = std::max(wanted, width);
    }
    return wanted;
}

// Widens the box by up to `by` on each side, as far as the lines allow. Lines that end in its sides
// get shorter.
void widenAmongRoutes(Box& box, double by, std::vector<layered::Route>& routes) {
    constexpr double shortestToSide = 80;
    std::vector<Point*> ends;
    const auto endsInSide = [&](Point& end, Point next) {
        if (end.y != next.y || !grown(box, 0.1).contains(end)) return false;
        by = std::min(by, std::abs(end.x - next.x) - shortestToSide);
        ends.push_back(&end);
        return true;
    };

    for (layered::Route& route : routes) {
        std::vector<Point>& p = route.road.points;
        if (p.size() < 2 || endsInSide(p.front(), p[1]) || endsInSide(p.back(), p[p.size() - 2]))
            continue;
        while (by > 0 && route.road.crosses({box.x - by - besideWidenedBox, box.y + 1,
                                             box.w + 2 * (by + besideWidenedBox), box.h - 2}))
            by -= 2;
    }
    if (by <= 0) return;

    for (Point* end : ends) end->x += end->x < box.centre().x ? -by : by;
    box = {box.x - by, box.y, box.w + 2 * by, box.h};
}

class PartArranger : PartBlocks {
public:
    PartArranger(const FigureParts& figure, Says says, const Survey& survey, bool tall)
        : PartBlocks(figure, says, survey, tall) {
        // Names are larger than other words, so a slide of names alone can be drawn smaller.
        const bool onlyNames =
            says == Says::Names && figure.frames.empty() && figure.knowsCalls &&
            std::ranges::all_of(figure.parts, [](const FigurePart& part) {
                return !part.hasCounts && !part.broken && part.role != FigurePart::Role::Group;
            });
        if (fills() && onlyNames) page_ = page_ * (figureName.px / figureSoft.px);
        if (page_.y > 0) page_.y = std::max(page_.y / 3, page_.y - footOf(*this).bounds.h);
    }

    ArrangedParts run() const {
        ArrangedParts out = figure_.knowsCalls ? inLayers() : arrangeInBands(*this);
        if (fills()) spread(out);
        out.says = says_;
        out.entryPorts = hasEntryPorts();
        out.fits = fits(out.bounds);
        addFoot(out);
        return out;
    }

private:
    bool fits(const Box& bounds) const { return enlargement(bounds) >= 0.999; }
    double enlargement(const Box& bounds) const {
        return std::min(
            {page_.x / bounds.w, page_.y > 0 ? page_.y / bounds.h : mostEnlarged, mostEnlarged});
    }

    // Tries both directions, and sets the better one in `input`.
    ArrangedParts best(layered::Input& input) const {
        constexpr double costOfCrossing = 0.08, costOfWrapping = 0.8;
        // Only layers from the top down join such callers in a stem.
        const double costOfRightwards = input.stems && hasSharedTargets(input) ? 1 : 0.25;
        ArrangedParts found;
        std::pair<bool, double> least;
        layered::Input tried = input;
        for (const bool rightwards : {false, true}) {
            const bool isSettled =
                input.blocks.size() > hopelessBlocks ||
                (!fills() && fits(found.bounds) && input.blocks.size() > manyBlocks);
            if (rightwards && (isSettled || survey_.effort().isStopped())) break;
            tried.rightwards = rightwards;
            ArrangedParts one = placed(tried);
            // On a slide the larger text wins. A page has one size of text, and should be short.
            double cost = fills() ? 1 / enlargement(one.bounds)
                                  : one.bounds.h * (1 + (rightwards ? costOfRightwards : 0));
            if (fits(one.bounds))
                cost *= 1 + costOfCrossing * double(layered::crossingsOf(one.routes)) +
                        (one.wrapped ? costOfWrapping : 0);
            else if (!fills())
                cost *= std::pow(std::max(1.0, one.bounds.w / page_.x), 8);
            if (rightwards && std::pair(!fits(one.bounds), cost) >= least) continue;
            least = {!fits(one.bounds), cost};
            found = std::move(one);
            input.rightwards = rightwards;
        }
        return found;
    }

    // Widens the gaps until the drawing has the shape of the slide.
    ArrangedParts stretched(layered::Input input, ArrangedParts now) const {
        constexpr double mostStretch = 4;
        const Point wanted = page_ * (1 / enlargement(now.bounds));
        for (const auto axis : {&Point::x, &Point::y}) {
            double least = 1, most = mostStretch;
            for (int round = 0; round < 6; ++round) {
                const double size = axis == &Point::x ? now.bounds.w : now.bounds.h;
                if (size > 0.95 * (wanted.*axis) || survey_.effort().isSpent()) break;
                input.stretch.*axis = std::sqrt(least * most);
                ArrangedParts one = placed(input);
                const bool isTooLarge =
                    one.bounds.w > wanted.x + 0.01 || one.bounds.h > wanted.y + 0.01;
                const bool isHurried =
                    survey_.effort().isShareSpent() &&
                    layered::crossingsOf(one.routes) > layered::crossingsOf(now.routes);
                if (isTooLarge || isHurried) {
                    most = input.stretch.*axis;
                } else {
                    least = input.stretch.*axis;
                    now = std::move(one);
                }
            }
            input.stretch.*axis = least;
        }
        return now;
    }

    // Scales boxes and lines up, to fill the part of a slide that wider gaps could not.
    void spread(ArrangedParts& all) const {
        constexpr double mostSpread = 1.9, share = 0.97;
        const Point wanted = page_ * (share / enlargement(all.bounds));
        const Point by{std::clamp(wanted.x / all.bounds.w, 1.0, mostSpread),
                       std::clamp(wanted.y / all.bounds.h, 1.0, mostSpread)};
        const auto grow = [&](Box& box) {
            box = {box.x * by.x, box.y * by.y, box.w * by.x, box.h * by.y};
        };
        for (Box& box : all.boxes) grow(box);
        for (layered::Frame& frame : all.frames) {
            grow(frame.box);
            frame.titleX *= by.x;
        }
        for (layered::Route& route : all.routes)
            for (auto* points : {&route.road.points, &route.gaps})
                for (Point& point : *points) point = {point.x * by.x, point.y * by.y};
        grow(all.bounds);
    }

    // Lines and their words are easier to follow with more room, where the page has it.
    ArrangedParts withAir(layered::Input input, ArrangedParts tight) const {
        const Point most = input.rightwards ? Point{1.5, 1.15} : Point{1.8, 1.45};
        if (!fits(tight.bounds)) return tight;
        const auto isAsGood = [&](const ArrangedParts& one) {
            return fits(one.bounds) &&
                   layered::crossingsOf(one.routes) <= layered::crossingsOf(tight.routes);
        };

        if (layered::Input wide = input;
            input.blocks.size() <= manyBlocks && tight.bounds.w < 0.95 * page_.x) {
            for (layered::Block& block : wide.blocks)
                if (block.grows) block.width = roomyWidth(block.width);
            // The words at an arrowhead should end above its box.
            for (const layered::Link& link : wide.links)
                if (double& width = wide.blocks[link.to].width;
                    !wide.rightwards && link.words.y < 20)
                    width = std::max(width, 2 * (link.words.x - 8));
            if (ArrangedParts one = placed(wide);
                isAsGood(one) && hasSameLayers(one, tight) && bendsOf(one) <= bendsOf(tight)) {
                input = std::move(wide);
                tight = std::move(one);
            }
        }

        const double high = page_.y > 0 ? page_.y : most.y * tight.bounds.h;
        // A figure that is high already gains less from more height.
        input.stretch = {std::clamp(0.98 * page_.x / tight.bounds.w, 1.0, most.x),
                         std::clamp(0.66 * high / tight.bounds.h,
                                    std::clamp(0.96 * high / tight.bounds.h, 1.0, 1.15), most.y)};
        for (int round = 0; round < 3; ++round) {
            if (ArrangedParts airy = placed(input); isAsGood(airy)) return airy;
            input.stretch.x = 1 + 0.6 * (input.stretch.x - 1);
        }
        return tight;
    }

    // Narrow boxes grow into the free room beside them, unless the figure has frames.
    void widenBoxes(const layered::Input& input, ArrangedParts& all) const {
        const std::vector<Box> before = all.boxes;
        const double left = all.bounds.centre().x - page_.x / 2;
        const bool wideAlready =
            !std::ranges::equal(before, input.blocks, {}, &Box::w, &layered::Block::width);

        for (std::size_t b = 0; b < before.size() && all.frames.empty(); ++b) {
            if (!input.blocks[b].grows) continue;
            const Box& box = before[b];
            const double wanted = wantedBoxWidth(box, before, wideAlready);
            double by =
                std::min({(wanted - box.w) / 2, box.x - left, left + page_.x - box.right()});
            for (const Box& other : before) {
                const bool isBeside =
                    &other != &box && other.y < box.bottom() && box.y < other.bottom();
                const double gap = std::max(other.x - box.right(), box.x - other.right());
                if (isBeside) by = std::min(by, (gap - besideWidenedBox) / 2);
            }
            widenAmongRoutes(all.boxes[b], by, all.routes);
        }
        for (const Box& box : all.boxes) all.bounds = united(all.bounds, box);
    }

    std::vector<std::size_t> partsInLayers() const {
        std::vector<std::size_t> parts = cluster::allIndices(figure_.parts.size());
        std::erase_if(parts, [&](std::size_t p) { return figure_.parts[p].atFoot; });
        return parts;
    }

    // Before this call, `all` has only the boxes and routes of the parts in the layers.
    void addFoot(ArrangedParts& all) const {
        ArrangedParts foot = footOf(*this, all);
        if (foot.bounds.empty()) return;
        put(all, partsInLayers(), all.bounds.corner(), foot);
        all.boxes = std::move(foot.boxes);
        all.routes = std::move(foot.routes);
        all.words = std::move(foot.words);
        all.frames.insert(all.frames.end(), foot.frames.begin(), foot.frames.end());
        all.bounds = united(all.bounds, foot.bounds);
    }

    ArrangedParts inLayers() const {
        const std::vector<std::size_t> parts = partsInLayers();
        if (parts.empty()) return {.bounds = {0, 0, 1, 1}};
        layered::Input input = inputOf(parts);
        alignLoneBlocks(input, noCallGroup);
        const bool isHopeless = input.blocks.size() > hopelessBlocks;
        input.stems = !isHopeless && (!fills() || hasSharedTargets(input));
        input.tucks = fills() || isHopeless;
        input.alignsTops = !fills() && figure_.frames.contains(noCallGroup);

        ArrangedParts found = best(input);

        // A stem is not worth a crossing.
        if (layered::Input plain = input;
            input.stems && layered::crossingsOf(found.routes) > 0 && hasSharedTargets(input)) {
            plain.stems = false;
            if (ArrangedParts one = best(plain);
                fits(one.bounds) &&
                layered::crossingsOf(one.routes) < layered::crossingsOf(found.routes)) {
                input = std::move(plain);
                found = std::move(one);
            }
        }
        if ((!fits(found.bounds) || (fills() && found.wrapped)) &&
            std::exchange(input.stems, false)) {
            input.tucks = true;
            found = best(input);
        }

        const bool losesDetailNext = !fits(found.bounds) && says_ != Says::Names;
        if (fills() && losesDetailNext) return found;
        if (fills()) return stretched(input, std::move(found));
        found = withAir(input, std::move(found));
        if (input.blocks.size() <= 2 * manyBlocks) widenBoxes(input, found);
        return found;
    }
};

ArrangedParts arrangeWithFacts(const FigureParts& figure, const Survey& survey) {
    return arrangeParts(figure, figure.knowsCalls ? Says::Exceptions : Says::Ports, survey);
}

ArrangedParts arrangeForSlide(FigureParts& figure, const Survey& survey) {
    constexpr std::size_t fewParts = 9;
    ArrangedParts out;
    if (figure.parts.size() <= fewParts) out = arrangeParts(figure, Says::Images, survey);
    if (out.wrapped) out.fits = false; // Images are not worth a wrapped layer.

    for (FigurePart& part : figure.parts) part.isListed = false;
    if (!out.fits) out = arrangeWithFacts(figure, survey);
    if (!out.fits) out = arrangeParts(figure, Says::Names, survey);
    if (out.fits || figure.knowsCalls) return out;

    // The bands of a slide name as many parts as it has room for.
    std::size_t triedParts = figure.parts.size();
    for (std::size_t most = mostInBoxes; most > 0; --most) {
        FigureParts fewer = withLonePartsFolded(figure, most, survey);
        if (std::exchange(triedParts, fewer.parts.size()) == fewer.parts.size()) continue;
        if (ArrangedParts one = arrangeParts(fewer, Says::Names, survey); one.fits) {
            figure = std::move(fewer);
            return one;
        }
    }
    return out;
}

// Shows only names, and the pods too if they fit.
ArrangedParts arrangeWithoutFacts(FigureParts& figure, const Survey& survey) {
    FigureParts withPods = figure;
    for (FigurePart& part : withPods.parts) part.keepsPods = true;
    ArrangedParts out = arrangeParts(withPods, Says::Names, survey);
    if (!out.fits) return arrangeParts(figure, Says::Names, survey);

    figure = std::move(withPods);
    return out;
}

ArrangedParts arrangeForDocument(FigureParts& figure, const Survey& survey) {
    const bool lists = !figure.knowsCalls && figure.parts.size() > mostInBoxes;
    for (FigurePart& part : figure.parts) part.isListed = lists;
    ArrangedParts out = arrangeWithFacts(figure, survey);
    if (!out.fits) return arrangeWithoutFacts(figure, survey);
    if (!figure.knowsCalls || isInWholeRows(out) || !hasWideFan(figure)) return out;

    // Narrow boxes may let the many targets of one caller stand side by side.
    FigureParts narrow = figure;
    for (FigurePart& part : narrow.parts) part.narrow = true;
    ArrangedParts narrowed = arrangeParts(narrow, Says::Exceptions, survey);
    if (!narrowed.fits || !isInWholeRows(narrowed)) return out;

    figure = std::move(narrow);
    return narrowed;
}

} // namespace

// Lines and gaps take several times the room of the boxes.
bool mayFit(const FigureParts& figure, const Survey& survey) {
    const LayoutOptions& options = survey.options();
    double area = 0;
    for (const FigurePart& part : figure.parts) {
        const Point size = Face(part, Says::Names, survey).size();
        area += size.x * size.y;
    }
    return options.pageHeight == 0 || 3.5 * area <= options.pageWidth * options.pageHeight;
}

std::vector<std::string> pathTexts(const FigureCall& call) {
    constexpr double longest = 210, longestOfOne = 160;
    std::vector<std::string> texts;
    if (call.paths.empty()) return texts;
    if (const std::string all = base::joined(call.paths, " ");
        labelWidth(all, figureCode) <= longest)
        texts.push_back(all);

    const std::string& shortest = *std::ranges::min_element(call.paths, {}, &std::string::size);
    texts.push_back(
        firstAndCount(shortened(shortest, figureCode, longestOfOne), call.paths.size()));
    return texts;
}

ArrangedParts arrangeParts(const FigureParts& figure, Says says, const Survey& survey) {
    const bool tall = !survey.options().fillsPage && survey.options().pageHeight > 0 &&
                      says != Says::Names && figure.parts.size() <= mostInBoxes;
    ArrangedParts out = PartArranger(figure, says, survey, tall).run();
    const bool tooHigh = !out.fits && out.bounds.w <= survey.options().pageWidth + 1;
    return tall && tooHigh ? PartArranger(figure, says, survey, false).run() : out;
}

ArrangedParts arrangeWithMostDetail(FigureParts& figure, const Survey& survey) {
    const LayoutOptions& options = survey.options();
    if (hasRoomOnlyForNames(figure, survey)) return arrangeParts(figure, Says::Names, survey);
    return options.fillsPage ? arrangeForSlide(figure, survey) : arrangeForDocument(figure, survey);
}

} // namespace maqueta::diagram
