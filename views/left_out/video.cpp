// A build with MAQUETA_VIDEO=OFF takes this file in place of export/video.cpp.
#include "views/export/video.h"

namespace maqueta::views {

bool canVideo(PictureFormat) {
    return false;
}

std::unique_ptr<FilmWriter> videoWriter(PictureFormat, const FilmForm&) {
    return nullptr;
}

} // namespace maqueta::views
