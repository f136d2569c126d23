// An animated GIF (GIF89a) by libgif, where the program was built with it. Of each frame only what
// changed since the one before is written, and a frame that changed nothing only lasts longer. It
// plays for ever.
//
// Colours are chosen by frequency, because libgif's own choice changes the tint of even areas from
// frame to frame.
#pragma once

#include "views/export/film_writer.h"

namespace maqueta::views {

// Returns null in a build with MAQUETA_GIF=OFF.
std::unique_ptr<FilmWriter> gifWriter(const FilmForm& form);
bool canGif();

} // namespace maqueta::views
