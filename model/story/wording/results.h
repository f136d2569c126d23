// Says what an action has brought about. Nothing here judges: the verdict decides whether these
// words are used, and with which sign.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

struct Result {
    base::Sentence says;
    base::Sentence why = {};
    base::Sentence brief = {}; // Without these words, the row says "Done".
};

Result resultOf(const Story& story, const cluster::Picture& now);
Result resultOf(const cluster::Picture& now);
// "solo had no owner, so nothing replaces it.", or nothing.
base::Sentence ownerlessIn(const Story& story);

} // namespace maqueta::story
