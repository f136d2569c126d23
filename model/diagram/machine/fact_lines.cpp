#include "diagram/machine/fact_lines.h"

#include "base/check.h"
#include "diagram/text/label_width.h"
#include "diagram/text/wrap.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double factGap = 0.45, aroundNews = 1, behindTaint = 0.45, leastMachineName = 5;
constexpr double wideHead = 20;

class FactPlacer {
public:
    FactPlacer(std::span<const FactLine> lines, const FactSizes& sizes)
        : sizes_(sizes), words_(sizes.lettering.px(smallWords, sizes.scale)) {
        for (const FactLine& line : lines)
            rows_.push_back({line, words_ <= line.box.h + 0.5 ? line.box.w + gap() : 0});
    }

    std::vector<PlacedFact> place(const MachineFacts& facts) {
        addName(facts.front());
        for (const MachineFact& fact : std::span(facts).subspan(1))
            if (fact.isNews() || fact.isRequired) add(fact);
        enlargeName();

        for (const MachineFact& fact : facts)
            if (fact.kind == Kind::Plain && !fact.isRequired && !fact.isDetail) add(fact);
        addTaints(facts);

        for (Entry& entry : entries_) lengthen(entry);
        for (const MachineFact& fact : facts)
            if (fact.isDetail && isWideCard()) add(fact);
        return inBoxes();
    }

private:
    using Kind = MachineFact::Kind;

    struct Row {
        FactLine line;
        double free = 0; // Each entry takes its width and a gap.
    };
    struct Entry {
        PlacedFact placed;
        std::size_t row = 0;
    };

    // A strip keeps its spare room for pods and for what happens to it.
    bool isWideCard() const {
        return !rows_.empty() && rows_.front().line.kind == FactLine::Kind::Right &&
               rows_.front().line.box.w >= wideHead * words_;
    }

    double gap() const { return factGap * words_; }

    double widthOf(const PlacedFact& placed) const {
        const double px = sizes_.lettering.px(placed.size, sizes_.scale);
        if (placed.is(Kind::Name)) return machineNameWidth(placed.text, px);
        if (placed.is(Kind::Plain)) return labelWidth(placed.text, px);

        const double around = placed.is(Kind::Taint) ? beforeTaint + behindTaint
                              : placed.hasOutline()  ? aroundNews
                                                     : 0;
        return labelWidth(placed.text, px, Typeface::Bold) + around * words_;
    }

    double roomFor(const PlacedFact& placed, const Row& row) const {
        const bool isNews = placed.fact && placed.fact->isNews();
        return row.free - gap() - (isNews ? 0 : row.line.spared) + 0.01;
    }

    void put(PlacedFact placed, std::size_t row, double width) {
        placed.box.w = width;
        rows_[row].free -= width + gap();
        entries_.push_back({std::move(placed), row});
    }

    // Returns whether the entry's line has room for it to become `other`.
    bool change(Entry& entry, PlacedFact other) {
        other.box.w = widthOf(other);
        const double more = other.box.w - entry.placed.box.w;
        if (more - gap() > roomFor(other, rows_[entry.row])) return false;

        rows_[entry.row].free -= more;
        entry.placed = std::move(other);
        return true;
    }

    bool hasName() const { return !entries_.empty() && entries_.front().placed.is(Kind::Name); }

    void addName(const MachineFact& name) {
        if (rows_.empty() || rows_.front().free == 0) return;

        const PlacedFact placed{&name, name.ways.back(), {}, rows_.front().line.kind};
        put(placed, 0, std::min(widthOf(placed), rows_.front().line.box.w));
    }

    void enlargeName() {
        for (double size = sizes_.largestName; hasName() && size > smallWords; --size) {
            PlacedFact larger = entries_.front().placed;
            larger.size = size;
            const bool isLowEnough =
                sizes_.lettering.px(size, sizes_.scale) <= rows_.front().line.box.h - 4;
            if (isLowEnough && change(entries_.front(), std::move(larger))) return;
        }
    }

    bool accepts(const FactLine& line, const MachineFact* fact) const {
        using enum FactLine::Kind;
        const auto isForTaints = [](const Row& row) { return row.line.kind == Taints; };
        const bool isTaint = !fact || fact->kind == Kind::Taint;
        if (isTaint && std::ranges::any_of(rows_, isForTaints)) return line.kind == Taints;
        if (line.kind == Edge) return !isTaint && fact->isNews() && fact->isRequired;
        return line.kind == Left || line.kind == Right;
    }

    bool addToAnyLine(PlacedFact placed) {
        for (std::size_t row = 0; row < rows_.size(); ++row) {
            placed.line = rows_[row].line.kind;
            const double width = widthOf(placed);
            const bool floats =
                placed.line == FactLine::Kind::Edge && rows_[row].line.box.h >= words_;
            const bool fits = floats || width <= roomFor(placed, rows_[row]);
            if (!accepts(rows_[row].line, placed.fact) || !fits) continue;

            put(std::move(placed), row, width);
            return true;
        }
        return false;
    }

