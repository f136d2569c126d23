// Drains that were asked for and have not ended, with what holds them up: for pictures, and for
// whoever tells how a run ended.
#pragma once

#include "base/sentence.h"

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::cluster {

class Machines;

struct DrainPicture {
    struct Blocked {
        std::string ns;
        std::string pod;
        std::string budget;  // that forbids its eviction
        std::string message; // as the API server refuses it
    };
    std::uint64_t act = 0; // its number in the journal
    std::string node;
    std::size_t left = 0;         // pods that are still to go; 0 = they are not known yet
    std::vector<Blocked> blocked; // of these
};

std::vector<DrainPicture> drainsOf(const Machines& world);
// "worker-1 is not drained yet: Cannot evict pod as it would violate the pod's disruption budget.
// (pod default/web-1, budget web)"
base::Sentence sentenceOf(const DrainPicture& drain);

} // namespace maqueta::cluster
