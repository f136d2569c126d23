// Findings are what the answers of trials say of each workload. Only the costliest of each concern
// is kept, so that one weakness has one row.
#pragma once

#include "whatif/weak_spots/trials.h"

namespace maqueta::whatif {

enum class Concern : std::uint8_t { Placement, Room, Drains, Memory };
Concern concernOf(const WeakSpot& spot);

struct Finding {
    WeakSpot spot = {};
    bool ofZone = false;
    bool preempted = false;
    std::optional<AddNodes> moreNodes = {}; // They would hold the pods that found no room.
};

class Findings {
public:
    void read(const Survey& survey, const Trial& trial, const Answer& answer,
              const store::Table& afterwards);
    // They come in the order of their ranks.
    std::vector<Finding> ranked(const Survey& survey) const;

private:
    std::map<std::pair<Workload, Concern>, Finding> costliest_;
};

// It gives "9 single pods · 5 in one zone · 9 others".
base::Sentence countsOf(const std::vector<WeakSpot>& spots);

} // namespace maqueta::whatif
