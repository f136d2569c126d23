// An outline says where the pins of a draft and the teacher's acts stand in a run.
#pragma once

#include "lessons/recording/draft.h"

namespace maqueta::lessons {

struct Take;

// A spot is a moment of the run. Its record tells the beats of one instant apart.
struct Spot {
    sim::Time at;
    cluster::RecordSeq seq = 0; // It is 0 between beats.
    friend bool operator==(const Spot&, const Spot&) = default;
};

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
        enum class Role : std::uint8_t { Hidden, Watched, Solution };
        Spot spot;
        Role role = Role::Watched;
        base::Sentence what; // It names workloads in the place of generated pods.
    };

    sim::Time begin;           // It equals the turn when the class watches nothing.
    std::optional<Spot> turn;  // Only an exercise has these two.
    std::optional<Spot> end;   // It is never before the last act.
    std::vector<Place> places; // Each pin has one. They stand in the order of time.
    std::vector<Step> steps;
    Tools needed; // The solution needs these.
    Tools tools;  // Students may use these.

    const Place* placeOf(std::string_view pin) const;
};

Outline outlineOf(const Draft& draft, const Take& take);

} // namespace maqueta::lessons
