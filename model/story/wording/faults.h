// Names what is broken on the machines.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

// Returns "This is still broken: …", or an empty sentence if the picture has no fault.
base::Sentence firstFault(const cluster::Picture& now);
// Empty unless a mistake in a machine's files or services explains the verdict.
base::Sentence mistakeBehind(const Verdict& verdict, const cluster::Picture& now);

} // namespace maqueta::story
