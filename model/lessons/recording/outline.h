// An outline says where the pins of a draft and the teacher's acts stand in a run.
#pragma once

#include "lessons/recording/draft.h"

namespace maqueta::lessons {

struct Take;

struct Outline {
    struct Place {
        enum class State : std::uint8_t {
            Held,
            Lost,     // Its beat does not come in this run. The spot is where it was.
            AfterTurn // It stands in the solution, so the lesson leaves it out.
        };
        std::string pin; // It is the pin's id.
        Spot spot;
        State state = State::Held;
        std::shared_ptr<const cluster::Beat> beat = {}; // The pin holds on to it, if there is one.
    };
    // The acts of one command or one shell are one step.
    struct Step {
        using Role = ActRole;
        Spot spot;
        Role role = Role::Watched;
        base::Sentence what; // It names workloads in the place of generated pods.
    };

    sim::Time begin;           // It equals the turn when the class watches nothing.
    std::optional<Spot> turn;  // Only an exercise has these two.
    std::optional<Spot> end;   // It is never before the last act.
    std::vector<Place> places; // Each pin has one. They stand in the order of time.
    std::vector<Step> steps;
    std::vector<ActRole> roles; // Each act of the take has one.
    Tools needed;               // The solution needs these.
    Tools tools;                // Students may use these.

    const Place* placeOf(std::string_view pin) const;
};

// Returns where a recording that is started at `now` begins: shortly before the teacher's first
// act. Manifests that were opened first, and what was done while the cluster came up, are stage.
sim::Time usualBegin(const Take& take, sim::Time now);

Outline outlineOf(const Draft& draft, const Take& take);

// Returns whether the class sees this record: it does not come before the lesson begins.
bool isSeen(const Spot& record, const Outline& outline, const Take& take);

// Returns a hint that says where the solution acts, and then one for each of its steps.
std::vector<base::Sentence> hintsFrom(const Outline& outline, std::size_t most);

} // namespace maqueta::lessons
