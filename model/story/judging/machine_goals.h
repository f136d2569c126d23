// The goals that are about machines and etcd. Their evidence is the picture's record of health.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

Verdict judgeFault(const Story& story, const cluster::Picture& now);
Verdict judgeRepair(const Story& story, const cluster::Picture& now);
Verdict judgeNewMachine(const Story& story, const cluster::Picture& now);
Verdict judgeSnapshot(const Story& story, const cluster::Picture& now);
Verdict judgeRestore(const Story& story, const cluster::Picture& now);

// Null unless the action has crashed a process.
const cluster::ProcessPicture* crashedIn(const Story& story, const cluster::Picture& now);
// Whether a repair was about machines, and each of them works again.
bool machinesAreBack(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
