// A build with MAQUETA_GIF=OFF takes this file in place of export/gif.cpp.
#include "views/export/gif.h"

namespace maqueta::views {

bool canGif() {
    return false;
}

std::unique_ptr<FilmWriter> gifWriter(const FilmForm&) {
    return nullptr;
}

} // namespace maqueta::views
