// Makes the save points of a document that is saved for good.
#pragma once

#include "document/document.h"
#include "history/history.h"
#include "story/story.h"

namespace maqueta::document {

// The rows of `settled` are saved as they are.
history::History::StoriesOf storiesToSave(base::Translate spanish,
                                          const story::Stories& settled = {});

// Like kept(). `shown` are the stories at the cursor, whose settled rows are saved.
Document keptWithRows(Document document, history::History& run, base::Translate spanish,
                      const story::Stories& shown);

} // namespace maqueta::document
