#include "diagram/figure/corrected/saved_layout.h"

#include "diagram/application/text_layout.h"
#include "diagram/figure/part_blocks.h"
#include "picture/indices.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using application::SavedLayout;

constexpr std::array<std::pair<SavedLayout::Style, Says>, 3> stylesOfWords{
    {{SavedLayout::Style::Images, Says::Images},
     {SavedLayout::Style::Ports, Says::Ports},
     {SavedLayout::Style::Names, Says::Names}}};
constexpr std::array<std::pair<SavedLayout::Style, bool FigurePart::*>, 3> stylesOfBoxes{
    {{SavedLayout::Style::Pods, &FigurePart::keepsPods},
     {SavedLayout::Style::Narrow, &FigurePart::narrow},
     {SavedLayout::Style::Listed, &FigurePart::isListed}}};

bool canBeSaved(const FigureParts& figure) {
    constexpr std::size_t mostParts = 100, mostCalls = 300;
    const auto countsOthers = [](const FigurePart& part) { return part.isRest || part.id.empty(); };
    return !figure.parts.empty() && figure.parts.size() <= mostParts &&
           figure.calls.size() <= mostCalls && std::ranges::none_of(figure.parts, countsOthers);
}

// Halves are exact in binary, so a line stays on the edge of its box.
double toHalves(double number) {
    return std::round(2 * number) / 2;
}

SavedLayout::Numbers numbersOfBox(const Box& box) {
    const double x = toHalves(box.x), y = toHalves(box.y);
    return {x, y, toHalves(box.right()) - x, toHalves(box.bottom()) - y};
}

std::pair<std::string, std::string> endsOfCall(const FigureParts& figure, const FigureCall& call) {
    return {figure.parts[call.from].id.text(), figure.parts[call.to].id.text()};
}

std::set<SavedLayout::Style> styleOfFigure(const FigureParts& figure, Says says) {
    std::set<SavedLayout::Style> all;
    for (const auto& [style, its] : stylesOfWords)
        if (says == its) all.insert(style);
    for (const auto& [style, flag] : stylesOfBoxes)
        if (figure.parts.front().*flag) all.insert(style);

    if (figure.isFolded) all.insert(SavedLayout::Style::Folded);
    if (figure.omitsShared) all.insert(SavedLayout::Style::NoShared);
    if (figure.lacksFrames) all.insert(SavedLayout::Style::NoFrames);
    if (figure.sharedLines == SharedLines::All) all.insert(SavedLayout::Style::AllLines);
    if (figure.sharedLines == SharedLines::OfStores) all.insert(SavedLayout::Style::StoreLines);
    return all;
}

SharedLines sharedLinesOf(const SavedLayout& saved) {
    if (saved.style.contains(SavedLayout::Style::AllLines)) return SharedLines::All;
    return saved.style.contains(SavedLayout::Style::StoreLines) ? SharedLines::OfStores
                                                                : SharedLines::None;
}

// Empty unless it runs in right angles.
Road roadOfNumbers(const SavedLayout::Numbers& numbers) {
    Road road;
    for (std::size_t i = 0; i + 1 < numbers.size(); i += 2) {
        if (i > 0 && numbers[i] != numbers[i - 2] && numbers[i + 1] != numbers[i - 1]) return {};
        road.to(Point{numbers[i], numbers[i + 1]});
    }
    return road;
}

bool stillJoins(const Road& road, const layered::Link& link, const std::vector<Box>& boxes) {
    if (road.points.size() < 2 || !grown(boxes[link.from], 1).contains(road.points.front()) ||
        !grown(boxes[link.to], 1).contains(road.points.back()))
        return false;

    for (std::size_t b = 0; b < boxes.size(); ++b)
        if (road.crosses(grown(boxes[b], b == link.from || b == link.to ? -1 : 4))) return false;
    return true;
}

bool sharesStretch(const Road& one, const Road& other) {
    const auto overlap = [](double a, double b, double c, double d) {
        return std::min(std::max(a, b), std::max(c, d)) - std::max(std::min(a, b), std::min(c, d));
    };
    for (std::size_t i = 1; i < one.points.size(); ++i)
        for (std::size_t k = 1; k < other.points.size(); ++k) {
            const Point a = one.points[i - 1], b = one.points[i], c = other.points[k - 1],
                        d = other.points[k];
            const double x = overlap(a.x, b.x, c.x, d.x), y = overlap(a.y, b.y, c.y, d.y);
            const bool runsAlike = (b.x - a.x) * (d.x - c.x) + (b.y - a.y) * (d.y - c.y) > 0;
            if (runsAlike && std::min(x, y) >= 0 && std::max(x, y) > 1) return true;
        }
    return false;
}

class SavedArranger : PartBlocks {
public:
    SavedArranger(const FigureParts& figure, const SavedLayout& saved, const Survey& survey)
        : PartBlocks(figure, wordsAsSaved(saved, survey), survey, false)
        , saved_(saved)
        , input_(inputOf(cluster::allIndices(figure.parts.size()))) {
        for (std::size_t p = 0; p < figure.parts.size(); ++p)
            input_.blocks[p].key = savedNameOf(figure.parts[p]);
        // A name needs a stretch of its own.
        for (std::size_t c = 0; c < figure.calls.size(); ++c)
            if (!figure.calls[c].label.empty()) input_.links[c].style = -1 - int(c);
    }