    bool add(const MachineFact& fact) {
        // How long a machine has been silent is worth another line.
        if (fact.kind == Kind::Silence && addToAnyLine({&fact, fact.ways.front(), {}})) return true;

        PlacedFact placed{&fact, fact.ways.back(), {}};
        if (addToAnyLine(placed)) return true;
        if (!fact.isRequired || !hasName() || !accepts(rows_.front().line, &fact)) return false;

        placed.line = rows_.front().line.kind;
        const double lacking = widthOf(placed) - roomFor(placed, rows_.front());
        Box& name = entries_.front().placed.box;
        if (name.w - lacking < leastMachineName * words_) return false;

        name.w -= lacking;
        rows_.front().free += lacking;
        put(placed, 0, widthOf(placed));
        return true;
    }

    // A key that is wider than any line is shortened.
    bool addShortened(const MachineFact& taint) {
        for (std::size_t row = 0; row < rows_.size(); ++row) {
            const FactLine& line = rows_[row].line;
            if (line.kind != FactLine::Kind::Taints || rows_[row].free <= line.box.w) continue;

            put({&taint, taint.ways.back(), {}, line.kind}, row, line.box.w);
            return true;
        }
        return false;
    }

    // Those that have no room become a count, for which the last others may have to go as well.
    void addTaints(const MachineFacts& facts) {
        int unseen = 0;
        for (const MachineFact& fact : facts)
            if (fact.kind == Kind::Taint && !add(fact) && !addShortened(fact)) ++unseen;

        while (unseen > 0 && !entries_.empty() && entries_.back().placed.is(Kind::Taint)) {
            if (addToAnyLine({nullptr, '+' + std::to_string(unseen), {}})) return;

            Entry& last = entries_.back();
            const double forCount = 2 * words_;
            const bool narrows =
                last.placed.box.w - forCount >= (beforeTaint + behindTaint) * words_;
            rows_[last.row].free += narrows ? forCount : last.placed.box.w + gap();
            if (narrows) {
                last.placed.box.w -= forCount;
            } else {
                entries_.pop_back();
                ++unseen;
            }
        }
    }

    void lengthen(Entry& entry) {
        if (!entry.placed.fact) return;

        // The first wording of the usual taint only says which it is.
        const std::vector<std::string>& ways = entry.placed.fact->ways;
        for (const std::string& way :
             std::span(ways).subspan(ways.front() == controlPlaneTaint ? 1 : 0)) {
            PlacedFact longer = entry.placed;
            longer.text = way;
            if (way == entry.placed.text || change(entry, std::move(longer))) return;
        }
    }

    // A name that is too wide takes two lines if each half then fits.
    void addNameInBoxes(PlacedFact name, std::vector<PlacedFact>& out) const {
        constexpr double pitch = 1.2, twoLines = 2.7;
        if (name.line == FactLine::Kind::Name && name.box.h >= twoLines * words_) {
            name.box.y += pitch * words_;
            name.box.h -= pitch * words_;

            const auto [above, below] = brokenName(name.text);
            const bool breaks = widthOf(name) > name.box.w + 0.01 && !above.empty() &&
                                std::max(machineNameWidth(above, words_),
                                         machineNameWidth(below, words_)) <= name.box.w + 0.01;
            if (breaks) {
                out.push_back(
                    {name.fact, std::string(above), name.box.movedBy({0, -pitch * words_})});
                name.text = std::string(below);
            }
        }
        out.push_back(std::move(name));
    }

    std::vector<PlacedFact> inBoxes() {
        std::vector<PlacedFact> out;
        for (auto& [placed, row] : entries_) {
            Box& free = rows_[row].line.box;
            const bool isAtRight = placed.line == FactLine::Kind::Right && !placed.is(Kind::Name);
            const double width = placed.box.w;
            placed.box = {isAtRight ? free.right() - width : free.x, free.y, width, free.h};
            free.x += isAtRight ? 0 : width + gap();
            free.w -= width + gap();

            if (placed.is(Kind::Name))
                addNameInBoxes(std::move(placed), out);
            else
                out.push_back(std::move(placed));
        }
        return out;
    }

    const FactSizes& sizes_;
    const double words_;
    std::vector<Row> rows_;
    std::vector<Entry> entries_;
};

} // namespace

std::vector<PlacedFact> placeFacts(const MachineFacts& facts, std::span<const FactLine> lines,
                                   const FactSizes& sizes) {
    MAQUETA_CHECK(!facts.empty() && facts.front().kind == MachineFact::Kind::Name);
    return FactPlacer(lines, sizes).place(facts);
}

// A longer name is shortened to what tells it from the others.
double widthOfName(const MachineFacts& facts) {
    constexpr double longest = 20;
    return std::min(longest, machineNameWidth(facts.front().ways.back(), 1)) + factGap;
}

double widthOfState(const MachineFacts& facts) {
    double width = 0;
    for (const MachineFact& fact : std::span(facts).subspan(1))
        if (fact.isRequired) width += labelWidth(fact.ways.back(), 1, Typeface::Bold) + factGap;
    return width;
}

} // namespace maqueta::diagram
