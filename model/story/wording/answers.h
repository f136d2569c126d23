// Texts about the API server's answer to a request.
#pragma once

#include "story/wording/results.h"

namespace maqueta::story {

Result whileUnanswered(const Story& story, const cluster::Picture& now);
Result afterRefusal(const Story& story, const cluster::Picture& now);
Result afterFailedRemoval(const Story& story, const cluster::Picture& now);
// Returns the answer's warning, or a note on what is not simulated. `answer` may be null.
base::Sentence remarkIn(const cluster::Beat* answer);

} // namespace maqueta::story
