// The words of each finding that is not a success: one table.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

// `says` or `why` is empty where the words of the goal's result hold (results.h).
Conclusion wordsOf(const Verdict& verdict, const cluster::Picture& now);
// "This is still broken: …". Nothing for a picture without a fault.
base::Sentence firstFault(const cluster::Picture& now);

// With its kind or its namespace, where another workload has the same name.
std::string distinctName(const WorkloadId& id, const cluster::Picture& now);

} // namespace maqueta::story
