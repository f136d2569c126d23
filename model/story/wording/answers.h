// What is said of the API server's answer to a request.
#pragma once

#include "story/wording/results.h"

namespace maqueta::story {

Result whileUnanswered(const Story& story, const cluster::Picture& now);
Result afterRefusal(const Story& story, const cluster::Picture& now);
// A warning, or what the model does not simulate of the object. `answer` may be null.
base::Sentence remarkIn(const cluster::Beat* answer);

} // namespace maqueta::story
