#include "diagram/figure/arranged_parts.h"

#include "base/strings.h"
#include "diagram/board/text_layout.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

using layered::Stands;

// A slide may enlarge its smallest text from 18 pt to twice that.
constexpr double mostEnlarged = 2;

class PartArranger {
public:
    PartArranger(const FigureParts& figure, Says says, const Survey& survey)
        : figure_(figure)
        , says_(says)
        , survey_(survey)
        , page_{survey.options().pageWidth, survey.options().pageHeight} {
        // Names are larger than other words, so a slide of names alone can be drawn smaller.
        const bool onlyNames =
            says == Says::Names && figure.frames.empty() && figure.knowsCalls &&
            std::ranges::all_of(figure.parts, [](const FigurePart& part) {
                return part.letter.empty() && !part.broken && part.role != FigurePart::Role::Group;
            });
        if (fills() && onlyNames) page_ = page_ * (figureName.px / figureSoft.px);
    }

    ArrangedParts run() const {
        ArrangedParts out =
            figure_.knowsCalls || !survey_.options().positions.empty() ? inLayers() : inBands();
        out.says = says_;
        out.fits = fits(out.bounds);
        return out;
    }

private:
    bool fills() const { return survey_.options().fillsPage; }
    bool fits(const Box& bounds) const { return enlargement(bounds) >= 0.999; }
    double enlargement(const Box& bounds) const {
        return std::min(
            {page_.x / bounds.w, page_.y > 0 ? page_.y / bounds.h : mostEnlarged, mostEnlarged});
    }

    layered::Input inputOf(const std::vector<std::size_t>& parts,
                           const std::vector<std::size_t>& calls) const {
        using Role = FigurePart::Role;
        layered::Input input{.pageWidth = page_.x, .pageHeight = page_.y};
        std::vector<std::size_t> blockOf(figure_.parts.size());
        for (const std::size_t p : parts) {
            const FigurePart& part = figure_.parts[p];
            const Point size = Face(part, says_, survey_).size();
            const bool store = part.role == Role::Store || part.role == Role::Queue;
            blockOf[p] = input.blocks.size();
            input.blocks.push_back(
                {part.key, part.group, size.x, size.y,
                 part.role == Role::Visitors ? Stands::First
                 : store                     ? Stands::Last
                                             : Stands::Anywhere,
                 part.role != Role::Visitors,
                 store || part.role == Role::Entry || part.role == Role::Visitors});
        }
        for (const std::size_t c : calls) {
            const FigureCall& call = figure_.calls[c];
            const layered::Block &from = input.blocks[blockOf[call.from]],
                                 &to = input.blocks[blockOf[call.to]];
            const bool named = !call.paths.empty() && says_ != Says::Names;
            Point words;
            if (says_ != Says::Names && !call.ports.empty() &&
                call.ports != std::set{figure_.usualPort} &&
                (says_ != Says::Ports || figure_.parts[call.to].role == Role::Entry))
                words = {labelWidth(portsText(call.ports, 2), figureCode) + 6, 17};
            if (named)
                words = {std::max(words.x, labelWidth(pathTexts(call).back(), figureCode) + 6),
                         words.y + 17};
            // On a workload's trunk an entry would seem to lead to all that the workload calls.
            const bool alone =
                named || (figure_.parts[call.from].role == Role::Entry &&
                          std::ranges::count(figure_.calls, call.from, &FigureCall::from) > 1);
            const int style = call.problem ? 1 : alone ? 3 + int(call.from) : call.dashed ? 2 : 0;
            input.links.push_back({blockOf[call.from],
                                   blockOf[call.to],
                                   {from.width, from.height / 2},
                                   {0, to.height / 2},
                                   12,
                                   style,
                                   words});
        }
        return input;
    }

    static ArrangedParts placed(const layered::Input& input, bool* wrapped = nullptr) {
        layered::Placement placement = layered::place(input);
        if (wrapped) *wrapped = placement.wrapped;
        std::vector<layered::Route> routes = layered::route(input, placement);
        return {.boxes = std::move(placement.boxes),
                .routes = std::move(routes),
                .frames = std::move(placement.frames),
                .bounds = placement.bounds};
    }

