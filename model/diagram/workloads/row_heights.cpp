// When room is short, bystanders get one line each, and then share the last row.
#include "diagram/workloads/rows.h"

#include "picture/indices.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr double namespaceRow = 1.6, bystanderRow = 4.4, rowOnPaper = 4.4;
constexpr double leastOpenness = 0.6; // Bystanders fold before open rows get lower than this.

bool isOpenGroup(const RowGroup& group) {
    return group.rank == RowGroup::Rank::Open;
}

const std::string& namespaceOf(const RowGroup& group) {
    return group.rows.front().object.ns;
}

double heightOfGroup(const RowGroup& group, double openness) {
    double height = 0;
    for (const GridRow& row : group.rows)
        height += row.least + (isOpenGroup(group) ? openness * (row.most - row.least) : 0);
    return height;
}

bool namesNamespaces(const std::vector<RowGroup>& groups) {
    return std::ranges::any_of(groups, [&](const RowGroup& group) {
        return group.isOutsideContext ||
               (!namespaceOf(group).empty() && namespaceOf(group) != namespaceOf(groups.front()));
    });
}

// Counts claims instead of naming them, from the last, until the group is no higher than that.
void foldClaims(RowGroup& group, double height) {
    std::vector<GridRow>& rows = group.rows;
    const auto isClaim = [](const GridRow& row) { return row.claim != nullptr; };
    if (heightOfGroup(group, 0) <= height || std::ranges::count_if(rows, isClaim) < 2) return;

    const auto rest = [&] { return std::ranges::find(rows, GridRow::Kind::Rest, &GridRow::kind); };
    if (rest() == rows.end())
        rows.push_back(
            {.kind = GridRow::Kind::Rest, .owner = rows.front().owner, .most = oneLineRow});
    for (std::size_t i = rows.size() - 1; i > 0 && heightOfGroup(group, 0) > height; --i) {
        if (!isClaim(rows[i])) continue;
        rows.erase(rows.begin() + std::ptrdiff_t(i));
        ++rest()->count;
    }
}

// Returns indices in the order in which the groups get room: by rank, or else from `first` on.
std::vector<std::size_t> candidatesOf(const std::vector<RowGroup>& groups,
                                      std::optional<std::size_t> first) {
    if (!first)
        return cluster::indicesBy(groups.size(), [&](std::size_t i) {
            return std::pair(groups[i].rank, groups[i].storiesAgo);
        });

    std::vector<std::size_t> rest = cluster::allIndices(groups.size());
    rest.erase(rest.begin(), rest.begin() + std::ptrdiff_t(*first));
    return rest;
}

// For as long as they fit. What is open or kept is shown even if the view must scroll, unless the
// person has scrolled the list.
std::vector<bool> groupsThatFit(std::vector<RowGroup>& groups, double height, std::size_t most,
                                std::optional<std::size_t> first) {
    using enum RowGroup::Rank;
    const double heading = namesNamespaces(groups) ? namespaceRow : 0;
    std::vector<bool> shown(groups.size());
    std::set<std::string> namespaces;
    std::size_t count = 0;
    double forOpenRows = 0; // Only bystanders have to leave it free.

    for (const std::size_t i : candidatesOf(groups, first)) {
        RowGroup& group = groups[i];
        if (namespaces.insert(namespaceOf(group)).second) height -= heading;
        const double forTheRest = ++count == groups.size() ? 0 : oneLineRow;
        const double free = height - forTheRest - (group.rank > Unwell ? forOpenRows : 0);

        std::vector<GridRow> whole = group.rows;
        if (!isOpenGroup(group)) foldClaims(group, free);
        const bool mustShow = count == 1 || (!first && group.rank <= Kept);
        if (!mustShow && (heightOfGroup(group, 0) > free || count > most)) {
            group.rows = std::move(whole);
            break;
        }

        shown[i] = true;
        height -= heightOfGroup(group, 0);
        forOpenRows += heightOfGroup(group, leastOpenness) - heightOfGroup(group, 0);
    }
    return shown;
}

ScrolledList listOfRows(const std::vector<RowGroup>& groups, const std::vector<bool>& fits,
                        std::size_t first) {
    ScrolledList list{.isVertical = true, .all = groups.size(), .first = first};
    while (!list.showsEnd() && fits[first + list.following]) ++list.following;

    for (std::size_t i = 0; i < groups.size(); ++i)
        if (fits[i])
            for (const GridRow& row : groups[i].rows) list.shown.push_back(row.object);
    return list;
}

void foldInto(GridRow& last, const RowGroup& group, std::vector<api::ObjectId>& folded) {
    const GridRow& first = group.rows.front();
    const bool waits = first.owner ? first.owner->ready < first.owner->wanted
                                   : first.claim && first.claim->volume.empty();
    last.count += first.kind != GridRow::Kind::Blank;
    last.unwell += group.rank == RowGroup::Rank::Unwell || waits;

    for (const GridRow& row : group.rows) {
        last.pods.insert(last.pods.end(), row.pods.begin(), row.pods.end());
        last.hasVerdicts |= row.hasVerdicts;
        if (!row.object.empty()) folded.push_back(row.object);
    }
}

// The largest value up to `high` at which `fits` holds, or else 0.
template <class Fits>
double largestThatFits(double high, const Fits& fits) {
    constexpr int halvings = 16;
    double low = 0;
    for (int i = 0; i < halvings; ++i) {
        const double middle = (low + high) / 2;
        (fits(middle) ? low : high) = middle;
    }
    return low;
}

