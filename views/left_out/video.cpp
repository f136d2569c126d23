// A build with MAQUETA_VIDEO=OFF takes this file in place of export/video.cpp.
#include "views/export/video.h"

namespace maqueta::views {

const VideoModule* videoModule() {
    return nullptr;
}

} // namespace maqueta::views
