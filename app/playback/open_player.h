// Creates a player for a saved document, positioned at the document's cursor.
#pragma once

#include "app/playback/player.h"

#include <memory>

namespace maqueta::app {

// Moves the cursor of a freshly imported cluster to 30 s, past a start-up of all processes that the
// real cluster never had. Does nothing above 1,000 nodes, where that would take too long.
void skipStartOfImport(document::Document& document);

// Returns null if `progress` cancels. The replay and building the film each count for half of the
// progress. The film starts at `begin`; for a student's work the default is the exercise's start.
std::unique_ptr<Player> openPlayer(document::Document document,
                                   const cluster::Configuration& configuration,
                                   const document::Progress& progress,
                                   std::optional<sim::Time> begin = {});

// Like openPlayer(), but a long run opens from its saved state. The caller must then replay the
// earlier part with Player::replayPast().
std::unique_ptr<Player> openAtOnce(document::Document document,
                                   const cluster::Configuration& configuration,
                                   const document::Progress& progress,
                                   sim::Duration longRun = document::longRun);

// Makes a player of a run without replaying it. Only the seconds before the document's cursor, or
// before the last action, run again. Earlier moments show no messages, and the rows of earlier
// actions have no verdicts of their own time. No export shows either.
std::unique_ptr<Player> playerForExport(document::Document document,
                                        const cluster::Configuration& configuration,
                                        history::History run, bool fromLastAction,
                                        const document::Progress& progress);

} // namespace maqueta::app
