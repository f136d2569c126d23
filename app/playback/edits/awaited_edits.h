// Edits wait here for what the API says to them. Each gets one answer, in the order of asking.
#pragma once

#include "history/history.h"
#include "views/editor/edit_answer.h"

#include <deque>
#include <optional>
#include <vector>

namespace maqueta::app {

// Returns when the act of that number is answered, if that is within a moment. `world` has done it.
std::optional<sim::Time> answeredSoon(cluster::World world, std::uint64_t number);

class AwaitedEdits {
public:
    // Tries the act on a copy of the world. Returns false, and has its answer, when the act is not
    // worth doing: it changes nothing, or one of its objects is refused for what it says. The copy
    // runs for at most two simulated seconds. So a typing mistake leaves no undo step and no
    // branch, and a renaming is never half done. cluster::DryRun would not do: it knows neither
    // deletions nor taken addresses, and answers while the API is down.
    bool tryOut(const history::History& history, const cluster::EditObjects& act);
    void refuse(const cluster::EditObjects& act, const base::Error& why);
    // The act was done at the cursor, as the last one of the journal.
    void await(const history::History& history, cluster::EditObjects act);
    bool empty() const { return edits_.empty(); }
    std::vector<views::EditAnswer> takeAnswers(const history::History& history, bool giveUp);

private:
    struct Awaited {
        cluster::EditObjects act = {};
        std::uint64_t number = 0;
        std::optional<views::EditAnswer> answer = {};
    };
    static std::optional<views::EditAnswer> answerTo(const Awaited& edit,
                                                     const history::History& history, bool giveUp);

    std::deque<Awaited> edits_;
};

} // namespace maqueta::app
