// Fills the lines of a machine with its facts. A form only says where the lines are.
#pragma once

#include "diagram/layout/geometry.h"
#include "diagram/layout/room.h"
#include "diagram/machine/machine_facts.h"

namespace maqueta::diagram {

struct FactLine {
    enum class Kind : std::uint8_t {
        Name,   // It holds nothing else. If it is high enough, the name may break.
        Left,   // Plain words, from the left.
        Right,  // From the right, and news in an outline.
        Taints, // If a machine has such lines, its taints stand in no others.
        Edge    // Required news that has no other room stands on the machine's upper edge.
    };

    Kind kind = Kind::Left;
    Box box;
    double spared = 0; // So much of its width is only for news.
};

struct PlacedFact {
    const MachineFact* fact = nullptr; // Null for the count of the taints that found no room.
    std::string text;                  // A name or a taint may still be wider than its box.
    Box box;
    FactLine::Kind line = FactLine::Kind::Left;
    double size = smallWords; // Nominal, as Lettering::px() takes it.

    bool is(MachineFact::Kind kind) const { return fact && fact->kind == kind; }
    bool hasOutline() const {
        return fact && fact->isNews() &&
               (line == FactLine::Kind::Right || line == FactLine::Kind::Edge);
    }
};

struct FactSizes {
    Lettering lettering;
    double scale = 1;
    double largestName = 16; // Nominal.
};

// A taint's text follows its symbol at this distance, in small words.
inline constexpr double beforeTaint = 1.5;

// The name begins the first line. Each other fact takes the first line that has room for its
// shortest wording, and then they grow as far as their lines allow. The result points into `facts`.
std::vector<PlacedFact> placeFacts(const MachineFacts& facts, std::span<const FactLine> lines,
                                   const FactSizes& sizes);

// Both are the widths that a line of the kind Left needs, in small words.
double widthOfName(const MachineFacts& facts);
double widthOfState(const MachineFacts& facts);

} // namespace maqueta::diagram
