// The branch of the history in which a what-if's answer can be watched. It is identified by the
// number of its first action, because branch numbers shift when one is deleted.
//
// A run decides its actions as it goes, so the branch is made after the answer. The player then
// winds to its end, while the window shows the world with which the run ended. There is one such
// branch at a time, and its actions are one undo step.
#pragma once

#include "diagram/motion/film.h"
#include "whatif/answer.h"

#include <optional>
#include <utility>

namespace maqueta::app {

class Player;

class WhatIfBranch {
public:
    explicit WhatIfBranch(Player& player) : player_(player) {}

    // The actions that made today's cluster. Results are valid while these stay the same.
    using Acts = std::vector<std::uint64_t>;
    Acts actsOfToday() const;

    // Forks from today at the moment of the question.
    void make(const whatif::Answer& answer, std::string name);
    // Shows today again. The branch goes, unless the person has renamed it or acted in it.
    void drop();
    // The panel closes. A branch in which the person has acted is their own cluster from then on.
    void leave();

    bool isShown() const;
    bool leadsThroughIt() const; // The shown branch is this one, or has grown out of it.
    // True when the user has acted in the branch, undone it or deleted it.
    bool isSpoiled() const;
    void showToday();
    // Today gets its speed back, however the person has returned to it.
    void restoreSpeed();
    void showAt(sim::Time at);
    void watch(const whatif::Answer& answer);

private:
    std::optional<std::uint32_t> find() const;
    void remove(std::uint32_t branch);

    Player& player_;
    std::uint64_t firstAct_ = 0; // 0 while there is no branch.
    std::size_t acts_ = 0;
    std::string name_;
    double rate_ = 1;
    std::optional<std::pair<diagram::Pacing, double>> speedOfToday_;
};

} // namespace maqueta::app
