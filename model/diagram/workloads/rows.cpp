#include "diagram/workloads/rows.h"

#include "picture/indices.h"
#include "picture/pod_table.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using RowKind = GridRow::Kind;

constexpr std::size_t mostSetRows = 4, mostOrdinalRows = 5, mostClaimRows = 12;
constexpr double highestRow = 10, verdictRow = 5.2;

GridRow claimRowOf(const cluster::ClaimPicture& claim, const PodOwner* owner) {
    const api::ObjectId id = claim.name.empty()
                                 ? api::ObjectId{"PersistentVolume", {}, claim.volume}
                                 : api::ObjectId{"PersistentVolumeClaim", claim.ns, claim.name};
    return {.kind = RowKind::Claim, .owner = owner, .object = id, .most = 4.6, .claim = &claim};
}

GridRow budgetRowOf(const cluster::BudgetPicture& budget, const PodOwner* owner) {
    return {.kind = RowKind::Budget,
            .owner = owner,
            .object = {"PodDisruptionBudget", budget.ns, budget.name},
            .budget = &budget};
}

// The rows of one owner.
class OwnerRows {
public:
    OwnerRows(const cluster::Picture& picture, const PodOwner& owner, const GridFocus& focus,
              std::optional<bool> openedByPerson)
        : picture_(picture)
        , owner_(owner)
        , focus_(focus)
        , byPerson_(openedByPerson == true)
        , isClosedByPerson_(openedByPerson == false)
        , claims_(owner.claims) {}

    RowGroup take() {
        const bool open = isOpen();
        rows_.push_back({.owner = &owner_,
                         .object = owner_.id,
                         .most = open ? twoLineRow + 0.6 : highestRow,
                         .pods = owner_.pods});
        const bool isTroubled = !owner_.trouble(picture_).empty();
        if (isTroubled && !open) rows_.front().least = twoLineRow;

        if (open && owner_.workload->isDeployment()) addReplicaSets();
        if (open && !owner_.workload->isDeployment()) addOrdinals();
        const bool scales = addAutoscaler(open) && (focus_.scales || focus_.teaches);
        addOtherClaims(open);
        for (const cluster::BudgetPicture& budget : picture_.budgets)
            if (budget.workload == owner_.id.name && budget.ns == owner_.id.ns &&
                budget.kind == owner_.id.kind)
                rows_.push_back(budgetRowOf(budget, &owner_));

        for (GridRow& row : rows_) row.isOpen = open;
        makeRoomForVerdicts();
        const RowGroup::Rank rank =
            open || scales ? RowGroup::Rank::Open : rankOfClosed(isTroubled);
        return {rank, std::move(rows_)};
    }

private:
    bool isOpen() const {
        constexpr std::size_t fewWorkloads = 3;
        if (!canOpen(owner_) || isClosedByPerson_) return false;
        if (byPerson_ || namesObject(focus_.open, owner_.id)) return true;

        const cluster::WorkloadPicture& workload = *owner_.workload;
        const bool isTaught = focus_.teaches && picture_.workloads.size() <= fewWorkloads;
        if (!workload.isDeployment()) return isTaught;

        const bool rollsAlone = focus_.open.empty() && picture_.rollouts.size() == 1 &&
                                picture_.rolloutOf(workload.key());
        const auto isSpokenOf = [&](const cluster::ReplicaSetPicture& set) {
            return namesObject(focus_.kept, {"ReplicaSet", workload.ns, set.name});
        };
        return rollsAlone || (isTaught && workload.replicaSets.size() > 1) ||
               (focus_.teaches && std::ranges::any_of(workload.replicaSets, isSpokenOf));
    }

    RowGroup::Rank rankOfClosed(bool isTroubled) const {
        using enum RowGroup::Rank;
        const bool holdsDrain =
            !picture_.drains.empty() && rows_.back().budget && rows_.back().budget->allowed == 0;
        if (isTroubled || holdsDrain) return Unwell;
        return owner_.id.ns == "kube-system" ? System : Usual;
    }

    bool addAutoscaler(bool open) {
        const auto* scaler = picture_.autoscalerOf(owner_.id.kind, owner_.id.ns, owner_.id.name);
        if (!scaler) return false;

        const double belowOpenRow = scaler->waitsUntil ? twoLineRow : oneLineRow;
        rows_.push_back({.kind = RowKind::Autoscaler,
                         .owner = &owner_,
                         .object = {"HorizontalPodAutoscaler", scaler->ns, scaler->name},
                         .least = open ? belowOpenRow : twoLineRow + 0.7,
                         .most = open ? twoLineRow + 0.6 : 9,
                         .autoscaler = scaler});
        if (!open) rows_.front().most = verdictRow;
        return true;
    }

