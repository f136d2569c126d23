// The table of texts for every Finding that is not a success.
#pragma once

#include "story/judging/verdict.h"
#include "story/wording/faults.h"

namespace maqueta::story {

// Leaves `says` or `why` empty where the caller should use the text from resultOf().
Conclusion wordsOf(const Verdict& verdict, const cluster::Picture& now);

// Returns the workload's name, with its kind or namespace if another workload has the same name.
std::string distinctName(const WorkloadId& id, const cluster::Picture& now);

} // namespace maqueta::story
