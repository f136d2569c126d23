// WebM (VP9) and MP4 (H.264) by FFmpeg's libraries, where the program was built with them.
#pragma once

#include "views/export/film_writer.h"

namespace maqueta::views {

struct VideoModule {
    // Whether the libraries have the encoder that the format needs.
    bool (*canWrite)(PictureFormat format);
    std::unique_ptr<FilmWriter> (*writer)(PictureFormat format, const FilmForm& form);
};

extern "C" Q_DECL_EXPORT const VideoModule* maquetaVideoModule();

// Null when the libraries are not there.
const VideoModule* videoModule();

} // namespace maqueta::views
