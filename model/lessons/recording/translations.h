// A text that came in both languages must not keep one of them when the teacher rewrites the other.
#pragma once

#include "lessons/exercise/check.h"
#include "lessons/recording/draft.h"

namespace maqueta::lessons {

// Notes the texts that come in both languages at once. When one language of such a text is
// rewritten, it drops the other. A small change drops nothing, because it may only mend a letter.
void followTranslations(const Draft& before, Draft& after);

// Returns a note for each such text that was changed in one language only.
std::vector<Finding> checkTranslations(Draft draft);

} // namespace maqueta::lessons