// Before the view scrolls, the row with the Scheduler's verdicts gives up all but two lines.
void lowerVerdicts(std::vector<RowGroup>& groups, double height) {
    double excess = -height;
    for (const RowGroup& group : groups) excess += heightOfGroup(group, 0);
    if (height == 0 || excess <= 0) return;

    for (RowGroup& group : groups)
        for (GridRow& row : group.rows)
            if (row.hasVerdicts && row.least > twoLineRow)
                row.least = std::max(twoLineRow, row.least - excess);
}

// Open rows grow first. The others rise to one level, so a row that needs more seldom moves any.
void shareHeight(std::span<RowGroup> groups, double height) {
    const auto assign = [&](double openness, double level) {
        double sum = 0;
        for (RowGroup& group : groups)
            for (GridRow& row : group.rows) {
                row.height = isOpenGroup(group) ? row.least + openness * (row.most - row.least)
                                                : std::clamp(level, row.least, row.most);
                sum += row.height;
            }
        return sum;
    };
    if (height == 0) {
        assign(0.8, rowOnPaper);
        return;
    }

    const double highest = std::ranges::any_of(groups, isOpenGroup) ? bystanderRow : height;
    const double openness =
        largestThatFits(1, [&](double tried) { return assign(tried, 0) <= height; });
    assign(openness, largestThatFits(
                         highest, [&](double tried) { return assign(openness, tried) <= height; }));
}

// What the person opens or closes changes only the heights from there on.
void takeRowsOfPerson(std::span<RowGroup> groups, double height) {
    constexpr double noRoom = 0.001; // 0 would mean any height.
    for (std::size_t i = 0; i < groups.size(); ++i) {
        RowGroup& group = groups[i];
        if (!group.byPerson.empty()) {
            group.rows = std::move(group.byPerson);
            group.rank = group.rows.front().isOpen ? RowGroup::Rank::Open : RowGroup::Rank::Kept;
            shareHeight(groups.subspan(i), height);
        }
        for (const GridRow& row : group.rows)
            if (height > 0) height = std::max(noRoom, height - row.height);
    }
}

} // namespace

void alignRows(std::vector<RowGroup>& groups, const std::vector<RowGroup>& otherSide) {
    const auto objectOf = [](const RowGroup& group) -> const api::ObjectId& {
        return group.rows.front().object;
    };
    auto next = groups.begin();
    for (const RowGroup& other : otherSide) {
        auto own = std::ranges::find(groups, objectOf(other), objectOf);
        if (own == groups.end()) own = groups.insert(next, {other.rank});
        next = own + 1;

        own->rank = std::min(own->rank, other.rank);
        for (std::size_t i = 0; i < other.rows.size(); ++i) {
            if (i == own->rows.size())
                own->rows.push_back(
                    {.kind = GridRow::Kind::Blank, .object = other.rows[i].object, .most = 0});
            own->rows[i].least = std::max(own->rows[i].least, other.rows[i].least);
            own->rows[i].most = std::max(own->rows[i].most, other.rows[i].most);
        }
    }
}

double leastHeightOf(const std::vector<RowGroup>& groups) {
    double height = 0;
    std::set<std::string> namespaces;
    bool foldsAny = false;
    for (const RowGroup& group : groups) {
        const bool mayFold = group.rank > RowGroup::Rank::Kept;
        foldsAny |= mayFold;
        if (mayFold) continue;

        namespaces.insert(namespaceOf(group));
        for (const GridRow& row : group.rows)
            height += row.hasVerdicts ? std::min(row.least, twoLineRow) : row.least;
    }

    const double headings = namesNamespaces(groups) ? namespaceRow * double(namespaces.size()) : 0;
    return height + headings + (foldsAny ? oneLineRow : 0);
}

std::vector<GridRow> fittedRows(std::vector<RowGroup> groups, double height,
                                const LayoutOptions& options, std::vector<api::ObjectId>& folded,
                                ScrolledList& list) {
    constexpr std::size_t mostGroups = 120;
    constexpr double unlimited = 1e9;
    const bool showsAll = options.opened.contains(allGridRows),
               hasHeadings = namesNamespaces(groups);
    std::optional<std::size_t> first = options.firstInList;
    if (first >= groups.size() || showsAll) first.reset();
    const std::vector<bool> fits =
        groupsThatFit(groups, showsAll || height == 0 ? unlimited : height, mostGroups, first);
    if (!showsAll) list = listOfRows(groups, fits, first.value_or(0));

    std::vector<RowGroup> shown;
    GridRow last{.kind = GridRow::Kind::Folded, .most = bystanderRow, .isOpen = showsAll};
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (!fits[i]) {
            foldInto(last, groups[i], folded);
            continue;
        }
        const std::string& ns = namespaceOf(groups[i]);
        if (hasHeadings && (shown.empty() || namespaceOf(shown.back()) != ns))
            shown.push_back({.rows = {{.kind = GridRow::Kind::Namespace,
                                       .object = {"Namespace", {}, ns},
                                       .least = namespaceRow,
                                       .most = 2}}});
        shown.push_back(std::move(groups[i]));
    }
    if (last.count > 0 || showsAll) shown.emplace_back().rows.push_back(std::move(last));
    if (!showsAll) lowerVerdicts(shown, height);
    shareHeight(shown, height);
    takeRowsOfPerson(shown, height);

    std::vector<GridRow> rows;
    for (RowGroup& group : shown) std::ranges::move(group.rows, std::back_inserter(rows));
    return rows;
}

} // namespace maqueta::diagram
