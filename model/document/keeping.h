// Makes the save points of a document that is saved for good.
#pragma once

#include "document/document.h"
#include "history/history.h"
#include "story/story.h"

namespace maqueta::document {

// A History::StoriesOf.
story::SavedStories storiesToSave(story::Past past, std::span<const cluster::Beat> beats,
                                  const cluster::World& world);

// Like kept(). `shown` are the stories at the cursor, whose settled rows are saved.
Document keptWithRows(Document document, history::History& run, const story::Stories& shown);

} // namespace maqueta::document
