#include "views/export/film_writer.h"

#include "views/export/gif.h"
#include "views/export/video.h"

namespace maqueta::views {

std::unique_ptr<FilmWriter> filmWriter(PictureFormat format, const FilmForm& form) {
    return format == PictureFormat::Gif ? gifWriter(form)
           : videoModule()              ? videoModule()->writer(format, form)
                                        : nullptr;
}

bool canFilm(PictureFormat format) {
    return format == PictureFormat::Gif ? canGif()
                                        : videoModule() && videoModule()->canWrite(format);
}

} // namespace maqueta::views
