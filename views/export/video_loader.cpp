// FFmpeg brings over a hundred libraries, and loading them would double the time of a short
// command. So on Linux export/video.cpp is a module, which is loaded for the first video.
#include "views/export/video.h"

#include <QCoreApplication>
#include <QLibrary>

namespace maqueta::views {
namespace {

// The module lies below the build folder, or beside the folder of an installed program or a test.
// The program's folder is among Qt's library paths.
const VideoModule* loadVideoModule() {
    for (const QString& folder : QCoreApplication::libraryPaths())
        for (const char* place : {"/lib/maqueta/video.so", "/../lib/maqueta/video.so"})
            if (const auto entry = QLibrary::resolve(folder + place, "maquetaVideoModule"))
                // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): it has no type.
                return reinterpret_cast<decltype(&maquetaVideoModule)>(entry)();
    return nullptr;
}

} // namespace

const VideoModule* videoModule() {
    static const VideoModule* const loaded = loadVideoModule();
    return loaded;
}

} // namespace maqueta::views
