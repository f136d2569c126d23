// These functions choose a few trials that put every suspicion of a survey to the test.
#pragma once

#include "whatif/weak_spots/survey.h"
#include "whatif/weak_spots/weak_spots.h"

namespace maqueta::whatif {

struct Trial {
    enum class Does : std::uint8_t { LoseNodes, LoseZone, DrainNodes, FillNodes };
    Does does = Does::LoseNodes;
    std::vector<std::string> nodes = {};
    std::string zone = {};
    Workload spared = {}; // It has got requests, and others fill the node.
};

struct Trials {
    std::vector<Trial> list = {};
    std::vector<base::Sentence> remarks = {}; // They say what the choice leaves out.
};

Trials trialsFor(const Survey& survey);
// These could show the spot again, wherever the pods of `suspect` run by now.
std::vector<Trial> trialsAgainst(const Survey& survey, const Suspect& suspect,
                                 const WeakSpot& spot);

Question questionOf(const Trial& trial, const cluster::World& world);

} // namespace maqueta::whatif