    // Tries both directions, and sets the better one in `input`.
    ArrangedParts best(layered::Input& input) const {
        constexpr double costOfCrossing = 0.08, costOfWrapping = 0.5, costOfRightwards = 0.25;
        ArrangedParts found;
        std::pair<bool, double> least;
        layered::Input tried = input;
        for (const bool rightwards : {false, true}) {
            tried.rightwards = rightwards;
            bool wrapped = false;
            ArrangedParts one = placed(tried, &wrapped);
            // On a slide the larger text wins. A page has one size of text, and should be short.
            double cost = fills() ? 1 / enlargement(one.bounds)
                                  : one.bounds.h * (1 + (rightwards ? costOfRightwards : 0));
            if (fits(one.bounds))
                cost *= 1 + costOfCrossing * double(layered::crossingsOf(one.routes)) +
                        (wrapped ? costOfWrapping : 0);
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
                if (size > 0.95 * (wanted.*axis)) break;
                input.stretch.*axis = std::sqrt(least * most);
                ArrangedParts one = placed(input);
                if (one.bounds.w > wanted.x + 0.01 || one.bounds.h > wanted.y + 0.01) {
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

    // Lines are easier to follow with more room between them, where the page has it.
    ArrangedParts withAir(layered::Input input, ArrangedParts tight) const {
        const Point most = input.rightwards ? Point{1.5, 1.15} : Point{1.3, 1.2};
        if (!fits(tight.bounds)) return tight;
        input.stretch = {std::clamp(0.96 * page_.x / tight.bounds.w, 1.0, most.x),
                         page_.y > 0 ? std::clamp(0.96 * page_.y / tight.bounds.h, 1.0, most.y)
                                     : most.y};
        ArrangedParts airy = placed(input);
        return fits(airy.bounds) ? airy : tight;
    }

    ArrangedParts inLayers() const {
        layered::Input input = inputOf(cluster::allIndices(figure_.parts.size()),
                                       cluster::allIndices(figure_.calls.size()));
        for (const auto& [key, title] : figure_.frames)
            input.groups.push_back({key, labelWidth(title, figureBold) + 22, 28});
        for (const layered::Block& block : input.blocks)
            if (const auto at = survey_.options().positions.find(block.key);
                at != survey_.options().positions.end())
                input.places.insert(*at);
        if (!input.places.empty()) return placed(input);
        alignLoneBlocks(input, noCallGroup);
        input.stems = !fills();
        ArrangedParts found = best(input);
        if (!fits(found.bounds) && std::exchange(input.stems, false)) found = best(input);
        return fills() ? stretched(input, std::move(found)) : withAir(input, std::move(found));
    }

    // Boxes of one width stand in columns. A few wide ones keep theirs, or the rest would be empty.
    static void alignLoneBlocks(layered::Input& input, std::string_view group) {
        std::vector<double> widths;
        for (const layered::Block& block : input.blocks)
            if (block.group == group) widths.push_back(block.width);
        if (widths.empty()) return;
        std::ranges::sort(widths);
        const double usual =
            *std::prev(std::ranges::upper_bound(widths, 1.45 * widths[widths.size() / 2]));
        for (layered::Block& block : input.blocks)
            if (block.group == group) block.width = std::max(block.width, usual);
    }

    std::size_t bandOf(std::size_t part) const {
        if (std::ranges::any_of(figure_.calls, [&](const FigureCall& call) {
                return call.from == part || call.to == part;
            }))
            return 0;
        const FigurePart::Role role = figure_.parts[part].role;
        return role == FigurePart::Role::Store || role == FigurePart::Role::Queue ? 2 : 1;
    }

    ArrangedParts inBands() const {
        constexpr double forTitle = 70, around = 11, between = 9, leastWidth = 117;
        const std::array titles{MAQUETA_TEXT("Board", "Entry"), MAQUETA_TEXT("Board", "Inside"),
                                MAQUETA_TEXT("Board", "Data")};
        ArrangedParts out{.boxes = std::vector<Box>(figure_.parts.size())};
        double y = 0, width = fills() ? 0 : page_.x;
        for (std::size_t band = 0; band < titles.size(); ++band) {
            std::vector<std::size_t> parts = cluster::allIndices(figure_.parts.size());
            std::erase_if(parts, [&](std::size_t part) { return bandOf(part) != band; });
            if (parts.empty()) continue;
            layered::Input input =
                inputOf(parts, cluster::allIndices(band == 0 ? figure_.calls.size() : 0));
            input.pageWidth -= forTitle + around;
            input.rightwards = true;
            double height = 0;
            for (const layered::Block& block : input.blocks)
                height = std::max(height, block.height);
            for (std::size_t b = 0; b < parts.size(); ++b) {
                layered::Block& block = input.blocks[b];
                block.key.insert(0, figure_.parts[parts[b]].name + ' ');
                block.group.clear();
                if (band > 0)
                    block.height = height,
                    block.width = std::max(block.width, fills() ? 0 : leastWidth);
            }
            if (band > 0) alignLoneBlocks(input, "");
            ArrangedParts one = placed(input);
            input.rightwards = false;
            if (one.bounds.w > input.pageWidth) one = placed(input);
            const double spare = fills() ? 0 : std::max(0.0, input.pageWidth - one.bounds.w);
            const Point by = Point{forTitle + spare / 2, y + around} - one.bounds.corner();
            for (std::size_t b = 0; b < parts.size(); ++b)
                out.boxes[parts[b]] = one.boxes[b].movedBy(by);
            for (layered::Route& route : one.routes) {
                for (auto* points : {&route.road.points, &route.gaps})
                    for (Point& point : *points) point = point + by;
                out.routes.push_back(std::move(route));
            }
            width = std::max(width, one.bounds.w + forTitle + around);
            out.frames.push_back(
                {survey_.say({titles[band]}), {0, y, 0, one.bounds.h + 2 * around}});
            y = out.frames.back().box.bottom() + between;
        }
        if (fills()) width = std::max(width, (y - between) * page_.x / page_.y);
        for (layered::Frame& frame : out.frames) frame.box.w = width;
        out.bounds = {0, 0, width, y - between};
        return out;
    }

    const FigureParts& figure_;
    Says says_;
    const Survey& survey_;
    Point page_;
};

} // namespace

std::vector<std::string> pathTexts(const FigureCall& call) {
    constexpr double longest = 210, longestOfOne = 130;
    std::vector<std::string> texts;
    if (call.paths.empty()) return texts;
    if (const std::string all = base::joined(call.paths, " ");
        labelWidth(all, figureCode) <= longest)
        texts.push_back(all);
    texts.push_back(shortened(call.paths.front(), figureCode, longestOfOne) +
                    (call.paths.size() > 1 ? " +" + std::to_string(call.paths.size() - 1) : ""));
    return texts;
}

ArrangedParts arrangeParts(const FigureParts& figure, Says says, const Survey& survey) {
    return PartArranger(figure, says, survey).run();
}

} // namespace maqueta::diagram
