// A player at the cursor of a saved document.
#pragma once

#include "app/playback/player.h"

#include <memory>

namespace maqueta::app {

// An import begins with all its processes starting, which the real cluster never did. So a window
// first opens it a little later, unless that would take long.
void skipStartOfImport(document::Document& document);

// Null when `progress` cancelled. It hears of the replay and of making the film as of one work.
// The film begins at `begin`, or else at the turn of a student whose work it is.
std::unique_ptr<Player> openPlayer(document::Document document,
                                   const cluster::Configuration& configuration,
                                   const document::Progress& progress,
                                   std::optional<sim::Time> begin = {});

// The same, but a long run opens as its preview, and needs Player::replayPast().
std::unique_ptr<Player> openAtOnce(document::Document document,
                                   const cluster::Configuration& configuration,
                                   const document::Progress& progress,
                                   sim::Duration longRun = document::longRun);

} // namespace maqueta::app
