#include "diagram/figure/application_figure.h"

#include "base/strings.h"
#include "diagram/figure/corrected/saved_layout.h"

#include <ranges>
#include <span>

namespace maqueta::diagram {
namespace {

void frameLoneParts(FigureParts& figure, const Survey& survey) {
    bool others = false;
    for (std::size_t p = 0; p < figure.parts.size(); ++p) {
        FigurePart& part = figure.parts[p];
        if (!part.group.empty() || part.isHub || part.atFoot || hasLine(figure, p)) continue;
        others = others || part.lacksLines;
        part.atFoot = !survey.options().fillsPage;
        figure.frames[part.group = noCallGroup] =
            survey.say({survey.graph().hidesCalls ? MAQUETA_TEXT("Board", "No call shown")
                        : others                  ? MAQUETA_TEXT("Board", "No other known call")
                                                  : MAQUETA_TEXT("Board", "No known call")});
    }
}

bool hasDistinctNames(const FigureParts& figure) {
    std::set<std::string> names;
    return std::ranges::all_of(figure.parts, [&](const FigurePart& part) {
        return isWayIn(part) || names.insert(part.name).second;
    });
}

// Several workloads would then fill the first band, and leave the others empty.
bool isAllBehindEntries(const FigureParts& figure) {
    return std::ranges::count_if(figure.parts, &FigurePart::pods) >= 3 &&
           std::ranges::all_of(std::views::iota(0UZ, figure.parts.size()),
                               [&](std::size_t part) { return hasLine(figure, part); });
}

struct ArrangedFigure {
    FigureParts figure;
    ArrangedParts arranged = {};
};

ArrangedFigure arrangedAnew(FigureParts figure, const Survey& survey) {
    const LayoutOptions& options = survey.options();
    const bool knowsCalls = figure.knowsCalls;
    // Frames that somebody has asked for go before the bands.
    figure.knowsCalls =
        knowsCalls || !figure.frames.empty() || figure.sharesVolumes || isAllBehindEntries(figure);
    ArrangedParts arranged = arrangeWithMostDetail(figure, survey);

    // A slide rather loses its frames than its parts.
    if (!arranged.fits && options.fillsPage && options.groupBy.empty() &&
        hasDistinctNames(figure)) {
        FigureParts bare = withoutFrames(figure);
        if (ArrangedParts one = arrangeParts(bare, Says::Names, survey); one.fits) {
            figure = std::move(bare);
            arranged = std::move(one);
        }
    }

    figure.knowsCalls = knowsCalls;
    return {std::move(figure), std::move(arranged)};
}

// From the fullest figure to the emptiest. Jobs are the first to go, and stores are the last to
// lose their lines. A stage that changes nothing is left out.
std::vector<FigureParts> stagesOf(const FigureParts& whole, const Survey& survey) {
    using enum SharedLines;
    const FigureParts lasting = withoutManyJobs(whole, survey);
    std::vector<FigureParts> stages;
    for (const auto& [parts, folds, lines] : {std::tuple{&whole, false, All},
                                              {&lasting, false, All},
                                              {&lasting, false, OfStores},
                                              {&lasting, true, OfStores},
                                              {&lasting, true, None}}) {
        FigureParts figure = simplified(*parts, survey, {folds, survey.options().fillsPage, lines});
        if (figure.knowsCalls) frameLoneParts(figure, survey);

        const bool isSame = !stages.empty() && stages.back().parts.size() == figure.parts.size() &&
                            stages.back().calls.size() == figure.calls.size();
        if (isSame && !folds) stages.pop_back(); // Crossings are then no reason to go on.
        if (!isSame || !folds) stages.push_back(std::move(figure));
    }
    return stages;
}

// The lines of monitors and registries are worth no crossing, and no line that points back. Those
// of other hubs are worth some.
bool isTangled(const ArrangedFigure& tried) {
    const std::size_t crossings = layered::crossingsOf(tried.arranged.routes);
    const auto isOtherHub = [](const FigurePart& part) {
        return part.isHub && !holdsData(part) && !isRegistry(part);
    };
    if (std::ranges::any_of(tried.figure.parts, isOtherHub))
        return 4 * crossings > tried.figure.parts.size();

    const auto axis = tried.arranged.rightwards ? &Point::x : &Point::y;
    const auto pointsBack = [&](const layered::Route& route) {
        const std::vector<Point>& points = route.road.points;
        return !points.empty() && points.back().*axis < points.front().*axis;
    };
    return crossings > 0 || std::ranges::any_of(tried.arranged.routes, pointsBack);
}

// Parts are folded, and lines are counted, only where the page is too small for all.
ArrangedFigure arrangedOnPage(const FigureParts& whole, const Survey& survey) {
    const std::vector<FigureParts> stages = stagesOf(whole, survey);
    for (const FigureParts& stage : std::span(stages).first(stages.size() - 1)) {
        if (!mayFit(stage, survey)) continue;

        ArrangedFigure tried = arrangedAnew(stage, survey);
        const bool hasAllLines = stage.sharedLines == SharedLines::All;
        if (tried.arranged.fits && !(hasAllLines && isTangled(tried))) return tried;
        survey.effort() = layered::Effort(survey.options().stop);
    }
    return arrangedAnew(stages.back(), survey);
}

bool needsGroupsFolded(const ArrangedFigure& all, const LayoutOptions& options) {
    const Box& bounds = all.arranged.bounds;
    const bool shrinks = options.fillsPage && bounds.w <= mostShrunkSlide * options.pageWidth &&
                         bounds.h <= mostShrunkSlide * options.pageHeight;
    return !all.figure.frames.empty() && (options.larger > 1 || (!all.arranged.fits && !shrinks));
}

// A path that finds no room beside its line goes into the box that it leads to.
void movePathsIntoBoxes(const std::vector<std::size_t>& calls, FigureParts& figure) {
    for (const std::size_t c : calls) {
        FigureCall& call = figure.calls[c];
        FigurePart& target = figure.parts[call.to];
        call.pathsInBox = true;
        if (const std::string paths = pathTexts(call).front(); !base::isAmong(paths, target.facts))
            target.facts.insert(target.facts.begin(), paths);
        target.hasCounts = target.hasCounts || !call.label.empty();
    }
}

// It is empty when the user has neither corrected the figure nor arranged the window.
application::SavedLayout layoutOfUser(const FigureParts& whole, const Survey& survey) {
    const LayoutOptions& options = survey.options();
    if (!options.arrangement.empty()) return layoutOfArrangement(whole, survey);
    return options.sideFile ? options.sideFile->layout : application::SavedLayout();
}

} // namespace

void drawFigure(const Survey& survey, Board& board) {
    const FigureParts whole = partsOf(survey);
    if (whole.parts.empty()) return;

    const application::SavedLayout layout = layoutOfUser(whole, survey);
    const std::optional<FigureParts> saved = partsAsSaved(whole, layout, survey);
    board.losesArrangement = !saved && !survey.options().arrangement.empty();

    ArrangedFigure all = saved ? ArrangedFigure{*saved, arrangeAsSaved(*saved, layout, survey)}
                               : arrangedOnPage(whole, survey);
    if (needsGroupsFolded(all, survey.options())) {
        // Folded groups have few lines, so all are drawn.
        const FigureParts folded =
            withGroupsFolded(whole.frames.empty() ? all.figure : whole, survey);
        drawParts(survey, folded, arrangeParts(folded, Says::Names, survey), board);
        return;
    }

    const Board empty = board;
    if (const auto unsaid = drawParts(survey, all.figure, all.arranged, board); !unsaid.empty()) {
        movePathsIntoBoxes(unsaid, all.figure);
        all = saved ? ArrangedFigure{all.figure, arrangeAsSaved(all.figure, layout, survey)}
                    : arrangedAnew(all.figure, survey);
        board = empty;
        drawParts(survey, all.figure, all.arranged, board);
    }
    board.saved = savedLayoutOf(all.figure, all.arranged, board);
}

} // namespace maqueta::diagram
