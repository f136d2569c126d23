// The pods of a card in one line, so that a way reaches each from above. Where room is short, the
// last become small and lose their names, and then they are counted.
#pragma once

#include "diagram/machine/card_content.h"
#include "diagram/machine/worker_card.h"

namespace maqueta::diagram {

struct PodInLine {
    // A pod that is Wanted gets its name before the others stay visible. One that is Needed always
    // has it.
    enum class Name : std::uint8_t { Optional, Wanted, Needed };

    NamedPod pod;
    Name name = Name::Optional;
    std::size_t place = 0; // Named pods stand in this order.
};

struct PodLineStyle {
    double radius = 0;
    std::size_t nameLines = 1;
};

// The pods whose names matter most come first.
void placePodLine(const Box& room, std::vector<PodInLine> pods, const PodLineStyle& style,
                  WorkerCard& card);

} // namespace maqueta::diagram
