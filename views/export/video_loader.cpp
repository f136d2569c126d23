// FFmpeg brings over a hundred libraries, and loading them would double the time of a short
// command. So on Linux export/video.cpp is a module, which is loaded for the first video.
#include "views/export/video.h"

#include <QFileInfo>
#include <QLibrary>

namespace maqueta::views {
namespace {

// The module lies below the build folder, or beside the folder of an installed program or a test.
const VideoModule* loadVideoModule() {
    const QString folder = QFileInfo(QStringLiteral("/proc/self/exe")).canonicalPath();
    for (const char* place : {"/lib/maqueta/video.so", "/../lib/maqueta/video.so"})
        if (const QFunctionPointer entry = QLibrary::resolve(folder + place, "maquetaVideoModule"))
            // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): a symbol has no type.
            return reinterpret_cast<decltype(&maquetaVideoModule)>(entry)();
    return nullptr;
}

} // namespace

const VideoModule* videoModule() {
    static const VideoModule* const loaded = loadVideoModule();
    return loaded;
}

} // namespace maqueta::views
