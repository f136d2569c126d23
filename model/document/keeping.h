// Makes the save points of a document that is saved for good.
#pragma once

#include "history/history.h"

namespace maqueta::document {

// A History::StoriesOf.
story::SavedStories storiesToSave(story::Past past, std::span<const cluster::Beat> beats,
                                  const cluster::World& world);

} // namespace maqueta::document
