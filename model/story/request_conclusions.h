// The conclusions of requests that were refused, or that concern no workload.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

Conclusion refusalOf(const Story& story, const cluster::Beat& answer, const cluster::Picture& now);
// The story must have its answer.
Conclusion afterRequest(const Story& story, const cluster::Picture& now);
// What the API server or the model has to say of an object that was accepted.
base::Sentence remarkIn(const cluster::Beat* answer);

// "The same holds for 2 more nodes.", after a command that has changed several. Else nothing.
base::Sentence otherNodes(const Story& story);

} // namespace maqueta::story
