// The cause of a step travels during its lead-in, over the picture from before the step. All of it
// is a pure function of the part of the lead-in that has passed.
#pragma once

#include "diagram/motion/arrow.h"

#include <optional>

namespace maqueta::diagram {

// A member of etcd gives a request up after 5 s and two election timeouts.
inline constexpr sim::Duration requestTimeout = sim::seconds(7);

struct Cargo {
    enum class Kind : std::uint8_t { Label, Pod, Question, Vote, Record, WaitingWrite };

    Kind kind = Kind::Label;
    Point at;
    double burst = 0;      // It grows to 1 where nobody takes a message.
    std::string name = {}; // Only a record has one.
    std::string ns = {};
    bool hasLanded = false;
};

struct Ballot {
    Box chip;
    std::size_t votes = 0, needed = 0;
};

struct LeadIn {
    std::vector<Cargo> cargo;
    std::optional<Ballot> ballot;
    Box comingSnapshot = {}; // The copies fly into this box.
    double weighed = 1;      // The part of the workers that the Scheduler has looked at.
};

// Returns 0 for a step without an arrow. It is shorter than the time that the caption is read.
double leadInMs(const story::Step& step, int captionCharacters);

// `part` runs from 0 to 1. It also sets how much of the arrow is drawn, as the cargo's trail.
LeadIn leadInAt(double part, const story::Step& step, const cluster::Picture& picture,
                const Layout& layout, Arrow& arrow);

// Without a leader, a person's request gets no step. It travels as far as it can, and waits there.
// `ms` is the time since the action.
LeadIn waitingWriteAt(double ms, const cluster::Picture& picture, const Layout& layout,
                      Arrow& arrow);

} // namespace maqueta::diagram
