// Without known calls, the parts stand in three bands: the way in, the inside and the data.
#include "diagram/figure/part_blocks.h"

namespace maqueta::diagram {
namespace {

constexpr double forBandTitle = 64, leastInBand = 117, aroundBand = 11, betweenBands = 9;
constexpr double betweenColumns = 13; // As between the parts of a page.
constexpr double belowBandTitle = 17;

class BandArranger : PartBlocks {
public:
    explicit BandArranger(const PartBlocks& blocks) : PartBlocks(blocks) {}

    // Titles above the rows leave room for one more column, which a long figure needs.
    ArrangedParts run() {
        ArrangedParts out = inBands();
        // The title of the owners of stores is too long to stand beside them.
        const bool longTitle = std::ranges::any_of(figure_.parts, &FigurePart::hasOwnStore);
        if (!longTitle && (page_.y <= 0 || out.bounds.h <= (fills() ? 1 : 0.7) * page_.y))
            return out;
        indent_ = aroundBand;
        head_ = belowBandTitle;
        ArrangedParts wider = inBands();
        // A slide that must shrink its words has longer rows for it.
        for (int round = 0; fills() && wider.bounds.h > page_.y && round < 12; ++round) {
            page_ = page_ * 1.08;
            wider = inBands();
        }
        return longTitle || wider.bounds.h < out.bounds.h ? wider : out;
    }

private:
    layered::Input bandInput(const std::vector<std::size_t>& parts) const {
        layered::Input input = inputOf(parts);
        input.pageWidth -= indent_ + aroundBand;
        for (layered::Block& block : input.blocks) block.group.clear();
        return input;
    }

    // It runs from left to right: beside the band's title, or else below it.
    Box putWayIn(const std::vector<std::size_t>& parts, ArrangedParts& out) const {
        layered::Input input = bandInput(parts);
        for (layered::Block& block : input.blocks)
            if (block.grows && !fills()) block.width = std::max(block.width, leastInBand);
        const double beside = input.pageWidth, whole = page_.x - 2 * aroundBand;
        input.rightwards = true;
        ArrangedParts one = placed(input);
        input.rightwards = one.bounds.w <= whole;
        if (input.rightwards && !fills()) input.stretch.x = one.bounds.w < 0.8 * beside ? 1.6 : 1;
        if (ArrangedParts other = placed(input); !input.rightwards || other.bounds.w <= beside)
            one = std::move(other);
        const double spare = fills() ? 0 : std::max(0.0, beside - one.bounds.w);
        const Point corner =
            one.bounds.w <= beside
                ? Point{indent_ + spare / 2, aroundBand + (spare < 2 * forBandTitle ? head_ : 0)}
                : Point{aroundBand, aroundBand + belowBandTitle};
        return put(std::move(one), parts, corner, out);
    }

    Box putRows(const std::vector<std::size_t>& parts, double least, bool centred, double y,
                ArrangedParts& out) const {
        layered::Input input = bandInput(parts);
        const double height = std::ranges::max(input.blocks, {}, &layered::Block::height).height;
        for (layered::Block& block : input.blocks) {
            block.height = height;
            block.width = std::max(block.width, least);
        }
        alignLoneBlocks(input, "");
        ArrangedParts one = placed(input);
        const double spare = centred ? std::max(0.0, input.pageWidth - one.bounds.w) : 0;
        return put(std::move(one), parts, {indent_ + spare / 2, y}, out);
    }

    struct BandParts {
        std::vector<std::size_t> entry, inside, data;
        bool ownersLast = false;
    };

    BandParts partsOfBands() const {
        BandParts parts;
        for (std::size_t p = 0; p < figure_.parts.size(); ++p) {
            std::vector<std::size_t>& band =
                holdsData(figure_.parts[p]) ? parts.data : parts.inside;
            (hasLine(figure_, p) ? parts.entry : band).push_back(p);
        }

        // Where all stores are signs, their owners take the place of the data.
        const auto isOwner = [&](std::size_t p) { return figure_.parts[p].hasOwnStore; };
        parts.ownersLast = parts.data.empty() && std::ranges::any_of(parts.inside, isOwner);
        if (parts.ownersLast) {
            std::ranges::copy_if(parts.inside, std::back_inserter(parts.data), isOwner);
            std::erase_if(parts.inside, isOwner);
        }
        return parts;
    }

    // All rows keep to the same columns, unless a name is much longer. Returns their width, and
    // whether they leave room at the sides.
    std::pair<double, bool> columnsOf(const BandParts& parts) const {
        if (fills()) return {0, false};

        const bool isListed = figure_.parts.front().isListed;
        const double most = (isListed ? 2 : head_ > 0 ? 1.46 : 1.25) * leastInBand;
        double column = leastInBand;
        for (const auto* band : {&parts.inside, &parts.data})
            for (const std::size_t p : *band)
                if (sizeOf(p).x <= most) column = std::max(column, sizeOf(p).x);

        const double room = page_.x - indent_ - aroundBand + betweenColumns;
        const auto longest = double(std::max(parts.inside.size(), parts.data.size()));
        const double columns = std::min(longest, std::floor(room / (column + betweenColumns)));
        if (columns <= 0) return {column, true};

        const double widest = std::floor(room / columns) - betweenColumns;
        if (columns >= 4 || isListed) return {widest, false};
        return {std::min(column + 44, widest), true};
    }

    ArrangedParts inBands() const {
        const BandParts parts = partsOfBands();
        const auto [column, centred] = columnsOf(parts);
        ArrangedParts out{.boxes = std::vector<Box>(figure_.parts.size()),
                          .routes = std::vector<layered::Route>(figure_.calls.size())};
        std::array<Box, 3> bands; // Around their parts.
        const auto nextY = [&] {
            const Box above = united(bands[0], bands[1]);
            return head_ +
                   (above.empty() ? aroundBand : above.bottom() + 2 * aroundBand + betweenBands);
        };

        if (!parts.entry.empty())
            bands[0] = united(putWayIn(parts.entry, out), {indent_, aroundBand, 1, 1});
        if (!parts.inside.empty()) bands[1] = putRows(parts.inside, column, centred, nextY(), out);
        if (!parts.data.empty()) bands[2] = putRows(parts.data, column, centred, nextY(), out);
        frameBands(bands, parts.ownersLast, out);
        return out;
    }

    void frameBands(const std::array<Box, 3>& bands, bool ownersLast, ArrangedParts& out) const {
        const std::array titles{MAQUETA_TEXT("Board", "Entry"), MAQUETA_TEXT("Board", "Inside"),
                                ownersLast
                                    ? MAQUETA_TEXT("Board", "Inside, each with its own store")
                                    : MAQUETA_TEXT("Board", "Data")};
        const Box all = grown(united(united(bands[0], bands[1]), bands[2]), aroundBand);
        out.bounds = {0, 0,
                      std::max(all.right(), fills() ? all.bottom() * page_.x / page_.y : page_.x),
                      all.bottom()};
        for (std::size_t band = 0; band < bands.size(); ++band)
            if (const Box& parts = bands.at(band); !parts.empty()) {
                const double top = parts.y - aroundBand - (band > 0 ? head_ : 0);
                out.frames.push_back({survey_.say({titles.at(band)}),
                                      {0, top, out.bounds.w, parts.bottom() + aroundBand - top}});
            }
    }

    double indent_ = forBandTitle, head_ = 0; // The room for a title: beside or above the rows.
};

} // namespace

ArrangedParts arrangeInBands(const PartBlocks& blocks) {
    return BandArranger(blocks).run();
}

} // namespace maqueta::diagram
