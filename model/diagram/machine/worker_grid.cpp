#include "diagram/machine/worker_grid.h"

#include "diagram/layout/band.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace maqueta::diagram {
namespace {

// A card is at least so many small words wide at each fold.
constexpr double narrowestCard[] = {12, 12, 9, 7};

CardPlan planFor(const CardContents& contents, WorkerRows rows, double width, const Band& band) {
    WorkerCard like;
    like.box.w = width;
    like.rows = rows;
    like.words = band.words;
    return {contents, like, band.fold};
}

// Returns the width of the longest row, in small words.
double longestRowOf(const CardContents& contents) {
    constexpr double podInRow = 1.4;
    double longest = 0;
    for (const CardContent& card : contents.cards)
        for (const PodRow& row : card.all.brief)
            longest =
                std::max(longest, row.name + podInRow * static_cast<double>(row.slots.size()));
    return longest;
}

bool cutsNames(const CardContents& contents, double width, double words) {
    constexpr double edges = 3;
    const auto cutsTitle = [&](const CardContent& card) {
        return nameAt + switchRoom + (card.name + edges) * words > width;
    };
    return longestRowOf(contents) + edges > width / words ||
           std::ranges::any_of(contents.cards, cutsTitle);
}

bool dropsZones(const CardContents& contents, double width, double words) {
    constexpr double edges = 24;
    return std::ranges::any_of(contents.cards, [&](const CardContent& card) {
        const double name = card.name * std::max(words, 16.0);
        return card.zone > 0 && nameAt + switchRoom + edges + name + card.zone * words > width;
    });
}

// Nothing limits such a picture, so its cards are as wide as their names.
CardGrid gridWithoutRoom(const CardContents& contents, WorkerRows rows, const Band& band) {
    constexpr double usual = 260, widest = 520, widestGrid = 1900, edges = 28, forNews = 91;
    const std::size_t n = contents.cards.size();
    double width = std::max(usual, longestRowOf(contents) * band.words + edges);
    for (const CardContent& card : contents.cards)
        width = std::max(width, nameAt + switchRoom + card.name * band.words + forNews);
    CardGrid grid{.columns = n > 16 ? 6U : 4U, .cellW = std::min(width, widest)};
    if (n == 5 || n == 6) grid.columns = grid.width(n) <= widestGrid ? n : 3;
    const CardPlan plan = planFor(contents, rows, grid.cellW, band);
    grid.cellH = plan.leastHeight();
    return grid;
}

// In small font sizes.
double widestCardOf(const CardContents& contents) {
    constexpr double usualWidest = 34, edges = 3;
    double widest = std::max(usualWidest, longestRowOf(contents) + edges);
    for (const CardContent& card : contents.cards) {
        widest = std::max(widest, card.name + usualWidest / 3);
        for (const WantedNote& note : card.notes) widest = std::max(widest, note.width / 2 + edges);
    }
    return widest;
}

CardGrid withHeightOfBand(CardGrid grid, const CardContents& contents, WorkerRows extra,
                          const Band& band) {
    const auto rows = static_cast<double>(grid.rows(contents.cards.size()));
    const double share = (band.height + cardGap) / rows - cardGap;
    const double useful = planFor(contents, extra, grid.cellW, band).usefulHeight();
    // The lowest card still has its name and one line.
    const double least = band.fold == Fold::Least ? 3.2 * band.words : grid.cellH;
    grid.cellH = std::max(least, std::min(share, useful));

    const CardPlan plan = planFor(contents, extra, grid.cellW, band);
    if (grid.cellH < plan.wholeHeight() || cutsNames(contents, grid.cellW, band.words))
        grid.fitting = Fitting::CutsNames;
    else if (!plan.holdsLargePods(grid.cellH))
        grid.fitting = Fitting::SmallPods;
    return grid;
}

} // namespace

CardGrid workerGridOf(const CardContents& contents, WorkerRows extra, const Band& band) {
    const std::size_t n = contents.cards.size();
    if (n == 0) return {};
    if (band.height <= 0) return gridWithoutRoom(contents, extra, band);

    constexpr double comfortable = 16; // In small font sizes.
    const double widest = widestCardOf(contents) * band.words;
    const double narrowest = band.words * narrowestCard[static_cast<std::size_t>(band.fold)];

    // Cards take another row while that fits and they are narrow, or while that saves height.
    std::optional<CardGrid> best;
    for (std::size_t rows = 1; rows <= n; ++rows) {
        CardGrid grid{.columns = (n + rows - 1) / rows};
        const double share = (band.width + cardGap) / static_cast<double>(grid.columns) - cardGap;
        if (grid.rows(n) != rows || (share < narrowest && grid.columns > 1)) continue;

        grid.cellW = std::floor(share);
        // A card is wider than looks good only where it would have to shorten names.
        if (share > widest) {
            grid.cellH = planFor(contents, extra, widest, band).wholeHeight();
            if (grid.height(n) <= band.height) grid.cellW = widest;
        }
        grid.cellH = planFor(contents, extra, grid.cellW, band).leastHeight();
        if (!best || grid.height(n) <= std::max(band.height, best->height(n))) best = grid;

        const bool fits = best->height(n) <= band.height;
        // A single row rather narrows, so that a panel at the side moves no card to another row.
        const bool keepsOneRow = rows == 1 && !cutsNames(contents, share, band.words) &&
                                 !dropsZones(contents, share, band.words);
        const bool wideEnough = keepsOneRow || share >= comfortable * band.words;
        if (share >= widest || (fits && wideEnough)) break;
    }
    return withHeightOfBand(*best, contents, extra, band);
}

WorkerCard workerCardAt(std::uint32_t machine, const Box& box, WorkerRows rows) {
    WorkerCard card;
    card.machine = machine;
    card.box = box;
    card.rows = rows;
    card.entry = {box.centre().x, box.y};
    return card;
}

} // namespace maqueta::diagram