    ArrangedParts run() {
        placement_ = placeAsSaved(input_, saved_);
        for (std::size_t c = 0; c < figure_.calls.size(); ++c)
            placement_.roads.push_back(keptRoadOf(c));
        for (std::size_t c = 0; c < figure_.calls.size(); ++c)
            if (misleads(c)) placement_.roads[c] = {};
        layered::addMissingRoads(input_, placement_);

        ArrangedParts out{says_, placement_.boxes, layered::route(input_, placement_),
                          placement_.frames};
        out.bounds = placement_.bounds;
        out.entryPorts = hasEntryPorts();
        out.fits = out.isSaved = true;
        if (!figure_.omitted.empty()) {
            constexpr Label::Style style{figureName.px, 400, true};
            out.words.push_back({{out.bounds.x, out.bounds.bottom() + 36},
                                 shortened(omissionsText(figure_, survey_), style, page_.x),
                                 style});
        }
        return out;
    }

private:
    // A workload that has been declared since takes the place of its missing Service.
    std::string savedNameOf(const FigurePart& part) const {
        for (const application::Node* service : part.services)
            if (!saved_.boxes.contains(part.id.text()) && saved_.boxes.contains(service->id.text()))
                return service->id.text();
        return part.id.text();
    }

    // Empty when the call needs a new one.
    Road keptRoadOf(std::size_t call) const {
        const auto saved = saved_.lines.find(endsOfCall(figure_, figure_.calls[call]));
        if (saved == saved_.lines.end()) return {};

        const Road road = roadOfNumbers(saved->second);
        const auto crossesNewTitle = [&](const layered::Frame& frame) {
            const double width = labelWidth(figure_.frames.at(frame.group), figureBold) + 14;
            return !saved_.frames.contains(frame.group) &&
                   road.crosses({frame.box.x, frame.box.y - 4, width, 28});
        };
        return stillJoins(road, input_.links[call], placement_.boxes) &&
                       std::ranges::none_of(placement_.frames, crossesNewTitle)
                   ? road
                   : Road();
    }

    // A shared track says that each calls each, which a removed call makes false.
    bool misleads(std::size_t call) const {
        const FigureCall& own = figure_.calls[call];
        for (std::size_t c = 0; c < figure_.calls.size(); ++c) {
            const std::size_t to = figure_.calls[c].to;
            if (!sharesStretch(placement_.roads[call], placement_.roads[c])) continue;
            if (to != own.from && !hasCall(figure_, own.from, to)) return true;
        }
        return false;
    }

    const SavedLayout& saved_;
    layered::Input input_;
    layered::Placement placement_;
};

} // namespace

std::shared_ptr<const SavedLayout>
savedLayoutOf(const FigureParts& figure, const ArrangedParts& arranged, const Board& board) {
    if (!canBeSaved(figure)) return nullptr;

    SavedLayout saved{styleOfFigure(figure, arranged.says)};
    for (const Unit& unit : board.units) saved.boxes[unit.id.text()] = numbersOfBox(unit.box);
    for (const layered::Frame& frame : arranged.frames) {
        if (frame.group == noCallGroup || !figure.frames.contains(frame.group)) continue;
        saved.frames[frame.group] = numbersOfBox(frame.box);
        saved.frames[frame.group].push_back(toHalves(frame.titleX));
    }

    for (std::size_t c = 0; c < figure.calls.size(); ++c) {
        SavedLayout::Numbers corners;
        for (const Point point : board.connectors[c].road.points)
            corners.insert(corners.end(), {toHalves(point.x), toHalves(point.y)});
        if (corners.size() >= 4)
            saved.lines[endsOfCall(figure, figure.calls[c])] = std::move(corners);
    }
    return std::make_shared<const SavedLayout>(std::move(saved));
}

std::optional<FigureParts> partsAsSaved(FigureParts whole, const SavedLayout& saved,
                                        const Survey& survey) {
    const auto isSaved = [&](const FigurePart& part) {
        return saved.boxes.contains(part.id.text());
    };
    if (std::ranges::none_of(whole.parts,
                             [&](const FigurePart& part) { return part.node && isSaved(part); }))
        return {};

    // The Jobs with a box in the side file stay. The window's arrangement has a place for all.
    if (survey.options().arrangement.empty()) whole = withoutManyJobs(std::move(whole), survey);

    FigureParts figure =
        simplified(std::move(whole), survey,
                   {.folds = saved.style.contains(SavedLayout::Style::Folded),
                    .omitsShared = saved.style.contains(SavedLayout::Style::NoShared),
                    .sharedLines = sharedLinesOf(saved)});
    if (saved.style.contains(SavedLayout::Style::NoFrames) && survey.options().groupBy.empty())
        figure = withoutFrames(std::move(figure));
    for (FigurePart& part : figure.parts)
        for (const auto& [style, flag] : stylesOfBoxes) part.*flag = saved.style.contains(style);

    if (!canBeSaved(figure)) return {};
    return figure;
}

ArrangedParts arrangeAsSaved(const FigureParts& figure, const SavedLayout& saved,
                             const Survey& survey) {
    return SavedArranger(figure, saved, survey).run();
}

Says wordsAsSaved(const SavedLayout& saved, const Survey& survey) {
    Says says = Says::Exceptions;
    for (const auto& [style, its] : stylesOfWords)
        if (saved.style.contains(style)) says = its;
    return survey.options().detail == application::Detail::Overview ? Says::Names : says;
}

} // namespace maqueta::diagram
