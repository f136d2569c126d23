// The stories of a save point, as the member "stories".
#pragma once

#include "document/save_point/saved_values.h"
#include "history/save_point.h"

namespace maqueta::document {

void savedStoriesFields(SavedIo io, story::SavedStories& stories, const cluster::SavedState& state);

} // namespace maqueta::document