    // Takes them out of the owner's row. Neighbours of one revision cost one look at a pod.
    std::vector<std::uint32_t> takePodsOf(const cluster::ReplicaSetPicture& set) {
        const auto table = cluster::podTableOf(picture_);
        std::vector<std::uint32_t> taken, left;
        std::optional<std::size_t> groupHash;
        bool isIts = false;
        for (const std::uint32_t pod : rows_.front().pods) {
            if (std::exchange(groupHash, table->rows()[pod].groupHash) !=
                table->rows()[pod].groupHash)
                isIts = picture_.pods[pod].revision == set.hash;
            (isIts ? taken : left).push_back(pod);
        }
        rows_.front().pods = std::move(left);
        return taken;
    }

    // The newest, those with pods, and as many empty ones as there is reason to show.
    void addReplicaSets() {
        const cluster::WorkloadPicture& deployment = *owner_.workload;
        const GridRow blank{.kind = RowKind::ReplicaSet, .owner = &owner_, .least = 2, .most = 7};
        std::vector<GridRow> sets;
        for (const cluster::ReplicaSetPicture& set : deployment.replicaSets) {
            GridRow& row = sets.emplace_back(blank);
            row.object = {"ReplicaSet", deployment.ns, set.name};
            row.pods = takePodsOf(set);
            row.set = &set;
        }

        const bool awaitsSet = focus_.updates && namesObject(focus_.open, owner_.id) &&
                               !deployment.observed &&
                               (sets.size() < 2 || sets.front().set->wanted == deployment.wanted) &&
                               !picture_.rolloutOf(deployment.key());
        const std::size_t wanted = (byPerson_ ? mostSetRows : 2) - (awaitsSet ? 1 : 0);
        for (std::size_t i = sets.size(); i > 1 && sets.size() > wanted; --i)
            if (sets[i - 1].pods.empty() && sets[i - 1].set->wanted == 0)
                sets.erase(sets.begin() + std::ptrdiff_t(i - 1));

        // A rollback renumbers a ReplicaSet, and must not move its row.
        std::ranges::stable_sort(sets, std::greater(), [](const GridRow& row) {
            return row.set->formerly > 0 ? row.set->formerly : row.set->revision;
        });

        rows_.front().least = twoLineRow;
        rows_.front().most = 7.6;
        if (awaitsSet) rows_.push_back(blank);
        rows_.insert(rows_.end(), sets.begin(), sets.end());
    }

    // Those that have a pod or a claim: the one that is told of, and the lowest.
    std::set<int> shownOrdinals() const {
        std::set<int> all;
        for (const std::uint32_t pod : owner_.pods) all.insert(ordinalIn(picture_.pods[pod].name));
        for (const cluster::ClaimPicture* claim : claims_) all.insert(ordinalIn(claim->name));
        all.erase(-1);

        const int told =
            focus_.pod.name.starts_with(owner_.id.name + '-') ? ordinalIn(focus_.pod.name) : -1;
        while (all.size() > (byPerson_ ? 10 : 1) * mostOrdinalRows)
            all.erase(std::prev(all.end(), *all.rbegin() == told ? 2 : 1));
        return all;
    }

    void addOrdinals() {
        for (const int ordinal : shownOrdinals()) {
            const std::string name = owner_.id.name + '-' + std::to_string(ordinal);
            GridRow row{.kind = RowKind::Ordinal,
                        .owner = &owner_,
                        .object = {"Pod", owner_.id.ns, name},
                        .most = 5.6};
            const auto isItsPod = [&](std::uint32_t pod) {
                return picture_.pods[pod].name == name;
            };
            std::ranges::copy_if(rows_.front().pods, std::back_inserter(row.pods), isItsPod);
            std::erase_if(rows_.front().pods, isItsPod);
            rows_.push_back(std::move(row));

            const auto isItsClaim = [&](const cluster::ClaimPicture* claim) {
                return claim->name.ends_with('-' + name);
            };
            for (const cluster::ClaimPicture* claim : claims_)
                if (isItsClaim(claim)) rows_.push_back(claimRowOf(*claim, &owner_));
            std::erase_if(claims_, isItsClaim);
        }
    }

    void addOtherClaims(bool open) {
        GridRow rest{.kind = RowKind::Rest, .owner = &owner_, .most = 2.6};
        if (open && !owner_.workload->isDeployment())
            rest.pods = std::exchange(rows_.front().pods, {});

        std::ranges::stable_sort(claims_, {},
                                 [](const auto* claim) { return ordinalIn(claim->name); });
        const std::size_t shown = rest.pods.empty() ? std::min(claims_.size(), mostClaimRows) : 0;
        for (const cluster::ClaimPicture* claim : std::span(claims_).first(shown))
            rows_.push_back(claimRowOf(*claim, &owner_));

        rest.count = claims_.size() - shown;
        if (rest.count > 0 || !rest.pods.empty()) rows_.push_back(std::move(rest));
    }

    void makeRoomForVerdicts() {
        if (!focus_.choice) return;

        const auto pod = std::uint32_t(picture_.podIndex(focus_.choice->ns, focus_.choice->pod));
        for (GridRow& row : rows_) {
            row.hasVerdicts = std::ranges::binary_search(row.pods, pod);
            if (row.hasVerdicts)
                row.least =
                    std::min(row.most, row.kind == RowKind::Ordinal ? twoLineRow : verdictRow);
        }
    }

