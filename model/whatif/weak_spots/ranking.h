// Turns the answers of trials into weak spots. Only the costliest finding for each workload and
// concern is kept, so that one weakness has one row.
//
// Jobs, DaemonSets, mirror pods and pods that an operator keeps on every node get no Placement row.
// Nor does a workload without a ready pod, which the headline counts instead. Disks that hold half
// of the pods or fewer give no row: every well-spread database would have one, with no possible
// fix.
#pragma once

#include "whatif/weak_spots/spare_nodes.h"
#include "whatif/weak_spots/trials.h"

#include <deque>

namespace maqueta::whatif {

enum class Concern : std::uint8_t { Placement, Room, Drains, Memory };
Concern concernOf(const WeakSpot& spot);

struct Weakness {
    WeakSpot spot = {};
    bool ofZone = false;
    bool preempted = false;
    Tally moreNodes = {}; // Copies of these nodes hold the pods that found no room.
};

class Weaknesses {
public:
    void read(const Survey& survey, const Trial& trial, const Answer& answer,
              const cluster::World& afterwards);
    // Sorted by harm, then by most callers, then by longest downtime.
    std::vector<Weakness> ranked(const Survey& survey) const;

private:
    void noteDemands(const Survey& survey, const Trial& trial, const Answer& answer,
                     const cluster::World& afterwards);

    std::map<std::pair<Workload, Concern>, Weakness> costliest_;
    std::deque<Demand> demands_;
    std::map<Workload, std::vector<const Demand*>> demandsOf_;
};

// "9 single pods · 5 in one zone · 9 others"
base::Sentence countsOf(const std::vector<WeakSpot>& spots);

} // namespace maqueta::whatif
