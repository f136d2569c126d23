// Where a draft's markers (Pin) and the teacher's actions lie in a run.
//
// If the beat of a sentence does not occur, no lesson can be made; a start or end marker then stays
// at its time. Without a sentence before the exercise starts, everything before it is hidden. Goals
// are judged 10 s after the end marker, plus the longest `for`. Without an end marker after the
// last action, the end is two minutes after that action.
#pragma once

#include "lessons/recording/draft.h"

namespace maqueta::lessons {

struct Take;

struct Outline {
    struct PlacedPin {
        enum class State : std::uint8_t {
            Held,
            Lost,     // Its beat does not come in this run. The spot is where it was.
            AfterTurn // In the solution, so the lesson leaves it out.
        };
        std::string pin; // The marker's id.
        Spot spot;
        State state = State::Held;
        std::shared_ptr<const cluster::Beat> beat = {}; // The marker's beat, if any.
    };
    // All actions of one command, or of one shell.
    struct Command {
        using Role = ActRole;
        Spot spot;
        Role role = Role::Watched;
        base::Sentence what;    // With workloads in place of generated pods.
        bool onlyTypes = false; // `what` does not say what was typed.
    };

    sim::Time begin;               // Equals `turn` if the class watches nothing.
    std::optional<Spot> turn;      // Only an exercise has `turn` and `end`.
    std::optional<Spot> end;       // Never before the last action.
    std::vector<PlacedPin> places; // One for each marker, in time order.
    std::vector<Command> steps;
    std::vector<ActRole> roles; // One for each action of the take.
    Tools needed;               // What the solution needs.
    Tools tools;                // What students may use.

    const PlacedPin* placeOf(std::string_view pin) const;
};

// Returns where a recording started at `now` begins: shortly before the teacher's first action.
// Manifests opened first, and actions during the cluster's start-up, belong to the starting state.
sim::Time usualBegin(const Take& take, sim::Time now);

Outline outlineOf(const Draft& draft, const Take& take);

// Returns whether the class sees this record: it does not come before the lesson begins.
bool isSeen(const Spot& record, const Outline& outline, const Take& take);

// Returns a hint that says where the solution acts, and then one for each of its steps.
std::vector<base::Sentence> hintsFrom(const Outline& outline, std::size_t most);

} // namespace maqueta::lessons
