// The commands of the actions that stories tell of.
#pragma once

#include "app/playback/moment.h"
#include "history/history.h"

#include <map>

namespace maqueta::app {

class ActionCommands {
public:
    // Gives each row its command, and the caption of a story's first step, too. A caption is
    // exported, so it has no typed line and no patch.
    void addTo(Moment& moment, const history::History& history);

    // Returns what a shell needs to do the same. It is empty for an action without a command.
    static QString scriptOf(const history::History& history, std::uint64_t act);
    static std::uint64_t actOf(const story::Story& story);

private:
    std::map<std::uint64_t, QString> lines_; // By the number of the action.
};

} // namespace maqueta::app
