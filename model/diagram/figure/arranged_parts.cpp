#include "diagram/figure/arranged_parts.h"

#include "base/strings.h"
#include "diagram/board/text_layout.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

using layered::Stands;

// A slide may enlarge its smallest text from 18 pt to twice that.
constexpr double mostEnlarged = 2;
constexpr double forBandTitle = 64, aroundBand = 11, betweenBands = 9;

// Whether two callers have two targets in common.
bool hasSharedTargets(const layered::Input& input) {
    std::map<std::pair<std::size_t, std::size_t>, int> shared;
    for (const layered::Link& one : input.links)
        for (const layered::Link& other : input.links)
            if (one.to == other.to && one.from < other.from && ++shared[{one.from, other.from}] > 1)
                return true;
    return false;
}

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
        if (fills() && survey_.options().positions.empty()) spread(out);
        out.says = says_;
        out.entryPorts = hasEntryPorts();
        out.fits = fits(out.bounds);
        return out;
    }

private:
    bool fills() const { return survey_.options().fillsPage; }
    Point sizeOf(std::size_t part) const {
        return Face(figure_.parts[part], says_, survey_).size();
    }
    bool hasEntryPorts() const {
        return says_ == Says::Ports || (says_ == Says::Names && !figure_.knowsCalls && !fills());
    }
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
            const Point size = sizeOf(p);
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
            if (!call.ports.empty() && call.ports != std::set{figure_.usualPort} &&
                (hasEntryPorts() ? figure_.parts[call.to].role == Role::Entry
                                 : says_ != Says::Names))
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
        constexpr double costOfCrossing = 0.08, costOfWrapping = 0.8;
        // Only layers from the top down join such callers in a stem.
        const double costOfRightwards = input.stems && hasSharedTargets(input) ? 1 : 0.25;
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

    // What the gaps could not fill of a slide, larger boxes do. Every line keeps to its boxes.
    void spread(ArrangedParts& all) const {
        constexpr double mostSpread = 1.9, share = 0.97;
        const Point wanted = page_ * (share / enlargement(all.bounds));
        const Point by{std::clamp(wanted.x / all.bounds.w, 1.0, mostSpread),
                       std::clamp(wanted.y / all.bounds.h, 1.0, mostSpread)};
        const auto grow = [&](Box& box) {
            box = {box.x * by.x, box.y * by.y, box.w * by.x, box.h * by.y};
        };
        for (Box& box : all.boxes) grow(box);
        for (layered::Frame& frame : all.frames) grow(frame.box), frame.titleX *= by.x;
        for (layered::Route& route : all.routes)
            for (auto* points : {&route.road.points, &route.gaps})
                for (Point& point : *points) point = {point.x * by.x, point.y * by.y};
        grow(all.bounds);
    }

    // Lines and their words are easier to follow with more room, where the page has it.
    ArrangedParts withAir(layered::Input input, ArrangedParts tight) const {
        const Point most = input.rightwards ? Point{1.5, 1.15} : Point{1.5, 1.45};
        constexpr double roomyBox = 104;
        if (!fits(tight.bounds)) return tight;
        layered::Input wide = input;
        for (layered::Block& block : wide.blocks)
            if (block.grows && !block.round) block.width = std::max(block.width, roomyBox);
        if (ArrangedParts one = placed(wide);
            tight.bounds.w < 0.8 * page_.x && fits(one.bounds) &&
            one.bounds.h <= tight.bounds.h + 1 &&
            layered::crossingsOf(one.routes) <= layered::crossingsOf(tight.routes)) {
            input = std::move(wide);
            tight = std::move(one);
        }
        const double high = page_.y > 0 ? page_.y : most.y * tight.bounds.h;
        // A figure that is high already gains less from more height.
        input.stretch = {std::clamp(0.98 * page_.x / tight.bounds.w, 1.0, most.x),
                         std::clamp(0.6 * high / tight.bounds.h,
                                    std::clamp(0.96 * high / tight.bounds.h, 1.0, 1.15), most.y)};
        ArrangedParts airy = placed(input);
        return fits(airy.bounds) &&
                       layered::crossingsOf(airy.routes) <= layered::crossingsOf(tight.routes)
                   ? airy
                   : tight;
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
        sortByName(input, cluster::allIndices(figure_.parts.size()));
        alignLoneBlocks(input, noCallGroup);
        input.stems = !fills();
        input.tucks = fills();
        ArrangedParts found = best(input);
        if (!fits(found.bounds) && std::exchange(input.stems, false)) {
            input.tucks = true;
            found = best(input);
        }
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

    // `of` has the boxes of these parts and the routes of these calls. Returns its new bounds.
    static Box put(ArrangedParts of, const std::vector<std::size_t>& parts,
                   const std::vector<std::size_t>& calls, Point corner, ArrangedParts& out) {
        const Point by = corner - of.bounds.corner();
        for (std::size_t b = 0; b < parts.size(); ++b)
            out.boxes[parts[b]] = of.boxes[b].movedBy(by);
        for (std::size_t r = 0; r < calls.size(); ++r) {
            layered::Route& route = out.routes[calls[r]] = std::move(of.routes[r]);
            for (auto* points : {&route.road.points, &route.gaps})
                for (Point& point : *points) point = point + by;
        }
        return of.bounds.movedBy(by);
    }

    // Where nothing else decides, blocks stand in the order of their keys.
    void sortByName(layered::Input& input, const std::vector<std::size_t>& parts) const {
        for (std::size_t b = 0; b < parts.size(); ++b)
            input.blocks[b].key.insert(0, figure_.parts[parts[b]].name + ' ');
    }

    layered::Input bandInput(const std::vector<std::size_t>& parts,
                             const std::vector<std::size_t>& calls) const {
        layered::Input input = inputOf(parts, calls);
        input.pageWidth -= forBandTitle + aroundBand;
        sortByName(input, parts);
        for (layered::Block& block : input.blocks) block.group.clear();
        return input;
    }

    // It runs from left to right: beside the band's title, or else below it.
    Box putWayIn(const std::vector<std::size_t>& parts, const std::vector<std::size_t>& calls,
                 ArrangedParts& out) const {
        constexpr double belowTitle = 20;
        layered::Input input = bandInput(parts, calls);
        const double beside = input.pageWidth, whole = page_.x - 2 * aroundBand;
        input.rightwards = true;
        ArrangedParts one = placed(input);
        input.rightwards = one.bounds.w <= whole;
        if (input.rightwards && !fills()) input.stretch.x = one.bounds.w < 0.8 * beside ? 1.6 : 1;
        if (ArrangedParts other = placed(input); !input.rightwards || other.bounds.w <= beside)
            one = std::move(other);
        const double spare = fills() ? 0 : std::max(0.0, beside - one.bounds.w);
        const Point corner = one.bounds.w <= beside ? Point{forBandTitle + spare / 2, aroundBand}
                                                    : Point{aroundBand, aroundBand + belowTitle};
        return put(std::move(one), parts, calls, corner, out);
    }

    Box putRows(const std::vector<std::size_t>& parts, double least, double y,
                ArrangedParts& out) const {
        layered::Input input = bandInput(parts, {});
        const double height = std::ranges::max(input.blocks, {}, &layered::Block::height).height;
        for (layered::Block& block : input.blocks) {
            block.height = height;
            block.width = std::max(block.width, least);
        }
        alignLoneBlocks(input, "");
        ArrangedParts one = placed(input);
        const bool centred = !fills() && callsToOwnStores(figure_).empty();
        const double spare = centred ? std::max(0.0, input.pageWidth - one.bounds.w) : 0;
        return put(std::move(one), parts, {}, {forBandTitle + spare / 2, y}, out);
    }

    // Each store stands below its caller. Returns the bounds of the callers and of the stores.
    std::array<Box, 2> putPairs(std::vector<std::size_t> calls, double width, double y,
                                ArrangedParts& out) const {
        constexpr double betweenColumns = 13; // As between the parts of a page.
        std::ranges::sort(calls, {},
                          [&](std::size_t c) { return figure_.parts[figure_.calls[c].from].name; });
        Box owner{forBandTitle, y, width, 0}, store = owner;
        for (const std::size_t c : calls) {
            owner.h = std::max(owner.h, sizeOf(figure_.calls[c].from).y);
            store.h = std::max(store.h, sizeOf(figure_.calls[c].to).y);
        }
        store.y = owner.bottom() + 2 * aroundBand + betweenBands;
        std::array<Box, 2> bounds;
        for (const std::size_t c : calls) {
            bounds = {united(bounds[0], out.boxes[figure_.calls[c].from] = owner),
                      united(bounds[1], out.boxes[figure_.calls[c].to] = store)};
            out.routes[c].road.points = {{owner.centre().x, owner.bottom()},
                                         {store.centre().x, store.y}};
            store.x = owner.x += width + betweenColumns;
        }
        return bounds;
    }

    ArrangedParts inBands() const {
        constexpr double leastWidth = 117, betweenRows = 14;
        const std::vector<std::size_t> pairs = callsToOwnStores(figure_);
        std::vector<std::size_t> waysIn = cluster::allIndices(figure_.calls.size());
        std::erase_if(waysIn, [&](std::size_t c) { return base::isAmong(c, pairs); });
        const auto hasOneOf = [&](const std::vector<std::size_t>& calls, std::size_t part) {
            return std::ranges::any_of(calls, [&](std::size_t c) {
                return figure_.calls[c].from == part || figure_.calls[c].to == part;
            });
        };
        std::vector<std::size_t> entry, inside, data;
        double column = fills() ? 0 : leastWidth;
        for (std::size_t p = 0; p < figure_.parts.size(); ++p) {
            const FigurePart::Role role = figure_.parts[p].role;
            const bool keeps = role == FigurePart::Role::Store || role == FigurePart::Role::Queue;
            if (hasOneOf(pairs, p))
                column = std::max(column, sizeOf(p).x);
            else
                (hasOneOf(waysIn, p) ? entry : keeps ? data : inside).push_back(p);
        }
        // The rows beside the pairs keep to their columns, unless a name is much longer.
        for (const auto* parts : {&inside, &data})
            for (const double most = 1.15 * column; const std::size_t p : *parts)
                if (!pairs.empty() && sizeOf(p).x <= most) column = std::max(column, sizeOf(p).x);
        ArrangedParts out{.boxes = std::vector<Box>(figure_.parts.size()),
                          .routes = std::vector<layered::Route>(figure_.calls.size())};
        std::array<Box, 3> bands; // Around their parts.
        const auto nextY = [&](std::size_t band) {
            if (!bands.at(band).empty()) return bands.at(band).bottom() + betweenRows;
            const Box above = united(bands[0], bands[1]);
            return above.empty() ? aroundBand : above.bottom() + 2 * aroundBand + betweenBands;
        };
        if (!entry.empty())
            bands[0] = united(putWayIn(entry, waysIn, out), {forBandTitle, aroundBand, 1, 1});
        if (!inside.empty()) bands[1] = putRows(inside, column, nextY(1), out);
        if (!pairs.empty()) {
            const auto [owners, stores] = putPairs(pairs, column, nextY(1), out);
            bands = {bands[0], united(bands[1], owners), stores};
        }
        if (!data.empty()) bands[2] = united(bands[2], putRows(data, column, nextY(2), out));
        frameBands(bands, out);
        return out;
    }

    void frameBands(const std::array<Box, 3>& bands, ArrangedParts& out) const {
        const std::array titles{MAQUETA_TEXT("Board", "Entry"), MAQUETA_TEXT("Board", "Inside"),
                                MAQUETA_TEXT("Board", "Data")};
        const Box all = grown(united(united(bands[0], bands[1]), bands[2]), aroundBand);
        out.bounds = {0, 0,
                      std::max(all.right(), fills() ? all.bottom() * page_.x / page_.y : page_.x),
                      all.bottom()};
        for (std::size_t band = 0; band < bands.size(); ++band)
            if (const Box& parts = bands.at(band); !parts.empty())
                out.frames.push_back(
                    {survey_.say({titles.at(band)}),
                     {0, parts.y - aroundBand, out.bounds.w, parts.h + 2 * aroundBand}});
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
