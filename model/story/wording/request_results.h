// What has come of a request that changes no workload.
#pragma once

#include "story/wording/results.h"

namespace maqueta::story {

Result afterRequest(const Story& story, const cluster::Picture& now);
Result afterDrain(const Story& story);
Result afterResize(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