    const cluster::Picture& picture_;
    const PodOwner& owner_;
    const GridFocus& focus_;
    const bool byPerson_;
    const bool isClosedByPerson_;
    std::vector<const cluster::ClaimPicture*> claims_; // Those without a row so far.
    std::vector<GridRow> rows_;
};

RowGroup rowGroupOf(const cluster::Picture& picture, const PodOwner& owner,
                    const LayoutOptions& options) {
    const auto chosen = options.opened.find(owner.id.text());
    const bool isChosen = chosen != options.opened.end();
    // Both sides of a comparison need the same rows from the start.
    if (isChosen && options.compared)
        return OwnerRows(picture, owner, options.grid, chosen->second).take();

    RowGroup group = OwnerRows(picture, owner, options.grid, {}).take();
    const auto& earlier = options.grid.earlier;
    const auto told = std::ranges::find_if(
        earlier, [&](const story::WorkloadId& each) { return story::isSame(each, owner.id); });
    if (told != earlier.end()) group.storiesAgo = std::size_t(told - earlier.begin());
    if (!isChosen) return group;

    group.byPerson = OwnerRows(picture, owner, options.grid, chosen->second).take().rows;
    group.rank = std::min(group.rank, RowGroup::Rank::Kept);
    return group;
}

void addTypedRecords(std::vector<RowGroup>& groups, const cluster::Picture& picture) {
    using enum RowGroup::Rank;
    for (const cluster::RecordPicture& record : picture.records) {
        const auto own = std::ranges::find_if(groups, [&](const RowGroup& group) {
            return std::ranges::count(group.rows, record.id, &GridRow::object) > 0;
        });
        if (own == groups.end())
            groups.push_back({record.isTold ? Kept : System,
                              {{.kind = RowKind::Record,
                                .object = record.id,
                                .most = twoLineRow,
                                .record = &record}}});
        else if (record.isTold)
            own->rank = std::min(own->rank, Kept);
    }
}

} // namespace

bool canOpen(const PodOwner& owner) {
    return owner.workload &&
           (owner.workload->isDeployment() || cluster::hasOrdinals(owner.workload->kind));
}

bool namesObject(const std::vector<api::ObjectId>& list, const api::ObjectId& id) {
    return std::ranges::any_of(list,
                               [&](const api::ObjectId& each) { return story::isSame(each, id); });
}

GridOwners gridOwnersOf(const cluster::Picture& picture, const LayoutOptions& options) {
    std::vector<PodOwner> owners = ownersOf(picture);
    GridOwners all{{}, assignClaims(picture, owners)};

    std::vector<WorkloadOrder> orders;
    orders.reserve(owners.size());
    for (const PodOwner& owner : owners)
        orders.push_back(workloadOrder(options.order, owner.id.ns, owner.id.name));
    const auto place = [&](std::size_t i) { return std::tie(orders[i], owners[i].id.kind); };
    for (const std::size_t i : cluster::indicesBy(owners.size(), place))
        all.owners.push_back(std::move(owners[i]));
    return all;
}

std::vector<RowGroup> rowGroupsOf(const cluster::Picture& picture, const GridOwners& all,
                                  const LayoutOptions& options) {
    using enum RowGroup::Rank;
    std::vector<RowGroup> groups;
    groups.reserve(all.owners.size());
    for (const cluster::QuotaPicture& quota : picture.quotas)
        groups.push_back({quota.share >= 1 ? Unwell : Usual,
                          {{.kind = RowKind::Quota,
                            .object = {"ResourceQuota", quota.ns, quota.name},
                            .quota = &quota}}});
    for (const PodOwner& owner : all.owners) groups.push_back(rowGroupOf(picture, owner, options));
    for (const cluster::BudgetPicture& budget : picture.budgets)
        if (budget.workload.empty()) groups.push_back({Usual, {budgetRowOf(budget, nullptr)}});
    for (const cluster::ClaimPicture* claim : all.unusedClaims)
        groups.push_back({Usual, {claimRowOf(*claim, nullptr)}});
    addTypedRecords(groups, picture);
    for (RowGroup& group : groups)
        group.isOutsideContext = picture.isOutsideContext(group.rows.front().object.ns);

    const auto isKept = [&](const GridRow& row) {
        return namesObject(options.grid.kept, row.object);
    };
    for (RowGroup& group : groups)
        if (std::ranges::any_of(group.rows, isKept)) group.rank = std::min(group.rank, Kept);

    // The context's namespace comes first, the cluster's own late, and objects without one last.
    std::ranges::stable_sort(groups, {}, [&](const RowGroup& group) {
        const std::string_view ns = group.rows.front().object.ns;
        return std::tuple(ns.empty(), picture.isOutsideContext(ns), ns == "kube-system", ns);
    });
    return groups;
}

} // namespace maqueta::diagram
