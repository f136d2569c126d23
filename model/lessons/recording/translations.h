// Keeps a bilingual text from holding a stale translation after the teacher rewrites one language.
// A translation that the teacher has typed is not watched until the lesson is opened again.
#pragma once

#include "lessons/exercise/check.h"
#include "lessons/recording/draft.h"

namespace maqueta::lessons {

// Notes the texts that come in both languages at once. When one language of such a text is
// rewritten, drops the other. A small change drops nothing, because it may only fix a typo.
void followTranslations(const Draft& before, Draft& after);

// Returns a note for each such text that was changed in one language only.
std::vector<Finding> checkTranslations(Draft draft);

} // namespace maqueta::lessons
