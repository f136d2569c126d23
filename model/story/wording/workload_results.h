// What has become of the workloads that an action asks for.
#pragma once

#include "story/wording/results.h"

namespace maqueta::story {

Result afterWorkloads(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
