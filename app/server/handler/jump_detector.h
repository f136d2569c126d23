// Tells whether a history has run on or has jumped: by a seek back, an undo or another branch.
#pragma once

#include "history/history.h"

namespace maqueta::app {

class JumpDetector {
public:
    // Remembers how far the clients know the history.
    explicit JumpDetector(const history::History& history)
        : now_(history.now()), acts_(history.actsDone()), lastAct_(lastActIn(history)) {}

    // Returns true when what they know is not a part of what has happened.
    bool jumped(const history::History& history) const {
        return history.now() < now_ || history.actsDone() < acts_ || lastActIn(history) != lastAct_;
    }

private:
    std::uint64_t lastActIn(const history::History& history) const {
        const history::Act* last = acts_ > 0 ? history.journal().pathAct(acts_ - 1) : nullptr;
        return last ? last->number : 0;
    }

    sim::Time now_;
    std::size_t acts_;
    std::uint64_t lastAct_;
};

} // namespace maqueta::app
