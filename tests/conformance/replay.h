// Replays one recorded scenario of the real controllers against ours.
//
// A step is done, the controllers run until nothing has been written for the recorded quiet time,
// and the settled state is compared; then comes the next step. A scripted kubelet's step is done to
// the very pod of the recording when that one is in the right condition, else to the first that is.
//
// What is compared, by the verdict over two runs of the real thing:
//   exact, settled          the settled state after every step, pods of one owner interchangeable
//   settled but for nodes   the same with the names of nodes masked
//   final only, differs     no state on the way
// and, where the recording says that they came out the same twice, the objects left at the end
// (`final`) and the set of events (`event_set`). The response codes of requests always. Times,
// single writes and the order of events are not compared. A random sequence has a form of its own,
// which sequences/sequence_replay.h replays.
//
// A file has `steps`, `events` and `reproducible`, the verdict above (or "run once"). A step's `op`
// is request, kubelet, wait, node, kubectl, idle or begin. Its `state` is everything in the
// namespace once that is quiet, or "same". `events` are the watch events in etcd's order; `summary`
// and `final` are derived from them.
//
// Placeholders mask what chance or time decides: <hN> a pod-template-hash, <pN> a pod's suffix,
// <cN> a revision, <eN> an EndpointSlice's suffix, <minuteN> a CronJob's time, <clusterIPN>, <uid>,
// <time> and <rv>.
#pragma once

#include "base/json.h"
#include "conformance/case_result.h"

namespace maqueta::tests {

CaseResult replayScenario(const base::Json& scenario);

} // namespace maqueta::tests
