// This is the branch of the history in which an answer can be watched. It is known by the number of
// its first act, because branches move up when one is deleted.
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

    // It names the acts that made today's cluster. What was found out holds while they stay.
    using Acts = std::vector<std::uint64_t>;
    Acts actsOfToday() const;

    // It grows out of today at the moment that the answer was asked.
    void make(const whatif::Answer& answer, std::string name);
    // Shows today again. The branch goes, unless the person has renamed it or acted in it.
    void drop();
    // The panel closes. A branch in which the person has acted is their own cluster from then on.
    void leave();

    bool isShown() const;
    bool leadsThroughIt() const; // The shown branch is this one, or has grown out of it.
    // It is true when the person has acted in it, undone it or deleted it.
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
    std::uint64_t firstAct_ = 0; // It is 0 while there is no branch.
    std::size_t acts_ = 0;
    std::string name_;
    double rate_ = 1;
    std::optional<std::pair<diagram::Pacing, double>> speedOfToday_;
};

} // namespace maqueta::app
