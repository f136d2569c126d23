#include "diagram/figure/part_blocks.h"

#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

layered::Block blockOfPart(const FigurePart& part, Point size) {
    using Role = FigurePart::Role;

    // The name comes first, so that the layout breaks ties by name.
    const std::string key = (part.isRest ? "~" : part.name + ' ') + part.key;
    layered::Block block{key, part.group, size.x, size.y};
    if (part.role == Role::Visitors) block.stands = layered::Stands::First;
    const bool isOfData = shapeOf(part) == Role::Store || shapeOf(part) == Role::Queue;
    if (isOfData) block.stands = layered::Stands::Last;
    block.grows = part.role != Role::Visitors;
    block.round = isOfData || isWayIn(part);
    return block;
}

// Returns Link::style, which decides with which other lines the call may share a trunk.
int linkStyleOf(const FigureParts& figure, const FigureCall& call, bool named) {
    enum : std::uint8_t { Solid, Broken, Dashed, FirstPerCaller };
    if (call.problem) return Broken;

    // On a workload's trunk an entry would seem to lead to all that the workload calls.
    const bool isBranchOfEntry = figure.parts[call.from].role == FigurePart::Role::Entry &&
                                 std::ranges::count(figure.calls, call.from, &FigureCall::from) > 1;
    if (named || isBranchOfEntry) return FirstPerCaller + int(call.from);
    return call.dashed ? Dashed : Solid;
}

} // namespace

PartBlocks::PartBlocks(const FigureParts& figure, Says says, const Survey& survey, bool tall)
    : figure_(figure)
    , says_(says)
    , survey_(survey)
    , page_{survey.options().pageWidth, survey.options().pageHeight}
    , tall_(tall) {}

Point PartBlocks::sizeOf(std::size_t part) const {
    const Point size = Face(figure_.parts[part], says_, survey_).size();
    return tall_ && figure_.parts[part].role != FigurePart::Role::Visitors ? size + Point{0, 9}
                                                                           : size;
}

// Returns the size of the ports beside the call's arrowhead, or zero if they are not shown.
Point PartBlocks::portLabelSize(const FigureCall& call) const {
    const bool shown = hasEntryPorts() ? figure_.parts[call.to].role == FigurePart::Role::Entry
                                       : says_ != Says::Names;
    if (!shown || call.ports.empty() || call.hasUsualPort) return {};
    return {labelWidth(portsText(call.ports, 2), figureCode) + 6, 17};
}

std::vector<std::size_t> PartBlocks::callsFrom(const std::vector<std::size_t>& parts) const {
    std::vector<std::size_t> calls = cluster::allIndices(figure_.calls.size());
    std::erase_if(calls,
                  [&](std::size_t c) { return !base::isAmong(figure_.calls[c].from, parts); });
    return calls;
}

layered::Input PartBlocks::inputOf(const std::vector<std::size_t>& parts) const {
    layered::Input input{.pageWidth = page_.x, .pageHeight = page_.y, .effort = &survey_.effort()};
    for (const auto& [key, title] : figure_.frames)
        input.groups.push_back({key, labelWidth(title, figureBold) + 22, 28});

    std::vector<std::size_t> blockOf(figure_.parts.size());
    for (const std::size_t p : parts) {
        blockOf[p] = input.blocks.size();
        input.blocks.push_back(blockOfPart(figure_.parts[p], sizeOf(p)));
    }

    for (const std::size_t c : callsFrom(parts)) {
        const FigureCall& call = figure_.calls[c];
        const bool named = !call.paths.empty() && (says_ != Says::Names || !call.label.empty());
        layered::Link link{.from = blockOf[call.from],
                           .to = blockOf[call.to],
                           .style = linkStyleOf(figure_, call, named),
                           .words = portLabelSize(call)};
        if (named) {
            const double pathWidth = labelWidth(pathTexts(call).back(), figureCode);
            link.words = {std::max(link.words.x, pathWidth + 6), link.words.y + 17};
            link.name = pathWidth + 14;
        }
        input.links.push_back(link);
    }
    return input;
}

ArrangedParts placed(const layered::Input& input) {
    layered::Placement placement = layered::place(input);
    std::vector<layered::Route> routes = layered::route(input, placement);
    return {.boxes = std::move(placement.boxes),
            .routes = std::move(routes),
            .frames = std::move(placement.frames),
            .bounds = placement.bounds,
            .rightwards = input.rightwards,
            .wrapped = placement.wrapped};
}

void moveBy(ArrangedParts& all, Point by) {
    for (Box& box : all.boxes) box = box.movedBy(by);
    for (layered::Frame& frame : all.frames) frame.box = frame.box.movedBy(by);
    for (layered::Route& route : all.routes)
        for (auto* points : {&route.road.points, &route.gaps})
            for (Point& point : *points) point = point + by;
    for (Label& word : all.words) word.at = word.at + by;
    all.bounds = all.bounds.movedBy(by);
}

Box PartBlocks::put(ArrangedParts of, const std::vector<std::size_t>& parts, Point corner,
                    ArrangedParts& out) const {
    const std::vector<std::size_t> calls = callsFrom(parts);
    moveBy(of, corner - of.bounds.corner());
    for (std::size_t b = 0; b < parts.size(); ++b) out.boxes[parts[b]] = of.boxes[b];
    for (std::size_t r = 0; r < calls.size(); ++r) out.routes[calls[r]] = std::move(of.routes[r]);
    return of.bounds;
}

double usualWidthOf(std::vector<double> widths) {
    if (widths.empty()) return 0;
    std::ranges::sort(widths);
    return *std::prev(std::ranges::upper_bound(widths, 1.45 * widths[widths.size() / 2]));
}

void alignLoneBlocks(layered::Input& input, std::string_view group) {
    std::vector<double> widths;
    for (const layered::Block& block : input.blocks)
        if (block.group == group) widths.push_back(block.width);
    for (const double usual = usualWidthOf(widths); layered::Block & block : input.blocks)
        if (block.group == group) block.width = std::max(block.width, usual);
}

} // namespace maqueta::diagram
