// How much memory the entries of a Raft log take, with the objects that they write. It is estimated
// from their content alone, so the same run gives the same number.
#pragma once

#include "store/raft/raft_log.h"

namespace maqueta::history {

// The mean of all entries that the log ever had. `knownMean` is that of the entries up to `known`;
// a few of those after it are looked at.
double meanEntryBytes(const store::RaftLog& log, store::Index known, double knownMean);

} // namespace maqueta::history
