// Turns a stretch of playback into a web page, with a step for each caption.
#pragma once

#include "app/picture/film.h"
#include "views/export/web/web_page.h"

namespace maqueta::app {

// The player is the one that filmPlayer() made for this film. It works on any thread, and returns
// what it has when `stop` ends the work. A stretch without a sentence has its two ends as steps.
views::WebPage filmPage(Player& player, const FilmOptions& film, cluster::Subject subject,
                        const std::atomic<bool>* stop = nullptr);

} // namespace maqueta::app
