// Chooses the rows of the Workloads grid and their heights. A height is a multiple of the small
// font size, and includes the gap below the row.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/workloads/owners.h"

namespace maqueta::diagram {

inline constexpr double oneLineRow = 1.8, twoLineRow = 3.2;

struct GridOwners {
    std::vector<PodOwner> owners; // In the order of the records in the Control plane view.
    std::vector<const cluster::ClaimPicture*> unusedClaims;
};

// The pointers refer to the picture and its GridOwners, which must outlive the row.
struct GridRow {
    enum class Kind : std::uint8_t {
        Owner,
        ReplicaSet, // If `set` is null, a placeholder for the next ReplicaSet.
        Ordinal,    // One pod of a StatefulSet, which may be gone.
        Claim,
        Autoscaler,
        Budget,
        Quota,
        Record, // Any other object that was typed.
        Namespace,
        Blank, // Only the other side of a comparison has a row here.
        Rest,  // An owner's pods and claims that have no row of their own.
        Folded // The owners that have no row.
    };

    Kind kind = Kind::Owner;
    const PodOwner* owner = nullptr;
    api::ObjectId object = {};
    double least = oneLineRow, most = twoLineRow + 0.6;
    std::vector<std::uint32_t> pods = {}; // Each pod of the picture is in exactly one row.
    bool isOpen = false;                  // The owner is expanded into several rows.
    bool hasVerdicts = false;             // The Scheduler chooses a node for one of its pods.
    std::size_t count = 0, unwell = 0;    // What a Rest or Folded row stands for.

    const cluster::ReplicaSetPicture* set = nullptr;
    const cluster::ClaimPicture* claim = nullptr;
    const cluster::AutoscalerPicture* autoscaler = nullptr;
    const cluster::BudgetPicture* budget = nullptr;
    const cluster::QuotaPicture* quota = nullptr;
    const cluster::RecordPicture* record = nullptr;

    double height = 0;
    double top = 0; // In scene units.
};

// Rows that are shown together, or not at all.
struct RowGroup {
    // When space is short, groups of the last rank are folded first.
    enum class Rank : std::uint8_t { Open, Kept, Unwell, Usual, System };

    Rank rank = Rank::Usual;
    std::vector<GridRow> rows = {};
    std::size_t storiesAgo = SIZE_MAX; // Within a rank, those of recent stories are folded last.
    // The rows as the person has opened or closed them, or none. They replace `rows` only after
    // the rows above have their heights, so that the handle stays under the pointer.
    std::vector<GridRow> byPerson = {};
    bool isOutsideContext = false; // Its namespace is named even if it is the only one.
};

GridOwners gridOwnersOf(const cluster::Picture& picture, const LayoutOptions& options);
std::vector<RowGroup> rowGroupsOf(const cluster::Picture& picture, const GridOwners& all,
                                  const LayoutOptions& options);
// Gives both sides of a comparison the same rows at the same heights (row_heights.cpp).
void alignRows(std::vector<RowGroup>& groups, const std::vector<RowGroup>& otherSide);
// The height of what is shown even if the view must scroll (row_heights.cpp).
double leastHeightOf(const std::vector<RowGroup>& groups);
// Distributes `height` among the rows; 0 means no limit. Groups that do not fit share one Folded
// row, and are listed in `folded`. `list` gets all but its box (row_heights.cpp).
std::vector<GridRow> fittedRows(std::vector<RowGroup> groups, double height,
                                const LayoutOptions& options, std::vector<api::ObjectId>& folded,
                                ScrolledList& list);

bool canOpen(const PodOwner& owner);
bool namesObject(const std::vector<api::ObjectId>& list, const api::ObjectId& id);

} // namespace maqueta::diagram
