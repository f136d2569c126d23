#include "diagram/motion/cell_log.h"

#include "base/strings.h"
#include "diagram/motion/cast.h"
#include "picture/workload_picture.h"

#include <algorithm>
#include <set>

namespace maqueta::diagram {
namespace {

using CellSet = std::set<std::size_t>;

std::string_view podKeyOf(const cluster::Beat& beat) {
    return base::cut(beat.object, ' ').second;
}

// A controller names its pods with its own name and one more word.
std::string siblingsKeyOf(const cluster::Beat& beat) {
    const std::string_view pod = podKeyOf(beat);
    const bool hasOwner = beat.get(cluster::field::workloadKind) != "Pod";
    return std::string(hasOwner ? pod.substr(0, pod.rfind('-') + 1) : pod);
}

std::size_t firstFreeCell(const CellSet& taken, std::size_t from) {
    while (taken.contains(from)) ++from;
    return from;
}

// The cells of other workloads are taken last, but before the card has to grow.
std::size_t cellOnCardFor(const cluster::Beat& bound, const CellSet& taken, const Cast& cast) {
    const std::optional<int> place =
        cast.placeOf(base::cut(podKeyOf(bound), '/').first, bound.get(cluster::field::workload));
    const std::size_t own = place ? std::size_t(*place) : leastPodCells;
    if (own < leastPodCells && !taken.contains(own)) return own;

    const std::size_t spare = firstFreeCell(taken, std::size_t(cast.places()));
    return spare < leastPodCells ? spare : firstFreeCell(taken, 0);
}

} // namespace

const CellLog::Stays& CellLog::staysOn(std::string_view node) const {
    static const Stays none;
    const auto found = nodes_.find(node);
    return found == nodes_.end() ? none : *found->second;
}

bool CellLog::bindsPod(const cluster::Beat& beat) const {
    using enum cluster::BeatKind;
    if (beat.kind != PodScheduled && beat.kind != PodCreated) return false;

    const std::string_view node = beat.get(cluster::field::node);
    const bool hasRoom =
        nodes_.contains(node) ? staysOn(node).size() < mostPodsOfNode : nodes_.size() < mostNodes;
    return hasRoom && !node.empty() &&
           !cluster::runsOnEachNode(beat.get(cluster::field::workloadKind));
}

bool CellLog::endsStay(const cluster::Beat& beat) const {
    using enum cluster::BeatKind;
    if (beat.kind != PodEnded && beat.kind != OrphanEnded) return false;

    return std::ranges::any_of(staysOn(beat.get(cluster::field::node)), [&](const Stay& stay) {
        return stay.endedBy == 0 && stay.pod == podKeyOf(beat);
    });
}

bool CellLog::changesWith(const cluster::Beat& beat) const {
    return bindsPod(beat) || endsStay(beat);
}

void CellLog::see(const cluster::Beat& beat, const Cast& cast) {
    if (!changesWith(beat)) return;

    const std::string node(beat.get(cluster::field::node));
    const std::string siblings = siblingsKeyOf(beat);
    Stays stays = staysOn(node);
    CellSet onCard, amongSiblings;
    for (Stay& stay : stays) {
        if (stay.endedBy != 0) continue;

        if (stay.pod == podKeyOf(beat)) {
            stay.endedBy = beat.seq;
            stay.until = beat.at;
            continue;
        }
        onCard.insert(stay.cell.onCard);
        if (stay.cell.siblings == siblings) amongSiblings.insert(stay.cell.amongSiblings);
    }

    if (bindsPod(beat))
        stays.push_back({.pod = std::string(podKeyOf(beat)),
                         .cell = {.onCard = cellOnCardFor(beat, onCard, cast),
                                  .amongSiblings = firstFreeCell(amongSiblings, 0),
                                  .siblings = siblings},
                         .boundBy = beat.seq,
                         .from = beat.at});
    nodes_[node] = std::make_shared<const Stays>(std::move(stays));
    newest_ = beat.seq;
}

void CellLog::forgetBeyond(cluster::RecordSeq last) {
    for (auto& [node, shared] : nodes_) {
        Stays stays = *shared;
        std::erase_if(stays, [&](const Stay& stay) { return stay.boundBy > last; });
        for (Stay& stay : stays) {
            if (stay.endedBy <= last) continue;
            stay.endedBy = 0;
            stay.until = sim::Time::never();
        }
        shared = std::make_shared<const Stays>(std::move(stays));
    }

    std::erase_if(nodes_, [](const auto& node) { return node.second->empty(); });
    newest_ = std::min(newest_, last);
}

std::optional<LoggedCell> CellLog::cellOf(const cluster::PodPicture& pod, std::string_view node,
                                          sim::Time now) const {
    const Stays& stays = staysOn(node);
    const std::string key = pod.ns + '/' + pod.name;
    const auto own = std::find_if(stays.rbegin(), stays.rend(), [&](const Stay& stay) {
        return stay.from <= now && stay.pod == key;
    });
    if (own == stays.rend()) return {};

    LoggedCell cell = own->cell;
    cell.siblingCells = cell.amongSiblings + 1;
    for (const Stay& other : stays) {
        const bool hasMet = other.from <= now && other.until > own->from;
        if (hasMet && other.cell.siblings == cell.siblings)
            cell.siblingCells = std::max(cell.siblingCells, other.cell.amongSiblings + 1);
    }
    return cell;
}

} // namespace maqueta::diagram
