// Exports a stretch of playback as an animation. It starts at the document's cursor, or a calm
// moment before an action that lies there. It is paced and captioned by the general rules at 1x,
// never by a lesson's script. The whole story of an application is told more briefly. The same
// bytes under every load: no clock takes part.
#pragma once

#include "document/document.h"
#include "history/history.h"
#include "views/export/picture_export.h"

#include <atomic>
#include <memory>

namespace maqueta::app {

class Player;

struct FilmOptions {
    static constexpr double longest = 120;      // seconds
    static constexpr double longestPage = 3600; // A web page has a picture for each sentence only.
    static constexpr int mostFrames = 25;       // a second

    double seconds = 8;
    int framesPerSecond = 10;
    QString title = {};          // Of a web page, or of the application in a story.
    bool fromLastAction = false; // Otherwise only an action at the cursor is seen from before.
    // It runs from before the last action to its conclusion, and hurries if that takes over
    // `longest`.
    bool wholeStory = false;
    sim::Time laterAction = {}; // The story goes on to the conclusion of the action at this moment.
};

// A player that knows all of the stretch before its first picture is asked for. The long part of
// the work, on whatever thread; null when `stop` ended it. Fails when the document cannot run, or
// when the story that is asked for lies before the save point at which its run begins.
base::Result<std::unique_ptr<Player>> filmPlayer(document::Document document,
                                                 const FilmOptions& film,
                                                 const std::atomic<bool>* stop = nullptr);

// Does the same for a player that stands at the document's cursor.
base::Status runToFilmEnd(Player& player, const FilmOptions& film,
                          const std::atomic<bool>* stop = nullptr);
// Goes on until the last action has its conclusion, for 30 simulated minutes at most.
void runToConclusion(Player& player);

// The movie time at which the stretch ends. The player stands at its beginning, before and after.
double filmEnd(Player& player, const FilmOptions& film);
// Whether the frame tells a person's action that has not come to its conclusion.
bool isWithinStory(const views::Frame& frame);

// Of the story that the frame has. Null when there is none, or the cluster has over 100 machines.
// Refused when a step lies before the save point at which the run begins.
base::Result<std::shared_ptr<const story::Storyboard>> storyboardOf(const history::History& history,
                                                                    const views::Frame& frame);

// Draws and writes it, on the window's thread. Every frame has the size that the options say, or
// that the first one has; one without anything of what was chosen shows what the last one did.
views::ExportOutcome exportFilm(Player& player, const views::PictureOptions& options,
                                const FilmOptions& film, views::PictureFormat format,
                                const QString& path, const views::Progress& progress = {});

} // namespace maqueta::app
