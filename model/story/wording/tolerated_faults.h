// Says why a cluster goes on working after a fault.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// For a fault whose verdict is met. Empty where the count of etcd's members says it all.
base::Sentence whyItIsTolerated(const Story& fault, const cluster::Picture& now);

} // namespace maqueta::story
