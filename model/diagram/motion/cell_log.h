// Which cell each pod took when it was bound to its node. A pod keeps its cell until it is gone,
// whatever its neighbours do. The log only grows with the trace, so every moment of a run has the
// same cells in the window, after rewinding, and in an export. A value.
#pragma once

#include "picture/pod_picture.h"
#include "trace/trace.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::diagram {

class Cast;

// The number of pods for which every card in a window has room.
inline constexpr std::size_t leastPodCells = 6;

// Siblings are the pods of one ReplicaSet, StatefulSet or Job on one node. Cells count from 0.
struct LoggedCell {
    std::size_t onCard = 0;
    std::size_t amongSiblings = 0;
    std::size_t siblingCells = 1; // The most that have been in use since the pod came.
    std::string siblings = {};    // The same for all of them.
};

class CellLog {
public:
    // Pods beyond these limits get no cell, and neither do those of a DaemonSet or an import.
    static constexpr std::size_t mostNodes = 32, mostPodsOfNode = 400;

    bool changesWith(const cluster::Beat& beat) const;
    // A workload's first pod on a node prefers the cell of its place in the cast, so that cards
    // look alike.
    void see(const cluster::Beat& beat, const Cast& cast);
    bool reachesBeyond(cluster::RecordSeq last) const { return newest_ > last; }
    void forgetBeyond(cluster::RecordSeq last);

    // After a restore, two pods may have the same cell.
    std::optional<LoggedCell> cellOf(const cluster::PodPicture& pod, std::string_view node,
                                     sim::Time now) const;

private:
    struct Stay {
        std::string pod; // "namespace/name"
        LoggedCell cell;
        cluster::RecordSeq boundBy = 0, endedBy = 0;
        sim::Time from;
        sim::Time until = sim::Time::never();
    };
    using Stays = std::vector<Stay>; // The oldest comes first.

    const Stays& staysOn(std::string_view node) const;
    bool bindsPod(const cluster::Beat& beat) const;
    bool endsStay(const cluster::Beat& beat) const;

    std::map<std::string, std::shared_ptr<const Stays>, std::less<>> nodes_;
    cluster::RecordSeq newest_ = 0;
};

} // namespace maqueta::diagram
