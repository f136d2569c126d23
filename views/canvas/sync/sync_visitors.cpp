#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncVisitors(SceneSync&) {}

} // namespace maqueta::views
